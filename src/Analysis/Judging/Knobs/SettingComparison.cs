using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Knobs;

/// <summary>
/// Compares choices of settings by several costs at once. Overlapping intervals do not prove equal costs, so a choice is better only if
/// it is shown to be no worse.
/// </summary>
/// <param name="costs">The costs, with simultaneous intervals for all choices.</param>
/// <param name="settings">The choices that can be compared.</param>
internal sealed class SettingComparison(IReadOnlyList<ComparedCost> costs, IReadOnlyList<(int X, int Y)> settings)
{
    private readonly Dictionary<(int X, int Y), Estimate[]> _estimates =
        settings.ToDictionary(setting => setting, setting => costs.Select(cost => cost.EstimateFor(setting)).ToArray());

    /// <summary>Whether one cost is clearly lower and all others are clearly no higher, within tolerance.</summary>
    internal bool Beats((int X, int Y) setting, (int X, int Y) other)
    {
        var mine = _estimates[setting];
        var theirs = _estimates[other];
        var isLower = false;
        for (var cost = 0; cost < costs.Count; cost++)
        {
            var mostExcess = mine[cost].MostAbove(theirs[cost]);
            var isSurelyTolerable = mostExcess <= costs[cost].Tolerance(theirs[cost].Value);
            if (!isSurelyTolerable)
            {
                return false;
            }

            isLower |= mostExcess < 0;
        }

        return isLower;
    }

    /// <summary>
    /// Whether more scenarios might show a worthwhile win: no cost is clearly higher, and one may be lower by enough to matter.
    /// </summary>
    internal bool MayBeat((int X, int Y) setting, (int X, int Y) other)
    {
        var mine = _estimates[setting];
        var theirs = _estimates[other];
        var mayMatter = false;
        for (var cost = 0; cost < costs.Count; cost++)
        {
            var mostSaving = theirs[cost].MostAbove(mine[cost]);
            if (mostSaving < 0)
            {
                return false;
            }

            var isSurelyMinor = mostSaving <= costs[cost].Worthwhile(theirs[cost].Value);
            mayMatter |= !isSurelyMinor;
        }

        return mayMatter;
    }

    /// <summary>The labels of the costs that are clearly lower with one choice than with another.</summary>
    internal IReadOnlyList<string> SurelyLower((int X, int Y) setting, (int X, int Y) other)
    {
        bool IsLower(int cost) => _estimates[setting][cost].MostAbove(_estimates[other][cost]) < 0;
        return [.. Enumerable.Range(0, costs.Count).Where(IsLower).Select(cost => costs[cost].Label)];
    }

    /// <summary>The choices that no other beats.</summary>
    internal IEnumerable<(int X, int Y)> Efficient() => settings.Where(setting => !settings.Any(other => Beats(other, setting)));
}

/// <summary>A cost to compare. Less is better.</summary>
/// <param name="Label">The display name.</param>
/// <param name="EstimateFor">The cost of a choice.</param>
/// <param name="Tolerance">The excess over a given cost that still counts as equal.</param>
/// <param name="Worthwhile">The saving on a given cost that justifies a change.</param>
internal sealed record ComparedCost(
    string Label, Func<(int X, int Y), Estimate> EstimateFor, Func<double, double> Tolerance, Func<double, double> Worthwhile);

/// <summary>A cost with its interval; ∞ means never.</summary>
internal readonly record struct Estimate(double Value, Interval Band)
{
    /// <summary>A number that is known exactly.</summary>
    internal static Estimate Exactly(double value) => new(value, Interval.At(value));

    /// <summary>
    /// The upper confidence bound on this cost minus another; negative if it is clearly lower, NaN if an interval is unbounded there.
    /// <para>The two margins combine like standard errors. Sources: R. G. Newcombe, Statistics in Medicine 17, 1998, method 10; G. Y.
    /// Zou and A. Donner, Statistics in Medicine 27, 2008.</para>
    /// </summary>
    internal double MostAbove(Estimate other)
    {
        if (double.IsInfinity(Value) || double.IsInfinity(other.Value))
        {
            if (Band.High == other.Band.Low)
            {
                return 0;
            }

            return Band.IsBelow(other.Band) ? double.NegativeInfinity : double.PositiveInfinity;
        }

        var marginAbove = Band.High - Value;
        var marginBelow = other.Value - other.Band.Low;
        return Value - other.Value + Math.Sqrt((marginAbove * marginAbove) + (marginBelow * marginBelow));
    }
}
