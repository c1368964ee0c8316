using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace WalSweep.Analysis.Statistics;

/// <summary>
/// Differences v − w between two versions' times in the same scenario: their signs, and their mean with an interval.
/// <para>Differences are summed as whole microseconds, so order does not matter, for up to 10¹¹ pairs.</para>
/// </summary>
internal sealed class PairedDifferences : ICounts
{
    /// <summary>
    /// The largest difference that can be added, 10⁹ s. Then the sum of 10¹¹ differences stays below 2¹²⁷ µs, and that
    /// of their squares below 2¹⁹² µs².
    /// </summary>
    public const double LargestS = 1e9;

    private const double _microseconds = 1e6;

    /// <summary>Rows per chunk. Above 4,096, the 64-bit sums could overflow.</summary>
    private const int _mostRows = 2048;

    /// <summary>In µs.</summary>
    private Int128 _sum;

    /// <summary>In µs².</summary>
    private SquareSum _squares;

    /// <summary>How many pairs were added.</summary>
    public long Count { get; private set; }

    /// <summary>Pairs in which v is less than w.</summary>
    public long Below { get; private set; }

    /// <summary>Pairs with the same time, to the microsecond.</summary>
    public long Equal => Count - Below - Above;

    /// <summary>Pairs in which v is more than w.</summary>
    public long Above { get; private set; }

    /// <summary>The mean difference in seconds, rounded only at the end. NaN without pairs.</summary>
    public double MeanS => (double)_sum / _microseconds / Count;

    /// <summary>Adds one pair.</summary>
    /// <param name="vS">The time under one version, s.</param>
    /// <param name="wS">The time under the other, s.</param>
    /// <exception cref="ArgumentOutOfRangeException">A time is NaN, or the times differ by more than <see cref="LargestS"/>.</exception>
    public void Add(double vS, double wS)
    {
        if (double.IsNaN(vS - wS))
        {
            Refuse(vS - wS);
        }

        AddRows([vS, wS], 2, 0, 1);
    }

    /// <summary>Adds the pairs in columns v and w of a row-major table, skipping NaN.</summary>
    internal void AddRows(ReadOnlySpan<double> timesS, int columns, int v, int w)
    {
        for (var length = _mostRows * columns; timesS.Length > length; timesS = timesS[length..])
        {
            AddRows(timesS[..length], columns, v, w);
        }

        Count += LogHistogram.AreAllZero(timesS) ? timesS.Length / columns : AddDifferences(timesS, columns, v, w);
    }

    /// <summary>
    /// Adds four rows at a time, without branching on the data. Differences are split into 25-bit halves, so that the sums of their
    /// products fit 64 bits.
    /// </summary>
    /// <returns>How many rows have both times.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private long AddDifferences(ReadOnlySpan<double> timesS, long columns, long v, long w)
    {
        const int HalfBits = 25;
        Vector256<long> withBoth = default, below = default, above = default;
        Vector256<long> sum = default, highSquares = default, products = default, lowSquares = default;
        var largestS = Vector256<double>.Zero;
        for (long row = 0; row < timesS.Length; row += 4 * columns)
        {
            var (vS, wS) = (FourValues.OfColumn(timesS, row + v, columns), FourValues.OfColumn(timesS, row + w, columns));
            withBoth += FourValues.OneIfPresent(vS) & FourValues.OneIfPresent(wS);

            // A missing time makes the difference NaN. The mask turns that into 0, which adds nothing below.
            var differenceS = vS - wS;
            differenceS &= Vector256.Equals(differenceS, differenceS);
            largestS = FourValues.Max(Vector256.Abs(differenceS), largestS);
            var microseconds = FourValues.Rounded(differenceS * _microseconds);
            (below, above, sum) = (below + (microseconds >>> 63), above + (-microseconds >>> 63), sum + microseconds);

            var size = Vector256.Abs(microseconds);
            var (high, low) = (size >>> HalfBits, size & Vector256.Create((1L << HalfBits) - 1));
            highSquares += FourValues.SmallProducts(high, high);
            products += FourValues.SmallProducts(high, low);
            lowSquares += FourValues.SmallProducts(low, low);
        }

        if (Vector256.GreaterThanAny(largestS, Vector256.Create(LargestS)))
        {
            Refuse(Math.Max(Math.Max(largestS[0], largestS[1]), Math.Max(largestS[2], largestS[3])));
        }

        (Below, Above, _sum) = (Below + Vector256.Sum(below), Above + Vector256.Sum(above), _sum + Vector256.Sum(sum));
        _squares.AddSquares((Total(highSquares) << (2 * HalfBits)) + (Total(products) << (HalfBits + 1)) + Total(lowSquares));
        return Vector256.Sum(withBoth);

        static UInt128 Total(Vector256<long> parts) => (ulong)Vector256.Sum(parts);
    }

    /// <summary>Adds all pairs of another instance.</summary>
    public void Merge(PairedDifferences other)
    {
        (Count, Below, Above) = (Count + other.Count, Below + other.Below, Above + other.Above);
        _sum += other._sum;
        _squares.Add(other._squares);
    }

    /// <inheritdoc/>
    public void Clear()
    {
        (Count, Below, Above) = (0, 0, 0);
        (_sum, _squares) = (0, default);
    }

    /// <inheritdoc/>
    public void Save(CountWriter writer)
    {
        writer.Write([Below, Equal, Above, _sum < 0 ? 1 : 0]);
        writer.WriteBig((UInt128)Int128.Abs(_sum));
        _squares.Save(writer);
    }

    /// <summary>Adds saved differences. If they are damaged, it adds nothing.</summary>
    /// <exception cref="InvalidDataException">The bytes are damaged.</exception>
    public void AddSaved(ref CountReader reader)
    {
        var (below, equal, above, sign) = (reader.Read(), reader.Read(), reader.Read(), reader.Read());
        var magnitude = reader.ReadBig();
        var squares = SquareSum.Read(ref reader);
        var pairs = (Int128)below + equal + above;
        var largest = (BigInteger)(LargestS * _microseconds);
        if (sign > 1 || pairs + Count > long.MaxValue || (BigInteger)magnitude > largest * ((BigInteger)below + above))
        {
            throw Damaged();
        }

        var saved = new PairedDifferences
        {
            Count = (long)pairs,
            Below = below,
            Above = above,
            _sum = sign == 1 ? -(Int128)magnitude : (Int128)magnitude,
            _squares = squares,
        };
        if (!saved.IsWhole)
        {
            throw Damaged();
        }

        Merge(saved);
    }

    /// <summary>
    /// The normal confidence interval of the mean, in seconds; NaN with fewer than two pairs. About a hundred pairs are enough. With a
    /// heavy tail, also check <see cref="Above"/> and <see cref="Below"/>.
    /// </summary>
    /// <param name="confidence">Between 0 and 1.</param>
    public Interval MeanIntervalS(double confidence = Interval.DefaultConfidence)
    {
        var standardErrors = Interval.StandardErrors(confidence);
        if (Count < 2)
        {
            return Interval.Unbounded;
        }

        var reachS = standardErrors * MeanError.Of(Count, _sum, _squares.Value) / _microseconds;
        return new Interval(MeanS - reachS, MeanS + reachS);
    }

    /// <summary>Whether counts, sum and squares are consistent. A negative variance, for example, means damaged bytes.</summary>
    private bool IsWhole
    {
        get
        {
            var largest = (BigInteger)(LargestS * _microseconds);
            var differing = (BigInteger)Below + Above;
            var (sum, squares) = ((BigInteger)_sum, _squares.Value);
            return sum >= Above - (largest * Below) && sum <= (largest * Above) - Below
                && squares >= differing && squares <= largest * largest * differing && squares * differing >= sum * sum;
        }
    }

    private static void Refuse(double differenceS) =>
        throw new ArgumentOutOfRangeException(nameof(differenceS), differenceS, "a difference of times is a number and not beyond 10⁹ s");

    private static InvalidDataException Damaged() => new("the saved differences are damaged");
}

/// <summary>An exact sum of squared integers, up to 2¹⁹², because 128 bits soon overflow. Adding takes about 3 ns, in any order.</summary>
internal struct SquareSum
{
    private ulong _low;
    private ulong _middle;
    private ulong _high;

    public readonly BigInteger Value => ((BigInteger)_high << 128) + new UInt128(_middle, _low);

    public void Add(ulong number)
    {
        var middle = Math.BigMul(number, number, out var low);
        AddParts(low, middle, 0);
    }

    public void AddSquares(UInt128 sum) => AddParts((ulong)sum, (ulong)(sum >> 64), 0);

    public void Add(SquareSum other) => AddParts(other._low, other._middle, other._high);

    /// <summary>Saves the sum as six counts.</summary>
    public readonly void Save(CountWriter writer)
    {
        writer.WriteBig(new UInt128(_middle, _low));
        writer.WriteBig(_high);
    }

    public static SquareSum Read(ref CountReader reader)
    {
        var (lower, high) = (reader.ReadBig(), reader.ReadBig());
        return high <= ulong.MaxValue
            ? new SquareSum { _low = (ulong)lower, _middle = (ulong)(lower >> 64), _high = (ulong)high }
            : throw new InvalidDataException("the saved squares are damaged");
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void AddParts(ulong low, ulong middle, ulong high)
    {
        _low += low;

        // A carry that overflows the middle part leaves 0 there, so adding to it cannot overflow a second time.
        var carry = _low < low ? 1UL : 0;
        _middle += carry;
        _high += high + (_middle < carry ? 1UL : 0);
        _middle += middle;
        if (_middle < middle)
        {
            _high++;
        }
    }
}

/// <summary>The standard error of the mean of integers, from exact sums to avoid cancellation.</summary>
internal static class MeanError
{
    /// <summary>The standard error, in the unit of the numbers.</summary>
    internal static double Of(long count, BigInteger sum, BigInteger squares) =>
        Math.Sqrt((double)((count * squares) - (sum * sum)) / count / (count - 1) / count);
}
