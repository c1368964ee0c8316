using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>A slide's picture as a figure. A page and a slide write the title and the line themselves, and a file has them too.</summary>
internal sealed class PictureFigure : IFigure
{
    private const double _widePx = 760, _narrowPx = 400, _marginPx = 16, _titleStepPx = 25;
    private const int _mostLines = 4;

    private readonly DeckSlide _slide;
    private readonly BoxPx _box;
    private readonly List<string> _titleLines = [], _lineLines = [];

    /// <summary>Only the picture, without margins.</summary>
    internal PictureFigure(DeckSlide slide, double widthPx, double heightPx)
    {
        _slide = slide;
        _box = new(0, 0, widthPx, heightPx);
        (Name, WidthPx, HeightPx) = (slide.FigureName, widthPx, heightPx);
    }

    private PictureFigure(DeckSlide slide, string name, double widthPx, bool hasWords)
    {
        _slide = slide;
        var innerPx = widthPx - (2 * _marginPx);
        if (hasWords)
        {
            _titleLines = DisplayText.Wrap(Title, innerPx, Theme.TitleSizePx * DisplayText.BoldFactor, _mostLines);
            _lineLines = DeckText.Wrap(slide.Line, innerPx, _mostLines);
        }

        _box = new(_marginPx, _marginPx + (_titleLines.Count * _titleStepPx), innerPx, slide.Picture.HeightPx);
        (Name, WidthPx, HeightPx) = (name, widthPx, _box.Bottom + (_lineLines.Count * DeckText.LinePx) + (hasWords ? _marginPx : 0));
    }

    public string Name { get; }

    public double WidthPx { get; }

    public double HeightPx { get; }

    public string Title => DisplayText.Clean(_slide.Title);

    public string Description => _slide.Picture.Description;

    internal static PictureFigure OnPage(DeckSlide slide, FigureShape shape) => shape == FigureShape.Wide
        ? new(slide, slide.FigureName, _widePx, hasWords: false)
        : new(slide, $"{slide.FigureName}-narrow", _narrowPx, hasWords: false);

    internal static PictureFigure AsFile(DeckSlide slide) => new(slide, slide.FigureName, _widePx, hasWords: true);

    public string StyleRules(bool isDark) => DeckStyles.Rules(isDark);

    public void Draw(ICanvas canvas)
    {
        var y = _marginPx + (Theme.TitleSizePx / 2);
        Figure.DrawLines(canvas, _titleLines, "title", _marginPx, _titleStepPx, ref y);
        _slide.Picture.Draw(canvas, _box);
        y = _box.Bottom + DeckText.LinePx;
        Figure.DrawLines(canvas, _lineLines, DeckStyles.Muted, _marginPx, DeckText.LinePx, ref y);
    }
}
