using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>Decides whether one set of limits does worse than another on the same scenarios.</summary>
internal static class LimitCost
{
    /// <summary>Whether a result is clearly worse than another, judged only by the two values that people see.</summary>
    public static bool IsWorseThan(this ExperimentResult result, ExperimentResult other, Measure measure) =>
        IsJudged(measure, result, other) && Margins.InAdvice.IsWorse(result[measure], other[measure], FloorOf(measure));

    /// <summary>The least difference in a measure that can matter.</summary>
    public static double FloorOf(Measure measure) => measure.Topic switch
    {
        Topic.Safety => 0,
        Topic.Wal => Margins.InAdvice.LeastBytes,
        _ when measure.IsShare => Margins.InAdvice.LeastShare,
        _ => Margins.InAdvice.LeastS,
    };

    /// <summary>A change can turn blocked writes into time without a primary. Where there is such time, only their sum counts.</summary>
    private static bool IsJudged(Measure measure, ExperimentResult one, ExperimentResult other) =>
        measure != (one[Measure.EverWithoutPrimary] + other[Measure.EverWithoutPrimary] > 0 ? Measure.Blocked : Measure.WithoutWrites);
}
