namespace WalSweep.Analysis.Charts;

/// <summary>A finding about V2's limits, and its charts.</summary>
internal sealed class BoundaryFigure : Figure
{
    /// <summary>The advice names every setting in its title, which takes many lines on a phone.</summary>
    private const int _mostTitleLines = 12;

    private readonly BoundaryRow _row;
    private readonly HashSet<string> _named = [];

    internal BoundaryFigure(BoundaryRow row, FigureShape shape)
        : base(row.FigureName, row.Title, row.Origin, shape, _mostTitleLines)
    {
        _row = row;
        var place = new PanelRows(row.Charts.Count, IsNarrow ? 1 : row.Charts.Count, TopPx, WidthPx)
        {
            GapPx = 72,
            AbovePx = 22,
            PlotHeightPx = row.PlotHeightPx,
            RightPx = 22,
        };
        List<Action<ICanvas>> parts = [.. row.Charts.Select((chart, index) => (Action<ICanvas>)PanelOf(chart, place[index]).Draw)];
        LegendItem[] legend =
        [
            .. from curve in row.Named
               select curve.IsArea
                   ? LegendItem.OfArea(curve.Label, curve.LineStyle)
                   : LegendItem.OfVersion(curve.Label, curve.Version, curve.Style, curve.LineStyle),
            .. row.Legend.Select(one => LegendItem.OfArea(one.Label, one.Style)),
        ];

        // A legend would only repeat the names on the curves.
        Show(parts, place.BottomPx, _named.Count == legend.Length ? [] : [legend]);
    }

    public override string Description => $"{_row.Title}. {_row.Text}";

    public override string StyleRules(bool isDark) => Series.StyleRules(isDark);

    private Panel PanelOf(Chart chart, BoxPx box)
    {
        var namesAt = chart.Series.Count > 1 ? chart.PlaceNames(box) : null;
        _named.UnionWith(chart.Series.Where((_, index) => namesAt?[index] is not null).Select(curve => curve.Label));
        return chart.PanelIn(box, namesAt);
    }
}
