using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Charts;

namespace WalSweep.Slides;

/// <summary>Draws the page's shapes on a plot. For a whole figure, the plot's coordinates are the page's pixels.</summary>
internal sealed class DiagramPlot(Plot plot, PlotStyles styles) : ICanvas
{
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

    public void Rectangle(BoxPx box, string style, string? tooltip = null) => Area([.. box.Corners], style);

    public void Line(ReadOnlySpan<PointPx> points, string style) =>
        plot.Add.ScatterLine(CoordinatesOf(points)).LineStyle = styles.Line(style);

    public void Area(ReadOnlySpan<PointPx> points, string style)
    {
        // With smoothed edges, areas that touch would show seams.
        var polygon = plot.Add.Polygon(CoordinatesOf(points));
        (polygon.FillColor, polygon.FillStyle.AntiAlias, polygon.LineStyle) = (styles.Fill(style), false, styles.Line(style));
        if (style == Theme.NoDataStyle)
        {
            (polygon.FillColor, polygon.FillStyle.HatchColor) = (Colors.White, styles.Line("hatch").Color);
            polygon.FillStyle.Hatch = new ScottPlot.Hatches.Striped(ScottPlot.Hatches.StripeDirection.DiagonalUp);
        }
    }

    public void Text(PointPx at, string text, string style, Anchor anchor = Anchor.Start, bool turned = false) =>
        plot.Add.Plottable(new PlotLabel(text, new(at.X, at.Y), styles.Text(style), anchor) { LabelRotation = turned ? -90 : 0 });

    void ICanvas.TextAlong(PointPx at, PointPx direction, string text, string style) =>
        plot.Add.Plottable(new PlotLabel(text, new(at.X, at.Y), styles.Text(style), Anchor.Middle) { Direction = direction });

    /// <summary>
    /// A PDF viewer shows hairlines between shapes that only touch. So each run of cells reaches to the end of its row, and into the row
    /// above, and later runs paint over it.
    /// </summary>
    void ICanvas.Cells(PlotArea area, Func<int, int, string?> styleOf) => Painter.Add(plot, (pack, axes) =>
    {
        Dictionary<string, SKColor> colours = [];
        using var paint = new SKPaint();
        foreach (var (x, y) in area.Cells)
        {
            if (x > 0 && styleOf(x, y) == styleOf(x - 1, y))
            {
                continue;
            }

            var style = styleOf(x, y) ?? "ground";
            paint.Color = colours.TryGetValue(style, out var known) ? known : colours[style] = styles.Fill(style).ToSKColor();
            var cell = area.CellBox(x, y);
            var lowerLeft = PixelOf(axes, new(cell.X, cell.Bottom));
            var upperRight = PixelOf(axes, new(area.Box.Right, Math.Max(area.Box.Y, cell.Y - cell.Height)));
            pack.Canvas.DrawRect(new(lowerLeft.X, upperRight.Y, upperRight.X, lowerLeft.Y), paint);
        }
    });

    void ICanvas.Region(IEnumerable<List<PointPx>> outlines, string style) => Painter.Add(plot, (pack, axes) =>
    {
        using var path = new SKPath();
        foreach (var outline in outlines)
        {
            path.AddPoly([.. outline.ConvertAll(point => PixelOf(axes, point))]);
        }

        using var paint = new SKPaint { Color = styles.Fill(style).ToSKColor(), IsAntialias = true };
        pack.Canvas.DrawPath(path, paint);
        if (styles.Line(style) is { Width: > 0 } border)
        {
            Drawing.DrawPath(pack.Canvas, pack.Paint, path, border);
        }
    });

    private static Coordinates[] CoordinatesOf(ReadOnlySpan<PointPx> points) =>
        Array.ConvertAll(points.ToArray(), point => new Coordinates(point.X, point.Y));

    private static SKPoint PixelOf(IAxes axes, PointPx point) => new(axes.GetPixelX(point.X), axes.GetPixelY(point.Y));
}
