using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Statistics;

/// <summary>
/// Binomial probabilities and tails for up to 10¹¹ trials, as natural logarithms so that none underflows.
/// <para>MathNet's incomplete beta function has only three correct digits at 10¹¹ trials. It also uses the platform's logarithm, whose
/// last digit differs between processors, and reports must be identical everywhere.</para>
/// <para>Single probabilities use Loader's saddle-point form, which avoids cancellation. Tails are summed from the largest term. The
/// relative error is below 3·10⁻¹¹ up to 2·10⁴ trials and below 2·10⁻⁸ at 10¹¹, where a tail takes 2 ms.</para>
/// <para>Source: C. Loader, "Fast and Accurate Computation of Binomial Probabilities", 2000.</para>
/// </summary>
internal static class BinomialTails
{
    /// <summary>Summing stops at a term this small, relative to the sum.</summary>
    private const double _negligible = 1e-18;

    /// <summary>Below this, Stirling's remainder comes from a table. From here on, five terms of its series give full precision.</summary>
    private const int _smallest = 16;

    private static readonly double[] _smallRemainders = SmallRemainders();

    /// <summary>ln P(X = successes).</summary>
    public static double LogMass(long successes, long trials, double share)
    {
        Check(successes, trials, share);
        return LogMass((double)successes, trials, share, 1 - share);
    }

    /// <summary>ln P(X ≤ successes).</summary>
    public static double LogAtMost(long successes, long trials, double share)
    {
        Check(successes, trials, share);
        return LogLower(successes, trials, share, 1 - share);
    }

    /// <summary>ln P(X ≥ successes).</summary>
    public static double LogAtLeast(long successes, long trials, double share)
    {
        Check(successes, trials, share);
        return LogLower(trials - successes, trials, 1 - share, share);
    }

    /// <summary>Sums the smaller tail: either up to <paramref name="k"/>, or its complement.</summary>
    private static double LogLower(double k, double n, double p, double q)
    {
        if (k >= n)
        {
            return 0;
        }

        return k + 1 <= (n + 1) * p
            ? LogMass(k, n, p, q) + DeterministicMath.Log(SumFrom(k, n, p, q))
            : LogOneMinusExp(LogMass(k + 1, n, p, q) + DeterministicMath.Log(SumFrom(n - k - 1, n, q, p)));
    }

    /// <summary>Σ P(X = i)/P(X = k) over i = k, k−1, …, 0. k is not above the mode, so the terms fall.</summary>
    private static double SumFrom(double k, double n, double p, double q)
    {
        var (sum, term, odds) = (1.0, 1.0, q / p);
        for (var i = k; i > 0 && term > _negligible * sum; i--)
        {
            term *= i / (n - i + 1) * odds;
            sum += term;
        }

        return sum;
    }

    private static double LogMass(double k, double n, double p, double q)
    {
        if (p == 0 || q == 0)
        {
            return k == (p == 0 ? 0 : n) ? 0 : double.NegativeInfinity;
        }

        if (k == 0 || k == n)
        {
            var (least, most) = k == 0 ? (p, q) : (q, p);
            return n * (least < 0.5 ? DeterministicMath.Log1p(-least) : DeterministicMath.Log(most));
        }

        return StirlingRemainder(n) - StirlingRemainder(k) - StirlingRemainder(n - k) - Deviance(k, n * p) - Deviance(n - k, n * q)
            - (0.5 * DeterministicMath.Log(2 * Math.PI * k * ((n - k) / n)));
    }

    /// <summary>x·ln(x/m) + m − x, without cancellation where x is near m.</summary>
    private static double Deviance(double x, double m)
    {
        if (Math.Abs(x - m) >= 0.1 * (x + m))
        {
            return (x * DeterministicMath.Log(x / m)) + m - x;
        }

        // With v = (x − m)/(x + m): ln(x/m) = 2·artanh v, and the sum is (x − m)·v + 2x·Σ v^(2j+1)/(2j+1).
        var v = (x - m) / (x + m);
        var (sum, power, square) = ((x - m) * v, 2 * x * v, v * v);
        for (var odd = 3; odd < 100; odd += 2)
        {
            power *= square;
            var next = sum + (power / odd);
            if (next == sum)
            {
                break;
            }

            sum = next;
        }

        return sum;
    }

    /// <summary>ln n! − ln(√(2πn)·(n/e)ⁿ).</summary>
    private static double StirlingRemainder(double n)
    {
        if (n < _smallest)
        {
            return _smallRemainders[(int)n];
        }

        var square = n * n;
        return ((1.0 / 12) - (((1.0 / 360) - (((1.0 / 1260) - (((1.0 / 1680) - (1.0 / 1188 / square)) / square)) / square)) / square)) / n;
    }

    private static double[] SmallRemainders()
    {
        var remainders = new double[_smallest];
        var factorial = 1.0;
        for (var n = 1; n < _smallest; n++)
        {
            factorial *= n;
            remainders[n] =
                DeterministicMath.Log(factorial) - ((n + 0.5) * DeterministicMath.Log(n)) + n - (0.5 * DeterministicMath.Log(2 * Math.PI));
        }

        return remainders;
    }

    /// <summary>ln(1 − eˣ) for x ≤ 0.</summary>
    private static double LogOneMinusExp(double x) => DeterministicMath.Log1p(-DeterministicMath.Exp(x));

    /// <summary>Without a share, it checks only the counts.</summary>
    internal static void Check(long successes, long trials, double share = 0)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(trials);
        ArgumentOutOfRangeException.ThrowIfNegative(successes);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(successes, trials);
        if (!(share >= 0 && share <= 1))
        {
            throw new ArgumentOutOfRangeException(nameof(share), share, "a share is between 0 and 1");
        }
    }
}
