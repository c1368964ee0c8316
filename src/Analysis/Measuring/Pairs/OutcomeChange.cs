using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Pairs;

/// <summary>How a scenario's outcome changes from the first version of a pair to the second, in legend order.</summary>
internal enum OutcomeChange : byte
{
    /// <summary>Catches up where the first did not.</summary>
    CatchesUp = 0,

    /// <summary>Rebuilds by a rule where the first did by accident, or recovers by a rebuild where the first did not recover.</summary>
    RebuildsBetter = 1,

    /// <summary>Rebuilds where the first caught up.</summary>
    RebuildsInstead = 2,

    /// <summary>Rebuilds by accident where the first did by a rule, or does not recover where the first did.</summary>
    FaresWorse = 3,

    /// <summary>The same outcome.</summary>
    Unchanged = 4,
}

/// <summary>Classifies and names changes of outcome.</summary>
internal static class OutcomeChanges
{
    /// <summary>The change from one outcome to another. <see cref="OutcomeKind"/> is ordered from good to bad.</summary>
    public static OutcomeChange Of(OutcomeKind first, OutcomeKind second) => second switch
    {
        _ when second == first => OutcomeChange.Unchanged,
        OutcomeKind.CaughtUp => OutcomeChange.CatchesUp,
        _ when second < first => OutcomeChange.RebuildsBetter,
        _ when first == OutcomeKind.CaughtUp && second != OutcomeKind.NotRecovered => OutcomeChange.RebuildsInstead,
        _ => OutcomeChange.FaresWorse,
    };
}

/// <summary>How outcomes change from the first version of a pair to the second, over a set of scenarios.</summary>
internal sealed class ChangeCounts
{
    /// <summary>Better and worse differ significantly below this p-value.</summary>
    public const double Significance = 0.05;

    /// <summary>Makes the counts from a table of outcome by outcome.</summary>
    /// <param name="countOf">Scenarios with one outcome under the first version and another under the second.</param>
    public ChangeCounts(Func<OutcomeKind, OutcomeKind, long> countOf)
    {
        Changes = Changes.Of(countOf, timingsOf: null);
        PValue = McNemar.PValue(Worse, Better);
    }

    /// <summary>Scenarios with a better outcome under the second version.</summary>
    public long Better => Changes.Gains;

    /// <summary>Scenarios with a worse outcome under the second version.</summary>
    public long Worse => Changes.Losses;

    /// <summary>McNemar's exact p-value of "neither version is better more often".</summary>
    public double PValue { get; }

    internal Changes Changes { get; }
}
