using System.Runtime.CompilerServices;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Plotting;

/// <summary>A measure in every cell of a plot. All threads add to it, and only whole numbers, so their order does not matter.</summary>
internal abstract class CellValues
{
    /// <summary>The columns that it reads; none if it needs only the outcomes.</summary>
    internal abstract IReadOnlyList<RowField> Fields { get; }

    protected Lock Gate { get; } = new();

    internal static CellValues For(PlotMeasure measure, Baseline? baseline, int cellCount)
    {
        if (measure.Field is not { } field)
        {
            return baseline is null ? new CellShares(measure, cellCount) : new ShareDifferences(measure, baseline, cellCount);
        }

        CellStatistics Statistics() =>
            measure.PerMille is { } perMille ? new CellQuantiles(field, perMille, cellCount) : new CellMeans(field, cellCount);
        return baseline is null ? Statistics() : new StatisticDifferences(Statistics(), Statistics(), baseline);
    }

    /// <summary>The trials with an outcome; 0 if the measure does not count outcomes.</summary>
    internal virtual long CountOf(PlotMeasure share, int cell) => 0;

    internal virtual bool IsNever(int cell) => double.IsPositiveInfinity(ValueOf(cell));

    internal abstract void Add(PlotBatch batch);

    internal abstract long TrialsIn(int cell);

    /// <summary>NaN for an empty cell, and ∞ for "never".</summary>
    internal abstract double ValueOf(int cell);

    /// <summary>The 95 % interval of a cell that is not empty.</summary>
    internal abstract Interval IntervalOf(int cell);
}

/// <summary>Counts the trials of each outcome, or those with and without a flag.</summary>
internal sealed class CellShares(PlotMeasure measure, int cellCount) : CellValues
{
    internal const int Kinds = 4;

    /// <summary>The first counters take the rows that are left out, which saves a branch.</summary>
    private readonly long[] _counts = new long[(1 + cellCount) * Kinds];

    internal override IReadOnlyList<RowField> Fields { get; } = measure.Flag is null ? [] : [measure.Flag];

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal override void Add(PlotBatch batch)
    {
        var cells = batch.Cells;
        var kinds = batch.KindsFor(measure);
        lock (Gate)
        {
            for (var row = 0; row < kinds.Length; row++)
            {
                _counts[((1 + cells[row]) * Kinds) + kinds[row]]++;
            }
        }
    }

    internal override long CountOf(PlotMeasure share, int cell) => _counts[((1 + cell) * Kinds) + share.Kind];

    internal override long TrialsIn(int cell) => _counts.Skip((1 + cell) * Kinds).Take(Kinds).Sum();

    internal override double ValueOf(int cell) => (double)CountOf(measure, cell) / TrialsIn(cell);

    internal override Interval IntervalOf(int cell) => Proportion.Of(CountOf(measure, cell), TrialsIn(cell));
}

/// <summary>A statistic of one column. It skips NULL, and counts "never" apart from the finite values.</summary>
internal abstract class CellStatistics(RowField source, int cellCount) : CellValues
{
    private readonly long[] _trials = new long[cellCount];

    internal override IReadOnlyList<RowField> Fields => [source];

    internal override void Add(PlotBatch batch) => Add(batch.Cells, batch.ValuesOf(source));

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal void Add(ReadOnlySpan<int> cells, ReadOnlySpan<double> values)
    {
        lock (Gate)
        {
            for (var row = 0; row < cells.Length; row++)
            {
                if (cells[row] >= 0 && !double.IsNaN(values[row]))
                {
                    _trials[cells[row]]++;
                    if (double.IsFinite(values[row]))
                    {
                        AddFinite(cells[row], values[row]);
                    }
                }
            }
        }
    }

    internal override long TrialsIn(int cell) => _trials[cell];

    protected abstract void AddFinite(int cell, double value);
}

internal sealed class CellMeans : CellStatistics
{
    private readonly double _stepsPerUnit;
    private readonly ExactMean[] _means;

    internal CellMeans(RowField field, int cellCount)
        : base(field, cellCount)
    {
        // As fine as the largest values allow, which must fit into 63 bits.
        _stepsPerUnit = field.Unit switch
        {
            AxisUnit.Seconds => 1e9,
            AxisUnit.ByteSeconds => 1.0 / 4096,
            AxisUnit.Bytes or AxisUnit.BytesPerSecond => 1,
            _ => field.Parameter?.IsWhole ?? field.IsWhole ? 1 : 1e9,
        };
        _means = [.. Enumerable.Range(0, cellCount).Select(_ => new ExactMean(_stepsPerUnit))];
    }

    internal override double ValueOf(int cell) => HasNever(cell) ? double.PositiveInfinity : _means[cell].Value;

    internal override Interval IntervalOf(int cell) =>
        HasNever(cell) ? Interval.At(double.PositiveInfinity) : _means[cell].Measured.Interval;

    protected override void AddFinite(int cell, double value) => _means[cell].Add(value * _stepsPerUnit < long.MaxValue
        ? value
        : throw PlotRequest.Refusal("--show", $"{Fields[0].Column} has values that are too large for a mean. Use its median or p99."));

    private bool HasNever(int cell) => _means[cell].Count < TrialsIn(cell);
}

internal sealed class CellQuantiles(RowField field, int perMille, int cellCount) : CellStatistics(field, cellCount)
{
    private readonly SparseHistogram[] _histograms = [.. Enumerable.Range(0, cellCount).Select(_ => new SparseHistogram())];
    private readonly bool _isWhole = field.IsWhole;

    /// <summary>Bytes are counted in larger units, so that the largest results stay within the histogram's range.</summary>
    private readonly double _unit = field.Unit is AxisUnit.Bytes or AxisUnit.BytesPerSecond or AxisUnit.ByteSeconds ? 1 << 16 : 1;

    internal override double ValueOf(int cell)
    {
        var trials = TrialsIn(cell);
        if (trials <= 0)
        {
            return double.NaN;
        }

        var (low, high) = At(cell, QuantileRanks.Nearest(trials, perMille));
        return (low + high) / 2;
    }

    internal override Interval IntervalOf(int cell)
    {
        if (perMille == PlotMeasure.Largest)
        {
            return new(double.NaN, double.NaN);
        }

        var (low, high) = QuantileRanks.Of(TrialsIn(cell), perMille);
        return new(low < 1 ? double.NaN : At(cell, low).Low, high > TrialsIn(cell) ? double.NaN : At(cell, high).High);
    }

    protected override void AddFinite(int cell, double value) => _histograms[cell].Add(value / _unit);

    /// <summary>A small integer is the lower edge of its slot and alone in it, so it is known exactly.</summary>
    private Interval At(int cell, long rank)
    {
        var (low, high) = _histograms[cell].BoundsAtRank(rank);
        return _isWhole && low * _unit < 1 / LogHistogram.RelativeError ? Interval.At(low * _unit) : new(low * _unit, high * _unit);
    }
}
