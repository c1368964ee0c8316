using System.Collections.Immutable;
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
    /// <summary>How many there are.</summary>
    public const int Count = 5;

    /// <summary>All changes, in the order of legends.</summary>
    public static ImmutableArray<OutcomeChange> Changes { get; } =
        [OutcomeChange.CatchesUp, OutcomeChange.RebuildsBetter, OutcomeChange.RebuildsInstead, OutcomeChange.FaresWorse];

    private static readonly string[] _labels = ["catches up instead", "recovers better", "rebuilds instead", "recovers worse", "unchanged"];

    private static readonly string[] _meanings =
    [
        "catches up instead",
        "recovers better: by a rule, or at all",
        "rebuilds instead, which may be faster",
        "recovers worse: by accident, or never",
        "the same outcome",
    ];

    /// <summary>The change from one outcome to another. <see cref="OutcomeKind"/> is ordered from good to bad.</summary>
    public static OutcomeChange Of(OutcomeKind first, OutcomeKind second) => second switch
    {
        _ when second == first => OutcomeChange.Unchanged,
        OutcomeKind.CaughtUp => OutcomeChange.CatchesUp,
        _ when second < first => OutcomeChange.RebuildsBetter,
        _ when first == OutcomeKind.CaughtUp && second != OutcomeKind.NotRecovered => OutcomeChange.RebuildsInstead,
        _ => OutcomeChange.FaresWorse,
    };

    /// <summary>Whether a change is one for the better.</summary>
    public static bool IsBetter(OutcomeChange change) => change is OutcomeChange.CatchesUp or OutcomeChange.RebuildsBetter;

    /// <summary>Whether a change is for the worse.</summary>
    public static bool IsWorse(OutcomeChange change) => change != OutcomeChange.Unchanged && !IsBetter(change);

    /// <summary>The name in figures.</summary>
    public static string Label(OutcomeChange change) => _labels[(int)change];

    /// <summary>A longer label, for legends.</summary>
    public static string Meaning(OutcomeChange change) => _meanings[(int)change];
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

    /// <summary>Scenarios with a certain change.</summary>
    public long this[OutcomeChange change] => Changes.Counts[(int)change];

    /// <summary>All scenarios.</summary>
    public long Total => Changes.Total;

    /// <summary>Scenarios with a better outcome under the second version.</summary>
    public long Better => Changes.Gains;

    /// <summary>Scenarios with a worse outcome under the second version.</summary>
    public long Worse => Changes.Losses;

    /// <summary>McNemar's exact p-value of "neither version is better more often".</summary>
    public double PValue { get; }

    /// <summary>
    /// The change that a cell shows: the most frequent one in the prevailing direction, or <see cref="OutcomeChange.Unchanged"/> if
    /// neither direction prevails significantly and by a tenth of the scenarios.
    /// </summary>
    public OutcomeChange Leading => (OutcomeChange)Changes.Shown.Kind;

    /// <summary>The change of a typical scenario: <see cref="Leading"/> if the cell shows a change, else the most frequent one.</summary>
    public OutcomeChange Typical => (OutcomeChange)Changes.Typical;

    /// <summary>Scenarios that change in the direction of <see cref="Leading"/>; 0 if it shows no change.</summary>
    public long InDirection => Leading == OutcomeChange.Unchanged ? 0 : Math.Max(Better, Worse);

    internal Changes Changes { get; }
}
