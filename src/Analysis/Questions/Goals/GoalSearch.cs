using WalSweep.Analysis.Alternatives;
using WalSweep.Analysis.Experiments;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Goals;

/// <summary>Finds the values of one setting that meet the goals under one version.</summary>
internal sealed class GoalSearch(GoalTrials trials, ParameterDefinition setting)
{
    /// <summary>Values that miss the goals by at most this many times the least miss are equally good.</summary>
    private const double _equalMiss = 1.05;

    private readonly SettingSearch _search = new(trials.Sweep, trials.Version, setting);

    public GoalTrials Trials => trials;

    public ParameterDefinition Setting => setting;

    public List<ComparedValue> Values => _search.Values;

    /// <summary>Empty if no value meets the goals.</summary>
    public List<IndexRange> Ranges { get; private set; } = [];

    /// <summary>The ends of the ranges, except those at which the valid values end.</summary>
    public List<ComparedValue> Edges =>
    [
        .. Ranges.Where(range => range.First > 0).Select(range => Values[range.First]),
        .. Ranges.Where(range => range.Last < Values.Count - 1).Select(range => Values[range.Last]),
    ];

    /// <summary>On all scenarios: the edges, or the worst value if any will do, or the best if none does.</summary>
    public List<ComparedRow> Shown { get; private set; } = [];

    /// <summary>If no value meets the goals, those of the grid that come closest. The nearest to the config is first.</summary>
    public List<ComparedValue> Best { get; private set; } = [];

    public IEnumerable<ComparedValue> Grid => _search.Grid.Select(index => Values[index]);

    public bool Includes(ComparedValue value) =>
        Ranges.Exists(range => value.Number >= Values[range.First].Number && value.Number <= Values[range.Last].Number);

    /// <summary>Finds the ranges roughly. Each goal is searched alone, because together they may leave only a narrow window.</summary>
    public List<IndexRange> Scan(int largestSample)
    {
        List<IndexRange> Meeting(int condition) => _search.Find(value => trials.SeemsToMeet(value, condition, largestSample), trials.Stop);
        static List<IndexRange> Common(List<IndexRange> some, List<IndexRange> others) =>
        [
            .. from one in some
               from other in others
               where one.First <= other.Last && other.First <= one.Last
               select new IndexRange(Math.Max(one.First, other.First), Math.Min(one.Last, other.Last)),
        ];
        return Enumerable.Range(0, trials.ConditionCount).Select(Meeting).Aggregate(Common);
    }

    /// <summary>If all scenarios contradict the scan at its most doubtful value, the scan is repeated on all of them.</summary>
    public GoalSearch Run()
    {
        if (Values.Count == 0)
        {
            throw Goal.Refusal($"the config's other settings leave no round value for {setting.Key}");
        }

        Confirm(GoalTrials.Scan);
        var doubtful = MostDoubtful();
        if (trials.Meets(doubtful, trials.Fresh) != (Ranges.Count > 0))
        {
            Confirm(trials.Full);
            doubtful = MostDoubtful();
        }

        Shown = [.. Edges.DefaultIfEmpty(doubtful).Select(value => trials.RowOf(value, trials.Full))];
        return this;
    }

    private void Confirm(int scanned)
    {
        Ranges = Scan(scanned);
        for (var sample = scanned + 1; sample <= trials.Fresh; sample++)
        {
            var moved = Ranges.Select(range => _search.Confirm(range, value => trials.Meets(value, sample))).OfType<IndexRange>().ToList();

            // Ranges that have grown into each other become one.
            Ranges = [];
            foreach (var range in moved.OrderBy(range => range.First))
            {
                if (Ranges is [.., var last] && range.First <= last.Last + 1)
                {
                    Ranges[^1] = last with { Last = Math.Max(last.Last, range.Last) };
                }
                else
                {
                    Ranges.Add(range);
                }
            }
        }

        Best = Ranges.Count == 0 ? FindBest() : [];
    }

    /// <summary>It prefers values that strand no more replicas. All get the same scenarios, or chance would pick one.</summary>
    private List<ComparedValue> FindBest()
    {
        var allowed = Grid.Where(value => !trials.StrandsMore(value, trials.LargestSampleOf(value))).ToList();
        var candidates = allowed.Count > 0 ? allowed : [.. Grid];
        List<ComparedValue> Closest(List<ComparedValue> values, int sample)
        {
            var leastMiss = values.Min(value => MissOf(value, sample));
            return values.FindAll(value => MissOf(value, sample) <= _equalMiss * leastMiss);
        }

        return [.. Closest(Closest(candidates, sample: 0), GoalTrials.Scan).OrderBy(DistanceFromConfig)];
    }

    /// <summary>The worst value within the ranges, or the best of all if there are none.</summary>
    private ComparedValue MostDoubtful()
    {
        var inside = Grid.Where(Includes);
        return Edges.Concat(inside.OrderBy(DistanceFromConfig)).MaxBy(value => MissOf(value, trials.LargestSampleOf(value))) ?? Best[0];
    }

    private double MissOf(ComparedValue value, int sample) => trials.Question.Goals.Max(goal => goal.MissOf(trials.RowOf(value, sample)));

    /// <summary>A ratio, which is at most 1 within the config's own range.</summary>
    private double DistanceFromConfig(ComparedValue value)
    {
        var (least, most) = trials.Sweep.Specs.Support(setting);
        return value.Number >= least && value.Number <= most ? 1 : Math.Max(least / value.Number, value.Number / most);
    }
}
