using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>A kind of event. Simultaneous events of one node and class happen in this order (spec/model.md §2).</summary>
public enum EventKind : byte
{
    /// <summary>Nothing.</summary>
    None,

    /// <summary>The next entry of the timeline.</summary>
    Fault,

    /// <summary>The head has reached its limit past the committed LSN.</summary>
    HeadBlocked,

    /// <summary>The WAL device has filled up, or another pin has become the lowest while it is full.</summary>
    WalFull,

    /// <summary>The replica has answered a probe.</summary>
    HandshakeDone,

    /// <summary>The replay has reached its target.</summary>
    TargetReached,

    /// <summary>The volume is copied.</summary>
    CopyDone,

    /// <summary>The final barrier came back, or its time is up.</summary>
    BarrierDone,

    /// <summary>A pin or reservation has reached its size limit.</summary>
    PinLimit,

    /// <summary>WAL that is being replayed is no longer kept.</summary>
    HistoryLost,

    /// <summary>PromotionHold is over.</summary>
    HoldOver,

    /// <summary>An acknowledgement is overdue.</summary>
    AcknowledgementOverdue,

    /// <summary>A pin or reservation has expired.</summary>
    Expiry,

    /// <summary>A probe of a lagging replica.</summary>
    Probe,

    /// <summary>The control plane hands out a new address.</summary>
    AddressRefresh,

    /// <summary>A restarted process registers.</summary>
    Registration,

    /// <summary>A rebuild is ordered.</summary>
    RebuildOrder,

    /// <summary>The lease of a primary that fences itself has run out.</summary>
    Fence,

    /// <summary>A primary that restarted in place has its new epoch.</summary>
    Resume,

    /// <summary>The control plane looks for another primary.</summary>
    Failover,

    /// <summary>A live replica applies entries more slowly than they arrive.</summary>
    TooSlow,

    /// <summary>A replica in sync makes durable what it has received (V1.5, with a sync interval).</summary>
    Synced,

    /// <summary>The kept WAL has crossed the mark for slowing writes, in either direction.</summary>
    WalSlow,

    /// <summary>Replays or copies have gone on for long enough that their true rate replaces a wrong estimate.</summary>
    RateLearned,

    /// <summary>The writes that wait for their acknowledgements fill the WAL device, so the head stops.</summary>
    InFlightFull,

    /// <summary>Those writes are acknowledged, so the head moves again.</summary>
    InFlightDrained,
}

/// <summary>
/// The order of simultaneous events: faults, volume events, data events (a position reaches something), timers. Within a class they go by
/// node, then by kind.
/// </summary>
internal static class EventOrder
{
    private const int _volumeClass = 1 << 16;
    private const int _dataClass = 2 << 16;
    private const int _timerClass = 3 << 16;

    /// <summary>A byte for each <see cref="SessionStage"/>: the event that ends it.</summary>
    private const long _endOfStage = ((long)EventKind.HandshakeDone << (8 * (int)SessionStage.Handshake))
        | ((long)EventKind.TargetReached << (8 * (int)SessionStage.Chase))
        | ((long)EventKind.TargetReached << (8 * (int)SessionStage.Round))
        | ((long)EventKind.CopyDone << (8 * (int)SessionStage.Copy))
        | ((long)EventKind.BarrierDone << (8 * (int)SessionStage.FinalBarrier));

    /// <summary>Faults rank first.</summary>
    public const int Fault = (int)EventKind.Fault;

    public static int VolumeRank(EventKind kind) => _volumeClass | (int)kind;

    public static int DataRank(EventKind kind, int node) => _dataClass | (node << 8) | (int)kind;

    public static int TimerRank(EventKind kind, int node) => _timerClass | (node << 8) | (int)kind;

    /// <summary>The rank of the event that ends a stage.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int RankOfEnd(SessionStage stage, int node) => _dataClass | (node << 8) | (byte)(_endOfStage >> (8 * (int)stage));

    public static EventKind KindOf(int rank) => (EventKind)(rank & 0xff);

    /// <summary>False for faults and volume events.</summary>
    public static bool IsOfNode(int rank) => rank >= _dataClass;

    public static int NodeOf(int rank) => (rank >> 8) & 0xff;
}
