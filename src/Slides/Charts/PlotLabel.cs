using ScottPlot;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>ScottPlot's text, with what it lacks: a halo, and a font for each script. Its location is on the baseline.</summary>
internal sealed class PlotLabel : ScottPlot.Plottables.Text
{
    private readonly float _haloPx;

    internal PlotLabel(string text, Coordinates at, SlideText font, Anchor anchor = Anchor.Start)
    {
        (LabelText, Location, _haloPx) = (DisplayText.Clean(text), at, font.HaloPx);
        PlotFonts.Apply(LabelStyle, font.SizePx, Color.FromSKColor(font.Colour), font.IsBold);
        Alignment = anchor switch { Anchor.Start => Alignment.LowerLeft, Anchor.End => Alignment.LowerRight, _ => Alignment.LowerCenter };
    }

    /// <summary>A unit vector along the baseline.</summary>
    internal PointPx Direction { get; init; } = new(1, 0);

    public override void Render(RenderPack rp)
    {
        var font = new SlideText(LabelFontSize, LabelBold, LabelFontColor.ToSKColor()) { HaloPx = _haloPx };
        var at = Axes.GetPixel(Location);
        rp.CanvasState.DisableClipping();
        rp.CanvasState.Save();
        var (x, y) = ((float)Direction.X, (float)Direction.Y);
        rp.Canvas.Concat(new SkiaSharp.SKMatrix(x, -y, at.X + OffsetX, y, x, at.Y + OffsetY, 0, 0, 1));
        rp.CanvasState.RotateDegrees(LabelRotation);
        font.Draw(rp.Canvas, LabelText, -font.WidthPx(LabelText) * Alignment.HorizontalFraction(), 0);
        rp.CanvasState.Restore();
    }
}
