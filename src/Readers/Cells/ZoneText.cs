using System.Collections.Concurrent;

namespace WalSweep.Readers;

/// <summary>Time zones by name: CET, UTC+2, Europe/Berlin.</summary>
internal static partial class ZoneText
{
    public const string Utc = "UTC";

    /// <summary>Unambiguous abbreviations and their UTC offsets in hours, from the IANA time zone database.</summary>
    private static readonly Dictionary<string, double> _clear = Table(
        "UTC 0 GMT 0 WET 0 WEST 1 CET 1 CEST 2 MEZ 1 MESZ 2 EET 2 EEST 3 MSK 3 SAST 2 HKT 8 SGT 8 JST 9 KST 9 AWST 8 ACST 9.5 ACDT 10.5 "
        + "AEST 10 AEDT 11 NZST 12 NZDT 13 EST -5 EDT -4 MST -7 MDT -6 PST -8 PDT -7 AKST -9 AKDT -8 HST -10");

    /// <summary>Ambiguous abbreviations, such as CST for Chicago or China. These offsets apply if the partner appears too.</summary>
    private static readonly Dictionary<string, double> _paired = Table("CST -6 CDT -5 BST 1 AST -4 ADT -3");

    private static readonly string[][] _partners = [["CST", "CDT"], ["BST", "GMT"], ["AST", "ADT"]];

    private static readonly ConcurrentDictionary<string, TimeZoneInfo?> _places = new();

    /// <summary>One zone for each common date and hour of a clock change. The Windows names are from CLDR's windowsZones.xml.</summary>
    public static IReadOnlyList<(string Name, string OnWindows)> CommonPlaces { get; } =
    [
        ("Europe/Berlin", "W. Europe Standard Time"), ("Europe/London", "GMT Standard Time"), ("Europe/Helsinki", "FLE Standard Time"),
        ("America/New_York", "Eastern Standard Time"), ("Australia/Sydney", "AUS Eastern Standard Time"),
        ("Pacific/Auckland", "New Zealand Standard Time"),
    ];

    /// <summary>The name of the zone in a time; UTC if it gives its offset, and null if it has no zone.</summary>
    public static string? NameIn(string text) => HasOffset(text) ? Utc : Zone().Match(text) is { Success: true } zone ? NameOf(zone) : null;

    /// <summary>A zone that cannot be compared with the log's other zones, or null. A log with one zone needs no offset.</summary>
    public static string? FindUnclear(IReadOnlySet<string> names) =>
        names.Count < 2 || Array.Exists(_partners, pair => names.SetEquals(pair)) ? null
        : names.FirstOrDefault(name => !_clear.ContainsKey(name) && PlaceOf(name) is null);

    /// <summary>Takes the zone's name out of a time.</summary>
    /// <returns>The remaining text, and a function from local time to UTC offset.</returns>
    public static (string Time, Func<DateTime, TimeSpan> OffsetAt) Split(string text)
    {
        var zone = Zone().Match(text);
        var rest = zone.Success ? text.Remove(zone.Index, zone.Length) : text;
        if (!zone.Success || HasOffset(rest))
        {
            return (rest, _ => TimeSpan.Zero);
        }

        var name = NameOf(zone);
        if (PlaceOf(name) is { } place)
        {
            return (rest, local => new(LocalTimes.OffsetsAt(place, local.Ticks).SecondPass));
        }

        int Number(string group) =>
            zone.Groups[group] is { Success: true } found ? int.Parse(found.Value, CultureInfo.InvariantCulture) : 0;
        var added = (Number("hours") + (Number("minutes") / 60.0)) * (zone.Groups["sign"].Value == "-" ? -1 : 1);
        return (rest, _ => TimeSpan.FromHours(_clear.GetValueOrDefault(name) + _paired.GetValueOrDefault(name) + added));
    }

    /// <summary>The zone with a name such as Europe/Berlin, or null.</summary>
    public static TimeZoneInfo? PlaceOf(string name) => name.Contains('/') ? _places.GetOrAdd(name, FindPlace) : null;

    private static TimeZoneInfo? FindPlace(string name) =>
        TimeZoneInfo.TryFindSystemTimeZoneById(name, out var place) ? place : FromWindows(name);

    /// <summary>Windows knows IANA names only through ICU, which Server 2019 lacks.</summary>
    private static TimeZoneInfo? FromWindows(string name) =>
        CommonPlaces.FirstOrDefault(place => place.Name == name).OnWindows is { } id
        && TimeZoneInfo.TryFindSystemTimeZoneById(id, out var zone)
            ? TimeZoneInfo.CreateCustomTimeZone(name, zone.BaseUtcOffset, name, name, name, zone.GetAdjustmentRules())
            : FromOffsetInName(name);

    /// <summary>The sign is reversed: Etc/GMT+5 is five hours behind UTC.</summary>
    private static TimeZoneInfo? FromOffsetInName(string name) =>
        name.StartsWith("Etc/GMT", StringComparison.Ordinal)
        && int.TryParse(name["Etc/GMT".Length..], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out int hours)
        && hours is >= -14 and <= 12
            ? TimeZoneInfo.CreateCustomTimeZone(name, TimeSpan.FromHours(-hours), name, name)
            : null;

    private static string NameOf(Match zone)
    {
        var name = zone.Groups["name"].Value;
        return name.Contains('/') ? name : name.ToUpperInvariant();
    }

    private static bool HasOffset(string text) => Offset().IsMatch(text);

    private static Dictionary<string, double> Table(string text) =>
        text.Split(' ').Chunk(2).ToDictionary(pair => pair[0], pair => double.Parse(pair[1], CultureInfo.InvariantCulture));

    /// <summary>A zone follows the time of day. Etc/GMT+5 is a name, of UTC−5. EST+5 is refused: its sign is unclear.</summary>
    [GeneratedRegex(
        """
        (?<=:[0-9]{2}.{0,40}) [\[(]? (?<![a-z])
        (?: (?<name>etc/gmt[+-]?[0-9]{1,2}|[a-z]+(?:/[a-z_-]+){1,2})
          | (?<name>utc|gmt) \s? (?<sign>[+-]) (?<hours>[0-9]{1,2}) :? (?<minutes>[0-9]{2})?
          | (?<name>utc|mes?z|msk|(?!oct|okt|sept|sat)[a-z]{2,4}t) )
        (?![a-z]|[+-][0-9](?![0-9])) [\])]?
        """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace | RegexOptions.CultureInvariant)]
    private static partial Regex Zone();

    [GeneratedRegex(@":[0-9.,]+ ?([+-][0-9]{2}|Z\b)")]
    private static partial Regex Offset();
}
