using SkiaSharp;
using WalSweep.Analysis.Alternatives;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>An <see cref="EstimateChart"/> as large as it fits, above its notes.</summary>
internal sealed class EstimateSlide
{
    private const float _widthPx = Slide.WidthPx - (2 * Slide.MarginPx);
    private const float _largestScale = 2.6f, _legibleScale = 1.5f, _smallestScale = 0.8f, _scaleStep = 0.05f;

    /// <summary>What a title of two lines and the footer take.</summary>
    private const float _marginsPx = 285;

    private readonly SlideText _font = SlideTheme.Text with { SizePx = 25 };
    private readonly EstimateTable _table;
    private readonly List<string> _warnings, _notes;

    private EstimateSlide(EstimateTable table, IEnumerable<string> warnings, IEnumerable<string> notes)
    {
        List<string> Wrap(string text) => [.. _font.Wrap(DisplayText.Clean(text, int.MaxValue), _widthPx, int.MaxValue)];
        _table = table;
        _warnings = [.. warnings.SelectMany(Wrap)];
        _notes = [.. notes.SelectMany(Wrap)];
    }

    private float TextPx => (_warnings.Count + _notes.Count) * _font.LinePx;

    /// <summary>With too many rows to read on 16:9, the slide gets taller.</summary>
    internal static Slide Of(ValueComparison comparison)
    {
        // If Skia cannot be loaded, this throws before a finalizer can end the process.
        _ = SkiaSharpVersion.Native;
        var warnings = comparison.Defaults.Select(notice => notice.Text).Concat(comparison.Warnings);
        var drawing = new EstimateSlide(comparison.Table, warnings, comparison.Notes);
        var scale = LargestScale(_legibleScale, tried => drawing.FigureAt(tried, heightPx: 0).Chart.FitsWidth);
        var neededPx = _marginsPx + drawing.TextPx + (scale * drawing.FigureAt(scale, heightPx: 0).Chart.HeightPx);
        return new(comparison.Title, comparison.Origin, drawing.Draw)
        {
            Size = new(Slide.WidthPx, Math.Max(Slide.HeightPx, (int)neededPx)),
        };
    }

    private static float LargestScale(float scale, Func<float, bool> fits)
    {
        while (scale > _smallestScale && !fits(scale))
        {
            scale -= _scaleStep;
        }

        return scale;
    }

    private EstimateFigure FigureAt(float scale, float heightPx) =>
        new(_table, new("estimates", (_widthPx / scale) + (2 * Figure.MarginPx), heightPx / scale));

    private void Draw(SKCanvas canvas, SKRect box)
    {
        var roomPx = box.Height - TextPx;
        bool Fits(float tried) => FigureAt(tried, heightPx: 0).Chart is { FitsWidth: true } chart && tried * chart.HeightPx <= roomPx;
        var scale = LargestScale(_largestScale, Fits);
        var figure = FigureAt(scale, roomPx);
        var sparePx = Math.Max(0, roomPx - (scale * figure.Chart.HeightPx));
        var topPx = box.Top + (_warnings.Count * _font.LinePx) + (sparePx / 2) - (scale * figure.ChartTopPx);
        DiagramPlot.Draw(figure, canvas, new(box.Left - (float)(scale * Figure.MarginPx), (float)topPx), scale);

        var alarming = _font with { Colour = SKColor.Parse(Palette.VermillionText(isDark: false)) };
        DrawLines(canvas, _warnings, alarming, box.Top - (_font.SizePx / 2));
        DrawLines(canvas, _notes, _font, box.Bottom - (_notes.Count * _font.LinePx));
    }

    private static void DrawLines(SKCanvas canvas, List<string> lines, SlideText font, float topPx)
    {
        foreach (var (index, line) in lines.Index())
        {
            font.Draw(canvas, line, Slide.MarginPx, topPx + font.SizePx + (index * font.LinePx));
        }
    }
}
