using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Boundaries;

/// <summary>Decides whether one set of limits does worse than another on the same scenarios.</summary>
internal static class LimitCost
{
    /// <summary>No advice may do this much worse than the config as it is.</summary>
    internal const double ClearHarm = Clearly.InAdvice.Margin;

    /// <summary>The most important first. WAL is not among them, because the advice already raises no value further than needed.</summary>
    public static List<Measure> Measures { get; } =
        [.. StudyPoint.OfSafety, Measure.NotRecovered, Measure.Stuck, Measure.Blocked, Measure.WithoutWrites, Measure.Mean, Measure.Tail];

    /// <summary>The most important measure in which a sample is worse than allowed; null if it passes.</summary>
    public static Measure? FindFlaw(TrialSample sample, TrialSample reference, double allowance) =>
        Measures.Find(measure => IsWorse(sample, reference, measure, allowance));

    /// <summary>Whether a sample is clearly worse, in any measure, than the config as it is <paramref name="now"/>.</summary>
    public static bool DoesClearHarm(TrialSample sample, TrialSample now) => FindFlaw(sample, now, ClearHarm) is not null;

    /// <summary>Whether a change does no clear harm, and has a clear gain.</summary>
    public static bool IsWorthChanging(TrialSample now, TrialSample changed) =>
        !DoesClearHarm(changed, now) && ConfirmedEffect.Of(now, changed).Gains.Count > 0;

    /// <summary>Whether a sample wins in the most important measure in which the two differ.</summary>
    public static bool IsBetter(TrialSample sample, TrialSample rival)
    {
        var gain = FindFlaw(rival, sample, Clearly.InAdvice.OtherAllowance);
        var loss = FindFlaw(sample, rival, Clearly.InAdvice.OtherAllowance);
        if (gain is null)
        {
            return false;
        }

        return loss is null || Measures.IndexOf(gain) < Measures.IndexOf(loss);
    }

    /// <summary>
    /// A measure may exceed the reference by the part <paramref name="allowance"/>, plus a floor. A measure of safety gets neither, and
    /// may differ only by sampling error.
    /// </summary>
    public static bool IsWorse(TrialSample sample, TrialSample reference, Measure measure, double allowance)
    {
        var losesPrimary = sample[StudyPoint.WithoutPrimary].Value > 0 || reference[StudyPoint.WithoutPrimary].Value > 0;
        if (!StudyPoint.IsJudged(measure, losesPrimary) || !Exceeds(sample, reference, measure, allowance))
        {
            return false;
        }

        // The mean time without writes can rise just because more trials settle and count. Those that settle on both sides must agree.
        var newlySettledShare = reference[Measure.Endless].Value - sample[Measure.Endless].Value;
        var isInDoubt = measure == Measure.WithoutWrites && newlySettledShare > Clearly.InAdvice.LeastShare;
        return !isInDoubt || Exceeds(sample, reference, Measure.Blocked, allowance);
    }

    private static bool Exceeds(TrialSample sample, TrialSample reference, Measure measure, double allowance)
    {
        var (value, referenceValue) = ValuesToCompare(sample, reference, measure);
        if (measure.Topic == Topic.Safety)
        {
            return value - referenceValue > sample.ErrorAgainst(reference, measure);
        }

        return Clearly.InAdvice.IsWorse(value, referenceValue, StudyPoint.FloorOf(measure), allowance);
    }

    private static (double Value, double ReferenceValue) ValuesToCompare(TrialSample sample, TrialSample reference, Measure measure)
    {
        // Mean times are compared only where both recover. Otherwise stranding the slowest replicas would look like a gain.
        if (measure == Measure.Mean)
        {
            return sample.MeansWhereBothRecover(reference);
        }

        return measure == Measure.Blocked ? sample.BlockedWhereBothSettle(reference) : (sample[measure].Value, reference[measure].Value);
    }
}
