namespace WalSweep.Readers;

/// <summary>What a write history's values mean.</summary>
internal enum SampleKind
{
    /// <summary>Bytes a second, until the next sample.</summary>
    Rate,

    /// <summary>The bytes written in the period that begins with the sample.</summary>
    Bytes,

    /// <summary>All bytes written so far. It may restart.</summary>
    Counter,

    /// <summary>The size of a file, which was written since the one before it.</summary>
    Files,

    /// <summary>A file that stands for one WAL segment, whatever its size.</summary>
    Segments,
}

/// <summary>A row of a write history. The value is in bytes, unless it is a bare number.</summary>
internal readonly record struct WriteSample(long Ticks, double Value, int Line, bool IsBare = false) : IComparable<WriteSample>
{
    public int CompareTo(WriteSample other) => Ticks != other.Ticks ? Ticks.CompareTo(other.Ticks) : Value.CompareTo(other.Value);
}

/// <summary>How often the values rise and fall. Dips are falls that are too small for a counter that restarts.</summary>
internal readonly record struct Course(int Rises, int Falls, int Dips)
{
    public bool IsRising => Rises > 1 && Rises > 4 * Falls;
}

/// <summary>Write samples, and what their order and values reveal.</summary>
internal sealed class WriteSamples
{
    private const int _judgedSteps = 2000;

    public List<WriteSample> All { get; private init; } = [];

    /// <summary>The bytes that a value of 1 stands for.</summary>
    public double Scale { get; private init; } = 1;

    public int Count => All.Count;

    /// <summary>Whether all have the same date, so that the order of day and month does not matter.</summary>
    public bool AreOfOneDay => All.TrueForAll(sample => sample.Ticks / TimeSpan.TicksPerDay == All[0].Ticks / TimeSpan.TicksPerDay);

    /// <summary>Whether time ran backwards in the file, and no zone explained it. Valid after <see cref="Sort"/>.</summary>
    public bool WereOutOfOrder { get; private set; }

    /// <summary>How many samples have the time of another one. Valid after <see cref="Sort"/>.</summary>
    public int Shared { get; private set; }

    /// <summary>How many of those have its value too.</summary>
    public int Repeated { get; private set; }

    /// <summary>Whether so many share a time but not a value that there must be several series.</summary>
    public bool ShareManyTimes => 10 * (Shared - Repeated) > Count;

    public double Largest => All.Max(sample => sample.Value);

    /// <summary>Reverses samples that are newest first, and sorts shuffled ones.</summary>
    public void PutInOrder()
    {
        var (forward, back) = (CountSteps((from, to) => to.Ticks > from.Ticks), CountSteps((from, to) => to.Ticks < from.Ticks));
        if (back > forward)
        {
            All.Reverse();
        }

        if (Math.Min(forward, back) > 1 + (Count / 10))
        {
            WereOutOfOrder = true;
            All.Sort();
        }
    }

    /// <summary>A zone whose change of the clocks explains an hour that repeats, or else one that is missing.</summary>
    public (TimeZoneInfo? Zone, bool Repeats) FindClockChange()
    {
        var (usual, skipping) = (Steps(SampleKind.Rate).Usual, default(TimeZoneInfo));
        for (var at = 1; at < Count; at++)
        {
            var (from, to) = (All[at - 1].Ticks, All[at].Ticks);
            if ((to < from || (to == from && All[at].Value != All[at - 1].Value)) && LocalTimes.Repeating(from, to) is { } zone)
            {
                return (zone, true);
            }

            var lacksHour = Math.Abs(to - from - usual - TimeSpan.TicksPerHour) < TimeSpan.TicksPerMinute;
            skipping ??= lacksHour ? LocalTimes.Changing(from, to) : null;
        }

        return (skipping, false);
    }

    public void Sort(TimeZoneInfo? zone)
    {
        var toUtc = zone is null ? null : LocalTimes.ToUtc(zone);
        for (var at = 0; at < Count && toUtc is not null; at++)
        {
            All[at] = All[at] with { Ticks = toUtc(All[at].Ticks) };
        }

        if (CountSteps((from, to) => to.CompareTo(from) < 0) > 0)
        {
            WereOutOfOrder |= CountSteps((from, to) => to.Ticks < from.Ticks) > 0;
            All.Sort();
        }

        Shared = CountSteps((from, to) => from.Ticks == to.Ticks);
        Repeated = Shared == 0 ? 0 : CountSteps((from, to) => from.Ticks == to.Ticks && from.Value == to.Value);
    }

    public Course Course() => new(
        CountSteps((from, to) => to.Value > from.Value), CountSteps((from, to) => to.Value < from.Value),
        CountSteps((from, to) => to.Value < from.Value && 2 * to.Value > from.Value));

    /// <summary>The usual time between samples, the longest that is not a gap, and whether most are like the usual one.</summary>
    public (long Usual, long Longest, bool AreRegular) Steps(SampleKind kind)
    {
        var stride = Math.Max(1, (Count - 1) / _judgedSteps);
        long[] steps = [.. Enumerable.Range(0, (Count - 1) / stride).Select(at => All[(at * stride) + 1].Ticks - All[at * stride].Ticks)
            .Where(step => step > 0).DefaultIfEmpty(TimeSpan.TicksPerSecond).Order()];

        // CloudWatch leaves idle periods out, so most steps may be gaps.
        var usual = steps[(steps.Length - 1) / (kind == SampleKind.Bytes ? 10 : 2)];
        var alike = steps.Count(step => Math.Abs(step - usual) <= usual / 5) / (double)steps.Length;
        return (usual, alike > 0.5 || kind == SampleKind.Bytes ? usual * 3 / 2 : usual * 5, alike > LogTable.Most);
    }

    /// <summary>A copy in which each sample is 1.</summary>
    public WriteSamples Counted() => new() { All = All.ConvertAll(sample => sample with { Value = 1, IsBare = true }) };

    /// <summary>A copy with one sample for each time, and in one unit. Samples of one time add up, or the highest counts.</summary>
    public WriteSamples Joined(double bytesEach, bool addsUp, double perS)
    {
        // Most files have nothing to join, and a large one should not be copied.
        if (CountSteps((from, to) => from.Ticks == to.Ticks || from.IsBare != to.IsBare) == 0)
        {
            return new() { All = All, Scale = (All[0].IsBare ? bytesEach : 1) / perS };
        }

        var joined = new List<WriteSample>(Count);
        foreach (var sample in CollectionsMarshal.AsSpan(All))
        {
            var value = (sample.IsBare ? sample.Value * bytesEach : sample.Value) / perS;
            if (joined is [.., var last] && last.Ticks == sample.Ticks)
            {
                joined[^1] = last with { Value = addsUp ? last.Value + value : Math.Max(last.Value, value) };
            }
            else
            {
                joined.Add(sample with { Value = value, IsBare = false });
            }
        }

        return joined.Count > 1 ? new() { All = joined } : throw new LogException(0, "a history needs at least two different times");
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private int CountSteps(Func<WriteSample, WriteSample, bool> fits)
    {
        var count = 0;
        for (var at = 1; at < All.Count; at++)
        {
            count += fits(All[at - 1], All[at]) ? 1 : 0;
        }

        return count;
    }
}
