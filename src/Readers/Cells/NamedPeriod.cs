namespace WalSweep.Readers;

/// <summary>A length of time in the name of a column, such as "hourly" or the "5m" of "sum_5m".</summary>
/// <param name="Seconds">Its length.</param>
/// <param name="Text">The same as a unit would give it, such as 5min.</param>
/// <param name="IsWord">Whether the name surely means "per", as in "hourly_rate". That of "hourly_peak" does not.</param>
internal sealed partial record NamedPeriod(double Seconds, string Text, bool IsWord)
{
    private static readonly Dictionary<string, string> _adjectives = new()
    {
        ["minutely"] = "1min",
        ["hourly"] = "1h",
        ["stündlich"] = "1h",
        ["daily"] = "1d",
        ["täglich"] = "1d",
        ["weekly"] = "7d",
        ["monthly"] = "30d",
    };

    private static readonly string[] _statistics = ["avg", "average", "mean", "median", "peak", "max", "maximum", "min", "minimum"];

    /// <summary>As the end of a rate's unit: /min, or /5min.</summary>
    public string Per => Text is ['1', >= 'a', ..] ? $"/{Text[1..]}" : $"/{Text}";

    /// <summary>The window of Prometheus' <c>increase(x[1m])</c>; null for other names.</summary>
    public static NamedPeriod? OfIncrease(string name) => Parse(Increase().Match(name).Groups[1].Value, isWord: false);

    /// <summary>Null if there is none. The windows of Prometheus' <c>rate(x[5m])</c> and <c>:rate5m</c> do not count.</summary>
    public static NamedPeriod? In(string name)
    {
        name = Window().Replace(name.Split('{')[0], "");
        var words = LogTable.Words(name);
        if (words.Find(_adjectives.ContainsKey) is { } adjective)
        {
            return Parse(_adjectives[adjective], isWord: !words.Exists(_statistics.Contains));
        }

        var after = words.SkipWhile(word => word is not ("per" or "pro" or "each" or "a" or "an")).Skip(1).FirstOrDefault("");
        if (Length().Match(name) is { Success: true } length)
        {
            return Parse(length.Value, isWord: after.Length > 0);
        }

        // At the end of a name, "min" may be a minimum.
        return OfWord(after, isWord: true) ?? (words is [_, .., var last] ? OfWord(last, isWord: last is "h" or "hr" or "hour") : null);
    }

    /// <summary>The period of a column that has the same unit of time in every cell; otherwise null.</summary>
    public static NamedPeriod? InCells(IReadOnlyList<string> cells) =>
        cells.Distinct().ToList() is [{ Length: > 1 } only] ? OfWord(only.Split(' ', '/')[^1], isWord: false) : null;

    private static NamedPeriod? OfWord(string word, bool isWord) =>
        UnitWord.TryParse(word, out var unit) && unit.Seconds > 1 && word != "w" ? Parse($"1{unit.Name}", isWord) : null;

    private static NamedPeriod? Parse(string text, bool isWord) =>
        DurationText.TryParse(text, CellFormat.Any, null, out var seconds) && seconds > 0
            ? new(seconds, text.Replace(" ", "", StringComparison.Ordinal), isWord)
            : null;

    [GeneratedRegex(@"\b(?:increase|delta)\(.*\[([0-9a-z]+)[:\]]")]
    private static partial Regex Increase();

    [GeneratedRegex(@"\[[0-9]+[a-z]+(:.*)?\]\)|(?<=rate)[0-9]+[a-z]+")]
    private static partial Regex Window();

    [GeneratedRegex(@"(?<![\[0-9.])[1-9][0-9]{0,3} ?(s|sec|m|min|mins|minutes?|h|hr|hours?|d|days?)(?![\p{L}0-9])")]
    private static partial Regex Length();
}
