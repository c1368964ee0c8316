using System.Runtime.CompilerServices;
using static WalSweep.Sweep.Space.Units;

namespace WalSweep.Sweep.Space;

/// <summary>How a replica comes back, and when a trial ends (spec/model.md §8–10).</summary>
internal static class RecoveryParameters
{
    // Must come first: the declarations below add to it.
    private static readonly ParameterList _all = new();

    /// <summary>In documentation order.</summary>
    public static IReadOnlyList<ParameterDefinition> All => _all;

    public static readonly ParameterDefinition ReservationTtl = _all.Add(
        16, "reservation_ttl", UnitKind.Duration, 1e-3, Year, new((ref p) => ref p.ReservationTtlS),
        "How long V2 reserves WAL for one catch-up. If the catch-up takes longer, the replica is rebuilt.",
        allowsNone: true, auto: AutoRule.ReservationTtl, storedDefault: new ConstantSpec(300));

    public static readonly ParameterDefinition ReservationBytes = _all.Add(
        17, "reservation_bytes", UnitKind.Size, 0, 64 * TiB, new((ref p) => ref p.ReservationBytes),
        "How much WAL V2 reserves for one catch-up, on top of the retention. A replica that needs more is rebuilt.", allowsNone: true);

    public static readonly ParameterDefinition RebuildReservationTtl = _all.Add(
        18, "rebuild_reservation_ttl", UnitKind.Duration, 1e-3, Year, new((ref p) => ref p.RebuildReservationTtlS),
        "How long V2 allows for one rebuild, whether it holds or streams the WAL. A rebuild that takes longer has failed.",
        allowsNone: true);

    public static readonly ParameterDefinition RebuildReservationBytes = _all.Add(
        19, "rebuild_reservation_bytes", UnitKind.Size, 0, 64 * TiB, new((ref p) => ref p.RebuildReservationBytes),
        "How much WAL V2 reserves for one rebuild. A rebuild that needs more is refused or aborted.",
        allowsNone: true, auto: AutoRule.RebuildReservationBytes);

    public static readonly ParameterDefinition MaxRounds = _all.Add(
        20, "max_rounds", UnitKind.Count, 1, 1e6, new((ref p) => ref p.MaxRounds),
        "Rounds after which V2 gives up replaying WAL. Each round replays what was written during the one before.",
        allowsNone: true, storedDefault: new ConstantSpec(32));

    public static readonly ParameterDefinition NoProgressRounds = _all.Add(
        21, "no_progress_rounds", UnitKind.Count, 1, 1e6, new((ref p) => ref p.NoProgressRounds),
        "Rounds in a row without a smaller backlog after which V2 gives up replaying.", allowsNone: true);

    public static readonly ParameterDefinition MaxSessions = _all.Add(
        22, "max_sessions", UnitKind.Count, 1, 1e6, new((ref p) => ref p.MaxSessions),
        "Catch-ups that V2 starts for one replica before it rebuilds the replica instead. "
            + "The count starts again once the replica is in sync.",
        allowsNone: true);

    public static readonly ParameterDefinition MaxCatchupEntries = _all.Add(
        23, "max_catchup_entries", UnitKind.Count, 1, 1e12, new((ref p) => ref p.MaxCatchupEntries),
        "Most entries that V2 replays in one catch-up. A replica that needs more is rebuilt.", allowsNone: true);

    public static readonly ParameterDefinition MaxCatchupTime = _all.Add(
        24, "max_catchup_time", UnitKind.Duration, 1e-3, Year, new((ref p) => ref p.MaxCatchupTimeS),
        "Longest catch-up that V2 allows. A replica that needs longer is rebuilt.", allowsNone: true);

    internal static readonly ParameterDefinition MinWriteShare = _all.Add(
        80, "min_write_share", UnitKind.Ratio, new((ref p) => ref p.MinWriteShare),
        "The least share of the offered writes that a version admits while it paces them for a recovery. Only earlier designs do that. "
        + "At 1 it never paces them. A full WAL device or a stalled commit can still hold them up.");

    internal static readonly ParameterDefinition RateEstimate = _all.Add(
        79, "rate_estimate", UnitKind.Ratio, new((ref p) => ref p.RateEstimate),
        "What a node takes catchup_rate and rebuild_rate to be, as a multiple of the truth. It learns each by watching it for 1 s.");

    internal static readonly ParameterDefinition BreakEvenFactor = _all.Add(
        99, "break_even_factor", UnitKind.Ratio, new((ref p) => ref p.BreakEvenFactor),
        "V2 recommended copies beyond this multiple of the break-even gap. A larger one keeps more WAL, and can save traffic.");

    public static readonly ParameterDefinition PromotionHold = _all.Add(
        25, "promotion_hold", UnitKind.Duration, 0, Hour, new((ref p) => ref p.PromotionHoldS),
        "How long V2 watches a recovered replica before the replica counts as in sync.");

    public static readonly ParameterDefinition ReconnectInterval = _all.Add(
        26, "reconnect_interval", UnitKind.Duration, 1e-3, Hour, new((ref p) => ref p.ReconnectIntervalS),
        "How often V1.5 and V2 try to reach a replica that has fallen behind.");

    internal static readonly ParameterDefinition ProbeFromRate = _all.Add(
        89, "probe_from_rate", UnitKind.EntryRate, 0, 1e9, new((ref p) => ref p.ProbeFromRatePerS),
        "V1.5 and V2 try that only while clients write at least this much. At 0/s they always do.");

    public static readonly ParameterDefinition ControlCycle = _all.Add(
        27, "control_cycle", UnitKind.Duration, 1e-3, Day, new((ref p) => ref p.ControlCycleS),
        "How often the control plane acts. Each scenario starts at a random point of this cycle.");

    public static readonly ParameterDefinition HeartbeatDelay = _all.Add(
        28, "heartbeat_delay", UnitKind.Duration, 0, Hour, new((ref p) => ref p.HeartbeatDelayS),
        "Time from a node's return to its first heartbeat at the control plane. V2 does not wait for it.");

    internal static readonly ParameterDefinition RestartNotice = _all.Add(
        90, "restart_notice", UnitKind.Duration, 0, Hour, new((ref p) => ref p.RestartNoticeS),
        "A process must be down for this long, or the control plane does not notice its restart. V1.5 is then never told its new address.");

    public static readonly ParameterDefinition RegistrationDelay = _all.Add(
        29, "registration_delay", UnitKind.Duration, 0, Hour, new((ref p) => ref p.RegistrationDelayS),
        "Time from a process's return until it has registered. Only V2 has registrations.");

    public static readonly ParameterDefinition PlanDelay = _all.Add(
        30, "plan_delay", UnitKind.Duration, 0, Hour, new((ref p) => ref p.PlanDelayS),
        "Time from V2's decision to rebuild a replica to the order for it.");

    public static readonly ParameterDefinition VolumeBytes = _all.Add(
        31, "volume_bytes", UnitKind.Size, MiB, 1024 * TiB, new((ref p) => ref p.VolumeBytes),
        "Size of the volume. A rebuild copies all of it.");

    public static readonly ParameterDefinition RebuildRate = _all.Add(
        32, "rebuild_rate", UnitKind.ByteRate, KiB, TiB, new((ref p) => ref p.RebuildRateBytesPerS),
        "Bytes that a rebuild copies per second. Replicas that are copied at the same time share this rate.");

    public static readonly ParameterDefinition RebuildAttempts = _all.Add(
        33, "rebuild_attempts", UnitKind.Count, 1, 1e6, new((ref p) => ref p.RebuildAttempts),
        "Failed rebuilds after which a replica is given up. Some earlier designs wait for rebuild_backoff instead, and try again. "
        + "Rebuilds that a fault cuts off do not count.", allowsNone: true);

    public static readonly ParameterDefinition RebuildBackoff = _all.Add(
        34, "rebuild_backoff", UnitKind.Duration, 1e-3, Day, new((ref p) => ref p.RebuildBackoffS),
        "Pause before the next try after a rebuild was refused or cut off by a fault.");

    internal static readonly ParameterDefinition RebuildTail = _all.Add(
        40, "rebuild_tail", UnitKind.RebuildTail, new((ref p) => ref Unsafe.As<RebuildTail, int>(ref p.RebuildTail)),
        "What happens to WAL that is written while a volume is copied. \"held\" keeps it for the replica. "
        + "\"rolling\" keeps only the retention under V1 and V1.5, "
        + "so a copy that takes too long must start again. \"streamed\" sends it to the replica beside the copy, so none is kept. "
        + "\"shared\" streams it over the copy's link, so each copy gets its share of rebuild_rate minus the live writes. "
        + "\"auto\" follows the version's rule rebuild_grant: V2 streams, and V1 and V1.5 hold.",
        storedDefault: new ConstantSpec((double)Engine.RebuildTail.Held));

    internal static readonly ParameterDefinition RebuildTarget = _all.Add(
        98, "rebuild_target", UnitKind.RebuildTarget, new((ref p) => ref Unsafe.As<RebuildTarget, int>(ref p.RebuildTarget)),
        "Where a rebuild writes its copy. \"in_place\" overwrites the replica's data at once. With \"beside\", the replica keeps its old "
        + "data, and can be promoted on it, until the rebuild has ended. That needs space for a second copy.");

    internal static readonly ParameterDefinition ChangedFraction = _all.Add(
        88, "changed_fraction", UnitKind.Ratio, 1e-3, 1, new((ref p) => ref p.ChangedFraction),
        "Share of the missed writes that went to different blocks. A rebuild then copies only these blocks. none copies the whole volume.",
        allowsNone: true);

    public static readonly ParameterDefinition LeaseTimeout = _all.Add(
        35, "lease_timeout", UnitKind.Duration, 1e-3, Hour, new((ref p) => ref p.LeaseTimeoutS),
        "How long a primary may be silent before the control plane replaces it. Under V2 it also stops serving then.");

    internal static readonly ParameterDefinition LeaseRenewal = _all.Add(
        100, "lease_renewal", UnitKind.LeaseRenewal, new((ref p) => ref Unsafe.As<LeaseRenewal, int>(ref p.LeaseRenewal)),
        "Whether a lease needs the control plane. With \"required\", V2's primary stops serving lease_timeout after the control plane "
        + "fails, until it is back. With \"assumed\", it goes on.",
        storedDefault: new ConstantSpec((double)Engine.LeaseRenewal.Assumed));

    internal static readonly ParameterDefinition LagLimitEntries = _all.Add(
        96, "lag_limit_entries", UnitKind.Count, 0, 1e15, new((ref p) => ref p.LagLimitEntries),
        "How far a replica may be behind the primary's last heartbeat, and still be promoted by the rule lag_limit.", allowsNone: true);

    internal static readonly ParameterDefinition HeartbeatInterval = _all.Add(
        97, "heartbeat_interval", UnitKind.Duration, 1e-3, Hour, new((ref p) => ref p.HeartbeatIntervalS),
        "How often the primary reports its LSN to the control plane. Only the promotion rule lag_limit reads it.");

    public static readonly ParameterDefinition StaleClientShare = _all.Add(
        38, "stale_client_share", UnitKind.Ratio, new((ref p) => ref p.StaleClientShare),
        "Share of the clients that keep writing to a replaced primary for as long as it accepts writes.");

    public static readonly ParameterDefinition Horizon = _all.Add(
        36, "horizon", UnitKind.Duration, 1, 10 * Year, new((ref p) => ref p.HorizonS),
        "Simulated time after which a scenario ends, recovered or not.", auto: AutoRule.Horizon);

    // The largest budget takes about half a second. Trials are not interrupted, so Ctrl+C waits at most that long.
    public static readonly ParameterDefinition EventBudget = _all.Add(
        37, "event_budget", UnitKind.Count, 1, 1e7, new((ref p) => ref p.EventBudget),
        "Events after which a scenario ends under a version, recovered or not. Faults count as events.");
}
