using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// A map of coloured cells over the axes of <c>Texts</c>, with named regions so that nothing depends on colour alone. A cell without
/// scenarios has no look.
/// </summary>
internal sealed record CellMap(string Versions, string[] HeadingParts, CellGrid Texts, CellLook?[,] Looks)
{
    /// <summary>Above this many cells, a figure drops tooltips and merges equal neighbours to keep the file small.</summary>
    private const int _mostCellsWithTooltips = 1500;

    /// <inheritdoc cref="HeadedMap.Shares"/>
    internal required IReadOnlyList<ColourShare> Shares { get; init; }

    internal IReadOnlyList<ReferenceCurve> Curves { get; init; } = [];

    internal BoundaryBand? Band { get; init; }

    internal BoundaryComparison? Compared { get; init; }

    internal static MapLayout LayOut(List<CellMap> maps, double topPx, double widthPx)
    {
        var (x, y) = (maps[0].Texts.X, maps[0].Texts.Y);
        var hasTooltips = maps.Count * x.CellCount * y.CellCount <= _mostCellsWithTooltips;
        HeadedMap Headed(CellMap map) => new(map.HeadingParts, area => map.PictureIn(area, hasTooltips))
        { Versions = map.Versions, Texts = map.Texts, Shares = map.Shares };

        // A wider map would not fit a phone, where a folded figure keeps its wide layout.
        var size = new MapSize(widthPx, LeastPanelPx: 230, PanelHeightPx: 260) { AxisPx = 56, MostPanelPx = 400 };
        return new(maps.ConvertAll(Headed), new(x), new(y), size, topPx);
    }

    private MapPicture PictureIn(PlotArea area, bool hasTooltips)
    {
        List<ClippedCurve> curves = [.. Curves.Select(curve => new ClippedCurve(curve, area.Clip(curve.Points)))];
        return new()
        {
            Cells = (x, y) => Looks[x, y],
            Stranded = StrandedSquare.In(area, (x, y) => Looks[x, y]?.StrandedShare ?? 0),
            Tooltips = hasTooltips ? Texts.Tooltips() : null,
            Lines =
            [
                .. from clipped in curves
                   from part in clipped.Parts
                   select new MapLine([.. part], Theme.CurveStyle(clipped.Curve.Dashes), Tooltip: clipped.Curve.Meaning),
            ],
            Marks = (canvas, _) => CatchupLimitMarks.Draw(canvas, Band, Compared, area),
            Labels = PlaceLabels(area, curves, CatchupLimitMarks.BoxesOf(Compared, area)),
        };
    }

    private List<MapLabel> PlaceLabels(PlotArea area, List<ClippedCurve> curves, BoxPx[] flags)
    {
        var labels = new MapLabels(area.Box);
        foreach (var (from, to) in CatchupLimitMarks.LinesOf(Band, area))
        {
            labels.Avoid([from, to], radiusPx: 1);
        }

        List<List<PointPx>> allParts = [.. curves.SelectMany(clipped => clipped.Parts)];
        foreach (var part in allParts)
        {
            labels.Avoid([.. Polyline.Simplified([.. part], 0.3)], radiusPx: 1);
        }

        foreach (var (curve, parts) in curves.Where(clipped => clipped.Curve.Label.Length > 0 && clipped.Parts.Count > 0))
        {
            List<PointPx> points = [];
            parts.ForEach(part => points.AddRange(Polyline.Spaced(part, 3)));
            labels.NameCurve(curve.Label, points, allParts.Except(parts), flags);
        }

        labels.NameCells(area.X.CellCount, area.Y.CellCount, (x, y) => Looks[x, y]?.Name);
        return labels.WithHalos(flags);
    }

    /// <summary>A curve with its parts inside the map.</summary>
    private sealed record ClippedCurve(ReferenceCurve Curve, List<List<PointPx>> Parts);
}
