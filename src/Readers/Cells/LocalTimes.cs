namespace WalSweep.Readers;

/// <summary>Times without a zone, which repeat or skip an hour when the clocks change. All times are ticks.</summary>
internal static class LocalTimes
{
    private static readonly Lazy<TimeZoneInfo[]> _zones =
        new(() => [.. ZoneText.CommonPlaces.Select(place => ZoneText.PlaceOf(place.Name)).OfType<TimeZoneInfo>()]);

    public static TimeZoneInfo? Find(string? name) => name is null ? null
        : name.Equals(ZoneText.Utc, StringComparison.OrdinalIgnoreCase) ? TimeZoneInfo.Utc
        : ZoneText.PlaceOf(name)
            ?? throw new LogException(0, $"expected a zone such as Europe/Berlin or UTC, found {QuotedText.Of(name)}", option: "zone");

    /// <summary>A zone in which both times are in the hour that repeats, so that the smaller may be the later; or null.</summary>
    public static TimeZoneInfo? Repeating(long one, long other)
    {
        var (first, second) = (new DateTime(one), new DateTime(other));
        return Math.Abs(one - other) < TimeSpan.TicksPerHour && first is { Hour: < 4, DayOfWeek: DayOfWeek.Sunday }
            ? RepeatingAt(first, second)
            : null;
    }

    /// <summary>A zone whose clocks may have changed between two times, or null. An hour hardly matters if they are a day apart.</summary>
    public static TimeZoneInfo? Changing(long one, long other)
    {
        var (from, to) = (new DateTime(one), new DateTime(other));
        return other - one < TimeSpan.TicksPerDay && to is { DayOfWeek: DayOfWeek.Sunday } && (from.Hour < 4 || from.Day != to.Day)
            ? ChangingBetween(from, to)
            : null;
    }

    /// <summary>The doubt of a reading that took local times as they stand, although the clocks changed in some zones.</summary>
    public static Doubt AskForChange(int line, IEnumerable<TimeZoneInfo> zones) => Doubt.Ask(
        line, "the times have no zone, and the clocks may have changed between them",
        zones.Select(In).Prepend(new("without a change of the clocks", choice => choice with { Zone = ZoneText.Utc })));

    public static Alternative In(TimeZoneInfo zone) =>
        new($"with the clocks changing as in {zone.Id}", choice => choice with { Zone = zone.Id });

    /// <summary>
    /// Makes a function that converts local times to UTC, in the order in which they happened. In the hour that repeats, a time means its
    /// first occurrence, unless that order says otherwise.
    /// </summary>
    public static Func<long, long> ToUtc(TimeZoneInfo zone)
    {
        var (last, hasTurned) = (0L, false);
        return ticks =>
        {
            var (firstPass, secondPass) = OffsetsAt(zone, ticks);
            hasTurned = firstPass != secondPass && ticks - last < TimeSpan.TicksPerHour && (hasTurned || ticks < last);
            var offset = hasTurned || ticks == last ? secondPass : firstPass;
            last = ticks;
            return Math.Max(0, ticks - offset);
        };
    }

    /// <summary>
    /// The offsets of a local time, which differ in the hour that repeats. They are found from UTC, because .NET's own test for that hour
    /// fails in Europe/Dublin, whose winter time is a negative summer time.
    /// </summary>
    public static (long FirstPass, long SecondPass) OffsetsAt(TimeZoneInfo zone, long local)
    {
        long OffsetAt(long utc) => zone.GetUtcOffset(new DateTime(Math.Clamp(utc, 0, DateTime.MaxValue.Ticks), DateTimeKind.Utc)).Ticks;
        var (before, after) = (OffsetAt(local - TimeSpan.TicksPerDay), OffsetAt(local + TimeSpan.TicksPerDay));
        if (before == after || OffsetAt(local - after) != after)
        {
            return (before, before);
        }

        return OffsetAt(local - before) == before ? (before, after) : (after, after);
    }

    private static TimeZoneInfo? RepeatingAt(DateTime one, DateTime other) =>
        Array.Find(_zones.Value, zone => zone.IsAmbiguousTime(one) && zone.IsAmbiguousTime(other));

    private static TimeZoneInfo? ChangingBetween(DateTime from, DateTime to) => Array.Find(_zones.Value, zone =>
        (zone.GetUtcOffset(from) != zone.GetUtcOffset(to) || zone.IsAmbiguousTime(from) != zone.IsAmbiguousTime(to))
        && !zone.IsInvalidTime(from) && !zone.IsInvalidTime(to));
}
