namespace WalSweep.Analysis.Statistics;

/// <summary>The minimum sample size for drawing, comparing or describing a result.</summary>
internal static class Sample
{
    /// <summary>
    /// With fewer trials, the interval of a mean is unreliable, and that of a share near one half is over 19 points wide.
    /// </summary>
    public const int Least = 100;
}

/// <summary>A number with its 95 % interval.</summary>
internal readonly record struct Measured(double Value, Interval Interval);

/// <summary>Gives the mean of some numbers, with its normal interval. Add them in a fixed order to get the same bits.</summary>
internal record struct MeanSums(double Count, double Sum, double Squares)
{
    private static readonly double _standardErrors = Interval.StandardErrors(Interval.DefaultConfidence);

    /// <summary>The value is NaN without numbers, and so is the interval with fewer than two.</summary>
    internal readonly Measured Mean
    {
        get
        {
            var mean = Sum / Count;
            var half = Count < 2 ? double.NaN : _standardErrors * Math.Sqrt(Math.Max(0, (Squares / Count) - (mean * mean)) / (Count - 1));
            return new(mean, new(mean - half, mean + half));
        }
    }

    internal readonly MeanSums Plus(MeanSums more) => new(Count + more.Count, Sum + more.Sum, Squares + more.Squares);

    /// <summary>NaN is left out.</summary>
    internal void Add(double value)
    {
        if (!double.IsNaN(value))
        {
            this = new(Count + 1, Sum + value, Squares + (value * value));
        }
    }
}
