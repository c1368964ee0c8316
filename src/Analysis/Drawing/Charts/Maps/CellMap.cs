using WalSweep.Analysis.Boundaries;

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
    internal required IReadOnlyList<(string Style, string Label, long Count)> Shares { get; init; }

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

    private MapPicture PictureIn(PlotArea area, bool hasTooltips) => new()
    {
        Cells = (x, y) => Looks[x, y],
        StrandedShares = (x, y) => Looks[x, y]?.StrandedShare ?? 0,
        Tooltips = hasTooltips ? Texts.Tooltips() : null,
        Lines =
        [
            .. from curve in Curves
               from part in area.Clip(curve.Points)
               select new MapLine([.. part], Theme.CurveStyle(curve.Dashes), Tooltip: curve.Meaning),
        ],
        Marks = (canvas, _) => CatchupLimitMarks.Draw(canvas, Band, Compared, area),
        Labels = PlaceLabels(area, CatchupLimitMarks.BoxesOf(Compared, area)),
    };

    private List<MapLabel> PlaceLabels(PlotArea area, BoxPx[] flags)
    {
        var labels = new MapLabels(area.Box);
        foreach (var (from, to) in CatchupLimitMarks.LinesOf(Band, area))
        {
            labels.Avoid([from, to], radiusPx: 1);
        }

        var curves = Curves.Select(curve => (curve.Label, Parts: area.Clip(curve.Points))).ToList();
        foreach (var part in curves.SelectMany(curve => curve.Parts))
        {
            labels.Avoid(Polyline.Simplified([.. part], 0.3), radiusPx: 1);
        }

        foreach (var (name, parts) in curves.Where(curve => curve.Label.Length > 0 && curve.Parts.Count > 0))
        {
            var others = curves.SelectMany(curve => curve.Parts).Except(parts);
            labels.NameCurve(name, [.. parts.SelectMany(part => Polyline.Spaced(part, 3))], others, flags);
        }

        labels.NameCells(area.X.CellCount, area.Y.CellCount, (x, y) => Looks[x, y]?.Name);
        return labels.WithHalos(flags);
    }
}
