using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace WalSweep.Engine;

/// <summary>
/// All that a trial needs besides its timeline: the scenario's numbers, and what changes. A worker owns it and reuses
/// it from trial to trial; <see cref="Simulator{TRules, TScope, TObserver}"/> resets what it uses. Times are in seconds,
/// positions in entries.
/// </summary>
public partial struct TrialState
{
    /// <summary>Replicas of the volume.</summary>
    public int ReplicaCount { get; internal set; }

    /// <summary>The time of the last event, in seconds.</summary>
    public double NowS { get; internal set; }

    /// <summary>The head's position now.</summary>
    public double HeadEntries { get; internal set; }

    // What must be updated after the present event. In DirtyNodes, bit i is node i. These have no owner, because any rule can move a
    // deadline. Only the event loop clears them. Setting one needlessly rounds due times anew, and so changes released rows.
    internal int DirtyNodes;
    internal bool VolumeDirty;
    internal bool CommitDirty;

    // Hot fields come early: instructions that address the first 128 bytes are shorter. HeadMotion is a copy of the last motion in Head.
    internal bool Full;
    internal Motion HeadMotion;
    internal double OfferedPerS;
    internal double AlwaysKept;
    internal double VolumeAtS;
    internal double NextFaultS;

    // These three own their fields, and keep their own invariants.
    internal CommitPoint Commit;
    internal KeptWal Wal;
    internal PrimaryRole Role;

    internal int NextFault;
    internal Slots<DueTimes, Due> DueTimes;
    internal bool ControlPlaneDown;
    internal double ControlPlaneSinceS;

    // The primary and its term. Nodes keep their numbers when another becomes primary, so ties and traces
    // need no translation. In StaleNodes, bit i says that node i is a stale primary.
    internal int Primary;

    // The first node to scan for replicas: 1 while node 0 is the primary, as it stays in most trials.
    internal int FirstNode;

    // Whether all replicas but the first stay in sync. If so, their slots in Replicas are not filled.
    internal bool TracksOnlyFirstReplica;

    // Whether a lease has been lost or a second term has begun. Until then, a trial skips the failover code.
    internal bool ContactMatters;

    // The primary's next event. It replaces the volume's if it is earlier.
    internal double PrimaryAtS;
    internal int PrimaryRank;
    internal double ClientsPerS;
    internal int TermCount;
    internal int Epoch;
    internal int StaleNodes;
    internal double StaleFraction;

    // Payloads outside the WAL, and the base for rebuilds.
    internal double PayloadMarkLsn;
    internal bool BaseNewer;
    internal bool HasRefusedRebuild;

    // Whether a primary has begun to serve beside a stale one.
    internal bool HadTwoPrimaries;

    // The WAL device, and the next event of the volume.
    internal bool Slowed;
    internal int FullHolder;
    internal double NextSyncS;
    internal int VolumeRank;

    // The replicas whose sessions have asked for a limit on writes: bit i is node i. And the head's rate without those limits.
    internal int PacingNodes;
    internal double UnpacedPerS;

    // How many replicas are in which condition.
    internal int InSync;
    internal int LiveInSync;
    internal int Live;
    internal int FailedReplicas;
    internal int Replaying;
    internal int Copying;

    // Only a spike can make the acknowledgement of a live replica overdue. Until one has, nobody needs to look for such replicas.
    internal bool HadSlowSpike;

    // For protocols that watch for need: whether replicas that are out of sync are needed, and whether this event refused a rebuild.
    internal bool AbsentAreNeeded;
    internal bool HasJustRefused;

    // Whether the trial began with wrong estimates, the replay rate that hooks see as a multiple of the true one, and when the next
    // true rate becomes known. WatchedWork is the work for which that time was found, or −1 after a rate was learned.
    internal bool Estimates;
    internal int WatchedWork;
    internal double ReplayEstimate;
    internal double RateKnownAtS;

    // The record of the trial.
    internal ulong CausesSeen;
    internal int FirstReplica;
    internal double FirstStreamEndedS;
    internal bool FirstIsOver;
    internal bool FirstCaughtUp;
    internal bool FirstRebuilt;
    internal bool FirstHasRebuildCause;
    internal Cause FirstRebuildCause;
    internal bool NeedlessIfRebuilt;

    // The protocol's answers, if it is a mix of rules.
    internal MixedRules Mix;

    // The scenario's numbers, and what follows from them alone.
    internal ScenarioParameters Parameters;
    internal double KeepEntries;
    internal double CapacityEntries;
    internal double UncommittedEntries;
    internal double ReservationEntries;
    internal double RebuildReservationEntries;
    internal double SnapshotLagEntries;
    internal double RoundTripS;
    internal int PromisedCopies;
    internal double HighestCatchupPerS;

    // Beyond 2 kB the runtime checks a reference before each access, so what is large comes last.
    internal Outcome Outcome;
    internal BestRecovery Best;
    internal Slots<Replicas, Replica> Replicas;
    internal HeadHistory Head;
    internal Slots<Terms, Term> Terms;
    internal Slots<LogContents, LogContent> Contents;
    internal Slots<StalePrimaries, StalePrimary> Stale;
    internal OldDataByNode OldData;

    // Only observers need this, so it comes after the rest.
    internal double WatchedCommitted;

    // Not needed in narrow scopes.
    internal double HighestRebuildBytesPerS;
    internal double SharedBytesPerS;
    internal SharedCopies SharedCopies;
    internal InFlight InFlight;
    internal Due OtherVolumeDue; // While InFlight is watched: the next event of the volume that is not its own.
    internal double HeartbeatLsn; // NaN unless the promotion rule reads it.
    internal double PauseS;
    internal bool IsPaused;
    internal bool AwaitsFault;
    internal bool HasSearchScope;
    internal bool HoldsCopies; // Only in a PausingTrial: no rebuild is ordered while it is set.

    // Set only with wrong estimates. Believed is a copy of the parameters, with the rates that hooks see.
    internal double CopyEstimate;
    internal double ReplayKnownAtS;
    internal double CopyKnownAtS;
    internal ScenarioParameters Believed;

    /// <summary>
    /// The head's position at a time up to now. Its rate seldom changes within a round trip, so the history is seldom needed.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal readonly double HeadAt(double timeS) => timeS >= HeadMotion.SinceS ? HeadMotion.At(timeS) : Head.At(timeS);

    /// <summary>When the next event other than a fault is due; +∞ if there is none.</summary>
    internal readonly double NextEventS => Branchless.Min(VolumeAtS, NextOfNodesS);

    /// <summary>The same for the events of replicas alone.</summary>
    internal readonly double NextOfNodesS
    {
        get
        {
            var atS = double.PositiveInfinity;
            for (var node = 0; node <= (TracksOnlyFirstReplica ? 1 : ReplicaCount); node++)
            {
                atS = Branchless.Min(atS, DueTimes[node].AtS);
            }

            return atS;
        }
    }

    /// <summary>The tail now: entries after this position are kept.</summary>
    public readonly double TailEntries => Wal.TailIn<FullScope>(in this);

    /// <summary>The committed LSN after the present event; kept up to date only with an observer.</summary>
    public readonly double WatchedCommittedLsn => WatchedCommitted;

    /// <summary>Whether commits go on; otherwise the committed LSN stands still.</summary>
    public readonly bool IsCommitting => Commit.Advances;

    /// <summary>How many entries behind the head are always kept.</summary>
    public readonly double WindowEntries => AlwaysKept;

    /// <summary>Rate at which clients want to write now, in entries per second.</summary>
    public readonly double OfferedRatePerS => OfferedPerS;

    /// <summary>Rate at which the head moves now, in entries per second.</summary>
    public readonly double AdmittedPerS => HeadMotion.RatePerS;

    /// <summary>Whether writes wait because the durability mode cannot be met.</summary>
    public readonly bool IsBlocked => Commit.BlocksWrites;

    /// <summary>Whether writes are throttled because the WAL device is full.</summary>
    public readonly bool IsFull => Full;

    /// <summary>Whether the protocol admits fewer writes than it could, so that a replica can recover.</summary>
    public readonly bool IsPaced => PacingNodes != 0 && !Full && HeadMotion.RatePerS < UnpacedPerS;

    /// <summary>The node that is primary.</summary>
    public readonly int PrimaryNode => Primary;

    /// <summary>Whether the primary takes writes.</summary>
    public readonly bool IsServing => Role.Serves;

    /// <summary>The epoch of the primary; 0 at the start.</summary>
    public readonly int PrimaryEpoch => Epoch;

    /// <summary>The outcome so far, or in the end.</summary>
    [UnscopedRef]
    public readonly ref readonly Outcome Result => ref Outcome;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void Begin(in ScenarioParameters parameters)
    {
        Parameters = parameters;
        ReplicaCount = parameters.Replicas;
        var keepBytes = Branchless.Max(parameters.CheckpointWindowBytes, parameters.RetentionBytes);
        (KeepEntries, CapacityEntries) = DivideBoth(keepBytes, parameters.WalCapacityBytes, parameters.EntryBytes);
        UncommittedEntries = Branchless.Min(parameters.InflightEntries, CapacityEntries);
        (ReservationEntries, RebuildReservationEntries) =
            DivideBoth(parameters.ReservationBytes, parameters.RebuildReservationBytes, parameters.EntryBytes);
        SnapshotLagEntries = parameters.SnapshotLagBytes / parameters.EntryBytes;
        RoundTripS = ScenarioParameters.RoundTripS(parameters.LatencyS, parameters.FsyncS);
        PromisedCopies = parameters.Durability switch
        {
            Durability.BestEffort => 1,
            Durability.SyncQuorum => ((ReplicaCount + 1) / 2) + 1,
            _ => ReplicaCount + 1,
        };
    }

    /// <summary>Two divisions in the time of one, with the same bits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static (double, double) DivideBoth(double one, double other, double divisor)
    {
        var quotients = Vector128.Create(one, other) / divisor;
        return (quotients[0], quotients[1]);
    }

    /// <summary>A node by its number, 0..R.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The volume has no such node.</exception>
    [UnscopedRef]
    public readonly ref readonly Replica ReplicaOf(int node)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(node);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(node, ReplicaCount);
        return ref TracksOnlyFirstReplica && node > 1 ? ref Replica.AlwaysInSync : ref Replicas[node];
    }
}

internal struct Due(double atS, int rank)
{
    /// <summary>+∞ if nothing is due.</summary>
    public double AtS = atS;

    /// <summary>The event's kind and node, which also break ties (<see cref="EventOrder"/>).</summary>
    public int Rank = rank;

    public static Due Never => new(double.PositiveInfinity, 0);

    /// <summary>On a tie, the lower rank wins.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Due Earlier(Due one, Due other) => other.AtS <= one.AtS && (other.AtS < one.AtS || other.Rank < one.Rank) ? other : one;

    /// <summary>The same for all nodes. It has no branches, which the CPU could not predict.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Due Earliest(ReadOnlySpan<Due> nodes)
    {
        var atS = Branchless.Min(Branchless.Min(nodes[0].AtS, nodes[1].AtS), Branchless.Min(nodes[2].AtS, nodes[3].AtS));
        atS = Branchless.Min(atS, nodes[4].AtS);
        var rank = Vector128.Min(nodes[0].RankIfAt(atS), nodes[1].RankIfAt(atS));
        rank = Vector128.Min(rank, Vector128.Min(nodes[2].RankIfAt(atS), nodes[3].RankIfAt(atS)));
        rank = Vector128.Min(rank, nodes[4].RankIfAt(atS));
        return new(atS, (int)rank.ToScalar());
    }

    /// <summary>In the first lane: the rank, or the largest number if this is due later.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly Vector128<uint> RankIfAt(double timeS)
    {
        var isLater = Vector128.LessThan(Vector128.CreateScalarUnsafe(timeS), Vector128.CreateScalarUnsafe(AtS));
        return Vector128.CreateScalarUnsafe((uint)Rank) | isLater.AsUInt32();
    }
}

/// <summary>The next event, by node.</summary>
[InlineArray(ScenarioParameters.MaxReplicas + 1)]
internal struct DueTimes
{
    private Due _first;
}
