using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Advice;

/// <summary>Decides whether one set of limits does worse than another on the same scenarios.</summary>
internal static class LimitCost
{
    /// <summary>The most important first. WAL is not among them, because the advice already raises no value further than needed.</summary>
    public static List<Measure> Measures { get; } =
        [.. Measure.OfSafety, Measure.NotRecovered, Measure.Stuck, Measure.Blocked, Measure.WithoutWrites, Measure.Mean, Measure.Tail];

    /// <summary>
    /// A measure may exceed the reference by the part <paramref name="allowance"/>, plus a floor. A measure of safety gets neither, and
    /// may differ only by sampling error.
    /// </summary>
    public static bool IsWorse(ExperimentResult sample, ExperimentResult reference, Measure measure, double allowance)
    {
        if (!IsJudged(measure, sample, reference) || !Exceeds(sample, reference, measure, allowance))
        {
            return false;
        }

        // The mean time without writes can rise just because more trials settle and count. Those that settle on both sides must agree.
        var newlySettledShare = reference[Measure.Endless] - sample[Measure.Endless];
        var isInDoubt = measure == Measure.WithoutWrites && newlySettledShare > Margins.InAdvice.LeastShare;
        return !isInDoubt || Exceeds(sample, reference, Measure.Blocked, allowance);
    }

    /// <summary>Whether a result is clearly worse than another, judged only by the two values that people see.</summary>
    public static bool IsWorseThan(this ExperimentResult result, ExperimentResult other, Measure measure) =>
        IsJudged(measure, result, other) && Margins.InAdvice.IsWorse(result[measure], other[measure], FloorOf(measure));

    /// <summary>The least difference in a measure that can matter.</summary>
    public static double FloorOf(Measure measure) => measure.Topic switch
    {
        Topic.Safety => 0,
        Topic.Wal => Margins.InAdvice.LeastBytes,
        _ when measure.Statistic is null => Margins.InAdvice.LeastShare,
        _ => Margins.InAdvice.LeastS,
    };

    /// <summary>A change can turn blocked writes into time without a primary. Where there is such time, only their sum counts.</summary>
    private static bool IsJudged(Measure measure, ExperimentResult one, ExperimentResult other) =>
        measure != (one.LosesPrimary || other.LosesPrimary ? Measure.Blocked : Measure.WithoutWrites);

    private static bool Exceeds(ExperimentResult sample, ExperimentResult reference, Measure measure, double allowance)
    {
        if (measure.Topic == Topic.Safety)
        {
            return sample[measure] - reference[measure] > sample.ErrorAgainst(reference, measure);
        }

        // Mean times are compared only where both have one. Otherwise stranding the slowest replicas would look like a gain.
        var pairs = sample.InPairs(reference, measure);
        var (value, referenceValue) = pairs is null ? (sample[measure], reference[measure]) : (pairs.Own.Value, pairs.Rival.Value);
        return Margins.InAdvice.IsWorse(value, referenceValue, FloorOf(measure), allowance);
    }
}
