using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>V2's boundaries: for each, its finding and two charts over its ratio, with a curve for each version.</summary>
internal sealed class BoundaryFigure : Figure
{
    private const double _findingStepPx = 18;
    private const string _mainStyle = "main-curve", _faintStyle = "faint-curve";

    private readonly IReadOnlyList<BoundaryRow> _rows;
    private readonly HashSet<string> _named = [];

    internal BoundaryFigure(string name, string title, string subtitle, IReadOnlyList<BoundaryRow> rows, FigureShape shape)
        : base(name, title, subtitle, shape)
    {
        _rows = rows;
        List<Action<ICanvas>> parts = [];
        var topPx = TopPx;
        foreach (var row in rows)
        {
            var finding = row.Title == title ? "" : DisplayText.Clean(row.Title);
            var lines = DisplayText.Wrap(finding, InnerPx, Theme.HeadlineSizePx * DisplayText.BoldFactor, 3);
            var firstLinePx = topPx + _findingStepPx;
            parts.Add(canvas =>
            {
                var y = firstLinePx;
                DrawLines(canvas, lines, "headline", MarginPx, _findingStepPx, ref y);
            });
            var place = new PanelRows(row.Charts.Count, IsNarrow ? 1 : 2, topPx + (lines.Count * _findingStepPx), WidthPx)
            {
                GapPx = 72,
                AbovePx = finding.Length == 0 ? 22 : 32,
                PlotHeightPx = 150,
                RightPx = 22,
            };
            parts.AddRange(row.Charts.Select((chart, index) => (Action<ICanvas>)PanelOf(chart, place[index]).Draw));
            topPx = place.BottomPx;
        }

        LegendItem[] legend =
        [
            .. from curve in rows.SelectMany(row => row.Named).DistinctBy(curve => curve.Label)
               select LegendItem.OfVersion(curve.Label, curve.Version, curve.Style, StyleOf(curve)),
        ];

        // A legend would only repeat the names on the curves.
        Show(parts, topPx, rows.Count == 1 && _named.Count == legend.Length ? [] : [legend]);
    }

    public override string Description => string.Join(' ', _rows.Select(row => $"{row.Title}. {row.Text}"));

    public override string StyleRules(bool isDark) =>
        $"{VersionTheme.Rules(isDark)}.ws path.{_mainStyle}{{stroke-dasharray:none;stroke-width:4.5px}}\n"
        + $".ws path.{_faintStyle}{{stroke-opacity:0.5;stroke-width:1.6px}}\n";

    /// <summary>V2 is drawn first, wide and solid, so that it stays visible under an identical curve.</summary>
    private static string StyleOf(BoundaryCurve curve) =>
        VersionTheme.StyleOf(curve.Style) + (curve.IsMain ? $" {_mainStyle}" : "") + (curve.IsFaint ? $" {_faintStyle}" : "");

    private Panel PanelOf(BoundaryChart chart, BoxPx box)
    {
        var area = new PlotArea(box, chart.X, chart.Y);
        List<PointPx> Line(BoundaryCurve curve, Func<Measured, double> valueOf) =>
            [.. curve.Points.Select(point => new PointPx(area.XOf(point.Ratio), area.YOf(valueOf(point.Found))))];
        List<List<PointPx>>[] lines =
            [.. chart.Curves.Select(curve => new List<List<PointPx>> { Line(curve, estimate => estimate.Value) })];
        var labels = new CurveLabels(box, lines);
        var labelPlaces = chart.Curves.Select((curve, index) => curve.IsFaint ? null : labels.Place(index, curve.Label)).ToList();
        _named.UnionWith(chart.Curves.Where((_, index) => labelPlaces[index] is not null).Select(curve => curve.Label));
        Tick[] marks = chart.Marked is { } limit && area.XOf(limit) - box.X is var atPx
            ? [new(limit, BoundaryVerdict.RatioText(limit), atPx, atPx)]
            : [];
        var ticks = new Panel(area).XTicks.Where(tick => Array.TrueForAll(marks, mark => Math.Abs(mark.AtPx - tick.LabelAtPx) > 26));
        void Draw(ICanvas canvas, PlotArea _)
        {
            canvas.Line([new(area.XOf(1), box.Y), new(area.XOf(1), box.Bottom)], Theme.BandStyle);
            foreach (var tick in marks)
            {
                canvas.Line([new(box.X + tick.AtPx, box.Y), new(box.X + tick.AtPx, box.Bottom)], Theme.CurveStyle(1));
            }

            foreach (var (index, curve) in chart.Curves.Index())
            {
                canvas.BeginGroup("version", curve.Version.Name);
                var (lows, highs) = (Line(curve, estimate => estimate.Interval.Low), Line(curve, estimate => estimate.Interval.High));
                if (!curve.IsFaint)
                {
                    canvas.Area([.. lows, .. Enumerable.Reverse(highs)], VersionTheme.BandOf(curve.Style));
                }

                canvas.Line([.. lines[index][0]], StyleOf(curve));
                if (labelPlaces[index] is { } at)
                {
                    canvas.Text(at, curve.Label, VersionTheme.LabelOf(curve.Style));
                }

                canvas.EndGroup();
            }
        }

        return new Panel(area)
        {
            Heading = chart.Y.Label,
            HasGrid = true,
            XTicks = [.. ticks, .. marks],
            XTitle = chart.X.Label,
            YTitle = "",
            YTicks = chart.YTicks(box.Height, Theme.NoteSizePx),
            Layers = [Draw],
        };
    }
}
