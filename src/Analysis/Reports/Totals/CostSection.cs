using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>What recoveries take and cost under each version: quantiles with intervals.</summary>
internal static class CostSection
{
    private static readonly (int PerMille, string Name, string Heading)[] _quantiles =
        [(500, "p50", "median"), (900, "p90", "p90"), (990, "p99", "p99")];

    internal static ReportSection Build(SweepFindings findings)
    {
        var columns = new TableColumns<Line>
        {
            { new ReportColumn("quantity", "measure", IsNumber: false), line => new(line.Number.Label, line.Number.Name) },
            { new ReportColumn("protocol", "version", IsNumber: false), line => TableCells.Version(line.Version) },
            { "count", "scenarios in the mean", line => TableCells.Count(line.Counted.Count) },
        };
        void Add(ReportColumn column, Func<Line, double> value, Func<Line, Interval> interval) =>
            columns.Add(column, line => line.Scaled(value(line), interval(line)), (line, number) => line.Text(number));

        // Where most replicas never recover, the mean of the others would only mislead.
        columns.Add(
            new ReportColumn("mean", "mean", BeginsGroup: true),
            line => line.Scaled(line.Counted.Mean, line.Counted.MeanInterval()),
            (line, mean) => line.All.WithoutTime > line.All.Times ? "" : line.Text(mean));

        // Files keep the quantiles of finished recoveries. The printed table shows those of all scenarios.
        foreach (var (perMille, name, _) in _quantiles)
        {
            Add(new(name, null), line => line.Counted.Quantile(perMille), line => line.Counted.QuantileInterval(perMille));
        }

        columns.Add("max", null, line => line.Cell(line.Counted.Max));
        columns.Add(
            new ReportColumn("never", "left out of the mean") { ShownAfter = "count" }, line => TableCells.Count(line.All.WithoutTime));
        foreach (var (perMille, name, heading) in _quantiles)
        {
            Add(
                new($"{name}_or_never", heading),
                line => line.All.Quantile(perMille, line.Counted),
                line => line.All.QuantileInterval(perMille, line.Counted));
        }

        columns.Add("max_or_never", "maximum", line => line.Cell(line.All.Quantile(1000, line.Counted)));
        const string Title = "Recovery times and costs by version (95 % intervals in brackets)";
        return new("costs", "Times and costs")
        {
            Tables = [columns.Of("costs", Title, LinesOf(findings), line => line.Version.Name)],
        };
    }

    private static IEnumerable<Line> LinesOf(SweepFindings findings)
    {
        for (var number = 0; number < TrialNumber.All.Count; number++)
        {
            foreach (var version in findings.Config.Protocols)
            {
                var totals = findings.TotalsOf(version);
                yield return new(TrialNumber.All[number], version, totals.Numbers[number], totals.AllRecoveries);
            }
        }
    }

    /// <summary>One measure under one version. Files use the unit of the rows, not of the counts.</summary>
    private sealed record Line(TrialNumber Number, ProtocolVersion Version, LogHistogram Counted, AllRecoveries Recoveries)
    {
        internal AllRecoveries All => Number.NeedsRecovery
            ? new(Counted.Count, Recoveries.NotRecovered, Counted.Count + Recoveries.WithoutTime)
            : new(Counted.Count, 0, Counted.Count);

        internal (double Value, Interval Interval) Scaled(double counted, Interval interval) =>
            (counted * Number.CountedIn, new Interval(interval.Low * Number.CountedIn, interval.High * Number.CountedIn));

        internal ReportCell Cell(double counted) => TableCells.Number(counted * Number.CountedIn, Text(counted * Number.CountedIn));

        internal string Text(double value) => double.IsNaN(value) ? "–"
            : double.IsFinite(value) ? Shown(value)
            : Number.NeedsRecovery ? NumberText.Never
            : $"more than {Shown(LogHistogram.Highest * Number.CountedIn)}";

        private string Shown(double value) =>
            Number.Unit == AxisUnit.Seconds ? NumberText.CountedDuration(value) : NumberText.Value(value, Number.Unit);
    }
}
