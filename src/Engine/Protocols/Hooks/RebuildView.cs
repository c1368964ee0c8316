using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>What hook 3 sees of a rebuild.</summary>
/// <param name="TailEntries">The WAL that will be kept for it when the copy ends, at the present rates.</param>
/// <param name="ReservationEntries">What one rebuild reservation may keep.</param>
/// <param name="BaseIsVersionCorrect">Whether the available base matches the LSN that it claims.</param>
public readonly record struct RebuildView(double TailEntries, double ReservationEntries, bool BaseIsVersionCorrect = true)
{
    /// <summary>Rate at which clients want to write now, in entries per second.</summary>
    public double OfferedRatePerS { get; init; }

    /// <summary>The lowest rate to which writes may be limited now: <c>min_write_share</c> of the offered rate.</summary>
    public double LeastRatePerS { get; init; }

    /// <summary>The highest write rate at which the WAL of the copy fits both its reservation and the device; +∞ if none is kept.</summary>
    public double FittingRatePerS { get; init; }

    /// <summary>Whether the copy takes longer than <c>rebuild_reservation_ttl</c>, so that the rebuild would be aborted.</summary>
    public bool OutlastsReservation { get; init; }

    /// <summary>How long the copy would take, in seconds. On a shared link, this assumes the usual writes.</summary>
    public double CopyS { get; init; }

    /// <summary>Whether live writes are streamed to the replica during the copy, so that no WAL is kept or replayed.</summary>
    public bool IsStreamed { get; init; }

    /// <summary>How many entries may be written during the copy before its WAL fills the device; +∞ if none is kept.</summary>
    public double DeviceRoomEntries { get; init; }

    /// <summary>Rate of the replay that would follow the copy, in entries per second.</summary>
    public double ReplayRatePerS { get; init; }

    /// <inheritdoc cref="ReplayView.UsualRatePerS"/>
    public double UsualRatePerS { get; init; }

    /// <inheritdoc cref="ReplayView.CanFollowWrites"/>
    public bool CanFollowWrites { get; init; }

    /// <summary>Whether writes wait for a copy: commits have stopped, and too few reachable replicas can do without one.</summary>
    public bool WritesWait { get; init; }

    /// <inheritdoc cref="ReplayView.OthersReplay"/>
    public bool OthersReplay { get; init; }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static RebuildView Of(in ScenarioParameters p, double offeredPerS, double copyBytes, bool baseIsVersionCorrect)
    {
        var (copyS, lagEntries) = (copyBytes / p.RebuildRateBytesPerS, p.SnapshotLagBytes / p.EntryBytes);
        var roomEntries = (Branchless.Min(p.RebuildReservationBytes, p.WalCapacityBytes) / p.EntryBytes) - lagEntries;
        var isStreamed = p.RebuildTail == RebuildTail.Streamed;
        return new(isStreamed ? 0 : lagEntries + (offeredPerS * copyS), p.RebuildReservationBytes / p.EntryBytes, baseIsVersionCorrect)
        {
            OfferedRatePerS = offeredPerS,
            LeastRatePerS = p.MinWriteShare * offeredPerS,
            FittingRatePerS = isStreamed || (copyS == 0 && roomEntries == 0) ? double.PositiveInfinity : roomEntries / copyS,
            OutlastsReservation = copyS > p.RebuildReservationTtlS && !(isStreamed && p.HasUncorrectedDeadline),
            CopyS = copyS,
            IsStreamed = isStreamed,
            DeviceRoomEntries = isStreamed ? double.PositiveInfinity : (p.WalCapacityBytes / p.EntryBytes) - lagEntries,
            UsualRatePerS = p.WriteRatePerS,
        };
    }
}

/// <summary>What hook 3 decides about a rebuild.</summary>
/// <param name="Granted">Whether it may begin.</param>
/// <param name="Cause">Why not.</param>
public readonly record struct RebuildVerdict(bool Granted, Cause Cause)
{
    /// <summary>
    /// The most writes per second to admit during the copy; 0 for no limit. It needs <see cref="IProtocol.PacesWrites"/>.
    /// </summary>
    public double WriteLimitPerS { get; init; }

    /// <summary>
    /// The most writes to admit until the copy ends; 0 for no limit. They are admitted as the copy makes progress, so no rate has to be
    /// known. It replaces <see cref="WriteLimitPerS"/>, and needs <see cref="IProtocol.PacesWrites"/>.
    /// </summary>
    public double WriteBudgetEntries { get; init; }
}

/// <summary>Who orders rebuilds.</summary>
public enum RebuildOrders : byte
{
    /// <summary>The control plane, at its cycles.</summary>
    ControlPlaneCycle,

    /// <summary>An orchestrator, a planning delay after the verdict, without waiting for a cycle.</summary>
    Orchestrator,
}
