using System.Collections.Concurrent;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Experiments;

/// <summary>Simulates experiments. Several threads may use it, and no result depends on them.</summary>
/// <param name="stop">Cancels the trials.</param>
/// <param name="saved">A report's results and trials, which its runners share.</param>
internal sealed class ExperimentRunner(CancellationToken stop, SavedTrials? saved = null)
{
    /// <summary>A large set runs in parallel parts.</summary>
    private const int _mostParts = 64, _leastPartSize = 2_500;

    private static readonly int _causeCount = (int)Enum.GetValues<Cause>().Max() + 1;

    /// <summary>Results that keep their trials are large, so they last only as long as this runner.</summary>
    private readonly ConcurrentDictionary<string, Lazy<ExperimentResult>> _paired = [];

    private long _planned, _done;

    public CancellationToken Stop => stop;

    public SavedTrials Saved { get; } = saved ?? new();

    /// <summary>Called after each experiment that had to be simulated.</summary>
    public Action? OnSimulated { get; init; }

    /// <summary>The share of the trials of <see cref="SimulateAll"/> that are done.</summary>
    public double DoneShare => (double)Interlocked.Read(ref _done) / Math.Max(1, Interlocked.Read(ref _planned));

    /// <summary>Measures <see cref="Measure.OfReport"/>. The result is empty if this program cannot repeat the trials.</summary>
    public ExperimentResult Run(ProtocolVersion version, ScenarioSet scenarios)
    {
        var canRun = scenarios.Count > 0 && scenarios.Config.CanRepeat(version)
            && (!scenarios.IsSafetyTest || SafetyTest.ObstacleOf(scenarios.Config.With([version])) is null);
        return canRun ? Run(new(version, scenarios, Measure.OfReport)) : ExperimentResult.Empty;
    }

    /// <summary>Simulates an experiment, unless its result is known.</summary>
    public ExperimentResult Run(Experiment experiment)
    {
        var (version, set, measures) = experiment;
        var keys = measures.Concat(experiment.KeptPerTrial ?? []).Select(measure => measure.Key);
        var key = new SavedKey(Study.Designs, set.Config, set.Count, version)
        { Options = [set.Start, set.IsSafetyTest, set.SkipsBestEffort, .. keys] };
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
        var (scenarios, measures) = (experiment.Scenarios.Count, experiment.Tallied());
        var keptKeys = experiment.KeptPerTrial?.Select(measure => measure.Key).ToList();
        var kept = keptKeys is null ? null : new KeptTrials(measures.Where(measure => keptKeys.Contains(measure.Key)), scenarios);
        var partSize = kept is null ? Math.Max(_leastPartSize, scenarios / _mostParts) : scenarios;
        var trialsOf = TrialsOf(experiment);
        (Tally Tally, int[] Reasons) SimulatePart(int start)
        {
            var (tally, reasons) = (new Tally(measures, trials: scenarios), new int[_causeCount]);
            foreach (var block in SimulatedBlock.Of(trialsOf(start, Math.Min(partSize, scenarios - start))))
            {
                tally.Add(block);
                kept?.Add(block);
                CountReasons(block, reasons);
                Interlocked.Add(ref _done, block.Count);
            }

            return (tally, reasons);
        }

        var parts = scenarios <= partSize
            ? [SimulatePart(start: 0)]
            : InParallel.Map([.. Enumerable.Sequence(0, scenarios - 1, partSize)], SimulatePart, stop);
        OnSimulated?.Invoke();

        var sum = parts.Select(part => part.Tally).Aggregate((total, more) => total.Merge(more));
        var (commonest, most) = Enumerable.Range(0, _causeCount).Select(cause => parts.Sum(part => part.Reasons[cause])).Index()
            .MaxBy(cause => cause.Item);
        return new(scenarios, [.. measures.Select(measure => measure.Key)], [.. measures.Select(measure => sum[measure].TotalOf())])
        {
            CommonestReason = most == 0 ? null : (Cause)commonest,
            Trials = kept,
            Spread = experiment.SpreadOf is { } median ? ((QuantileSums)sum[median]).Spread() : null,
        };
    }

    private static void CountReasons(SimulatedBlock block, int[] reasons)
    {
        var needsRebuild = block[Measure.NoRebuild.Value!];
        for (var index = 0; index < block.Count; index++)
        {
            reasons[(int)block.TrialAt(index).Outcome.Reason] += (int)needsRebuild[index];
        }
    }

    /// <summary>Gives the trials of a part, from its start within the set and its length.</summary>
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
