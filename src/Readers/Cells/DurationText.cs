namespace WalSweep.Readers;

/// <summary>How a column writes numbers and durations.</summary>
/// <param name="DecimalMark">A point or a comma.</param>
/// <param name="IsMinutesFirst">Whether 5:30 is minutes and seconds, not hours and minutes; null if unknown.</param>
internal sealed record CellFormat(char DecimalMark, bool? IsMinutesFirst)
{
    /// <summary>A permissive format, for testing whether a cell has data.</summary>
    public static CellFormat Any { get; } = new('.', true);
}

/// <summary>Durations as people and programs write them: 330 s, 3m 50s, "0 hrs, 5 mins", 00:05:30, 1 day, 2:03:04, PT5M30S.</summary>
internal static class DurationText
{
    /// <summary>Parses a trimmed duration. A bare number needs a known unit.</summary>
    public static bool TryParse(ReadOnlySpan<char> text, CellFormat format, UnitWord? unit, out double seconds)
    {
        seconds = 0;
        if (text.IsEmpty)
        {
            return false;
        }

        if (PlainNumber.TryToPlain(text, format.DecimalMark, out var number))
        {
            return unit is { } bare && bare.TryScale(number, out seconds);
        }

        if (text.Contains(':'))
        {
            return TryParseClock(text, format, out seconds);
        }

        // Zabbix writes 33 days as "1M 3d". Before days or hours, an M cannot be minutes.
        var month = text.IndexOf("M ");
        if (month > 0 && int.TryParse(text[..month], NumberStyles.None, CultureInfo.InvariantCulture, out var months)
            && text[month..].ContainsAny('d', 'h') && TryParseParts(text[(month + 1)..], format, out seconds))
        {
            seconds += months * 30 * TimeSpan.SecondsPerDay;
            return true;
        }

        return text[0] is 'P' or 'p' ? TryParseIso(text[1..], format, out seconds) : TryParseParts(text, format, out seconds);
    }

    /// <summary>Parses a duration before its column's format is known, with either decimal mark.</summary>
    public static bool TryParseAny(ReadOnlySpan<char> text, UnitWord? unit, out double seconds) =>
        TryParse(text, CellFormat.Any, unit, out seconds) || TryParse(text, new(',', true), unit, out seconds);

    /// <summary>Adds up numbers with decreasing units, as in "3m 50s".</summary>
    private static bool TryParseParts(ReadOnlySpan<char> text, CellFormat format, out double seconds)
    {
        seconds = 0;
        var last = double.PositiveInfinity;
        var rest = SkipBetween(text);
        while (!rest.IsEmpty)
        {
            var length = PlainNumber.LengthOf(rest);
            var word = rest[length..].TrimStart();
            var wordLength = 0;
            while (wordLength < word.Length && (char.IsLetter(word[wordLength]) || word[wordLength] == '.'))
            {
                wordLength++;
            }

            if (length == 0 || !PlainNumber.TryToPlain(rest[..length], format.DecimalMark, out var number)
                || !UnitWord.TryParse(word[..wordLength], out var unit) || unit.Seconds >= last || !unit.TryScale(number, out var part))
            {
                return false;
            }

            seconds += part;
            last = unit.Seconds;
            rest = SkipBetween(word[wordLength..]);
        }

        return double.IsFinite(last) && double.IsFinite(seconds);
    }

    /// <summary>Parses ISO 8601 after the P. Rejects years and months (an M before the T), whose length varies.</summary>
    private static bool TryParseIso(ReadOnlySpan<char> text, CellFormat format, out double seconds)
    {
        seconds = 0;
        var time = text.IndexOfAny('T', 't');
        var days = time < 0 ? text : text[..time];
        var (ofDays, ofTime) = (0.0, 0.0);
        if (days.ContainsAny("MmYy") || !(days.IsEmpty || TryParseParts(days, format, out ofDays))
            || !(time < 0 || TryParseParts(text[(time + 1)..], format, out ofTime)))
        {
            return false;
        }

        seconds = ofDays + ofTime;
        return text.Length > 0;
    }

    /// <summary>Parses h:mm:ss with optional days: "1.02:03:04", "1 day, 2:03:04".</summary>
    private static bool TryParseClock(ReadOnlySpan<char> text, CellFormat format, out double seconds)
    {
        seconds = 0;
        var days = 0.0;
        var first = text[..text.IndexOf(':')];
        var split = first.LastIndexOfAny(" .") + 1;
        if (split > 0)
        {
            var before = text[..split].TrimEnd(" ,.");
            if (!TryParseParts(before, format, out days)
                && !(PlainNumber.TryToPlain(before, '.', out var bare) && new UnitWord("d").TryScale(bare, out days)))
            {
                return false;
            }
        }

        var clock = text[split..];
        Span<double> parts = stackalloc double[3];
        var count = 0;
        foreach (var range in clock.Split(':'))
        {
            var part = clock[range];
            if (count == parts.Length || part.IsEmpty || !char.IsAsciiDigit(part[0])
                || !PlainNumber.TryToPlain(part, part.Contains(',') ? ',' : '.', out var number)
                || !new UnitWord("s").TryScale(number, out parts[count]))
            {
                return false;
            }

            count++;
        }

        // Two parts are hours and minutes or minutes and seconds; the column decides.
        var (hours, minutes, rest) = (parts[0], parts[1], parts[2]);
        if (count == 2 && format.IsMinutesFirst == true)
        {
            (hours, minutes, rest) = (0, parts[0], parts[1]);
        }

        seconds = days + ((((hours * TimeSpan.MinutesPerHour) + minutes) * TimeSpan.SecondsPerMinute) + rest);
        return count == 3 || format.IsMinutesFirst is not null;
    }

    private static ReadOnlySpan<char> SkipBetween(ReadOnlySpan<char> text)
    {
        var rest = text.TrimStart(" ,;\u00A0");
        foreach (var word in (ReadOnlySpan<string>)["and ", "und ", "et ", "y "])
        {
            if (rest.Length < text.Length && rest.StartsWith(word, StringComparison.OrdinalIgnoreCase))
            {
                return rest[word.Length..].TrimStart();
            }
        }

        return rest;
    }
}
