using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Questions.Comparison;

/// <summary>What one side of a comparison has, under one version.</summary>
internal sealed record SideTotals(Func<OutcomeKind, long> CountOf, long UnsafeCount, LogHistogram RecoveryS, AllRecoveries AllRecoveries)
{
    public long TrialCount => AllRecoveries.Trials;

    public static SideTotals Of(ProtocolTotals totals) => new(totals.CountOf, totals.UnsafeCount, totals.RecoveryS, totals.AllRecoveries);

    public double RecoveryOrNeverS(int perMille) => AllRecoveries.Quantile(perMille, RecoveryS);
}

/// <summary>
/// The key numbers of two sweeps or versions, side by side. <paramref name="pairs"/> is null unless they ran the same scenarios.
/// </summary>
internal sealed class SweepDifference(SideTotals first, SideTotals second, PairedTrials? pairs)
{
    private const int _median = 500;
    private const int _p99 = 990;

    public ReportTable Table(string caption, string firstName, string secondName) => new(
        "totals",
        caption,
        [
            new("measure", "", IsNumber: false), new("first", firstName), new("second", secondName),
            new("difference", "difference (95 % interval)"),
        ],
        [.. Lines().Select(line => new ReportRow([.. line.Select(ReportCell.Of)]))]);

    private IEnumerable<string[]> Lines()
    {
        yield return ["scenarios", NumberText.Count(first.TrialCount), NumberText.Count(second.TrialCount), ""];
        foreach (var outcome in OutcomeKinds.All.Where(outcome => first.CountOf(outcome) + second.CountOf(outcome) > 0))
        {
            yield return Share(
                OutcomeKinds.Label(outcome), totals => totals.CountOf(outcome), marks => TrialMarks.OutcomeOf(marks) == outcome);
        }

        if (first.UnsafeCount + second.UnsafeCount > 0)
        {
            yield return Share("writes lost, or back", totals => totals.UnsafeCount, TrialMarks.IsUnsafe);
        }

        yield return Quantile(Measure.FirstMedian.Heading, _median);
        yield return Quantile(Measure.FirstP99.Heading, _p99);
        if (pairs?.Recovery is { Count: > 1 } recovery)
        {
            yield return
            [
                "first recovery, by pair",
                "",
                "",
                recovery.Equal == recovery.Count
                    ? "equal"
                    : recovery.MeanS.Interval.Around(recovery.MeanS.Value, NumberText.DurationDifference),
            ];
            string Percent(long count) => NumberText.Percent((double)count / first.TrialCount);
            yield return ["clearly sooner in", Percent(pairs.ClearlyLater), Percent(pairs.ClearlySooner), ""];
            if (recovery.Count < first.TrialCount)
            {
                yield return ["no time to compare", "", "", Percent(first.TrialCount - recovery.Count)];
            }
        }
    }

    private string[] Share(string name, Func<SideTotals, long> countOf, Func<Marks, bool> isCounted)
    {
        var (one, other) = (countOf(first), countOf(second));
        var (share, otherShare) = ((double)one / first.TrialCount, (double)other / second.TrialCount);
        string[] shares = [name, NumberText.Percent(share), NumberText.Percent(otherShare)];
        string Difference(Interval interval) => interval.Around(otherShare - share, NumberText.Difference);
        if (pairs is null)
        {
            var (ofOne, ofOther) = (Proportion.Of(one, first.TrialCount), Proportion.Of(other, second.TrialCount));
            return [.. shares, Difference(UnpairedInterval(share, ofOne, otherShare, ofOther))];
        }

        var gained = pairs.Count((before, after) => !isCounted(before) && isCounted(after));
        var lost = pairs.Count((before, after) => isCounted(before) && !isCounted(after));
        var unchanged = pairs.IsIdentical ? "identical" : "equal";
        return [.. shares, gained + lost == 0 ? unchanged : Difference(McNemar.Difference(gained, lost, first.TrialCount))];
    }

    /// <summary>Paired sweeps get no difference here, because the mean difference per scenario is a better comparison.</summary>
    private string[] Quantile(string name, int perMille)
    {
        Interval IntervalOf(SideTotals totals) => totals.AllRecoveries.QuantileInterval(perMille, totals.RecoveryS);
        var (time, otherTime) = (first.RecoveryOrNeverS(perMille), second.RecoveryOrNeverS(perMille));
        var difference = pairs is not null || !double.IsFinite(time + otherTime) ? ""
            : UnpairedInterval(time, IntervalOf(first), otherTime, IntervalOf(second))
                .Around(otherTime - time, NumberText.DurationDifference);

        // This p99 is often also that of the slowest replica, which --compare knows exactly.
        string Text(double timeS) =>
            perMille == _p99 && double.IsNormal(timeS) ? NumberText.RoughDuration(timeS) : NumberText.DurationOrNever(timeS);
        return [name, Text(time), Text(otherTime), difference];
    }

    /// <summary>The interval of a difference between independent samples, from the interval of each (Newcombe's method).</summary>
    private static Interval UnpairedInterval(double one, Interval ofOne, double other, Interval ofOther)
    {
        static double Length(double x, double y) => Math.Sqrt((x * x) + (y * y));
        return new(
            other - one - Length(ofOne.High - one, other - ofOther.Low), other - one + Length(one - ofOne.Low, ofOther.High - other));
    }
}
