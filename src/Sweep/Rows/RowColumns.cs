using WalSweep.Sweep.Parquet;

namespace WalSweep.Sweep.Rows;

/// <summary>
/// The columns common to all sweeps, in order. Writer, reader, checks and docs/columns.md derive from these declarations;
/// <see cref="OutcomeColumns"/> stores the values.
/// </summary>
/// <remarks>
/// Counts are integers, for exact grouping and comparison. Bytes are doubles, because WAL positions move continuously.
/// </remarks>
internal static class RowColumns
{
    /// <summary>Increases when a column is removed, moved or changes meaning, but not when one is appended or reworded.</summary>
    public const int SchemaVersion = 2;

    /// <summary>Release 1's number of outcome columns. Its rows stay readable as long as new columns are appended.</summary>
    internal const int ReleasedOutcomeCount = 29;

    private const double _exactlyWhole = 1L << 53;

    /// <summary>
    /// Exceeds any time, size or product of both in a trial. The maximum is below 1e27 byte·s: the largest WAL device, pinned for ten
    /// times the slowest copy of the largest volume.
    /// </summary>
    private const double _beyondTrials = 1e30;

    public static readonly RowColumn Scenario = new()
    {
        Name = "scenario",
        Type = ColumnType.Int64,
        Max = long.MaxValue,
        IsOncePerScenario = true,
        Meaning = "Number of the scenario, from 0. The config and this number determine the whole scenario.",
    };

    public static readonly RowColumn Outages = OfWeather("outages", ColumnType.Int32, "", "Number of outages of replica 1.");

    public static readonly RowColumn FirstOutageS =
        OfWeather("outage_s", ColumnType.Double, "s", "Length of the first outage of replica 1; 0 if there is none.");

    public static readonly RowColumn OutageTotalS = OfWeather(
        "outage_total_s", ColumnType.Double, "s", "Length of all outages of replica 1 together.");

    public static readonly RowColumn Restarted = OfWeather(
        "restarted", ColumnType.Boolean, "", "In the outages the process crashes and restarts. If false, only the link is lost.");

    public static readonly RowColumn AddressChanged = OfWeather(
        "address_changed", ColumnType.Boolean, "", "At least one process restarts at a new address. Restarts of a lost primary count too.");

    public static readonly RowColumn Correlated =
        OfWeather("correlated", ColumnType.Boolean, "", "All replicas have the outages, not only replica 1.");

    public static readonly RowColumn Burst = OfWeather("burst", ColumnType.Boolean, "", "There is a burst of writes.");

    public static readonly RowColumn Spike = OfWeather("spike", ColumnType.Boolean, "", "There is a latency spike.");

    public static readonly RowColumn ControlOutage =
        OfWeather("control_outage", ColumnType.Boolean, "", "The control plane is down for a time.");

    public static readonly RowColumn PrimaryLost =
        OfWeather("primary_lost", ColumnType.Boolean, "", "The primary crashes or is cut off from the control plane.");

    public static readonly RowColumn PrimaryLosses = OfWeather(
        "primary_losses", ColumnType.Int32, "",
        "Number of node losses, one after the other. The first hits the primary, each further one a random node.");

    public static readonly RowColumn PrimaryIsolated = OfWeather(
        "primary_isolated", ColumnType.Boolean, "",
        "In at least one of these losses the node does not crash. It is cut off from the control plane and keeps running.");

    public static readonly RowColumn PayloadLost = OfWeather(
        "payload_lost", ColumnType.Boolean, "", "Payloads are lost: data that WAL entries refer to and that is stored outside the WAL.");

    public static readonly RowColumn BaseNewer = OfWeather(
        "base_newer", ColumnType.Boolean, "", "For a time, the base of a rebuild is newer than the LSN that it claims.");

    public static readonly RowColumn BacklogEntries = Entries(
        "backlog_entries", "Backlog of the first replica that fell behind, when it was reachable again.",
        "no replica fell behind, or it was never reachable again");

    public static readonly RowColumn CommittedSafe = Flag("committed_safe", "No acknowledged entry is lost: lost_entries is 0.");

    public static readonly RowColumn LostEntries = Entries(
        "lost_entries", "Acknowledged entries that the serving primary does not have at the end. If no primary serves: that no disk has.");

    public static readonly RowColumn LineageClean = Flag("lineage_clean", "No dropped entry came back: leaked_entries is 0.");

    public static readonly RowColumn LeakedEntries = Entries(
        "leaked_entries", "Entries that were dropped when a new term began, but that the primary or an InSync replica has at the end.");

    public static readonly RowColumn Ended = Choice("ended", Enum.GetValues<Ending>(), "How the trial ended.");

    public static readonly RowColumn RecoveryS = Time(
        "recovery_s", "Time of the first recovery: that of the first replica that fell behind, from reachable again to InSync.",
        "no replica fell behind, or it never recovered");

    public static readonly RowColumn HoldS =
        Time("hold_s", "The part of recovery_s that the replica spent in PromotionHold.", "recovery_s is NULL");

    public static readonly RowColumn WorstRecoveryS =
        Time("worst_recovery_s", "Time of the longest recovery of any replica.", "no replica recovered");

    public static readonly RowColumn BestRecoveryS = Time(
        "best_recovery_s", CorrectedMeanings.BestRecovery,
        "there was none, it ended with a promotion, or nothing could have ended it before the horizon");

    public static readonly RowColumn Path =
        Choice("path", Enum.GetValues<RecoveryPath>(), "How the replica of the first recovery came back.");

    public static readonly RowColumn Reason = Choice("reason", Causes.Reasons, "What decided how the first recovery went.");

    public static readonly RowColumn Explicit = Flag(
        "explicit", "Every step by a rule: each rule was checked in time, and the trial did not end just because time or events ran out.");

    public static readonly RowColumn NeedlessRebuild = Flag("needless_rebuild", CorrectedMeanings.NeedlessRebuild);

    public static readonly RowColumn Catchups = Count("catchups", ColumnType.Int32, "Attempts to catch up that began with a backlog.");

    public static readonly RowColumn Rebuilds = Count("rebuilds", ColumnType.Int32, "Rebuilds that began to copy the volume.");

    public static readonly RowColumn Aborts =
        Count("aborts", ColumnType.Int32, "Catch-ups and rebuilds that the protocol gave up. Those cut off by a fault do not count.");

    public static readonly RowColumn Reconnects = Count("reconnects", ColumnType.Int32, "Handshakes that reached a replica.");

    public static readonly RowColumn StaleAddressRetries = Count(
        "stale_address_retries", ColumnType.Int64, "Probes sent to an address that the replica had left.");

    public static readonly RowColumn Promotions = Count("promotions", ColumnType.Int32, "Replicas that became the primary.");

    public static readonly RowColumn Events = Count("events", ColumnType.Int32, "Simulated events, faults included.");

    public static readonly RowColumn CatchupTimeS = Time("catchup_s", "Time in CatchingUp, summed over all replicas.");

    public static readonly RowColumn RebuildTimeS =
        Time("rebuild_s", "Time in Rebuilding and CatchUpAfterRebuild, summed over all replicas.");

    public static readonly RowColumn BlockedS = Time("blocked_s", CorrectedMeanings.Blocked);

    public static readonly RowColumn UnavailableS = Time("unavailable_s", "Time without a serving primary.");

    public static readonly RowColumn ExposedS = Time(
        "exposed_s", "Time in which acknowledged data had fewer durable copies than the durability mode promises.");

    /// <summary>It can exceed the WAL device by less than one entry, because WAL is kept in whole entries.</summary>
    public static readonly RowColumn WalPeakBytes = Amount("wal_peak_bytes", "bytes", "The most WAL that was kept at any time.");

    public static readonly RowColumn WalPinnedByteS = Amount("wal_pinned_byte_s", "byte·s", CorrectedMeanings.WalPinned);

    public static readonly RowColumn TransferredBytes =
        Amount("transferred_bytes", "bytes", "Bytes sent by catch-ups and rebuilds, including those that failed.");

    /// <summary>The columns that describe the scenario, in order.</summary>
    public static IReadOnlyList<RowColumn> Weather { get; } =
    [
        Outages, FirstOutageS, OutageTotalS, Restarted, AddressChanged, Correlated, Burst, Spike, ControlOutage, PrimaryLost,
        PrimaryLosses, PrimaryIsolated, PayloadLost, BaseNewer,
    ];

    /// <summary>The columns that describe the trial, in order.</summary>
    public static IReadOnlyList<RowColumn> Outcome { get; } =
    [
        BacklogEntries, CommittedSafe, LostEntries, LineageClean, LeakedEntries, Ended, RecoveryS, HoldS, WorstRecoveryS, Path, Catchups,
        Rebuilds, Aborts, Explicit, Reason, CatchupTimeS, RebuildTimeS, BlockedS, UnavailableS, ExposedS, WalPeakBytes, WalPinnedByteS,
        TransferredBytes, Reconnects, StaleAddressRetries, Promotions, Events, NeedlessRebuild, BestRecoveryS,
    ];

    internal static RowColumn Protocol(IReadOnlyList<string> names) => new()
    {
        Name = "protocol",
        Type = ColumnType.Enumeration,
        Names = names,
        Meaning = "The version that the scenario was simulated under.",
    };

    private static RowColumn OfWeather(string name, ColumnType type, string unit, string meaning) => new()
    {
        Name = name,
        Type = type,
        Unit = unit,
        Meaning = meaning,
        IsOncePerScenario = true,
        Max = type == ColumnType.Int32 ? int.MaxValue : double.MaxValue,
    };

    private static RowColumn Number(string name, ColumnType type, string unit, string meaning, string? nullMeans = null) => new()
    {
        Name = name,
        Type = type,
        Unit = unit,
        Max = type switch { ColumnType.Int32 => int.MaxValue, ColumnType.Int64 => _exactlyWhole, _ => _beyondTrials },
        Meaning = meaning,
        NullMeans = nullMeans,
    };

    private static RowColumn Time(string name, string meaning, string? nullMeans = null) =>
        Number(name, ColumnType.Double, "s", meaning, nullMeans);

    private static RowColumn Entries(string name, string meaning, string? nullMeans = null) =>
        Number(name, ColumnType.Int64, "entries", meaning, nullMeans);

    private static RowColumn Count(string name, ColumnType type, string meaning) => Number(name, type, "", meaning);

    private static RowColumn Amount(string name, string unit, string meaning) => Number(name, ColumnType.Double, unit, meaning);

    private static RowColumn Flag(string name, string meaning) => new() { Name = name, Type = ColumnType.Boolean, Meaning = meaning };

    private static RowColumn Choice<TEnum>(string name, IEnumerable<TEnum> values, string meaning)
        where TEnum : struct, Enum =>
            new() { Name = name, Type = ColumnType.Enumeration, Names = [.. values.Select(Spelling.Of)], Meaning = meaning };
}
