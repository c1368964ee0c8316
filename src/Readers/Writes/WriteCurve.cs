namespace WalSweep.Readers;

/// <summary>The bytes written until each time, while they are added up, with the repairs that this took.</summary>
/// <param name="samples">Those that it is made of.</param>
/// <param name="firstTicks">The time at which it begins.</param>
/// <param name="stepTicks">The usual time between samples.</param>
internal sealed class WriteCurve(List<WriteSample> samples, long firstTicks, long stepTicks)
{
    public long FirstTicks => firstTicks;

    public List<double> TimesS { get; } = new(samples.Count + 2) { 0 };

    public List<double> Bytes { get; } = new(samples.Count + 2) { 0 };

    /// <summary>A sentence on each repair.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>The readings without each repair.</summary>
    public List<Alternative> Rivals { get; } = [];

    /// <summary>How many samples were left out.</summary>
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

    public WriteHistory ToHistory(Func<long, string> spell) => new(TimesS, Bytes, timeS => spell(TicksAt(timeS)))
    {
        StepS = Period.SecondsOf(stepTicks),
        LinesBetween = (startS, endS) => (LineAt(startS), LineAt(endS)),
    };

    private long TicksAt(double timeS) => Math.Min(DateTime.MaxValue.Ticks, firstTicks + (long)Math.Round(timeS * TimeSpan.TicksPerSecond));

    /// <summary>The line of the last sample at or before a time.</summary>
    private int LineAt(double timeS) =>
        samples[Math.Max(0, ~samples.BinarySearch(new(TicksAt(timeS), double.PositiveInfinity, 0)) - 1)].Line;
}
