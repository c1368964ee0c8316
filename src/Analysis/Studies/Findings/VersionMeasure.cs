using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// Looks up a <see cref="Measure"/> of a version in a sweep's counts or its safety test. For one that they lack, it takes the experiment on
/// the first scenarios.
/// </summary>
internal static class VersionMeasure
{
    /// <summary>The durability modes that promise to keep acknowledged writes; best effort only if the sweep has no other.</summary>
    internal static IReadOnlyList<Durability> ModesOf(SweepFindings findings) => ModesOf(findings.Config, findings.Counts.TotalsOf(0));

    internal static IReadOnlyList<Durability> ModesOf(SweepConfig config, ProtocolTotals totals) =>
        config.Durability.Modes.Where(mode => mode != Durability.BestEffort && totals.CountOf(mode) > 0)
            .DefaultIfEmpty(Durability.BestEffort).ToList();

    internal static string ModesText(IEnumerable<Durability> modes) => DisplayText.Listed(modes.Select(mode => Spelling.Of(mode)));

    internal static string ModesText(SweepFindings findings) => ModesText(ModesOf(findings));

    internal static bool LeavesOutBestEffort(SweepFindings findings) =>
        findings.Config.Durability.Modes.Contains(Durability.BestEffort) && ModesOf(findings)[0] != Durability.BestEffort;

    /// <summary>The share of the safety test's trials that were cut short, and so can hide a loss.</summary>
    internal static double HiddenInTest(SweepFindings findings, ProtocolVersion version) =>
        double.MaxNumber(0, Tested(findings, version)[Measure.MayHideLoss].Estimate.Value);

    /// <summary>A version's results in the safety test, under <see cref="ModesOf(SweepFindings)"/>; empty if it was not tested.</summary>
    internal static SafetyCounts Tested(SweepFindings findings, ProtocolVersion version) =>
        findings.SafetyTest?.CountsOf(version, ModesOf(findings)) ?? SafetyCounts.None;

    /// <summary>NaN means that the sweep did not measure it.</summary>
    internal static Measured Of(SweepFindings findings, Measure measure, ProtocolVersion version) =>
        TotalOf(findings, measure, version).Estimate;

    internal static Total TotalOf(SweepFindings findings, Measure measure, ProtocolVersion version) =>
        Counted(findings, measure, version) ?? SampleOf(findings, measure, version).TotalOf(measure);

    /// <summary>A share of lost or returned writes for a table, with its interval on hover.</summary>
    internal static ReportCell Cell(SweepFindings findings, Measure harm, ProtocolVersion version)
    {
        if (harm.IsOfSafetyTest)
        {
            return TableCells.Harm(Tested(findings, version).ShareOf(harm));
        }

        var (trials, count, estimate) = TotalOf(findings, harm, version);
        var isUnknown = estimate.Value == 0 && findings.ShareOutOfEvents(version) >= CutOffTrials.ManyShare;
        return isUnknown ? new("cut off", "") : TableCells.Harm((count, trials));
    }

    internal static ExperimentResult SampleOf(SweepFindings findings, Measure measure, ProtocolVersion version) =>
        measure.IsOfSafetyTest ? findings.Sampled[version].InFailovers : findings.Sampled[version].AsSwept;

    /// <summary>Null if the counts do not answer the measure.</summary>
    internal static Total? Counted(SweepFindings findings, Measure measure, ProtocolVersion version) => findings.Totals.GetOrAdd(
        (measure, version), _ => measure.IsOfSafetyTest ? InTest(findings, measure, version) : InSweep(findings, measure, version));

    /// <summary>A counted mean includes trials that never settle, so it can stand for a settled one only if all recover.</summary>
    private static Total? InTest(SweepFindings findings, Measure measure, ProtocolVersion version)
    {
        var test = Tested(findings, version);
        if (test.Scenarios == 0)
        {
            return Total.None;
        }

        var inAllModes = findings.SafetyTest!.CountsOf(version, findings.Config.Durability.Modes);
        if (measure.OverAllTrials is { } counted && inAllModes.Failures[RareFailure.NoRecovery].Count == 0)
        {
            return test[counted];
        }

        return measure.Topic == Topic.Safety ? test[measure] : null;
    }

    /// <inheritdoc cref="InTest"/>
    private static Total? InSweep(SweepFindings findings, Measure measure, ProtocolVersion version)
    {
        var allRecover = findings.TotalsOf(version).CountOf(OutcomeKind.NotRecovered) == 0;
        var counted = allRecover ? measure.OverAllTrials ?? measure : measure;
        var modes = measure.IsOfFailovers ? ModesOf(findings) : findings.Config.Durability.Modes;
        return findings.Counts.TotalOf(counted, findings.IndexOf(version), modes);
    }
}
