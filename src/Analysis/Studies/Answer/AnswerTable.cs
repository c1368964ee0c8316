using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// The proposal's five measures, on the scenarios of the answer's table. A report without that table takes the counts. It is built with a
/// row for each version, and then turned so that each version has a column. With many variants, it is not turned.
/// </summary>
internal static class AnswerTable
{
    internal static ReportTable Build(SweepFindings findings)
    {
        var hasManyVariants = findings.Config.VariantOrder.Count > 0;
        var versions = hasManyVariants ? findings.Config.InListedOrder.Intersect(findings.Versions) : findings.Versions;
        var table = Questions(findings).Of("opening", "The proposal's five measures", versions, version => version.Name);
        return table with { IsOfPageOnly = true, IsTurned = !hasManyVariants };
    }

    internal static IEnumerable<string> Lines(ReportTable table, int width, bool isTerminal)
    {
        var (headings, rows, _) = TableText.Shown(table);
        headings[0] = table.Columns[0].Heading!;
        var layout = new TerminalLayout(headings, rows, new bool[headings.Length]) { PrefersOneBlock = true, RepeatsText = false };
        return layout.Lines(width, isTerminal);
    }

    /// <summary>The page hides a line whose heading is null.</summary>
    private static TableColumns<ProtocolVersion> Questions(SweepFindings findings)
    {
        var mode = findings.Config.Durability.Modes is [var onlyMode] ? Spelling.Of(onlyMode) : "all modes";
        var scenarios = findings.Deciding?.Scenarios.Count ?? findings.Scenarios;
        var corner = $"{(scenarios < findings.Scenarios ? "First" : "All")} {NumberText.Counted(scenarios, findings.Noun)}, {mode}";

        // The sweep's own losses are in the answer's table, if the report has one.
        var lost = findings.Summary.TellsSafety ? Measure.Lost : Measure.LostInTest;
        var ownLosses = findings.Deciding is null ? "· lost in this sweep" : null;
        var lostHeading = findings.Summary.TellsSafety ? ownLosses : "· lost if the primary fails too";
        var hasStranding = findings.Versions.Exists(version => findings.CutOff[version].Usual is not null);

        string? IfBroken(Promise promise, string heading) =>
            findings.Versions.Exists(version => findings.Keeps(version, promise) is Kept.No or Kept.UnlessDiskDies) ? heading : null;
        Func<ProtocolVersion, ReportCell> Keeps(Promise promise) => version => PromiseCell(findings, version, promise);
        Func<ProtocolVersion, ReportCell> Share(Measure failure) => version =>
            findings.IsCalm(version) ? new("–", "") : ShareWithout(failure, findings, version);

        return new()
        {
            { new ReportColumn("protocol", corner, IsNumber: false), TableCells.Version },
            { "safe", "Are acknowledged writes safe?", Keeps(Promise.Lost) },
            { lost.Name, lostHeading, version => VersionMeasure.Cell(findings, lost, version) },
            { "stays_out", "Do discarded writes stay out?", Keeps(Promise.CameBack) },
            { "one_primary", IfBroken(Promise.TwoPrimaries, "Is there only one primary?"), Keeps(Promise.TwoPrimaries) },
            { "finds_primary", IfBroken(Promise.NoPrimary, "Does failover find a primary?"), Keeps(Promise.NoPrimary) },
            { "recovered", "Does recovery complete?", Share(Measure.NotRecovered) },
            { "otherwise", hasStranding ? "· main failure" : null, version => ReportCell.Of(MainFailure(findings.CutOff[version])) },
            { Measure.CaughtUp.Name, "Catch-up in the first recovery?", Share(Measure.CaughtUp) },
            { "explicit", "Is the outcome explicit?", Share(Measure.NotExplicit) },
        };
    }

    private static ReportCell ShareWithout(Measure failure, SweepFindings findings, ProtocolVersion version)
    {
        var (failed, scenarios, isBeyondSample) = ProposalShares.Of(findings, version, failure);
        var cell = TableCells.Share(scenarios - failed, scenarios);
        return isBeyondSample ? cell with { Text = $"{cell.Text} of the whole sweep" } : cell;
    }

    private static ReportCell PromiseCell(SweepFindings findings, ProtocolVersion version, Promise promise)
    {
        if (promise == Promise.Lost && findings.HasOnlyKnownLoss(version))
        {
            return new("not always", "") { IsBroken = true };
        }

        var kept = findings.Keeps(version, promise);
        var text = kept switch
        {
            Kept.Yes => promise == Promise.Lost ? "yes, if at most one disk is lost" : "yes",
            Kept.UnlessDiskDies => "unless a disk dies",
            Kept.No => "no",
            _ => "undecided",
        };
        var example = findings.Safety.Check?.ResultOf(version)?.ExampleOf(promise);
        return new(text, "") { IsBroken = kept == Kept.No, Detail = example is null ? null : CheckText.Finding(example) };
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
