namespace WalSweep.Tests.Engine;

/// <summary>Breaks each validation rule on its own and checks that one error names it. In the patterns, … stands for any text.</summary>
public class ScenarioRulesTests
{
    private const string RoundTrip = "barrier_timeout…round trip…";
    private const string Inflight = "inflight_entries…2·w·(2·latency + fsync)…";
    private const string Quiet = "…overlap…";

    private static readonly (string Rule, Breach Break)[] _parameterBreaches =
    [
        ("replicas…1 to 4", (ref p) => p.Replicas = 0),
        ("replicas…1 to 4", (ref p) => p.Replicas = 5),
        ("entry_bytes…positive…", (ref p) => p.EntryBytes = 0),
        ("entry_bytes…positive…", (ref p) => p.EntryBytes = double.PositiveInfinity),
        ("write_rate must be finite and 0 or more", (ref p) => p.WriteRatePerS = -1),
        ("catchup_rate…positive…", (ref p) => p.CatchupRatePerS = 0),
        ("catchup_rate…positive…", (ref p) => p.CatchupRatePerS = double.PositiveInfinity),
        ("latency must be positive and finite", (ref p) => p.LatencyS = 0),
        ("fsync must be finite and 0 or more", (ref p) => p.FsyncS = -1e-6),
        (RoundTrip, (ref p) => p.BarrierTimeoutS = (2 * p.LatencyS) + p.FsyncS),
        ("barrier_interval…positive…", (ref p) => p.BarrierIntervalS = 0),
        ("barrier_interval…positive…", (ref p) => p.BarrierIntervalS = double.NaN),
        ("barrier_entries…at least 1", (ref p) => p.BarrierEntries = 0.5),
        ("checkpoint_window…positive…", (ref p) => p.CheckpointWindowBytes = p.SnapshotLagBytes = 0),
        ("snapshot_lag…checkpoint_window…", (ref p) => p.SnapshotLagBytes = p.CheckpointWindowBytes + 1),
        ("snapshot_lag must be finite and 0 or more", (ref p) => p.SnapshotLagBytes = -1),
        ("wal_capacity_bytes…checkpoint_window", (ref p) => p.WalCapacityBytes = p.CheckpointWindowBytes - 1),
        ("retention_bytes must be positive and finite", (ref p) => p.RetentionBytes = 0),
        ("retention_time must be positive", (ref p) => p.RetentionTimeS = 0),
        ("retention_bytes must be positive and finite", (ref p) => p.RetentionBytes = double.PositiveInfinity),
        ("wal_capacity_bytes must be positive and finite", (ref p) => p.WalCapacityBytes = double.PositiveInfinity),
        ("reservation_ttl must be positive", (ref p) => p.ReservationTtlS = 0),
        ("reservation_bytes must be 0 or more", (ref p) => p.ReservationBytes = -1),
        ("rebuild_reservation_ttl must be positive", (ref p) => p.RebuildReservationTtlS = 0),
        ("rebuild_reservation_bytes must be 0 or more", (ref p) => p.RebuildReservationBytes = -1),
        ("max_rounds must be at least 1", (ref p) => p.MaxRounds = 0),
        ("no_progress_rounds must be at least 1", (ref p) => p.NoProgressRounds = 0),
        ("max_sessions must be at least 1", (ref p) => p.MaxSessions = 0),
        ("max_catchup_entries must be positive", (ref p) => p.MaxCatchupEntries = 0),
        ("max_catchup_time must be positive", (ref p) => p.MaxCatchupTimeS = 0),
        ("promotion_hold must be 0 or more", (ref p) => p.PromotionHoldS = -1),
        ("reconnect_interval must be positive", (ref p) => p.ReconnectIntervalS = 0),
        ("control_cycle must be positive", (ref p) => p.ControlCycleS = 0),
        ("control_phase must be finite and 0 or more", (ref p) => p.ControlPhaseS = -1),
        ("control_phase must be finite and 0 or more", (ref p) => p.ControlPhaseS = double.PositiveInfinity),
        ("heartbeat_delay must be 0 or more", (ref p) => p.HeartbeatDelayS = -1),
        ("registration_delay must be 0 or more", (ref p) => p.RegistrationDelayS = -1),
        ("plan_delay must be 0 or more", (ref p) => p.PlanDelayS = -1),
        ("volume_bytes must be positive", (ref p) => p.VolumeBytes = 0),
        ("rebuild_rate must be positive", (ref p) => p.RebuildRateBytesPerS = 0),
        ("rebuild_attempts must be at least 1", (ref p) => p.RebuildAttempts = 0),
        ("rebuild_backoff must be positive", (ref p) => p.RebuildBackoffS = 0),
        ("lease_timeout…positive…", (ref p) => p.LeaseTimeoutS = 0),
        ("stale_client_share must be 0 to 1", (ref p) => p.StaleClientShare = 1.1),
        ("extent_fraction must be 0 to 1", (ref p) => p.ExtentFraction = -0.1),
        ("horizon…positive…finite", (ref p) => p.HorizonS = 0),
        ("horizon…positive…finite", (ref p) => p.HorizonS = double.PositiveInfinity),
        ("event_budget…at least 1", (ref p) => p.EventBudget = 0),
        (Inflight, (ref p) => p.InflightEntries = 4),
        ("durability…best_effort, sync_quorum or sync_all", (ref p) => p.Durability = (Durability)3),
        ("rebuild_tail…held, rolling, streamed, shared or auto", (ref p) => p.RebuildTail = (RebuildTail)(-1)),
        ("lease_renewal…required or assumed", (ref p) => p.LeaseRenewal = (LeaseRenewal)(-1)),
        ("rebuild_target…in_place or beside", (ref p) => p.RebuildTarget = (RebuildTarget)(-1)),
        ("changed_fraction must be 0 or more", (ref p) => p.ChangedFraction = double.NaN),
        ("restart_notice must be 0 or more", (ref p) => p.RestartNoticeS = -1),
        ("probe_from_rate must be 0 or more", (ref p) => p.ProbeFromRatePerS = double.NaN),
    ];

    private static readonly (string Rule, Fault[] Timeline)[] _timelineBreaches =
    [
        ("fault 2 (LinkUp at 1 s): …order…",
            [new(2, FaultKind.LinkDown, 1), new(1, FaultKind.LinkUp, 1)]),
        ("fault 1 (LinkDown at -1 s): …order…", [new(-1, FaultKind.LinkDown, 1)]),
        ("fault 1 (LinkDown at NaN s): …order…",
            [new(double.NaN, FaultKind.LinkDown, 1)]),
        ("fault 1 (WriteRate at 1 s): …write rate…negative…", [new(1, FaultKind.WriteRate, 0, -1)]),
        ("fault 1 (RebuildRate at 1 s): …rebuild rate…positive…", [new(1, FaultKind.RebuildRate)]),
        ($"fault 1 (WriteRate at 1 s): {Inflight}", [new(1, FaultKind.WriteRate, 0, 1e6), new(2, FaultKind.WriteRate, 0, 2e6)]),
        ("fault 1 (ControlPlaneUp at 1 s): control_plane_down…control_plane_up…", [new(1, FaultKind.ControlPlaneUp)]),
        ("fault 2 (ControlPlaneDown at 2 s): control_plane_down…control_plane_up…",
            [new(1, FaultKind.ControlPlaneDown), new(2, FaultKind.ControlPlaneDown)]),
        ("fault 1 (LinkDown at 1 s): node…0 to 2", [new(1, FaultKind.LinkDown, -1)]),
        ("fault 1 (Crash at 1 s): node…0 to 2", [new(1, FaultKind.Crash, 3)]),
        ("fault 1 (IsolationEnd at 1 s): isolation_start…isolation_end…", [new(1, FaultKind.IsolationEnd)]),
        ("fault 2 (BaseNewerStart at 2 s): base_newer_start…base_newer_end…",
            [new(1, FaultKind.BaseNewerStart), new(2, FaultKind.BaseNewerStart)]),
        ("fault 1 (StartsLagging at 0 s): node…1 to 2", [new(0, FaultKind.StartsLagging, 0, 5)]),
        ("fault 1 (StartsLagging at 0 s): …entries missed…negative…", [new(0, FaultKind.StartsLagging, 1, -5)]),
        ("fault 2 (StartsNeedingRebuild at 0 s): …one state…",
            [new(0, FaultKind.StartsLagging, 1, 5), new(0, FaultKind.StartsNeedingRebuild, 1)]),
        ("fault 1 (StartsLagging at 1 s): …time 0…",
            [new(1, FaultKind.StartsLagging, 1, 5)]),
        ("fault 2 (StartsLagging at 0 s): …time 0…",
            [new(0, FaultKind.LinkDown, 1), new(0, FaultKind.StartsLagging, 2, 5)]),
        ("fault 1 (LinkUp at 1 s): link_down…link_up…", [new(1, FaultKind.LinkUp, 1)]),
        ("fault 3 (LinkDown at 2 s): link_down…link_up…",
            [new(1, FaultKind.LinkDown, 1), new(1, FaultKind.LinkDown, 2), new(2, FaultKind.LinkDown, 2)]),
        ("fault 1 (RestartSameAddress at 1 s): crash…restart…", [new(1, FaultKind.RestartSameAddress, 1)]),
        ("fault 1 (RestartNewAddress at 1 s): crash…restart…", [new(1, FaultKind.RestartNewAddress, 1)]),
        ("fault 2 (Crash at 2 s): crash…restart…", [new(1, FaultKind.Crash, 2), new(2, FaultKind.Crash, 2)]),
        ($"fault 2 (SpikeStart at 2 s): {Quiet}", [new(1, FaultKind.SpikeStart, 1, 0.1), new(2, FaultKind.SpikeStart, 1, 0.1)]),
        ($"fault 3 (SpikeStart at 2.2 s): {Quiet}",
            [new(1, FaultKind.SpikeStart, 1, 0.1), new(2, FaultKind.SpikeEnd, 1), new(2.2, FaultKind.SpikeStart, 1, 0.1)]),
        ("fault 1 (SpikeStart at 1 s): …extra latency…positive…", [new(1, FaultKind.SpikeStart, 1)]),
        ("fault 1 (SpikeEnd at 1 s): spike_end…spike_start…", [new(1, FaultKind.SpikeEnd, 1)]),
        ("fault 1 (SlowStart at 1 s): …rate…positive…", [new(1, FaultKind.SlowStart, 1)]),
        ("fault 1 (SlowEnd at 1 s): slow_start…slow_end…", [new(1, FaultKind.SlowEnd, 1)]),
        ("fault 2 (SlowStart at 2 s): slow_start…slow_end…",
            [new(1, FaultKind.SlowStart, 1, 5), new(2, FaultKind.SlowStart, 1, 5)]),
        ("fault 2 (DiskLoss at 2 s): disk_loss…running…",
            [new(1, FaultKind.Crash, 2), new(2, FaultKind.DiskLoss, 2)]),
        ("fault 2 (Crash at 2 s): crash…restart…",
            [new(1, FaultKind.DiskLoss, 2), new(2, FaultKind.Crash, 2)]),
        ("fault 1 (99 at 1 s): …not a fault…", [new(1, (FaultKind)99, 1)]),
    ];

    private delegate void Breach(ref ScenarioParameters parameters);

    [Fact]
    public void Each_invalid_parameter_gives_exactly_its_own_error() => Assert.All(_parameterBreaches, breach =>
    {
        var p = new ScenarioParameters();
        breach.Break(ref p);
        MessageAssert.Fits(breach.Rule, Problems(new Scenario(in p, [])));
    });

    [Fact]
    public void Each_invalid_timeline_gives_one_error_that_names_the_fault() => Assert.All(_timelineBreaches, breach =>
    {
        var p = new ScenarioParameters();
        MessageAssert.Fits(breach.Rule, Problems(new Scenario(in p, breach.Timeline)));
    });

    [Fact]
    public void All_errors_are_reported_together()
    {
        var p = new ScenarioParameters { Replicas = 1, EntryBytes = 0, BarrierEntries = 0 };
        string[] expected =
        [
            "entry_bytes…positive…",
            "barrier_entries…at least 1",
            "fault 1 (LinkUp at 1 s): link_down…link_up…",
        ];
        MessageAssert.Fits(string.Join('\n', expected), Problems(new Scenario(in p, [new(1, FaultKind.LinkUp, 1)])));
    }

    [Fact]
    public void Edge_values_that_break_no_rule_are_accepted()
    {
        var p = new ScenarioParameters
        {
            ReservationTtlS = double.PositiveInfinity,
            MaxSessions = double.PositiveInfinity,
            WriteRatePerS = 0,
            PlanDelayS = 0,
            FsyncS = 0,
        };
        Fault[] timeline =
        [
            new(0, FaultKind.LinkDown, 1), new(0, FaultKind.Crash, 1), new(1, FaultKind.SpikeStart, 2, 0.1), new(2, FaultKind.SpikeEnd, 2),
            new(2, FaultKind.LinkUp, 1),
            new(2.25, FaultKind.SpikeStart, 2, 0.1), new(3, FaultKind.RestartNewAddress, 1), new(4, FaultKind.WriteRate, 0, 1000),
            new(5, FaultKind.ControlPlaneDown),
        ];
        Assert.Empty(new Scenario(in p, timeline).Validate());
    }

    private static string Problems(Scenario scenario) => string.Join('\n', scenario.Validate());
}
