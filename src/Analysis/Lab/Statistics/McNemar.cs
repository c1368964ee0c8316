using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Statistics;

/// <summary>
/// Compares how often an event happens under two versions on the same scenarios. Only discordant pairs matter: those with the event
/// under only the <c>first</c> or only the <c>second</c> version. Counts may reach 10¹¹.
/// <para>Sources: Q. McNemar, Psychometrika 12, 1947, with the exact distribution instead of the normal one; T. Tango, Statistics in
/// Medicine 17, 1998, for the difference of shares.</para>
/// </summary>
internal static class McNemar
{
    /// <summary>Two counts differ significantly below this p-value.</summary>
    public const double Significance = 0.05;

    private const int _mostSteps = 200;

    /// <summary>
    /// The exact p-value for "equally frequent under both": twice the smaller tail of a fair coin, at most 1. It can underflow to 0;
    /// use <see cref="LogPValue"/> then.
    /// </summary>
    /// <param name="first">Pairs with the event under only the first version.</param>
    /// <param name="second">Pairs with the event under only the second.</param>
    /// <exception cref="ArgumentOutOfRangeException">A count is negative.</exception>
    public static double PValue(long first, long second) => DeterministicMath.Exp(LogPValue(first, second));

    /// <summary>The natural logarithm of <see cref="PValue"/>.</summary>
    /// <inheritdoc cref="PValue"/>
    public static double LogPValue(long first, long second)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(first);
        ArgumentOutOfRangeException.ThrowIfNegative(second);
        return Math.Min(0, DeterministicMath.Log(2) + BinomialTails.LogAtMost(Math.Min(first, second), first + second, 0.5));
    }

    /// <summary>
    /// Tango's confidence interval of (first − second)/pairs: all differences that the score test does not reject. It is accurate for
    /// small samples, and never a single point. Without pairs it is [−1, 1].
    /// </summary>
    /// <param name="first">Pairs with the event under only the first version, at least 0.</param>
    /// <param name="second">Pairs with the event under only the second, at least 0.</param>
    /// <param name="pairs">All pairs, at least <paramref name="first"/> + <paramref name="second"/>.</param>
    /// <param name="confidence">Between 0 and 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Interval Difference(long first, long second, long pairs, double confidence = Interval.DefaultConfidence)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(first);
        ArgumentOutOfRangeException.ThrowIfNegative(second);
        ArgumentOutOfRangeException.ThrowIfLessThan(pairs, first + second);
        var z = Interval.StandardErrors(confidence);
        return pairs == 0
            ? new Interval(-1, 1)
            : new Interval(-UpperDifference(second, first, pairs, z), UpperDifference(first, second, pairs, z));
    }

    /// <summary>
    /// The largest difference whose score is not below −z, by bisection between the estimate and 1. The score falls as
    /// the difference grows.
    /// </summary>
    private static double UpperDifference(double first, double second, double pairs, double z)
    {
        var (low, high) = ((first - second) / pairs, 1.0);
        for (var step = 0; step < _mostSteps; step++)
        {
            var middle = (low + high) / 2;
            if (middle == low || middle == high)
            {
                break;
            }

            (low, high) = Score(first, second, pairs, middle) >= -z ? (middle, high) : (low, middle);
        }

        return high;
    }

    /// <summary>
    /// The score of a difference d: (first − second − pairs·d)/√(pairs·(2·q + d·(1 − d))). q is the most likely
    /// probability of a pair of the second kind under d, the larger root of 2·pairs·q² + b·q − second·d·(1 − d) = 0.
    /// </summary>
    private static double Score(double first, double second, double pairs, double difference)
    {
        var b = (((2 * pairs) - first + second) * difference) - first - second;
        var c = -second * difference * (1 - difference);
        var root = Math.Sqrt((b * b) - (8 * pairs * c));
        var q = b <= 0 ? (root - b) / (4 * pairs) : -2 * c / (root + b);
        var variance = pairs * ((2 * q) + (difference * (1 - difference)));
        return variance > 0 ? (first - second - (pairs * difference)) / Math.Sqrt(variance) : 0;
    }
}
