using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Studies;

/// <summary>Lost and leaked writes by durability mode, with an upper confidence limit even where none was seen.</summary>
internal static class SafetySection
{
    internal const string Id = "safety";

    /// <summary>Null if no primary fails in the sweep and nothing is lost. <see cref="SafetyTestSection"/> then takes its place.</summary>
    internal static ReportSection? Of(SweepFindings findings)
    {
        if (!findings.Summary.TellsSafety)
        {
            return null;
        }

        var unavailable = findings.Counts.Find<UnavailableCounts>();
        string? Heading(string text) => unavailable is null ? null : text;
        LogHistogram? TimesOf(ProtocolVersion version, Durability mode) => unavailable?.Of(findings.IndexOf(version), mode);
        ReportCell Quantile(ProtocolVersion version, Durability mode, int perMille) =>
            TableCells.Time(TimesOf(version, mode)?.Quantile(perMille) ?? double.NaN);
        var columns = new TableColumns<(Durability Mode, ProtocolVersion Version, ProtocolTotals Totals)>
        {
            { new ReportColumn("mode", "durability", IsNumber: false), line => ReportCell.Of(Spelling.Of(line.Mode)) },
            { new ReportColumn("protocol", "version", IsNumber: false), line => TableCells.Version(line.Version) },
            { "trials", "scenarios", line => TableCells.Count(line.Totals.CountOf(line.Mode)) },
            { Group("losses", Measure.Lost), line => TableCells.Count(line.Totals.LossCountOf(line.Mode)) },
            { "loss_share", "share", line => Share(line.Totals.LossCountOf(line.Mode), line.Totals.CountOf(line.Mode)) },
            { "loss_high", "at most", line => UpperLimit(line.Totals.LossCountOf(line.Mode), line.Totals.CountOf(line.Mode)) },
            { Group("leaks", Measure.Leaked), line => TableCells.Count(line.Totals.LeakCountOf(line.Mode)) },
            { "leak_share", "share", line => Share(line.Totals.LeakCountOf(line.Mode), line.Totals.CountOf(line.Mode)) },
            { "leak_high", "at most", line => UpperLimit(line.Totals.LeakCountOf(line.Mode), line.Totals.CountOf(line.Mode)) },
            {
                new ReportColumn("unavailable_s_mean", Heading(Measure.MeanUnavailable.Heading), BeginsGroup: true),
                line => TimesOf(line.Version, line.Mode) is { } times
                    ? (times.Mean, times.MeanInterval())
                    : (double.NaN, Interval.Unbounded),
                (_, timeS) => NumberText.Duration(timeS)
            },
            { "unavailable_s_median", null, line => Quantile(line.Version, line.Mode, 500) },
            { "unavailable_s_p99", Heading("p99 time without a primary"), line => Quantile(line.Version, line.Mode, 990) },
        };
        var lines = from mode in findings.Config.Durability.Modes
                    from version in findings.Config.Protocols.Index()
                    select (mode, version.Item, findings.Counts.TotalsOf(version.Index));
        var table = columns.Of(Id, "Scenarios with lost or returning writes, by durability mode", lines, line => line.Version.Name);
        return new(Id, "What is lost with a primary") { Tables = [table with { IsFileOnly = true }] };
    }

    internal static ReportColumn Group(string name, Measure measure) => new(name, measure.Heading, BeginsGroup: true);

    internal static ReportCell Share(long count, long trials) => trials == 0 ? new("–", "") : Rare((double)count / trials);

    internal static ReportCell UpperLimit(long count, long trials) =>
        trials == 0 ? new("–", "") : Rare(Proportion.Exact(count, trials).High);

    /// <summary>Losses are rare, so small shares keep their digits.</summary>
    private static ReportCell Rare(double share) => TableCells.Number(share, NumberText.RarePercent(share));
}
