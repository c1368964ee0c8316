namespace WalSweep.Analysis.Text;

/// <summary>
/// Formats numbers for figures and terminals: up to three digits, a no-break space and a fitting unit, in the invariant culture.
/// NaN is a dash.
/// </summary>
internal static class NumberText
{
    /// <summary>The time of a recovery that does not end.</summary>
    internal const string Never = "never";

    private const string _space = UnitText.Space;
    private const string _none = "–";

    private static readonly (double Size, string Name)[] _prefixes = [(1e12, "T"), (1e9, "G"), (1e6, "M"), (1e3, "k"), (1, "")];

    /// <summary>A value with its unit, such as 90 s, 12k/s or 64 MiB. Infinity means "no limit".</summary>
    public static string Value(double value, AxisUnit unit)
    {
        if (double.IsNaN(value))
        {
            return _none;
        }

        if (double.IsPositiveInfinity(value))
        {
            return Units.None;
        }

        var format = FormatOf(unit);
        return unit == AxisUnit.Seconds ? UnitText.Time(value, _space) : UnitText.Of(value, format.Units, format.Space) + format.Suffix;
    }

    /// <summary>
    /// An unrounded value in the unit that fits <paramref name="step"/>, so that all ticks of an axis share a unit (90 s, 100 s).
    /// </summary>
    public static string Mark(double value, double step, AxisUnit unit)
    {
        var format = FormatOf(unit);
        (double size, string name) = UnitText.UnitFor(step, format.Units);
        double scaled = value / size;
        string digits = scaled.ToString(scaled == 0 || Math.Abs(scaled) >= 1e-4 ? "0.########" : "0.####E+0", CultureInfo.InvariantCulture);
        return digits + format.Space + name + format.Suffix;
    }

    /// <summary>A duration in seconds, from nanoseconds to days.</summary>
    public static string Duration(double seconds) => Value(seconds, AxisUnit.Seconds);

    internal static string DurationOrNever(double seconds) => double.IsPositiveInfinity(seconds) ? Never : Duration(seconds);

    /// <summary>For a time from a histogram, whose third digit can differ from that of the exact time.</summary>
    internal static string RoughDuration(double seconds) =>
        seconds < UnitText.MinutesFromS ? Duration(TwoDigits(seconds)) : Rough(seconds, AxisUnit.Seconds);

    /// <summary>An amount of bytes with two significant digits.</summary>
    internal static string RoughBytes(double bytes) => Rough(bytes, AxisUnit.Bytes);

    /// <summary>A number rounded to two significant digits.</summary>
    internal static double TwoDigits(double value) =>
        double.Parse(value.ToString("E1", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    /// <summary>An amount of bytes, in powers of 1024.</summary>
    public static string Bytes(double bytes) => Value(bytes, AxisUnit.Bytes);

    /// <summary>Bytes kept over time, in byte·s.</summary>
    public static string ByteSeconds(double byteS) => Value(byteS, AxisUnit.ByteSeconds);

    /// <summary>A rate per second.</summary>
    public static string Rate(double perSecond) => Value(perSecond, AxisUnit.PerSecond);

    /// <summary>A number without a unit.</summary>
    public static string Plain(double value) => Value(value, AxisUnit.None);

    /// <summary>The time that something still takes, at least a second until it is done. "?" if unknown.</summary>
    internal static string TimeLeft(double seconds) => seconds < TimeSpan.MaxValue.TotalSeconds ? Duration(Math.Ceiling(seconds)) : "?";

    /// <summary>A count with its noun, such as 1 thread or 2 threads.</summary>
    /// <param name="count">How many.</param>
    /// <param name="noun">The singular; the plural adds an s.</param>
    public static string Counted(long count, string noun) => $"{Count(count)} {noun}{(count == 1 ? "" : "s")}";

    /// <summary>A whole number with thousands separators.</summary>
    public static string Count(long count)
    {
        // The default format is faster, and gives the same text for small numbers.
        var format = count is >= 0 and < 1000 ? null : "#,0";
        return count.ToString(format, CultureInfo.InvariantCulture);
    }

    /// <summary>Like <see cref="Count"/>, but whole millions are spelled out, as in "250 million".</summary>
    internal static string SpokenCount(long count)
    {
        const long Million = 1_000_000;
        return count % Million == 0 ? $"{Count(count / Million)}{_space}million" : Count(count);
    }

    /// <summary>A change between two formatted values. The first drops the unit that they share, as in "40 → 15 GiB".</summary>
    internal static string FromTo(string before, string after) => (before.Split(_space), after.Split(_space)) switch
    {
        ([var number, var unit], [_, var otherUnit]) when unit == otherUnit && unit != "%" => $"{number} → {after}",
        _ => $"{before} → {after}",
    };

    /// <summary>A share 0…1 as a rounded percentage. Only exactly 0 and 1 become 0 % and 100 %.</summary>
    public static string Percent(double share)
    {
        if (double.IsNaN(share))
        {
            return _none;
        }

        double percent = 100 * share;
        string text = percent switch
        {
            <= 0 => "0",
            < 0.1 => "<0.1",
            < 9.95 => percent.ToString("0.0", CultureInfo.InvariantCulture),
            >= 100 => "100",
            > 99.9 => ">99.9",
            >= 99.5 => percent.ToString("0.0", CultureInfo.InvariantCulture),
            _ => Whole(percent),
        };
        return text + _space + "%";
    }

    /// <summary>Like <see cref="Percent"/>, but with two significant digits below 0.1 %, such as 0.0011 % or 3.7E-5 %.</summary>
    public static string RarePercent(double share)
    {
        var percent = 100 * share;
        if (!(percent > 0 && percent < 0.1))
        {
            return Percent(share);
        }

        var scientific = percent.ToString("E1", CultureInfo.InvariantCulture);
        var exponent = int.Parse(scientific[(scientific.IndexOf('E', StringComparison.Ordinal) + 1)..], CultureInfo.InvariantCulture);
        return (exponent < -4
            ? percent.ToString("0.0E+0", CultureInfo.InvariantCulture)
            : percent.ToString($"F{1 - exponent}", CultureInfo.InvariantCulture)) + _space + "%";
    }

    /// <summary>An unrounded percentage, for axes.</summary>
    public static string ExactPercent(double share) => (100 * share).ToString("0.##########", CultureInfo.InvariantCulture) + _space + "%";

    /// <summary>
    /// A difference of shares in percentage points (pp), signed unless it is zero. A comparison precedes the sign: &gt;−0.1 pp.
    /// </summary>
    public static string Difference(double share)
    {
        var text = Percent(Math.Abs(share)).Replace("%", "pp", StringComparison.Ordinal);
        return share == 0 || double.IsNaN(share) ? text : Signed(share < 0, text);
    }

    /// <summary>A duration in seconds from counts with microsecond resolution. Smaller positive values are "&lt;1 µs".</summary>
    public static string CountedDuration(double seconds) => seconds is > 0 and < 0.9995e-6 ? $"<1{_space}µs" : Duration(seconds);

    /// <summary>A difference of such durations, signed unless it is zero. A comparison precedes the sign: &lt;+1 µs.</summary>
    public static string DurationDifference(double seconds) =>
        seconds == 0 || double.IsNaN(seconds) ? Duration(seconds) : Signed(seconds < 0, CountedDuration(Math.Abs(seconds)));

    private static string Rough(double value, AxisUnit unit)
    {
        var (size, _) = UnitText.UnitFor(value, FormatOf(unit).Units);
        return Value(size * TwoDigits(value / size), unit);
    }

    /// <summary>Rounds a small positive number. The format "0" is slow, so it only decides near a half.</summary>
    private static string Whole(double value)
    {
        var whole = (int)Math.Round(value);
        return Math.Abs(value - whole) < 0.499
            ? whole.ToString(CultureInfo.InvariantCulture)
            : value.ToString("0", CultureInfo.InvariantCulture);
    }

    /// <summary>Adds the sign to a magnitude. A leading comparison stays first, and flips for a negative sign.</summary>
    private static string Signed(bool isNegative, string text)
    {
        var sign = isNegative ? '−' : '+';
        return text[0] is '<' or '>' ? $"{(text[0] == '<' == isNegative ? '>' : '<')}{sign}{text[1..]}" : $"{sign}{text}";
    }

    /// <summary>The format of a unit: its multiples, the separator before their names, and the suffix after them.</summary>
    private static ((double Size, string Name)[] Units, string Space, string Suffix) FormatOf(AxisUnit unit) => unit switch
    {
        AxisUnit.Seconds => (UnitText.TimeUnits, _space, ""),
        AxisUnit.Bytes => (UnitText.ByteUnits, _space, ""),
        AxisUnit.ByteSeconds => (UnitText.ByteUnits, _space, "·s"),
        AxisUnit.BytesPerSecond => (UnitText.ByteUnits, _space, "/s"),
        AxisUnit.PerSecond => (_prefixes, "", "/s"),
        _ => (_prefixes, "", ""),
    };
}
