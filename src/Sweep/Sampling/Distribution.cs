namespace WalSweep.Sweep.Sampling;

/// <summary>
/// An immutable distribution, sampled through its quantile function. Values never fall as the uniform grows, so common random numbers stay
/// common when an argument changes.
/// </summary>
/// <remarks>
/// Truncation restricts the uniform to [F(min), F(max)], so no draw is rejected. Both ends are computed without cancellation, so windows
/// far out in a tail stay accurate.
/// </remarks>
internal sealed class Distribution
{
    private readonly Kind _kind;
    private readonly double _scale; // The unit: mean, scale, median, lower bound.
    private readonly double _shape; // Weibull's shape, the lognormal's sigma.
    private readonly double _start; // The window that u is stretched over, in the kind's own coordinate: start + u · span.
    private readonly double _span;
    private readonly double _power; // Turns that coordinate into a multiple of the scale.
    private readonly double[] _values = []; // Choice and empirical; ascending.
    private readonly double[] _cumulative = []; // Cumulative weights, ending in 1; empty if unweighted.

    private enum Kind : byte
    {
        Uniform,
        LogUniform,
        Exponential,
        Weibull,
        LogNormal,
        EqualValues,
        WeightedValues,
    }

    /// <summary>The smallest possible sample.</summary>
    public double Min { get; }

    /// <summary>The largest possible sample; +∞ if unbounded.</summary>
    public double Max { get; }

    /// <summary>Whether every sample is a whole number; see <see cref="ToWhole"/>.</summary>
    public bool IsWhole { get; }

    /// <summary>Whether it is log-uniform with exponents that <see cref="DeterministicMath.ExpOfSimple"/> accepts.</summary>
    internal bool IsSimpleLogUniform => _kind == Kind.LogUniform && _span < DeterministicMath.LargestSimpleExponent;

    /// <summary>A log-uniform sample is scale · e^(u · span), before rounding and clamping.</summary>
    internal (double Scale, double Span) ScaleAndSpan => (_scale, _span);

    /// <summary>The value at cumulative probability u.</summary>
    /// <param name="u">In (0, 1), as from <see cref="CounterRandom.ToUniform"/>.</param>
    public double Sample(double u)
    {
        double value = _kind switch
        {
            Kind.Uniform => _start + (u * _span),
            Kind.LogUniform => _scale * DeterministicMath.Exp(u * _span),
            Kind.Exponential => _scale * ExponentialQuantile(u),
            Kind.Weibull => _scale * DeterministicMath.Pow(ExponentialQuantile(u), _power),
            Kind.LogNormal => _scale * DeterministicMath.Exp(_power * StandardNormal.Quantile(_start + (u * _span))),
            Kind.EqualValues => _values[(int)Math.Ceiling(u * _values.Length) - 1],
            _ => _values[FirstAtLeast(_cumulative, u)],
        };
        if (IsWhole)
        {
            value = Math.Floor(value);
        }

        // Rounding may overshoot a bound by one ulp.
        return value < Min ? Min : value > Max ? Max : value;
    }

    /// <summary>The unit exponential's quantile inside the window: start - ln(1 - u · span).</summary>
    private double ExponentialQuantile(double u) => _start - DeterministicMath.Log1p(-(u * _span));

    /// <summary>The first index whose entry reaches u; the last entry is 1.</summary>
    private static int FirstAtLeast(double[] ascending, double u)
    {
        int low = 0;
        for (int length = ascending.Length; length > 1; length -= length / 2)
        {
            // Multiplies, because a branch would be mispredicted.
            low += (ascending[low + (length / 2) - 1] < u ? 1 : 0) * (length / 2);
        }

        return low;
    }

    /// <summary>
    /// The whole-number version: each n gets the probability of [n, n + 1), with the upper bound raised by one. So uniform(1, 4) gives 1,
    /// 2, 3 and 4 a quarter each. Listed values are unchanged.
    /// </summary>
    /// <exception cref="ArgumentException">A bound or listed value is not a whole number within ±2^53.</exception>
    public Distribution ToWhole()
    {
        if (IsWhole)
        {
            return this;
        }

        if (_values.Length > 0)
        {
            RequireWhole(Array.Find(_values, value => !IsWholeOrNoLimit(value)), "every listed value"); // 0 if all are.
            return new Distribution(_values, _cumulative, whole: true);
        }

        RequireWhole(Min, "the lower bound");
        RequireWhole(Max, "the upper bound");
        return new Distribution(_kind, _scale, _shape, Min, Max, whole: true);
    }

    private Distribution(Kind kind, double scale, double shape, double min, double max, bool whole = false)
    {
        _kind = kind;
        _scale = scale;
        _shape = shape;
        Min = min;
        Max = max;
        IsWhole = whole;

        double end = whole ? max + 1.0 : max; // The last whole number owns the unit above it.
        (_start, _span, _power) = kind switch
        {
            Kind.Uniform => (min, end - min, 0.0),
            Kind.LogUniform => (0.0, DeterministicMath.Log(end / min), 0.0),
            Kind.Exponential => ExponentialWindow(min / scale, end / scale, 1.0),
            Kind.Weibull => ExponentialWindow(
                DeterministicMath.Pow(min / scale, shape), DeterministicMath.Pow(end / scale, shape), 1.0 / shape),
            Kind.LogNormal => NormalWindow(
                DeterministicMath.Log(min / scale) / shape, DeterministicMath.Log(end / scale) / shape, shape),
            _ => (0.0, 0.0, 0.0),
        };
        Require(
            _span != 0.0 && double.IsFinite(_span) && double.IsFinite(_start),
            $"practically no value lies between {new DrawnNumber(min)} and {new DrawnNumber(max)}; widen the bounds");
        Require(double.IsFinite(Sample(CounterRandom.LargestUniform)), $"the largest samples overflow; give an upper bound");
    }

    private Distribution(double[] values, double[] cumulative, bool whole = false)
    {
        _kind = cumulative.Length > 0 ? Kind.WeightedValues : Kind.EqualValues;
        _values = values;
        _cumulative = cumulative;
        Min = values[0];
        Max = values[^1];
        IsWhole = whole;
    }

    /// <summary>Equally dense between two bounds.</summary>
    /// <exception cref="ArgumentException">The bounds are not finite and ascending.</exception>
    public static Distribution Uniform(double min, double max)
    {
        RequireFiniteBounds(min, max);
        RequireFinite(max - min, "the distance between the bounds");
        return new Distribution(Kind.Uniform, 0.0, 0.0, min, max);
    }

    /// <summary>A value whose logarithm is uniform: equal ratios are equally likely.</summary>
    /// <exception cref="ArgumentException">The bounds are not finite, positive and ascending.</exception>
    public static Distribution LogUniform(double min, double max)
    {
        RequirePositive(min, "the lower bound");
        RequireFiniteBounds(min, max);
        RequireFinite(max / min, "the ratio of the bounds");
        return new Distribution(Kind.LogUniform, min, 0.0, min, max);
    }

    /// <summary>Memoryless: F(x) = 1 - exp(-x/mean), before truncation.</summary>
    /// <exception cref="ArgumentException">A parameter is out of range, or the bounds enclose practically no probability.</exception>
    public static Distribution Exponential(double mean, double min = 0.0, double max = double.PositiveInfinity)
    {
        RequirePositive(mean, "the mean");
        RequireTruncation(min, max);
        return new Distribution(Kind.Exponential, mean, 0.0, min, max);
    }

    /// <summary>F(x) = 1 - exp(-(x/scale)^shape), before truncation.</summary>
    /// <exception cref="ArgumentException">A parameter is out of range, or the bounds enclose practically no probability.</exception>
    public static Distribution Weibull(double scale, double shape, double min = 0.0, double max = double.PositiveInfinity)
    {
        RequirePositive(scale, "the scale");
        RequirePositiveRatio(shape, "the shape");
        RequireTruncation(min, max);
        return new Distribution(Kind.Weibull, scale, shape, min, max);
    }

    /// <summary>F(x) = Φ(ln(x/median)/sigma), before truncation.</summary>
    /// <exception cref="ArgumentException">A parameter is out of range, or the bounds enclose practically no probability.</exception>
    public static Distribution LogNormal(double median, double sigma, double min = 0.0, double max = double.PositiveInfinity)
    {
        RequirePositive(median, "the median");
        RequirePositiveRatio(sigma, "sigma");
        RequireTruncation(min, max);
        return new Distribution(Kind.LogNormal, median, sigma, min, max);
    }

    /// <summary>One of the values listed, equally likely or by weight.</summary>
    /// <param name="values">Distinct, in any order. One may be +∞, for no limit.</param>
    /// <param name="weights">One positive weight per value, with any sum; empty for equal weights.</param>
    /// <exception cref="ArgumentException">The list is empty, a value is repeated or NaN, or the weights do not fit.</exception>
    public static Distribution Choice(ReadOnlySpan<double> values, ReadOnlySpan<double> weights = default)
    {
        double[] sorted = Sorted(values, "every value", value => !double.IsFinite(value) && !double.IsPositiveInfinity(value));
        for (int i = 1; i < sorted.Length; i++)
        {
            Require(sorted[i] != sorted[i - 1], $"the value {new DrawnNumber(sorted[i])} is listed twice");
        }

        if (weights.IsEmpty)
        {
            return new Distribution(sorted, []);
        }

        Require(weights.Length == values.Length, $"there are {values.Length} values but {weights.Length} weights");
        double[] sortedWeights = weights.ToArray();
        Array.Sort(values.ToArray(), sortedWeights);
        return new Distribution(sorted, Accumulate(sortedWeights));
    }

    /// <summary>Picks one of the observed samples, each equally likely, without interpolation.</summary>
    /// <exception cref="ArgumentException">The list is empty, or a sample is not finite.</exception>
    public static Distribution Empirical(ReadOnlySpan<double> samples) =>
        new(Sorted(samples, "every sample", value => !double.IsFinite(value)), []);

    /// <summary>Survival falls from 1 at the window's start to 1 - span at its end, relative to the start (memorylessness).</summary>
    private static (double Start, double Span, double Power) ExponentialWindow(double from, double to, double power) =>
        (from, -DeterministicMath.Expm1(from - to), power);

    /// <summary>A window above the median is reflected below it, where probabilities have their full precision.</summary>
    private static (double Start, double Span, double Power) NormalWindow(double from, double to, double sigma)
    {
        double sign = from > 0.0 ? -1.0 : 1.0;
        double start = StandardNormal.Cdf(sign * from);
        return (start, StandardNormal.Cdf(sign * to) - start, sign * sigma);
    }

    private static double[] Accumulate(double[] weights)
    {
        var cumulative = new double[weights.Length];
        double sum = 0.0;
        for (int i = 0; i < weights.Length; i++)
        {
            RequirePositiveRatio(weights[i], "every weight");
            sum += weights[i];
            cumulative[i] = sum;
        }

        RequireFinite(sum, "the sum of the weights");
        for (int i = 0; i < cumulative.Length; i++)
        {
            cumulative[i] /= sum;
        }

        return cumulative;
    }

    private static double[] Sorted(ReadOnlySpan<double> values, string what, Predicate<double> isRefused)
    {
        Require(!values.IsEmpty, $"the list is empty; at least one value is needed");
        double[] sorted = values.ToArray();
        RequireFinite(Array.Find(sorted, isRefused), what); // 0 if none is.
        Array.Sort(sorted);
        return sorted;
    }

    private static void RequireFiniteBounds(double min, double max)
    {
        RequireFinite(min, "the lower bound");
        RequireFinite(max, "the upper bound");
        RequireOrder(min, max);
    }

    private static void RequireTruncation(double min, double max)
    {
        Require(
            min >= 0.0 && double.IsFinite(min), $"the lower bound must be finite and not negative, but {new DrawnNumber(min)} is given");
        RequireOrder(min, max);
    }

    private static void RequireOrder(double min, double max) =>
        Require(min < max, $"the lower bound {new DrawnNumber(min)} must be below the upper bound {new DrawnNumber(max)}");

    private static void RequireWhole(double value, string what) =>
        Require(IsWholeOrNoLimit(value), $"{what} must be a whole number of at most 2^53 in size, but {new DrawnNumber(value)} is given");

    private static bool IsWholeOrNoLimit(double value) =>
        double.IsPositiveInfinity(value) || (Math.Floor(value) == value && Math.Abs(value) <= 1L << 53);

    private static void RequirePositive(double value, string what) =>
        Require(value > 0.0 && double.IsFinite(value), $"{what} must be finite and above 0, but {new DrawnNumber(value)} is given");

    /// <summary>For a unitless argument, which the message must not give a unit.</summary>
    private static void RequirePositiveRatio(double value, string what) =>
        Require(value > 0.0 && double.IsFinite(value), $"{what} must be finite and above 0, but {value} is given");

    private static void RequireFinite(double value, string what) =>
        Require(double.IsFinite(value), $"{what} must be finite, but {value} is given");

    /// <summary>The message must read well after a file position.</summary>
    private static void Require(bool condition, FormattableString message)
    {
        if (!condition)
        {
            throw new DistributionException(message);
        }
    }
}

/// <summary>Invalid arguments of a distribution.</summary>
/// <param name="sentence">What is wrong. Values in the parameter's unit are <see cref="DrawnNumber"/>s.</param>
internal sealed class DistributionException(FormattableString sentence) : ArgumentException(sentence.ToString(CultureInfo.InvariantCulture))
{
    /// <summary>The message, with the caller adding units to each <see cref="DrawnNumber"/>.</summary>
    public string Say(Func<double, string> write)
    {
        var numbers = sentence.GetArguments().Select(number => number is DrawnNumber drawn ? write(drawn.Value) : number).ToArray();
        return string.Format(CultureInfo.InvariantCulture, sentence.Format, numbers);
    }
}

/// <summary>A number in the parameter's unit.</summary>
internal readonly record struct DrawnNumber(double Value) : IFormattable
{
    public string ToString(string? format, IFormatProvider? formatProvider) => Value.ToString(format, formatProvider);

    public override string ToString() => ToString(null, CultureInfo.InvariantCulture);
}
