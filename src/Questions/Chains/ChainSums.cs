using WalSweep.Analysis.Experiments;

namespace WalSweep.Questions.Chains;

/// <summary>
/// Adds up chains. An incident that continues a chain takes the place of one that would have found the volume whole. So it adds what it
/// changes in its chain, less what a single incident of its kind does.
/// </summary>
/// <param name="sources">One for each class.</param>
/// <param name="singles">For each experiment of the year, what one of its incidents does to a whole volume.</param>
internal sealed class ChainSums(ChainSource[] sources, IReadOnlyList<ExperimentResult> singles)
{
    private const int _mostExamples = 16;

    /// <summary>If none of n trials has a harm, its share is below this ÷ n, with 95 % confidence.</summary>
    private const double _unseenCases = 3;

    private readonly PartSums[] _parts = [.. singles.Select(single => new PartSums(single))];
    private double _weight, _asManyAsCopiesPerYear, _longerPerYear;

    /// <summary>Each with the weight of its round.</summary>
    public List<HarmfulChain> Harmful { get; } = [];

    public long Chains { get; private set; }

    /// <summary>Adds a round. <paramref name="weight"/> is the weight of each of its chains among those of all rounds.</summary>
    public void Add(IEnumerable<ChainBatch> batches, int chains, double weight)
    {
        Chains += chains;
        _weight += weight * chains;
        foreach (var batch in batches)
        {
            _asManyAsCopiesPerYear += weight * batch.AsManyAsCopiesPerYear;
            _longerPerYear += weight * batch.LongerPerYear;
            Harmful.AddRange(batch.Harmful.Select(chain => chain with { PerYear = weight * chain.PerYear }));
            foreach (var (index, step) in batch.Steps.Index().Where(one => one.Item.Level > 1))
            {
                _parts[step.Kind.Part].Add(step.IsAfterRolling, weight * step.PerYear, batch.Values, index);
            }
        }
    }

    /// <summary>For each experiment, what overlaps add to each of <see cref="ChainMeasures.All"/>.</summary>
    public Addition[][] Additions()
    {
        var additions = new Addition[_parts.Length][];
        foreach (var source in sources)
        {
            var (ofRolling, ofUnplanned) = FactorsOf(source);
            foreach (var part in source.Kinds.Select(kind => kind.Part).Distinct())
            {
                var sums = _parts[part];
                additions[part] =
                    [.. sums.AfterRolling.Zip(sums.AfterUnplanned, (one, other) => one.Times(ofRolling) + other.Times(ofUnplanned))];
            }
        }

        return additions;
    }

    public ChainSummary Summary()
    {
        var factors = Array.ConvertAll(sources, FactorsOf);
        double PerYearOf(HarmfulChain chain) =>
            chain.PerYear * (chain.Incidents[0].Kind.IsRolling ? factors[chain.Class].OfRolling : factors[chain.Class].OfUnplanned);
        CommonestChain CommonestOf(IEnumerable<HarmfulChain> chains)
        {
            var commonest = chains.GroupBy(CommonestChain.NamesIn).MaxBy(same => same.Sum(PerYearOf))!;
            var typical = commonest.GroupBy(chain => (chain.Class, string.Join(' ', chain.Choices))).MaxBy(same => same.Sum(PerYearOf))!;
            return new(commonest.Sum(PerYearOf) / chains.Sum(PerYearOf), [.. typical.Union(commonest).Take(_mostExamples)]);
        }

        var commonest = Harmful.Where(chain => PerYearOf(chain) > 0).GroupBy(chain => chain.Harm).ToDictionary(all => all.Key, CommonestOf);
        var unseenPerYear = (_longerPerYear + (_unseenCases / Chains * _asManyAsCopiesPerYear)) / _weight;
        return new(Chains, sources.Min(ChainBatch.DepthFor), unseenPerYear, commonest);
    }

    /// <summary>
    /// What turns the sums of a class into a year's. An unplanned incident begins a chain only if the volume is whole, and continues one
    /// otherwise. Both together must be as many as the class has. Rolling incidents may leave no room for any that begin one.
    /// </summary>
    private (double OfRolling, double OfUnplanned) FactorsOf(ChainSource source)
    {
        var parts = source.Unplanned.Select(kind => _parts[kind.Part]).Distinct().ToList();
        var all = source.Volumes * source.UnplannedPerYear;
        var afterRolling = parts.Sum(part => part.CountAfterRolling) / _weight;
        var afterUnplanned = parts.Sum(part => part.CountAfterUnplanned) / _weight;
        var wholeShare = all == 0 ? 1 : Math.Max(0, all - afterRolling) / (all + afterUnplanned);
        return ((afterRolling > all ? all / afterRolling : 1) / _weight, wholeShare / _weight);
    }

    /// <summary>The later incidents of one experiment, by how their chains began.</summary>
    private sealed class PartSums(ExperimentResult single)
    {
        private readonly double[] _singles = Array.ConvertAll(ChainMeasures.All, measure => ChainMeasures.MeanIn(single, measure));

        public Addition[] AfterRolling { get; } = new Addition[ChainMeasures.All.Length];

        public Addition[] AfterUnplanned { get; } = new Addition[ChainMeasures.All.Length];

        public double CountAfterRolling { get; private set; }

        public double CountAfterUnplanned { get; private set; }

        /// <summary>The step before <paramref name="step"/> is that of the same chain without this incident.</summary>
        public void Add(bool isAfterRolling, double perYear, List<double>[] values, int step)
        {
            CountAfterRolling += isAfterRolling ? perYear : 0;
            CountAfterUnplanned += isAfterRolling ? 0 : perYear;
            var sums = isAfterRolling ? AfterRolling : AfterUnplanned;
            for (var measure = 0; measure < sums.Length; measure++)
            {
                var added = perYear * (values[measure][step] - values[measure][step - 1] - _singles[measure]);
                sums[measure] += new Addition(added, added * added);
            }
        }
    }
}
