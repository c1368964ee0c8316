namespace WalSweep.Engine;

/// <summary>What hook 3 sees of a gap.</summary>
/// <param name="GapEntries">Head minus position as whole entries.</param>
/// <param name="HistoryKept">Whether everything after the position is still there.</param>
/// <param name="BeyondWindowEntries">What a pin would keep beyond what is always kept; negative inside it.</param>
/// <param name="ReservationEntries">What one reservation may keep beyond that.</param>
/// <param name="DivergentEntries">The replica's entries that, going by epochs, the primary lacks; 0 once they are dropped.</param>
/// <param name="PayloadsResolvable">Whether all payloads in the gap can still be resolved.</param>
public readonly record struct GapView(
    double GapEntries, bool HistoryKept, double BeyondWindowEntries, double ReservationEntries, double DivergentEntries = 0,
    bool PayloadsResolvable = true);

/// <summary>What hook 3 decides about a gap.</summary>
/// <param name="Recoverable">Whether it can be closed by replay.</param>
/// <param name="Cause">Why not.</param>
public readonly record struct GapVerdict(bool Recoverable, Cause Cause);

/// <summary>What keeps WAL for recovery beyond the checkpoint window.</summary>
public enum RetentionRule : byte
{
    /// <summary>WAL is kept for rebuilds only.</summary>
    CheckpointOnly,

    /// <summary>A pin for each lagging replica, dropped when it is too far behind or silent for too long.</summary>
    Holds,

    /// <summary>A recent window is kept for all, and more by reservations of limited time and size.</summary>
    WindowAndReservations,

    /// <summary>The same, but a reservation begins when the stream breaks. During a catch-up, only the device limits it.</summary>
    ReservationsFromBreak,
}

/// <summary>What hook 3 sees when a replica's stream or catch-up breaks.</summary>
public readonly ref struct AbsenceView
{
    /// <summary>The rate at which the replica would replay, in entries per second.</summary>
    public required double ReplayRatePerS { get; init; }

    /// <inheritdoc cref="ReplayView.UsualRatePerS"/>
    public required double UsualRatePerS { get; init; }

    /// <summary>The settings.</summary>
    public readonly ref readonly ScenarioParameters Limits;

    /// <summary>Creates the view; everything but the settings is set by name.</summary>
    public AbsenceView(ref readonly ScenarioParameters limits) => Limits = ref limits;
}
