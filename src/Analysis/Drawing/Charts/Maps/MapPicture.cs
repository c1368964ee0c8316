namespace WalSweep.Analysis.Charts;

/// <summary>A line on a map. A wider one in the style <c>Ground</c> lies under it, so that it shows on every colour.</summary>
internal sealed record MapLine(PointPx[] Points, string Style, string Ground = "halo", string Tooltip = "");

/// <summary>The outlines of all regions of one kind.</summary>
internal sealed record MapRegion(IEnumerable<List<PointPx>> Outlines, string Style);

/// <summary>Paints a map, from the bottom up: cells or regions, lines, marks and labels. Every map of a page is one.</summary>
internal sealed record MapPicture
{
    /// <summary>By column and row. A cell without a look is hatched.</summary>
    internal Func<int, int, CellLook?>? Cells { get; init; }

    /// <summary>From <see cref="StrandedSquare.In"/>.</summary>
    internal List<List<PointPx>> Stranded { get; init; } = [];

    /// <summary>The tooltips of the cells in an SVG file. Without them, equal neighbours are merged.</summary>
    internal Func<int, int, string>? Tooltips { get; init; }

    internal IReadOnlyList<MapRegion> Regions { get; init; } = [];

    internal IReadOnlyList<MapLine> Lines { get; init; } = [];

    internal Panel.Layer? Marks { get; init; }

    internal List<MapLabel> Labels { get; init; } = [];

    internal void Draw(ICanvas canvas, PlotArea area)
    {
        if (Cells is not null)
        {
            DrawCells(canvas, area, Cells);
        }

        StrandedSquare.Draw(canvas, Stranded);
        foreach (var (outlines, style) in Regions)
        {
            canvas.Region(outlines, style);
        }

        foreach (var line in Lines)
        {
            // In a page the cells' hover texts catch the pointer, so a tooltip would never show.
            canvas.Line(line.Points, line.Ground);
            canvas.Line(line.Points, line.Style, canvas.TellsOfGrids ? "" : line.Tooltip);
        }

        Marks?.Invoke(canvas, area);
        Labels.ForEach(label => label.Draw(canvas));
    }

    private void DrawCells(ICanvas canvas, PlotArea area, Func<int, int, CellLook?> lookOf)
    {
        canvas.BeginGroup("cells");
        canvas.Rectangle(area.Box, Theme.NoDataStyle);
        if (Tooltips is null || canvas.TellsOfGrids)
        {
            canvas.Cells(area, (x, y) => lookOf(x, y)?.Style);
        }
        else
        {
            foreach (var (x, fromTop) in area.Cells)
            {
                var y = area.Y.CellCount - 1 - fromTop;
                if (lookOf(x, y) is { } look)
                {
                    canvas.Rectangle(area.CellBox(x, y), look.Style, Tooltips(x, y));
                }
            }
        }

        canvas.EndGroup();
        foreach (var (x, y) in area.Cells)
        {
            lookOf(x, y)?.Mark?.Invoke(canvas, area.CellBox(x, y));
        }
    }
}
