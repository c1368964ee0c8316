using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Questions.Alternatives;

namespace WalSweep.Questions.Goals;

/// <summary>The result of <c>--goal</c>: for each version, the values of a key that meet the goals.</summary>
internal sealed record GoalAnswer(SweepConfig Sweep, GoalQuestion Question, int Scenarios, List<GoalRow> Rows) : IComparison
{
    public string Title => Question.Statement(whose: "", noun: "scenario", Rows[0]);

    public string Origin => $"These are the first {NumberText.Counted(Scenarios, "scenario")}. As many fresh ones confirm each value.";

    public string PictureText => "For each version, the measure against the key, with the goal and where the curve crosses it";

    /// <summary>Set by <see cref="Run"/>.</summary>
    public GoalChart? Chart { get; private init; }

    public Figure OnPhones => new Figure(ValueComparison.Name, Chart!.Title, Chart.Picture) { Note = Chart.Origin }.Narrow();

    public bool IsMet => Rows.Exists(row => row is { Kind: GoalRowKind.Version, IsMet: true });

    public List<string> Notes => [.. ComparedCluster.OnMixedQuorums(Sweep, Question), .. NotesOnAnswer];

    /// <summary>The notes that do not depend on the config's weather.</summary>
    public List<string> NotesOnRows => [.. OnMisses(), .. OnHarm(), .. OnShortStalls(), .. OnSlowReplay()];

    public List<string> AllNotes => [.. NotesOnAnswer, ComparedCluster.Describe(Sweep, Question)];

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
            foreach (var measure in GoalRow.MeasuresOf(Rows))
            {
                columns.Add(measure.Key, $"{measure.Heading} there", row => new(row.TextOf(measure)));
            }

            return columns.Of(Rows, row => row.Version);
        }
    }

    /// <summary>Every value of the key that was tried, with the columns of a plain comparison.</summary>
    public ReportTable ForFile
    {
        get
        {
            var pairs = Rows.Where(row => row.HasCurve).SelectMany(row => row.Search.Trials.Tried.Select(tried => (tried, row)));
            var owners = new OrderedDictionary<ComparedRow, GoalRow>(pairs.Select(pair => KeyValuePair.Create(pair.tried, pair.row)));
            var columns = ComparisonColumns.Of(Question);
            foreach (var measure in new[] { Measure.NoRebuild, Measure.WriteStall })
            {
                columns.Add(measure.Key, null, tried => EstimateCell.Percent(tried[measure]));
            }

            string ChangesOf(ComparedRow tried) => string.Join(' ', owners[tried].Changes.Select(change => $"{change.Key}={change.Text}"));
            columns.Add("changes", null, tried => EstimateCell.Of(ChangesOf(tried)));
            bool MeetsGoal(ComparedRow tried) => owners[tried].Search.Includes(GoalTrials.ValueOf(tried));
            columns.Add("meets_goal", null, tried => EstimateCell.Of(MeetsGoal(tried) ? "true" : "false"));
            return columns.Of(owners.Keys, tried => tried.Version).ToReport(ValueComparison.Name, "");
        }
    }

    private List<string> NotesOnAnswer => [.. NotesOnRows, .. Question.OnOpenEnds([Sweep.Specs]), .. OnLostWrites(), .. OnKey()];

    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static GoalAnswer Run(SweepConfig config, GoalQuestion question, long swept, Lab lab)
    {
        var sweep = ValueComparison.WithRecommended(config, question);
        var scenarios = question.SizeFor(sweep, swept);
        GoalTrials TrialsOf(SweepConfig ofVersion) => new(ofVersion, question, scenarios, lab);
        var rows = lab.Map(sweep.Protocols, version => GoalRow.Of(sweep.With([version]), question, TrialsOf));
        var answer = new GoalAnswer(sweep, question, scenarios, [.. rows.SelectMany(some => some)]);
        return answer with { Chart = new(answer) };
    }

    private IEnumerable<string> OnMisses()
    {
        var key = Question.Setting.Key;
        var missed = Rows.Where(row => !row.IsMet && !row.AvoidsHarm).ToLookup(row => row.BestText, row => row.Name);
        var places = missed.Where(same => same.Key.Length > 0).Select(same => $"at {same.Key} under {DisplayText.Listed(same)}").ToList();
        if (places.Count > 0)
        {
            yield return $"{key} reaches its best {string.Join(", and ", places)}.";
        }

        if (missed.Contains(""))
        {
            yield return $"{key} makes no clear difference under {DisplayText.Listed(missed[""])}.";
        }

        if (Rows.Exists(row => Question.Goals.Exists(row.IsIdleFor)))
        {
            yield return "– no replica falls behind, so the goal is not put to the test";
        }
    }

    private IEnumerable<string> OnHarm()
    {
        if (Rows.Exists(row => row.Costs.Count > 0))
        {
            var howToAccept = Rows.Exists(row => row.AvoidsHarm) ? ". To accept some of a harm, give it a goal too." : "";
            yield return $"! worse than as configured{howToAccept}";
        }

        static bool MeetsByStranding(GoalTrials trials) => trials.Tried.Exists(tried => trials.MeetsOnlyGoals(GoalTrials.ValueOf(tried)));
        if (Rows.Exists(row => row.Kind != GoalRowKind.Changed && MeetsByStranding(row.Search.Trials)))
        {
            yield return "Values are left out if more replicas never recover with them than as configured.";
        }
    }

    private IEnumerable<string> OnShortStalls()
    {
        var measures = Question.Goals.ConvertAll(goal => goal.Measure);
        if (measures.Contains(Measure.WriteStall) && !measures.Contains(Measure.LongestStall))
        {
            yield return $"This allows stalls of up to a minute. To limit those, use {Goal.Option} \"{Measure.LongestStall.Key}<1s\".";
        }
    }

    /// <summary>In the model, a replica that is nearly in sync keeps up at any rate. A real one that is too slow does not.</summary>
    private IEnumerable<string> OnSlowReplay()
    {
        var (catchup, writes) = (VolumeParameters.CatchupRate, VolumeParameters.WriteRate);
        bool IsTooSlow(GoalRow row, SettingChange value)
        {
            var specs = Change.SpecsAfter(row.Search.Trials.Sweep, row.Version, [value]);
            return specs.Support(catchup).Max < specs.Support(writes).Min;
        }

        if (Rows.Exists(row => row.Search.EndsOf(row.Search.Ranges).Any(end => IsTooSlow(row, end.Value))))
        {
            yield return $"Where {catchup.Key} is below {writes.Key}, a replica recovers only because live replication takes over a "
                + "small backlog or a finished copy. If it really replays so slowly, it never catches up.";
        }
    }

    private IEnumerable<string> OnLostWrites()
    {
        if (!Question.Goals.Exists(goal => goal.Measure == Measure.Lost))
        {
            yield break;
        }

        if (SafetyTestConfig.ObstacleOf(Sweep) is { } obstacle)
        {
            yield return $"Lost writes cannot be counted, because {obstacle}.";
        }
        else if (!Sweep.CanLosePrimary)
        {
            yield return "Lost writes come from a second run, in which the primary fails too.";
        }

        if (HiddenLosses.Warning(Sweep) is { } hidden)
        {
            yield return hidden;
        }

        yield return "No loss in a sample does not mean safe. To search for worse faults, use walsweep check.";
    }

    private IEnumerable<string> OnKey()
    {
        // Lost writes may come from the safety test, which has faults of its own.
        var countsLosses = Question.Goals.Exists(goal => goal.Measure == Measure.Lost);
        var specs = countsLosses && !Sweep.CanLosePrimary ? SafetyTestConfig.Of(Sweep).Specs : Sweep.Specs;
        string[] idle = FaultSwitches.WhyIdle(specs, Question.Setting) is { } cause
            ? [$"{Question.Setting.Key} changes nothing in these scenarios, because {cause}."]
            : [];
        return idle.Concat(ComparisonNotes.OnTiedSettings(Sweep, [Rows[0].Search.Values[^1]], Question.Setting));
    }
}
