using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// The five questions of V2's design and some costs. The table is built with a row for each version, and then turned so that each version
/// has a column. With many variants, it is not turned.
/// </summary>
internal static class AnswerTable
{
    internal const string Name = "opening";

    /// <summary>For a promise that can be broken, if the report cannot tell whether that takes a dead disk.</summary>
    internal static ReportCell NotAlways => new("not always", "") { IsBroken = true };

    internal static ReportTable Build(SweepFindings findings, ChoicesColumn? recommended = null)
    {
        var columns = Questions(findings, recommended);
        foreach (var measure in Costs(findings))
        {
            columns.Add(measure.Name, DisplayText.Capital(measure.Heading), version => VersionMeasure.Cell(findings, measure, version));
        }

        var hasManyVariants = findings.Config.VariantOrder.Count > 0;
        var versions = hasManyVariants ? findings.Config.InListedOrder.Intersect(findings.Versions) : findings.Versions;
        var table = columns.Of(Name, "The answer in numbers", versions, version => version.Name) with { IsOfPageOnly = true };
        table = recommended?.AddTo(table) ?? table;
        return hasManyVariants ? Shortened(table) : table with { IsTurned = true };
    }

    /// <summary>A line for each version, and only the main questions.</summary>
    private static ReportTable Shortened(ReportTable table) =>
        table with { Columns = [table.Columns[0], .. table.Columns.Skip(1).Select(Narrow)], IsTurned = false };

    internal static ReportCell CellOf(Kept kept) => kept switch
    {
        Kept.Yes => new("yes", ""),
        Kept.UnlessDiskDies => new("unless a disk dies", ""),
        Kept.No => new("no", "") { IsBroken = true },
        _ => new("undecided", ""),
    };

    /// <summary>The page hides a line whose heading is null.</summary>
    private static TableColumns<ProtocolVersion> Questions(SweepFindings findings, ChoicesColumn? recommended)
    {
        var lost = findings.Summary.TellsSafety ? Measure.Lost : Measure.LostInTest;
        var corner = findings.Config.Durability.Modes is [var onlyMode] ? $"Under {Spelling.Of(onlyMode)}" : "All modes together";
        var lostHeading = findings.Summary.TellsSafety ? "· lost in this sweep" : "· lost if the primary fails too";

        // If primaries fail, the time without one counts too.
        var blockedHeading = findings.Summary.TellsSafety ? "No writes for over a minute" : "Writes blocked over a minute";
        var hasStranding = findings.Versions.Exists(version => findings.CutOff[version].Usual is not null);
        var recoveryHeading = hasStranding ? "Mean time to first recovery, if any" : "Mean time to first recovery";
        var hasLaterRebuilds = Harm.HasLaterRebuilds(findings);

        var stuck = VersionFlaws.StuckWrites(findings);
        var hasStuck = findings.Versions.Exists(one => VersionMeasure.Of(findings, stuck, one).Value > 0) || recommended?[stuck] > 0;
        var stuckHeading = findings.Summary.TellsSafety ? "Writes stuck for good" : "Writes stuck if the primary fails";
        string? IfBroken(Promise promise, string heading)
        {
            var answers = findings.Versions.Select(version => findings.Keeps(version, promise));
            return answers.Append(recommended?.Keeps(promise) ?? Kept.Yes).Any(kept => kept is Kept.No or Kept.UnlessDiskDies)
                ? heading
                : null;
        }

        ReportCell Share(long count) => TableCells.Share(count, findings.Scenarios);
        long Count(ProtocolVersion version, OutcomeKind kind) => findings.TotalsOf(version).CountOf(kind);
        return new()
        {
            { new ReportColumn("protocol", corner, IsNumber: false), TableCells.Version },
            { "safe", "Are acknowledged writes safe?", version => PromiseCell(findings, version, Promise.Lost) },
            { lost.Name, lostHeading, version => VersionMeasure.Cell(findings, lost, version) },
            { "stays_out", "Do discarded writes stay out?", version => PromiseCell(findings, version, Promise.CameBack) },
            {
                "one_primary", IfBroken(Promise.TwoPrimaries, "Is there only one primary?"),
                version => PromiseCell(findings, version, Promise.TwoPrimaries)
            },
            {
                "finds_primary", IfBroken(Promise.NoPrimary, "Does failover find a primary?"),
                version => PromiseCell(findings, version, Promise.NoPrimary)
            },
            { "recovered", "Does recovery complete?", version => Share(findings.Scenarios - Count(version, OutcomeKind.NotRecovered)) },
            { "otherwise", hasStranding ? "· main failure" : null, version => ReportCell.Of(MainFailure(findings.CutOff[version])) },
            { Measure.CaughtUp.Name, "Catch-up instead of a rebuild?", version => Share(Count(version, OutcomeKind.CaughtUp)) },
            {
                "no_rebuild", hasLaterRebuilds ? "· and no later rebuild" : null,
                version => Percent(1 - Harm.Rebuilds(findings, countsLater: true).ShareOf(version))
            },
            { "explicit", "Is the outcome explicit?", version => Share(findings.TotalsOf(version).ExplicitCount) },
            { "blocked_long", blockedHeading, version => Percent(Harm.LongStops(findings).ShareOf(version)) },
            { stuck.Name, hasStuck ? stuckHeading : null, version => VersionMeasure.Cell(findings, stuck, version) },
            { Measure.Mean.Name, recoveryHeading, version => VersionMeasure.Cell(findings, Measure.Mean, version) },
        };
    }

    /// <summary>Earlier releases did not count the WAL kept.</summary>
    private static IEnumerable<Measure> Costs(SweepFindings findings)
    {
        var knowsWalKept = findings.Counts.Find<VerdictCounts>() is not null;
        return Measure.InEveryTable.Where(measure => knowsWalKept || measure != Measure.WalKept);
    }

    private static ReportColumn Narrow(ReportColumn column) => column with
    {
        Heading = column.Name switch
        {
            "safe" => "writes are safe",
            "losses" => "lost",
            "stays_out" => "discarded stay out",
            "one_primary" when column.Heading is not null => "one primary",
            "finds_primary" when column.Heading is not null => "finds a primary",
            "writes_stuck" or "test_writes_stuck" when column.Heading is not null => "stuck after failover",
            "recovered" => "recovers",
            "no_rebuild" => "no rebuild",
            "blocked_long" => "blocked 1 min",
            "recovery_s_mean" => "first recovery",
            "wal_peak_bytes_mean" => "peak WAL",
            _ => null,
        },
    };

    private static ReportCell Percent(double share) => double.IsNaN(share) ? new("–", "") : TableCells.Percent(share);

    private static ReportCell PromiseCell(SweepFindings findings, ProtocolVersion version, Promise promise)
    {
        if (promise == Promise.Lost && VersionFlaws.HasOnlyKnownLoss(findings, version))
        {
            return NotAlways;
        }

        var example = findings.Safety.Check?.ResultOf(version)?.ExampleOf(promise);
        return CellOf(findings.Keeps(version, promise)) with { Detail = example is null ? null : CheckText.Finding(example) };
    }

    private static string MainFailure(CutOffTrials unrecovered) => unrecovered.Usual switch
    {
        null => "–",
        Stranding.CutOff => "is cut off",
        Stranding.GivenUp => "gives up",
        Stranding.Refused => "refuses the copy",
        Stranding.NoPrimary => "has no primary",
        _ => "stalls",
    };
}
