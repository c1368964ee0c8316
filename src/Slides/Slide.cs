using SkiaSharp;
using WalSweep.Analysis.Charts;

namespace WalSweep.Slides;

/// <summary>A slide, which can be drawn as a PNG or as a page of a PDF.</summary>
/// <param name="Title">It loses its final full stop. If it needs more than <see cref="TitleLines"/>, it gets smaller type.</param>
/// <param name="Origin">The footer, which names the data. It gets one line and may be empty.</param>
/// <param name="Body">Draws the rest into a box.</param>
internal sealed record Slide(string Title, string Origin, Action<SKCanvas, SKRect> Body)
{
    internal const int WidthPx = 1920;
    internal const int HeightPx = 1080;
    internal const float MarginPx = 60;

    /// <summary>Above and below a picture.</summary>
    internal const float GapPx = 15;

    /// <summary>Pixels of a slide for each pixel of the page.</summary>
    private const float _usualScale = 3, _smallestScale = 0.8f, _scaleStep = 0.05f;

    /// <summary>A figure is at least this wide, which is enough for a slide.</summary>
    private const int _leastFigurePx = 1600;

    /// <summary>Flat colours compress well without a filter, and the lowest level is the fastest.</summary>
    private static readonly SKPngEncoderOptions _encoding = new(SKPngEncoderFilterFlags.None, 1);

    private const float _smallestTitlePx = 42, _smallestOriginPx = 16;

    /// <summary>Text below the picture. If it needs more than <see cref="CaptionLines"/>, it gets smaller type.</summary>
    internal string Caption { get; init; } = "";

    /// <summary>In the smallest type, a title may still take up to four lines.</summary>
    internal int TitleLines { get; init; } = 2;

    internal int CaptionLines { get; init; } = 2;

    /// <summary>A slide that is not part of a PDF may be taller than usual.</summary>
    internal SKSizeI Size { get; init; } = new(WidthPx, HeightPx);

    internal static Slide Of(string title, string origin, IPicture picture)
    {
        // If Skia cannot be loaded, this throws before a finalizer can end the process.
        _ = SkiaSharpVersion.Native;
        return new(title, origin, (canvas, box) => Draw(picture, canvas, box));
    }

    /// <summary>Draws a picture as large as it fits a box. One that leaves room is centred in it.</summary>
    internal static void Draw(IPicture picture, SKCanvas canvas, SKRect box, float largestScale = _usualScale)
    {
        box.Inflate(0, -GapPx);
        for (var scale = ScaleOf(picture, largestScale); ; scale -= _scaleStep)
        {
            using var shapes = new PlotCanvas(scale);
            var bottomPx = picture.Draw(shapes, new(box.Left / scale, box.Top / scale, box.Width / scale, box.Height / scale));
            var sparePx = MathF.Round(box.Bottom - (scale * (float)bottomPx));
            if (sparePx >= 0 || scale <= _smallestScale)
            {
                using var restoring = new SKAutoCanvasRestore(canvas);
                canvas.Translate(0, Math.Max(0, MathF.Floor(sparePx / 2)));
                shapes.Render(canvas, new(WidthPx, (int)box.Bottom + (int)MarginPx));
                return;
            }
        }
    }

    /// <summary>The largest scale at which a picture fits the width.</summary>
    internal static float ScaleOf(IPicture picture, float largestScale) =>
        Math.Clamp((WidthPx - (2 * MarginPx)) / (float)picture.LeastWidthPx, _smallestScale, largestScale);

    /// <summary>A figure as a PNG, with its own words and shape.</summary>
    internal static byte[] ToPng(Figure figure)
    {
        _ = SkiaSharpVersion.Native;

        // A whole multiple keeps lines sharp.
        var scale = (int)Math.Ceiling(_leastFigurePx / figure.WidthPx);
        using var shapes = new PlotCanvas(scale);
        var size = new SKSizeI(scale * (int)figure.WidthPx, scale * (int)Math.Ceiling(figure.Draw(shapes)));
        return ToPng(size, canvas =>
        {
            canvas.Clear(SKColors.White);
            shapes.Render(canvas, size);
        });
    }

    /// <summary>A page for each slide, with text that one can select and search. It has no date, so that its bytes repeat.</summary>
    internal static byte[] ToPdf(string title, IEnumerable<Slide> slides) =>
        ToPdf(title, new(WidthPx, HeightPx), slides.Select(slide => (Action<SKCanvas>)slide.DrawOn));

    internal static byte[] ToPdf(string title, SKSizeI size, IEnumerable<Action<SKCanvas>> pages)
    {
        // 960 by 540 points is the usual size of a 16:9 slide.
        const float PointsPerPx = 0.5f;
        using var file = new MemoryStream();
        using (var document = SKDocument.CreatePdf(file, SKDocumentPdfMetadata.Default with { Title = title, Creator = "WalSweep" }))
        {
            foreach (var draw in pages)
            {
                var canvas = document.BeginPage(PointsPerPx * size.Width, PointsPerPx * size.Height);
                canvas.Scale(PointsPerPx);
                draw(canvas);
                document.EndPage();
            }

            document.Close();
        }

        return file.ToArray();
    }

    internal byte[] ToPng() => ToPng(Size, DrawOn);

    internal byte[] ToSvg() => PlotSvg.Of(new(Size.Width, Size.Height), DrawOn);

    internal static byte[] ToPng(SKSizeI size, Action<SKCanvas> draw)
    {
        using var surface = SKSurface.Create(new SKImageInfo(size.Width, size.Height, SKColorType.Rgba8888, SKAlphaType.Opaque))
            ?? throw new InsufficientMemoryException("There is not enough memory for the picture.");
        draw(surface.Canvas);
        return ToPng(surface);
    }

    private void DrawOn(SKCanvas canvas)
    {
        canvas.Clear(SKColors.White);
        var (top, font, title) = (MarginPx, SlideTheme.Title, Title.TrimEnd('.'));
        while (font.SizePx > _smallestTitlePx && font.Wrap(title, WidthPx - (2 * MarginPx), TitleLines + 1).Count > TitleLines)
        {
            font = font with { SizePx = font.SizePx - 4 };
        }

        foreach (var line in font.WrapEvenly(title, WidthPx - (2 * MarginPx), 4))
        {
            font.Draw(canvas, line, MarginPx, top + font.SizePx);
            top += 1.2f * font.SizePx;
        }

        var origin = Analysis.Text.DisplayText.Clean(Origin);
        var footer = SlideTheme.Origin.ShrunkTo(origin, WidthPx - (2 * MarginPx), _smallestOriginPx);
        footer.Draw(canvas, footer.Fitting(origin, WidthPx - (2 * MarginPx)), MarginPx, Size.Height - 26);
        Body(canvas, new SKRect(MarginPx, top + 24, WidthPx - MarginPx, DrawCaption(canvas)));
    }

    /// <summary>Returns where the room for the picture ends.</summary>
    private float DrawCaption(SKCanvas canvas)
    {
        var (font, text) = (SlideTheme.Text, Analysis.Text.DisplayText.Clean(Caption, 200 * CaptionLines));
        while (font.SizePx > SlideTheme.OriginSizePx && font.Wrap(text, WidthPx - (2 * MarginPx), CaptionLines + 1).Count > CaptionLines)
        {
            font = font with { SizePx = font.SizePx - 2 };
        }

        var (lines, linePx) = (text.Length == 0 ? [] : font.Wrap(text, WidthPx - (2 * MarginPx), CaptionLines), 1.35f * font.SizePx);
        var top = Size.Height - (Origin.Length == 0 ? MarginPx / 2 : MarginPx) - (lines.Count * linePx);
        foreach (var (index, line) in lines.Index())
        {
            font.Draw(canvas, line, MarginPx, top + (index * linePx) + font.SizePx);
        }

        return top;
    }

    internal static byte[] ToPng(SKSurface surface)
    {
        using var pixels = surface.PeekPixels();
        using var png = pixels.Encode(_encoding) ?? throw new InsufficientMemoryException("There is not enough memory for the PNG file.");
        return png.ToArray();
    }
}

/// <summary>Sizes and colours of all slides. Text stays legible at a third of the size.</summary>
internal static class SlideTheme
{
    internal const float TitleSizePx = 60;
    internal const float TextSizePx = 36;
    internal const float OriginSizePx = 24;

    internal static SKColor Ink { get; } = SKColor.Parse(Palette.Ink(isDark: false));

    internal static SKColor GridLine { get; } = SKColor.Parse(Palette.GridLine(isDark: false));

    internal static SlideText Title { get; } = new(TitleSizePx, true, Ink);

    internal static SlideText Text { get; } = new(TextSizePx, false, Ink);

    internal static SlideText Origin { get; } = new(OriginSizePx, false, SKColor.Parse(Palette.Muted(isDark: false)));
}
