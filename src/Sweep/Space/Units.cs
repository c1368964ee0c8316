using WalSweep.Readers;

namespace WalSweep.Sweep.Space;

/// <summary>
/// Reads and writes numbers with units ("30s", "64MiB", "5k/s"). The base units are seconds, bytes, entries and bytes per second. Decimal
/// units move the decimal point before the number is read, so "0.1ms" is the double nearest to 0.0001.
/// </summary>
internal static class Units
{
    /// <summary>The word for "without limit".</summary>
    public const string None = "none";

    internal const double KiB = 1024.0;
    internal const double MiB = 1024.0 * KiB;
    internal const double GiB = 1024.0 * MiB;
    internal const double TiB = 1024.0 * GiB;
    internal const double Hour = 3_600.0;
    internal const double Day = 24 * Hour;
    internal const double Year = 365 * Day;

    private const int _mostDigitsWithoutExponent = 15;

    private static readonly Unit[] _durations =
        [new("d", Day), new("h", Hour), new("min", 60), new("s", 1), new("ms", 1e-3, -3), new("us", 1e-6, -6)];

    private static readonly Unit[] _sizes =
    [
        new("TiB", TiB), new("GiB", GiB), new("MiB", MiB), new("KiB", KiB),
        new("TB", 1e12, 12), new("GB", 1e9, 9), new("MB", 1e6, 6), new("kB", 1e3, 3), new("B", 1),
    ];

    private static readonly Unit[] _counts = [new("G", 1e9, 9), new("M", 1e6, 6), new("k", 1e3, 3), new("", 1)];

    private static readonly Unit[] _pure = [new("", 1)];

    private static readonly string[] _rebuildTails = [.. Enum.GetValues<RebuildTail>().Select(Spelling.Of)];

    private static readonly string[] _rebuildTargets = [.. Enum.GetValues<RebuildTarget>().Select(Spelling.Of)];

    private static readonly string[] _leaseRenewals = [.. Enum.GetValues<LeaseRenewal>().Select(Spelling.Of)];

    /// <summary>Each kind's name, example and units, largest first.</summary>
    private static readonly Dictionary<UnitKind, (string Name, string Example, Unit[] Units)> _kinds = new()
    {
        [UnitKind.Duration] = ("a duration", " such as \"30s\" (us, ms, s, min, h, d)", _durations),
        [UnitKind.Size] = ("a size", " such as \"64MiB\" (B, KiB, MiB, GiB, TiB, kB, MB, GB, TB), in whole bytes", _sizes),
        [UnitKind.EntryRate] =
            ("entries per second", " such as \"5k/s\" (/s, k/s, M/s, G/s), or bytes such as \"20MB/s\"", PerSecond(_counts)),
        [UnitKind.ByteRate] = ("bytes per second", " such as \"200MiB/s\" (a size and /s)", PerSecond(_sizes)),
        [UnitKind.Count] = ("a whole number", " such as 3 or \"10k\" (k, M, G)", _counts),
        [UnitKind.Probability] = ("a probability from 0 to 1", "", _pure),
        [UnitKind.Ratio] = ("a number", "", _pure),
        [UnitKind.RebuildTail] = (OneOf(_rebuildTails), "", _pure),
        [UnitKind.RebuildTarget] = (OneOf(_rebuildTargets), "", _pure),
        [UnitKind.LeaseRenewal] = (OneOf(_leaseRenewals), "", _pure),
    };

    private readonly record struct Unit(string Suffix, double Size, int PowerOfTen = 0);

    /// <summary>A kind's suffixes, largest unit first; one may be empty.</summary>
    public static IEnumerable<string> Suffixes(UnitKind kind) => _kinds[kind].Units.Select(unit => unit.Suffix);

    /// <summary>The suffix of the base unit; empty for pure numbers.</summary>
    public static string BaseSuffix(UnitKind kind) => _kinds[kind].Units.First(unit => unit.Size == 1).Suffix;

    /// <summary>The words for 0, 1, … of an enum kind; empty for numeric kinds.</summary>
    internal static string[] Words(UnitKind kind) => kind switch
    {
        UnitKind.RebuildTail => _rebuildTails,
        UnitKind.RebuildTarget => _rebuildTargets,
        UnitKind.LeaseRenewal => _leaseRenewals,
        _ => [],
    };

    /// <summary>Whether the values of a kind are words, and not numbers.</summary>
    internal static bool IsWord(UnitKind kind) => Words(kind).Length > 0;

    private static string OneOf(string[] words) => $"\"{string.Join("\", \"", words[..^1])}\" or \"{words[^1]}\"";

    /// <summary>The same without "auto", which only stands for one of the others. It comes last, so the numbers are the same.</summary>
    internal static string[] ResolvedWords(UnitKind kind) =>
        kind == UnitKind.RebuildTail ? _rebuildTails[..(int)RebuildTail.Auto] : Words(kind);

    /// <summary>The kinds whose units a value may use. An entry rate may also be given in bytes per second.</summary>
    internal static IReadOnlyList<UnitKind> WrittenAs(UnitKind kind) => kind == UnitKind.EntryRate ? [kind, UnitKind.ByteRate] : [kind];

    /// <summary>Whether values must be written as strings rather than bare numbers.</summary>
    public static bool NeedsUnit(UnitKind kind) =>
        kind is UnitKind.Duration or UnitKind.Size or UnitKind.EntryRate or UnitKind.ByteRate || Words(kind).Length > 0;

    internal static string Name(UnitKind kind) => _kinds[kind].Name;

    /// <summary>The kind's name and an example, for error messages.</summary>
    public static string Describe(UnitKind kind) => _kinds[kind].Name + _kinds[kind].Example;

    /// <summary>Parses a number, an optional space and a unit. Signs, group separators and non-ASCII digits are rejected.</summary>
    /// <returns>Whether it succeeded. The value is in the base unit, finite and not negative.</returns>
    public static bool TryParse(string text, UnitKind kind, out double value)
    {
        if (Words(kind) is { Length: > 0 } words)
        {
            var index = Array.IndexOf(words, text);
            value = Math.Max(0, index);
            return index >= 0;
        }

        value = 0;
        var numberLength = DecimalNumber.LengthOf(text);
        var suffix = text.AsSpan(numberLength);
        if (suffix.Length > 1 && suffix[0] == ' ')
        {
            suffix = suffix[1..];
        }

        foreach (var unit in _kinds[kind].Units)
        {
            if (suffix.SequenceEqual(unit.Suffix))
            {
                var scaled = DecimalNumber.Parse(text.AsSpan(0, numberLength), unit.PowerOfTen) * (unit.PowerOfTen == 0 ? unit.Size : 1);
                value = double.IsNaN(scaled) ? 0 : scaled;
                return double.IsFinite(scaled);
            }
        }

        return false;
    }

    /// <summary>Converts a number with a separate unit ("ms") to the base unit.</summary>
    /// <returns>Whether the number and the unit are valid.</returns>
    public static bool TryParse(string number, string suffix, UnitKind kind, out double value)
    {
        value = 0;
        return DecimalNumber.LengthOf(number) == number.Length && TryParse(number + suffix, kind, out value);
    }

    /// <summary>Guesses a misspelt unit: "64mib" and "64M" give 64MiB, "5min." and "5m" give 5min, and the rate "5k" gives 5k/s.</summary>
    internal static string? Nearest(string text, UnitKind kind)
    {
        var number = text[..DecimalNumber.LengthOf(text)];
        var suffix = text[number.Length..].Trim();
        bool BeginAlike(string unit) =>
            unit.StartsWith(suffix, StringComparison.OrdinalIgnoreCase) || suffix.StartsWith(unit, StringComparison.OrdinalIgnoreCase);
        var unit = suffix.Length == 0 ? null : Suffixes(kind).FirstOrDefault(unit => unit.Length > 0 && BeginAlike(unit));
        return number.Length > 0 && unit is not null ? number + unit : null;
    }

    /// <summary>Formats in the base unit. Reads back as the same double.</summary>
    public static string FormatExact(double value, UnitKind kind) =>
        double.IsPositiveInfinity(value) ? None
        : Words(kind) is { Length: > 0 } words ? words[(int)value]
        : value.ToString("R", CultureInfo.InvariantCulture) + BaseSuffix(kind);

    /// <summary>
    /// Formats in the unit with the fewest digits, counting a leading 0 twice; the largest unit wins ties. Only extreme values get an
    /// exponent. Reads back as the same double.
    /// </summary>
    public static string Format(double value, UnitKind kind)
    {
        var best = FormatExact(value, kind);
        if (value == 0 || !double.IsFinite(value) || Words(kind).Length > 0)
        {
            return best;
        }

        var fewest = int.MaxValue;
        foreach (var unit in _kinds[kind].Units)
        {
            // A quotient can be one bit off a short number; rounding to fifteen digits recovers it.
            foreach (var format in (ReadOnlySpan<string>)["G15", "R", "0.#########"])
            {
                var number = (value / unit.Size).ToString(format, CultureInfo.InvariantCulture);
                var length = number.Length + (number.StartsWith('0') ? 1 : 0) + (number.Contains('E') ? _mostDigitsWithoutExponent : 0);
                if (length < fewest && TryParse(number, unit.Suffix, kind, out var readBack) && readBack == value)
                {
                    best = number + unit.Suffix;
                    fewest = length;
                }
            }
        }

        return best;
    }

    private static Unit[] PerSecond(Unit[] units) => [.. units.Select(unit => unit with { Suffix = unit.Suffix + "/s" })];
}

/// <summary>What a parameter measures, and so which <see cref="Units"/> a config may use.</summary>
public enum UnitKind
{
    /// <summary>Seconds.</summary>
    Duration,

    /// <summary>Bytes, always whole.</summary>
    Size,

    /// <summary>WAL entries per second.</summary>
    EntryRate,

    /// <summary>Bytes per second.</summary>
    ByteRate,

    /// <summary>Things, always whole.</summary>
    Count,

    /// <summary>A pure number from 0 to 1.</summary>
    Probability,

    /// <summary>A pure number.</summary>
    Ratio,

    /// <summary>A word for a value of <see cref="Engine.RebuildTail"/>.</summary>
    RebuildTail,

    /// <summary>A word for a value of <see cref="Engine.RebuildTarget"/>.</summary>
    RebuildTarget,

    /// <summary>A word for a value of <see cref="Engine.LeaseRenewal"/>.</summary>
    LeaseRenewal,
}
