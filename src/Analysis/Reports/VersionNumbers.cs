using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using Row = (
    WalSweep.Analysis.Pages.ReportColumn Column, System.Func<WalSweep.Engine.ProtocolVersion, WalSweep.Analysis.Pages.ReportCell> Of);

namespace WalSweep.Analysis.Reports;

/// <summary>The table of a sweep that compares versions.</summary>
internal static class VersionNumbers
{
    internal static ReportTable Of(SweepFindings findings, List<ProtocolSummary> lines, VersionVerdict? verdict)
    {
        var (risks, none) = (RebuildRisk.Rows(findings).ToList(), Array.Empty<Row>());
        Row Measured(Measure measure) => VersionMeasure.Row(findings, measure);
        Row Share(ReportColumn column, Func<ProtocolVersion, long> countOf) =>
            (column, version => TableCells.Share(countOf(version), findings.Scenarios));
        Row Outcome(Fate outcome, string heading) =>
            Share(new(Fates.Column(outcome), heading) { Fate = outcome }, version => findings.TotalsOf(version).CountOf(outcome));

        // Every measure that a sentence names has its row. The safety test adds its own.
        var named = verdict?.Named ?? [];
        Row[] IfNamed(Measure measure) => named.Exists(one => one.Contrast.Measure == measure) ? [Measured(measure)] : none;
        var sooner = named.Where(one => one.Contrast.Measure == Measure.Later)
            .Select(one => one.Contrast.IsGain ? one.Version : verdict!.VersionOf(one.Contrast.Rival)).Distinct();
        Row cutOff =
            (new("cut_off", "· cut off by the simulator"), version => TableCells.Percent(CutOffRemarks.ShareOf(findings, version)));
        Row[] rows =
        [
            Outcome(Fate.CaughtUp, Fates.Label(Fate.CaughtUp)),
            Share(new("rebuilt", "rebuilt") { Fate = Fate.RebuiltByDecision }, version => VersionMeasure.Rebuilds(findings, version)),
            .. risks.Count > 0 ? none : [Outcome(Fate.RebuiltByAccident, "· by accident")],
            Outcome(Fate.NotRecovered, Fates.Label(Fate.NotRecovered)),
            .. lines.Exists(line => CutOffRemarks.Matters(findings, line.Protocol)) ? [cutOff] : none,
            Measured(Measure.Median),
            .. sooner.Select(version => LaterThan(findings, version)),
            .. IfNamed(Measure.Tail),
            Measured(VersionMeasure.HasFailovers(findings) ? Measure.WithoutWrites : Measure.Blocked),
            .. findings.Counts.Find<VerdictCounts>() is null ? none : [Measured(Measure.WalKept)],
            .. findings.Summary.TellsSafety
                ? [Measured(Measure.Lost), .. risks, .. SafetyRemarks.BestEffortRow(findings), .. IfNamed(Measure.Leaked)]
                : none,
            .. IfNamed(Measure.TwoPrimariesPossible),
        ];
        var columns = new TableColumns<ProtocolVersion>
        {
            { new ReportColumn("protocol", "in the whole sweep", IsNumber: false), TableCells.Version },
            rows,
        };
        var table = columns.Of(Opening.TableName, "The answer in numbers", lines.Select(line => line.Protocol), version => version.Name);
        return table with { IsTurned = true, IsOfPageOnly = true };
    }

    private static Row LaterThan(SweepFindings findings, ProtocolVersion sooner)
    {
        // Earlier releases counted this only for some pairs of versions.
        string Text(ProtocolVersion version) => VersionMeasure.Compare(findings, Measure.Later, version, sooner).Value switch
        {
            _ when version == sooner => "–",
            double.NaN => "not counted",
            var share => Measure.Later.Text(share),
        };
        var column = new ReportColumn($"{Measure.Later.Name}_{sooner.Name}", $"{Measure.Later.Heading} than {sooner.Label}");
        return (column, version => new(Text(version), ""));
    }
}
