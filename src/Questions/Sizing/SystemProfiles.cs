namespace WalSweep.Questions.Sizing;

/// <summary>The real servers that <c>size</c> knows. docs/sizing.md links their documentation.</summary>
internal static class SystemProfiles
{
    private const double _kiB = 1024;
    private const double _miB = 1024 * _kiB;
    private const double _giB = 1024 * _miB;

    public static SystemProfile Postgres { get; } = new()
    {
        Name = "postgres",
        Label = "PostgreSQL",
        Store = LogStore.Segments,
        Setting = "wal_keep_size",
        SlotSetting = "max_slot_wal_keep_size",
        LineFormat = "{0} = {1}",
        ReconnectS = 5, // wal_retrieve_retry_interval
        Headroom = 0.1,
        SegmentBytes = 16 * _miB, // wal_segment_size
        ManagedDefault = ("Patroni", 128 * _miB),
        MaxBytes = int.MaxValue * _miB,
        Units = [("MB", _miB), ("", _miB), ("B", 1), ("kB", _kiB), ("GB", _giB), ("TB", 1024 * _giB)],
        NoHelp = "No size helps a standby that lost its data directory, or one that diverged in a failover.",
        ZeroRateCause = "The primary was probably idle, or psql reached another server.",
    };

    public static SystemProfile Redis { get; } = new()
    {
        Name = "redis",
        Label = "Redis",
        Store = LogStore.Memory,
        Setting = "repl-backlog-size",
        LineFormat = "{0} {1}",
        ReconnectS = 1, // replicationCron
        Headroom = 0.2,
        MinBytes = 16 * _kiB,
        DefaultBytes = _miB,
        Units = [("mb", _miB), ("kb", _kiB), ("", 1), ("b", 1), ("k", 1e3), ("m", 1e6), ("g", 1e9), ("gb", _giB)],
        TimeLimit = ("repl-backlog-ttl", 3600),
        BufferLimit = new("client-output-buffer-limit replica", 256 * _miB, 64 * _miB, 60),
        NoHelp = "No size helps a replica that is killed without a recent RDB dump. "
            + "With appendonly yes, a replica is rebuilt after every restart, even a clean one. "
            + "A slow rebuild starts over if it stalls for longer than repl-timeout, usually 60 s.",
        Measure = (MeasuringLines.Redis("redis-cli"), PowerShellLines.Redis("redis-cli")),
        ZeroRateCause = "Probably no replica has connected yet, so the offset stands still, or your command could not log in.",
    };

    public static SystemProfile Valkey { get; } = Redis with
    {
        Name = "valkey",
        Label = "Valkey",
        DefaultBytes = 10 * _miB,
        DefaultSince = "Valkey 8",
        StaysAtDefault = true,
        Measure = (MeasuringLines.Redis("valkey-cli"), PowerShellLines.Redis("valkey-cli")),
    };

    public static SystemProfile Galera { get; } = new()
    {
        Name = "galera",
        Label = "Galera",
        Store = LogStore.RingFile,
        Setting = "gcache.size",
        LineFormat = "{0}={1}",
        ReconnectS = 6, // Measured.
        Headroom = 0.2, // Includes the cache's header of 24 B for each write set.
        DefaultBytes = 128 * _miB,
        StaysAtDefault = true,
        Units = [("M", _miB), ("K", _kiB), ("", 1), ("G", _giB), ("T", 1024 * _giB)],
        NoHelp = "No size helps a node that lost its data, or that skips --wsrep-recover after kill -9. "
            + "Check that gcache.recover is yes, or a restart of the whole cluster forces rebuilds (SST).",
        Measure = (MeasuringLines.Galera, PowerShellLines.Galera),
        ZeroRateCause = "The cluster was probably idle, or this node is not connected to it.",
    };

    public static IReadOnlyList<SystemProfile> All { get; } = [Postgres, Redis, Valkey, Galera];

    /// <summary>"postgres, redis, valkey or galera".</summary>
    public static string Names { get; } = $"{string.Join(", ", All.SkipLast(1).Select(system => system.Name))} or {All[^1].Name}";

    public static SystemProfile? Find(string name) =>
        All.FirstOrDefault(known => ((string[])[known.Name, known.Label]).Contains(name, StringComparer.OrdinalIgnoreCase));

    /// <summary>What to set on a server that can keep its log by time; null for other names.</summary>
    public static string? KeptByTime(string name) => name.ToUpperInvariant() switch
    {
        "MONGODB" or "MONGO" =>
            "MongoDB can keep its oplog by time, so it needs no size: check that storage.oplogMinRetentionHours is above your "
                + "longest outage, and raise it if not. Its default of 0 guarantees no time.",
        "MYSQL" or "MARIADB" =>
            "MySQL and MariaDB keep the binlog by time, so it needs no size: check that binlog_expire_logs_seconds is 0 (never purge) "
                + "or above your longest outage. For a Galera cluster, use --system galera.",
        _ => null,
    };
}
