using System.CommandLine;
using WalSweep.Readers;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;

namespace WalSweep.Cli;

/// <summary>The options that settle how a file of <c>size</c> is read. The commands that a question offers use them.</summary>
internal sealed class LogOptions
{
    private static readonly string[] _repeated = ["down", "host", "where"];

    private static readonly (string Name, string Value, string Description)[] _shared =
    [
        ("sheet", "NAME", "The Excel sheet or JSON array."),
        ("where", "NAME=TEXT", "Selects rows, such as Event=Down, instance=db-1 or 'duration>5min'."),
        ("time", "NAME", "The column with the time of each check, event or sample."),
        ("host", "NAME", "The column with the host names, or 'none' for a single host."),
        Detail("zone"), Detail("dates"), Detail("decimal"), Detail("totals"), Detail("repeats"), Detail("extra"), Detail("unread"),
    ];

    private readonly Dictionary<string, Option> _options = [];
    private readonly string _prefix;

    private LogOptions(string prefix, (string Name, string Value, string Description)[] own)
    {
        _prefix = prefix;
        foreach (var (name, value, description) in own.Concat(_shared))
        {
            _options[name] = _repeated.Contains(name) ? new Option<string[]>(prefix + name) : new Option<string?>(prefix + name);
            (_options[name].Description, _options[name].HelpName) = (description, value);
            _options[name].CompletionSources.Add(WordsOf(_options[name]));
        }
    }

    public Option[] All => [.. _options.Values];

    /// <summary>The options that both files have.</summary>
    public Option[] Shared => Array.ConvertAll(_shared, one => _options[one.Name]);

    public Option[] Own => [.. All.Except(Shared)];

    public static LogOptions OfOutages() => new("--",
    [
        ("column", "NAME", "The column with the outage durations."),
        ("unit", "UNIT", "The unit of durations that have none, such as min."),
        ("start", "NAME", "The column with the start times, instead of --column."),
        ("end", "NAME", "The column with the end times."),
        ("state", "NAME", "The column that says whether a host is up, or 'none'."),
        ("down", "STATE", "A state that means down. Can be repeated. All others mean up."),
        ("check-every", "TIME", ChoiceKeys.CheckEveryMeaning),
        Detail("gaps"), Detail("ties"), Detail("ongoing"), Detail("reversed"),
    ]);

    public static LogOptions OfWrites() => new("--writes-",
    [
        ("column", "NAME", "The column with the writes, or a+b for the sum of two."),
        ("are", "rate|bytes|counter|files|segments", "Rates, bytes in each period, a running total, file sizes, or a file per segment."),
        ("unit", "UNIT", "The unit of values that have none, such as MB, MB/s or 512B/s."),
        ("time-unit", "UNIT", "The unit of times that count from the start, such as s."),
        ("interval", "NAME", "The column with the time that each row covers, or 'none'."),
        ("gaps", "idle|held|skip", "Whether a gap between rows has no writes, keeps the rate of its row, or is left out if long."),
        ("jumps", "keep|skip", "Whether a counter's sudden jumps count as writes, or as bad readings."),
        ("rounding", "keep|spread", "Whether a step of a counter's last digit is a burst, or is spread over time."),
    ]);

    public ColumnChoice Read(ParseResult result)
    {
        string[] All(string name) =>
            _options.TryGetValue(name, out var option) ? [.. result.GetResult(option)?.Tokens.Select(token => token.Value) ?? []] : [];
        string? One(string name) => All(name) is not [var text] ? null
            : WordsOf(_options[name]) is not [_, _, ..] words ? text
            : Array.Find(words, word => ((string[])[word, $"{word}s"]).Contains(text, StringComparer.OrdinalIgnoreCase))
                ?? throw new UsageException($"{_prefix}{name}: expected {string.Join(" or ", words)}, found {QuotedText.Of(text)}");

        // An unquoted duration>60 is a shell redirection, which leaves only the column name.
        RowFilter Filter(string text) => RowFilter.Parse(text) ?? throw new UsageException($"{_prefix}where: expected a condition such as "
            + $"Event=Down, found {QuotedText.Of(text)}. Put quotes around one with < or >: 'duration>60'");
        var checkEvery = One("check-every");
        if (checkEvery is not null && !ChoiceKeys.IsInterval(checkEvery))
        {
            throw new UsageException($"{_prefix}check-every: expected {ChoiceKeys.ExpectedInterval}, found {QuotedText.Of(checkEvery)}");
        }

        return new()
        {
            Sheet = One("sheet"),
            Column = One("column"),
            Are = One("are"),
            Unit = One("unit"),
            Start = One("start"),
            End = One("end"),
            Time = One("time"),
            TimeUnit = One("time-unit"),
            Zone = One("zone"),
            Dates = One("dates"),
            Decimal = One("decimal"),
            Totals = One("totals"),
            Repeats = One("repeats"),
            Extra = One("extra"),
            Unread = One("unread"),
            Gaps = One("gaps"),
            CheckEvery = checkEvery,
            Jumps = One("jumps"),
            Rounding = One("rounding"),
            Interval = One("interval"),
            Ties = One("ties"),
            Ongoing = One("ongoing"),
            Reversed = One("reversed"),
            State = One("state"),
            Down = All("down"),
            Host = All("host"),
            Where = [.. All("where").Select(Filter)],
        };
    }

    /// <summary>An option that is also a key of a config, with the same words and meaning.</summary>
    private static (string Name, string Value, string Description) Detail(string name)
    {
        var (_, words, meaning) = Array.Find(ChoiceKeys.Details, detail => detail.Key == name);
        return (name, words.Length == 0 ? name.ToUpperInvariant() : string.Join('|', words), meaning);
    }

    /// <summary>The only values that an option takes; none if it takes any.</summary>
    private static string[] WordsOf(Option option) => option.HelpName!.Split('|') is [_, _, ..] words ? words : [];
}
