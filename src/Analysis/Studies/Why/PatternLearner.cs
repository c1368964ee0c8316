using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Why;

/// <summary>Scenarios by number, split into those with the event and the others.</summary>
internal sealed record Sample(int[] Cases, int[] Others)
{
    public int Count => Cases.Length + Others.Length;

    public double CaseShare => (double)Cases.Length / Count;

    public static Sample Of(bool[] isCase, int first, int count)
    {
        var byCase = Enumerable.Range(first, count).ToLookup(scenario => isCase[scenario]);
        return new([.. byCase[true]], [.. byCase[false]]);
    }

    public Sample Matching(List<Condition> pattern) => pattern.Aggregate(this, (sample, condition) => sample.Where(condition.Matches));

    public Sample NotMatching(List<Condition> pattern) => Where(scenario => !pattern.TrueForAll(condition => condition.Matches(scenario)));

    private Sample Where(Predicate<int> keep) => new(Array.FindAll(Cases, keep), Array.FindAll(Others, keep));
}

/// <summary>Learns the one pattern that best picks out the cases of a sample.</summary>
internal sealed class PatternLearner(IReadOnlyList<RankedFeature> features, Sample sample, int mostConditions)
{
    /// <summary>A condition must raise the score this much to be worth reading.</summary>
    private const double _leastGain = 0.015;

    /// <summary>A pattern of a richer form must raise the score this much to replace a simpler one.</summary>
    private const double _leastGainOfForm = 0.05;

    /// <summary>Within a pattern, a pair's score counts this much, so a single parameter wins if it is nearly as good.</summary>
    private const double _weightOfPair = 0.97;

    /// <summary>The same for a range. It is lower, because a second threshold easily stands in for some other condition.</summary>
    private const double _weightOfRange = 0.92;

    /// <summary>What a pattern may use. Each form includes those before it.</summary>
    private enum Form
    {
        Thresholds,
        Ranges,
        Pairs,
    }

    /// <summary>The conditions of the simplest pattern that does about as well as any; none if nothing tells the cases apart.</summary>
    public List<Condition> Learn()
    {
        var pattern = Learn(Form.Thresholds);
        foreach (var form in (Form[])[Form.Ranges, Form.Pairs])
        {
            var needed = ScoreOf(pattern) + _leastGainOfForm;
            if (needed <= 1)
            {
                var richer = Learn(form);
                if (ScoreOf(richer) >= needed)
                {
                    pattern = richer;
                }
            }
        }

        return pattern;
    }

    private List<Condition> Learn(Form form) => Prune(Grow(form), form);

    /// <summary>Adds the most informative conditions, by Quinlan's FOIL gain.</summary>
    private List<Condition> Grow(Form form)
    {
        var pattern = new List<Condition>();
        while (pattern.Count < mostConditions)
        {
            var matched = sample.Matching(pattern);
            var before = DeterministicMath.Log(matched.CaseShare);
            if (Best(matched, form, (cases, all) => cases * (DeterministicMath.Log((double)cases / all) - before)) is not { } next)
            {
                break;
            }

            pattern.Add(next);
        }

        return pattern;
    }

    /// <summary>Chooses each condition again given the others, and drops the weak ones.</summary>
    private List<Condition> Prune(List<Condition> pattern, Form form)
    {
        for (var step = 0; step < 2 * mostConditions && pattern.Count > 0; step++)
        {
            var others = pattern[1..];
            var best = Best(sample.Matching(others), form, Score);
            pattern = best is { } found && ScoreOf([.. others, found]) >= ScoreOf(others) + _leastGain ? [.. others, found] : others;
        }

        return pattern;
    }

    /// <summary>The F-measure, with precision counting twice as much as coverage.</summary>
    private double Score(int cases, int scenarios) => 1.25 * cases / ((0.25 * sample.Cases.Length) + scenarios);

    private double ScoreOf(List<Condition> pattern)
    {
        var matched = sample.Matching(pattern);
        return Score(matched.Cases.Length, matched.Count);
    }

    /// <summary>The condition with the highest positive score among some scenarios.</summary>
    private Condition? Best(Sample among, Form form, Scoring scoring)
    {
        var (best, highest) = (default(Condition?), 1e-9);
        foreach (var ranked in features.Where(ranked => form == Form.Pairs || !ranked.Feature.IsPair))
        {
            // The first features are the familiar ones, so a later one must be slightly better.
            var weight = (1 - (0.003 * Math.Min(ranked.Position, 10))) * (ranked.Feature.IsPair ? _weightOfPair : 1);
            var histogram = ranked.Count(among.Cases, among.Others);
            Consider(histogram.BestThreshold(scoring), weight);
            Consider(form == Form.Thresholds ? null : histogram.BestRange(scoring), weight * _weightOfRange);

            void Consider(Condition? candidate, double factor)
            {
                if (candidate is not { } condition)
                {
                    return;
                }

                var score = factor * histogram.ScoreOf(condition, scoring);
                if (score > highest)
                {
                    best = condition;
                    highest = score;
                }
            }
        }

        return best;
    }
}
