namespace WalSweep.Engine;

/// <summary>
/// The one form in which people read times and bytes: up to three significant digits, a space and the unit that fits, such as
/// 5.2 min or 64 MiB. Configs, rows and traces keep all digits instead, because programs read them.
/// </summary>
internal static class UnitText
{
    /// <summary>Keeps a number and its unit on one line. Errors and warnings have a plain space, so that logs can be searched.</summary>
    public const string Space = "\u00a0";

    /// <summary>People say 62 s and 137 s, not 1.04 min and 2.3 min.</summary>
    public const double MinutesFromS = 180;

    public static readonly (double Size, string Name)[] TimeUnits =
        [(86400, "d"), (3600, "h"), (60, "min"), (1, "s"), (1e-3, "ms"), (1e-6, "µs"), (1e-9, "ns")];

    public static readonly (double Size, string Name)[] ByteUnits =
        [(1L << 50, "PiB"), (1L << 40, "TiB"), (1L << 30, "GiB"), (1L << 20, "MiB"), (1L << 10, "KiB"), (1, "B")];

    /// <summary>From a minute on, a time has whole seconds, or two digits of a larger unit.</summary>
    public static string Time(double seconds, string space = " ")
    {
        var size = UnitFor(seconds, TimeUnits).Size;
        if (size <= 1)
        {
            return Of(seconds, TimeUnits, space);
        }

        var wholeS = Nearest(seconds);
        if (Math.Abs(wholeS) < MinutesFromS && wholeS % 60 != 0)
        {
            return Of(wholeS, [(1, "s")], space);
        }

        var step = Math.Abs(seconds) < 10 * size ? size / 10 : size;
        return Of(step * Nearest(seconds / step), TimeUnits, space);
    }

    public static string Bytes(double bytes, int extraDigits = 0) => Of(bytes, ByteUnits, " ", extraDigits);

    /// <summary>A time that is never overstated, such as how long a size lasts.</summary>
    public static string TimeRoundedDown(double seconds)
    {
        // Floating-point error must not lower a time that is already round.
        var raisedS = seconds * (1 + 1e-9);
        var size = UnitFor(raisedS, TimeUnits, leastShare: 1).Size;
        var step = size / (raisedS >= 100 * size ? 1 : raisedS >= 10 * size ? 10 : 100);
        return Of(Math.Floor(raisedS / step) * step, TimeUnits, Space);
    }

    /// <summary>A value in the one of <paramref name="units"/> that fits it. Zero is in the base unit.</summary>
    public static string Of(double value, (double Size, string Name)[] units, string space, int extraDigits = 0)
    {
        var (size, name) = UnitFor(value == 0 ? 1 : value, units);
        var extra = new string('#', extraDigits);
        var format = Math.Abs(value / size) switch
        {
            >= 1e15 or (> 0 and < 0.001) => $"0.##{extra}E+0",
            >= 99.95 => $"0.{extra}",
            >= 9.995 => $"0.#{extra}",
            >= 0.9995 => $"0.##{extra}",
            _ => $"0.####{extra}",
        };
        return (value == 0 ? 0 : value / size).ToString(format, CultureInfo.InvariantCulture) + space + name;
    }

    /// <summary>The largest unit not above the value. By default, a value that would round up to the next unit gets that one.</summary>
    public static (double Size, string Name) UnitFor(double value, (double Size, string Name)[] units, double leastShare = 0.9995) =>
        units.FirstOrDefault(unit => Math.Abs(value) >= unit.Size * leastShare, units[^1]);

    private static double Nearest(double value) => Math.CopySign(Math.Floor(Math.Abs(value) + 0.5), value);
}
