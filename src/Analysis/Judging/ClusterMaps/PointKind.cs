using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.ClusterMaps;

/// <summary>
/// The kinds of regions on the map of one cluster. Each outcome has two: an even one if writes went on at full speed, and the next
/// if they were slowed or blocked.
/// </summary>
internal static class PointKind
{
    internal const int NotRecovered = 2 * (int)Fate.NotRecovered;

    /// <summary>The trial used up its events, so its outcome is unknown.</summary>
    internal const int CutOff = NotRecovered + 1;

    internal const string HeldUp = ", writes held up";

    /// <summary>Less than this is rounding.</summary>
    private const double _leastBlockedS = 1e-3;

    internal static int Of(in Outcome outcome)
    {
        var fate = Fates.Of(outcome.Ended, outcome.Path, outcome.Explicit);
        var isSecond = fate == Fate.NotRecovered ? outcome.Ended == Ending.EventBudget : outcome.BlockedS >= _leastBlockedS;
        return (2 * (int)fate) + (isSecond ? 1 : 0);
    }

    internal static Fate FateOf(int kind) => (Fate)(kind / 2);

    internal static bool EndsCatchup(Edge edge) => FateOf(edge.Left) == Fate.CaughtUp && FateOf(edge.Right) != Fate.CaughtUp;

    internal static bool SlowsWrites(int kind) => kind % 2 == 1 && kind != CutOff;

    internal static string LabelOf(int kind) =>
        kind == CutOff ? "unknown: raise event_budget" : Fates.Label(FateOf(kind)) + (SlowsWrites(kind) ? HeldUp : "");
}
