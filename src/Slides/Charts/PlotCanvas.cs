using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Charts;

namespace WalSweep.Slides;

/// <summary>Collects a picture's shapes in a ScottPlot plot, whose coordinates are the page's pixels.</summary>
internal sealed class PlotCanvas : ICanvas, IDisposable
{
    private readonly PlotStyles _styles;
    private readonly Plot _plot;

    /// <summary><paramref name="scale"/> is the number of pixels for each pixel of the page.</summary>
    internal PlotCanvas(float scale)
    {
        _styles = PlotStyles.AtScale(scale);
        _plot = ChartPlot.Blank(_styles.TextPx);
    }

    /// <summary>Draws the shapes over what a canvas already has. Its size is in its own pixels.</summary>
    internal void Render(SKCanvas canvas, SKSizeI size)
    {
        var box = new PixelRect(size.Width, size.Height);
        _plot.Axes.Frameless();
        _plot.Axes.SetLimits(0, size.Width / _styles.Scale, size.Height / _styles.Scale, 0);
        _plot.Axes.Left.TickGenerator = _plot.Axes.Bottom.TickGenerator = new ScottPlot.TickGenerators.NumericManual();
        _plot.Layout.Fixed(box);
        _plot.RenderManager.ClearCanvasBeforeEachRender = false;
        _plot.FigureBackground.Color = Colors.Transparent;
        _plot.Render(canvas, box);
    }

    public void Dispose() => _plot.Dispose();

    // A slide has neither groups nor hover texts.
    public void BeginGroup(string style, string? versions = null) { }

    public void EndGroup() { }

    public void Grid(BoxPx box, CellGrid grid) { }

    public void Rectangle(BoxPx box, string style, string? tooltip = null) => Area([.. box.Corners], style);

    public void Line(ReadOnlySpan<PointPx> points, string style)
    {
        var line = _plot.Add.ScatterLine(CoordinatesOf(points));
        line.LineStyle = _styles.Line(style);
        Painter.ClearDashesAfter(_plot, line);
    }

    public void Area(ReadOnlySpan<PointPx> points, string style)
    {
        // With smoothed edges, areas that touch would show seams.
        var polygon = _plot.Add.Polygon(CoordinatesOf(points));
        (polygon.FillColor, polygon.FillStyle.AntiAlias, polygon.LineStyle) = (PlotStyles.Fill(style), false, _styles.Line(style));
        if (style == Theme.NoDataStyle)
        {
            (polygon.FillColor, polygon.FillStyle.HatchColor) = (Colors.White, _styles.Line("hatch").Color);
            polygon.FillStyle.Hatch = new ScottPlot.Hatches.Striped(ScottPlot.Hatches.StripeDirection.DiagonalUp);
        }
    }

    public void Text(PointPx at, string text, string style, Anchor anchor = Anchor.Start, bool turned = false) =>
        _plot.Add.Plottable(new PlotLabel(text, new(at.X, at.Y), _styles.Text(style), anchor) { LabelRotation = turned ? -90 : 0 });

    public void TextAlong(PointPx at, PointPx direction, string text, string style) =>
        _plot.Add.Plottable(new PlotLabel(text, new(at.X, at.Y), _styles.Text(style), Anchor.Middle) { Direction = direction });

    /// <summary>
    /// A PDF viewer shows hairlines between shapes that only touch. So each run of cells reaches to the end of its row, and into the row
    /// above, and later runs paint over it.
    /// </summary>
    public void Cells(PlotArea area, Func<int, int, string?> colourOf) => Painter.Add(_plot, (pack, axes) =>
    {
        using var paint = new SKPaint();
        foreach (var (x, y, _, colour) in area.Runs(colourOf))
        {
            paint.Color = colour is null ? SKColors.White : SKColor.Parse(colour);
            var cell = area.CellBox(x, y);
            var lowerLeft = PixelOf(axes, new(cell.X, cell.Bottom));
            var upperRight = PixelOf(axes, new(area.Box.Right, Math.Max(area.Box.Y, cell.Y - cell.Height)));
            pack.Canvas.DrawRect(new(lowerLeft.X, upperRight.Y, upperRight.X, lowerLeft.Y), paint);
        }
    });

    public void Region(IEnumerable<List<PointPx>> outlines, string style) => Painter.Add(_plot, (pack, axes) =>
    {
        using var shapes = new SKPathBuilder();
        foreach (var outline in outlines)
        {
            shapes.AddPoly([.. outline.ConvertAll(point => PixelOf(axes, point))]);
        }

        using var path = shapes.Detach();
        using var paint = new SKPaint { Color = PlotStyles.Fill(style).ToSKColor(), IsAntialias = true };
        pack.Canvas.DrawPath(path, paint);
        if (_styles.Line(style) is { Width: > 0 } border)
        {
            Drawing.DrawPath(pack.Canvas, pack.Paint, path, border);
        }
    });

    private static Coordinates[] CoordinatesOf(ReadOnlySpan<PointPx> points) =>
        Array.ConvertAll(points.ToArray(), point => new Coordinates(point.X, point.Y));

    private static SKPoint PixelOf(IAxes axes, PointPx point) => new(axes.GetPixelX(point.X), axes.GetPixelY(point.Y));
}
