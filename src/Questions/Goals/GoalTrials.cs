using System.Collections.Concurrent;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Studies;
using WalSweep.Questions.Alternatives;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Questions.Goals;

/// <summary>Tests single values under one version, on no more scenarios than it takes. It remembers each result.</summary>
internal sealed class GoalTrials
{
    /// <summary>Each sample is this many times as large as the one before.</summary>
    private const int _growth = 4;

    private const int _wantedPerScanned = 8;

    private static readonly Measure[] _measures = [.. ComparedColumn.OfTrials, .. CheapCopies.Measures];

    private readonly ConcurrentDictionary<(string Value, int Sample), Lazy<ComparedRow>> _rows = [];
    private readonly Lab _lab;
    private readonly Func<ScenarioSet, Change[], ExperimentResult> _simulate;

    /// <summary>The trials of the config itself, against which a value's harm is measured.</summary>
    private readonly GoalTrials _asConfigured;

    /// <summary>
    /// The sweep has one version. The first samples are for the scan, and then they grow to all scenarios. <paramref name="simulate"/>
    /// replaces the one experiment on a sample. It also gets the values that the sample's config has been given.
    /// </summary>
    public GoalTrials(
        SweepConfig sweep, GoalQuestion question, int scenarios, Lab lab,
        Func<ScenarioSet, Change[], ExperimentResult>? simulate = null)
    {
        (Sweep, Question, _lab, _asConfigured) = (sweep, question, lab, this);
        _simulate = simulate ?? ((sample, _) => lab.SimulateAll([new(sample.Config.Protocols[0], sample, _measures)])[0]);
        var scanned = (int)Math.Min(scenarios, Math.Max(GoalQuestion.LeastScenarios, question.WantedScenarios / _wantedPerScanned));
        Sizes = [scanned / _growth, scanned];
        while (Sizes[^1] < scenarios)
        {
            // A sample of nearly all the scenarios would save nothing.
            Sizes.Add(2L * _growth * Sizes[^1] > scenarios ? scenarios : _growth * Sizes[^1]);
        }
    }

    private GoalTrials(GoalTrials usual, SweepConfig changed, Change[] besides)
    {
        (Sweep, Question, Sizes, Besides) = (Change.SetAll(changed, besides), usual.Question, usual.Sizes, besides);
        (_lab, _simulate, _asConfigured) = (usual._lab, usual._simulate, usual._asConfigured);
    }

    public static int First => 0;

    /// <summary>The index of the sample on which a value must pass before the search takes it seriously.</summary>
    public static int Scan => 1;

    /// <summary>The index of the sample with all scenarios.</summary>
    public int Full => Sizes.Count - 1;

    /// <summary>The index of as many other scenarios, which no search has seen.</summary>
    public int Fresh => Sizes.Count;

    public int ScanSize => Sizes[Scan];

    public SweepConfig Sweep { get; }

    public ProtocolVersion Version => Sweep.Protocols[0];

    public GoalQuestion Question { get; }

    /// <summary>A further condition for the values that are searched, besides that the sweep can run with them.</summary>
    public Predicate<SettingChange>? Allows { get; init; }

    public CancellationToken Stop => _lab.Stop;

    /// <summary>Each value that was tried, on its largest sample. They ascend.</summary>
    public List<ComparedRow> Tried =>
    [
        .. _rows.Values.SelectMany(row => row.Value.Values).Cast<SettingChange>().DistinctBy(value => value.Text)
            .OrderBy(value => value.Number).Select(value => RowOf(value, LargestSampleOf(value))),
    ];

    private List<int> Sizes { get; }

    /// <summary>Values that every trial has, besides the one that is tested.</summary>
    private Change[] Besides { get; } = [];

    /// <summary>The value of a row that was <see cref="Tried"/>.</summary>
    public static SettingChange ValueOf(ComparedRow tried) => (SettingChange)tried.Values[0];

    /// <summary>The same goals and scenarios for a changed config, or with some values set.</summary>
    public GoalTrials For(SweepConfig changed, params Change[] besides) => new(this, changed, besides);

    /// <summary>A null value leaves the config as it is.</summary>
    public ComparedRow RowOf(SettingChange? value, int sample) =>
        _rows.GetOrAdd((value?.Text ?? "", sample), _ => new(() => Simulate(value is null ? [] : [value], sample))).Value;

    public SettingSearch SearchOf(ParameterDefinition setting) =>
        new(Sweep, Version, setting, typed: Question.TypedRates, allows: Allows);

    /// <summary>Whether all conditions hold up to the trusted sample. The cheap tests of all come before the costly ones.</summary>
    public bool Meets(SettingChange? value, List<ICondition> conditions, int trusted) =>
        (trusted <= Scan || Meets(value, conditions, Scan)) && conditions.TrueForAll(condition => Meets(value, condition, trusted));

    /// <summary>Tests a value on all scenarios and on fresh ones, even if a smaller sample has ruled it out.</summary>
    public bool Recheck(SettingChange value, List<ICondition> conditions)
    {
        RowOf(value, Full);
        return Meets(value, conditions, Fresh);
    }

    /// <summary>Whether the largest sample that a value has had, or else the smallest, shows that it misses a condition.</summary>
    public bool IsRuledOut(SettingChange value, List<ICondition> conditions) =>
        conditions.Exists(condition => IsRuledOut(value, condition, LargestSampleOf(value)));

    public double MissOf(SettingChange? value, int sample) => Question.Goals.Max(goal => goal.MissOf(RowOf(value, sample)));

    /// <summary>The worst of these values for each goal, and for each harm that any does. An earlier value wins a tie.</summary>
    public IEnumerable<SettingChange> WorstOf(List<SettingChange> values)
    {
        SettingChange? WorstForGoal(Goal goal) => values.MaxBy(value => goal.MissOf(RowOf(value, Scan)));
        SettingChange? WorstForHarm(HarmLimit harm) =>
            values.Where(value => !IsMet(value, harm, Scan)).MaxBy(value => RowOf(value, Scan).Result[harm.Measure]);
        return Question.Goals.Select(WorstForGoal).Concat(Question.Costs.Select(WorstForHarm)).OfType<SettingChange>();
    }

    /// <summary>What any of these values makes clearly worse in all scenarios, unless a goal limits it.</summary>
    public List<Measure> CostsOf(List<SettingChange> values) =>
        [.. Question.Costs.Where(harm => values.Exists(value => !IsMet(value, harm, Full))).Select(harm => harm.Measure)];

    /// <summary>Whether a value that was tried meets the goals, and misses only another of the question's conditions.</summary>
    public bool MeetsOnlyGoals(SettingChange value)
    {
        var missed = Question.Conditions.FindAll(condition => !IsMet(value, condition, LargestSampleOf(value)));
        return missed.Count > 0 && !missed.OfType<Goal>().Any();
    }

    /// <summary>A value fails on a part of the scenarios only if it clearly fails. Otherwise the sample grows.</summary>
    private bool Meets(SettingChange? value, ICondition condition, int trusted)
    {
        for (var sample = LargestSampleOf(value); ; sample++)
        {
            if (sample >= trusted && IsMet(value, condition, sample))
            {
                return true;
            }

            if (IsRuledOut(value, condition, sample))
            {
                return false;
            }
        }
    }

    private bool IsRuledOut(SettingChange? value, ICondition condition, int sample) => !IsMet(value, condition, sample)
        && (sample >= Full || condition.IsClearlyMissedBy(RowOf(value, sample), BaselineOf(value, condition, sample)));

    private bool IsMet(SettingChange? value, ICondition condition, int sample) =>
        condition.IsMetBy(RowOf(value, sample), BaselineOf(value, condition, sample));

    private ComparedRow BaselineOf(SettingChange? value, ICondition condition, int sample)
    {
        var takesValue = condition is HarmLimit { IsAtSameValue: true } && value is not null
            && SettingSearch.IsValid(_asConfigured.Sweep, _asConfigured.Version, value);
        return _asConfigured.RowOf(takesValue ? value : null, sample);
    }

    private int LargestSampleOf(SettingChange? value) =>
        Enumerable.Range(0, Sizes.Count).LastOrDefault(sample => _rows.ContainsKey((value?.Text ?? "", sample)));

    private ComparedRow Simulate(Change[] values, int sample)
    {
        // A version with its own value ignores the config's, so one simulation serves all values.
        if (values is [SettingChange { Setting: var key }] && ComparedCluster.HasOwn(Version, key))
        {
            return RowOf(value: null, sample) with { Values = values };
        }

        var config = Change.SetAll(Sweep, values);
        var count = Sizes[Math.Min(sample, Full)];
        var start = sample == Fresh ? SobolSequence.NextRunAfter(count) : 0;
        var result = _simulate(new(config, count) { Start = start }, [.. Besides, .. values]);
        var withFailingPrimary = config.CanLosePrimary ? result : null;
        if (withFailingPrimary is null && Question.Goals.Exists(goal => goal.Measure == Measure.Lost))
        {
            var test = ValueComparison.SafetyTestOf(config, values, Question.TestSizeFor(count));
            test = test is null ? null : test with { Scenarios = test.Scenarios with { Start = start } };
            withFailingPrimary = test is null ? null : _lab.SimulateAll([test])[0];
        }

        return new(Version, values, result, withFailingPrimary, CutOff: default);
    }
}
