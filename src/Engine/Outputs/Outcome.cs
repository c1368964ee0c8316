using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// The outcome of one trial: the columns of its row that the simulator fills. Times are in seconds. NaN in a field
/// marked "or NaN" means that the quantity does not exist; the row then has NULL.
/// </summary>
public struct Outcome
{
    /// <summary>How the trial ended.</summary>
    public Ending Ended;

    /// <summary>How the first replica that left InSync came back.</summary>
    public RecoveryPath Path;

    /// <summary>What decided the first recovery.</summary>
    public Cause Reason;

    /// <summary>Whether every step followed a rule evaluated in time, and the trial ended in a declared state.</summary>
    public bool Explicit;

    /// <summary>Whether the first recovery rebuilt although the missed WAL fitted the retention, and a catch-up was faster.</summary>
    public bool NeedlessRebuild;

    /// <summary>Gap of the first replica to leave InSync when it was reachable again, in entries, or NaN.</summary>
    public double BacklogEntries;

    /// <summary>From reachable again to InSync for the first recovery, or NaN.</summary>
    public double RecoveryS;

    /// <summary>The part of <see cref="RecoveryS"/> spent in PromotionHold; NaN if that is.</summary>
    public double HoldS;

    /// <summary>The longest recovery of any replica, or NaN.</summary>
    public double WorstRecoveryS;

    /// <summary>The fastest first recovery with the WAL that this version keeps, or NaN. Another version can beat it.</summary>
    public double BestRecoveryS;

    /// <summary>Acknowledged entries missing at the end from the serving primary or, if none serves, from every disk.</summary>
    public double LostEntries;

    /// <summary>Entries that a later term excluded, but that the primary or an InSync replica has at the end.</summary>
    public double LeakedEntries;

    /// <summary>Nodes made primary in another's place.</summary>
    public int Promotions;

    /// <summary>Time without a serving primary.</summary>
    public double UnavailableS;

    /// <summary>Catch-up sessions begun.</summary>
    public int Catchups;

    /// <summary>Copies of the volume begun.</summary>
    public int Rebuilds;

    /// <summary>Catch-ups and rebuilds given up for a reason, not cut off by a fault.</summary>
    public int Aborts;

    /// <summary>Handshakes that reached the replica.</summary>
    public int Reconnects;

    /// <summary>Probes sent to an address at which the replica no longer listened.</summary>
    public double StaleAddressRetries;

    /// <summary>Events processed, faults included.</summary>
    public int Events;

    /// <summary>Replica-seconds in CatchingUp.</summary>
    public double CatchupTimeS;

    /// <summary>Replica-seconds in Rebuilding and CatchUpAfterRebuild.</summary>
    public double RebuildTimeS;

    /// <summary>Time in which the primary could not commit the offered writes. Slowed writes count by the share held back.</summary>
    public double BlockedS;

    /// <summary>Time in which acknowledged data was durable on fewer nodes than promised.</summary>
    public double ExposedS;

    /// <summary>Largest WAL retained, in bytes.</summary>
    public double WalPeakBytes;

    /// <summary>Integral over time of WAL kept for recovering replicas beyond what is always kept, in byte-seconds.</summary>
    public double WalPinnedByteS;

    /// <summary>Bytes moved by catch-ups and rebuilds.</summary>
    public double TransferredBytes;

    /// <summary>When the trial ended. Not a column; for traces and tests.</summary>
    public double EndS;

    /// <summary>Time without a serving primary, or with blocked writes.</summary>
    internal readonly double WithoutWritesS => UnavailableS + BlockedS;

    /// <summary>Whether the trial has promotions, lost or leaked entries, or unavailable time. Most sweeps have no such trial.</summary>
    internal readonly bool ShowsFailover
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Promotions != 0 || BitConverter.DoubleToInt64Bits(LostEntries + LeakedEntries + UnavailableS) != 0;
    }
}

/// <summary>How a trial ended.</summary>
public enum Ending : byte
{
    /// <summary>All faults over and every replica in sync.</summary>
    Completed,

    /// <summary>The trial reached its horizon first.</summary>
    Stalled,

    /// <summary>The trial reached its horizon with a replica still excluded.</summary>
    Degraded,

    /// <summary>A replica was given up after its last permitted rebuild.</summary>
    Failed,

    /// <summary>The trial reached its horizon without a primary that serves.</summary>
    Unavailable,

    /// <summary>The trial used up its events.</summary>
    EventBudget,
}

/// <summary>How the first replica that left InSync came back.</summary>
public enum RecoveryPath : byte
{
    /// <summary>No replica left InSync, or the first to leave had missed nothing.</summary>
    NoGap,

    /// <summary>By replaying WAL.</summary>
    Catchup,

    /// <summary>By copying the volume.</summary>
    Rebuild,

    /// <summary>A catch-up was tried first, then the volume was copied.</summary>
    CatchupThenRebuild,

    /// <summary>Neither was begun.</summary>
    None,
}
