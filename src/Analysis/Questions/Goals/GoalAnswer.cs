using WalSweep.Analysis.Alternatives;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Goals;

/// <summary>The result of <c>--goal</c>: for each version, the values of a key that meet the goals.</summary>
internal sealed record GoalAnswer(SweepConfig Sweep, GoalQuestion Question, int Scenarios, List<GoalRow> Rows) : IComparison
{
    /// <summary>A share that no goal limits is shown if it gets this much worse than as configured.</summary>
    private const double _clearCost = 0.05;

    public string Title => $"{(Question.Goals.Count == 1 ? "Goal" : "Goals")}: {string.Join(", and ", Question.Goals)}.";

    public string Origin => $"These are the first {NumberText.Counted(Scenarios, "scenario")}. As many fresh ones confirm each value.";

    public string PictureText => "For each version, the measure against the key, with the goal and where the curve crosses it";

    /// <summary>Set by <see cref="Run"/>.</summary>
    public GoalChart? Chart { get; private init; }

    public bool IsMet => Rows.Exists(row => row is { Kind: GoalRowKind.Version, IsMet: true });

    public List<string> Notes => [.. OnMisses(), .. OnAny(), .. OnStranding(), .. OnLostWrites(), .. OnKey()];

    public List<string> AllNotes => [.. Notes, ComparedCluster.Describe(Sweep, Question)];

    public EstimateTable Table
    {
        get
        {
            static string LabelOf(GoalRow row) => row.Kind == GoalRowKind.Version ? row.Name : $"\u00a0\u00a0{row.Condition}";
            var columns = new EstimateColumns<GoalRow>
            {
                { "protocol", "version", ColumnRole.Key, row => new(LabelOf(row)) },
                { new(Question.Setting.Key, Question.Setting.Key) { IsNumber = false }, row => new(row.Answer) },
            };
            foreach (var goal in Question.Goals)
            {
                string TextOf(GoalRow row) => IsIdle(row, goal) ? "–" : goal.Format(WorstIn(row, goal.Measure));
                columns.Add(goal.Measure.Key, $"{goal.Measure.Heading} there", row => new(TextOf(row)));
            }

            foreach (var measure in Measure.OfAnswer.Where(measure => Rows.Exists(row => IsCost(row, measure))))
            {
                string TextOf(GoalRow row) =>
                    row.IsAny ? "–" : measure.Format(WorstIn(row, measure)) + (IsCost(row, measure) ? "\u00a0!" : "");
                columns.Add(measure.Key, $"{measure.Heading} there", row => new(TextOf(row)));
            }

            return columns.Of(Rows, row => row.Version);
        }
    }

    /// <summary>Every value of the key that was tried, with the columns of a plain comparison.</summary>
    public ReportTable ForFile
    {
        get
        {
            var pairs = Rows.Where(row => row.SearchesKey).SelectMany(row => row.Search.Trials.Tried.Select(tried => (tried, row)));
            var owners = new OrderedDictionary<ComparedRow, GoalRow>(pairs.Select(pair => KeyValuePair.Create(pair.tried, pair.row)));
            var columns = ComparisonColumns.Of(Question);
            foreach (var measure in new[] { Measure.NoRebuild, Measure.WriteStall })
            {
                columns.Add(measure.Key, null, tried => EstimateCell.Percent(tried[measure]));
            }

            string ChangesOf(ComparedRow tried) => string.Join(' ', owners[tried].Changes.Select(change => $"{change.Key}={change.Text}"));
            columns.Add("changes", null, tried => EstimateCell.Of(ChangesOf(tried)));
            columns.Add("meets_goal", null, tried => EstimateCell.Of(owners[tried].Search.Includes(tried.Values[0]) ? "true" : "false"));
            return columns.Of(owners.Keys, tried => tried.Version).ToReport(ValueComparison.Name, "");
        }
    }

    /// <summary>A config that lists no versions gets V2 recommended too, as its report does.</summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static GoalAnswer Run(SweepConfig config, GoalQuestion question, long swept, ExperimentRunner runner)
    {
        var sweep = ValueComparison.WithComparedVersions(config, question);
        if (question.Versions.Count == 0 && sweep.Protocols.SequenceEqual(ProtocolVersion.Generations))
        {
            sweep = sweep.With([.. sweep.Protocols, ProtocolVersion.V2Recommended]);
        }

        var scenarios = question.SizeFor(sweep, swept);
        var rows = InParallel.Map(sweep.Protocols, version => GoalRow.Of(sweep.With([version]), question, scenarios, runner), runner.Stop);
        var answer = new GoalAnswer(sweep, question, scenarios, [.. rows.SelectMany(some => some)]);
        return answer with { Chart = new(answer) };
    }

    /// <summary>At the worse end of a window.</summary>
    public static double WorstIn(GoalRow row, Measure measure) =>
        row.Search.Shown.Select(shown => shown[measure]).MaxBy(value => measure.IsMoreBetter ? -value : value);

    /// <summary>Whether a goal is about recoveries, and there are none.</summary>
    private static bool IsIdle(GoalRow row, Goal goal) =>
        !goal.IgnoresStranding && row.Search.Shown.TrueForAll(shown => shown[Measure.MeanRecovery] == 0);

    private bool IsCost(GoalRow row, Measure measure)
    {
        if (!measure.IsShare || !row.IsMet || Question.Goals.Exists(goal => goal.Measure == measure))
        {
            return false;
        }

        // The fault's own length or rate is no choice, so what comes with it is no cost. And "any" has no value to stand for.
        var isChoice = Question.Setting.Section != ParameterSection.Weather && row.Search.Edges.Count > 0;
        var change = isChoice ? WorstIn(row, measure) - row.Search.Trials.AsConfigured[measure] : 0;
        return (measure.IsMoreBetter ? -change : change) >= _clearCost;
    }

    private IEnumerable<string> OnMisses()
    {
        var key = Question.Setting.Key;
        static string PlaceOf(GoalRow row) => row.BestValue is not { } best ? "" : best == row.Search.Values[0] ? "its lowest value"
            : SpecText.Spaced(best) + (row.Search.Best.Contains(row.Search.Values[0]) ? " or less" : "");
        var missed = Rows.Where(row => !row.IsMet).ToLookup(PlaceOf, row => row.Name);
        var places = missed.Where(same => same.Key.Length > 0).Select(same => $"at {same.Key} under {DisplayText.Listed(same)}").ToList();
        if (places.Count > 0)
        {
            yield return $"{key} reaches its best {string.Join(", and ", places)}.";
        }

        if (missed.Contains(""))
        {
            yield return $"{key} makes no clear difference under {DisplayText.Listed(missed[""])}.";
        }

        if (Rows.Exists(row => Question.Goals.Exists(goal => IsIdle(row, goal))))
        {
            yield return "– no replica falls behind, so the goal is not put to the test";
        }

        if (Measure.OfAnswer.Any(measure => Rows.Exists(row => IsCost(row, measure))))
        {
            yield return "! worse than as configured";
        }
    }

    /// <summary>"Any" meets the goals, and reads as if nothing else changed. Rebuilds are the usual cost.</summary>
    private IEnumerable<string> OnAny()
    {
        var measure = Measure.NoRebuild;
        bool RebuildsMore(GoalTrials trials) => trials.Tried.Exists(tried => trials.AsConfigured[measure] - tried[measure] >= _clearCost);
        var costly = Rows.FindAll(row => row is { IsAny: true, Kind: GoalRowKind.Version } && RebuildsMore(row.Search.Trials));
        if (costly.Count > 0 && Question.Goals.TrueForAll(goal => goal.Measure != measure && goal.Measure != Measure.RecoveryP99))
        {
            yield return $"\"Any\" is only about the goal: some values make {DisplayText.Listed(costly.Select(row => row.Name))} rebuild "
                + $"more often. To rule those out, add {Goal.Option} \"{measure.Key}>90%\".";
        }
    }

    private IEnumerable<string> OnStranding()
    {
        bool MeetsByStranding(GoalTrials trials) => trials.Tried.Exists(tried => Question.Goals.TrueForAll(goal => goal.IsMetBy(tried))
            && trials.StrandsMore(tried.Values[0], trials.LargestSampleOf(tried.Values[0])));
        if (Rows.Exists(row => row.Kind != GoalRowKind.Changed && MeetsByStranding(row.Search.Trials)))
        {
            yield return "Values are left out if more replicas never recover with them than as configured.";
        }
    }

    private IEnumerable<string> OnLostWrites()
    {
        if (!Question.Goals.Exists(goal => goal.Measure == Measure.Lost))
        {
            yield break;
        }

        if (SafetyTest.ObstacleOf(Sweep) is { } obstacle)
        {
            yield return $"Lost writes cannot be counted, because {obstacle}.";
        }
        else if (!SweepTally.CanLosePrimary(Sweep))
        {
            yield return "Lost writes come from a second run, in which the primary fails too.";
        }

        yield return "No loss in a sample does not mean safe. To search for worse faults, use walsweep check.";
    }

    private IEnumerable<string> OnKey()
    {
        // Lost writes may come from the safety test, which has faults of its own.
        var countsLosses = Question.Goals.Exists(goal => goal.Measure == Measure.Lost);
        var specs = countsLosses && !SweepTally.CanLosePrimary(Sweep) ? SafetyTest.ConfigOf(Sweep).Specs : Sweep.Specs;
        string[] idle = FaultSwitches.WhyIdle(specs, Question.Setting) is { } cause
            ? [$"{Question.Setting.Key} changes nothing in these scenarios, because {cause}."]
            : [];
        return idle.Concat(ComparisonNotes.OnTiedSettings(Sweep, [Rows[0].Search.Values[^1]], Question.Setting));
    }
}
