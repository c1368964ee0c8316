using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// Looks up a <see cref="Measure"/> of a version in a sweep's counts or its safety test. For one that they lack, it takes the experiment on
/// the first scenarios.
/// </summary>
internal static class VersionMeasure
{
    /// <summary>The criteria of a sweep's verdict. It takes two primaries from its sequences of faults, and weighs a stall once.</summary>
    internal static List<Measure> CriteriaOf(SweepFindings findings)
    {
        var canStopServing = findings.Counts.Find<FailoverCounts>() is not null || findings.Counts.Find<UnavailableCounts>() is not null;
        return [.. Measure.OfVerdict.Except([Measure.TwoPrimaries, canStopServing ? Measure.Blocked : Measure.WithoutWrites])];
    }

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

    /// <summary>"No rebuild", unless the counts are too old for it and the versions cannot run again. They do have the outcomes.</summary>
    internal static Measure OfRebuilds(SweepFindings findings) =>
        findings.Deciding is null && findings.Counts.Find(Measure.NoRebuild) is null ? Measure.CaughtUp : Measure.NoRebuild;

    /// <summary>One measure under two versions. It uses their counts as a pair, if the sweep has those.</summary>
    internal static Contrast Compare(SweepFindings findings, Measure measure, ProtocolVersion one, ProtocolVersion rival)
    {
        if (measure == Measure.TwoPrimariesPossible)
        {
            var (has, rivalHas) = (TwoPrimariesIn(findings, one), TwoPrimariesIn(findings, rival));
            return double.IsNaN(has + rivalHas) ? new(measure, 0, 0, IsSignificant: false) : new(measure, has, rivalHas, true);
        }

        if (measure == Measure.Later)
        {
            return Contrast.OfCounts(measure, LaterOf(findings, one, rival), LaterOf(findings, rival, one), findings.Scenarios);
        }

        var (own, other) = (TotalOf(findings, measure, one), TotalOf(findings, measure, rival));
        List<ProtocolVersion> sampled = [.. new[] { one, rival }.Where(side => Counted(findings, measure, side) is null)];
        if (!measure.IsShare)
        {
            var excess = sampled.Count == 0 && measure == Measure.Blocked ? BlockedExcess(findings, one, rival) : null;
            var omitsTrials = sampled.Exists(side => SampleOf(findings, measure, side).Omits(measure));
            return Contrast.OfEstimates(measure, own.Estimate, other.Estimate, excess) with { OmitsTrials = omitsTrials };
        }

        var both = sampled.Count == 0 ? BothOf(findings, measure, one, rival) : 0;
        var contrast = Contrast.OfCounts(measure, own.Count, other.Count, own.Trials == other.Trials ? own.Trials : 0, both);

        // Trials that were cut short under the safer version could make up its lead.
        var isHidden = contrast.IsSignificant && measure is { IsOfSafetyTest: true, Topic: Topic.Safety }
            && Tested(findings, contrast.IsGain ? one : rival).Hiding(measure) >= Math.Abs(own.Count - other.Count);
        return contrast with { IsSignificant = contrast.IsSignificant && !isHidden };
    }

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

    private static ExperimentResult SampleOf(SweepFindings findings, Measure measure, ProtocolVersion version) =>
        measure.IsOfSafetyTest ? findings.Sampled[version].InFailovers : findings.Sampled[version].AsSwept;

    /// <summary>Null if the counts do not answer the measure.</summary>
    private static Total? Counted(SweepFindings findings, Measure measure, ProtocolVersion version) => findings.Totals.GetOrAdd(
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

    private static double TwoPrimariesIn(SweepFindings findings, ProtocolVersion version) =>
        findings.Safety.Check?.ResultOf(version) switch
        {
            { } found when Promises.Has(found.Broken, Promise.TwoPrimaries) => 1,
            { IsUndecided: false } => 0,
            _ => double.NaN,
        };

    /// <summary>The index of the pair with these versions in this order; null if the sweep did not count it.</summary>
    private static int? PairOf(SweepFindings findings, ProtocolVersion first, ProtocolVersion second)
    {
        var index = findings.Counts.Pairs.ToList().IndexOf(new(findings.IndexOf(first), findings.IndexOf(second)));
        return index < 0 ? null : index;
    }

    /// <summary>The scenarios in which one version recovers clearly later than its rival; 0 if the counts lack that.</summary>
    private static long LaterOf(SweepFindings findings, ProtocolVersion one, ProtocolVersion rival)
    {
        if (findings.Counts.Find<VerdictCounts>() is { } counts)
        {
            return counts.LaterOf(findings.IndexOf(one), findings.IndexOf(rival));
        }

        var timings = findings.Counts.Find<TimingCounts>();
        var asFirst = PairOf(findings, one, rival) is { } pair ? timings?.Of(pair).Sooner : null;
        var asSecond = PairOf(findings, rival, one) is { } reversed ? timings?.Of(reversed).Later : null;
        return asFirst ?? asSecond ?? 0;
    }

    /// <summary>The scenarios that a share counts under both versions; 0, the cautious choice, if the counts lack that.</summary>
    private static long BothOf(SweepFindings findings, Measure share, ProtocolVersion one, ProtocolVersion rival) => share switch
    {
        { IsOfSafetyTest: true } => findings.SafetyTest?.BothHarm(share, one, rival, ModesOf(findings)),
        { Topic: Topic.Safety } =>
            findings.Counts.Find<FailoverCounts>()?.BothHarm(share, findings.IndexOf(one), findings.IndexOf(rival), ModesOf(findings)),
        _ when share == Measure.NotRecovered && (PairOf(findings, one, rival) ?? PairOf(findings, rival, one)) is { } pair =>
            findings.Counts.CountsOf(pair).OutcomesOf(OutcomeKind.NotRecovered, OutcomeKind.NotRecovered),
        _ => (long?)null,
    } ?? 0;

    /// <summary>The interval of one version's mean minus its rival's; null unless the sweep counted that pair.</summary>
    private static Interval? BlockedExcess(SweepFindings findings, ProtocolVersion one, ProtocolVersion rival)
    {
        Interval? SecondMinusFirst(int? pair) => pair is null ? null : findings.Counts.CountsOf(pair.Value).BlockedS.MeanS.Interval;
        return SecondMinusFirst(PairOf(findings, one, rival)) is { } ofRival
            ? new(-ofRival.High, -ofRival.Low)
            : SecondMinusFirst(PairOf(findings, rival, one));
    }
}
