namespace WalSweep.Readers;

/// <summary>The bytes written until each time, while they are added up, with the repairs that this took.</summary>
internal sealed class WriteCurve(List<WriteSample> samples, long firstTicks, long stepTicks)
{
    /// <summary>A long gap lasts more than this many usual steps.</summary>
    private const int _gapSteps = 10;

    /// <summary>More long steps than this, each with some writes, are the samples of a quiet time.</summary>
    private const int _mostGaps = 3;

    /// <summary>Where gaps were cut out, and the length of all cuts so far.</summary>
    private readonly List<(double AtS, double TotalS)> _cuts = [];

    public long FirstTicks => firstTicks;

    public List<double> TimesS { get; private set; } = new(samples.Count + 2) { 0 };

    public List<double> Bytes { get; private set; } = new(samples.Count + 2) { 0 };

    /// <summary>A sentence on each repair.</summary>
    public List<string> Notes { get; } = [];

    public string[] GapNotes { get; set; } = [];

    public List<Doubt> Doubts { get; } = [];

    /// <summary>The first line before a gap in rates or amounts; null if there is none.</summary>
    public int? GapLine { get; set; }

    public int LeftOut { get; set; }

    public void AddUntil(long ticks, double writtenBytes)
    {
        TimesS.Add(Period.SecondsOf(ticks - firstTicks));
        Bytes.Add(Bytes[^1] + writtenBytes);
    }

    public void AddIdle(long fromTicks, long lengthTicks)
    {
        if (lengthTicks > 0)
        {
            AddUntil(fromTicks + lengthTicks, 0);
        }
    }

    /// <summary>Leaves out long gaps unless the user has said what they are, and raises the doubt about all gaps.</summary>
    public void SettleGaps(SampleKind kind, string? given)
    {
        var cutLine = given is null or ColumnChoice.Skip ? CutLongGaps(kind) : null;
        if (given is null && (cutLine ?? GapLine) is { } line)
        {
            Alternative[] skip = cutLine is null ? [] : [Alternative.Gaps(ColumnChoice.Skip, "without the long gaps")];
            Alternative[] held = GapLine is null ? [] : [Alternative.Gaps(ColumnChoice.Held, "with the last rate during the gaps")];
            var idle = Alternative.Gaps(ColumnChoice.Idle, "with no writes in the gaps");
            Doubts.Add(Doubt.Ask(line, "the samples have a gap after this line", [.. skip, idle, .. held]));
        }
    }

    /// <summary>Time without samples is no evidence of a low rate. If it is most of the history, only the rest is used.</summary>
    /// <returns>The line before the first cut; null if there is none.</returns>
    private int? CutLongGaps(SampleKind kind)
    {
        double LengthOf(int at) => TimesS[at] - TimesS[at - 1];
        double BytesOf(int at) => Bytes[at] - Bytes[at - 1];
        var gaps = Enumerable.Range(1, TimesS.Count - 1).Where(at => LengthOf(at) > _gapSteps * Period.SecondsOf(stepTicks)).ToHashSet();
        var quietStepS = gaps.Select(LengthOf).OrderDescending().ElementAtOrDefault(_mostGaps);
        gaps.RemoveWhere(at => BytesOf(at) > 0 && (kind == SampleKind.Rate || LengthOf(at) <= 2 * quietStepS));

        // A counter that kept rising during a gap is evidence of a high rate.
        var sampledPerS = (Bytes[^1] - gaps.Sum(BytesOf)) / (TimesS[^1] - gaps.Sum(LengthOf));
        gaps.RemoveWhere(at => BytesOf(at) / LengthOf(at) >= sampledPerS / 2);
        var share = gaps.Sum(LengthOf) / TimesS[^1];
        if (share <= 0.5)
        {
            return null;
        }

        var line = LineAt(TimesS[gaps.Min() - 1]);

        List<double> timesS = [0], bytes = [0];
        for (var at = 1; at < TimesS.Count; at++)
        {
            if (gaps.Contains(at))
            {
                _cuts.Add((timesS[^1], TimesS[at] - timesS[^1]));
                continue;
            }

            timesS.Add(timesS[^1] + LengthOf(at));
            bytes.Add(bytes[^1] + BytesOf(at));
        }

        (TimesS, Bytes) = (timesS, bytes);
        GapNotes = [$"Long gaps without samples are left out: {(int)(100 * share)} % of the history."];
        return line;
    }

    public WriteHistory ToHistory(Func<long, string> spell) => new(TimesS, Bytes, timeS => spell(TicksAt(timeS)))
    {
        StepS = Period.SecondsOf(stepTicks),
        LinesBetween = (startS, endS) => (LineAt(startS), LineAt(endS)),
    };

    private long TicksAt(double timeS)
    {
        var uncutS = timeS + _cuts.FindLast(cut => cut.AtS <= timeS).TotalS;
        return Math.Min(DateTime.MaxValue.Ticks, firstTicks + (long)Math.Round(uncutS * TimeSpan.TicksPerSecond));
    }

    /// <summary>The line of the last sample at or before a time.</summary>
    private int LineAt(double timeS) =>
        samples[Math.Max(0, ~samples.BinarySearch(new(TicksAt(timeS), double.PositiveInfinity, 0)) - 1)].Line;
}
