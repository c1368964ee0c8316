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
