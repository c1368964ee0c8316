using System.Collections.Concurrent;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Experiments;

/// <summary>Simulates experiments. Several threads may use it, and no result depends on them.</summary>
/// <param name="stop">Cancels the trials.</param>
/// <param name="saved">A report's results and trials, which its runners share.</param>
internal sealed class ExperimentRunner(CancellationToken stop, SavedTrials? saved = null)
{
    private const int _trialsPerProgress = 256;

    /// <summary>A large set runs in parallel blocks. They depend only on its size, so all machines get the same sums.</summary>
    private const int _mostBlocks = 64;

    /// <summary>Results that keep their trials are large, so they last only as long as this runner.</summary>
    private readonly ConcurrentDictionary<string, Lazy<ExperimentResult>> _paired = [];

    private long _planned, _done;

    public CancellationToken Stop => stop;

    public SavedTrials Saved { get; } = saved ?? new();

    /// <summary>A faster way to a design's trials on so many first scenarios, if a study knows one.</summary>
    public Func<int, Design, IEnumerable<FinishedTrial>>? Shortcut { get; init; }

    /// <summary>Called after each experiment that had to be simulated.</summary>
    public Action? OnSimulated { get; init; }

    /// <summary>The share of the trials of <see cref="SimulateAll"/> that are done.</summary>
    public double DoneShare => (double)Interlocked.Read(ref _done) / Math.Max(1, Interlocked.Read(ref _planned));

    /// <summary>Measures <see cref="TrialMeasures.OfReport"/>. The result is empty if this program cannot repeat the trials.</summary>
    public ExperimentResult Run(ProtocolVersion version, ScenarioSet scenarios)
    {
        var canRun = scenarios.Count > 0 && scenarios.Config.CanRepeat(version)
            && (!scenarios.IsSafetyTest || SafetyTest.ObstacleOf(scenarios.Config.With([version])) is null);
        return canRun ? Run(new(version, scenarios, TrialMeasures.OfReport)) : ExperimentResult.Empty;
    }

    /// <summary>Simulates an experiment, unless its result is known.</summary>
    public ExperimentResult Run(Experiment experiment)
    {
        var (version, set, measures) = experiment;
        var ids = measures.Concat(experiment.KeptPerTrial ?? []).Select(measure => measure.Id);
        var key = new SavedKey(Study.Designs, set.Config, set.Count, version)
        { Options = [set.Start, set.IsSafetyTest, set.SkipsBestEffort, .. ids] };
        return experiment.KeptPerTrial is null
            ? Saved.GetOrSimulate(key, () => Simulate(experiment))
            : _paired.GetOrAdd(key.ToString(), _ => new(() => Simulate(experiment))).Value;
    }

    /// <summary>Simulates experiments in parallel, for a caller that needs each only once. It keeps no result.</summary>
    public ExperimentResult[] SimulateAll(IReadOnlyList<Experiment> experiments)
    {
        Interlocked.Add(ref _planned, experiments.Sum(experiment => (long)experiment.Scenarios.Count));
        return InParallel.Map(experiments, Simulate, stop);
    }

    private ExperimentResult Simulate(Experiment experiment)
    {
        var scenarios = experiment.Scenarios.Count;
        var blockSize = TrialTally.CanMerge(experiment) ? Math.Max(WorkBudget.Scenarios, scenarios / _mostBlocks) : scenarios;
        TrialTally SimulateBlock(int start)
        {
            var tally = new TrialTally(experiment);
            foreach (var trial in TrialsOf(experiment, experiment.Scenarios.Start + start, Math.Min(blockSize, scenarios - start)))
            {
                tally.Add(trial);
                if (tally.Count % _trialsPerProgress == 0)
                {
                    Interlocked.Add(ref _done, _trialsPerProgress);
                }
            }

            Interlocked.Add(ref _done, tally.Count % _trialsPerProgress);
            return tally;
        }

        var blocks = scenarios <= blockSize
            ? [SimulateBlock(start: 0)]
            : InParallel.Map([.. Enumerable.Sequence(0, scenarios - 1, blockSize)], SimulateBlock, stop);
        OnSimulated?.Invoke();
        return blocks.Aggregate((sum, block) => sum.Merge(block)).Finish();
    }

    private IEnumerable<FinishedTrial> TrialsOf(Experiment experiment, long first, int count)
    {
        var (version, config) = (experiment.Version, experiment.Scenarios.Config);
        if (experiment.Scenarios.IsSafetyTest)
        {
            // SharedTrials keeps only the versions that a config lists. Listing the sweep's keeps other designs from taking up room.
            var test = SafetyTest.ConfigOf(config.With([version]));
            version = test.Protocols[0];
            config = test.With([.. config.Protocols.Where(listed => listed.IsBuiltIn)]);
        }

        if (first > 0 || saved is null)
        {
            return new VersionTrials(config, version, stop).FinishRange(first, count);
        }

        return Shortcut?.Invoke(count, Design.Of(version)) ?? saved.Shared.First(count, config, version, stop);
    }
}
