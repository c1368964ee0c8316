using System.Numerics;
using System.Runtime.CompilerServices;

namespace WalSweep.Analysis.Statistics;

/// <summary>The mean of numbers that are at least 0, with its interval. They are summed as whole steps, so order does not matter.</summary>
/// <param name="stepsPerUnit">How finely they are rounded, such as 10⁶ for seconds that count to the microsecond.</param>
internal sealed class ExactMean(double stepsPerUnit) : ICounts
{
    private UInt128 _sum;
    private SquareSum _squares;

    internal long Count { get; private set; }

    /// <summary>NaN without numbers.</summary>
    internal double Value => (double)_sum / stepsPerUnit / Count;

    /// <summary>The mean with its normal interval.</summary>
    internal Measured Measured
    {
        get
        {
            var error = Count < 2 ? double.NaN : MeanError.Of(Count, _sum, _squares.Value) / stepsPerUnit;
            var reach = error * Interval.StandardErrors(Interval.DefaultConfidence);
            return new(Value, new(Math.Max(0, Value - reach), Value + reach));
        }
    }

    internal void Add(double value) => AddEvery(1, [value]);

    /// <summary>Adds every <paramref name="step"/>th number, starting with the first.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal void AddEvery(int step, ReadOnlySpan<double> values)
    {
        var (sum, squares, scale) = (_sum, _squares, stepsPerUnit);
        for (var index = 0; index < values.Length; index += step)
        {
            var steps = (ulong)(long)((values[index] * scale) + 0.5);
            sum += steps;
            squares.Add(steps);
        }

        (_sum, _squares, Count) = (sum, squares, Count + ((values.Length + step - 1) / step));
    }

    internal void Merge(ExactMean other)
    {
        (Count, _sum) = (Count + other.Count, _sum + other._sum);
        _squares.Add(other._squares);
    }

    public void Clear() => (Count, _sum, _squares) = (0, 0, default);

    public void Save(CountWriter writer)
    {
        writer.Write(Count);
        writer.WriteBig(_sum);
        _squares.Save(writer);
    }

    public void AddSaved(ref CountReader reader)
    {
        var (count, sum, squares) = (reader.Read(), reader.ReadBig(), SquareSum.Read(ref reader));

        // No numbers have a negative variance.
        if (count > long.MaxValue - Count || count * squares.Value < BigInteger.Pow(sum, 2))
        {
            throw CountReader.Damaged();
        }

        (Count, _sum) = (Count + count, _sum + sum);
        _squares.Add(squares);
    }
}
