using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Boundaries;

/// <summary>The measures of the same scenarios before and after a change. Add in a fixed order to get the same bits.</summary>
internal struct PairedMeans
{
    /// <summary>A report makes dozens of these comparisons, so the usual two standard errors would give false findings.</summary>
    private const double _significantErrors = 3;

    private const double _leastFactor = 1.25;

    private MeasureValues _counts, _before, _after, _beforeSquares, _afterSquares, _changeSquares;

    public readonly long Scenarios => CountOf(LimitMeasure.NotRecovered);

    public readonly long CountOf(LimitMeasure measure) => (long)_counts[measure.Index];

    public void Add(in MeasureValues before, in MeasureValues after)
    {
        for (var at = 0; at < LimitMeasure.All.Length; at++)
        {
            var change = after[at] - before[at];
            if (!double.IsNaN(change))
            {
                _counts[at]++;
                _before[at] += before[at];
                _after[at] += after[at];
                _beforeSquares[at] += before[at] * before[at];
                _afterSquares[at] += after[at] * after[at];
                _changeSquares[at] += change * change;
            }
        }
    }

    public void Add(in PairedMeans other)
    {
        for (var at = 0; at < LimitMeasure.All.Length; at++)
        {
            _counts[at] += other._counts[at];
            _before[at] += other._before[at];
            _after[at] += other._after[at];
            _beforeSquares[at] += other._beforeSquares[at];
            _afterSquares[at] += other._afterSquares[at];
            _changeSquares[at] += other._changeSquares[at];
        }
    }

    public readonly Measured Before(LimitMeasure measure) => MeanOf(measure, _before[measure.Index], _beforeSquares[measure.Index]);

    public readonly Measured After(LimitMeasure measure) => MeanOf(measure, _after[measure.Index], _afterSquares[measure.Index]);

    /// <summary>How much the change lowers a measure, summed over the scenarios.</summary>
    public readonly double Gain(LimitMeasure measure) => _before[measure.Index] - _after[measure.Index];

    /// <summary>Whether the change lowers it by more than chance.</summary>
    public readonly bool Lowers(LimitMeasure measure) => Gain(measure) > Noise(measure);

    public readonly bool Raises(LimitMeasure measure) => -Gain(measure) > Noise(measure);

    /// <summary>The measures that the change lowers by enough to matter, the most important first.</summary>
    public readonly List<LimitMeasure> Gains => [.. LimitMeasure.All.Where(Lowers).Where(Matters)];

    public readonly List<LimitMeasure> Prices => [.. LimitMeasure.All.Where(Raises).Where(Matters)];

    private readonly double Noise(LimitMeasure measure) => _significantErrors * Math.Sqrt(_changeSquares[measure.Index]);

    private readonly bool Matters(LimitMeasure measure)
    {
        var (before, after) = (Before(measure).Value, After(measure).Value);
        var (less, more) = (Math.Min(before, after), Math.Max(before, after));

        // A recovery time says little if few replicas recover on both sides.
        return more - less >= measure.LeastGap && (measure.IsShare || more >= _leastFactor * less) && 4 * CountOf(measure) >= Scenarios;
    }

    private readonly Measured MeanOf(LimitMeasure measure, double sum, double squares)
    {
        var (mean, interval) = new MeanSums(_counts[measure.Index], sum, squares).Mean;
        var (low, high) = CountOf(measure) < 2 ? Interval.At(mean) : interval;
        return new(measure.FromMean(mean), new(measure.FromMean(low), measure.FromMean(high)));
    }
}
