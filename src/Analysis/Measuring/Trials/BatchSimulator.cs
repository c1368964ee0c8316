using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Trials;

/// <summary>Simulates a few of a sweep's scenarios in memory, with the results that a run would store. Each thread needs its own.</summary>
internal sealed class BatchSimulator(SweepConfig config, ScenarioSource source)
{
    /// <summary>The most scenarios at once: about a millisecond of work.</summary>
    internal const int Capacity = 256;

    private readonly ScenarioBatch _scenarios = new(source, config.Protocols.Count, Capacity, VariantDraws.Of(config, Capacity));
    private readonly TrialBatch _trials = new(config, Capacity);
    private readonly int[] _varied = [.. Enumerable.Range(0, source.VariedCount)];
    private readonly ModeOfScenario _mode = new(config);
    private Shortcut[]? _shortcuts;
    private TrialState _state;

    /// <summary>The versions to simulate. The trials of the others are left empty.</summary>
    internal Func<ProtocolVersion, bool> Runs { get; init; } = _ => true;

    /// <summary>The events of all trials so far.</summary>
    internal long Events { get; private set; }

    /// <summary>How many outages the first of the latest scenarios has.</summary>
    internal int OutagesOfFirst => _scenarios.Slice(0, 1).Weather[0].Outages;

    /// <summary>The trials of consecutive scenarios. They are valid until the next call.</summary>
    /// <exception cref="TrialFailedException">The simulator or a protocol failed.</exception>
    internal TrialBatch Simulate(long first, int count, CancellationToken stop)
    {
        _scenarios.Clear();
        for (int index = 0; index < count; index++)
        {
            _scenarios.Draw(first + index);
        }

        var order = _scenarios.OrderByGroup();
        _shortcuts ??= Shortcut.AllOf(config, Runs);
        foreach (var (index, version) in config.Protocols.Index().Where(version => Runs(version.Item)))
        {
            foreach (ref readonly var drawn in order)
            {
                stop.ThrowIfCancellationRequested();
                try
                {
                    Run(_shortcuts[index], index, in drawn);
                }
#pragma warning disable CA1031 // A protocol of another program can throw anything. It is passed on with the trial's number.
                catch (Exception failure)
#pragma warning restore CA1031
                {
                    throw new TrialFailedException(config.Name, config.Seed, first + drawn.Place, version.Name, failure);
                }
            }
        }

        _trials.Clear();
        _trials.AddScenarios(_scenarios.Slice(0, count), _mode, _varied);
        return _trials;
    }

    private void Run(Shortcut shortcut, int index, in DrawnScenario drawn)
    {
        ref var outcome = ref _scenarios.OutcomeAt(drawn.Place, index);
        outcome = shortcut.OutcomeOf(_scenarios, in drawn, index, ref _state);
        Events += outcome.Events;
    }
}
