using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>What a version loses, as sentences and cells. Each names its durability modes, because they promise different things.</summary>
internal static class SafetyRemarks
{
    /// <summary>The share of trials that use up their events from which "none" would say nothing.</summary>
    internal const double ManyCutOff = 0.05;

    internal static string Modes(IEnumerable<Durability> modes) => DisplayText.Listed(modes.Select(mode => Spelling.Of(mode)));

    /// <summary>The modes of <see cref="VersionMeasure.ModesOf(SweepFindings)"/>.</summary>
    internal static string Modes(SweepFindings findings) => Modes(VersionMeasure.ModesOf(findings));

    internal static bool LeavesOutBestEffort(SweepFindings findings) =>
        findings.Config.Durability.Modes.Contains(Durability.BestEffort) && VersionMeasure.ModesOf(findings)[0] != Durability.BestEffort;

    /// <summary>Lost writes in the sweep if primaries fail in it, or else in its safety test.</summary>
    internal static Measure LossesOf(SweepFindings findings) => findings.Summary.TellsSafety ? Measure.Lost : Measure.LostInTest;

    /// <summary>Whether a version loses writes so often that this outweighs all else.</summary>
    internal static bool LosesOften(SweepFindings findings, ProtocolVersion version) =>
        Measure.Lost.Weigh(0, VersionMeasure.Of(findings, LossesOf(findings), version).Value) == Weight.Safety;

    /// <summary>What a version loses where primaries fail, in the sweep or in its safety test; nothing if it was not tested.</summary>
    internal static IEnumerable<string> Losses(SweepFindings findings, ProtocolVersion version)
    {
        if (findings.Summary.TellsSafety)
        {
            return [VersionsOpening.Safety(findings, version)];
        }

        var counts = VersionMeasure.Tested(findings, version);
        string Share(Occurrences found) => found.Count == 0 ? "none" : NumberText.RarePercent((double)found.Count / counts.Scenarios);
        var scenarios = counts.Losses.Count > 0 ? counts.Scenarios : counts.EvidenceOf(counts.Losses);
        return scenarios == 0 ? []
            :
            [
                $"If the primary fails too, {version.Label} loses acknowledged writes in {Share(counts.Losses)} of "
                    + $"{NumberText.Counted(scenarios, "scenario")} under {Modes(findings)}. "
                    + $"Discarded writes come back in {Share(counts.Leaks)}.",
            ];
    }

    /// <summary>What the other shares of lost writes leave out; nothing unless the sweep has best effort and another mode.</summary>
    internal static IEnumerable<string> BestEffort(SweepFindings findings, ProtocolVersion version)
    {
        var (lost, trials) = UnderBestEffort(findings, version);
        var condition = findings.Summary.TellsSafety ? "" : Measure.LostInTest.Condition;
        var own = lost == 0 ? "" : $": {version.Label} does in {NumberText.RarePercent((double)lost / trials)} of the scenarios{condition}";
        return LeavesOutBestEffort(findings) && trials > 0 ? [$"Under best_effort, every version can lose writes{own}."] : [];
    }

    /// <summary>The same as a row of a table of versions.</summary>
    internal static IEnumerable<(ReportColumn Column, Func<ProtocolVersion, ReportCell> Of)> BestEffortRow(SweepFindings findings)
    {
        var (name, heading) = findings.Summary.TellsSafety
            ? (Measure.Lost.Name, Measure.Lost.Heading)
            : (Measure.LostInTest.Name, "· lost");
        return LeavesOutBestEffort(findings)
            ? [(new($"{name}_best_effort", $"{heading} (best_effort)"), version => Cell(UnderBestEffort(findings, version)))]
            : [];
    }

    /// <summary>A share of harmful trials. None in a sample does not mean never, so it comes with the size of the sample.</summary>
    internal static ReportCell Cell((long Count, long Trials) harm) => harm.Trials == 0
        ? new("not tested", "")
        : TableCells.Share(harm.Count, harm.Trials) with
        {
            Text = harm.Count == 0 ? $"none in {NumberText.Count(harm.Trials)}" : NumberText.RarePercent((double)harm.Count / harm.Trials),
        };

    private static (long Lost, long Trials) UnderBestEffort(SweepFindings findings, ProtocolVersion version)
    {
        if (findings.Summary.TellsSafety)
        {
            var totals = findings.TotalsOf(version);
            return (totals.LossCountOf(Durability.BestEffort), totals.CountOf(Durability.BestEffort));
        }

        var counts = findings.SafetyTest?.CountsOf(version, Durability.BestEffort) ?? new();
        return counts.ShareOf(counts.Losses);
    }
}
