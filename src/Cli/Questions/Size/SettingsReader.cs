using System.Text.RegularExpressions;
using WalSweep.Analysis.Text;
using WalSweep.Questions.Sizing;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary>Reads <c>--retention</c> for a real server: a bare value, or a line of its config.</summary>
internal static partial class SettingsReader
{
    private const string _bufferSetting = "client-output-buffer-limit";

    /// <summary>The server with the user's limits on a replica's buffer and on the log's age, and the other lines.</summary>
    public static (SystemProfile? System, string[] Others) TakeOtherLimits(SystemProfile? system, string[] lines)
    {
        if (system?.SlotSetting is not null)
        {
            var ofSlots = Array.FindAll(lines, line => Split(line).Name == SystemProfile.SlotTimeoutSetting);
            var withTimeout = ofSlots.Length == 0 ? system : system with { SlotTimeoutS = SlotTimeoutOf(ofSlots) };
            return (withTimeout, Array.FindAll(lines, line => !ofSlots.Contains(line)));
        }

        if (system?.Store == LogStore.RingFile)
        {
            return (system, Array.ConvertAll(lines, line => CacheSizeIn(system, line)));
        }

        if (system is not { BufferLimit: not null, TimeLimit.Setting: var timeSetting })
        {
            return (system, lines);
        }

        var ofBuffer = Array.FindAll(lines, line => Split(line).Name == _bufferSetting);
        var ofTime = Array.FindAll(lines, line => Split(line).Name == timeSetting);
        var today = system with
        {
            BufferLimit = ofBuffer.Length == 0 ? system.BufferLimit : BufferLimitOf(system, ofBuffer),
            TimeLimitTodayS = ofTime.Length == 0 ? null : TimeLimitOf(timeSetting, ofTime),
        };
        return (today, Array.FindAll(lines, line => !ofBuffer.Contains(line) && !ofTime.Contains(line)));
    }

    /// <exception cref="UsageException">A line that <see cref="TakeOtherLimits"/> has left names something other than a size.</exception>
    public static void RequireModelled(SystemProfile? system, string[] lines)
    {
        var isPostgres = system?.Store == LogStore.Segments;
        string?[] sizes = [null, system?.Setting, system?.SlotSetting, isPostgres ? SystemProfile.SegmentsSetting : null];
        foreach (var (name, value) in lines.Select(Split).Where(line => !sizes.Contains(line.Name)))
        {
            throw new UsageException((system, name) switch
            {
                (null, _) => $"--retention: to name a server's setting such as {name}, add --system.",
                (_, "max_wal_size") when isPostgres => $"--retention: give {name} as --max-wal-size {ShellText.Quote(value)}",
                (_, "wal_segment_size") when isPostgres => $"--retention: give {name} as --segment-size {ShellText.Quote(value)}",
                _ => $"--retention: {name} is not modelled, so leave it out. The option takes {NamesOf(system)}.",
            });
        }
    }

    /// <summary>The server that the lines are from. Only PostgreSQL 12 and older have wal_keep_segments.</summary>
    public static SystemProfile ServerOf(SystemProfile system, string[] lines) =>
        system.Store == LogStore.Segments && lines.Any(line => Split(line).Name == SystemProfile.SegmentsSetting)
            ? system with { Setting = SystemProfile.SegmentsSetting, SlotSetting = null }
            : system;

    /// <exception cref="UsageException">A name or a value is wrong.</exception>
    public static ServerSettings Read(SystemProfile system, string[] lines)
    {
        var settings = new ServerSettings();
        foreach (var (name, value) in lines.Select(Split))
        {
            if (name is null && lines.Length == 1)
            {
                return OfBareValue(system, value);
            }

            if (name == system.Setting && settings.Size is null)
            {
                settings = settings with { Size = ValueOf(system, name, value) };
            }
            else if (name is not null && name == system.SlotSetting && settings.SlotLimit is null)
            {
                settings = settings with { SlotLimit = ValueOf(system, name, value) };
            }
            else
            {
                throw new UsageException($"--retention: expected {NamesOf(system)}, each once; found {QuotedText.Of(name ?? value)}");
            }
        }

        return settings;
    }

    private static string NamesOf(SystemProfile system) => system switch
    {
        { SlotSetting: { } slots } => $"{system.Setting}, {slots} or {SystemProfile.SlotTimeoutSetting}",
        { TimeLimit.Setting: var time } => $"{system.Setting}, {time} or {_bufferSetting}",
        _ => system.Setting,
    };

    /// <summary>Picks the size out of Galera's list of options. As in Galera, a list without it means the default.</summary>
    private static string CacheSizeIn(SystemProfile system, string line)
    {
        var options = line.Split('#')[0];
        return CacheSize().Matches(options) is [.., var last] ? last.Value
            : OptionList().IsMatch(options) ? system.ValueFor(system.DefaultBytes)
            : line;
    }

    /// <summary>redis.conf has a line for each class of clients. Only that of replicas matters.</summary>
    private static BufferLimit BufferLimitOf(SystemProfile system, string[] lines)
    {
        var setting = system.BufferLimit!.Setting;
        var matches = lines.Select(line => ReplicaLimits().Match(Split(line).Value)).Where(match => match.Success).ToList();
        if (matches is not [{ Groups: var parts }]
            || system.BytesOf(parts["hard"].Value) is not { } hard || system.BytesOf(parts["soft"].Value) is not { } soft)
        {
            throw new UsageException($"--retention: expected one line such as '{setting} 256mb 64mb 60', found {QuotedText.OfAll(lines)}");
        }

        var softS = double.Parse(parts["seconds"].Value, CultureInfo.InvariantCulture);
        return new(setting, OrNoLimit(hard), OrNoLimit(soft), softS) { Today = parts["all"].Value };
    }

    private static double TimeLimitOf(string setting, string[] lines) =>
        lines is [var only] && int.TryParse(Split(only).Value, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            ? OrNoLimit(seconds)
            : throw new UsageException($"--retention: expected one line such as '{setting} 3600', found {QuotedText.OfAll(lines)}");

    /// <summary>PostgreSQL reads a bare number as seconds, and rounds to whole seconds.</summary>
    private static double SlotTimeoutOf(string[] lines)
    {
        var value = Split(lines[0]).Value.Replace(" ", "", StringComparison.Ordinal);
        var withUnit = value.Length > 0 && char.IsAsciiDigit(value[^1]) ? $"{value}s" : value;
        if (lines.Length > 1 || !Units.TryParse(withUnit, UnitKind.Duration, out var seconds) || seconds is not (>= 0 and <= int.MaxValue))
        {
            throw new UsageException(
                $"--retention: expected one line such as '{SystemProfile.SlotTimeoutSetting}=1d', found {QuotedText.OfAll(lines)}");
        }

        return OrNoLimit(Math.Round(seconds));
    }

    private static double OrNoLimit(double limit) => limit == 0 ? double.PositiveInfinity : limit;

    private static ServerSettings OfBareValue(SystemProfile system, string value)
    {
        if (system.SlotSetting is { } slots && value == "-1")
        {
            return new(SlotLimit: ValueOf(system, slots, value));
        }

        // 0 is the default of wal_keep_size, and only that setting was ever counted in segments.
        var today = ValueOf(system, system.Setting, value);
        var isAmbiguous = system.SlotSetting is not null && today.Bytes > 0 && !today.IsInSegments;
        return new(today, isAmbiguous ? today : null, isAmbiguous);
    }

    private static KeptToday ValueOf(SystemProfile system, string name, string value)
    {
        if (name == system.SlotSetting && value == "-1")
        {
            return new(double.PositiveInfinity, value);
        }

        var segments = Segments().Match(system.CountsSegments && value.All(char.IsAsciiDigit) ? $"{value} segments" : value);
        if (segments.Success && system.SegmentBytes is { } segmentBytes)
        {
            var count = long.Parse(segments.Groups["count"].Value, CultureInfo.InvariantCulture);
            return new(count * segmentBytes, NumberText.Counted(count, "segment"), IsInSegments: true);
        }

        var bytes = system.BytesOf(value) ?? throw new UsageException(
            $"--retention: expected a value of {name} such as {system.ValueFor(512 << 20)}, found {QuotedText.Of(value)}");
        return new(bytes, value);
    }

    private static (string? Name, string Value) Split(string line)
    {
        var match = ConfigLine().Match(line);
        var value = match.Success ? match.Groups["value"].Value : line;
        return (match.Success ? match.Groups["name"].Value.ToLowerInvariant() : null, value.Trim().Trim('\'', '"'));
    }

    [GeneratedRegex(@"^\s*(?<name>[A-Za-z][A-Za-z_.-]*)(\s*[=:]|\s)(?<value>[^#]*)(#.*)?$")]
    private static partial Regex ConfigLine();

    [GeneratedRegex(@"\b(replica|slave)\s+(?<all>(?<hard>\S+)\s+(?<soft>\S+)\s+(?<seconds>[0-9]{1,10}))(\s|$)", RegexOptions.IgnoreCase)]
    private static partial Regex ReplicaLimits();

    [GeneratedRegex(@"\bgcache\.size\s*=[^;]*")]
    private static partial Regex CacheSize();

    [GeneratedRegex("wsrep[_-]provider[_-]options|=.*;", RegexOptions.IgnoreCase)]
    private static partial Regex OptionList();

    [GeneratedRegex("^(?<count>[0-9]{1,10}) ?segments?$", RegexOptions.IgnoreCase)]
    private static partial Regex Segments();
}
