namespace WalSweep.Readers;

/// <summary>
/// Cumulative writes over time, in seconds from the start. The rate is constant between points, and the history repeats after its end.
/// </summary>
internal sealed class WriteHistory : IReading
{
    private readonly List<double> _timesS, _bytes;
    private readonly Func<double, string> _spell;

    /// <param name="timesS">At least two rising times, from 0.</param>
    /// <param name="bytes">What was written until each.</param>
    /// <param name="spell">Writes a time as the file does.</param>
    public WriteHistory(List<double> timesS, List<double> bytes, Func<double, string> spell)
    {
        (_timesS, _bytes, _spell) = (timesS, bytes, spell);
        for (var at = 1; at < timesS.Count; at++)
        {
            var lengthS = timesS[at] - timesS[at - 1];
            if (bytes[at] > bytes[at - 1])
            {
                LongestBusyS = Math.Max(LongestBusyS, lengthS);
            }

            // Allow for rounding errors, so that the first of equally busy periods wins.
            var perS = (bytes[at] - bytes[at - 1]) / lengthS;
            if (perS > Peak.BytesPerS * (1 + 1e-6))
            {
                Peak = (timesS[at - 1], lengthS, perS);
            }
        }
    }

    public double SpanS => _timesS[^1];

    public double MeanPerS => _bytes[^1] / SpanS;

    /// <summary>The longest non-idle period between two points. Shorter bursts may be invisible.</summary>
    public double LongestBusyS { get; }

    /// <summary>The busiest period between two points.</summary>
    public (double StartS, double LengthS, double BytesPerS) Peak { get; }

    /// <summary>The usual time between samples.</summary>
    public required double StepS { get; init; }

    /// <summary>Which column was read as what, such as <c>"wal" as rates</c>.</summary>
    public string Reading { get; set; } = "";

    /// <summary>How many rows were used and joined.</summary>
    public string Rows { get; set; } = "";

    public required Func<double, double, (int First, int Last)> LinesBetween { get; init; }

    public IReadOnlyList<Doubt> Doubts { get; set; } = [];

    public Alternative Source { get; set; } = new("", choice => choice);

    /// <summary>A sentence each on gaps, restarts and rows that were left out.</summary>
    public IReadOnlyList<string> Notes { get; set; } = [];

    public string TimeAt(double timeS) => _spell(timeS);

    public double BytesIn(double startS, double lengthS) => Math.Max(0, BytesUntil(startS + lengthS) - BytesUntil(startS));

    /// <summary>The time of the last sample at or before a time within the history. A gap counts as samples of 0.</summary>
    public double SampleBefore(double timeS) => timeS - ((timeS - _timesS[PeriodAt(timeS)]) % StepS);

    /// <summary>The time from a moment to the next point.</summary>
    public double RestOfPeriod(double timeS) => _timesS[PeriodAt(timeS % SpanS) + 1] - (timeS % SpanS);

    /// <summary>Splits an interval into equal parts and returns each part's peak rate.</summary>
    public double[] Peaks(double startS, double lengthS, int parts)
    {
        var peaks = new double[parts];
        int PartAt(double timeS) => (int)Math.Clamp((timeS - startS) / lengthS * parts, 0, parts - 1);
        for (var at = PeriodAt(startS); at + 1 < _timesS.Count && _timesS[at] < startS + lengthS; at++)
        {
            var perS = (_bytes[at + 1] - _bytes[at]) / (_timesS[at + 1] - _timesS[at]);
            for (var part = PartAt(_timesS[at]); part <= PartAt(Math.BitDecrement(_timesS[at + 1])); part++)
            {
                peaks[part] = Math.Max(peaks[part], perS);
            }
        }

        return peaks;
    }

    /// <summary>The start of the busiest interval of a given length. That interval always starts or ends at a point.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public double BusiestStart(double lengthS)
    {
        lengthS %= SpanS;
        var (bestS, most, ahead, behind) = (0.0, 0.0, 0, 0);
        ReadOnlySpan<double> timesS = CollectionsMarshal.AsSpan(_timesS), bytes = CollectionsMarshal.AsSpan(_bytes);
        for (var at = 0; at < timesS.Length; at++)
        {
            var after = timesS[at] + lengthS <= timesS[^1] ? BytesFrom(timesS, bytes, ref ahead, timesS[at] + lengthS) - bytes[at] : 0;
            var before = timesS[at] >= lengthS ? bytes[at] - BytesFrom(timesS, bytes, ref behind, timesS[at] - lengthS) : 0;
            if (after > most * (1 + 1e-9) || before > most * (1 + 1e-9))
            {
                (bestS, most) = before > after * (1 + 1e-9) ? (timesS[at] - lengthS, before) : (timesS[at], after);
            }
        }

        return bestS;
    }

    /// <summary>The bytes until a time, which is in the given period or a later one.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static double BytesFrom(ReadOnlySpan<double> timesS, ReadOnlySpan<double> bytes, ref int period, double timeS)
    {
        while (period + 2 < timesS.Length && timesS[period + 1] <= timeS)
        {
            period++;
        }

        var share = (timeS - timesS[period]) / (timesS[period + 1] - timesS[period]);
        return bytes[period] + (share * (bytes[period + 1] - bytes[period]));
    }

    private int PeriodAt(double timeS)
    {
        var index = _timesS.BinarySearch(timeS);
        var period = index >= 0 ? index : ~index - 1;
        return Math.Min(period, _timesS.Count - 2);
    }

    private double BytesUntil(double timeS)
    {
        var (rest, period) = (timeS % SpanS, PeriodAt(timeS % SpanS));
        return (Math.Round((timeS - rest) / SpanS) * _bytes[^1])
            + BytesFrom(CollectionsMarshal.AsSpan(_timesS), CollectionsMarshal.AsSpan(_bytes), ref period, rest);
    }
}
