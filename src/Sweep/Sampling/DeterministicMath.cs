using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace WalSweep.Sweep.Sampling;

/// <summary>Logarithms, exponentials and powers that are bit-identical on every CPU, operating system and runtime.</summary>
/// <remarks>
/// <para>
/// <see cref="Math.Log(double)"/> and similar functions differ between CPUs in the last bit. That bit can decide a whole number, and so
/// change a seed's scenario. This class uses only +, −, ×, ÷, comparisons and integer operations, which IEEE 754 defines exactly and .NET
/// neither reorders nor fuses.
/// </para>
/// <para>
/// Method: table-driven reduction (P. T. P. Tang, ACM TOMS 15(2), 1989, and 16(4), 1990) with
/// <see cref="ReductionTables"/>, then a short Taylor series. The products that Tang's scheme must round are made exact by splitting
/// factors at bit 27 (T. J. Dekker, Numerische Mathematik 18, 1971).
/// </para>
/// </remarks>
internal static partial class DeterministicMath
{
    private const double _smallestNormal = 2.2250738585072014E-308; // 2^-1022
    private const double _twoTo54 = 1L << 54; // Makes any subnormal number normal.

    /// <summary>The natural logarithm within 0.52 ulp (units in the last place), also of subnormals.</summary>
    public static double Log(double x) => IsPositiveNormal(x) ? LogOfNormal(x, 0) : LogOfSpecial(x);

    /// <summary>ln(1 + x), accurate also where 1 + x loses most of x.</summary>
    /// <returns>Within 1.5 ulp, and as accurate as <see cref="Log"/> where 1 + x is exact.</returns>
    /// <remarks>The rounding error of w = 1 + x is known exactly, and small enough for ln(w + rest) = ln w + rest/w.</remarks>
    public static double Log1p(double x)
    {
        double w = 1.0 + x;
        double kept = w - 1.0;
        return kept == x ? Log(w) : Log(w) + ((x - kept) / w);
    }

    private static bool IsPositiveNormal(double x) => x >= _smallestNormal && x <= double.MaxValue;

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static double LogOfSpecial(double x)
    {
        if (x > 0.0)
        {
            return double.IsPositiveInfinity(x) ? x : LogOfNormal(x * _twoTo54, -54);
        }

        return x == 0.0 ? double.NegativeInfinity : double.NaN;
    }

    /// <summary>ln(x · 2^shift) for positive normal x.</summary>
    private static double LogOfNormal(double x, int shift)
    {
        ReduceLog(x, shift, out double high, out double low, out double r);

        // |r| < 0.0059, and below 2^-8 next to x = 1, where high and low vanish: the next term, r^9/9, is under 2^-60 of the result.
        double rr = r * r;
        double series = ((-1.0 / 2) + r * (1.0 / 3))
            + rr * (((-1.0 / 4) + r * (1.0 / 5)) + rr * (((-1.0 / 6) + r * (1.0 / 7)) + rr * (-1.0 / 8)));
        double sum = high + r;
        return sum + ((((high - sum) + r) + low) + rr * series);
    }

    /// <summary>Splits ln(x · 2^shift) into high + low + ln(1 + r), with x positive and normal.</summary>
    /// <remarks>
    /// x = 2^k · m, and m · a = 1 + r for the table's reciprocal a. m is a multiple of 2^-52 (2^-53 just below 1, where a = 1), a one of
    /// 2^-8, and |r| &lt; 2^-7, so r fits a double exactly; taking m in two halves reaches it without rounding. high is exact too, and
    /// either 0 or larger than |r|, so high + r is followed by its error in two more operations.
    /// </remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void ReduceLog(double x, int shift, out double high, out double low, out double r)
    {
        const int indexBits = 45; // Mantissa bits below the seven that choose the entry.
        long bits = BitConverter.DoubleToInt64Bits(x);
        long rounded = bits + (1L << (indexBits - 1));
        long exponent = (rounded >> 52) - 1023;
        ref readonly ReductionTables.LogEntry entry = ref ReductionTables.Log[(int)(rounded >> indexBits) & (ReductionTables.Steps - 1)];

        double m = BitConverter.Int64BitsToDouble(bits - (exponent << 52));
        double mTop = TopHalf(m);
        r = ((mTop * entry.Reciprocal) - 1.0) + ((m - mTop) * entry.Reciprocal);

        double k = exponent + shift;
        high = (k * ReductionTables.Ln2High) + entry.High;
        low = (k * ReductionTables.Ln2Low) + entry.Low;
    }

    /// <summary>x without its last 27 bits: the product of two such values is exact.</summary>
    internal static double TopHalf(double x) => BitConverter.Int64BitsToDouble(BitConverter.DoubleToInt64Bits(x) & (-1L << 27));
}

internal static partial class DeterministicMath
{
    // Between these the exponent can be added as an integer: the result is normal, and so is its product with the small correction.
    private const double _smallestSimpleExponent = -690.0;
    internal const double LargestSimpleExponent = 709.0;

    // Beyond these the result is 0 or ∞: ln(2^-1075) is -745.13, ln(2^1024) is 709.78.
    private const double _underflowExponent = -746.0;
    private const double _overflowExponent = 710.0;

    private const double _stepsPerUnit = ReductionTables.Steps * 1.4426950408889634; // 128 / ln 2

    /// <summary>Adding and subtracting 1.5 · 2^52 rounds to an integer, which is also in the sum's low bits.</summary>
    private const double _roundingShift = 1.5 * (1L << 52);

    /// <summary>e^x within 0.52 ulp, or 1 ulp where the result is subnormal.</summary>
    public static double Exp(double x) => ExpOfSum(x, 0.0);

    /// <summary>Four exponentials at once, bit-identical to <see cref="Exp(double)"/>.</summary>
    /// <param name="x">In [0, <see cref="LargestSimpleExponent"/>); other values silently give garbage.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static Vector256<double> ExpOfSimple(Vector256<double> x)
    {
        Vector256<double> shift = Vector256.Create(_roundingShift), shifted = (x * _stepsPerUnit) + shift, steps = shifted - shift;
        Vector256<long> n = shifted.AsInt64(), indices = n & Vector256.Create(ReductionTables.Steps - 1L);
        ReadOnlySpan<ReductionTables.ExpEntry> table = ReductionTables.Exp;
        ref readonly ReductionTables.ExpEntry e0 = ref table[(int)indices[0]], e1 = ref table[(int)indices[1]];
        ref readonly ReductionTables.ExpEntry e2 = ref table[(int)indices[2]], e3 = ref table[(int)indices[3]];

        Vector256<double> r = (x - (steps * ReductionTables.Ln2StepHigh)) + (Vector256<double>.Zero - (steps * ReductionTables.Ln2StepLow));
        Vector256<double> rr = r * r;
        Vector256<double> series = (Vector256.Create(1.0 / 2) + r * (1.0 / 6)) + rr * (Vector256.Create(1.0 / 24) + r * (1.0 / 120));
        Vector256<double> correction = Vector256.Create(e0.Remainder, e1.Remainder, e2.Remainder, e3.Remainder) + (r + rr * series);
        Vector256<long> valueBits = Vector256.Create(e0.ValueBits, e1.ValueBits, e2.ValueBits, e3.ValueBits);
        Vector256<double> value = (valueBits + ((n >>> 7) << 52)).AsDouble();
        return value + (value * correction);
    }

    /// <summary>e^x - 1 within 3 ulp, also where e^x is close to 1.</summary>
    /// <remarks>W. Kahan's trick: (w - 1)/ln(w) hardly changes near w = 1, so it can be taken at the rounded w = e^x.</remarks>
    public static double Expm1(double x)
    {
        double w = Exp(x);
        double difference = w - 1.0;
        if (difference == 0.0)
        {
            return x;
        }

        return difference == -1.0 || w > double.MaxValue ? difference : difference * (x / Log(w));
    }

    /// <summary>e^(x + tail), where |tail| is at most 1 ulp of x.</summary>
    private static double ExpOfSum(double x, double tail)
    {
        if (!(x > _smallestSimpleExponent && x < LargestSimpleExponent))
        {
            return ExpOfExtreme(x, tail);
        }

        int exponent = ReduceExp(x, tail, out long valueBits, out double correction);
        double value = BitConverter.Int64BitsToDouble(valueBits + ((long)exponent << 52));
        return value + (value * correction);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static double ExpOfExtreme(double x, double tail)
    {
        if (!(x > _underflowExponent && x < _overflowExponent))
        {
            return x > 0.0 ? double.PositiveInfinity : x < 0.0 ? 0.0 : double.NaN;
        }

        int exponent = ReduceExp(x, tail, out long valueBits, out double correction);
        double value = BitConverter.Int64BitsToDouble(valueBits);

        // Two exact powers, the first product still normal: only the second can round or overflow.
        int half = exponent / 2;
        return (value + (value * correction)) * TwoToThe(half) * TwoToThe(exponent - half);
    }

    /// <summary>Splits e^(x + tail) into 2^exponent · value · (1 + correction), with value in [1, 2) given by its bits.</summary>
    /// <remarks>
    /// x + tail = n · ln 2/128 + r with |r| ≤ ln 2/256: the series' next term, r^6/720, is below 2^-60. n · Ln2StepHigh and its
    /// difference to x are exact.
    /// </remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int ReduceExp(double x, double tail, out long valueBits, out double correction)
    {
        double shifted = (x * _stepsPerUnit) + _roundingShift;
        int n = (int)BitConverter.DoubleToInt64Bits(shifted);
        double steps = shifted - _roundingShift;
        ref readonly ReductionTables.ExpEntry entry = ref ReductionTables.Exp[n & (ReductionTables.Steps - 1)];

        double r = (x - (steps * ReductionTables.Ln2StepHigh)) + (tail - (steps * ReductionTables.Ln2StepLow));
        double rr = r * r;
        double series = (1.0 / 2 + r * (1.0 / 6)) + rr * (1.0 / 24 + r * (1.0 / 120));
        valueBits = entry.ValueBits;
        correction = entry.Remainder + (r + rr * series);
        return n >> 7;
    }

    /// <summary>2^n for -1022 ≤ n ≤ 1023.</summary>
    private static double TwoToThe(int n) => BitConverter.Int64BitsToDouble((long)(n + 1023) << 52);
}

internal static partial class DeterministicMath
{
    /// <summary>Beyond this |y · ln x| the power is certainly 0 or ∞.</summary>
    private const double _certainExponent = 800.0;

    /// <summary>x^y within 0.54 ulp, or 1 ulp where the result is subnormal. NaN if x is negative.</summary>
    /// <remarks>e^(y ln x), with the exponent carried to about 2^-68 because exp magnifies its error up to 745 times.</remarks>
    public static double Pow(double x, double y)
    {
        if (!IsPositiveNormal(x))
        {
            return PowOfSpecial(x, y);
        }

        LogInTwoParts(x, 0, out double log, out double logTail);
        return ExpOfProduct(y, log, logTail);
    }

    private static double PowOfSpecial(double x, double y)
    {
        if (!(x >= 0.0) || double.IsNaN(y))
        {
            return double.NaN;
        }

        if (y == 0.0)
        {
            return 1.0;
        }

        if (x > 0.0 && x < _smallestNormal)
        {
            LogInTwoParts(x * _twoTo54, -54, out double log, out double logTail);
            return ExpOfProduct(y, log, logTail);
        }

        return x > 0.0 == y > 0.0 ? double.PositiveInfinity : 0.0;
    }

    /// <summary>e^(y · (log + logTail)).</summary>
    private static double ExpOfProduct(double y, double log, double logTail)
    {
        double product = y * log;
        if (!(Math.Abs(product) < _certainExponent))
        {
            // y is NaN, or it is infinite and the base 1, or the result is out of range.
            return double.IsNaN(y) ? y : log == 0.0 ? 1.0 : product > 0.0 ? double.PositiveInfinity : 0.0;
        }

        double yTop = TopHalf(y);
        double yRest = y - yTop;
        double logTop = TopHalf(log);
        double logRest = log - logTop;
        double productTail = ((((yTop * logTop) - product) + (yTop * logRest)) + (yRest * logTop)) + (yRest * logRest);
        return ExpOfSum(product, productTail + (y * logTail));
    }

    /// <summary>ln(x · 2^shift) as log + logTail, with relative error 2^-68, for positive normal x.</summary>
    private static void LogInTwoParts(double x, int shift, out double log, out double logTail)
    {
        ReduceLog(x, shift, out double high, out double low, out double r);

        // high + r, and then - r²/2, are summed with their errors. The halves of r make r² = rTop² + (r - rTop)(r + rTop) exact.
        double rTop = TopHalf(r);
        double square = -0.5 * (rTop * rTop);
        double squareRest = -0.5 * ((r - rTop) * (r + rTop));
        double sum = high + r;
        double sumTail = (high - sum) + r;
        double total = sum + square;
        double totalTail = (sum - total) + square;

        // From r³/3 to r^9/9; the next term is below 2^-68 of the result.
        double rr = r * r;
        double series = ((1.0 / 3) - r * (1.0 / 4))
            + rr * (((1.0 / 5) - r * (1.0 / 6)) + rr * (((1.0 / 7) - r * (1.0 / 8)) + rr * (1.0 / 9)));
        double rest = sumTail + totalTail + (squareRest + (low + (rr * r) * series));
        log = total + rest;
        logTail = (total - log) + rest;
    }
}
