using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Boundaries;

/// <summary>Decides whether one set of limits does worse than another on the same scenarios.</summary>
internal static class LimitCost
{
    /// <summary>No advice may do this much worse than the config as it is.</summary>
    internal const double ClearHarm = Clearly.InAdvice.Margin;

    /// <summary>The most important first. WAL is not among them, because the advice already takes the smallest value that passes.</summary>
    public static List<Measure> Measures { get; } =
        [.. StudyPoint.OfSafety, Measure.NotRecovered, Measure.Blocked, Measure.Mean, Measure.Tail];

    /// <summary>The first measure in which a sample is worse than allowed; null if it passes.</summary>
    public static Measure? Find(TrialSample sample, TrialSample reference, double allowance) =>
        Measures.Find(measure => IsWorse(sample, reference, measure, allowance));

    /// <summary>Whether a sample wins in the first measure in which the two differ.</summary>
    public static bool IsBetter(TrialSample sample, TrialSample rival)
    {
        var gain = Find(rival, sample, LimitSearch.OtherAllowance);
        var loss = Find(sample, rival, LimitSearch.OtherAllowance);
        return gain is not null && (loss is null || Measures.IndexOf(gain) < Measures.IndexOf(loss));
    }

    public static bool IsWorse(TrialSample sample, TrialSample reference, Measure measure, double allowance)
    {
        // Mean times are compared only where both recover. Otherwise stranding the slowest replicas would look like a gain.
        var (value, wanted) = measure == Measure.Mean ? sample.MeansWhereBothRecover(reference)
            : (sample[measure].Value, reference[measure].Value);
        if (measure.Topic == Topic.Safety)
        {
            return value - wanted > sample.ErrorAgainst(reference, measure);
        }

        return Clearly.InAdvice.IsWorse(value, wanted, StudyPoint.FloorOf(measure), allowance);
    }
}
