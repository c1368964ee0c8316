using WalSweep.Analysis.Statistics;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Why;

/// <summary>A pattern in words, with its score on the test half of the scenarios.</summary>
/// <param name="Text">Its conditions.</param>
/// <param name="Coverage">The share of all cases that it covers.</param>
/// <param name="Precision">The share of its scenarios that are cases.</param>
internal sealed record Pattern(string Text, double Coverage, double Precision)
{
    public List<Edge> Edges { get; init; } = [];
}

/// <summary>
/// Finds up to three patterns for where an event happens. Each is learned from the uncovered cases in the first half of the scenarios, and
/// kept only if the second half confirms it.
/// </summary>
internal sealed class PatternFinder
{
    private const int _mostPatterns = 3;
    private const int _mostConditions = 3;
    private const int _leastCases = 10;
    private const double _leastPrecision = 0.6;
    private const double _leastCoverage = 0.05;

    /// <summary>Thresholds are taken from this many cases, and as many other scenarios.</summary>
    private const int _thresholdSources = 2000;

    private readonly RankedFeature[] _features;
    private readonly Sample _training;
    private readonly Sample _test;

    /// <summary>Ranks <paramref name="values"/>, which are indexed by feature and scenario.</summary>
    public PatternFinder(IReadOnlyList<Feature> features, double[][] values, bool[] isCase, ParallelOptions options)
    {
        // Even sampling puts the second half in the gaps of the first. That usually makes the test harder for an overfitted pattern.
        var half = isCase.Length / 2;
        (_training, _test, _features) = (Sample.Of(isCase, 0, half), Sample.Of(isCase, half, half), new RankedFeature[features.Count]);
        int[] sources = [.. _training.Cases.Take(_thresholdSources), .. _training.Others.Take(_thresholdSources)];
        InParallel.For(features.Count, options, index => _features[index] = new(features[index], index, values[index], sources));
    }

    /// <summary>If no short pattern holds, tries one with a further condition: it is harder to read, but better than none.</summary>
    public List<Pattern> Find() =>
        Find(_mostPatterns, _mostConditions) is [_, ..] patterns ? patterns : Find(mostPatterns: 1, _mostConditions + 1);

    private List<Pattern> Find(int mostPatterns, int mostConditions)
    {
        var patterns = new List<Pattern>();
        var (uncoveredTraining, uncoveredTest) = (_training, _test);
        for (var attempt = 0; attempt < mostPatterns && uncoveredTraining.Cases.Length >= _leastCases; attempt++)
        {
            var conditions = new PatternLearner(_features, uncoveredTraining, mostConditions).Learn();
            if (conditions.Count == 0)
            {
                break;
            }

            if (IsConfirmed(added: uncoveredTest.Matching(conditions)))
            {
                var matched = _test.Matching(conditions);
                var coverage = (double)matched.Cases.Length / _test.Cases.Length;
                patterns.Add(PatternOf(conditions, coverage, matched.CaseShare));
                uncoveredTest = uncoveredTest.NotMatching(conditions);
            }

            // The scenarios of a rejected pattern go too, or the next attempt would learn it again.
            uncoveredTraining = uncoveredTraining.NotMatching(conditions);
        }

        return patterns;
    }

    /// <summary>Conditions on the same feature are merged into one.</summary>
    private static Pattern PatternOf(List<Condition> conditions, double coverage, double precision)
    {
        var merged = conditions.GroupBy(condition => condition.Feature).OrderBy(same => same.Key.Position)
            .Select(same => new Condition(same.Key, same.Max(condition => condition.First), same.Min(condition => condition.Last)))
            .ToList();
        var text = string.Join(", and ", merged.Select(one => one.Feature.Text(one.First, one.Last)));
        return new(text, coverage, precision) { Edges = [.. merged.SelectMany(one => one.Feature.Edges(one.First, one.Last))] };
    }

    /// <summary>Judges a pattern by the test scenarios that it adds to those of the earlier patterns.</summary>
    private bool IsConfirmed(Sample added) =>
        added.Count > 0
        && Proportion.Of(added.Cases.Length, added.Count).Low > _test.CaseShare
        && added.CaseShare >= _leastPrecision
        && added.Cases.Length >= _leastCoverage * _test.Cases.Length;
}
