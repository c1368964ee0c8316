using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Statistics;

/// <summary>
/// The confidence interval of a quantile as ranks, counted from 1. It is valid for any distribution, even with ties: the number of
/// values below the quantile is binomial, and its tails give the ranks.
/// <para>Source: H. A. David and H. N. Nagaraja, Order Statistics, 3rd edition, 2003, section 7.1.</para>
/// </summary>
/// <param name="Low">Rank of the lower end; 0 if the sample is too small.</param>
/// <param name="High">Rank of the upper end; count + 1 if the sample is too small.</param>
internal readonly record struct QuantileRanks(long Low, long High)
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

    /// <summary>The largest rank with P(X ≤ rank − 1) ≤ error.</summary>
    private static long LowRank(long count, double share, double logError) =>
        Bisection.Whole(passing: 0, failing: count + 1, rank => BinomialTails.LogAtMost(rank - 1, count, share) <= logError);
}
