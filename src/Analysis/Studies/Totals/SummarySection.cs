using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The totals of the sweep: outcomes and recovery times under each version.</summary>
internal static class SummarySection
{
    internal static ReportSection OfCounts(SweepFindings findings) =>
        new("summary", "Totals by version") { Tables = [Table(findings.Summary, findings.Config.Durability.Modes, findings.Failures)] };

    internal static ReportSection Of(SweepFindings findings) => OfCounts(findings) with
    {
        Paragraphs = findings.Deciding is { Scenarios: var sample } && sample.Count < findings.Scenarios
            ? [$"These are the totals of the whole sweep. The first table and the slides use {sample.Name}, so they can differ a little."]
            : [],
    };

    /// <summary>The file has exact counts and times in seconds; the printed table has shares and times with units.</summary>
    internal static ReportTable Table(SweepSummary summary, IEnumerable<Durability> modes, FailureCounts? failures = null)
    {
        string? Safety(string heading) => summary.TellsSafety ? heading : null;
        static ReportCell Share(ProtocolSummary line, long count) =>
            TableCells.Count(count) with { Text = NumberText.Percent((double)count / line.Totals.TrialCount) };
        return new TableColumns<ProtocolSummary>
        {
            { new ReportColumn("protocol", "version", IsNumber: false), line => TableCells.Version(line.Protocol) },
            { "trials", "scenarios", line => TableCells.Count(line.Totals.TrialCount) },
            OutcomeKinds.All.Select(outcome =>
                (new ReportColumn(OutcomeKinds.Column(outcome), OutcomeKinds.Label(outcome),
                    BeginsGroup: outcome == OutcomeKinds.All[0]) { OutcomeKind = outcome },
                    (Func<ProtocolSummary, ReportCell>)(line => Share(line, line.Totals.CountOf(outcome))))),
            { new ReportColumn("explicit", "every step by a rule", BeginsGroup: true), line => Share(line, line.Totals.ExplicitCount) },
            { "needless_rebuilds", "rebuilt needlessly (gap fits retention)", line => Share(line, line.Totals.NeedlessRebuildCount) },
            {
                new ReportColumn("with_losses", Safety($"{Measure.Lost.Heading} ({VersionMeasure.ModesText(modes)})"), BeginsGroup: true),
                line => TableCells.Count(line.Totals.LossCount)
            },
            { "lost_entries", Safety("entries lost"), line => TableCells.Count(line.Totals.LostEntries) },
            { "with_leaks", Safety(Measure.Leaked.Heading), line => TableCells.Count(line.Totals.LeakCount) },
            { "leaked_entries", Safety("entries that come back"), line => TableCells.Count(line.Totals.LeakedEntries) },
            { new ReportColumn("recoveries", null), line => TableCells.Count(line.Totals.RecoveryS.Count) },
            { "recovery_s_median", null, line => TableCells.Time(line.Totals.RecoveryS.Quantile(500)) },
            { "recovery_s_p99", null, line => TableCells.Time(line.Totals.RecoveryS.Quantile(990)) },
            { "recovery_s_max", null, line => TableCells.Time(line.Totals.RecoveryS.Max) },
            {
                new ReportColumn("recovery_or_never_s_median", Measure.FirstMedian.Heading, BeginsGroup: true),
                line => TableCells.TimeOrNever(line.Totals.RecoveryOrNeverS(500))
            },
            { "recovery_or_never_s_p99", Measure.FirstP99.Heading, line => TableCells.TimeOrNever(line.Totals.RecoveryOrNeverS(990)) },
            { "recovery_or_never_s_max", "longest first recovery", line => TableCells.TimeOrNever(line.Totals.RecoveryOrNeverS(1000)) },
            FailureColumns.Of(summary, failures),
        }.Of("summary", "Outcomes and recovery times by version", summary.Protocols, line => line.Protocol.Name) with
        { IsTurned = true };
    }
}
