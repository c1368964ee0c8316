namespace WalSweep.Readers;

/// <summary>A unit of time as people and programs write it. It is a multiple of a unit that configs know.</summary>
internal readonly partial record struct UnitWord(string Suffix, double Times = 1)
{
    private const int _longestShortWord = 3;

    private static readonly (UnitWord Unit, string Words)[] _table =
    [
        (new("d", 7), "w wk week weeks woche wochen semaine semaines semana semanas"),
        (new("d"), "d day days tag tage tagen jour jours dia dias día días"),
        (new("h"), "h hr hrs hour hours std stunde stunden heure heures hora horas"),
        (new("min"), "min m mins minute minutes minuten minuto minutos"),
        (new("s"), "s sec secs second seconds sek sekunde sekunden seconde secondes segundo segundos"),
        (new("ms"), "ms msec msecs milli millis millisecond milliseconds millisekunde millisekunden"),
        (new("us"), "us µs usec usecs micro micros microsecond microseconds mikrosekunden"),
        (new("us", 1e-3), "ns nsec nano nanos nanosecond nanoseconds"),
    ];

    public static IEnumerable<string> Names => _table.Select(row => row.Unit.Name);

    private static readonly Dictionary<string, UnitWord>.AlternateLookup<ReadOnlySpan<char>> _words = _table
        .SelectMany(row => row.Words.Split(' ').Select(word => (word, row.Unit)))
        .ToDictionary(StringComparer.OrdinalIgnoreCase).GetAlternateLookup<ReadOnlySpan<char>>();

    /// <summary>The unit's short name, such as min.</summary>
    public string Name => Array.Find(_table, Equals).Words.Split(' ')[0];

    public double Seconds { get; } = Times * Suffix switch
    {
        "d" => TimeSpan.SecondsPerDay,
        "h" => TimeSpan.SecondsPerHour,
        "min" => TimeSpan.SecondsPerMinute,
        "ms" => 1e-3,
        "us" => 1e-6,
        _ => 1,
    };

    public static bool TryParse(ReadOnlySpan<char> word, out UnitWord unit) =>
        _words.TryGetValue(word.EndsWith("(s)") ? word[..^"(s)".Length] : word.TrimEnd('.'), out unit);

    /// <summary>The unit that an option names; null if the option is not given.</summary>
    public static UnitWord? OfOption(string? given) => given is null ? null
        : TryParse(given, out var unit) ? unit
        : throw new LogException(0, $"expected a unit such as s, min or h, found {QuotedText.Of(given)}", option: "unit");

    /// <summary>
    /// The unit in a column name such as "Duration (in mins.)", "Dauer (s)" or "duration_ms"; null unless there is exactly one.
    /// </summary>
    public static UnitWord? InName(string name)
    {
        name = Multiple().Replace(name, "");
        var opened = name.IndexOfAny(['(', '[']);
        if (opened > 0 && InWords(LogTable.Words(name[opened..]), isLastOnly: false) is { } bracketed)
        {
            return bracketed;
        }

        return InWords(LogTable.Words(opened > 0 ? name[..opened] : name), isLastOnly: true);
    }

    public static IEnumerable<Alternative> Alternatives(params string[] words) =>
        words.Select(word => new Alternative($"in {word}", choice => choice with { Unit = OfOption(word)!.Value.Name }));

    /// <summary>Converts a number in this unit, to the same bits as a config would.</summary>
    public bool TryScale(string number, out double seconds)
    {
        seconds = Times * Suffix switch
        {
            "ms" => DecimalNumber.Parse(number, powerOfTen: -3),
            "us" => DecimalNumber.Parse(number, powerOfTen: -6),
            _ => DecimalNumber.Parse(number, powerOfTen: 0) * (Seconds / Times),
        };
        return double.IsFinite(seconds);
    }

    /// <summary>The unit of "downtime_24h" is not hours, and that of "duration (100ms)" is not milliseconds.</summary>
    [GeneratedRegex(@"(?<![\p{L}0-9])(?!1\p{L})[0-9]{1,4}\p{L}+|(?<=[(\[])[0-9]+ \p{L}+")]
    private static partial Regex Multiple();

    private bool Equals((UnitWord Unit, string Words) row) => row.Unit == this;

    /// <summary>Short words count only at the end of a name: "min_duration" is a minimum. A one-letter name is not a unit.</summary>
    private static UnitWord? InWords(List<string> words, bool isLastOnly)
    {
        var counted = words.Where((word, index) => !isLastOnly || word.Length > _longestShortWord || index == words.Count - 1);
        var units = counted.Where(_words.Dictionary.ContainsKey).Select(word => _words[word]).Distinct().ToList();
        return units is [var only] && !(isLastOnly && words is [{ Length: 1 }]) ? only : null;
    }
}
