using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Statistics;

/// <summary>A closed interval. An end that is NaN leaves that side unbounded.</summary>
/// <param name="Low">Lower end, or NaN.</param>
/// <param name="High">Upper end, or NaN.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct Interval(double Low, double High)
{
    /// <summary>The confidence of all intervals, unless stated otherwise.</summary>
    public const double DefaultConfidence = 0.95;

    /// <summary>The interval without ends.</summary>
    public static Interval Unbounded { get; } = new(double.NaN, double.NaN);

    /// <summary>The interval of an exact value.</summary>
    public static Interval At(double value) => new(value, value);

    /// <summary>Half the width; NaN if an end is missing.</summary>
    public double HalfWidth => (High - Low) / 2;

    /// <summary>Whether the interval lies strictly below another. False if either facing end is missing.</summary>
    public bool IsBelow(Interval other) => High < other.Low;

    /// <summary>Whether a number lies in the interval, its ends included.</summary>
    public bool Contains(double value) => !(value < Low) && !(value > High);

    /// <summary>The error probability of each tail.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The confidence is not between 0 and 1, both excluded.</exception>
    internal static double ErrorOfOneSide(double confidence) =>
        confidence > 0 && confidence < 1
            ? (1 - confidence) / 2
            : throw new ArgumentOutOfRangeException(nameof(confidence), confidence, "a confidence is between 0 and 1, both excluded");

    /// <summary>The half-width of a normal interval in standard errors, such as 1.96 for 0.95.</summary>
    /// <exception cref="ArgumentOutOfRangeException">As for <see cref="ErrorOfOneSide"/>.</exception>
    internal static double StandardErrors(double confidence) => -StandardNormal.Quantile(ErrorOfOneSide(confidence));
}

/// <summary>
/// The confidence interval of a quantile as ranks, counted from 1. It is valid for any distribution, even with ties: the number of
/// values below the quantile is binomial, and its tails give the ranks.
/// <para>Source: H. A. David and H. N. Nagaraja, Order Statistics, 3rd edition, 2003, section 7.1.</para>
/// </summary>
/// <param name="Low">Rank of the lower end; 0 if the sample is too small.</param>
/// <param name="High">Rank of the upper end; count + 1 if the sample is too small.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct QuantileRanks(long Low, long High)
{
    /// <summary>Rounding tolerance when a tail is compared with the error.</summary>
    private const double _rounding = 1e-12;

    /// <summary>The ranks for a quantile. Takes under 1 ms for 10⁶ values and 0.1 s for 10¹¹.</summary>
    /// <param name="count">Sample size, at least 0.</param>
    /// <param name="perMille">1…999: 500 is the median, 990 the 99th percentile.</param>
    /// <param name="confidence">Between 0 and 1; half of the error on each side.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static QuantileRanks Of(long count, int perMille, double confidence = Interval.DefaultConfidence)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        ArgumentOutOfRangeException.ThrowIfLessThan(perMille, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(perMille, 999);
        return Of(count, perMille / 1000.0, (1000 - perMille) / 1000.0, confidence);
    }

    /// <summary>The ranks for any quantile between 0 and 1.</summary>
    internal static QuantileRanks Of(long count, double share) => Of(count, share, 1 - share, Interval.DefaultConfidence);

    private static QuantileRanks Of(long count, double below, double above, double confidence)
    {
        var logError = DeterministicMath.Log(Interval.ErrorOfOneSide(confidence)) + _rounding;
        return new QuantileRanks(LowRank(count, below, logError), count + 1 - LowRank(count, above, logError));
    }

    /// <summary>The rank of the first value that at least <paramref name="perMille"/> thousandths do not exceed.</summary>
    /// <param name="count">Sample size, at least 1.</param>
    /// <param name="perMille">1…1000.</param>
    public static long Nearest(long count, int perMille) => (long)(((Int128)count * perMille + 999) / 1000);

    /// <summary>The largest rank with P(X ≤ rank − 1) ≤ error, by bisection.</summary>
    private static long LowRank(long count, double share, double logError)
    {
        var (low, high) = (0L, count + 1);
        while (high - low > 1)
        {
            var middle = low + ((high - low) / 2);
            (low, high) = BinomialTails.LogAtMost(middle - 1, count, share) <= logError ? (middle, high) : (low, middle);
        }

        return low;
    }
}

/// <summary>The minimum sample size for drawing, comparing or describing a result.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Sample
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

    /// <summary>NaN is left out.</summary>
    internal void Add(double value)
    {
        if (!double.IsNaN(value))
        {
            this = new(Count + 1, Sum + value, Squares + (value * value));
        }
    }
}
