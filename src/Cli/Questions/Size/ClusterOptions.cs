using System.CommandLine;
using System.Text.RegularExpressions;
using WalSweep.Questions.Sizing;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary>The options of <c>size</c> that describe the cluster and its retention.</summary>
internal sealed partial class ClusterOptions
{
    private readonly Option<string?> _system = TextOption("--system", "NAME", $"Sizes for a real system: {SystemProfiles.Names}.");
    private readonly Option<string?> _segmentSize = TextOption("--segment-size", "SIZE", "PostgreSQL's WAL segment size. [default: 16MB]");
    private readonly Option<string?> _catchupRate =
        TextOption("--catchup-rate", "RATE", "How fast a replica replays. [default: 5 × the highest sustained write rate]");

    private readonly Option<string?> _entrySize = TextOption("--entry-size", "SIZE", "Size of a WAL entry. [default: 4KiB]");
    private readonly Option<string?> _window = TextOption("--checkpoint-window", "SIZE", "WAL that is always kept. [default: 4MiB]");
    private readonly Option<string?> _volume =
        TextOption("--volume", "SIZE", "Volume size. Shows how much WAL a rebuild needs. [default: 10GiB]");
    private readonly Option<string?> _rebuildRate =
        TextOption("--rebuild-rate", "RATE", "How fast a rebuild copies the volume. [default: 200MiB/s]");
    private readonly Option<string?> _disk = TextOption("--disk", "SIZE", "Free space for the log. Shows how soon it fills.");
    private readonly Option<string?> _maxWal =
        TextOption("--max-wal-size", "SIZE", "PostgreSQL's max_wal_size, which the disk must also hold. [default: 1GB, or from a log]");
    private readonly Option<string?> _protocol =
        TextOption("--protocol", "VERSION", "The version to size for, such as v1_5. [default: v2]");

    public ClusterOptions()
    {
        _protocol.CompletionSources.Add(Suggestions.Versions);
        _system.CompletionSources.Add([.. SystemProfiles.All.Select(system => system.Name)]);
    }

    public Option<string?> WriteRate { get; } =
        TextOption("--write-rate", "RATE", "How fast the WAL grows, such as 20MB/s, 100GB/day or 5k/s (entries).");

    public Option<string[]> Retention { get; } = new("--retention")
    {
        Description = "What you keep today, such as 256MiB, 3d, '10000 entries' or wal_keep_size=1GB. Repeat it for other settings.",
        HelpName = "SIZE",
    };

    /// <summary>The options that conflict with a config.</summary>
    public Option[] Numbers => [_system, _segmentSize, _catchupRate, _entrySize, _window, _volume, _rebuildRate, _disk, _maxWal, _protocol];

    /// <summary>Whether the user asks how much WAL a rebuild needs.</summary>
    public bool AsksAboutRebuild(ParseResult result) => (result.GetValue(_volume) ?? result.GetValue(_rebuildRate)) is not null;

    /// <summary>Reads the cluster, except for its write history.</summary>
    /// <exception cref="UsageException">A value is wrong, or the options contradict each other.</exception>
    public ClusterNumbers Read(ParseResult result)
    {
        var (named, retentions) = SettingsReader.TakeOtherLimits(ReadSystem(result), result.GetValue(Retention) ?? []);
        SettingsReader.RequireModelled(named, retentions);
        var profile = named is null ? null : SettingsReader.ServerOf(named, retentions);
        if (profile is { CountsSegments: true, SlotTimeoutS: not null })
        {
            throw new UsageException(
                $"--retention: no version of PostgreSQL has both {SystemProfile.SegmentsSetting} and {SystemProfile.SlotTimeoutSetting}.");
        }

        if (retentions.Length > 1 && profile?.SlotSetting is null)
        {
            throw new UsageException(
                "Give --retention once. Repeat it only for PostgreSQL's max_slot_wal_keep_size and idle_replication_slot_timeout, "
                + "or for Redis' client-output-buffer-limit and repl-backlog-ttl.");
        }

        if (result.GetValue(WriteRate) is { } rate && ZeroRate().IsMatch(rate))
        {
            var cause = profile?.ZeroRateCause ?? "The cluster was probably idle.";
            throw new UsageException($"--write-rate: a rate of 0 means that the log did not grow. {cause} Measure again at peak load.");
        }

        var cluster = new ClusterNumbers
        {
            System = profile,
            Settings = profile is null ? new() : SettingsReader.Read(profile, retentions),
            DiskBytes = SizeValues.Typed(result, _disk, UnitKind.Size)?.Value,
            MaxWalBytes = ReadMaxWal(result, profile),
            WriteRate = SizeValues.Typed(result, WriteRate, UnitKind.EntryRate)?.Text,
            CatchupRate = SizeValues.Typed(result, _catchupRate, UnitKind.EntryRate)?.Text,
            EntrySize = SizeValues.Typed(result, _entrySize, UnitKind.Size)?.Text,
            CheckpointWindow = ReadWindow(result),
            VolumeSize = SizeValues.Typed(result, _volume, UnitKind.Size)?.Text,
            RebuildRate = SizeValues.Typed(result, _rebuildRate, UnitKind.ByteRate)?.Text,
            Protocol = SizeValues.Version(result.GetValue(_protocol)),
        };
        if (cluster is { System: { } system, EntrySize: null } && (IsInEntries(cluster.WriteRate) || IsInEntries(cluster.CatchupRate)))
        {
            throw new UsageException($"{system.Label} counts its log in bytes, so give rates such as 20MB/s. {system.HowToMeasure()}");
        }

        return cluster with
        {
            TypedLogRate = TypedRate.Parse(result.GetValue(WriteRate)) ?? TypedRate.Parse(result.GetValue(_catchupRate)),
            TypedRebuildRate = TypedRate.Parse(result.GetValue(_rebuildRate)),
        };
    }

    /// <summary>Parses <c>--retention</c> into the current retention and the unit to answer in.</summary>
    /// <exception cref="UsageException">The value is invalid.</exception>
    public static ClusterAdvice ReadRetention(string? text, OutageTrials trials)
    {
        if (trials.Cluster.System is { } system)
        {
            return new(trials, RetentionUnit.Of(system), isDecimal: false, trials.Cluster.Settings.Today);
        }

        if (text is null)
        {
            var isDiskDecimal = trials.Cluster.DiskBytes is { } free && SizeText.IsDecimal(free);
            return new(trials, RetentionUnit.OfBytes(isDiskDecimal), isDiskDecimal, keptToday: null);
        }

        var entries = Entries().Match(text);
        if (entries.Success && (entries.Groups["word"].Success || (IsInEntries(trials.Cluster.WriteRate) && char.IsAsciiDigit(text[^1])))
            && Units.TryParse(entries.Groups["count"].Value.Replace(",", "", StringComparison.Ordinal), UnitKind.Count, out var count))
        {
            var (unit, bytes) = (RetentionUnit.OfEntries(trials.Parameters.EntryBytes), count * trials.Parameters.EntryBytes);
            return new(trials, unit, isDecimal: false, new(bytes, unit.Text(bytes)));
        }

        if (SizeValues.Parse(text, UnitKind.Size) is var (size, sizeBytes))
        {
            var isDecimal = SizeText.IsDecimal(size);
            return new(trials, RetentionUnit.OfBytes(isDecimal), isDecimal, new(sizeBytes, SizeText.Exact(sizeBytes)));
        }

        if (!Quantity.TryParse(text.Trim(), UnitKind.Duration, out var seconds))
        {
            throw new UsageException(
                $"--retention: expected a size such as 256MiB, a time such as 3d, or '10000 entries'; found {QuotedText.Of(text)}"
                + SizeValues.Hint(text, UnitKind.Size));
        }

        var today = new KeptToday(seconds * trials.WriteBytesPerS, SizeText.Duration(seconds), TimeS: seconds);
        return trials.Cluster.History is null
            ? new(trials, RetentionUnit.OfTime(trials.WriteBytesPerS), isDecimal: false, today)
            : throw new UsageException(
                "--retention: a time does not depend on the writes. Give a size, or --write-rate in place of --writes.");
    }

    private static bool IsInEntries(string? rate) => rate is not null && Units.TryParse(rate, UnitKind.EntryRate, out _);

    [GeneratedRegex(@"^(?<count>([0-9]{1,3}(,[0-9]{3})+|[0-9.]+)[kMG]?) ?(?<word>entries|entry)?$")]
    private static partial Regex Entries();

    [GeneratedRegex(@"^\s*0+(\.0+)? ?([A-Za-z]*/[A-Za-z]+)?\s*$")]
    private static partial Regex ZeroRate();

    /// <summary>A retention given as a time or in entries implies no checkpoint window.</summary>
    private string? ReadWindow(ParseResult result)
    {
        var isOfBytes = result.GetValue(Retention) is not [var retention] || SizeValues.Parse(retention, UnitKind.Size) is not null;
        return result.GetValue(_window) is "0" || (result.GetValue(_window) is null && !isOfBytes)
            ? SizeText.InConfig(VolumeParameters.CheckpointWindow.Min)
            : SizeValues.Typed(result, _window, UnitKind.Size)?.Text;
    }

    private double? ReadMaxWal(ParseResult result, SystemProfile? system)
    {
        if (result.GetValue(_maxWal) is not { } text)
        {
            return null;
        }

        if (system?.Store != LogStore.Segments)
        {
            throw new UsageException("--max-wal-size is for --system postgres.");
        }

        return system.BytesOf(text) is >= 2 << 20 and var bytes && bytes <= system.MaxBytes
            ? bytes
            : throw new UsageException($"--max-wal-size: expected a value of max_wal_size such as 16GB, found {QuotedText.Of(text)}");
    }

    private double? BytesPerS(ParseResult result, Option<string?> option)
    {
        var entryBytes = SizeValues.Typed(result, _entrySize, UnitKind.Size)?.Value ?? new ScenarioParameters().EntryBytes;
        var rate = SizeValues.Typed(result, option, UnitKind.EntryRate);
        return rate?.Value * (IsInEntries(rate?.Text) ? entryBytes : 1);
    }

    private SystemProfile? ReadSystem(ParseResult result)
    {
        var (name, segment) = (result.GetValue(_system), result.GetValue(_segmentSize));
        if (name is not null && SystemProfiles.KeptByTime(name) is { } byTime)
        {
            const string TooSlow = "No size or time helps: the replica replays no faster than you write, so it never catches up.";
            throw new UsageException(BytesPerS(result, _catchupRate) <= BytesPerS(result, WriteRate) ? TooSlow : byTime);
        }

        var system = name is null ? null : SystemProfiles.Find(name)
            ?? throw new UsageException($"--system: expected {SystemProfiles.Names}, found {QuotedText.Of(name)}");
        if (system?.Store == LogStore.Memory && result.GetValue(_disk) is not null)
        {
            throw new UsageException($"--disk has no effect with {system.Label}, which keeps its backlog in memory.");
        }

        if (system is not null && Array.Find([_protocol, _window], option => result.GetValue(option) is not null) is { } useless)
        {
            throw new UsageException($"{useless.Name} has no effect with --system, which says how {system.Label} behaves.");
        }

        // initdb takes a power of 2 from 1 to 1024 megabytes.
        return segment is null ? system
            : system?.SegmentBytes is null ? throw new UsageException("--segment-size is for --system postgres.")
            : system.BytesOf(segment) is >= 1 << 20 and <= 1 << 30 and var bytes && double.IsPow2(bytes)
                ? system with { SegmentBytes = bytes }
            : throw new UsageException($"--segment-size: expected a power of 2 from 1MB to 1GB, found {QuotedText.Of(segment)}");
    }
}
