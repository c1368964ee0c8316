using ScottPlot;
using WalSweep.Analysis.Charts;

namespace WalSweep.Slides;

/// <summary>Adds the regions, lines and names of a map to its plot.</summary>
internal static class MapShapes
{
    /// <summary>ScottPlot's polygons have no holes. Regions fill the whole map, so smaller ones are painted over larger ones.</summary>
    internal static void AddRegions(Plot plot, Outlines outlines, IReadOnlyList<RegionLook> looks, PlotStyles styles)
    {
        foreach (var (kind, points) in outlines.Regions.Where(region => AreaOf(region) > 0).OrderByDescending(AreaOf))
        {
            AddArea(plot, [.. points], styles.Fill(looks[kind].Style), styles.Line("map-area"));
        }
    }

    internal static void AddArea(Plot plot, ReadOnlySpan<PointPx> points, Color colour, LineStyle outline)
    {
        // With smoothed edges, areas that touch would show seams.
        var polygon = plot.Add.Polygon(CoordinatesOf(points));
        (polygon.FillColor, polygon.FillStyle.AntiAlias, polygon.LineStyle) = (colour, false, outline);
    }

    internal static void AddLine(Plot plot, ReadOnlySpan<PointPx> points, LineStyle style) =>
        plot.Add.ScatterLine(CoordinatesOf(points)).LineStyle = style;

    /// <summary><paramref name="box"/> is the one in which the names were placed.</summary>
    internal static void AddNames(Plot plot, List<MapLabel> names, BoxPx box, PlotStyles styles)
    {
        foreach (var name in names)
        {
            var at = new Coordinates((name.Baseline.X - box.X) / box.Width, (box.Bottom - name.Baseline.Y) / box.Height);
            plot.Add.Plottable(new PlotLabel(name.Text, at, styles.Text(name.Style), Anchor.Middle) { Direction = name.Direction });
        }
    }

    private static Coordinates[] CoordinatesOf(ReadOnlySpan<PointPx> points)
    {
        var coordinates = new Coordinates[points.Length];
        for (var at = 0; at < points.Length; at++)
        {
            coordinates[at] = new(points[at].X, points[at].Y);
        }

        return coordinates;
    }

    /// <summary>Negative for a hole, whose outline runs clockwise.</summary>
    private static double AreaOf(Outline outline)
    {
        var (area, from) = (0.0, outline.Points[^1]);
        foreach (var to in outline.Points)
        {
            area += ((from.X * to.Y) - (to.X * from.Y)) / 2;
            from = to;
        }

        return area;
    }
}
