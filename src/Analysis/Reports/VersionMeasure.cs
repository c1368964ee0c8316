using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Reports;

/// <summary>Reads each <see cref="Measure"/> of a version from a sweep's counts. NaN means that the sweep did not measure it.</summary>
internal static class VersionMeasure
{
    /// <summary>The durability modes that promise to keep acknowledged writes; best effort only if the sweep has no other.</summary>
    internal static IReadOnlyList<Durability> ModesOf(SweepFindings findings) => ModesOf(findings.Config, findings.Counts.TotalsOf(0));

    internal static IReadOnlyList<Durability> ModesOf(SweepConfig config, ProtocolTotals totals) =>
        config.Durability.Modes.Where(mode => mode != Durability.BestEffort && totals.CountOf(mode) > 0)
            .DefaultIfEmpty(Durability.BestEffort).ToList();

    /// <summary>The scenarios that lose acknowledged writes, and all scenarios, under <see cref="ModesOf(SweepFindings)"/>.</summary>
    internal static (long Lost, long Trials) Losses(SweepFindings findings, ProtocolVersion version) =>
        (ModesOf(findings).Sum(findings.TotalsOf(version).LossCountOf), ModesOf(findings).Sum(findings.TotalsOf(version).CountOf));

    /// <summary>A version's results in the safety test, under <see cref="ModesOf(SweepFindings)"/>; empty if it was not tested.</summary>
    internal static SafetyCounts Tested(SweepFindings findings, ProtocolVersion version) =>
        findings.Tested.GetOrAdd(version, _ => findings.SafetyTest?.CountsOf(version, ModesOf(findings)) ?? new());

    /// <summary>Whether primaries fail in the sweep, and its counts have the time without one.</summary>
    internal static bool HasFailovers(SweepFindings findings) =>
        findings.Counts.Find<UnavailableCounts>() is not null && findings.Summary.TellsSafety;

    internal static long Rebuilds(SweepFindings findings, ProtocolVersion version) =>
        findings.TotalsOf(version).CountOf(Fate.RebuiltByDecision) + findings.TotalsOf(version).CountOf(Fate.RebuiltByAccident);

    internal static Measured Of(SweepFindings findings, Measure measure, ProtocolVersion version)
    {
        if (CountOf(findings, measure, version) is var (count, trials))
        {
            return trials == 0 ? new(double.NaN, Interval.Unbounded) : new((double)count / trials, Proportion.Of(count, trials));
        }

        var totals = findings.TotalsOf(version);
        Measured Quantile(int perMille) =>
            new(totals.RecoveryOrNeverS(perMille), totals.AllRecoveries.QuantileInterval(perMille, totals.RecoveryS));
        Measured InTest(SafetyCounts counts) => new(counts.MeanWithoutWritesS, counts.WithoutWritesS.MeanInterval());
        return measure switch
        {
            _ when measure == Measure.Median => Quantile(500),
            _ when measure == Measure.Tail => Quantile(990),
            _ when measure == Measure.Blocked && !HasFailovers(findings) => Mean(totals.BlockedS),
            _ when measure == Measure.WithoutWrites && HasFailovers(findings) => WithoutWrites(findings, version),
            _ when measure == Measure.WithoutWritesInTest => InTest(Tested(findings, version)),
            _ => new(double.NaN, Interval.Unbounded),
        };
    }

    /// <summary>One measure under two versions. It uses their counts as a pair, if the sweep has those.</summary>
    internal static Contrast Compare(SweepFindings findings, Measure measure, ProtocolVersion one, ProtocolVersion rival)
    {
        var pair = findings.Pairs.Find(found => (found.First, found.Second) == (one, rival) || (found.First, found.Second) == (rival, one));
        var isSecond = pair?.Second == one;
        if (measure == Measure.Later && pair?.Clearly is var (sooner, later))
        {
            return Contrast.OfCounts(measure, isSecond ? later : sooner, isSecond ? sooner : later, findings.Scenarios);
        }

        if (CountOf(findings, measure, one) is var (count, trials) && CountOf(findings, measure, rival) is var (rivalCount, rivalTrials))
        {
            var both = measure switch
            {
                { IsOfSafetyTest: true } => HarmOf(measure, Tested(findings, one)).SharedWith(HarmOf(measure, Tested(findings, rival))),
                { Topic: Topic.Recovery } when pair is not null => pair.Counts.FatesOf(Fate.NotRecovered, Fate.NotRecovered),
                _ => 0,
            };
            return Contrast.OfCounts(measure, count, rivalCount, trials == rivalTrials ? trials : 0, both);
        }

        var isBlocked = measure == Measure.Blocked && !HasFailovers(findings);
        var paired = isBlocked ? pair?.Counts.DifferencesOf(PairedTime.Blocked).MeanIntervalS() : null;
        return Contrast.OfEstimates(
            measure, Of(findings, measure, one), Of(findings, measure, rival),
            paired is var (low, high) && !isSecond ? new Interval(-high, -low) : paired);
    }

    /// <summary>The value for a table, with its interval on hover.</summary>
    internal static ReportCell Cell(SweepFindings findings, Measure measure, ProtocolVersion version)
    {
        var (value, interval) = Of(findings, measure, version);
        if (double.IsPositiveInfinity(value) && findings.CutOffOf(version).All >= 0.5)
        {
            return new("cut off", "");
        }

        var ends = NumberText.Between(interval, measure.Text);
        return new(measure.Text(value), "") { Detail = ends is null ? null : $"95 % interval {ends}" };
    }

    /// <summary>Null unless the measure is a share of one version's scenarios.</summary>
    private static (long Count, long Trials)? CountOf(SweepFindings findings, Measure measure, ProtocolVersion version)
    {
        var totals = findings.TotalsOf(version);
        return measure switch
        {
            _ when measure == Measure.Lost => Losses(findings, version),
            _ when measure == Measure.Leaked => (ModesOf(findings).Sum(totals.LeakCountOf), ModesOf(findings).Sum(totals.CountOf)),
            { Topic: Topic.Safety } when Tested(findings, version) is var test => (HarmOf(measure, test).Count, test.Scenarios),
            _ when measure == Measure.NotRecovered => (totals.CountOf(Fate.NotRecovered), findings.Scenarios),
            _ when measure == Measure.CaughtUp => (findings.Scenarios - totals.CountOf(Fate.CaughtUp), findings.Scenarios),
            _ => null,
        };
    }

    private static Occurrences HarmOf(Measure measure, SafetyCounts test) => measure == Measure.LostInTest ? test.Losses : test.Leaks;

    private static Measured Mean(LogHistogram times) => new(times.Mean, times.MeanInterval());

    /// <summary>Under all modes. Its two parts are counted apart, so their intervals are added, which is cautious.</summary>
    private static Measured WithoutWrites(SweepFindings findings, ProtocolVersion version)
    {
        var unavailable = new LogHistogram();
        foreach (var mode in findings.Config.Durability.Modes)
        {
            unavailable.Merge(findings.Counts.Find<UnavailableCounts>()!.Of(findings.IndexOf(version), mode));
        }

        var (one, other) = (Mean(unavailable), Mean(findings.TotalsOf(version).BlockedS));
        return new(one.Value + other.Value, new(one.Interval.Low + other.Interval.Low, one.Interval.High + other.Interval.High));
    }
}
