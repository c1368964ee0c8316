using System.Runtime.CompilerServices;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Plotting;

/// <summary>The version of <c>--minus</c>. Its row is at <c>Place</c> among the <c>RowsPerScenario</c> rows of each scenario.</summary>
internal sealed record Baseline(ProtocolVersion Version, int Place, int RowsPerScenario);

/// <summary>A measure in every cell of a plot, or its difference from a baseline in the same scenarios. All threads add to it.</summary>
internal sealed class CellValues
{
    private readonly Lock _gate = new();
    private readonly Measure _shown;
    private readonly Baseline? _baseline;

    /// <summary>Of the plotted version, and with <c>--minus</c> of both.</summary>
    private readonly Dictionary<Measure, Sums> _sums;
    private readonly Dictionary<Measure, PairedTally> _pairs = [];

    internal CellValues(PlotMeasure shown, Baseline? baseline, int cellCount)
    {
        (_shown, _baseline) = (shown.Measure, baseline);
        Measure[] measures = shown.IsOfOutcomes ? [.. new[] { _shown }.Union([Measure.CaughtUp, Measure.NotRecovered])] : [_shown];
        if (baseline is null)
        {
            var tally = new Tally(measures, cellCount);
            _sums = measures.ToDictionary(measure => measure, measure => tally[measure]);
        }
        else
        {
            _pairs = measures.ToDictionary(measure => measure, measure => new PairedTally(measure, cellCount));
            _sums = _pairs.ToDictionary(pair => pair.Key, pair => pair.Value.One);
        }

        Own = _sums[_shown];
        Pairs = _pairs.GetValueOrDefault(_shown);
    }

    internal IEnumerable<TrialValue> Sources => _sums.Keys.Select(measure => measure.Value!);

    internal bool HasOverflow => Own is MeanSums { HasOverflow: true };

    /// <summary>A peak has no interval. Among differences, only those of shares have one.</summary>
    internal bool HasIntervals => _shown.IsShare || (Pairs is null && _shown.Statistic != Statistic.Peak);

    private Sums Own { get; }

    private PairedTally? Pairs { get; }

    internal void Add(PlotBatch batch)
    {
        foreach (var (measure, sums) in _sums)
        {
            var values = batch[measure.Value!];
            var ofBaseline = _baseline is null ? [] : OfBaseline(values, batch.Scratch);
            lock (_gate)
            {
                if (_baseline is null)
                {
                    sums.Add(values, batch.Cells);
                }
                else
                {
                    _pairs[measure].Add(values, ofBaseline, batch.Cells);
                }
            }
        }
    }

    internal long TrialsIn(int cell) => Own.Trials[cell];

    /// <summary>The trials with one of the three outcomes. The plot's own measure must be an outcome too.</summary>
    internal long CountOf(PlotMeasure outcome, int cell)
    {
        var (notCaughtUp, notRecovered) = (_sums[Measure.CaughtUp].Counts[cell], _sums[Measure.NotRecovered].Counts[cell]);
        if (outcome == PlotMeasure.CaughtUp)
        {
            return TrialsIn(cell) - notCaughtUp;
        }

        return outcome == PlotMeasure.NotRecovered ? notRecovered : notCaughtUp - notRecovered;
    }

    internal long NotRecoveredInBaseline(int cell) => _pairs[Measure.NotRecovered].Other.Counts[cell];

    internal bool IsNever(int cell) => double.IsPositiveInfinity(Own.ValueOf(cell));

    /// <summary>NaN for an empty cell, and ∞ for never. A difference is −∞ if only the baseline has never, and NaN if both have.</summary>
    internal double ValueOf(int cell)
    {
        if (!_shown.IsShare)
        {
            return Own.ValueOf(cell) - (Pairs?.Other.ValueOf(cell) ?? 0);
        }

        return (double)(ShownCount(Own, cell) - (Pairs is null ? 0 : ShownCount(Pairs.Other, cell))) / TrialsIn(cell);
    }

    /// <summary>The 95 % interval of a cell that is not empty.</summary>
    internal Interval IntervalOf(int cell)
    {
        if (Pairs is null)
        {
            return _shown.IsShare ? Total.OfShare(ShownCount(Own, cell), TrialsIn(cell)).Estimate.Interval : Own.IntervalOf(cell);
        }

        var excess = _shown.IsShare ? Pairs.ExcessOf(cell).Interval : Interval.Unbounded;
        return _shown.IsMoreBetter ? new(-excess.High, -excess.Low) : excess;
    }

    private long ShownCount(Sums share, int cell) => _shown.IsMoreBetter ? share.Trials[cell] - share.Counts[cell] : share.Counts[cell];

    /// <summary>For each row, the baseline's value in the same scenario.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private ReadOnlySpan<double> OfBaseline(ReadOnlySpan<double> values, Span<double> buffer)
    {
        var (_, place, rowsPerScenario) = _baseline!;
        for (var first = 0; first < values.Length; first += rowsPerScenario)
        {
            for (var row = first; row < first + rowsPerScenario; row++)
            {
                buffer[row] = values[first + place];
            }
        }

        return buffer;
    }
}
