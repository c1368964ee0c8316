using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>V2's boundaries: for each, its finding and its charts.</summary>
internal sealed class BoundaryFigure : Figure
{
    private const double _findingStepPx = 18;

    /// <summary>The advice names every setting in its title, which takes many lines on a phone.</summary>
    private const int _mostTitleLines = 12;

    private readonly IReadOnlyList<BoundaryRow> _rows;
    private readonly HashSet<string> _named = [];

    internal BoundaryFigure(string name, string title, string subtitle, IReadOnlyList<BoundaryRow> rows, FigureShape shape)
        : base(name, title, subtitle, shape, _mostTitleLines)
    {
        _rows = rows;
        List<Action<ICanvas>> parts = [];
        var topPx = TopPx;
        foreach (var row in rows)
        {
            var finding = row.Title == title ? "" : DisplayText.Clean(row.Title);
            var lines = DisplayText.Wrap(finding, InnerPx, Theme.HeadlineSizePx * DisplayText.BoldFactor, _mostTitleLines);
            var firstLinePx = topPx + _findingStepPx;
            parts.Add(canvas =>
            {
                var y = firstLinePx;
                DrawLines(canvas, lines, "headline", MarginPx, _findingStepPx, ref y);
            });
            var place = new PanelRows(row.Charts.Count, IsNarrow ? 1 : row.Charts.Count, topPx + (lines.Count * _findingStepPx), WidthPx)
            {
                GapPx = 72,
                AbovePx = finding.Length == 0 ? 22 : 32,
                PlotHeightPx = row.PlotHeightPx,
                RightPx = 22,
            };
            parts.AddRange(row.Charts.Select((chart, index) => (Action<ICanvas>)PanelOf(chart, place[index]).Draw));
            topPx = place.BottomPx;
        }

        LegendItem[] legend =
        [
            .. from curve in rows.SelectMany(row => row.Named).DistinctBy(curve => curve.Label)
               select curve.IsArea
                   ? LegendItem.OfArea(curve.Label, curve.LineStyle)
                   : LegendItem.OfVersion(curve.Label, curve.Version, curve.Style, curve.LineStyle),
            .. rows.SelectMany(row => row.Legend).Select(one => LegendItem.OfArea(one.Label, one.Style)),
        ];

        // A legend would only repeat the names on the curves.
        Show(parts, topPx, rows.Count == 1 && _named.Count == legend.Length ? [] : [legend]);
    }

    public override string Description => string.Join(' ', _rows.Select(row => $"{row.Title}. {row.Text}"));

    public override string StyleRules(bool isDark) => Series.StyleRules(isDark);

    private Panel PanelOf(Chart chart, BoxPx box)
    {
        var namesAt = chart.Series.Count > 1 ? chart.PlaceNames(box) : null;
        _named.UnionWith(chart.Series.Where((_, index) => namesAt?[index] is not null).Select(curve => curve.Label));
        return chart.PanelIn(box, namesAt);
    }
}
