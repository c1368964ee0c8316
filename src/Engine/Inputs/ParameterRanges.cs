namespace WalSweep.Engine;

/// <summary>
/// The range of each parameter, written once for <see cref="ScenarioGuard"/>, <see cref="Scenario.Validate"/> and configs.
/// </summary>
/// <remarks>
/// A line with <c>simulated</c> has a second, wider range that only the guard uses. Programs rely on values that are safe to simulate
/// but describe no real cluster, such as a latency of 0 or an unlimited retention. The list is code rather than data, so that the
/// guard compiles to plain comparisons.
/// </remarks>
internal static class ParameterRanges
{
    /// <summary>Passes each parameter and its range to <paramref name="check"/>.</summary>
    public static void Check<TCheck>(in ScenarioParameters p, ref TCheck check)
        where TCheck : struct, IRangeCheck
    {
        CheckVolume(in p, ref check);
        CheckWal(in p, ref check);
        CheckRecovery(in p, ref check);
    }

    /// <summary>The range that <see cref="Scenario.Validate"/> accepts for a config key.</summary>
    public static ValueRange Of(string key)
    {
        var finder = new Finder(key);
        Check(new ScenarioParameters(), ref finder);
        return finder.Found ?? throw new ArgumentException($"{key} has no line in {nameof(ParameterRanges)}", nameof(key));
    }

    private static void CheckVolume<TCheck>(in ScenarioParameters p, ref TCheck check)
        where TCheck : struct, IRangeCheck
    {
        check.Require(p.Replicas, nameof(p.Replicas), "replicas", new(1, ScenarioParameters.MaxReplicas));
        check.RequireWord(
            (int)p.Durability, nameof(p.Durability), "durability", (int)Durability.SyncAll, "best_effort, sync_quorum or sync_all");
        check.Require(p.EntryBytes, nameof(p.EntryBytes), "entry_bytes", ValueRange.PositiveFinite);
        check.Require(p.WriteRatePerS, nameof(p.WriteRatePerS), "write_rate", ValueRange.FiniteAmount);
        check.Require(p.LatencyS, nameof(p.LatencyS), "latency", ValueRange.PositiveFinite, simulated: ValueRange.FiniteAmount);
        check.Require(p.FsyncS, nameof(p.FsyncS), "fsync", ValueRange.FiniteAmount);
        check.Require(p.BarrierTimeoutS, nameof(p.BarrierTimeoutS), "barrier_timeout", ValueRange.Amount);
        check.Require(p.BarrierIntervalS, nameof(p.BarrierIntervalS), "barrier_interval", ValueRange.Positive);
        check.Require(p.BarrierEntries, nameof(p.BarrierEntries), "barrier_entries", ValueRange.AtLeastOne, simulated: ValueRange.Amount);
        check.Require(p.InflightEntries, nameof(p.InflightEntries), "inflight_entries", ValueRange.Amount);
        check.Require(p.LeaseTimeoutS, nameof(p.LeaseTimeoutS), "lease_timeout", ValueRange.Positive, simulated: ValueRange.Amount);
        check.Require(p.StaleClientShare, nameof(p.StaleClientShare), "stale_client_share", ValueRange.Share);
        check.Require(p.ExtentFraction, nameof(p.ExtentFraction), "extent_fraction", ValueRange.Share);
        check.Require(p.HorizonS, nameof(p.HorizonS), "horizon", ValueRange.PositiveFinite, simulated: ValueRange.Amount);
        check.Require(p.EventBudget, nameof(p.EventBudget), "event_budget", ValueRange.AtLeastOne, simulated: ValueRange.Amount);
    }

    private static void CheckWal<TCheck>(in ScenarioParameters p, ref TCheck check)
        where TCheck : struct, IRangeCheck
    {
        check.Require(p.CheckpointWindowBytes, nameof(p.CheckpointWindowBytes), "checkpoint_window",
            ValueRange.Positive, simulated: ValueRange.Amount);
        check.Require(p.SnapshotLagBytes, nameof(p.SnapshotLagBytes), "snapshot_lag", ValueRange.FiniteAmount);
        check.Require(p.RetentionTimeS, nameof(p.RetentionTimeS), "retention_time", ValueRange.Positive, simulated: ValueRange.Amount);
        check.Require(p.ReservationTtlS, nameof(p.ReservationTtlS), "reservation_ttl", ValueRange.Positive, simulated: ValueRange.Amount);
        check.Require(p.ReservationBytes, nameof(p.ReservationBytes), "reservation_bytes", ValueRange.Amount);
        check.Require(p.RebuildReservationTtlS, nameof(p.RebuildReservationTtlS), "rebuild_reservation_ttl",
            ValueRange.Positive, simulated: ValueRange.Amount);
        check.Require(p.RebuildReservationBytes, nameof(p.RebuildReservationBytes), "rebuild_reservation_bytes", ValueRange.Amount);
        check.Require(p.SyncIntervalS, nameof(p.SyncIntervalS), "sync_interval", ValueRange.FiniteAmount);
        check.Require(p.WalSlowBytes, nameof(p.WalSlowBytes), "wal_slow_bytes", ValueRange.Positive, simulated: ValueRange.Amount);
        check.Require(p.WalSlowRatePerS, nameof(p.WalSlowRatePerS), "wal_slow_rate", ValueRange.Positive, simulated: ValueRange.Amount);
        check.RequireWord(
            (int)p.RebuildTail, nameof(p.RebuildTail), "rebuild_tail", (int)RebuildTail.Auto, "held, rolling, streamed, shared or auto");
        check.RequireWord((int)p.RebuildTarget, nameof(p.RebuildTarget), "rebuild_target", (int)RebuildTarget.Beside, "in_place or beside");
        check.RequireWord((int)p.LeaseRenewal, nameof(p.LeaseRenewal), "lease_renewal", (int)LeaseRenewal.Assumed, "required or assumed");

        // Valid only if finite, because the retained WAL is measured.
        check.Require(p.RetentionBytes, nameof(p.RetentionBytes), "retention_bytes",
            ValueRange.PositiveFinite, simulated: ValueRange.Amount);
        check.Require(p.WalCapacityBytes, nameof(p.WalCapacityBytes), "wal_capacity_bytes",
            ValueRange.PositiveFinite, simulated: ValueRange.Amount);
    }

    private static void CheckRecovery<TCheck>(in ScenarioParameters p, ref TCheck check)
        where TCheck : struct, IRangeCheck
    {
        check.Require(p.CatchupRatePerS, nameof(p.CatchupRatePerS), "catchup_rate",
            ValueRange.PositiveFinite, simulated: ValueRange.FiniteAmount);
        check.Require(p.MaxRounds, nameof(p.MaxRounds), "max_rounds", ValueRange.AtLeastOne, simulated: ValueRange.Amount);
        check.Require(p.NoProgressRounds, nameof(p.NoProgressRounds), "no_progress_rounds",
            ValueRange.AtLeastOne, simulated: ValueRange.Amount);
        check.Require(p.MaxSessions, nameof(p.MaxSessions), "max_sessions", ValueRange.AtLeastOne, simulated: ValueRange.Amount);
        check.Require(p.MaxCatchupEntries, nameof(p.MaxCatchupEntries), "max_catchup_entries",
            ValueRange.Positive, simulated: ValueRange.Amount);
        check.Require(p.MaxCatchupTimeS, nameof(p.MaxCatchupTimeS), "max_catchup_time", ValueRange.Positive, simulated: ValueRange.Amount);
        check.Require(p.PromotionHoldS, nameof(p.PromotionHoldS), "promotion_hold", ValueRange.Amount);
        check.Require(p.ReconnectIntervalS, nameof(p.ReconnectIntervalS), "reconnect_interval", ValueRange.Positive);
        check.Require(p.ControlCycleS, nameof(p.ControlCycleS), "control_cycle", ValueRange.Positive);
        check.Require(p.ControlPhaseS, nameof(p.ControlPhaseS), "control_phase", ValueRange.FiniteAmount, simulated: ValueRange.Finite);
        check.Require(p.HeartbeatDelayS, nameof(p.HeartbeatDelayS), "heartbeat_delay", ValueRange.Amount);
        check.Require(p.RegistrationDelayS, nameof(p.RegistrationDelayS), "registration_delay", ValueRange.Amount);
        check.Require(p.PlanDelayS, nameof(p.PlanDelayS), "plan_delay", ValueRange.Amount);
        check.Require(p.VolumeBytes, nameof(p.VolumeBytes), "volume_bytes", ValueRange.Positive, simulated: ValueRange.Amount);
        check.Require(p.RebuildRateBytesPerS, nameof(p.RebuildRateBytesPerS), "rebuild_rate",
            ValueRange.Positive, simulated: ValueRange.Amount);
        check.Require(p.RebuildAttempts, nameof(p.RebuildAttempts), "rebuild_attempts",
            ValueRange.AtLeastOne, simulated: ValueRange.Amount);
        check.Require(p.RebuildBackoffS, nameof(p.RebuildBackoffS), "rebuild_backoff", ValueRange.Positive, simulated: ValueRange.Amount);
        check.Require(p.ChangedFraction, nameof(p.ChangedFraction), "changed_fraction", ValueRange.Amount);
        check.Require(p.RestartNoticeS, nameof(p.RestartNoticeS), "restart_notice", ValueRange.Amount);
        check.Require(p.ProbeFromRatePerS, nameof(p.ProbeFromRatePerS), "probe_from_rate", ValueRange.Amount);
        check.Require(p.MinWriteShare, nameof(p.MinWriteShare), "min_write_share", ValueRange.Share);
        check.Require(p.RateEstimate, nameof(p.RateEstimate), "rate_estimate", new(0.01, 100));
        check.Require(p.BreakEvenFactor, nameof(p.BreakEvenFactor), "break_even_factor", new(0.001, 1000));
        check.Require(p.LagLimitEntries, nameof(p.LagLimitEntries), "lag_limit_entries", ValueRange.Amount);
        check.Require(p.HeartbeatIntervalS, nameof(p.HeartbeatIntervalS), "heartbeat_interval",
            ValueRange.PositiveFinite, simulated: ValueRange.Positive);
    }

    private struct Finder(string wantedKey) : IRangeCheck
    {
        public ValueRange? Found { get; private set; }

        public void Require(double value, string name, string key, ValueRange valid)
        {
            if (key == wantedKey)
            {
                Found = valid;
            }
        }

        public void Require(double value, string name, string key, ValueRange valid, ValueRange simulated) =>
            Require(value, name, key, valid);

        public void RequireWord(int value, string name, string key, int last, string words) => Require(value, name, key, new(0, last));
    }
}

/// <summary>Receives each line of <see cref="ParameterRanges"/>: a field's value, its name, its config key and its range.</summary>
internal interface IRangeCheck
{
    /// <summary>A number with one range.</summary>
    void Require(double value, string name, string key, ValueRange valid);

    /// <summary>A number for which <see cref="Simulation"/> accepts more than <see cref="Scenario.Validate"/>.</summary>
    void Require(double value, string name, string key, ValueRange valid, ValueRange simulated);

    /// <summary>An enum whose values run from 0 to <paramref name="last"/>, and which a config gives as one of the words.</summary>
    void RequireWord(int value, string name, string key, int last, string words);
}
