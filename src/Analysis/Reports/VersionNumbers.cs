using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>The table on the first screen of a sweep that compares versions.</summary>
internal static class VersionNumbers
{
    internal static ReportTable Of(SweepFindings findings, List<ProtocolSummary> lines, VersionVerdict? verdict)
    {
        var risks = RebuildRisk.Rows(findings).ToList();
        (ReportColumn, Func<ProtocolSummary, ReportCell>)[] none = [];
        (ReportColumn, Func<ProtocolSummary, ReportCell>) Row(Measure measure) =>
            (new(measure.Name, measure.Heading), line => VersionMeasure.Cell(findings, measure, line.Protocol));
        ReportCell Lost(ProtocolSummary line)
        {
            var (lost, trials) = VersionMeasure.Losses(findings, line.Protocol);
            return TableCells.Share(lost, trials) with { Text = VersionMeasure.Cell(findings, Measure.Lost, line.Protocol).Text };
        }

        // The rows of a sweep that loses disks or primaries take the place of others.
        (ReportColumn Column, Func<ProtocolSummary, ReportCell> Of)[] rows =
        [
            Outcome(Fate.CaughtUp, Fates.Label(Fate.CaughtUp)),
            Outcome(new("rebuilt", "rebuilt") { Fate = Fate.RebuiltByDecision }, line => VersionMeasure.Rebuilds(findings, line.Protocol)),
            .. risks.Count > 0 ? [] : new[] { Outcome(Fate.RebuiltByAccident, "· by accident") },
            Outcome(Fate.NotRecovered, Fates.Label(Fate.NotRecovered)),
            Row(Measure.Median),
            Row(VersionMeasure.HasFailovers(findings) ? Measure.WithoutWrites : Measure.Blocked),
            .. findings.Summary.TellsSafety ? [(new("losses", "acknowledged writes lost"), Lost)] : none,
            .. risks,
        ];

        // Every measure that a sentence names has its row. The safety test adds its own.
        var shown = rows.Take(Opening.MostRows).ToList();
        var named = verdict?.Named.Where(one => !one.Contrast.Measure.IsOfSafetyTest).ToList() ?? [];
        shown.InsertRange(
            shown.FindIndex(row => row.Column.Name == Measure.Median.Name) + 1,
            [
                .. named.Where(one => one.Contrast.Measure == Measure.Later)
                    .Select(one => one.Contrast.IsGain ? one.Version : verdict!.VersionOf(one.Contrast.Rival)).Distinct()
                    .Select(sooner => LaterThan(findings, sooner)),
                .. named.Select(one => one.Contrast.Measure).Distinct()
                    .Where(measure => measure != Measure.Later && !shown.Exists(row => row.Column.Name == measure.Name)).Select(Row),
            ]);
        if (lines.Exists(line => CutOffRemarks.Matters(findings, line.Protocol)))
        {
            shown.Insert(
                shown.FindIndex(row => row.Column.Name == Measure.NotRecovered.Name) + 1,
                (new("cut_off", "· cut off by the simulator"),
                    line => TableCells.Percent(CutOffRemarks.ShareOf(findings, line.Protocol))));
        }

        var columns = new TableColumns<ProtocolSummary>
        {
            { new ReportColumn("protocol", "in the whole sweep", IsNumber: false), line => TableCells.Version(line.Protocol) },
            shown,
        };
        var table = columns.Of(Opening.TableName, "The answer in numbers", lines, line => line.Protocol.Name);
        return table with { IsTurned = true, IsOfPageOnly = true };
    }

    internal static bool LeavesOutBestEffort(SweepFindings findings) =>
        findings.Config.Durability.Modes.Contains(Durability.BestEffort) && VersionMeasure.ModesOf(findings)[0] != Durability.BestEffort;

    /// <summary>A sweep counts this only for some pairs of versions.</summary>
    private static (ReportColumn, Func<ProtocolSummary, ReportCell>) LaterThan(SweepFindings findings, ProtocolVersion sooner) => (
        new($"{Measure.Later.Name}_{sooner.Name}", $"{Measure.Later.Heading} than {sooner.Label}"),
        line => new(Measure.Later.Text(VersionMeasure.Compare(findings, Measure.Later, line.Protocol, sooner).Value), ""));

    private static (ReportColumn, Func<ProtocolSummary, ReportCell>) Outcome(Fate outcome, string heading) =>
        Outcome(new ReportColumn(Fates.Column(outcome), heading) { Fate = outcome }, line => line.Fates[outcome]);

    private static (ReportColumn, Func<ProtocolSummary, ReportCell>) Outcome(ReportColumn column, Func<ProtocolSummary, long> countOf) =>
        (column, line => TableCells.Share(countOf(line), line.TrialCount) with { Bar = line.ShareOf(countOf(line)) });
}
