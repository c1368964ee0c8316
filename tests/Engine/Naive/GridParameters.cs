namespace WalSweep.Tests.Engine.Naive;

/// <summary>A scenario's parameters in ticks and entries, and the rules of its version (docs/model.md §1, §5, §6).</summary>
internal sealed class GridParameters
{
    public GridParameters(in ScenarioParameters p, ProtocolVersion version, Grid grid)
    {
        double Entries(double bytes, string what) => grid.Divide(bytes, EntryBytes, what);
        Replicas = p.Replicas;
        Durability = p.Durability;
        Version = version;
        Latency = grid.Ticks(p.LatencyS, "latency");
        Fsync = grid.Ticks(p.FsyncS, "fsync");
        BarrierInterval = grid.Ticks(p.BarrierIntervalS, "barrier_interval");
        BarrierTimeout = grid.Ticks(p.BarrierTimeoutS, "barrier_timeout");
        RetentionTime = grid.Ticks(p.RetentionTimeS, "retention_time");
        ReservationTtl = ReservesFromTheBreak ? Grid.Never : grid.Ticks(p.ReservationTtlS, "reservation_ttl");
        RebuildReservationTtl = PacesByProgress ? Grid.Never : grid.Ticks(p.RebuildReservationTtlS, "rebuild_reservation_ttl");
        PromotionHold = grid.Ticks(p.PromotionHoldS, "promotion_hold");
        ReconnectInterval = grid.Ticks(p.ReconnectIntervalS, "reconnect_interval");
        ControlCycle = grid.Ticks(p.ControlCycleS, "control_cycle");
        ControlPhase = grid.Ticks(p.ControlPhaseS, "control_phase");
        HeartbeatDelay = grid.Ticks(p.HeartbeatDelayS, "heartbeat_delay");
        RegistrationDelay = grid.Ticks(p.RegistrationDelayS, "registration_delay");
        PlanDelay = grid.Ticks(p.PlanDelayS, "plan_delay");
        RebuildBackoff = grid.Ticks(p.RebuildBackoffS, "rebuild_backoff");
        LeaseTimeout = grid.Ticks(p.LeaseTimeoutS, "lease_timeout");
        RestartNotice = grid.Ticks(p.RestartNoticeS, "restart_notice");
        SyncInterval = grid.Ticks(p.SyncIntervalS, "sync_interval");
        Horizon = grid.Ticks(p.HorizonS, "horizon");
        MaxCatchupTicks = p.MaxCatchupTimeS / grid.DtS;

        EntryBytes = p.EntryBytes;
        StaleClientShare = p.StaleClientShare;
        MinWriteShare = p.MinWriteShare;
        RateEstimate = p.RateEstimate;
        ExtentFraction = p.ExtentFraction;
        WriteRate = grid.PerTick(p.WriteRatePerS, "write_rate");
        ProbeFromRate = grid.PerTick(p.ProbeFromRatePerS, "probe_from_rate");
        WalSlowRate = grid.PerTick(p.WalSlowRatePerS, "wal_slow_rate");
        CatchupRate = grid.PerTick(p.CatchupRatePerS, "catchup_rate");
        RebuildBytesPerTick = grid.PerTick(p.RebuildRateBytesPerS, "rebuild_rate");
        VolumeBytes = p.VolumeBytes;
        ChangedFraction = p.ChangedFraction;
        BarrierEntries = p.BarrierEntries;
        InflightEntries = p.InflightEntries;
        RebuildTailRolls = p.RebuildTail == RebuildTail.Rolling;
        StreamsBesideCopies = p.RebuildTail == RebuildTail.Streamed;
        MaxCatchupEntries = p.MaxCatchupEntries;
        SnapshotLag = Entries(p.SnapshotLagBytes, "snapshot_lag");
        Capacity = Entries(p.WalCapacityBytes, "wal_capacity");
        WalSlow = Entries(p.WalSlowBytes, "wal_slow_bytes");
        ReservationEntries = ReservesFromTheBreak ? double.PositiveInfinity : Entries(p.ReservationBytes, "reservation_bytes");
        RebuildReservationEntries =
            PacesByProgress ? double.PositiveInfinity : Entries(p.RebuildReservationBytes, "rebuild_reservation_bytes");
        CheckpointWindow = Entries(p.CheckpointWindowBytes, "checkpoint_window");
        Keep = Math.Max(CheckpointWindow, Entries(p.RetentionBytes, "retention_bytes"));
        AlwaysKept = Reserves ? Math.Min(Keep, Capacity) : CheckpointWindow;

        MaxRounds = p.MaxRounds;
        NoProgressRounds = p.NoProgressRounds;
        MaxSessions = p.MaxSessions;
        RebuildAttempts = p.RebuildAttempts;
        EventBudget = p.EventBudget;
        PromisedCopies = p.Durability switch
        {
            Durability.BestEffort => 1,
            Durability.SyncAll => p.Replicas + 1,
            _ => ((p.Replicas + 1) / 2) + 1,
        };
    }

    public int Replicas { get; }

    public Durability Durability { get; }

    public ProtocolVersion Version { get; }

    public bool IsV1 => Version == ProtocolVersion.V1;

    private bool IsV15 => Version == ProtocolVersion.V15;

    private bool FollowsV22 => Version.Name is "v2_2" or "v2_3";

    /// <summary>
    /// V2 to V2.3, or V2 with another rule in one place. A version that is none of those known here has to be added here first.
    /// </summary>
    private bool IsOfV2 => !IsV1 && !IsV15
        && (Version.Name is "v2" or "v2_1" or "v2_2" or "v2_3" or "v2_in_turn" or "v2_shared_control"
            || Version.Name.StartsWith("v2_no_", StringComparison.Ordinal)
            ? true
            : throw new InvalidOperationException(
                $"the naive simulator does not know {Version}; add it to tests/Engine/Naive/GridParameters.cs"));

    // The versions' rules, stated here without using their hooks. Each V2 rule is paired with what V1.5 does instead.
    public bool Reserves => IsOfV2 && Version.Name != "v2_no_reservation";

    public bool Holds => !IsV1 && !Reserves;

    public bool AsksOfSources => IsOfV2;

    /// <summary>A replay chases the head as long as copying the volume is not faster.</summary>
    public bool AsksWhetherToGoOn => Version.Name is "v2_1" || FollowsV22;

    public bool RecoversInTurn => Version.Name is "v2_1" or "v2_in_turn" || FollowsV22;

    /// <summary>Fewer writes are admitted so that a replay or a copy can end.</summary>
    public bool Paces => FollowsV22;

    /// <summary>Write limits follow from progress, and only the device limits a reservation.</summary>
    public bool PacesByProgress => Version.Name is "v2_3";

    /// <summary>WAL is reserved before a session begins, and only the device limits the reservation of a catch-up.</summary>
    public bool ReservesFromTheBreak => FollowsV22;

    public bool NeverGivesUp => FollowsV22;

    public bool ProbesWithoutControlPlane => FollowsV22;

    public bool ReplaysInRounds => IsOfV2 && !AsksWhetherToGoOn && Version.Name != "v2_no_convergence_budget";

    public bool Registers => IsOfV2 && Version.Name is not ("v2_no_explicit_reassignment" or "v2_shared_control");

    public bool RefreshesAddresses => !IsV1 && !Registers;

    public bool HoldsBeforePromotion => IsOfV2 && Version.Name != "v2_no_promotion_hold";

    public bool OrchestratesRebuilds => IsOfV2 && Version.Name != "v2_shared_control";

    public bool ChoosesByLineage => IsOfV2 && Version.Name != "v2_no_lineage_promotion";

    public bool ChoosesByEpoch => !IsV1 && !ChoosesByLineage;

    /// <summary>A primary stops by itself when its lease has run out.</summary>
    public bool FencesItself => IsOfV2;

    /// <summary>A primary that restarts in place waits for the control plane and starts a new epoch.</summary>
    public bool ResumesInNewEpoch => IsOfV2;

    /// <summary>A replica that comes back drops what its primary does not have.</summary>
    public bool Truncates => IsOfV2;

    /// <summary>A replica that comes back with entries of other epochs than its primary's must be rebuilt.</summary>
    public bool ComparesEpochs => IsV15;

    public long Latency { get; }

    public long Fsync { get; }

    public long RoundTrip => Latency + Fsync + Latency;

    public long BarrierInterval { get; }

    public long BarrierTimeout { get; }

    public long RetentionTime { get; }

    public long ReservationTtl { get; }

    public long RebuildReservationTtl { get; }

    public long PromotionHold { get; }

    public long ReconnectInterval { get; }

    public long ControlCycle { get; }

    public long ControlPhase { get; }

    public long HeartbeatDelay { get; }

    public long RegistrationDelay { get; }

    public long PlanDelay { get; }

    public long RebuildBackoff { get; }

    public long LeaseTimeout { get; }

    /// <summary>A process that was down for less has restarted without the control plane noticing.</summary>
    public long RestartNotice { get; }

    /// <summary>How often a live replica makes WAL durable; 0: all the time.</summary>
    public long SyncInterval { get; }

    /// <summary>Whether WAL is kept for live replicas until they make it durable.</summary>
    public bool KeepsUntilSynced => Holds && SyncInterval > 0;

    public long Horizon { get; }

    public double MaxCatchupTicks { get; }

    public double EntryBytes { get; }

    public double StaleClientShare { get; }

    public double MinWriteShare { get; }

    public double RateEstimate { get; }

    public double ExtentFraction { get; }

    /// <summary>Entries per tick that clients write before the first change.</summary>
    public double WriteRate { get; }

    /// <summary>Entries per tick that clients must offer for replicas to be probed.</summary>
    public double ProbeFromRate { get; }

    /// <summary>Entries per tick of a replica that replays alone, before the first change.</summary>
    public double CatchupRate { get; }

    public double RebuildBytesPerTick { get; }

    public double VolumeBytes { get; }

    /// <summary>Share of the missed entries that went to different blocks; infinite: every copy is of the whole volume.</summary>
    public double ChangedFraction { get; }

    public double BarrierEntries { get; }

    public double InflightEntries { get; }

    /// <summary>How far beyond a frozen commit the head may run.</summary>
    public double MostUncommitted => Math.Min(InflightEntries, Capacity);

    public double MaxCatchupEntries { get; }

    public double SnapshotLag { get; }

    public double Capacity { get; }

    /// <summary>Pinned WAL from which on writes are slowed down.</summary>
    public double WalSlow { get; }

    /// <summary>Entries per tick that are let through then.</summary>
    public double WalSlowRate { get; }

    public double ReservationEntries { get; }

    public double RebuildReservationEntries { get; }

    public double CheckpointWindow { get; }

    /// <summary>Whether the pin of a rebuild has a limit, where nothing is reserved.</summary>
    public bool RebuildTailRolls { get; }

    /// <summary>Whether live WAL flows to a replica while it is copied, so that none is kept for it.</summary>
    public bool StreamsBesideCopies { get; }

    /// <summary>"The window": how far back from the head history may be kept.</summary>
    public double Keep { get; }

    public double AlwaysKept { get; }

    public double MaxRounds { get; }

    public double NoProgressRounds { get; }

    public double MaxSessions { get; }

    public double RebuildAttempts { get; }

    public int EventBudget { get; }

    /// <summary>Copies the mode promises, the primary's among them.</summary>
    public int PromisedCopies { get; }

    /// <summary>One barrier, in entries, at an admitted rate in entries per tick.</summary>
    public double OneBarrier(double admitted) => Math.Max(BarrierEntries, admitted * RoundTrip);

    /// <summary>What is copied for a replica that has missed so many entries; infinitely many: nobody knows.</summary>
    public double BytesToCopy(double missedEntries) =>
        double.IsPositiveInfinity(ChangedFraction) ? VolumeBytes : Math.Min(VolumeBytes, ChangedFraction * missedEntries * EntryBytes);
}
