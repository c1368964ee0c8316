using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Advice;

/// <summary>What a change does, on scenarios that had no part in choosing it.</summary>
/// <param name="Before">The config as it is.</param>
/// <param name="After">The same scenarios with the change.</param>
/// <param name="Gains">The measures that clearly improve, the most important first.</param>
/// <param name="Prices">Those that get noticeably worse.</param>
internal sealed record ConfirmedEffect(ExperimentResult Before, ExperimentResult After, List<Measure> Gains, List<Measure> Prices)
{
    /// <summary>Saving the replicas in this share of the scenarios is a clear gain, however many others stay stranded.</summary>
    private const double _clearlySavedShare = 0.01;

    public static ConfirmedEffect Of(ExperimentResult before, ExperimentResult after)
    {
        var gains = LimitCost.Measures.FindAll(measure => IsClearGain(before, after, measure));
        List<Measure> costs = [.. LimitCost.Measures, Measure.Sent, Measure.WalKept];
        var prices = costs.FindAll(measure => IsPrice(before, after, measure));
        return new(before.AsPoint(), after.AsPoint(), gains, prices);
    }

    private static bool IsClearGain(ExperimentResult before, ExperimentResult after, Measure measure)
    {
        var saved = before[measure] - after[measure];
        var savesMany = measure == Measure.NotRecovered && saved >= _clearlySavedShare;
        var isLarge = measure.Topic == Topic.Safety
            ? saved > Margins.InAdvice.Margin * after[measure]
            : LimitCost.IsWorse(before, after, measure, Margins.InAdvice.Margin);
        return (savesMany || isLarge) && saved > before.ErrorAgainst(after, measure);
    }

    private static bool IsPrice(ExperimentResult before, ExperimentResult after, Measure measure)
    {
        var (valueBefore, valueAfter) = (before[measure], after[measure]);
        if (measure == Measure.Sent)
        {
            return Margins.InAdvice.IsWorse(valueAfter, valueBefore, floor: 0, Margins.InAdvice.OtherAllowance);
        }

        return valueAfter > valueBefore && LimitCost.IsWorse(after, before, measure, Margins.InAdvice.OtherAllowance);
    }
}
