using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Measures;

/// <summary>A measure over some trials.</summary>
/// <param name="Trials">The trials that have a value.</param>
/// <param name="Count">Those that a share counts. For any other statistic, those whose value is never.</param>
/// <param name="Estimate">NaN without trials.</param>
internal readonly record struct Total(long Trials, long Count, Measured Estimate)
{
    public static Total None { get; } = new(0, 0, new(double.NaN, Interval.Unbounded));

    /// <summary>Its interval is binomial, so it has a width even if nothing happened.</summary>
    public static Total OfShare(long count, long trials) =>
        trials == 0 ? None : new(trials, count, new((double)count / trials, Proportion.Of(count, trials)));
}

/// <summary>
/// Adds up measures over trials, in groups such as durability modes or the cells of a plot. All sums are integers, so no result depends on
/// the order of the trials. Only one thread may add at a time.
/// </summary>
internal sealed class Tally
{
    private readonly Sums[] _sums;

    /// <param name="measures">Measures with the same key count as one.</param>
    /// <param name="groups">How many groups there are.</param>
    /// <param name="trials">How many trials there will be, in a single group. The p99 recovery is then exact.</param>
    public Tally(IEnumerable<Measure> measures, int groups = 1, int? trials = null)
    {
        var wanted = measures.ToList();
        Measures = [.. wanted.Select(measure => measure.RanksLast).OfType<Measure>().Concat(wanted).DistinctBy(measure => measure.Key)];
        _sums = new Sums[Measures.Length];
        foreach (var (index, measure) in Measures.Index())
        {
            _sums[index] = measure.Statistic switch
            {
                Statistic.Share => new ShareSums(groups),
                Statistic.Mean => new MeanSums(groups, measure.StepsPerUnit),
                Statistic.Peak => new PeakSums(groups),
                _ when measure == Measure.RecoveryP99 && trials > 0 => new ExactP99Sums(trials.Value),
                _ => new QuantileSums(groups, measure, measure.RanksLast is null ? null : this[measure.RanksLast]),
            };
        }
    }

    public Measure[] Measures { get; }

    public Sums this[Measure measure]
    {
        get
        {
            for (var index = 0; index < _sums.Length; index++)
            {
                if (Measures[index].Key == measure.Key)
                {
                    return _sums[index];
                }
            }

            throw new ArgumentException($"the tally does not count {measure.Key}", nameof(measure));
        }
    }

    public void Add(TrialBlock block, int group = 0)
    {
        for (var index = 0; index < _sums.Length; index++)
        {
            _sums[index].Add(block[Measures[index].Value!], group);
        }
    }

    /// <summary>Adds each trial to its own group. A negative group leaves it out.</summary>
    public void Add(TrialBlock block, ReadOnlySpan<int> groups)
    {
        for (var index = 0; index < _sums.Length; index++)
        {
            _sums[index].Add(block[Measures[index].Value!], groups);
        }
    }

    /// <summary>Adds all groups of a tally of the same shape.</summary>
    public Tally Merge(Tally other)
    {
        foreach (var (sums, more) in _sums.Zip(other._sums))
        {
            for (var group = 0; group < sums.Groups; group++)
            {
                sums.Merge(group, more, group);
            }
        }

        return this;
    }

    /// <summary>A tally with a single group, which has the trials of all these.</summary>
    public Tally Combine(params IEnumerable<int> groups)
    {
        var combined = new Tally(Measures);
        foreach (var group in groups)
        {
            foreach (var (sums, more) in combined._sums.Zip(_sums))
            {
                sums.Merge(0, more, group);
            }
        }

        return combined;
    }
}
