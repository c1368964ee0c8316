namespace WalSweep.Analysis.Charts;

/// <summary>A line on a map. A wider one in the style <c>Ground</c> lies under it, so that it shows on every colour.</summary>
internal sealed record MapLine(PointPx[] Points, string Style, string Ground);

/// <summary>The outlines of all regions of one kind.</summary>
internal sealed record MapRegion(IEnumerable<List<PointPx>> Outlines, string Style);

/// <summary>Paints a map, from the bottom up: regions, lines and labels.</summary>
internal sealed record MapPicture
{
    internal IReadOnlyList<MapRegion> Regions { get; init; } = [];

    internal IReadOnlyList<MapLine> Lines { get; init; } = [];

    internal List<MapLabel> Labels { get; init; } = [];

    internal void Draw(ICanvas canvas)
    {
        foreach (var (outlines, style) in Regions)
        {
            canvas.Region(outlines, style);
        }

        foreach (var line in Lines)
        {
            canvas.Line(line.Points, line.Ground);
            canvas.Line(line.Points, line.Style);
        }

        Labels.ForEach(label => label.Draw(canvas));
    }
}
