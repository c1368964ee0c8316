using WalSweep.Readers;

namespace WalSweep.Questions.Sizing;

/// <summary>
/// Rounds sizes up and times down to three digits, so that advice errs on the safe side. A size reads as in <see cref="UnitText"/>, but
/// is a config's value with a space, so that it parses back to exactly the size that was simulated.
/// </summary>
internal static class SizeText
{
    /// <summary>Stands for a size where none is enough.</summary>
    public const string NoSize = "more than any size";

    /// <summary>Keeps floating-point error from changing a number that is already round.</summary>
    private const double _rounding = 1e-6;

    private static readonly string[] _binary = ["B", "KiB", "MiB", "GiB", "TiB"];
    private static readonly string[] _decimal = ["B", "kB", "MB", "GB", "TB"];

    /// <summary>A size for people, such as 1.89 GiB or 2.03 GB; +∞ where none is enough.</summary>
    public static string RoundedUp(double bytes, bool isDecimal) =>
        !double.IsPositiveInfinity(bytes) && Round(bytes, isDecimal) is var (number, unit) ? Spaced(number + unit) : NoSize;

    /// <summary>A time in config syntax, rounded up to three digits in the unit of <see cref="Duration"/>: 12.2h.</summary>
    public static (string Text, double Seconds) TimeInConfig(double seconds)
    {
        var (size, unit) = Array.Find(UnitText.TimeUnits, one => one.Size <= Math.Max(1, seconds));
        var number = ThreeDigitsUp(seconds / size);
        return (number.ToString("0.##", CultureInfo.InvariantCulture) + unit, number * size);
    }

    /// <summary>The rounded size in bytes, as a config would parse it.</summary>
    public static double RoundedUpBytes(double bytes, bool isDecimal)
    {
        var (number, unit) = Round(bytes, isDecimal);
        return Units.TryParse(number, unit, UnitKind.Size, out var rounded) ? Math.Ceiling(rounded) : bytes;
    }

    /// <summary>A size from the user, with all its digits.</summary>
    public static string Exact(double bytes) => Spaced(InConfig(bytes));

    /// <summary>A config's value for people: 12.2h becomes 12.2 h.</summary>
    public static string Spaced(string inConfig) => inConfig.Insert(DecimalNumber.LengthOf(inConfig), UnitText.Space);

    /// <summary>A size in config syntax, in whole bytes: 7.07GiB if that round-trips.</summary>
    public static string InConfig(double bytes)
    {
        var whole = Math.Ceiling(bytes);

        // A config rounds a large size such as 10.1MiB up to whole bytes, which would then round up to 10.2MiB.
        foreach (var (less, isDecimal) in (ReadOnlySpan<(int, bool)>)[(0, false), (0, true), (whole > 1e6 ? 1 : 0, false)])
        {
            var (number, unit) = Round(whole - less, isDecimal);
            if (Units.TryParse(number, unit, UnitKind.Size, out var read) && Math.Ceiling(read) == whole)
            {
                return number + unit;
            }
        }

        return Units.Format(whole, UnitKind.Size);
    }

    /// <summary>Whether a size was written in powers of ten.</summary>
    public static bool IsDecimal(string size) => !size.EndsWith("iB", StringComparison.Ordinal);

    /// <summary>Whether a size from the user is round in powers of ten.</summary>
    public static bool IsDecimal(double bytes) => IsDecimal(InConfig(bytes));

    /// <summary>A time for people, rounded down. Under ten minutes, they say 200 s and not 3.33 min.</summary>
    public static string Duration(double seconds) => Math.Floor(seconds + _rounding) is >= 60 and < 600 and var whole
        ? UnitText.Of(whole, [whole % 60 == 0 ? (60, "min") : (1, "s")], UnitText.Space)
        : UnitText.TimeRoundedDown(seconds);

    private static (string Number, string Unit) Round(double bytes, bool isDecimal)
    {
        var (units, step) = isDecimal ? (_decimal, 1000.0) : (_binary, 1024.0);
        var index = 0;
        var value = bytes;
        while (value >= 1000 && index < units.Length - 1)
        {
            (value, index) = (value / step, index + 1);
        }

        return (ThreeDigitsUp(value).ToString("0.##", CultureInfo.InvariantCulture), units[index]);
    }

    /// <summary>For a number of at least 1.</summary>
    public static double ThreeDigitsUp(double value)
    {
        var scale = 100.0;
        for (var rest = value; rest >= 10; rest /= 10)
        {
            scale /= 10;
        }

        return Math.Ceiling((value * scale) - _rounding) / scale;
    }
}
