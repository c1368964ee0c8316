using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Reports;

/// <summary>The tables of V2's limits: the verdicts, and the points of the charts.</summary>
internal static class LimitTable
{
    internal const string PointsName = "v2-chart-points";

    internal static string Question(LimitStudy study) => $"Where do {study.Version.Label}'s limits belong?";

    internal static ReportTable Of(LimitStudy study, List<LimitFinding> limits)
    {
        var columns = new TableColumns<LimitFinding>
        {
            { Words("limit", "limit"), found => ReportCell.Of(found.Limit.Name) },
            { "scenarios", "scenarios", found => TableCells.Count(found.Studied) },
            { "decides", "it decides", found => TableCells.Count(found.With.Scenarios) },
            { Words("advice", "advice"), found => new(LimitText.Advice(found), Spelling.Of(found.Advice)) },
            { "value", null, found => Number(study.ChangesOf(found).FirstOrDefault()?.Value) },
        };
        void Add(params IEnumerable<Measure> measures)
        {
            foreach (var measure in measures)
            {
                columns.Add($"{NameOf(measure)}_with", null, found => Number(found.With[measure]));
                columns.Add($"{NameOf(measure)}_without", null, found => Number(found.Without[measure]));
            }
        }

        static ReportCell Geometric(MeanSums logs) => Number(logs.Count == 0 ? null : DeterministicMath.Exp(logs.Mean.Value));
        Measure? Deciding(LimitFinding found) => found.SettingChange is null ? null : DecidingMeasure(study, found);
        ReportCell Confirmed(LimitFinding found, ExperimentResult side) =>
            Number(Deciding(found) is { } measure ? measure.Shown(side[measure]) : null);

        // Programs may read by position, so new columns come last.
        Add(Measure.Lost, Measure.NotRecovered, Measure.WithoutWrites);
        columns.Add("recovery_s_geomean_with", null, found => Geometric(found.Pairs.LogsWith));
        columns.Add("recovery_s_geomean_without", null, found => Geometric(found.Pairs.LogsWithout));
        Add(Measure.Sent, Measure.WalKept);
        columns.Add(Words("changes", null), found => ReportCell.Of(string.Join(' ', study.ChangesOf(found))));
        columns.Add(Words("confirmed_measure", null), found => ReportCell.Of(Deciding(found) is { } measure ? NameOf(measure) : ""));
        columns.Add("confirmed_scenarios", null, found => Number(Deciding(found) is null ? null : study.Confirmed!.Now.Scenarios));
        columns.Add("confirmed_before", null, found => Confirmed(found, study.Confirmed!.Now));
        columns.Add("confirmed_after", null, found => Confirmed(found, study.OnOwnHardware!));
        columns.Add(Words("verdict", "verdict"), found => ReportCell.Of(CsvText.Prose(LimitText.Title(study, found))));
        Add(Measure.OfSafety.Except([Measure.Lost]));
        return columns.Of("v2-limits", "The verdict on each limit", limits) with { IsFolded = true };
    }

    internal static ReportTable Points(List<BoundaryRow> rows)
    {
        List<Plotted> points = [];
        foreach (var row in rows)
        {
            foreach (var chart in row.Plotted)
            {
                foreach (var curve in chart.Curves)
                {
                    var line = curve.Label == curve.Version?.Label ? curve.Version.Name : curve.Label;
                    points.AddRange(curve.Points.Select(point => new Plotted(row, chart.Measure, line, point)));
                }
            }
        }

        return new TableColumns<Plotted>
        {
            { Words("chart", "chart"), one => ReportCell.Of(one.Row.Name) },
            { Words("measure", "measure"), one => ReportCell.Of(one.Measure) },
            { Words("line", "line"), one => ReportCell.Of(one.Line) },
            { "x", "x", one => TableCells.Value(one.Point.X, Maps.AxisUnit.None) },
            { "scenarios", "scenarios", one => TableCells.Count(one.Point.Scenarios) },
            { "value", "value", one => TableCells.Value(one.Point.Y, Maps.AxisUnit.None) },
            { "value_low", null, one => Number(one.Point.Band?.Low) },
            { "value_high", null, one => Number(one.Point.Band?.High) },
            { Words("changes", null), one => ReportCell.Of(one.Row.Setup) },
        }.Of(PointsName, "Every point of these charts", points) with
        { IsFileOnly = true, IsFolded = true };
    }

    /// <summary>Times before and after cannot be compared if the advice saves replicas that had no time before.</summary>
    private static Measure DecidingMeasure(LimitStudy study, LimitFinding found)
    {
        var measure = found.Curve?.FlawOf(found.Curve.Worst) ?? found.Costs.FirstOrDefault(Measure.Mean);
        var savesReplicas = study.Confirmed!.Now.IsWorseThan(study.OnOwnHardware!, Measure.NotRecovered);
        return measure.IsRecoveryTime && savesReplicas ? Measure.NotRecovered : measure;
    }

    private static string NameOf(Measure measure) =>
        measure == Measure.Lost ? "loss_share" : measure == Measure.NotRecovered ? "not_recovered_share" : measure.Name;

    private static ReportCell Number(double? value) => TableCells.Number(value ?? double.NaN, "");

    private static ReportColumn Words(string name, string? heading) => new(name, heading, IsNumber: false);

    private sealed record Plotted(BoundaryRow Row, string Measure, string Line, ChartPoint Point);
}
