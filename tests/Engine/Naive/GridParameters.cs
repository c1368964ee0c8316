namespace WalSweep.Tests.Engine.Naive;

/// <summary>A scenario's parameters in ticks and entries, and the rules of its version (spec/model.md §1, §5, §6, §22).</summary>
internal sealed class GridParameters
{
    private const double _fixedRetentionBytes = 64 << 20;

    private readonly RuleSet _rules;

    public GridParameters(in ScenarioParameters p, ProtocolVersion version, Grid grid)
    {
        double Entries(double bytes, string what) => grid.Divide(bytes, EntryBytes, what);
        Replicas = p.Replicas;
        Durability = p.Durability;
        _rules = version.Rules ?? throw new ArgumentException($"{version} is no mix of rules", nameof(version));
        Latency = grid.Ticks(p.LatencyS, "latency");
        Fsync = grid.Ticks(p.FsyncS, "fsync");
        BarrierInterval = grid.Ticks(p.BarrierIntervalS, "barrier_interval");
        BarrierTimeout = grid.Ticks(p.BarrierTimeoutS, "barrier_timeout");
        RetentionTime = KeepsRetentionAlways ? Grid.Never : grid.Ticks(p.RetentionTimeS, "retention_time");
        ReservationTtl = ReservesFromTheBreak ? Grid.Never : grid.Ticks(p.ReservationTtlS, "reservation_ttl");
        RebuildReservationTtl = LimitsCopies ? grid.Ticks(p.RebuildReservationTtlS, "rebuild_reservation_ttl") : Grid.Never;
        PromotionHold = grid.Ticks(p.PromotionHoldS, "promotion_hold");
        ReconnectInterval = grid.Ticks(p.ReconnectIntervalS, "reconnect_interval");
        ControlCycle = grid.Ticks(p.ControlCycleS, "control_cycle");
        ControlPhase = grid.Ticks(p.ControlPhaseS, "control_phase");
        HeartbeatDelay = grid.Ticks(p.HeartbeatDelayS, "heartbeat_delay");
        RegistrationDelay = grid.Ticks(p.RegistrationDelayS, "registration_delay");
        PlanDelay = grid.Ticks(p.PlanDelayS, "plan_delay");
        RebuildBackoff = grid.Ticks(p.RebuildBackoffS, "rebuild_backoff");
        LeaseTimeout = grid.Ticks(p.LeaseTimeoutS, "lease_timeout");
        LeaseNeedsControlPlane = p.LeaseRenewal == LeaseRenewal.Required;
        RestartNotice = grid.Ticks(p.RestartNoticeS, "restart_notice");
        SyncInterval = grid.Ticks(p.SyncIntervalS, "sync_interval");
        HeartbeatInterval = LimitsLag ? grid.Ticks(p.HeartbeatIntervalS, "heartbeat_interval") : Grid.Never;
        Horizon = grid.Ticks(p.HorizonS, "horizon");
        MaxCatchupTicks = p.MaxCatchupTimeS / grid.DtS;

        EntryBytes = p.EntryBytes;
        StaleClientShare = p.StaleClientShare;
        MinWriteShare = p.MinWriteShare;
        RateEstimate = p.RateEstimate;
        BreakEvenFactor = p.BreakEvenFactor;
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
        RebuildTailRolls = !CopiesLive && p.RebuildTail == RebuildTail.Rolling;
        SharesLink = p.RebuildTail == RebuildTail.Shared;
        var streamsByDefault = p.RebuildTail == RebuildTail.Auto && _rules[Rule.RebuildGrant] is Behaviour.V2 or Behaviour.Streamed;
        StreamsBesideCopies = CopiesLive || SharesLink || streamsByDefault || p.RebuildTail == RebuildTail.Streamed;
        KeepsOldData = CopiesLive || p.RebuildTarget == RebuildTarget.Beside;
        IsUncorrected = p.IsUncorrected;
        MaxCatchupEntries = p.MaxCatchupEntries;
        SnapshotLag = Entries(p.SnapshotLagBytes, "snapshot_lag");
        Capacity = Entries(p.WalCapacityBytes, "wal_capacity");
        WalSlow = Entries(p.WalSlowBytes, "wal_slow_bytes");
        ReservationEntries = ReservesFromTheBreak ? double.PositiveInfinity : Entries(p.ReservationBytes, "reservation_bytes");
        RebuildReservationEntries =
            LimitsCopies ? Entries(p.RebuildReservationBytes, "rebuild_reservation_bytes") : double.PositiveInfinity;
        CheckpointWindow = Entries(p.CheckpointWindowBytes, "checkpoint_window");
        Keep = Math.Max(CheckpointWindow, Entries(ReservesToBreakEven ? _fixedRetentionBytes : p.RetentionBytes, "retention_bytes"));
        AlwaysKept = Reserves || KeepsRetentionAlways ? Math.Min(Keep, Capacity) : CheckpointWindow;

        LagLimitEntries = p.LagLimitEntries;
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

    // What the rules mean (§22), stated here without using their hooks.

    /// <summary>A replica that leaves InSync is Degraded, and sync_all does not wait for it.</summary>
    public bool Excludes => _rules[Rule.Lagging] == Behaviour.V1;

    public bool RebuildsForAnyGap => _rules[Rule.Recoverability] == Behaviour.V1;

    /// <summary>A gap must have its payloads, and fit a reservation.</summary>
    public bool ChecksSources => _rules[Rule.Recoverability] == Behaviour.V2;

    public bool Holds => _rules[Rule.Retention] == Behaviour.V15 || KeepsRetentionAlways;

    public bool KeepsRetentionAlways => _rules[Rule.Retention] == Behaviour.AlwaysKept;

    public bool Reserves => _rules[Rule.Retention] == Behaviour.V2 || ReservesFromTheBreak;

    /// <summary>WAL is reserved before a session begins, and only the device limits the reservation of a catch-up.</summary>
    public bool ReservesFromTheBreak => _rules[Rule.Retention] == Behaviour.V22 || ReservesWholeDevice;

    /// <summary>Only the device limits any reservation.</summary>
    public bool ReservesWholeDevice => _rules[Rule.Retention] is Behaviour.V23 or Behaviour.BreakEven;

    public bool ReservesToBreakEven => _rules[Rule.Retention] == Behaviour.BreakEven;

    /// <summary>Reservations outlast a promotion.</summary>
    public bool HandsOverReservations => ReservesToBreakEven && Truncates && FencesItself;

    public bool CopiesLive => _rules[Rule.RebuildGrant] == Behaviour.LiveCopy;

    /// <summary>The reservation of a copy has a size and a time.</summary>
    public bool LimitsCopies => Reserves && !ReservesWholeDevice;

    public bool RefusesCopies => _rules[Rule.RebuildGrant] is not (Behaviour.V1 or Behaviour.Streamed);

    public bool PacesCopiesByEstimate => _rules[Rule.RebuildGrant] == Behaviour.V22;

    public bool PacesCopiesByProgress => _rules[Rule.RebuildGrant] == Behaviour.V23;

    public bool NeverGivesUp => _rules[Rule.RebuildRetries] == Behaviour.V22;

    public bool RefreshesAddresses => _rules[Rule.Rejoin] == Behaviour.V15;

    public bool Registers => _rules[Rule.Rejoin] is Behaviour.V2 or Behaviour.V22;

    public bool ProbesWithoutControlPlane => _rules[Rule.Rejoin] == Behaviour.V22;

    public bool OrchestratesRebuilds => _rules[Rule.RebuildOrders] == Behaviour.V2;

    /// <summary>A primary that restarts in place waits for the control plane and starts a new epoch.</summary>
    public bool ResumesInNewEpoch => _rules[Rule.EpochOnRestart] == Behaviour.V2;

    public bool ResumesEmpty => _rules[Rule.EpochOnRestart] == Behaviour.EvenEmpty;

    /// <summary>An InSync replica goes on with a new primary, and nobody checks its log.</summary>
    public bool FollowsAnyPrimary => _rules[Rule.Truncation] == Behaviour.V1;

    /// <summary>A replica that comes back with entries of other epochs than its primary's must be rebuilt.</summary>
    public bool ComparesEpochs => _rules[Rule.Truncation] == Behaviour.V15;

    /// <summary>A replica that comes back drops what its primary does not have.</summary>
    public bool Truncates => _rules[Rule.Truncation] == Behaviour.V2;

    public bool ReplaysInRounds => _rules[Rule.Convergence] == Behaviour.V2;

    /// <summary>A replay chases the head as long as copying the volume is not faster.</summary>
    public bool AsksWhetherToGoOn => _rules[Rule.Convergence] == Behaviour.V21 || PacesReplays || ReplaysToBreakEven;

    /// <summary>Fewer writes are admitted so that a replay can end.</summary>
    public bool PacesReplays => _rules[Rule.Convergence] is Behaviour.V22 or Behaviour.V23;

    public bool ReplaysToBreakEven => _rules[Rule.Convergence] == Behaviour.BreakEven;

    public bool PacesReplaysByProgress => _rules[Rule.Convergence] == Behaviour.V23;

    public bool Paces => PacesReplays || PacesCopiesByEstimate || PacesCopiesByProgress;

    /// <summary>Replays and refused orders are asked again when replicas become needed, or cease to be.</summary>
    public bool WatchesForNeed => PacesReplaysByProgress || PacesCopiesByProgress;

    public bool RecoversInTurn => _rules[Rule.Turns] is Behaviour.V21 or Behaviour.V23;

    public bool ReplaysSmallestGapFirst => _rules[Rule.Turns] == Behaviour.V23;

    public bool HoldsBeforePromotion => _rules[Rule.PromotionHold] == Behaviour.V2;

    /// <summary>Replicas go on acknowledging to a stale primary.</summary>
    public bool FollowsStalePrimaries => _rules[Rule.Fencing] == Behaviour.V1;

    /// <summary>A primary stops by itself when its lease has run out.</summary>
    public bool FencesItself => _rules[Rule.Fencing] == Behaviour.V2;

    public bool ChoosesByEpoch => _rules[Rule.Promotion] == Behaviour.V15 || LimitsLag;

    public bool ChoosesByLineage => _rules[Rule.Promotion] is Behaviour.V2 or Behaviour.Established;

    public bool LimitsLag => _rules[Rule.Promotion] is Behaviour.LagLimit or Behaviour.LagAndEpoch;

    public bool DemandsLostEpoch => _rules[Rule.Promotion] == Behaviour.LagAndEpoch;

    /// <summary>A new epoch serves only once enough replicas have joined it.</summary>
    public bool EstablishesEpochs => _rules[Rule.Promotion] == Behaviour.Established && Durability != Durability.BestEffort;

    public double LagLimitEntries { get; }

    public long HeartbeatInterval { get; }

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

    /// <summary>From a verdict to the earliest order.</summary>
    public long OrderDelay => OrchestratesRebuilds ? PlanDelay : 0;

    public long RebuildBackoff { get; }

    public long LeaseTimeout { get; }

    public bool LeaseNeedsControlPlane { get; }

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

    public double BreakEvenFactor { get; }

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

    public bool KeepsOldData { get; }

    /// <summary>Whether the WAL in flight may exceed the device.</summary>
    public bool IsUncorrected { get; }

    /// <summary>Whether live WAL flows to a replica while it is copied, so that none is kept for it.</summary>
    public bool StreamsBesideCopies { get; }

    public bool SharesLink { get; }

    /// <summary>The bytes per tick that live writes at this rate take from each copy.</summary>
    public double LinkBytesOf(double writeRate) => SharesLink ? writeRate * EntryBytes : 0;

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
