using System.Text.RegularExpressions;

namespace WalSweep.Questions.Sizing;

/// <summary>Where a server keeps its log.</summary>
internal enum LogStore
{
    /// <summary>Files that pile up on disk, like PostgreSQL's WAL.</summary>
    Segments,

    /// <summary>Like Redis' backlog.</summary>
    Memory,

    /// <summary>One file of a fixed size, like Galera's cache.</summary>
    RingFile,
}

/// <summary>A setting that disconnects a replica that is HardBytes behind, or SoftBytes for SoftS seconds.</summary>
internal sealed record BufferLimit(string Setting, double HardBytes, double SoftBytes, double SoftS)
{
    /// <summary>The user's value as typed; null for the default.</summary>
    public string? Today { get; init; }
}

/// <summary>
/// A real server: its behaviour in the model, and its config syntax. Each acts like V1.5 with best effort: it keeps a fixed amount of
/// log, and the replica retries until it succeeds.
/// </summary>
internal sealed partial record SystemProfile
{
    /// <summary>What PostgreSQL had in place of wal_keep_size until version 12.</summary>
    public const string SegmentsSetting = "wal_keep_segments";

    /// <summary>Since version 18, PostgreSQL can invalidate a slot that nobody has used for this long.</summary>
    public const string SlotTimeoutSetting = "idle_replication_slot_timeout";

    public required string Name { get; init; }

    public required string Label { get; init; }

    /// <summary>The setting that says how much log to keep.</summary>
    public required string Setting { get; init; }

    /// <summary>The setting that limits how much log a replication slot keeps; null if there are no slots.</summary>
    public string? SlotSetting { get; init; }

    public required LogStore Store { get; init; }

    /// <summary>A line of its config file, from a name and a value.</summary>
    public required string LineFormat { get; init; }

    /// <summary>The time between a replica's attempts to reconnect.</summary>
    public required double ReconnectS { get; init; }

    /// <summary>The share that is added for errors in the measured rate and in timing.</summary>
    public required double Headroom { get; init; }

    /// <summary>The server rounds its setting down to a multiple of this; null if it does not.</summary>
    public double? SegmentBytes { get; init; }

    public double MinBytes { get; init; }

    public double DefaultBytes { get; init; }

    /// <summary>The version that introduced the default, if older ones keep less.</summary>
    public string? DefaultSince { get; init; }

    /// <summary>The default of a manager that many run the server under, if it is higher.</summary>
    public (string Manager, double Bytes)? ManagedDefault { get; init; }

    /// <summary>The most that a server keeps if nobody has changed the setting.</summary>
    public (string Name, double Bytes) HighestDefault =>
        ManagedDefault is var (manager, bytes) ? ($"{manager}'s default", bytes) : ("the default", DefaultBytes);

    /// <summary>Whether the advised size is at least the default, even if less is kept today.</summary>
    public bool StaysAtDefault { get; init; }

    public double MaxBytes { get; init; } = double.PositiveInfinity;

    /// <summary>Accepted suffixes. Advice uses the first, or the second if the first would round up too far.</summary>
    public required (string Suffix, double Bytes)[] Units { get; init; }

    /// <summary>A setting in seconds after which it drops the log, and its default.</summary>
    public (string Setting, double DefaultS)? TimeLimit { get; init; }

    /// <summary>The user's value of <see cref="TimeLimit"/>; +∞ for no limit, and null for the default.</summary>
    public double? TimeLimitTodayS { get; init; }

    /// <summary>The user's value of <see cref="SlotTimeoutSetting"/>; +∞ if it is off, and null if it is unknown.</summary>
    public double? SlotTimeoutS { get; init; }

    public BufferLimit? BufferLimit { get; init; }

    public required string NoHelp { get; init; }

    /// <summary>A command that prints the rate of its log, for both shells; null if it records a history instead.</summary>
    public (string Shell, string PowerShell)? Measure { get; init; }

    /// <summary>The likely reason why a measured rate is 0.</summary>
    public required string ZeroRateCause { get; init; }

    public bool CountsSegments => Setting == SegmentsSetting;

    /// <summary>A message that ends in a command. <paramref name="outageS"/> is 0 if the outage is unknown.</summary>
    public string HowToMeasure(double outageS = 0)
    {
        const string Start = "Measure the log, not the clients' data.";
        var run = $"Run it at peak load{(OperatingSystem.IsWindows() ? ", in PowerShell" : "")}:\n    ";
        if (Measure is var (shell, powerShell))
        {
            return $"{Start} This command prints its rate after a minute. {run}{(OperatingSystem.IsWindows() ? powerShell : shell)}";
        }

        var seconds = (int)Math.Ceiling(Math.Min(outageS > 0 ? outageS : 600, 86_400));
        return $"{Start} This command records the WAL position, usually for {SizeText.Duration(seconds + 600)}, or until Ctrl+C. "
            + $"Then add --writes {MeasuringLines.PositionsFile}. {run}{MeasuringLines.Postgres(seconds)}";
    }

    /// <summary>Rounds up to a size that the server accepts.</summary>
    public double RoundUp(double bytes)
    {
        const double MostRounding = 0.03;
        var least = Math.Max(bytes, MinBytes);
        double Multiple(double step) => Math.Ceiling(least / step) * step;
        return SegmentBytes is { } segment ? Multiple(segment)
            : Multiple(Units[0].Bytes) <= (1 + MostRounding) * least ? Multiple(Units[0].Bytes)
            : Multiple(Units[1].Bytes);
    }

    /// <summary>The value of the setting, if this much is needed.</summary>
    public double SizeToPaste(double bytes) => RoundUp(StaysAtDefault ? Math.Max(bytes, DefaultBytes) : bytes);

    /// <summary>The setting's value for at least this size, such as 1536MB.</summary>
    public string ValueFor(double bytes)
    {
        var rounded = RoundUp(bytes);
        if (CountsSegments)
        {
            return FormattableString.Invariant($"{rounded / SegmentBytes:0}");
        }

        var (suffix, size) = Array.Find(Units, unit => rounded % unit.Bytes == 0);
        return FormattableString.Invariant($"{rounded / size:0}{suffix}");
    }

    /// <summary>The same within a sentence.</summary>
    public string TextFor(double bytes) =>
        CountsSegments ? NumberText.Counted((long)(RoundUp(bytes) / SegmentBytes!.Value), "segment") : ValueFor(bytes);

    public string Line(string name, string value) => string.Format(CultureInfo.InvariantCulture, LineFormat, name, value);

    /// <summary>Parses a value; null if invalid. Sizes such as 40GiB and 40Gi are accepted too.</summary>
    public double? BytesOf(string value)
    {
        var match = Value().Match(value);
        var suffix = match.Groups["suffix"].Value;
        var unit = Array.Find(Units, unit => unit.Suffix.Equals(suffix, StringComparison.OrdinalIgnoreCase));
        return !match.Success ? null
            : unit.Bytes > 0 ? double.Parse(match.Groups["number"].Value, CultureInfo.InvariantCulture) * unit.Bytes
            : Quantity.TryParse(match.Groups["number"].Value + suffix, UnitKind.Size, out var bytes) ? bytes
            : null;
    }

    /// <summary>The bytes really kept for a configured size.</summary>
    public double Keeps(double bytes) => SegmentBytes is { } segment ? Math.Floor(bytes / segment) * segment : Math.Max(bytes, MinBytes);

    [GeneratedRegex(@"^\s*'?(?<number>[0-9]{1,18}(\.[0-9]+)?) ?(?<suffix>[A-Za-z]*)'?\s*$")]
    private static partial Regex Value();
}
