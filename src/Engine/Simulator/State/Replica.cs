using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// What the simulator keeps about one node as a replica of the primary. Times are in seconds, positions in entries.
/// "Never" and "not yet" are +∞, "unknown" is NaN.
/// </summary>
public struct Replica
{
    internal static readonly Replica AlwaysInSync = InSyncAtStart();

    /// <summary>The primary's view of it.</summary>
    public ReplicaState State { get; internal set; }

    /// <summary>The stage of its recovery session.</summary>
    public SessionStage Stage { get; internal set; }

    /// <summary>Whether WAL is kept for it.</summary>
    public bool Pinned { get; internal set; }

    // Hot fields come first: instructions that address the first 128 bytes are shorter.
    internal bool Live;
    internal bool Known;
    internal Hindrances Hindered;
    internal Motion Position;
    internal double StateSinceS;
    internal double PinExpiresS;

    // Deadlines. WaitEndsS ends a handshake or final barrier. Interrupt is the first limit or timer that would cut the current stage short.
    // Both are meaningless outside such a stage.
    internal double WaitEndsS;
    internal double HoldOverAtS;
    internal double OverdueAtS;
    internal Due Interrupt;

    // The node itself.
    internal double PresentSinceS;
    internal double ReachableSinceS;
    internal double SpikeStartS;
    internal double SpikeEndS;
    internal double ExtraS;
    internal double AppliesPerS;

    // Its address and registration.
    internal double ProcessDownSinceS;
    internal bool RestartUnnoticed;
    internal RejoinRoute Route;
    internal double RegisteredAtS;
    internal double StaleSinceS;
    internal double StaleRetries;

    // Its data. A node is blank from the loss of its disk until it is live again.
    internal bool DiskValid;
    internal bool Blank;
    internal bool KeptOldData; // Meaningless outside a rebuild.
    internal double AcknowledgedLsn;
    internal double PossiblyCommittedLsn;
    internal double BaseLsn;
    internal Stretch Hollow;
    internal int Epoch;
    internal double BrokenAtS;
    internal double StreamEndedS;
    internal double MissesFromLsn;
    internal bool AwaitsSend;
    internal bool SecondWayDecides;

    // The episode: from leaving InSync until InSync again.
    internal double AnchorS;
    internal double ReachableAgainS;
    internal double GapWhenReachable;
    internal double AdmittedWhenReachable;
    internal double CatchupWhenReachable;
    internal double PayloadMarkWhenReachable;
    internal double HoldSinceS;
    internal int Sessions;
    internal int Attempts;
    internal double SessionEndedS;

    // The session.
    internal double SessionSinceS;
    internal double SessionStart;
    internal double Target;
    internal double RoundEntries;
    internal int Rounds;
    internal int FruitlessRounds;
    internal Motion Copied;
    internal bool BarrierFails;
    internal bool CopiesNewerBase;
    internal bool AskedCanCopy;
    internal bool AskedIsNeeded;
    internal bool AskedCommitting;
    internal double CopyBytes;
    internal double HollowSinceLsn;

    // The rates when hook 2 was last asked, for protocols that are asked again at every rate change.
    internal double AskedHeadPerS;
    internal double AskedReplayPerS;

    // How much longer its replay may stall before the reservation expires, and the rebuild order it waits for.
    internal double StallsLeftS;
    internal double NotBeforeS;
    internal double RefusedAtS;

    // How far it may fall behind without a session before its reservation ends, and the limit on writes that its session asked for.
    internal double AwayLimitEntries;
    internal double WriteLimitPerS;

    // Under the break-even rules: the lag at which its reservation ends, and when its replay gives way to a copy.
    internal double WorthKeepingEntries;
    internal double GivesUpAtS;

    // During a copy that is paced by progress: the position of the head at which its budget is used up. Otherwise +∞.
    internal double BudgetEndsLsn;

    /// <summary>Whether the primary streams to it and nothing has broken the session.</summary>
    public readonly bool IsLive => Live;

    /// <summary>Its position: what is durable on it. Meaningless while it is live.</summary>
    public readonly double PositionAt(double timeS) => Position.At(timeS);

    /// <summary>How fast that position moves, in entries per second; meaningless while it is live.</summary>
    public readonly double PositionRatePerS => Position.RatePerS;

    internal readonly bool Present =>
        (Hindered & (Hindrances.ProcessDown | Hindrances.LinkDown | Hindrances.PrimaryGone | Hindrances.Replaced)) == 0;

    internal readonly bool Reachable => (Hindered & ~Hindrances.Isolated) == 0;

    /// <summary>Whether the control plane hears it.</summary>
    internal readonly bool Heard => (Hindered & (Hindrances.ProcessDown | Hindrances.LinkDown | Hindrances.Isolated)) == 0;

    /// <summary>Whether some of its entries have lost their payloads.</summary>
    internal readonly bool IsHollow => Hollow.LastLsn > Hollow.AfterLsn;

    /// <summary>The last entry before the first hollow one, including the current session's; +∞ if none is hollow.</summary>
    internal readonly double WholeUpToLsn => Branchless.Min(IsHollow ? Hollow.AfterLsn : double.PositiveInfinity, HollowSinceLsn);

    internal readonly bool ExpectsOverdue => OverdueAtS < double.PositiveInfinity;

    /// <summary>Whether a replay, a copy or a final barrier is under way. A handshake comes before the session.</summary>
    internal readonly bool HasSession => Stage > SessionStage.Handshake;

    internal readonly bool IsRebuild
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => State is ReplicaState.Rebuilding or ReplicaState.CatchUpAfterRebuild;
    }

    /// <summary>The extra one-way latency of a message. The time must not be before the last spike's start.</summary>
    internal readonly double ExtraAtS(double timeS) => timeS >= SpikeStartS && timeS < SpikeEndS ? ExtraS : 0;

    /// <summary>
    /// The time up to which everything sent has arrived by <paramref name="timeS"/>. A spike delays what is sent during
    /// it, and messages do not overtake each other.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal readonly double SentByS(double timeS, double latencyS)
    {
        if (timeS < SpikeStartS + latencyS || timeS >= SpikeEndS + latencyS + ExtraS)
        {
            return timeS - latencyS;
        }

        return timeS < SpikeStartS + latencyS + ExtraS ? SpikeStartS : timeS - latencyS - ExtraS;
    }

    /// <summary>When everything sent up to a time has arrived: the inverse of <see cref="SentByS"/>.</summary>
    internal readonly double ArrivalS(double sentS, double latencyS) =>
        latencyS + (sentS <= SpikeStartS ? sentS : Branchless.Max(sentS, Branchless.Min(sentS, SpikeEndS) + ExtraS));

    internal readonly bool Is(Hindrances hindrance) => (Hindered & hindrance) != 0;

    internal void Set(Hindrances hindrance, bool on) => Hindered = on ? Hindered | hindrance : Hindered & ~hindrance;

    /// <summary>Resets it to a replica that has always been in sync.</summary>
    internal void Begin() => this = AlwaysInSync;

    private static Replica InSyncAtStart() => new()
    {
        Known = true,
        Live = true,
        DiskValid = true,
        PresentSinceS = double.NegativeInfinity,
        ReachableSinceS = double.NegativeInfinity,
        RegisteredAtS = double.NegativeInfinity,
        SessionEndedS = double.NegativeInfinity,
        BaseLsn = double.NegativeInfinity,
        MissesFromLsn = double.NegativeInfinity,
        SpikeStartS = double.PositiveInfinity,
        SpikeEndS = double.PositiveInfinity,
        AppliesPerS = double.PositiveInfinity,
        ReachableAgainS = double.NaN,
        StaleSinceS = double.NaN,
        RefusedAtS = double.NaN,
        HollowSinceLsn = double.PositiveInfinity,
        PinExpiresS = double.PositiveInfinity,
        HoldOverAtS = double.PositiveInfinity,
        OverdueAtS = double.PositiveInfinity,
    };

    /// <summary>Sets up the initial primary. Most trials never use it as a replica, so only a primary's fields are set.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void BeginAsPrimary()
    {
        State = ReplicaState.Primary;
        Stage = SessionStage.None;
        Live = Pinned = SecondWayDecides = Blank = false;
        DiskValid = true;
        Hindered = Hindrances.PrimaryGone;
        Hollow = default;
        BaseLsn = double.NegativeInfinity;
        SpikeStartS = SpikeEndS = AppliesPerS = double.PositiveInfinity;
    }

    /// <summary>Sets the replica fields of the initial primary once it is replaced, and keeps its node state.</summary>
    internal void BeginReplaced()
    {
        var was = this;
        Begin();
        State = ReplicaState.Primary;
        Live = false;
        Hindered = was.Hindered;
        Blank = was.Blank;
        Position = was.Position;
        ExtraS = was.ExtraS;
        SpikeStartS = was.SpikeStartS;
        SpikeEndS = was.SpikeEndS;
        AppliesPerS = was.AppliesPerS;
        ProcessDownSinceS = was.ProcessDownSinceS;
    }
}

/// <summary>What the primary and a replica that is not in sync are doing.</summary>
public enum SessionStage : byte
{
    /// <summary>Nothing.</summary>
    None,

    /// <summary>A probe is on its way.</summary>
    Handshake,

    /// <summary>A replay that chases the moving head.</summary>
    Chase,

    /// <summary>A replay up to a frozen target.</summary>
    Round,

    /// <summary>A copy of the volume.</summary>
    Copy,

    /// <summary>The last round trip before the replica is live.</summary>
    FinalBarrier,
}

/// <summary>What keeps a node from being reached.</summary>
[Flags]
internal enum Hindrances : byte
{
    None = 0,

    ProcessDown = 1,

    LinkDown = 2,

    /// <summary>There is no primary that could reach it.</summary>
    PrimaryGone = 4,

    /// <summary>It was primary, was replaced, and has not been told.</summary>
    Replaced = 8,

    /// <summary>A latency spike makes every answer late.</summary>
    Slow = 16,

    /// <summary>The control plane does not hear it; other nodes do.</summary>
    Isolated = 32,
}

/// <summary>
/// The nodes of a volume, by number. The primary's slot is not used as a replica, and the last slot is <see cref="Commit"/>.
/// </summary>
[InlineArray(ScenarioParameters.MaxReplicas + 2)]
internal struct Replicas
{
    /// <summary>
    /// The number of a pseudo-replica. While commits are stalled it stays at the committed LSN, and its pin keeps the WAL that no other
    /// node may have.
    /// </summary>
    internal const int Commit = ScenarioParameters.MaxReplicas + 1;

    private Replica _first;
}
