namespace WalSweep.Questions.Sizing;

/// <summary>The unit of retentions in an answer, matching the question's.</summary>
/// <param name="Text">Writes a size in bytes in this unit, rounded up.</param>
/// <param name="RoundUp">The bytes that this text stands for.</param>
internal sealed record RetentionUnit(Func<double, string> Text, Func<double, double> RoundUp)
{
    /// <summary>The JSON key and the bytes per unit; null if the unit is bytes.</summary>
    public (string Key, double Bytes)? InJson { get; private init; }

    public bool CountsEntries { get; private init; }

    public static RetentionUnit OfBytes(bool isDecimal) =>
        new(bytes => SizeText.RoundedUp(bytes, isDecimal), bytes => SizeText.RoundedUpBytes(bytes, isDecimal));

    /// <summary>Retention as write time, like MySQL's binlog.</summary>
    public static RetentionUnit OfTime(double bytesPerS) =>
        Counting(bytesPerS, time => SizeText.Spaced(SizeText.TimeInConfig(time).Text), time => SizeText.TimeInConfig(time).Seconds) with
        {
            InJson = ("retention_s", bytesPerS),
        };

    /// <summary>Entries, as Ceph and etcd count them.</summary>
    public static RetentionUnit OfEntries(double entryBytes) =>
        Counting(entryBytes, entries => $"{NumberText.Count((long)Math.Ceiling(entries))} entries", Math.Ceiling) with
        {
            InJson = ("retention_entries", entryBytes),
            CountsEntries = true,
        };

    public static RetentionUnit Of(SystemProfile system) => new(bytes => Finite(bytes, system.TextFor), system.RoundUp);

    private static RetentionUnit Counting(double bytesEach, Func<double, string> text, Func<double, double> roundUp) =>
        new(bytes => Finite(bytes / bytesEach, text), bytes => roundUp(bytes / bytesEach) * bytesEach);

    private static string Finite(double number, Func<double, string> text) => double.IsFinite(number) ? text(number) : SizeText.NoSize;
}

/// <summary>The current retention, in bytes and in the user's unit. Given as a time, it is also today's retention_time.</summary>
internal sealed record KeptToday(double Bytes, string Text, bool IsInSegments = false, double? TimeS = null);

/// <summary>What the user said about a real server's settings. Null means unknown.</summary>
/// <param name="Size">The log that is always kept.</param>
/// <param name="SlotLimit">The most that a replication slot keeps; +∞ for no limit.</param>
/// <param name="IsAmbiguous">Whether the user gave one value without a name. Both hold it then, but only one is true.</param>
internal sealed record ServerSettings(KeptToday? Size = null, KeptToday? SlotLimit = null, bool IsAmbiguous = false)
{
    /// <summary>Whether the user gave only the slots' limit. The slots must then cover the outage.</summary>
    public bool ReliesOnSlots => Size is null && SlotLimit is not null;

    /// <summary>The size that has to cover the outage.</summary>
    public KeptToday? Today => Size ?? (SlotLimit is { Bytes: < double.PositiveInfinity } ? SlotLimit : null);
}
