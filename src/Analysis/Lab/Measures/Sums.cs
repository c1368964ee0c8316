using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Measures;

/// <summary>What a <see cref="Tally"/> keeps of one measure, by group. There is a kind for each statistic. NaN is left out.</summary>
internal abstract class Sums(int groups)
{
    public int Groups => groups;

    /// <inheritdoc cref="Total.Trials"/>
    public long[] Trials { get; } = new long[groups];

    /// <inheritdoc cref="Total.Count"/>
    public long[] Counts { get; } = new long[groups];

    public Total TotalOf(int group = 0) =>
        Trials[group] == 0 ? Total.None : new(Trials[group], Counts[group], new(ValueOf(group), IntervalOf(group)));

    /// <summary>NaN for an empty group, and ∞ for never.</summary>
    public abstract double ValueOf(int group = 0);

    /// <summary>The 95 % interval of a group that is not empty.</summary>
    public abstract Interval IntervalOf(int group);

    public abstract void Add(ReadOnlySpan<double> values, int group);

    /// <summary>A value with a negative group is left out.</summary>
    public void Add(ReadOnlySpan<double> values, ReadOnlySpan<int> groupOfEach)
    {
        if (groupOfEach is [>= 0 and var group, ..] && !groupOfEach.ContainsAnyExcept(group))
        {
            Add(values, group);
        }
        else
        {
            AddEach(values, groupOfEach);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    protected virtual void AddEach(ReadOnlySpan<double> values, ReadOnlySpan<int> groupOfEach)
    {
        for (var index = 0; index < values.Length; index++)
        {
            if (groupOfEach[index] >= 0)
            {
                Add(values.Slice(index, 1), groupOfEach[index]);
            }
        }
    }

    public virtual void Clear()
    {
        Array.Clear(Trials);
        Array.Clear(Counts);
    }

    public virtual void Merge(int group, Sums other, int otherGroup)
    {
        Trials[group] += other.Trials[otherGroup];
        Counts[group] += other.Counts[otherGroup];
    }
}

internal sealed class ShareSums(int groups) : Sums(groups), ICounts
{
    public void Save(CountWriter writer)
    {
        writer.Write(Trials);
        writer.Write(Counts);
    }

    public void AddSaved(ref CountReader reader)
    {
        reader.AddTo(Trials);
        reader.AddTo(Counts);
        for (var group = 0; group < Groups; group++)
        {
            if (Counts[group] > Trials[group])
            {
                throw CountReader.Damaged();
            }
        }
    }

    public override double ValueOf(int group = 0) => (double)Counts[group] / Trials[group];

    public override Interval IntervalOf(int group) => Proportion.Of(Counts[group], Trials[group]);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Add(ReadOnlySpan<double> values, int group)
    {
        var vectors = MemoryMarshal.Cast<double, Vector<double>>(values);
        Vector<long> present = default, set = default;
        foreach (var flags in vectors)
        {
            present -= Vector.Equals(flags, flags);
            set -= Vector.GreaterThan(flags, Vector<double>.Zero);
        }

        Trials[group] += Vector.Sum(present);
        Counts[group] += Vector.Sum(set);
        foreach (var flag in values[(vectors.Length * Vector<double>.Count)..])
        {
            Trials[group] += flag >= 0 ? 1 : 0;
            Counts[group] += flag > 0 ? 1 : 0;
        }
    }

    /// <summary>A value that is left out adds 0 to the first group, which saves a branch.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    protected override void AddEach(ReadOnlySpan<double> values, ReadOnlySpan<int> groupOfEach)
    {
        var (trials, counts) = (Trials, Counts);
        for (var index = 0; index < values.Length; index++)
        {
            var mask = ~groupOfEach[index] >> 31;
            var group = groupOfEach[index] & mask;
            trials[group] += (values[index] >= 0 ? 1 : 0) & mask;
            counts[group] += (values[index] > 0 ? 1 : 0) & mask;
        }
    }
}

internal sealed class MeanSums(int groups, double stepsPerUnit) : Sums(groups), ICounts
{
    private const int _chunkLength = 512;

    private readonly ExactSum[] _finite = new ExactSum[groups];
    private readonly long[] _chunk = new long[_chunkLength];
    private readonly double _most = long.MaxValue / stepsPerUnit;

    /// <summary>Whether a finite value was too large to add. It counts as never.</summary>
    public bool HasOverflow { get; private set; }

    /// <summary>The mean of the values that are not never.</summary>
    public double FiniteMeanOf(int group = 0) => _finite[group].Mean(stepsPerUnit);

    public override double ValueOf(int group = 0) => Counts[group] > 0 ? double.PositiveInfinity : FiniteMeanOf(group);

    public override Interval IntervalOf(int group)
    {
        var (low, high) = _finite[group].Estimate(stepsPerUnit).Interval;
        return Counts[group] > 0 ? Interval.At(double.PositiveInfinity) : new(Math.Max(0, low), high);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Add(ReadOnlySpan<double> values, int group)
    {
        for (; values.Length > _chunkLength; values = values[_chunkLength..])
        {
            Add(values[.._chunkLength], group);
        }

        var (chunk, most, scale, finite, endless) = (_chunk, _most, stepsPerUnit, 0, 0);
        foreach (var value in values)
        {
            chunk[finite] = double.ConvertToIntegerNative<long>((value * scale) + 0.5);
            finite += value < most ? 1 : 0;
            if (value >= most)
            {
                endless++;
                HasOverflow |= double.IsFinite(value);
            }
        }

        Trials[group] += finite + endless;
        Counts[group] += endless;
        _finite[group].Add(chunk.AsSpan(0, finite));
    }

    public override void Merge(int group, Sums other, int otherGroup)
    {
        base.Merge(group, other, otherGroup);
        _finite[group].Merge(((MeanSums)other)._finite[otherGroup]);
    }

    public override void Clear()
    {
        base.Clear();
        Array.Clear(_finite);
    }

    public void Save(CountWriter writer)
    {
        foreach (var sum in _finite)
        {
            writer.Write(sum.Count);
            sum.Save(writer);
        }

        writer.Write(Counts);
    }

    public void AddSaved(ref CountReader reader)
    {
        foreach (ref var sum in _finite.AsSpan())
        {
            var count = reader.Read();
            sum.Merge(ExactSum.Read(ref reader, count));
        }

        reader.AddTo(Counts);
        for (var group = 0; group < Groups; group++)
        {
            Trials[group] = _finite[group].Count + Counts[group];
        }
    }
}

/// <summary>The largest value. It has no interval.</summary>
internal sealed class PeakSums(int groups) : Sums(groups)
{
    private readonly double[] _peaks = new double[groups];

    public override double ValueOf(int group = 0) => Trials[group] > 0 ? _peaks[group] : double.NaN;

    public override Interval IntervalOf(int group) => Interval.Unbounded;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Add(ReadOnlySpan<double> values, int group)
    {
        var (peak, present) = (_peaks[group], 0);
        foreach (var value in values)
        {
            present += value >= 0 ? 1 : 0;
            peak = value > peak ? value : peak;
        }

        _peaks[group] = peak;
        Trials[group] += present;
    }

    public override void Merge(int group, Sums other, int otherGroup)
    {
        base.Merge(group, other, otherGroup);
        _peaks[group] = Math.Max(_peaks[group], ((PeakSums)other)._peaks[otherGroup]);
    }
}

/// <summary>A median or a p99, within <see cref="LogHistogram.RelativeError"/>.</summary>
internal sealed class QuantileSums(int groups, Measure measure, Sums? ranksLast) : Sums(groups)
{
    private readonly SparseHistogram[] _finite = [.. Enumerable.Range(0, groups).Select(_ => new SparseHistogram())];
    private readonly int _perMille = measure.Statistic == Statistic.Median ? 500 : 990;

    /// <summary>Bytes are counted in larger units, so that the largest results stay within the histogram's range.</summary>
    private readonly double _unit = measure.Unit is AxisUnit.Bytes or AxisUnit.BytesPerSecond or AxisUnit.ByteSeconds ? 1 << 16 : 1;

    public override double ValueOf(int group = 0) =>
        Trials[group] == 0 ? double.NaN : At(group, QuantileRanks.Nearest(Trials[group], _perMille)).Value;

    public override Interval IntervalOf(int group)
    {
        var (low, high) = QuantileRanks.Of(Trials[group], _perMille);
        return new(low < 1 ? double.NaN : At(group, low).Interval.Low, high > Trials[group] ? double.NaN : At(group, high).Interval.High);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Add(ReadOnlySpan<double> values, int group)
    {
        var (histogram, perUnit, finite, endless) = (_finite[group], 1 / _unit, 0, 0);
        foreach (var value in values)
        {
            if (double.IsFinite(value))
            {
                histogram.Add(value * perUnit);
                finite++;
            }
            else
            {
                endless += value > 0 ? 1 : 0;
            }
        }

        Trials[group] += finite + endless;
        Counts[group] += endless;
    }

    public override void Merge(int group, Sums other, int otherGroup)
    {
        base.Merge(group, other, otherGroup);
        _finite[group].Merge(((QuantileSums)other)._finite[otherGroup]);
    }

    /// <summary>All values of the first group, rounded, each with how often it occurs. They ascend, and may end with never.</summary>
    public (double Value, long Count)[] Spread() =>
    [
        .. _finite[0].Spread().Select(slot => (slot.Value * _unit, slot.Count)),
        .. Counts[0] > 0 ? [(double.PositiveInfinity, Counts[0])] : Array.Empty<(double, long)>(),
    ];

    /// <summary>A small integer is the lower edge of its slot and alone in it, so it is known exactly.</summary>
    private Measured At(int group, long rank)
    {
        if (rank > Trials[group] - (ranksLast ?? this).Counts[group])
        {
            return new(double.PositiveInfinity, Interval.At(double.PositiveInfinity));
        }

        var (middle, (low, high)) = _finite[group].AtRank(rank);
        return measure.IsWhole && low * _unit < 1 / LogHistogram.RelativeError
            ? new(low * _unit, Interval.At(low * _unit))
            : new(middle * _unit, new(low * _unit, high * _unit));
    }
}

/// <summary>The exact p99 of a known number of trials, which all have a value. It keeps at most about two in a hundred of them.</summary>
internal sealed class ExactP99Sums(int trials) : Sums(groups: 1)
{
    private const int _perMille = 990;

    private readonly QuantileRanks _ends = QuantileRanks.Of(trials, _perMille);
    private readonly List<double> _largest = [];

    /// <summary>Enough values are at least this large, so a smaller one cannot matter.</summary>
    private double _floor = double.NegativeInfinity;

    private int Needed => (int)(trials + 1 - Math.Max(1, _ends.Low));

    public override double ValueOf(int group = 0) => ValueAt(QuantileRanks.Nearest(trials, _perMille));

    public override Interval IntervalOf(int group) => new(ValueAt(_ends.Low), ValueAt(_ends.High));

    public override void Add(ReadOnlySpan<double> values, int group)
    {
        Keep(values);
        Trials[group] += values.Length;
        Counts[group] += values.Count(double.PositiveInfinity);
    }

    public override void Merge(int group, Sums other, int otherGroup)
    {
        base.Merge(group, other, otherGroup);
        Keep(CollectionsMarshal.AsSpan(((ExactP99Sums)other)._largest));
    }

    private void Keep(ReadOnlySpan<double> values)
    {
        foreach (var value in values)
        {
            if (value > _floor)
            {
                _largest.Add(value);
            }

            if (_largest.Count == 2 * Needed)
            {
                _largest.Sort();
                _largest.RemoveRange(0, Needed);
                _floor = _largest[0];
            }
        }
    }

    /// <summary>NaN for a rank that a small sample lacks.</summary>
    private double ValueAt(long rank)
    {
        _largest.Sort();
        return rank < 1 || rank > trials ? double.NaN : _largest[^(int)(trials + 1 - rank)];
    }
}
