using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Slides;

namespace WalSweep.Questions.Alternatives;

/// <summary>An <see cref="EstimateChart"/> as large as it fits, above its notes.</summary>
internal static class EstimateSlide
{
    private const float _widthPx = Slide.WidthPx - (2 * Slide.MarginPx);
    private const float _largestScale = 2.6f, _legibleScale = 1.5f;

    /// <summary>What a title of two lines and the footer take.</summary>
    private const float _marginsPx = 290 + (2 * Slide.GapPx);

    /// <summary>With too many rows to read on 16:9, the slide gets taller.</summary>
    internal static Slide Of(ValueComparison comparison)
    {
        // If Skia cannot be loaded, this throws before a finalizer can end the process.
        _ = SkiaSharpVersion.Native;
        var font = SlideTheme.Text with { SizePx = 25 };
        List<string> Wrap(IEnumerable<string> texts) =>
            [.. texts.SelectMany(text => font.Wrap(DisplayText.Clean(text, int.MaxValue), _widthPx, int.MaxValue))];
        var warnings = Wrap(comparison.Defaults.Select(notice => notice.Text).Concat(comparison.Warnings));
        var notes = Wrap(comparison.AllNotes);
        var (abovePx, belowPx) = (warnings.Count * font.LinePx, notes.Count * font.LinePx);
        var picture = EstimateChart.Of(comparison.Table);
        void Draw(SKCanvas canvas, SKRect box)
        {
            Slide.Draw(picture, canvas, box with { Top = box.Top + abovePx, Bottom = box.Bottom - belowPx }, _largestScale);
            var alarming = font with { Colour = SKColor.Parse(Palette.VermillionText(isDark: false)) };
            DrawLines(canvas, warnings, alarming, box.Top - (font.SizePx / 2));
            DrawLines(canvas, notes, font, box.Bottom - belowPx);
        }

        var scale = Slide.ScaleOf(picture, _legibleScale);
        var neededPx = _marginsPx + abovePx + belowPx + (scale * picture.Draw(new SvgCanvas(), new(0, 0, _widthPx / scale)));
        return new(comparison.Title, comparison.Origin, Draw) { Size = new(Slide.WidthPx, Math.Max(Slide.HeightPx, (int)neededPx)) };
    }

    private static void DrawLines(SKCanvas canvas, List<string> lines, SlideText font, float topPx)
    {
        foreach (var (index, line) in lines.Index())
        {
            font.Draw(canvas, line, Slide.MarginPx, topPx + font.SizePx + (index * font.LinePx));
        }
    }
}
