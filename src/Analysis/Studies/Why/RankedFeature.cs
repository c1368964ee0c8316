using WalSweep.Analysis.Checking;

namespace WalSweep.Analysis.Why;

/// <summary>Rates a condition by the cases and the scenarios that it matches. Higher is better.</summary>
internal delegate double Scoring(int cases, int scenarios);

/// <summary>The ranks of a feature from <paramref name="First"/> to <paramref name="Last"/>, both included.</summary>
internal readonly record struct Condition(RankedFeature Feature, int First, int Last)
{
    public bool Matches(int scenario)
    {
        var rank = Feature.Ranks[scenario];
        return rank >= First && rank <= Last;
    }
}

/// <summary>A feature cut at round thresholds, so that one pass over the scenarios scores all conditions on it.</summary>
internal sealed class RankedFeature
{
    private readonly double[] _values, _thresholds;

    /// <summary>The thresholds are the values of the scenarios in <paramref name="sample"/>, rounded to two digits.</summary>
    public RankedFeature(Feature feature, int position, double[] values, int[] sample)
    {
        (Feature, Position, _values) = (feature, position, values);
        _thresholds =
            [.. sample.Select(at => values[at]).Where(double.IsFinite).Select(value => Shrinker.Rounded(value, feature.Unit, 2))
                .Distinct().Order()];
        int RankOf(double value)
        {
            if (double.IsNaN(value))
            {
                return -1;
            }

            var index = Array.BinarySearch(_thresholds, value);
            return index >= 0 ? index : ~index;
        }

        Ranks = Array.ConvertAll(values, value => (short)RankOf(value));
    }

    public Feature Feature { get; }

    /// <summary>Its place in the list of features.</summary>
    public int Position { get; }

    /// <summary>How many thresholds each scenario exceeds; −1 for NaN.</summary>
    public short[] Ranks { get; }

    private int TopRank => _thresholds.Length;

    public string Text(int first, int last) =>
        Feature.Text(over: first == 0 ? null : _thresholds[first - 1], atMost: last == TopRank ? null : _thresholds[last]);

    /// <summary>The thresholds that <see cref="Text"/> names.</summary>
    public IEnumerable<Edge> Edges(int first, int last)
    {
        if (first > 0)
        {
            yield return new(_values, _thresholds[first - 1], IsLower: true);
        }

        if (last < TopRank)
        {
            yield return new(_values, _thresholds[last], IsLower: false);
        }
    }

    public Histogram Count(int[] cases, int[] others)
    {
        var (casesBelow, allBelow, ranks) = (new int[TopRank + 2], new int[TopRank + 2], Ranks);
        foreach (var scenario in cases)
        {
            casesBelow[ranks[scenario] + 1]++;
        }

        foreach (var scenario in others)
        {
            allBelow[ranks[scenario] + 1]++;
        }

        // No condition matches NaN.
        (casesBelow[0], allBelow[0]) = (0, 0);
        for (var rank = 1; rank < allBelow.Length; rank++)
        {
            allBelow[rank] += allBelow[rank - 1] + casesBelow[rank];
            casesBelow[rank] += casesBelow[rank - 1];
        }

        return new(this, casesBelow, allBelow);
    }

    /// <summary>How many cases and how many scenarios lie below each rank.</summary>
    internal sealed class Histogram(RankedFeature feature, int[] casesBelow, int[] allBelow)
    {
        public double ScoreOf(Condition condition, Scoring scoring)
        {
            var cases = Cases(condition.First, condition.Last);
            return cases > 0 ? scoring(cases, All(condition.First, condition.Last)) : 0;
        }

        /// <summary>The best condition with one threshold; null if none has a positive score.</summary>
        public Condition? BestThreshold(Scoring scoring) => Best(scoring, 2 * feature.TopRank, index =>
            index % 2 == 0 ? new(feature, (index / 2) + 1, feature.TopRank) : new(feature, 0, index / 2));

        /// <summary>
        /// The best condition with two thresholds. Trying all pairs would be slow, so it starts where the cases are densest and moves
        /// one end at a time.
        /// </summary>
        public Condition? BestRange(Scoring scoring)
        {
            var range = Densest();
            for (var pass = 0; pass < 2 && range is { } start; pass++)
            {
                var moved = Best(scoring, start.Last, index => start with { First = index + 1 }) ?? start;
                range = Best(scoring, feature.TopRank - moved.First, index => moved with { Last = moved.First + index });
            }

            return range;
        }

        /// <summary>The inner ranks with the greatest surplus of cases over an even spread (Kadane's maximum subarray).</summary>
        private Condition? Densest()
        {
            var share = (double)casesBelow[^1] / allBelow[^1];
            double Surplus(int first, int last) => Cases(first, last) - (share * All(first, last));
            var (densest, most, first) = (default(Condition?), 0.0, 1);
            for (var last = 1; last < feature.TopRank; last++)
            {
                var surplus = Surplus(first, last);
                (densest, most) = surplus > most ? (new Condition(feature, first, last), surplus) : (densest, most);
                first = surplus > 0 ? first : last + 1;
            }

            return densest;
        }

        private Condition? Best(Scoring scoring, int count, Func<int, Condition> candidate)
        {
            var (best, highest) = (default(Condition?), 0.0);
            for (var index = 0; index < count; index++)
            {
                var condition = candidate(index);
                var score = ScoreOf(condition, scoring);
                if (score > highest)
                {
                    best = condition;
                    highest = score;
                }
            }

            return best;
        }

        private int Cases(int first, int last) => casesBelow[last + 1] - casesBelow[first];

        private int All(int first, int last) => allBelow[last + 1] - allBelow[first];
    }
}
