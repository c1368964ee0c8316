using static WalSweep.Sweep.Space.Units;

namespace WalSweep.Sweep.Space;

/// <summary>The cluster, its replication and its WAL (spec/model.md §3–7).</summary>
internal static class VolumeParameters
{
    // Must come first: the declarations below add to it.
    private static readonly ParameterList _all = new();

    /// <summary>In documentation order.</summary>
    public static IReadOnlyList<ParameterDefinition> All => _all;

    public static readonly ParameterDefinition Replicas = _all.Add(
        1, "replicas", UnitKind.Count, new((ref p) => ref p.Replicas),
        "Number of replicas. The primary is not counted.");

    public static readonly ParameterDefinition EntryBytes = _all.Add(
        2, "entry_bytes", UnitKind.Size, 16, MiB, new((ref p) => ref p.EntryBytes),
        "Size of one WAL entry.", defaultCut: 512);

    public static readonly ParameterDefinition WriteRate = _all.Add(
        3, "write_rate", UnitKind.EntryRate, 1e-3, 1e7, new((ref p) => ref p.WriteRatePerS),
        "Entries that clients write per second, outside bursts.", defaultCut: 1);

    public static readonly ParameterDefinition CatchupRate = _all.Add(
        4, "catchup_rate", UnitKind.EntryRate, 1e-3, 1e8, new((ref p) => ref p.CatchupRatePerS),
        "A throttle on replay, in entries per second. Replicas that replay at the same time share it. "
        + "It does not limit a replica that is in sync.",
        ifAbsent: new RelativeSpec(WriteRate, new ConstantSpec(AutoRule.CatchupOfWriteRate)) { Least = AutoRule.LeastCatchupPerS },
        storedDefault: new RelativeSpec(WriteRate, new ConstantSpec(AutoRule.CatchupOfWriteRate)), defaultCut: 1);

    public static readonly ParameterDefinition Latency = _all.Add(
        5, "latency", UnitKind.Duration, 1e-6, 1, new((ref p) => ref p.LatencyS),
        "Network latency between two nodes, one way.");

    /// <summary>The fsync of a scenario file that states none.</summary>
    internal const double StoredFsyncS = 0.001;

    public static readonly ParameterDefinition Fsync = _all.Add(
        6, "fsync", UnitKind.Duration, 0, 1, new((ref p) => ref p.FsyncS),
        "Time that a node takes to make a received entry durable.", storedDefault: new ConstantSpec(StoredFsyncS));

    public static readonly ParameterDefinition BarrierInterval = _all.Add(
        7, "barrier_interval", UnitKind.Duration, 1e-3, Hour, new((ref p) => ref p.BarrierIntervalS),
        "How often an idle primary asks its replicas for an acknowledgement.");

    public static readonly ParameterDefinition BarrierTimeout = _all.Add(
        8, "barrier_timeout", UnitKind.Duration, 1e-3, Hour, new((ref p) => ref p.BarrierTimeoutS),
        "How long the primary waits for an acknowledgement. After that the replica is out of sync.");

    public static readonly ParameterDefinition BarrierEntries = _all.Add(
        9, "barrier_entries", UnitKind.Count, 1, 1e6, new((ref p) => ref p.BarrierEntries),
        "Backlog small enough for live replication to take over from a catch-up. If one round trip brings more writes than this, their "
            + "number counts instead.");

    public static readonly ParameterDefinition InflightEntries = _all.Add(
        10, "inflight_entries", UnitKind.Count, 1, 1e9, new((ref p) => ref p.InflightEntries),
        "Entries that clients can write past the last committed one while too few replicas acknowledge. Then writes block.",
        auto: AutoRule.InflightEntries);

    public static readonly ParameterDefinition CheckpointWindow = _all.Add(
        11, "checkpoint_window", UnitKind.Size, 4 * KiB, TiB, new((ref p) => ref p.CheckpointWindowBytes),
        "WAL since the last checkpoint. Every version keeps at least this much.");

    public static readonly ParameterDefinition SnapshotLag = _all.Add(
        12, "snapshot_lag", UnitKind.Size, 0, TiB, new((ref p) => ref p.SnapshotLagBytes),
        "How far the checkpoint that a rebuild starts from lies behind the newest entry.",
        ifAbsent: new RelativeSpec(CheckpointWindow, new ConstantSpec(AutoRule.SnapshotOfCheckpoint)));

    public static readonly ParameterDefinition RetentionBytes = _all.Add(
        13, "retention_bytes", UnitKind.Size, 4 * KiB, 64 * TiB, new((ref p) => ref p.RetentionBytes),
        "Retention: how much WAL is kept so that a replica can catch up. V1 keeps only checkpoint_window.",
        ifAbsent: new ConstantSpec(new ScenarioParameters().RetentionBytes), auto: AutoRule.Retention);

    public static readonly ParameterDefinition RetentionTime = _all.Add(
        14, "retention_time", UnitKind.Duration, 1e-3, Year, new((ref p) => ref p.RetentionTimeS),
        "How long V1.5 keeps WAL for a replica that it cannot reach.", allowsNone: true);

    public static readonly ParameterDefinition WalCapacityBytes = _all.Add(
        15, "wal_capacity_bytes", UnitKind.Size, MiB, 64 * TiB, new((ref p) => ref p.WalCapacityBytes),
        "Size of the WAL device. When it is full, V1 and V1.5 slow writes down, and V2 revokes a reservation.");

    internal static readonly ParameterDefinition WalSlowBytes = _all.Add(
        91, "wal_slow_bytes", UnitKind.Size, MiB, 64 * TiB, new((ref p) => ref p.WalSlowBytes),
        "How much WAL can be kept for replicas before writes are slowed down.", allowsNone: true);

    internal static readonly ParameterDefinition WalSlowRate = _all.Add(
        92, "wal_slow_rate", UnitKind.EntryRate, 1e-3, 1e9, new((ref p) => ref p.WalSlowRatePerS),
        "Writes that are let through then.");

    internal static readonly ParameterDefinition SyncInterval = _all.Add(
        93, "sync_interval", UnitKind.Duration, 0, Hour, new((ref p) => ref p.SyncIntervalS),
        "How often a replica in sync makes WAL durable. Under V1.5 the primary keeps WAL until then. At 0s it happens all the time. "
            + "Otherwise each time counts towards event_budget.");

    public static readonly ParameterDefinition ExtentFraction = _all.Add(
        39, "extent_fraction", UnitKind.Ratio, new((ref p) => ref p.ExtentFraction),
        "Share of the entries whose payload is stored outside the WAL. Only these payloads can be lost.");
}
