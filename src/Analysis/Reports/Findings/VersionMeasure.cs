using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Reports;

/// <summary>Reads each <see cref="Measure"/> of a version from a sweep's counts. NaN means that the sweep did not measure it.</summary>
internal static class VersionMeasure
{
    /// <summary>Those that stored counts answer. For any other, the first scenarios run again, so it needs no new format.</summary>
    private static readonly Measure[] _counted =
    [
        Measure.Lost, Measure.Leaked, Measure.LostInTest, Measure.LeakedInTest, Measure.NotRecovered, Measure.CaughtUp, Measure.Mean,
        Measure.WalKept,
    ];

    /// <summary>Stored means include trials that never settle, so they answer these only if every replica recovered.</summary>
    private static readonly Measure[] _countedMeans = [Measure.Blocked, Measure.WithoutWrites, Measure.WithoutWritesInTest];

    /// <summary>A report takes two primaries from its sequences of faults, and prefers quantiles to the mean.</summary>
    internal static List<Measure> All { get; } = [.. Measure.All.Except([Measure.TwoPrimaries, Measure.Mean])];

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
        Tested(findings, version) is { Scenarios: > 0 } test ? (double)test.Hiding(test.Losses) / test.Scenarios : 0;

    /// <summary>The scenarios that lose acknowledged writes, and all scenarios, under <see cref="ModesOf(SweepFindings)"/>.</summary>
    internal static (long Lost, long Trials) Losses(SweepFindings findings, ProtocolVersion version) =>
        (ModesOf(findings).Sum(findings.TotalsOf(version).LossCountOf), ModesOf(findings).Sum(findings.TotalsOf(version).CountOf));

    /// <summary>A version's results in the safety test, under <see cref="ModesOf(SweepFindings)"/>; empty if it was not tested.</summary>
    internal static SafetyCounts Tested(SweepFindings findings, ProtocolVersion version) =>
        findings.Tested.GetOrAdd(version, _ => findings.SafetyTest?.CountsOf(version, ModesOf(findings)) ?? new());

    /// <summary>Whether primaries can stop serving in the sweep, and its counts have that time.</summary>
    private static bool CountsTimeWithoutPrimary(SweepFindings findings) =>
        findings.Counts.Find<FailoverCounts>() is not null || findings.Counts.Find<UnavailableCounts>() is not null;

    internal static Measured Of(SweepFindings findings, Measure measure, ProtocolVersion version)
    {
        if (CountOf(findings, measure, version) is var (count, trials))
        {
            return trials == 0 ? new(double.NaN, Interval.Unbounded) : new((double)count / trials, Proportion.Of(count, trials));
        }

        var totals = findings.TotalsOf(version);
        Measured Quantile(int perMille) =>
            new(totals.RecoveryOrNeverS(perMille), totals.AllRecoveries.QuantileInterval(perMille, totals.RecoveryS));
        return measure switch
        {
            _ when SampleFor(findings, measure, version) is { } sample => sample.Estimate(measure),
            _ when measure == Measure.TwoPrimariesPossible => new(TwoPrimariesIn(findings.Safety.Check, version), Interval.Unbounded),
            _ when measure == Measure.Median => Quantile(500),
            _ when measure == Measure.Tail => Quantile(990),
            _ when measure == Measure.Mean => MeanRecovery(totals),
            _ when _countedMeans.Contains(measure) => CountedMean(findings, measure, version),
            { Topic: Topic.Wal } when findings.Counts.Find<VerdictCounts>() is { } counts => counts.WalBytesOf(findings.IndexOf(version)),
            _ => new(double.NaN, Interval.Unbounded),
        };
    }

    /// <summary>One measure under two versions. It uses their counts as a pair, if the sweep has those.</summary>
    internal static Contrast Compare(SweepFindings findings, Measure measure, ProtocolVersion one, ProtocolVersion rival)
    {
        if (measure == Measure.TwoPrimariesPossible)
        {
            var (own, other) = (Of(findings, measure, one).Value, Of(findings, measure, rival).Value);
            return double.IsNaN(own + other) ? new(measure, 0, 0, IsSignificant: false) : new(measure, own, other, IsSignificant: true);
        }

        var pair = PairOf(findings, one, rival);
        var isSecond = pair?.Second == one;
        if (measure == Measure.Later && findings.Counts.Find<VerdictCounts>() is { } counts)
        {
            var (mine, theirs) = (findings.IndexOf(one), findings.IndexOf(rival));
            return Contrast.OfCounts(measure, counts.LaterOf(mine, theirs), counts.LaterOf(theirs, mine), findings.Scenarios);
        }

        if (measure == Measure.Later && pair?.Clearly is var (sooner, later))
        {
            return Contrast.OfCounts(measure, isSecond ? later : sooner, isSecond ? sooner : later, findings.Scenarios);
        }

        var samples = new[] { one, rival }.Select(side => SampleFor(findings, measure, side)).OfType<ExperimentResult>().ToList();
        if (CountOf(findings, measure, one) is var (count, trials) && CountOf(findings, measure, rival) is var (rivalCount, rivalTrials))
        {
            var both = measure switch
            {
                _ when samples.Count > 0 => 0,
                { IsOfSafetyTest: true } => findings.SafetyTest?.BothHarm(measure.IsLostWrites, one, rival, ModesOf(findings)) ?? 0,
                { Topic: Topic.Safety } => BothHarm(findings, measure, findings.IndexOf(one), findings.IndexOf(rival)),
                { Topic: Topic.Recovery } when pair is not null =>
                    pair.Counts.OutcomesOf(OutcomeKind.NotRecovered, OutcomeKind.NotRecovered),
                _ => 0,
            };
            var contrast = Contrast.OfCounts(measure, count, rivalCount, trials == rivalTrials ? trials : 0, both);
            return measure.Topic != Topic.Safety ? contrast : contrast with
            {
                Modes = ModesText(findings),
                IsSignificant = contrast.IsSignificant
                    && !MayBeHidden(findings, measure, contrast.IsGain ? one : rival, count - rivalCount),
            };
        }

        var paired = samples.Count == 0 ? CountedExcess(findings, measure, one, rival) : null;
        var ofEstimates = Contrast.OfEstimates(measure, Of(findings, measure, one), Of(findings, measure, rival), paired);
        return ofEstimates with { Modes = ModesText(findings, measure), OmitsTrials = samples.Exists(sample => sample.Omits(measure)) };
    }

    /// <summary>The value for a table, with its interval on hover.</summary>
    internal static ReportCell Cell(SweepFindings findings, Measure measure, ProtocolVersion version)
    {
        if (measure == Measure.TwoPrimariesPossible)
        {
            return new(measure.Text(Of(findings, measure, version).Value), "");
        }

        if (measure.IsOfSafetyTest)
        {
            var test = Tested(findings, version);
            if (measure.Topic == Topic.Safety || test.CutShort == test.Scenarios)
            {
                return TableCells.Harm(measure.Topic == Topic.Safety ? test.ShareOf(HarmOf(measure, test)) : default);
            }
        }

        var (value, interval) = Of(findings, measure, version);
        var isUnknown = measure.Topic == Topic.Safety
            ? value == 0 && findings.ShareOutOfEvents(version) >= CutOffTrials.ManyShare
            : double.IsPositiveInfinity(value) && findings.CutOff[version].All >= 0.5;
        if (isUnknown)
        {
            return new("cut off", "");
        }

        if (measure.Topic == Topic.Safety)
        {
            return TableCells.Harm(CountOf(findings, measure, version)!.Value);
        }

        var ends = NumberText.Between(interval, measure.Text);
        return new(measure.Text(value), "") { Detail = ends is null ? null : $"95 % interval {ends}" };
    }

    private static ComparedPair? PairOf(SweepFindings findings, ProtocolVersion one, ProtocolVersion rival) =>
        findings.Pairs.Find(found => (found.First, found.Second) == (one, rival) || (found.First, found.Second) == (rival, one));

    private static Measured CountedMean(SweepFindings findings, Measure measure, ProtocolVersion version)
    {
        if (measure.IsOfSafetyTest)
        {
            return Tested(findings, version).WithoutWritesS.Measured;
        }

        return measure == Measure.Blocked ? Mean(findings.TotalsOf(version).BlockedS) : WithoutWrites(findings, version);
    }

    /// <summary>The interval of one version's mean minus its rival's; null unless the sweep counted that difference.</summary>
    private static Interval? CountedExcess(SweepFindings findings, Measure measure, ProtocolVersion one, ProtocolVersion rival)
    {
        var pair = PairOf(findings, one, rival);
        if (pair is null || measure != Measure.Blocked)
        {
            return null;
        }

        var ofSecond = pair.Counts.BlockedS.MeanIntervalS();
        return pair.Second == one ? ofSecond : new(-ofSecond.High, -ofSecond.Low);
    }

    /// <summary>Null if the counts answer the measure, and empty if it does not apply to this sweep.</summary>
    private static ExperimentResult? SampleFor(SweepFindings findings, Measure measure, ProtocolVersion version)
    {
        if (measure.InTrial is null || _counted.Contains(measure))
        {
            return null;
        }

        var unused = CountsTimeWithoutPrimary(findings) ? Measure.Blocked : Measure.WithoutWrites;
        if (measure == unused || (measure.IsOfSafetyTest && Tested(findings, version).Scenarios == 0))
        {
            return ExperimentResult.Empty;
        }

        var unrecovered = measure.IsOfSafetyTest
            ? findings.SafetyTest!.CountsOf(version, findings.Config.Durability.Modes).Failures[RareFailure.NoRecovery].Count
            : findings.TotalsOf(version).CountOf(OutcomeKind.NotRecovered);
        if (unrecovered == 0 && _countedMeans.Contains(measure))
        {
            return null;
        }

        return measure.IsOfSafetyTest ? findings.Sampled[version].InFailovers : findings.Sampled[version].AsSwept;
    }

    /// <summary>Null unless the measure is a share of one version's scenarios.</summary>
    private static (long Count, long Trials)? CountOf(SweepFindings findings, Measure measure, ProtocolVersion version)
    {
        var totals = findings.TotalsOf(version);
        return measure switch
        {
            _ when SampleFor(findings, measure, version) is { } sample => measure.Statistic is null ? sample.CountOf(measure) : null,
            _ when measure == Measure.TwoPrimariesPossible => null,
            _ when measure == Measure.Lost => Losses(findings, version),
            _ when measure == Measure.Leaked => (ModesOf(findings).Sum(totals.LeakCountOf), ModesOf(findings).Sum(totals.CountOf)),
            { Topic: Topic.Safety } => CountInTest(measure, Tested(findings, version)),
            _ when measure == Measure.NotRecovered => (totals.CountOf(OutcomeKind.NotRecovered), findings.Scenarios),
            _ when measure == Measure.CaughtUp => (findings.Scenarios - totals.CountOf(OutcomeKind.CaughtUp), findings.Scenarios),
            _ => null,
        };
    }

    private static (long Count, long Trials) CountInTest(Measure measure, SafetyCounts test) =>
        (HarmOf(measure, test).Count, test.Scenarios);

    private static double TwoPrimariesIn(CheckResult? check, ProtocolVersion version) =>
        check?.ResultOf(version) switch
        {
            { } found when Promises.Has(found.Broken, Promise.TwoPrimaries) => 1,
            { IsUndecided: false } => 0,
            _ => double.NaN,
        };

    private static FailureCases HarmOf(Measure measure, SafetyCounts test) => measure == Measure.LostInTest ? test.Losses : test.Leaks;

    /// <summary>The scenarios in which two versions both do a harm; 0, the cautious choice, if an earlier release counted them.</summary>
    private static long BothHarm(SweepFindings findings, Measure measure, int one, int rival) =>
        findings.Counts.Find<FailoverCounts>()?.BothHarm(measure.IsLostWrites, one, rival, ModesOf(findings)) ?? 0;

    /// <summary>Whether the trials of the safety test that were cut short under the safer version could make up its lead.</summary>
    private static bool MayBeHidden(SweepFindings findings, Measure measure, ProtocolVersion safer, long lead)
    {
        if (!measure.IsOfSafetyTest)
        {
            return false;
        }

        var test = Tested(findings, safer);
        return test.Hiding(HarmOf(measure, test)) >= Math.Abs(lead);
    }

    /// <summary>NaN if most first recoveries never end, because the mean of the others would mislead.</summary>
    private static Measured MeanRecovery(ProtocolTotals totals) =>
        totals.AllRecoveries.WithoutTime > totals.RecoveryS.Count ? new(double.NaN, Interval.Unbounded) : Mean(totals.RecoveryS);

    private static Measured Mean(LogHistogram times) => new(times.Mean, times.MeanInterval());

    /// <summary>The durability modes that a measure covers, in words; empty where nobody needs to be told.</summary>
    private static string ModesText(SweepFindings findings, Measure measure)
    {
        var isByMode = measure.IsOfSafetyTest || (measure == Measure.WithoutWrites && findings.Counts.Find<FailoverCounts>() is not null);
        return measure.Topic == Topic.Safety || (isByMode && LeavesOutBestEffort(findings))
            ? ModesText(findings)
            : "";
    }

    /// <summary>Under <see cref="ModesOf(SweepFindings)"/>, as in the safety test. Best effort waits for no replica.</summary>
    private static Measured WithoutWrites(SweepFindings findings, ProtocolVersion version)
    {
        if (findings.Counts.Find<FailoverCounts>() is { } counts)
        {
            return counts.WithoutWritesSOf(findings.IndexOf(version), ModesOf(findings));
        }

        // Earlier releases counted its two parts apart, and blocked writes only for all modes. Adding their intervals is cautious.
        var unavailable = new LogHistogram();
        foreach (var mode in findings.Config.Durability.Modes)
        {
            unavailable.Merge(findings.Counts.Find<UnavailableCounts>()!.Of(findings.IndexOf(version), mode));
        }

        var (one, other) = (Mean(unavailable), Mean(findings.TotalsOf(version).BlockedS));
        return new(one.Value + other.Value, new(one.Interval.Low + other.Interval.Low, one.Interval.High + other.Interval.High));
    }
}
