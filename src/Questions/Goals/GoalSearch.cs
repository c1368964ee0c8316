using WalSweep.Analysis.Experiments;

namespace WalSweep.Questions.Goals;

/// <summary>Finds the values of one setting that meet all conditions. It never sees a result: the trials judge each value.</summary>
internal sealed class GoalSearch(GoalTrials trials, ParameterDefinition setting, List<ICondition> conditions)
{
    /// <summary>Values that miss the goals by at most this many times the least miss are equally good.</summary>
    private const double _equalMiss = 1.01;

    private readonly SettingSearch _search = trials.SearchOf(setting);

    public GoalTrials Trials => trials;

    public ParameterDefinition Setting => setting;

    public List<SettingChange> Values => _search.Values;

    public IEnumerable<SettingChange> Grid => _search.Grid.Select(index => Values[index]);

    /// <summary>The rough ranges, which <see cref="Run"/> confirms. They leave out no value that comes close.</summary>
    public List<IndexRange> Scanned => field ??= Scan(GoalTrials.Scan);

    /// <summary>Empty if no value meets the conditions.</summary>
    public List<IndexRange> Ranges { get; private set; } = [];

    public bool IsMet => Ranges.Count > 0;

    /// <summary>If no value meets the goals, those that come closest.</summary>
    public IndexRange? Best { get; private set; }

    /// <summary>Whether the config comes closer than those. Its value need not be a round one.</summary>
    public bool IsBestAsConfigured =>
        Best is not null && _equalMiss * trials.MissOf(value: null, trials.Full) < Shown.Min(value => trials.MissOf(value, trials.Full));

    /// <summary>The ends of the ranges, or else of the best values. Where the valid values end is no edge.</summary>
    public List<SettingChange> Edges =>
        [.. EndsOf(Best is { } best ? [best] : Ranges).Where(end => end.IsEdge).Select(end => end.Value).Distinct()];

    /// <summary>The values that stand for the answer: its edges, and the worst between them. Or else the best, and their edges.</summary>
    public List<SettingChange> Shown { get; private set; } = [];

    public bool Includes(SettingChange value) => Includes(Ranges, value);

    public IEnumerable<(SettingChange Value, bool IsEdge)> EndsOf(List<IndexRange> ranges) => ranges.SelectMany(range =>
        new[] { (Values[range.First], range.First > 0), (Values[range.Last], range.Last < Values.Count - 1) });

    /// <summary>Whether the value meets all conditions on a sample, and is clearly missed on no smaller one.</summary>
    public bool Meets(SettingChange value, int sample) => trials.Meets(value, conditions, sample);

    /// <summary>Every answer is confirmed on all scenarios and on fresh ones: an edge, "any" and "no value" alike.</summary>
    public GoalSearch Run()
    {
        if (Values.Count == 0)
        {
            throw Goal.Refusal($"the config's other settings leave no round value for {setting.Key}");
        }

        Confirm(Scanned);
        if (!Shown.TrueForAll(Holds))
        {
            Confirm(Scan(trials.Fresh));
        }

        if (!IsMet)
        {
            FindBest();
            if (Shown.Find(value => trials.Recheck(value, conditions)) is { } overlooked)
            {
                Confirm([RangeOf(overlooked)]);
            }
        }

        return this;
    }

    private bool Holds(SettingChange value) => Meets(value, trials.Fresh);

    private IndexRange RangeOf(SettingChange value) => new(Values.IndexOf(value), Values.IndexOf(value));

    private bool Includes(List<IndexRange> ranges, SettingChange value) =>
        ranges.Exists(range => value.Number >= Values[range.First].Number && value.Number <= Values[range.Last].Number);

    /// <summary>Each condition gets a search of its own, because together they may leave only a narrow window.</summary>
    private List<IndexRange> Scan(int trusted)
    {
        List<IndexRange> left = [new(0, Values.Count - 1)];
        foreach (var condition in conditions)
        {
            var passing = _search.Find(value => !Includes(left, value) || trials.Meets(value, [condition], trusted), trials.Stop);
            left =
            [
                .. from one in left
                   from other in passing
                   where one.First <= other.Last && other.First <= one.Last
                   select new IndexRange(Math.Max(one.First, other.First), Math.Min(one.Last, other.Last)),
            ];
        }

        return left;
    }

    private void Confirm(List<IndexRange> rough)
    {
        (Ranges, Best) = ([], null);
        bool MayHold(SettingChange value) => !trials.IsRuledOut(value, conditions);
        var confirmed = rough.Select(range => _search.Confirm(range, Holds)).OfType<IndexRange>();
        var solid = confirmed.Select(range => _search.WithoutGaps(range, MayHold, Holds)).OfType<IndexRange>();
        foreach (var range in solid.OrderBy(range => range.First))
        {
            // Ranges that have grown into each other become one.
            if (Ranges is [.., var last] && range.First <= last.Last + 1)
            {
                Ranges[^1] = last with { Last = Math.Max(last.Last, range.Last) };
            }
            else
            {
                Ranges.Add(range);
            }
        }

        Shown = IsMet ? [.. Edges.Union(trials.WorstOf([.. Edges, .. Grid.Where(Includes).OrderBy(DistanceFromConfig)]))] : [];
    }

    /// <summary>It prefers values that miss only goals. All get the same scenarios, or chance would pick one.</summary>
    private void FindBest()
    {
        List<ICondition> limits = [.. conditions.OfType<HarmLimit>()];
        limits = Grid.Any(value => trials.Meets(value, limits, GoalTrials.First)) ? limits : [];
        bool IsAllowed(SettingChange value) => trials.Meets(value, limits, GoalTrials.First);

        var allowed = Grid.Where(IsAllowed).ToList();
        var roughMiss = allowed.Min(value => trials.MissOf(value, GoalTrials.First));
        var likely = allowed.Where(value => trials.MissOf(value, GoalTrials.First) <= _equalMiss * roughMiss);
        SettleBest(likely.OrderBy(DistanceFromConfig).MinBy(MissOf)!, IsAllowed);
    }

    /// <summary>Takes the values that are as good as one. The grid is coarse, so it starts again if some are clearly better.</summary>
    private void SettleBest(SettingChange closest, Func<SettingChange, bool> isAllowed)
    {
        bool IsAsGood(SettingChange value) => value == closest || (MissOf(value) <= _equalMiss * MissOf(closest) && isAllowed(value));
        var range = _search.Confirm(RangeOf(closest), IsAsGood)!.Value;
        SettingChange[] probes = [Values[range.First], Values[(range.First + range.Last) / 2], Values[range.Last]];
        var better = probes.Where(value => _equalMiss * MissOf(value) < MissOf(closest) && isAllowed(value)).MinBy(MissOf);
        if (better is not null)
        {
            SettleBest(better, isAllowed);
            return;
        }

        Best = range;
        Shown = [.. Edges.Append(closest).Distinct()];
    }

    private double MissOf(SettingChange value) => trials.MissOf(value, GoalTrials.Scan);

    /// <summary>A ratio, which is at most 1 within the config's own range.</summary>
    private double DistanceFromConfig(SettingChange value)
    {
        var (least, most) = trials.Sweep.Specs.Support(setting);
        return value.Number >= least && value.Number <= most ? 1 : Math.Max(least / value.Number, value.Number / most);
    }
}
