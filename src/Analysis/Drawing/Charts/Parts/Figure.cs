using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// Lays out and draws a heading, rows of panels, a legend and a note, from top to bottom. To add a figure, derive from this class,
/// build the panels and call <c>Show</c>.
/// </summary>
internal abstract class Figure : IFigure
{
    internal const double MarginPx = 16;
    internal const double NoteStepPx = 15;
    private const int _mostNoteLines = 14;
    private const double _titleStepPx = 24;
    private const double _textStepPx = 17;
    private const double _gapPx = 10;
    private readonly List<string> _titleLines;
    private readonly List<string> _subtitleLines;
    private IReadOnlyList<Action<ICanvas>> _parts = [];
    private Legend? _legend;
    private List<string> _noteLines = [];
    private double _legendTopPx;

    /// <summary>Wraps the title and subtitle, which may be any text.</summary>
    private protected Figure(string name, string title, string subtitle, double widthPx, int mostTitleLines = 3, int mostSubtitleLines = 4)
    {
        (Name, Title, Subtitle, WidthPx) = (name, DisplayText.Clean(title), DisplayText.Clean(subtitle), widthPx);
        _titleLines = DisplayText.Wrap(Title, InnerPx, Theme.TitleSizePx * DisplayText.BoldFactor, mostTitleLines);
        _subtitleLines = DisplayText.Wrap(Subtitle, InnerPx, Theme.TextSizePx, mostSubtitleLines);
        TopPx = MarginPx + (_titleLines.Count * _titleStepPx) + (_subtitleLines.Count * _textStepPx) + _gapPx;
    }

    /// <summary>A page contains both layouts of a figure, so their names must differ.</summary>
    private protected Figure(string name, string title, string subtitle, FigureShape shape, int mostTitleLines = 3)
        : this(FigureFrame.OnPage(name, shape).Name, title, subtitle, FigureFrame.OnPage(name, shape).WidthPx, mostTitleLines) =>
        IsNarrow = shape == FigureShape.Narrow;

    /// <inheritdoc/>
    public string Name { get; }

    /// <inheritdoc/>
    public double WidthPx { get; }

    /// <inheritdoc/>
    public double HeightPx { get; private set; }

    /// <inheritdoc/>
    public string Title { get; }

    /// <inheritdoc/>
    public abstract string Description { get; }

    private protected string Subtitle { get; }

    private protected bool IsNarrow { get; }

    /// <summary>Where the heading ends and the panels begin.</summary>
    private protected double TopPx { get; }

    private protected double InnerPx => WidthPx - (2 * MarginPx);

    /// <inheritdoc/>
    public virtual string StyleRules(bool isDark) => "";

    /// <inheritdoc/>
    public void Draw(ICanvas canvas)
    {
        ArgumentNullException.ThrowIfNull(canvas);
        var y = MarginPx + 17;
        DrawLines(canvas, _titleLines, "title", MarginPx, _titleStepPx, ref y);
        DrawLines(canvas, _subtitleLines, "subtitle", MarginPx, _textStepPx, ref y);
        foreach (var draw in _parts)
        {
            draw(canvas);
        }

        _legend?.Draw(canvas, _legendTopPx);
        y = _legendTopPx + (_legend?.HeightPx ?? 0) + 10;
        DrawLines(canvas, _noteLines, "note", MarginPx, NoteStepPx, ref y);
    }

    /// <summary>Sets the figure's content and height. <paramref name="bottomPx"/> is where the panels end, axes included.</summary>
    private protected void Show(
        IEnumerable<Panel> panels, double bottomPx, IReadOnlyList<IReadOnlyList<LegendItem>> legend, string note = "") =>
        Show([.. panels.Select(panel => (Action<ICanvas>)panel.Draw)], bottomPx, legend, note);

    /// <summary>The same for parts that are not panels.</summary>
    private protected void Show(
        IReadOnlyList<Action<ICanvas>> parts, double bottomPx, IReadOnlyList<IReadOnlyList<LegendItem>> legend, string note = "")
    {
        (_parts, _legendTopPx, _legend) = (parts, bottomPx, new Legend(legend, InnerPx));
        _noteLines = DisplayText.Wrap(note, InnerPx, Theme.NoteSizePx, _mostNoteLines);
        HeightPx = bottomPx + _legend.HeightPx + (_noteLines.Count * NoteStepPx) + MarginPx;
    }

    /// <summary>Draws lines of text. <paramref name="y"/> is the first baseline, and moves below the last line.</summary>
    internal static void DrawLines(ICanvas canvas, IEnumerable<string> lines, string style, double x, double stepPx, ref double y)
    {
        foreach (var line in lines)
        {
            canvas.Text(new PointPx(x, y), line, style);
            y += stepPx;
        }
    }
}

/// <summary>The room for a figure. On a page, the figure chooses its own height.</summary>
internal sealed record FigureFrame(string Name, double WidthPx, double? HeightPx = null, bool IsNarrow = false)
{
    internal static FigureFrame OnPage(string name, FigureShape shape) =>
        shape == FigureShape.Narrow ? new($"{name}-narrow", 420, IsNarrow: true) : new(name, 900);
}

/// <summary>A figure that can be drawn on a canvas.</summary>
internal interface IFigure
{
    /// <summary>The file name and prefix of ids: lower-case letters, digits, hyphens.</summary>
    string Name { get; }

    /// <summary>The width before scaling.</summary>
    double WidthPx { get; }

    /// <summary>The height before scaling.</summary>
    double HeightPx { get; }

    /// <summary>The title, in one line.</summary>
    string Title { get; }

    /// <summary>A short description for screen readers.</summary>
    string Description { get; }

    /// <summary>CSS rules that only this figure needs, for a light or dark background.</summary>
    string StyleRules(bool isDark) => "";

    /// <summary>Draws the figure.</summary>
    void Draw(ICanvas canvas);
}

/// <summary>The layout of a figure. Text has the same size in both.</summary>
/// <remarks>
/// A wide layout scaled to a phone would have 5 px text, and drawing by script would fail without JavaScript. So a page contains both
/// layouts, and CSS shows one.
/// </remarks>
internal enum FigureShape : byte
{
    /// <summary>900 px: panels side by side, for a page or a slide.</summary>
    Wide,

    /// <summary>420 px: panels below each other, for a phone.</summary>
    Narrow,
}
