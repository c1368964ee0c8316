using ScottPlot;
using SkiaSharp;

namespace WalSweep.Slides;

/// <summary>Draws what ScottPlot has no shape for.</summary>
internal sealed class Painter(Action<RenderPack, IAxes> draw) : IPlottable
{
    /// <summary>Viewers of PDF and SVG show seams between rectangles that only touch, so each reaches under the next.</summary>
    internal const int OverlapPx = 2;

    public bool IsVisible { get; set; } = true;

    public IAxes Axes { get; set; } = new Axes();

    public IEnumerable<LegendItem> LegendItems => [];

    public AxisLimits GetAxisLimits() => AxisLimits.NoLimits;

    public void Render(RenderPack rp) => draw(rp, Axes);

    internal static void Add(Plot plot, Action<RenderPack, IAxes> draw) => plot.Add.Plottable(new Painter(draw));

    /// <summary>ScottPlot fills a shape with the dashes of the line before it, and Skia's SVG canvas then prints a complaint.</summary>
    internal static void ClearDashesAfter(Plot plot, IPlottable line) =>
        plot.PlottableList.Insert(plot.PlottableList.LastIndexOf(line) + 1, new Painter((pack, _) => pack.Paint.SKPathEffect = null!));

    internal static void Fill(SKCanvas canvas, SKRect box, Color colour)
    {
        using var paint = new SKPaint { Color = colour.ToSKColor(), IsAntialias = true };
        canvas.DrawRect(box, paint);
    }

    internal static SKRect Around(Pixel middle, float widthPx, float heightPx) =>
        SKRect.Create(middle.X - (widthPx / 2), middle.Y - (heightPx / 2), widthPx, heightPx);
}
