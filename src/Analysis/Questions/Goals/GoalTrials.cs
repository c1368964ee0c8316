using System.Collections.Concurrent;
using WalSweep.Analysis.Alternatives;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Goals;

/// <summary>Tests values against the goals under one version, on no more scenarios than it takes. It remembers each result.</summary>
internal sealed class GoalTrials
{
    /// <summary>Each sample is this many times as large as the one before.</summary>
    private const int _growth = 5;

    private const int _wantedPerScanned = 10;

    private readonly ConcurrentDictionary<(string Value, int Sample), Lazy<ComparedRow>> _rows = [];
    private readonly ExperimentRunner _runner;

    /// <summary>The trials of the config itself, whose stranded replicas a value must not exceed.</summary>
    private readonly GoalTrials _asConfigured;

    /// <summary>The sweep has one version. The first samples are for the scan, and then they grow to all scenarios.</summary>
    public GoalTrials(SweepConfig sweep, GoalQuestion question, int scenarios, ExperimentRunner runner)
    {
        (Sweep, Question, _runner, _asConfigured) = (sweep, question, runner, this);
        var scanned = (int)Math.Min(scenarios, Math.Max(GoalQuestion.LeastScenarios, question.WantedScenarios / _wantedPerScanned));
        Sizes = [scanned / _growth, scanned];
        while (Sizes[^1] < scenarios)
        {
            // A sample of nearly all the scenarios would save nothing.
            Sizes.Add(2L * _growth * Sizes[^1] > scenarios ? scenarios : _growth * Sizes[^1]);
        }
    }

    private GoalTrials(GoalTrials usual, SweepConfig changed) =>
        (Sweep, Question, Sizes, _runner, _asConfigured) = (changed, usual.Question, usual.Sizes, usual._runner, usual._asConfigured);

    /// <summary>The index of the scan's larger sample.</summary>
    public static int Scan => 1;

    /// <summary>The index of the sample with all scenarios.</summary>
    public int Full => Sizes.Count - 1;

    /// <summary>The index of as many other scenarios, which no search has seen.</summary>
    public int Fresh => Sizes.Count;

    public int ScanSize => Sizes[Scan];

    public SweepConfig Sweep { get; }

    public ProtocolVersion Version => Sweep.Protocols[0];

    public GoalQuestion Question { get; }

    public CancellationToken Stop => _runner.Stop;

    public ComparedRow AsConfigured => _asConfigured.RowOf(value: null, Full);

    /// <summary>Each value that was tried, on its largest sample. They ascend.</summary>
    public List<ComparedRow> Tried =>
    [
        .. _rows.Values.SelectMany(row => row.Value.Values).DistinctBy(value => value.Text).OrderBy(value => value.Number)
            .Select(value => RowOf(value, LargestSampleOf(value))),
    ];

    /// <summary>The goals, and the limit on stranded replicas if one needs it.</summary>
    public int ConditionCount => Question.Goals.Count + (Question.Goals.Exists(goal => goal.IgnoresStranding) ? 1 : 0);

    private List<int> Sizes { get; }

    /// <summary>The same goals and scenarios for a changed config.</summary>
    public GoalTrials For(SweepConfig changed) => new(this, changed);

    /// <summary>A null value leaves the config as it is.</summary>
    public ComparedRow RowOf(ComparedValue? value, int sample) =>
        _rows.GetOrAdd((value?.Text ?? "", sample), _ => new(() => Simulate(value is null ? [] : [value], sample))).Value;

    public int LargestSampleOf(ComparedValue? value) =>
        Enumerable.Range(0, Sizes.Count).LastOrDefault(sample => _rows.ContainsKey((value?.Text ?? "", sample)));

    /// <summary>Whether every condition holds on a sample. The fresh one counts only together with the full one.</summary>
    public bool Meets(ComparedValue? value, int sample) => (sample != Fresh || Meets(value, Full))
        && Enumerable.Range(0, ConditionCount).All(condition => ConditionOn(sample, condition).IsMetBy(RowOf(value, sample)));

    public bool StrandsMore(ComparedValue value, int sample) =>
        ConditionCount > Question.Goals.Count && !ConditionOn(sample, Question.Goals.Count).IsMetBy(RowOf(value, sample));

    /// <summary>The scan's verdict on all conditions. A value that the config would refuse meets nothing.</summary>
    public bool SeemsToMeet(ComparedValue? value) => (value is null || SettingSearch.IsValid(Sweep, Version, value))
        && Enumerable.Range(0, ConditionCount).All(condition => SeemsToMeet(value, condition, Scan));

    /// <summary>Tests one condition on growing samples, until one decides it or the largest is reached.</summary>
    public bool SeemsToMeet(ComparedValue? value, int condition, int largest)
    {
        var sample = LargestSampleOf(value);
        while (sample < largest && !ConditionOn(sample, condition).IsDecidedBy(RowOf(value, sample)))
        {
            sample++;
        }

        return ConditionOn(sample, condition).IsMetBy(RowOf(value, sample));
    }

    private Goal ConditionOn(int sample, int condition) => condition < Question.Goals.Count
        ? Question.Goals[condition]
        : new(Measure.NotRecovered, _asConfigured.RowOf(value: null, sample)[Measure.NotRecovered], AllowsEqual: true);

    private ComparedRow Simulate(ComparedValue[] values, int sample)
    {
        var config = ComparedValue.SetAll(Sweep, values);
        var count = Sizes[Math.Min(sample, Full)];
        var start = sample == Fresh ? Math.Max(count, Sweep.Count) : 0;
        ExperimentResult Run(Experiment one) => _runner.SimulateAll([one with { Scenarios = one.Scenarios with { Start = start } }])[0];

        var result = Run(new(Version, new(config, count), ComparedColumn.OfTrials));
        var withFailingPrimary = SweepTally.CanLosePrimary(config) ? result : null;
        if (withFailingPrimary is null && Question.Goals.Exists(goal => goal.Measure == Measure.Lost))
        {
            var test = ValueComparison.SafetyTestOf(config, values, Question.TestSizeFor(count));
            withFailingPrimary = test is null ? null : Run(test);
        }

        return new(Version, values, result, withFailingPrimary, CutOff: default);
    }
}
