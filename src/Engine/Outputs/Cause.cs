using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// Why a replica changed its state, or what decided its recovery. Every transition carries a cause, and
/// <see cref="Causes"/> says which causes are explicit, and which can be the <c>reason</c> of a row.
/// </summary>
public enum Cause : byte
{
    /// <summary>The replica is in sync again, or never was out of it.</summary>
    Recovered,

    /// <summary>At the handshake the missing history was no longer kept.</summary>
    NotRetained,

    /// <summary>Rounds do not get shorter, because writes come at least as fast as they are replayed.</summary>
    NotConverging,

    /// <summary>The reservation would have needed more bytes than allowed.</summary>
    ReservationRefused,

    /// <summary>The reservation's time ran out.</summary>
    ReservationExpired,

    /// <summary>The reservation was revoked: it needed more bytes than allowed, or the WAL device was full.</summary>
    ReservationRevoked,

    /// <summary>A payload in the gap cannot be resolved any more.</summary>
    PayloadLost,

    /// <summary>The history ran out while it was being replayed.</summary>
    HistoryLostMidway,

    /// <summary>The catch-up used up its rounds.</summary>
    BudgetRounds,

    /// <summary>The next round would have exceeded a session's entry budget.</summary>
    BudgetEntries,

    /// <summary>The next round would have exceeded a session's time budget.</summary>
    BudgetTime,

    /// <summary>Rounds did not get shorter, although writes are slower than the replay now.</summary>
    NoProgress,

    /// <summary>Probes went to the replica's old address.</summary>
    StaleAddress,

    /// <summary>The replica still waited for the control plane.</summary>
    WaitingControlPlane,

    /// <summary>The replica was excluded, and nobody checked whether its gap was recoverable.</summary>
    DegradedExcluded,

    /// <summary>No node was eligible for promotion.</summary>
    NoEligibleCandidate,

    /// <summary>The replica has entries that the primary lacks.</summary>
    Divergent,

    /// <summary>The episode used up its catch-up sessions.</summary>
    BudgetSessions,

    /// <summary>The WAL device was full and writes were throttled.</summary>
    WalFull,

    /// <summary>The episode used up its rebuild attempts.</summary>
    RebuildAttempts,

    /// <summary>The trial reached its horizon before the recovery was over.</summary>
    Horizon,

    /// <summary>An acknowledgement was overdue.</summary>
    AcknowledgementOverdue,

    /// <summary>The process registered after a restart, so its old session is over.</summary>
    Registered,

    /// <summary>The handshake found the gap recoverable, and reserved it if the version reserves.</summary>
    GapRecoverable,

    /// <summary>A fault or an overdue barrier cut the session off.</summary>
    SessionCut,

    /// <summary>The rebuild was ordered.</summary>
    RebuildOrdered,

    /// <summary>The copy of the volume is complete.</summary>
    CopyComplete,

    /// <summary>The order found that the replica had missed nothing.</summary>
    NothingMissed,

    /// <summary>The final barrier came back, and the replica enters PromotionHold.</summary>
    BarrierAcknowledged,

    /// <summary>The available base is newer than its LSN claims, and was refused before the copy.</summary>
    BaseRefused,

    /// <summary>After the copy, its base turned out to be newer than the LSN that it claimed.</summary>
    BaseFoundNewer,

    /// <summary>A new primary or a new term requires every replica to rejoin.</summary>
    PrimaryChanged,

    /// <summary>The trial starts with the replica in this state.</summary>
    StartedSo,

    /// <summary>The node has been made primary.</summary>
    Promoted,

    /// <summary>The gap is larger than what could be replayed during a copy. Can also be a <c>reason</c>.</summary>
    CopyingFaster,
}

/// <summary>The one table that says which causes are explicit. It names no protocol.</summary>
internal static class Causes
{
    /// <summary>The last cause that could be a <c>reason</c> in Release 1. <see cref="Reasons"/> has them all.</summary>
    public const Cause LastReason = Cause.Horizon;

    internal const Cause Last = Cause.CopyingFaster;

    /// <summary>The causes that can be the <c>reason</c> of a row, in the order of their numbers in rows.</summary>
    public static IReadOnlyList<Cause> Reasons { get; } =
        [.. Enum.GetValues<Cause>().Where(cause => cause <= LastReason), Cause.CopyingFaster];

    /// <summary>Whether a protocol can give it as the reason for a rebuild.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static bool CanRefuse(Cause cause) => cause is (> Cause.Recovered and <= LastReason) or Cause.CopyingFaster;

    /// <summary>
    /// The accidents, such as history that was lost unnoticed, a stale address, or a replica that was excluded without a look at
    /// its gap. With every other cause, a rule was evaluated on current facts, before what it depends on was lost.
    /// </summary>
    /// <remarks>
    /// It does not matter which version evaluates the rule. So a catch-up of V1.5 is explicit if it ends before its
    /// history runs out, and not if it loses the history midway.
    /// </remarks>
    private const ulong _accidental =
        (1UL << (int)Cause.HistoryLostMidway) | (1UL << (int)Cause.StaleAddress) | (1UL << (int)Cause.WaitingControlPlane)
        | (1UL << (int)Cause.DegradedExcluded) | (1UL << (int)Cause.WalFull) | (1UL << (int)Cause.Horizon)
        | (1UL << (int)Cause.BaseFoundNewer);

    /// <summary>Whether the cause is a rule rather than an accident.</summary>
    public static bool IsExplicit(Cause cause) => (_accidental >> (int)cause & 1) == 0;

    /// <summary>The place of a cause in <see cref="Reasons"/>, or a number beyond them.</summary>
    public static int NumberOf(Cause cause) =>
        cause <= LastReason ? (int)cause : cause == Cause.CopyingFaster ? (int)LastReason + 1 : (int)cause + 1;

    /// <summary>Whether every cause of a set is explicit; bit n stands for the cause with the value n.</summary>
    public static bool AllExplicit(ulong causes) => (causes & _accidental) == 0;
}
