using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Knobs;

/// <summary>Finds efficient choices: those that no other choice beats. Each choice has several costs, given as intervals.</summary>
internal static class Frontier
{
    /// <summary>
    /// Whether some cost is clearly lower and none clearly higher, meaning that the intervals do not touch. A missing end is unbounded.
    /// For exact numbers (<see cref="Interval.At"/>) this is Pareto dominance.
    /// <para>With estimates alone, any tiny advantage would make a choice efficient. Fixed margins would also prevent that, but only
    /// the operator could choose them.</para>
    /// </summary>
    public static bool Beats(IReadOnlyList<Interval> mine, IReadOnlyList<Interval> theirs)
    {
        var isLower = false;
        for (var cost = 0; cost < mine.Count; cost++)
        {
            if (theirs[cost].IsBelow(mine[cost]))
            {
                return false;
            }

            isLower |= mine[cost].IsBelow(theirs[cost]);
        }

        return isLower;
    }

    /// <summary>
    /// The indexes of the efficient choices, ascending. "Beats" is not transitive, so all pairs are compared. A choice can lose to an
    /// inefficient one, and with a cycle none may be efficient.
    /// </summary>
    /// <param name="costs">The costs of each choice, as intervals, in the same order.</param>
    public static IReadOnlyList<int> Efficient(IReadOnlyList<IReadOnlyList<Interval>> costs)
    {
        bool IsBeaten(int choice) => costs.Any(other => Beats(other, costs[choice]));
        return [.. Enumerable.Range(0, costs.Count).Where(choice => !IsBeaten(choice))];
    }
}
