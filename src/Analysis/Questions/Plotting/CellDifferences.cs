using System.Runtime.CompilerServices;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Plotting;

/// <summary>The version of <c>--minus</c>. Its row is at <c>Place</c> among the <c>RowsPerScenario</c> rows of each scenario.</summary>
internal sealed record Baseline(ProtocolVersion Version, int Place, int RowsPerScenario)
{
    internal int RowFor(int row) => row - (row % RowsPerScenario) + Place;
}

/// <summary>A share minus the baseline's share in the same scenarios. It counts each pair of outcomes.</summary>
internal sealed class ShareDifferences(PlotMeasure measure, Baseline baseline, int cellCount) : CellValues
{
    private const int _kinds = CellShares.Kinds, _pairs = _kinds * _kinds;

    /// <summary>The first counters take the rows that are left out, which saves a branch.</summary>
    private readonly long[] _counts = new long[(1 + cellCount) * _pairs];

    internal override IReadOnlyList<RowField> Fields { get; } = measure.Flag is null ? [] : [measure.Flag];

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal override void Add(PlotBatch batch)
    {
        var cells = batch.Cells;
        var kinds = batch.KindsFor(measure);
        lock (Gate)
        {
            for (var row = 0; row < cells.Length; row++)
            {
                _counts[IndexOf(cells[row], kinds[row], kinds[baseline.RowFor(row)])]++;
            }
        }
    }

    internal override long CountOf(PlotMeasure share, int cell) =>
        Enumerable.Range(0, _kinds).Sum(other => _counts[IndexOf(cell, share.Kind, other)]);

    internal long BaselineCountOf(PlotMeasure share, int cell) =>
        Enumerable.Range(0, _kinds).Sum(own => _counts[IndexOf(cell, own, share.Kind)]);

    internal override long TrialsIn(int cell) => _counts.Skip(IndexOf(cell, 0, 0)).Take(_pairs).Sum();

    internal override double ValueOf(int cell) => (double)(CountOf(measure, cell) - BaselineCountOf(measure, cell)) / TrialsIn(cell);

    internal override Interval IntervalOf(int cell)
    {
        var both = _counts[IndexOf(cell, measure.Kind, measure.Kind)];
        return McNemar.Difference(CountOf(measure, cell) - both, BaselineCountOf(measure, cell) - both, TrialsIn(cell));
    }

    private static int IndexOf(int cell, int own, int other) => ((1 + cell) * _pairs) + (own * _kinds) + other;
}

/// <summary>A mean or a quantile minus the baseline's, over the scenarios in which both have a value. It has no interval.</summary>
internal sealed class StatisticDifferences(CellStatistics own, CellStatistics other, Baseline baseline) : CellValues
{
    internal override IReadOnlyList<RowField> Fields => own.Fields;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal override void Add(PlotBatch batch)
    {
        var cells = batch.Cells;
        var values = batch.ValuesOf(Fields[0]);
        for (var row = 0; row < cells.Length; row++)
        {
            cells[row] = double.IsNaN(values[row] + values[baseline.RowFor(row)]) ? -1 : cells[row];
        }

        own.Add(cells, values);
        for (var row = 0; row < cells.Length; row++)
        {
            values[row] = values[baseline.RowFor(row)];
        }

        other.Add(cells, values);
    }

    internal override long TrialsIn(int cell) => own.TrialsIn(cell);

    /// <summary>−∞ if only the baseline has "never", and NaN if both have.</summary>
    internal override double ValueOf(int cell) => own.ValueOf(cell) - other.ValueOf(cell);

    internal override bool IsNever(int cell) => own.IsNever(cell);

    internal override Interval IntervalOf(int cell) => new(double.NaN, double.NaN);
}
