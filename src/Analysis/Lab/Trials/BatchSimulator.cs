using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Trials;

/// <summary>Simulates scenarios under all of a config's versions, for a sweep's counts. Each thread needs its own.</summary>
internal sealed class BatchSimulator(SweepConfig config, ScenarioSource source)
{
    /// <summary>The most scenarios at once: about a millisecond of work.</summary>
    internal const int Capacity = 256;

    /// <summary>Each thread needs a few megabytes, so more than the usual threads start only if each gets many batches.</summary>
    private const int _usualThreads = 8, _manyBatches = 100;

    private readonly ScenarioBatch _scenarios = new(source, config.Protocols.Count, Capacity, VariantDraws.Of(config, Capacity));
    private readonly TrialBatch _trials = new(config, Capacity);
    private readonly int[] _varied = [.. Enumerable.Range(0, source.VariedCount)];
    private readonly ModeOfScenario _mode = new(config);
    private TrialState _state;

    /// <summary>The versions to simulate. The trials of the others are left empty.</summary>
    internal Func<ProtocolVersion, bool> Runs { get; init; } = _ => true;

    /// <summary>For each version, the trials of the first scenarios that <see cref="SharedTrials"/> has. They do not run again.</summary>
    private TrialRecord[][]? Kept { get; init; }

    /// <summary>The events of all trials so far.</summary>
    internal long Events { get; private set; }

    /// <summary>How many outages the first of the latest scenarios has.</summary>
    internal int OutagesOfFirst => _scenarios.WeatherAt(0).Outages;

    private Shortcut[] Shortcuts => field ??= Shortcut.AllOf(config, Runs);

    /// <summary>
    /// Counts all of a config's scenarios, on several threads. <paramref name="add"/> gets the counts of one thread. Pass
    /// <paramref name="shared"/> if other studies use the same scenarios.
    /// </summary>
    /// <returns>The counts of each thread. Which scenarios a thread counted differs from run to run.</returns>
    /// <exception cref="TrialFailedException">A trial failed. If several do, it is always the same one that is reported.</exception>
    internal static List<TCounts> CountAll<TCounts>(
        SweepConfig config, Func<TCounts> create, Action<TCounts, TrialBatch> add, CancellationToken stop, SharedTrials? shared = null)
    {
        var kept = InParallel.Map(config.Protocols, version => KeptOf(version, config, shared, stop), stop);
        var source = config.CreateSource();
        var batches = (int)((config.Count + Capacity - 1) / Capacity);
        var failures = new TrialFailedException?[batches];
        var latest = -1;
        int TakeBatch() => Interlocked.Increment(ref latest);

        TCounts CountOnOneThread()
        {
            var simulator = new BatchSimulator(config, source) { Kept = kept };
            var counts = create();
            for (var index = TakeBatch(); index < batches; index = TakeBatch())
            {
                var first = (long)index * Capacity;
                try
                {
                    add(counts, simulator.Simulate(first, (int)Math.Min(Capacity, config.Count - first), stop));
                }
                catch (TrialFailedException failure)
                {
                    // Earlier batches are under way, and may fail too. Later ones need not start.
                    failures[index] = failure;
                    Interlocked.Exchange(ref latest, batches);
                }
            }

            return counts;
        }

        var mostThreads = Math.Min(InParallel.Threads, Math.Max(_usualThreads, batches / _manyBatches));
        var ofThreads = new TCounts[Math.Min(mostThreads, batches)];
        InParallel.For(ofThreads.Length, new() { CancellationToken = stop }, thread => ofThreads[thread] = CountOnOneThread());
        var earliest = Array.Find(failures, failure => failure is not null);
        return earliest is null ? [.. ofThreads] : throw earliest;
    }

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
        for (var index = 0; index < config.Protocols.Count; index++)
        {
            if (Kept is not null && first + count <= Kept[index].Length)
            {
                CopyKept(order, (int)first, index);
            }
            else if (Runs(config.Protocols[index]))
            {
                RunAll(order, first, index, stop);
            }
        }

        _trials.Clear();
        _trials.AddScenarios(_scenarios.Slice(0, count), _mode, _varied);
        return _trials;
    }

    private static TrialRecord[] KeptOf(ProtocolVersion version, SweepConfig config, SharedTrials? shared, CancellationToken stop)
    {
        try
        {
            return shared?.KeepFirst(config.Count, config, version, stop) ?? [];
        }
        catch (ModelViolationException)
        {
            // The batches run the same trial, and report its failure with the scenario's number.
            return [];
        }
    }

    private void CopyKept(ReadOnlySpan<DrawnScenario> order, int first, int index)
    {
        foreach (ref readonly var drawn in order)
        {
            // This gives the row of a variant its own settings.
            Shortcuts[index].ScenarioOf(_scenarios, in drawn, index);
            _scenarios.OutcomeAt(drawn.Place, index) = Kept![index][first + drawn.Place].Outcome;
        }
    }

    private void RunAll(ReadOnlySpan<DrawnScenario> order, long first, int index, CancellationToken stop)
    {
        foreach (ref readonly var drawn in order)
        {
            stop.ThrowIfCancellationRequested();
            try
            {
                ref var outcome = ref _scenarios.OutcomeAt(drawn.Place, index);
                outcome = Shortcuts[index].OutcomeOf(_scenarios, in drawn, index, ref _state);
                Events += outcome.Events;
            }
#pragma warning disable CA1031 // A protocol of another program can throw anything. It is passed on with the trial's number.
            catch (Exception failure)
#pragma warning restore CA1031
            {
                throw new TrialFailedException(config.Name, config.Seed, first + drawn.Place, config.Protocols[index].Name, failure);
            }
        }
    }
}
