using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Charts;

namespace WalSweep.Slides;

/// <summary>Turns a figure without axes, such as the lanes of a lost write, into a plot. Its coordinates are the page's pixels.</summary>
internal sealed class DiagramPlot(Plot plot, PlotStyles styles) : ICanvas
{
    public bool TellsOfGrids => false;

    internal static void Draw(IFigure figure, SKCanvas canvas, SKPoint origin, float scale)
    {
        var styles = PlotStyles.AtScale(scale, figure.StyleRules(isDark: false));
        using var plot = ChartPlot.Blank(styles.TextPx);
        figure.Draw(new DiagramPlot(plot, styles));
        plot.Axes.Frameless();
        plot.Axes.SetLimits(0, figure.WidthPx, figure.HeightPx, 0);
        plot.Axes.Left.TickGenerator = plot.Axes.Bottom.TickGenerator = new ScottPlot.TickGenerators.NumericManual();
        var box = new PixelRect(new Pixel(origin.X, origin.Y), new PixelSize(scale * figure.WidthPx, scale * figure.HeightPx));
        plot.Layout.Fixed(box);
        ChartPlot.Draw(plot, canvas, box);
    }

    // A picture has neither groups nor hover texts.
    public void BeginGroup(string style, string? versions = null) { }

    public void EndGroup() { }

    public void Grid(BoxPx box, CellGrid grid) { }

    public void Rectangle(BoxPx box, string style, string? tooltip = null) =>
        Area([new(box.X, box.Y), new(box.Right, box.Y), new(box.Right, box.Bottom), new(box.X, box.Bottom)], style);

    public void Line(ReadOnlySpan<PointPx> points, string style) => MapShapes.AddLine(plot, points, styles.Line(style));

    public void Area(ReadOnlySpan<PointPx> points, string style) => MapShapes.AddArea(plot, points, styles.Fill(style), LineStyle.None);

    public void Text(PointPx at, string text, string style, Anchor anchor = Anchor.Start, bool turned = false) =>
        plot.Add.Plottable(new PlotLabel(text, new(at.X, at.Y), styles.Text(style), anchor) { LabelRotation = turned ? -90 : 0 });
}
