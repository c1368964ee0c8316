using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Studies;
using WalSweep.Questions.Alternatives;

namespace WalSweep.Questions.Goals;

/// <summary>The rule of the report's advice for one measure: it must not be clearly worse than as configured.</summary>
internal sealed record HarmLimit(Measure Measure) : ICondition
{
    public static List<HarmLimit> All { get; } = [.. RowRules.Harms.Append(RowRules.Time).Select(harm => new HarmLimit(harm))];

    /// <summary>Whether the config gets the searched value too, so that only the harm of a change to it counts.</summary>
    public bool IsAtSameValue { get; init; }

    public bool IsMetBy(ComparedRow row, ComparedRow asConfigured) => !RowRules.DoesHarm(row.Result, asConfigured.Result, Measure);

    /// <summary>The harm remains at the good end of its interval.</summary>
    public bool IsClearlyMissedBy(ComparedRow row, ComparedRow asConfigured)
    {
        Total AtBest(string key, Total total) =>
            key == Measure.Key ? total with { Estimate = total.Estimate with { Value = total.Estimate.Interval.Low } } : total;
        var atBest = row.Result with { Totals = [.. row.Result.Keys.Zip(row.Result.Totals, AtBest)] };
        return RowRules.DoesHarm(atBest, asConfigured.Result, Measure);
    }
}
