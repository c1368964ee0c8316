using System.Buffers;
using System.Buffers.Text;

namespace WalSweep.Readers;

/// <summary>Points in time as programs and spreadsheets write them.</summary>
internal static partial class TimeText
{
    /// <summary>The placeholder date for a bare time of day.</summary>
    public const string AnyDate = "2000-01-01";

    /// <summary>The placeholder for dates without a year, as dstat writes them. It is a leap year that no log has.</summary>
    public const int AnyYear = 1604;

    // Excel's serial days for 1982 to 2091.
    private const decimal _firstSerialDay = 30_000;
    private const decimal _lastSerialDay = 70_000;

    private const int _leastEpochDigits = 9;
    private const int _epochDigitsOfS = 10;
    private const decimal _epochInS = 1e11m;
    private const decimal _mostEpoch = 1e20m;
    private const int _longest = 100;
    private const string _compact = "yyyyMMddHHmmss";

    private const DateTimeStyles _styles =
        DateTimeStyles.AllowWhiteSpaces | DateTimeStyles.NoCurrentDateDefault | DateTimeStyles.AdjustToUniversal;

    private static readonly SearchValues<char> _number = SearchValues.Create("0123456789.,");
    private static readonly SearchValues<char> _withoutWords = SearchValues.Create("0123456789.,:/+- TZ");
    private static readonly DateTimeFormatInfo _monthFirst = DateTimeFormatInfo.InvariantInfo;

    /// <summary>.NET takes the order from this pattern, and nothing else.</summary>
    private static readonly DateTimeFormatInfo _dayFirst = new() { ShortDatePattern = "dd/MM/yyyy" };

    /// <summary>Month name prefixes in English, German, French and Spanish.</summary>
    private static readonly string[][] _months =
    [
        ["jan", "jän", "ene"], ["feb", "fév", "fev"], ["mar", "mär", "mrz"], ["apr", "avr", "abr"], ["may", "mai"], ["jun", "juin"],
        ["jul", "juil"], ["aug", "aoû", "aou", "ago"], ["sep"], ["oct", "okt"], ["nov"], ["dec", "dez", "déc", "dic"],
    ];

    /// <summary>
    /// Parses a date and time, Unix time in seconds or finer, or a spreadsheet's serial day. Dotted dates are always day-first. A time
    /// without a zone is not converted.
    /// </summary>
    public static bool TryParse(ReadOnlySpan<char> text, bool isDayFirst, out DateTime time)
    {
        time = default;
        text = WithoutBrackets(text);
        if (text.Length is 0 or > _longest || !char.IsLetterOrDigit(text[0]))
        {
            return false;
        }

        if (TryParseIso(text, out time))
        {
            return true;
        }

        if (IsNumber(text))
        {
            return TryParseCompact(text, out time) || TryParseEpoch(text, out time);
        }

        text = WithYear(text);
        var format = isDayFirst || OrderMark(WithoutWeekday(text)) == '.' ? _dayFirst : _monthFirst;
        return HasYear(text) && (HasWords(text)
            ? TryParseWords(text.ToString(), format, out time) || DateTime.TryParse(text, format, _styles, out time)
            : DateTime.TryParse(text, format, _styles, out time));
    }

    public static ReadOnlySpan<char> WithoutBrackets(ReadOnlySpan<char> text) => text is ['[', .. var time, ']'] ? time.Trim() : text;

    /// <summary>A time for messages, without placeholders.</summary>
    public static string Spell(DateTime time, bool hasNoDate)
    {
        var format = time switch
        {
            _ when hasNoDate => "HH:mm:ss",
            { Year: AnyYear } => "d MMM HH:mm:ss",
            _ => "yyyy-MM-dd HH:mm:ss",
        };
        return time.ToString(format, CultureInfo.InvariantCulture);
    }

    /// <summary>Whether it is a time with its date.</summary>
    public static bool IsTime(string text) => TryParse(text, isDayFirst: true, out _) || TryParse(text, isDayFirst: false, out _);

    /// <summary>Whether it is a time such as 23:50, without a date.</summary>
    public static bool IsTimeOfDay(string text) => text.IndexOf(':') is 1 or 2 && !IsTime(text) && IsTime($"{AnyDate} {text}");

    /// <summary>Whether it is a date without a time of day.</summary>
    public static bool IsDate(string text) => !IsNumber(WithoutBrackets(text)) && !WithoutMidnight(text).Contains(':') && IsTime(text);

    /// <summary>Whether it has only digits and at most one decimal mark.</summary>
    public static bool IsNumber(ReadOnlySpan<char> text) =>
        !text.IsEmpty && !text.ContainsAnyExcept(_number) && text.IndexOfAny('.', ',') == text.LastIndexOfAny('.', ',');

    /// <summary>Whether a number is large enough to be Unix time.</summary>
    public static bool IsEpoch(ReadOnlySpan<char> number)
    {
        var mark = number.IndexOfAny('.', ',');
        var wholeDigits = mark >= 0 ? mark : number.Length;
        return wholeDigits >= _leastEpochDigits;
    }

    public static bool LacksYear(ReadOnlySpan<char> date) => WithYear(date).Length > date.Length;

    public static bool IsSerialDay(ReadOnlySpan<char> number) => ValueOf(number) is >= _firstSerialDay and < _lastSerialDay;

    /// <summary>Whether a time has the name of a month, a weekday or a zone.</summary>
    public static bool HasWords(ReadOnlySpan<char> text) => text.ContainsAnyExcept(_withoutWords);

    /// <summary>Workbooks and Parquet files give every date a time.</summary>
    public static ReadOnlySpan<char> WithoutMidnight(ReadOnlySpan<char> date) =>
        date.TrimEnd('Z').EndsWith("00:00:00") ? date.TrimEnd('Z')[..^"00:00:00".Length].TrimEnd(" T") : date;

    /// <summary>The first two numbers of a date such as 01/02/2026, whose order differs between countries.</summary>
    public static bool TryGetOrder(ReadOnlySpan<char> text, out int first, out int second)
    {
        (first, second) = (0, 0);
        Span<Range> parts = stackalloc Range[3];
        text = WithYear(WithoutWeekday(text));
        return OrderMark(text) is '/' or '-' && text.Split(parts, OrderMark(text)) == parts.Length
            && int.TryParse(text[parts[0]], NumberStyles.None, CultureInfo.InvariantCulture, out first)
            && int.TryParse(text[parts[1]], NumberStyles.None, CultureInfo.InvariantCulture, out second);
    }

    /// <summary>Reads 2026-12-31 23:59:59, the usual form in long logs, several times as fast as .NET's general parser.</summary>
    private static bool TryParseIso(ReadOnlySpan<char> text, out DateTime time)
    {
        time = default;
        if (text is not [_, _, _, _, '-', _, _, '-', _, _, ' ' or 'T', _, _, ':', ..])
        {
            return false;
        }

        Span<byte> bytes = stackalloc byte[_longest];
        Ascii.FromUtf16(text, bytes, out var length);
        bytes[10] = (byte)'T';
        var isPlain = length == text.Length && (length == 19 || (length == 20 && text[^1] == 'Z'));
        ".0000000"u8.CopyTo(bytes[19..]);
        return isPlain && Utf8Parser.TryParse(bytes[..27], out time, out _, 'O');
    }

    /// <summary>Rewrites a time into a form that .NET reads.</summary>
    private static bool TryParseWords(string text, DateTimeFormatInfo format, out DateTime time)
    {
        var (rest, offsetAt) = ZoneText.Split(WithoutWeekday(text).ToString());
        rest = Word().Replace(Filler().Replace(rest, " "), word => MonthOf(word.Value) ?? word.Value);
        rest = YearLast().Replace(rest, "${year} ${time}");
        if (!DateTime.TryParse(rest, format, _styles, out time) || time.Year is 1 or 9999)
        {
            return false;
        }

        time -= offsetAt(time);
        return true;
    }

    private static string? MonthOf(string word)
    {
        bool BeginsWord(string name) => word.StartsWith(name, StringComparison.OrdinalIgnoreCase);
        var month = Array.FindIndex(_months, names => Array.Exists(names, BeginsWord));
        return month >= 0 ? _months[month][0] : null;
    }

    private static ReadOnlySpan<char> WithoutWeekday(ReadOnlySpan<char> text)
    {
        if (!text.IsEmpty && char.IsLetter(text[0]))
        {
            foreach (var weekday in Weekday().EnumerateMatches(text))
            {
                return text[weekday.Length..];
            }
        }

        return text;
    }

    private static ReadOnlySpan<char> WithYear(ReadOnlySpan<char> text)
    {
        var end = text.IndexOf(' ');
        return end is > 2 and < 7 && DayAndMonth().IsMatch(text)
            ? $"{text[..end]}{text[text.IndexOfAny('-', '/')]}{AnyYear}{text[end..]}"
            : text;
    }

    /// <summary>The separator after a leading day or month; a space if the text starts with a year or word.</summary>
    private static char OrderMark(ReadOnlySpan<char> text)
    {
        var digits = text.IndexOfAnyExceptInRange('0', '9');
        return digits is 1 or 2 ? text[digits] : ' ';
    }

    /// <summary>.NET would default a missing year to the current one. Most dates start with the year, which avoids the regex.</summary>
    private static bool HasYear(ReadOnlySpan<char> text) => text.IndexOfAnyExceptInRange('0', '9') == 4 || Year().IsMatch(text);

    private static bool TryParseCompact(ReadOnlySpan<char> text, out DateTime time)
    {
        time = default;
        return text.Length is 12 or 14
            && DateTime.TryParseExact(text, _compact.AsSpan(0, text.Length), CultureInfo.InvariantCulture, DateTimeStyles.None, out time);
    }

    private static decimal ValueOf(ReadOnlySpan<char> number)
    {
        var plain = number.Contains(',') ? number.ToString().Replace(',', '.') : number;
        return decimal.TryParse(plain, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value) ? value : 0;
    }

    private static bool TryParseEpoch(ReadOnlySpan<char> text, out DateTime time)
    {
        if (text.Length == _epochDigitsOfS && long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds))
        {
            time = DateTime.UnixEpoch.AddSeconds(seconds);
            return true;
        }

        var number = ValueOf(text);
        if (number is >= _firstSerialDay and < _lastSerialDay && text.ContainsAny('.', ','))
        {
            time = DateTime.FromOADate((double)number);
            return true;
        }

        time = default;
        if (!IsEpoch(text) || number is 0 or >= _mostEpoch)
        {
            return false;
        }

        // Unix time has ten digits in seconds, and three more for each finer unit.
        while (number >= _epochInS)
        {
            number /= 1000;
        }

        time = DateTime.UnixEpoch.AddTicks((long)(number * TimeSpan.TicksPerSecond));
        return true;
    }

    [GeneratedRegex(@"^([0-9]{1,2}[-/]([0-9]{1,2}|\p{L}{3})|\p{L}{3}-[0-9]{1,2}) [0-9]{1,2}:[0-9]{2}(:[0-9.]+)?$")]
    private static partial Regex DayAndMonth();

    /// <summary>A number of four digits, or three parts of a date.</summary>
    [GeneratedRegex(@"(?<![0-9])([0-9]{4}(?![0-9])|[0-9]{1,2}[-/.]([0-9]{1,2}|\p{L}{3})[-/.])")]
    private static partial Regex Year();

    [GeneratedRegex(@"^((mon|tue|wed|thu|fri|sat|sun)[a-z]*|mo|di|mi|do|fr|sa|so|[a-z]+tag|mittwoch)[ .,]+", RegexOptions.IgnoreCase)]
    private static partial Regex Weekday();

    [GeneratedRegex(@"\p{L}{3,}\.?")]
    private static partial Regex Word();

    /// <summary>The th of 4th, the point of "4. März", the colon of 04/Mar/2026:10:00, small words, and a remark in brackets.</summary>
    [GeneratedRegex(
        @"(?<=[0-9])(st|nd|rd|th)\b|(?<=^[0-9]+)\.(?= ?\p{L})|(?<=/[0-9]{4}):|\b(at|of|um|uhr|de|à)\b|@|\(.*\)|\u202f|\u00a0",
        RegexOptions.IgnoreCase)]
    private static partial Regex Filler();

    /// <summary>As the command <c>date</c> prints it: Mar 4 10:00:00 2026.</summary>
    [GeneratedRegex(@"(?<time>[0-9]{1,2}:[0-9:.]+( [AP]M)?) +(?<year>[0-9]{4})\s*$")]
    private static partial Regex YearLast();
}
