using System.Collections.Concurrent;
using WalSweep.Analysis.Measures;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Experiments;

/// <summary>
/// Where studies and their trials run. It runs each study once, and owns the threads, the cancellation, the progress and what is saved for
/// a second report. Several threads may use it, and no result depends on them.
/// </summary>
internal sealed class Lab(CancellationToken stop)
{
    /// <summary>By the study itself, or by its <see cref="StudyKey"/> if it is saved.</summary>
    private readonly ConcurrentDictionary<object, Lazy<object?>> _results = [];

    public CancellationToken Stop => stop;

    public LabProgress Progress { get; } = new();

    /// <summary>The trials that several studies need. Only a report keeps any.</summary>
    public SharedTrials Shared { get; private init; } = new() { MostKept = 0 };

    /// <summary>The results of the folder's last report, and those for its next.</summary>
    public SavedResults? Saved { get; private init; }

    /// <summary>The lab of a report. Given a folder, it starts with what the last report there simulated.</summary>
    public static Lab OfReport(ResultsLayout? folder, CancellationToken stop) =>
        new(stop) { Shared = new(), Saved = folder is null ? null : SavedResults.Load(folder) };

    /// <summary>Runs a study, unless it has run before. All who ask get the same object or failure, so none may change it.</summary>
    public TResult Get<TResult>(IStudy<TResult> study)
    {
        if (study is not ISavedStudy<TResult> saved)
        {
            return (TResult)Once(study, () => study.Run(this))!;
        }

        var key = StudyKey.Of(saved);
        object? Simulate() => Progress.While(saved.Name, () => study.Run(this));
        object? Obtain() => Saved is not null && saved.Format is { } format ? Saved.GetOrAdd(key, format, Simulate) : Simulate();
        return (TResult)Once(key, Obtain)!;
    }

    /// <summary>
    /// Starts studies side by side. Each gets a thread, because it may wait for a result that another is simulating. Whoever asks for one
    /// later gets its result or its failure, so a caller can ignore how the task ended.
    /// </summary>
    public Task Begin(params IEnumerable<IStudy<object?>> studies) =>
        Task.WhenAll(studies.Select(study => InParallel.Begin(() => Get(study))).ToList());

    /// <summary>Maps the items on all threads, keeping their order.</summary>
    public TMade[] Map<TItem, TMade>(IReadOnlyList<TItem> items, Func<TItem, TMade> make) => InParallel.Map(items, make, stop);

    /// <summary>Measures <see cref="Measure.OfReport"/>. The result is empty if this program cannot repeat the trials.</summary>
    public ExperimentResult ResultOf(ProtocolVersion version, ScenarioSet scenarios)
    {
        var canRun = scenarios.Count > 0 && scenarios.Config.CanRepeat(version)
            && (!scenarios.IsSafetyTest || SafetyTestConfig.ObstacleOf(scenarios.Config.With([version])) is null);
        return canRun ? Get(new Experiment(version, scenarios, Measure.OfReport)) : ExperimentResult.Empty;
    }

    /// <inheritdoc cref="ResultOf(ProtocolVersion, ScenarioSet)"/>
    public ExperimentResult ResultOf(Design design, ScenarioSet scenarios)
    {
        var (version, sweep) = design.In(scenarios.Config);
        return ResultOf(version, scenarios with { Config = sweep });
    }

    /// <summary>Simulates experiments in parallel, for a caller that needs each only once. It keeps neither results nor trials.</summary>
    public ExperimentResult[] SimulateAll(IReadOnlyList<Experiment> experiments)
    {
        Progress.Plan(experiments.Sum(experiment => (long)experiment.Scenarios.Count));
        return Map(experiments, experiment => new ExperimentTrials(experiment, this, sharesTrials: false).Simulate());
    }

    /// <summary>For a study that picks or alters single scenarios. Each thread needs its own.</summary>
    public VersionTrials TrialsOf(SweepConfig config, ProtocolVersion version) => new(config, version, stop);

    private object? Once(object key, Func<object?> obtain) => _results.GetOrAdd(key, _ => new(obtain)).Value;
}
