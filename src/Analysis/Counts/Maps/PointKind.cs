namespace WalSweep.Analysis.Maps;

/// <summary>
/// The kinds of regions on the map of one cluster. Each outcome has two: an even one if writes went on at full speed, and the next
/// if they were slowed or blocked, or had no primary.
/// </summary>
internal static class PointKind
{
    internal const int NotRecovered = 2 * (int)OutcomeKind.NotRecovered;

    /// <summary>The trial used up its events, so its outcome is unknown.</summary>
    internal const int CutOff = NotRecovered + 1;

    internal const string HeldUp = ", writes held up";

    /// <summary>Less than this is rounding.</summary>
    private const double _leastBlockedS = 1e-3;

    internal static int Of(in Outcome outcome)
    {
        var outcomeKind = OutcomeKinds.Of(outcome.Ended, outcome.Path, outcome.Explicit);
        var isHeldUp = outcome.WithoutWritesS >= _leastBlockedS;
        var isSecond = outcomeKind == OutcomeKind.NotRecovered ? outcome.Ended == Ending.EventBudget : isHeldUp;
        return (2 * (int)outcomeKind) + (isSecond ? 1 : 0);
    }

    internal static OutcomeKind OutcomeOf(int kind) => (OutcomeKind)(kind / 2);

    internal static bool EndsCatchup(Edge edge) =>
        OutcomeOf(edge.Left) == OutcomeKind.CaughtUp && OutcomeOf(edge.Right) != OutcomeKind.CaughtUp;

    internal static bool SlowsWrites(int kind) => kind % 2 == 1 && kind != CutOff;

    internal static string LabelOf(int kind) =>
        kind == CutOff ? "unknown: raise event_budget" : OutcomeKinds.Label(OutcomeOf(kind)) + (SlowsWrites(kind) ? HeldUp : "");
}
