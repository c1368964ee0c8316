using System.Collections.Immutable;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Trials;

/// <summary>The outcome of a trial, ordered from good to bad as in legends and tables.</summary>
/// <remarks>This is what the manual calls the outcome. The type <see cref="Outcome"/> has a trial's result columns.</remarks>
internal enum OutcomeKind : byte
{
    /// <summary>Completed, and the first replica that left InSync replayed any WAL that it had missed.</summary>
    CaughtUp = 0,

    /// <summary>Completed by a rebuild, and every step followed a rule.</summary>
    RebuiltByDecision = 1,

    /// <summary>
    /// Completed by a rebuild that no rule chose: WAL was lost unnoticed, or a replica was excluded without checking its backlog.
    /// </summary>
    RebuiltByAccident = 2,

    /// <summary>Did not complete: stalled, still excluded, given up, or out of events.</summary>
    NotRecovered = 3,
}

internal static class OutcomeKinds
{
    public const int Count = 4;

    /// <summary>Every outcome, in the order of legends and tables.</summary>
    public static ImmutableArray<OutcomeKind> All { get; } =
        [OutcomeKind.CaughtUp, OutcomeKind.RebuiltByDecision, OutcomeKind.RebuiltByAccident, OutcomeKind.NotRecovered];

    private static readonly string[] _columns = ["caught_up", "rebuilt_by_decision", "rebuilt_by_accident", "not_recovered"];

    private static readonly string[] _labels = ["caught up", "rebuilt by a rule", "rebuilt by accident", "never recovers"];

    private static readonly string[] _meanings =
    [
        "the replica replayed the WAL that it had missed, if any",
        "the volume was copied, and every step was by a rule",
        "the volume was copied because an old address was tried, WAL or time ran out, or nobody looked at the backlog",
        "the replica was given up, or was not in sync at the end",
    ];

    /// <summary>
    /// The outcome of a trial, from three columns of its row. A completed trial with a backlog but no recovery is impossible; such a
    /// row counts as not recovered.
    /// </summary>
    public static OutcomeKind Of(Ending ended, RecoveryPath path, bool isExplicit)
    {
        if (ended != Ending.Completed || path == RecoveryPath.None)
        {
            return OutcomeKind.NotRecovered;
        }

        if (path is RecoveryPath.NoGap or RecoveryPath.Catchup)
        {
            return OutcomeKind.CaughtUp;
        }

        return isExplicit ? OutcomeKind.RebuiltByDecision : OutcomeKind.RebuiltByAccident;
    }

    internal static OutcomeKind Of(TrialRow row) =>
        Of((Ending)(int)row[RowColumns.Ended], (RecoveryPath)(int)row[RowColumns.Path], row[RowColumns.Explicit] != 0);

    /// <summary>The name in data files.</summary>
    public static string Column(OutcomeKind kind) => _columns[(int)kind];

    /// <summary>The name in figures and on the terminal.</summary>
    public static string Label(OutcomeKind kind) => _labels[(int)kind];

    /// <summary>Explains the name in one line, for legends.</summary>
    public static string Meaning(OutcomeKind kind) => _meanings[(int)kind];
}
