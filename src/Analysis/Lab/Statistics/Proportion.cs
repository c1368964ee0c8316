using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Statistics;

/// <summary>
/// Confidence intervals for a share of up to 10¹¹ independent trials; 0 to 1 without trials.
/// <para>Sources: C. J. Clopper and E. S. Pearson, Biometrika 26, 1934; E. B. Wilson, JASA 22, 1927; on which to use: L. D. Brown, T.
/// T. Cai and A. DasGupta, Statistical Science 16, 2001.</para>
/// </summary>
internal static class Proportion
{
    /// <summary>
    /// With fewer successes or failures, the exact interval is used. 40 gives at least 94 % coverage for every share; 10 would give
    /// 93.4 %.
    /// </summary>
    public const long FewCounts = 40;

    private const int _mostSteps = 200;

    /// <summary>The exact interval below <see cref="FewCounts"/> successes or failures, otherwise Wilson's.</summary>
    /// <param name="successes">0…<paramref name="trials"/>.</param>
    /// <param name="trials">At least 0.</param>
    /// <param name="confidence">Between 0 and 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Interval Of(long successes, long trials, double confidence = Interval.DefaultConfidence) =>
        Math.Min(successes, trials - successes) < FewCounts ? Exact(successes, trials, confidence) : Wilson(successes, trials, confidence);

    /// <summary>
    /// The Clopper–Pearson interval, whose coverage is at least as stated. With no successes its upper end is 1 − (error/2)^(1/trials),
    /// about 3.7/trials at 95 %. Takes tens of microseconds for a thousand trials, and 20 ms for 10¹¹ with half successes.
    /// </summary>
    /// <inheritdoc cref="Of"/>
    public static Interval Exact(long successes, long trials, double confidence = Interval.DefaultConfidence)
    {
        BinomialTails.Check(successes, trials);
        var logError = DeterministicMath.Log(Interval.ErrorOfOneSide(confidence));
        if (trials == 0)
        {
            return new Interval(0, 1);
        }

        // No successes and all successes have closed forms. Expm1 stays precise for small arguments.
        var rest = logError / trials;
        var low = successes == 0 ? 0 : successes == trials ? DeterministicMath.Exp(rest) : LowEnd(successes, trials, logError);
        var high = successes == trials ? 1 : successes == 0 ? -DeterministicMath.Expm1(rest) : HighEnd(successes, trials, logError);
        return new Interval(low, high);
    }

    /// <summary>
    /// Wilson's interval: the shares that the score test does not reject. From about forty successes and forty failures on, it has
    /// about the stated coverage and is narrower than the exact interval.
    /// </summary>
    /// <inheritdoc cref="Of"/>
    public static Interval Wilson(long successes, long trials, double confidence = Interval.DefaultConfidence)
    {
        BinomialTails.Check(successes, trials);
        var z = Interval.StandardErrors(confidence);
        if (trials == 0)
        {
            return new Interval(0, 1);
        }

        // The product of both ends is successes²/(trials·(trials + z²)), which gives the lower end without cancellation.
        double k = successes;
        double n = trials;
        var high = (k + (z * z / 2) + (z * Math.Sqrt((k * ((n - k) / n)) + (z * z / 4)))) / (n + (z * z));
        return new Interval(k / n * k / (n + (z * z)) / high, successes == trials ? 1 : high);
    }

    /// <summary>Solves P(X ≥ k) = error for p. The derivative is k/p·P(X = k).</summary>
    private static double LowEnd(long k, long n, double logError) =>
        Solve(k, n, p => (BinomialTails.LogAtLeast(k, n, p), DeterministicMath.Log(k / p)), logError, isRising: true);

    /// <summary>Solves P(X ≤ k) = error for p. The derivative is −(n − k)/(1 − p)·P(X = k).</summary>
    private static double HighEnd(long k, long n, double logError) =>
        Solve(k, n, p => (BinomialTails.LogAtMost(k, n, p), DeterministicMath.Log((n - k) / (1 - p))), logError, isRising: false);

    /// <summary>
    /// Newton's method on the log of a tail, which is concave, so steps approach from one side. Falls back to bisection if a step
    /// leaves the bracket.
    /// </summary>
    private static double Solve(long k, long n, Func<double, (double LogTail, double LogFactor)> tail, double logError, bool isRising)
    {
        var share = k / (double)n;
        var (low, high) = isRising ? (0.0, share) : (share, 1.0);
        for (var step = 0; step < _mostSteps; step++)
        {
            var (logTail, logFactor) = tail(share);
            var slope = DeterministicMath.Exp(logFactor + BinomialTails.LogMass(k, n, share) - logTail) * (isRising ? 1 : -1);
            (low, high) = logTail > logError == isRising ? (low, share) : (share, high);
            var next = share + ((logError - logTail) / slope);
            if (Math.Abs(next - share) <= 1e-15 * share)
            {
                break;
            }

            share = next > low && next < high ? next : (low + high) / 2;
        }

        return share;
    }
}
