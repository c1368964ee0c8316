using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Reports;

/// <summary>The totals of the sweep: outcomes and recovery times under each version.</summary>
internal static class SummarySection
{
    internal static ReportSection Of(SweepFindings findings) => new("summary", "Totals by version")
    {
        Tables = [Table(findings.Summary, findings.Config.Durability.Modes, findings.Failures)],
    };

    /// <summary>The file has exact counts and times in seconds; the printed table has shares and times with units.</summary>
    internal static ReportTable Table(SweepSummary summary, IEnumerable<Durability> modes, FailureCounts? failures = null)
    {
        string? Safety(string heading) => summary.TellsSafety ? heading : null;
        static ReportCell Share(ProtocolSummary line, long count) =>
            TableCells.Count(count) with { Text = NumberText.Percent(line.ShareOf(count)) };
        return new TableColumns<ProtocolSummary>
        {
            { new ReportColumn("protocol", "version", IsNumber: false), line => TableCells.Version(line.Protocol) },
            { "trials", "scenarios", line => TableCells.Count(line.TrialCount) },
            OutcomeKinds.All.Select(outcome =>
                (new ReportColumn(OutcomeKinds.Column(outcome), OutcomeKinds.Label(outcome),
                    BeginsGroup: outcome == OutcomeKinds.All[0]) { OutcomeKind = outcome },
                    (Func<ProtocolSummary, ReportCell>)(line => Share(line, line.Outcomes[outcome])))),
            { new ReportColumn("explicit", "every step by a rule", BeginsGroup: true), line => Share(line, line.ExplicitCount) },
            { "needless_rebuilds", "rebuilt needlessly (gap fits retention)", line => Share(line, line.NeedlessRebuildCount) },
            {
                new ReportColumn("with_losses", Safety($"acknowledged writes lost ({VersionMeasure.ModesText(modes)})"), BeginsGroup: true),
                line => TableCells.Count(line.LossCount)
            },
            { "lost_entries", Safety("entries lost"), line => TableCells.Count(line.LostEntries) },
            { "with_leaks", Safety("discarded writes come back"), line => TableCells.Count(line.LeakCount) },
            { "leaked_entries", Safety("entries that come back"), line => TableCells.Count(line.LeakedEntries) },
            { new ReportColumn("recoveries", null), line => TableCells.Count(line.RecoveryCount) },
            { "recovery_s_median", null, line => TableCells.Time(line.RecoveryMedianS) },
            { "recovery_s_p99", null, line => TableCells.Time(line.RecoveryP99S) },
            { "recovery_s_max", null, line => TableCells.Time(line.RecoveryMaxS) },
            {
                new ReportColumn("recovery_or_never_s_median", "median first recovery", BeginsGroup: true),
                line => TableCells.TimeOrNever(line.OfAll.MedianS)
            },
            { "recovery_or_never_s_p99", "p99 first recovery", line => TableCells.TimeOrNever(line.OfAll.P99S) },
            { "recovery_or_never_s_max", "longest first recovery", line => TableCells.TimeOrNever(line.OfAll.MaxS) },
            FailureColumns.Of(summary, failures),
        }.Of("summary", "Outcomes and recovery times by version", summary.Protocols, line => line.Protocol.Name) with
        { IsTurned = true };
    }
}
