using System.Collections.Concurrent;
using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.ClusterMaps;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Settings;
using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Reports;

/// <summary>What a report simulates itself, when it is first needed.</summary>
internal sealed class ExtraTrials(SweepConfig config, SweepAccumulator counts, HeadStart start, CancellationToken stop)
{
    private readonly ConcurrentDictionary<ProtocolVersion, Lazy<CutOffTrials>> _cutOff = [];

    internal CancellationToken Stop => stop;

    internal SavedTrials Saved => start.Saved;

    internal Lazy<SafetyTest?> SafetyTest { get; } =
        new(() => Counting.SafetyTest.Of(config, stop, start.Saved, swept: counts.TotalsOf(0).TrialCount));

    internal Lazy<WriteStops?> WriteStops { get; } = new(() => Settings.WriteStops.Find(config, stop));

    internal Lazy<ClusterViews> ClusterMaps { get; } = new(() => ClusterViews.Simulate(config, start.Saved, stop));

    internal Lazy<ChartedScenarios?> Charted { get; } = new(() => ChartedScenarios.For(config, counts, start.Saved, stop));

    internal Lazy<TypicalScenarios> Typical { get; } = new(() => TypicalScenarios.Of(config, counts, start.Typical, start.Saved, stop));

    /// <summary>
    /// Roughly how long a report takes, given the speed of one thread. Long trials get smaller samples, so a very low speed does not count.
    /// </summary>
    internal static double EstimateS(SweepConfig sweep, double trialsPerS, int threads)
    {
        // A trial with a failing primary takes about three times as long as one without.
        const double DrawingS = 3, OtherTrials = 700_000, LeastTrialsPerS = 50_000, FailoverCost = 3;

        // OtherTrials includes the steps' usual sample. A single version has no steps.
        const int DesignsOfSteps = 10;
        var designs = sweep.Protocols.Count > 1 ? DesignsOfSteps : 0;
        var sampled = Counting.SafetyTest.SizeFor(sweep, sweep.Count);
        var testCost = SweepTally.CanLosePrimary(sweep) ? 0 : FailoverCost;
        var ofSteps = (1 + testCost) * designs * Math.Max(0, sampled - WorkBudget.Scenarios);
        var ofSafetyTest = testCost * sampled * sweep.Protocols.Count;
        var ofCharts = Math.Min(sweep.BoundaryCharts?.Count ?? 0, sweep.Count) * sweep.Protocols.Count;
        var trials = OtherTrials + LimitStudy.TrialsFor(sweep) + ofCharts + ((ofSteps + ofSafetyTest) / threads);
        return DrawingS + (trials / Math.Max(trialsPerS, LeastTrialsPerS));
    }

    internal CutOffTrials CutOffOf(ProtocolVersion version, long scenarios) =>
        _cutOff.GetOrAdd(version, _ => new(() => CutOffTrials.Of(config, version, scenarios, stop, start.Saved))).Value;
}

/// <summary>Results from the previous report, and those gathered while the sweep ran.</summary>
internal sealed class HeadStart
{
    private TypicalScenarios? _typical;

    internal SavedTrials Saved { get; private init; } = new();

    /// <summary>What the tallies from <see cref="TallyOf"/> have seen.</summary>
    internal TypicalScenarios? Typical => _typical;

    internal static HeadStart In(ResultsLayout layout) => new() { Saved = SavedTrials.Load(layout, SavedTypes.Default) };

    internal SweepTally TallyOf(SweepConfig config) => new(config)
    {
        Watcher = (batch, counts) =>
        {
            if (batch.ScenarioCount > 0 && batch.Ordinals[0] <= TypicalScenarios.Most)
            {
                Note(config, batch, counts);
            }
        },
    };

    /// <summary>
    /// Begins the simulations that need no counts. The report then finds their results, or their failures, in <see cref="Saved"/>. So
    /// the caller only has to wait for the task, and can ignore how it ended.
    /// </summary>
    internal Task Begin(SweepConfig config, CancellationToken stop)
    {
        var hasV15AndV2 = config.Protocols.Contains(ProtocolVersion.V15) && config.Protocols.Contains(ProtocolVersion.V2);
        Func<object?>[] simulations =
        [
            () => SafetyCase.Prepare(config, Saved, stop), () => ClusterViews.Simulate(config, Saved, stop),
            () => SafetyTest.Of(config, stop, Saved, swept: config.Count), () => ChartedScenarios.SimulateExtra(config, Saved, stop: stop),
            () => hasV15AndV2 ? StepWalk.Between(config, ProtocolVersion.V15, ProtocolVersion.V2, Saved, stop)?.SimulateAll() : null,
        ];

        // The study uses one thread, and much of the report waits for it.
        var study = InParallel.Begin(() => LimitStudy.For(config, Saved, stop));
        return Task.WhenAll(study, InParallel.Begin(() => Array.ConvertAll(simulations, simulate => simulate()).Length));
    }

    private void Note(SweepConfig config, TrialBatch batch, SweepAccumulator counts) =>
        LazyInitializer.EnsureInitialized(ref _typical, () => new(config, counts)).Note(batch, counts.LatestPlaces, counts.Maps);
}
