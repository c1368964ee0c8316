using SkiaSharp;
using WalSweep.Analysis.Charts;

namespace WalSweep.Slides;

/// <summary>Draws the page's figures as PNG.</summary>
internal static class FigurePicture
{
    /// <summary>Enough for a slide.</summary>
    internal const int LeastWidthPx = 1600;

    internal static byte[] Of(IFigure figure)
    {
        // A whole multiple keeps lines sharp.
        var scale = (float)Math.Ceiling(LeastWidthPx / figure.WidthPx);
        var size = new SKSizeI((int)Math.Round(scale * figure.WidthPx), (int)Math.Round(scale * figure.HeightPx));
        return Slide.ToPng(size, canvas =>
        {
            canvas.Clear(SKColors.White);
            DiagramPlot.Draw(figure, canvas, SKPoint.Empty, scale);
        });
    }
}
