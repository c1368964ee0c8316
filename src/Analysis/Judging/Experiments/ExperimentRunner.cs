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

    /// <summary>A set runs in parallel blocks. They depend only on its size, so all machines get the same sums.</summary>
    private const int _mostBlocks = 64, _leastBlockSize = 2_500;

    /// <summary>Results that keep their trials are large, so they last only as long as this runner.</summary>
    private readonly ConcurrentDictionary<string, Lazy<ExperimentResult>> _paired = [];

    private long _planned, _done;

    public CancellationToken Stop => stop;

    public SavedTrials Saved { get; } = saved ?? new();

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
        var blockSize = TrialTally.CanMerge(experiment) ? Math.Max(_leastBlockSize, scenarios / _mostBlocks) : scenarios;
        var trialsOf = TrialsOf(experiment);
        TrialTally SimulateBlock(int start)
        {
            var tally = new TrialTally(experiment);
            foreach (var trial in trialsOf(start, Math.Min(blockSize, scenarios - start)))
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

    /// <summary>Gives the trials of a block, from its start within the set and its length.</summary>
    private Func<int, int, IEnumerable<FinishedTrial>> TrialsOf(Experiment experiment)
    {
        var (version, set, _) = experiment;
        var config = set.Config;
        if (set.IsSafetyTest)
        {
            // SharedTrials keeps only the versions that a config lists. Listing the sweep's keeps other designs from taking up room.
            var test = SafetyTest.ConfigOf(config.With([version]));
            version = test.Protocols[0];
            config = test.With([.. config.Protocols.Where(listed => listed.IsBuiltIn)]);
        }

        var source = config.With([version]).CreateSource(version);
        var kept = set.Start == 0 && saved is not null ? saved.Shared.KeepFirst(set.Count, config, version, stop) : [];
        return (start, count) => new VersionTrials(source, version, stop) { Kept = kept }.FinishRange(set.Start + start, count);
    }
}
