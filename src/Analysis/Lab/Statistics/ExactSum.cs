using System.Numerics;
using System.Runtime.CompilerServices;

namespace WalSweep.Analysis.Statistics;

/// <summary>
/// The sums behind a mean and its interval. Numbers are added as whole steps, such as microseconds, so their order does not matter. The
/// squares have 192 bits, because 128 soon overflow.
/// </summary>
internal struct ExactSum
{
    private Int128 _sum;
    private UInt128 _lowSquares;
    private ulong _highSquares;

    public long Count { readonly get; private set; }

    public readonly Int128 Sum => _sum;

    public readonly BigInteger Squares => ((BigInteger)_highSquares << 128) + _lowSquares;

    /// <summary>Reads what <see cref="Save"/> wrote.</summary>
    /// <exception cref="InvalidDataException">No numbers can have these sums.</exception>
    public static ExactSum Read(ref CountReader reader, long count, bool isNegative = false)
    {
        var (size, low, high) = ((Int128)reader.ReadBig(), reader.ReadBig(), reader.ReadBig());
        var read = new ExactSum { Count = count, _sum = isNegative ? -size : size, _lowSquares = low, _highSquares = (ulong)high };
        var isPossible = size >= 0 && high <= ulong.MaxValue && count * read.Squares >= BigInteger.Pow(size, 2);
        return isPossible ? read : throw CountReader.Damaged();
    }

    /// <summary>Writes the sums, but neither the count nor the sign.</summary>
    public readonly void Save(CountWriter writer)
    {
        writer.WriteBig((UInt128)Int128.Abs(_sum));
        writer.WriteBig(_lowSquares);
        writer.WriteBig(_highSquares);
    }

    /// <summary>Zeros are common, and need no arithmetic.</summary>
    public void AddZeros(long count) => Count += count;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(long steps)
    {
        var upper = Math.BigMul(steps, steps, out var lower);
        Count++;
        _sum += steps;
        AddSquares(new((ulong)upper, (ulong)lower), 0);
    }

    /// <summary>Carries are counted apart, so that the loop stays in registers.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(ReadOnlySpan<long> steps)
    {
        long lowSum = 0, highSum = 0;
        ulong low = 0, lowCarries = 0, middle = 0, middleCarries = 0;
        foreach (var number in steps)
        {
            lowSum += (uint)number;
            highSum += number >> 32;
            var sign = number >> 63;
            var size = (ulong)((number ^ sign) - sign);
            var upper = Math.BigMul(size, size, out var lower);
            low += lower;
            lowCarries += low < lower ? 1UL : 0;
            middle += upper;
            middleCarries += middle < upper ? 1UL : 0;
        }

        Count += steps.Length;
        _sum += ((Int128)highSum << 32) + lowSum;
        AddSquares(new(middle, low), middleCarries);
        AddSquares(new(lowCarries, 0), 0);
    }

    public void Merge(in ExactSum other)
    {
        Count = other.Count <= long.MaxValue - Count ? Count + other.Count : throw CountReader.Damaged();
        _sum += other._sum;
        AddSquares(other._lowSquares, other._highSquares);
    }

    /// <summary>NaN without numbers.</summary>
    public readonly double Mean(double stepsPerUnit) => (double)_sum / stepsPerUnit / Count;

    /// <summary>The mean with its normal interval, which needs two numbers. Exact sums avoid cancellation in the variance.</summary>
    public readonly Measured Estimate(double stepsPerUnit)
    {
        var spread = (double)((Count * Squares) - BigInteger.Pow(_sum, 2));
        var error = Count < 2 ? double.NaN : Math.Sqrt(spread / Count / (Count - 1) / Count) / stepsPerUnit;
        var reach = error * Interval.StandardErrors(Interval.DefaultConfidence);
        var mean = Mean(stepsPerUnit);
        return new(mean, new(mean - reach, mean + reach));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void AddSquares(UInt128 low, ulong high)
    {
        _lowSquares += low;
        _highSquares += high + (_lowSquares < low ? 1UL : 0);
    }
}
