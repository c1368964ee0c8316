using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Questions.Fleet;

/// <summary>An experiment's result, and how often its kind of scenario happens.</summary>
internal readonly record struct WeighedResult(ExperimentResult Result, double Weight)
{
    private const int _p99PerMille = 990;

    /// <summary>
    /// The result of one large experiment that has each part's scenarios in proportion to its weight. Each part must have a
    /// <see cref="ExperimentResult.Spread"/> of its recoveries. They share their draws, so their errors add up in full.
    /// </summary>
    public static ExperimentResult Mix(IReadOnlyList<WeighedResult> parts, IReadOnlyList<Measure> measures)
    {
        var totalWeight = parts.Sum(part => part.Weight);
        var size = parts.Max(part => part.Result.Scenarios);

        // A smaller part's trials each stand for more.
        double ShareOf(WeighedResult part) => part.Weight / totalWeight * ((double)size / part.Result.Scenarios);
        Total TotalOf(Measure measure)
        {
            // A part's weight for a measure is that of the trials that have a value.
            var totals = parts.Select(part => (Total: part.Result.TotalOf(measure), Share: ShareOf(part)))
                .Where(part => part.Total.Trials > 0).ToList();
            double Sum(Func<Total, double> of) => totals.Sum(part => part.Share * of(part.Total));
            double Mean(Func<Measured, double> of) => Sum(total => total.Trials * of(total.Estimate)) / Sum(total => total.Trials);

            // The counts are those of that large experiment. They are rounded up, so that a rare harm does not vanish.
            long Scaled(Func<Total, double> count) => (long)Math.Ceiling(parts.Count * Sum(count));
            if (totals.Count == 0)
            {
                return Total.None;
            }

            var estimate = measure.Statistic switch
            {
                Statistic.Peak => totals.Select(part => part.Total.Estimate).MaxBy(peak => peak.Value),
                Statistic.Share or Statistic.Mean =>
                    new(Mean(one => one.Value), new(Mean(one => one.Interval.Low), Mean(one => one.Interval.High))),
                _ when measure == Measure.RecoveryP99 => P99Of(parts, totalWeight),
                _ => throw new ArgumentException($"{measure.Key} cannot be weighed", nameof(measures)),
            };
            return new(Scaled(total => total.Trials), Scaled(total => total.Count), estimate);
        }

        var scenarios = (int)Math.Min(int.MaxValue, (long)size * parts.Count);
        return new(scenarios, [.. measures.Select(measure => measure.Key)], [.. measures.Select(TotalOf)])
        {
            IsWeighed = true,
            MixedScenarios = parts.Sum(part => part.Result.Simulated),
        };
    }

    /// <summary>Its interval is that of the smallest part's size, which a mix of such parts cannot exceed.</summary>
    private static Measured P99Of(IReadOnlyList<WeighedResult> parts, double totalWeight)
    {
        var size = parts.Min(part => part.Result.Scenarios);
        IEnumerable<(double Value, double Weight)> SlotsOf(WeighedResult part)
        {
            var weightOfTrial = part.Weight * ((double)size / part.Result.Spread!.Sum(slot => slot.Count));
            return part.Result.Spread!.Select(slot => (slot.Value, slot.Count * weightOfTrial));
        }

        var ascending = parts.SelectMany(SlotsOf).OrderBy(slot => slot.Value).ToList();
        double ValueAt(double rank)
        {
            var left = rank * totalWeight;
            foreach (var (value, weight) in ascending)
            {
                left -= weight;
                if (left <= 0)
                {
                    return value;
                }
            }

            return ascending[^1].Value;
        }

        var (low, high) = QuantileRanks.Of(size, _p99PerMille);
        return new(ValueAt(size * _p99PerMille / 1000.0), new(ValueAt(low), high > size ? double.NaN : ValueAt(high)));
    }
}
