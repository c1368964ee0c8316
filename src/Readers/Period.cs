namespace WalSweep.Readers;

/// <summary>An outage, or a piece of one. Its length may be more exact than its times.</summary>
internal readonly record struct Period(double LengthS, int Order)
{
    /// <summary>Logs round times to seconds, so pieces of one outage may be this far apart.</summary>
    private const long _mostGapTicks = TimeSpan.TicksPerSecond;

    /// <summary>Lengths within this share count as equal, and smaller gaps between pieces are ignored.</summary>
    private const double _tolerance = 0.05;

    /// <summary>The host's number; −1 if the time is unknown, which prevents joining.</summary>
    public int Host { get; init; } = -1;

    /// <summary>Like <see cref="Host"/>, but also split by columns that might name the host.</summary>
    public int Source { get; init; } = -1;

    public long StartTicks { get; init; }

    public long EndTicks { get; init; }

    public int Pieces { get; init; } = 1;

    /// <summary>The lines of the first and the last row that it comes from.</summary>
    public (int First, int Last) Lines { get; init; }

    public string LinesText => Lines.First == Lines.Last ? $"line {Lines.First}"
        : $"lines {Math.Min(Lines.First, Lines.Last)} to {Math.Max(Lines.First, Lines.Last)}";

    public static double SecondsOf(long ticks) => ticks / (double)TimeSpan.TicksPerSecond;

    /// <summary>Whether a length could be the rounded span. Whole hours may be an hour off, and times may lack seconds.</summary>
    public static bool AreAlike(double lengthS, double spanS)
    {
        var roundingS = lengthS switch
        {
            0 => TimeSpan.SecondsPerMinute,
            _ when lengthS % TimeSpan.SecondsPerDay == 0 => TimeSpan.SecondsPerDay,
            _ when lengthS % TimeSpan.SecondsPerHour == 0 => TimeSpan.SecondsPerHour,
            _ when lengthS % TimeSpan.SecondsPerMinute == 0 || spanS % TimeSpan.SecondsPerMinute == 0 => TimeSpan.SecondsPerMinute,
            _ => 1.001,
        };
        return Math.Abs(lengthS - spanS) < Math.Max(roundingS, _tolerance * spanS);
    }

    /// <summary>Whether a length differs from the time between two local times by the hour of a change of the clocks.</summary>
    public static bool SpansClockChange(double lengthS, long start, long end) =>
        Math.Abs(Math.Abs(lengthS - SecondsOf(end - start)) - TimeSpan.SecondsPerHour) <= 60 && LocalTimes.Changing(start, end) is not null;

    /// <summary>Joins the periods of each host that touch or overlap, in place. The result is in the order of the log.</summary>
    public static List<Period> Join(List<Period> periods, Func<Period, int> hostOf)
    {
        periods.Sort((one, other) => (hostOf(one), one.StartTicks, one.Order).CompareTo((hostOf(other), other.StartTicks, other.Order)));
        var count = 0;
        foreach (var next in CollectionsMarshal.AsSpan(periods))
        {
            if (count > 0 && periods[count - 1] is var last && next.Host >= 0 && hostOf(next) == hostOf(last) && last.Reaches(next))
            {
                var end = Math.Max(last.EndTicks, next.EndTicks);
                var lengthS = Math.Max(SecondsOf(end - last.StartTicks), Math.Max(last.LengthS, next.LengthS));
                periods[count - 1] = last with
                {
                    EndTicks = end,
                    LengthS = lengthS,
                    Order = Math.Min(last.Order, next.Order),
                    Pieces = last.Pieces + 1,
                    Lines = (last.Lines.First, end > last.EndTicks ? next.Lines.Last : last.Lines.Last),
                };
            }
            else
            {
                periods[count++] = next;
            }
        }

        CollectionsMarshal.SetCount(periods, count);
        periods.Sort((one, other) => one.Order.CompareTo(other.Order));
        return periods;
    }

    /// <summary>
    /// A note on what <see cref="Join"/> merged, if anything. <paramref name="hosts"/> is the quoted host columns, or empty.
    /// </summary>
    public static IEnumerable<string> DescribeJoined(List<Period> joined, string pieces, string hosts)
    {
        var made = joined.FindAll(period => period.Pieces > 1);
        if (made.Count > 0)
        {
            var (same, outages) = (hosts.Length > 0 ? $" with the same {hosts}" : "", made.Count == 1 ? "outage" : "outages");
            yield return FormattableString.Invariant(
                $"{made.Sum(period => period.Pieces):N0} {pieces}{same} touch or overlap, and are joined into {made.Count:N0} {outages}.");
        }
    }

    /// <summary>The doubt if the clocks of some zone changed during an outage, or between two that would then be one.</summary>
    public static Doubt[] ClockChanges(List<Period> outages)
    {
        var timed = outages.Index().Where(one => one.Item.Host >= 0).OrderBy(one => (one.Item.Host, one.Item.StartTicks)).ToList();
        var during = timed.Select(one => (Place: one.Index, Zone: LocalTimes.Changing(one.Item.StartTicks, one.Item.EndTicks)))
            .Where(change => change.Zone is not null).ToList();
        var between = timed.Zip(timed.Skip(1)).Where(pair => pair.First.Item.MayTouch(pair.Second.Item))
            .Select(pair => (Place: pair.First.Index, Zone: LocalTimes.Changing(pair.First.Item.EndTicks, pair.Second.Item.StartTicks)))
            .ToList();
        var changes = during.Concat(between).OrderBy(change => change.Place).ToList();
        if (changes.Count == 0)
        {
            return [];
        }

        // Joining two outages can change a length by far more than the hour.
        Leeway? leeway = between.Count > 0 ? null : new(during.ConvertAll(change => change.Place), TimeSpan.SecondsPerHour);
        var doubt = LocalTimes.AskForChange(outages[changes[0].Place].Lines.First, changes.Select(change => change.Zone!).Distinct());
        return [doubt with { Leeway = leeway }];
    }

    /// <summary>Whether only the hour that the clocks skip lies between this outage and the next.</summary>
    private bool MayTouch(Period next) => next.Host == Host && SpansClockChange(0, EndTicks, next.StartTicks);

    private bool Reaches(Period next) => next.StartTicks - EndTicks
        <= Math.Min(_mostGapTicks, _tolerance * Math.Min(EndTicks - StartTicks, next.EndTicks - next.StartTicks));
}
