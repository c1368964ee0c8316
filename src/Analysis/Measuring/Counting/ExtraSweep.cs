using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Counting;

/// <summary>Runs a small sweep in memory, for a question of the report that the sweep's own scenarios cannot answer.</summary>
internal static class ExtraSweep
{
    /// <summary>Each thread needs a few megabytes, so more than the usual threads start only if each gets many batches.</summary>
    private const int _usualThreads = 8, _manyBatches = 100;

    /// <summary>Counts all scenarios. <paramref name="add"/> gets the counts of one thread.</summary>
    /// <returns>The counts of each thread. Which scenarios a thread counted differs from run to run.</returns>
    /// <exception cref="TrialFailedException">A trial failed. If several do, it is always the same one that is reported.</exception>
    internal static List<TCounts> Count<TCounts>(
        SweepConfig config, Func<TCounts> create, Action<TCounts, TrialBatch> add, CancellationToken stop)
    {
        var (source, threads) = (config.CreateSource(), new List<TCounts>());
        var failures = new TrialFailedException?[(config.Count + BatchSimulator.Capacity - 1) / BatchSimulator.Capacity];
        var (next, options) = (-1, new ParallelOptions { CancellationToken = stop });
        int TakeBatch() => Interlocked.Increment(ref next);
        var mostThreads = Math.Min(InParallel.Threads, Math.Max(_usualThreads, failures.Length / _manyBatches));
        InParallel.For(Math.Min(mostThreads, failures.Length), options, _ =>
        {
            var (simulator, counts) = (new BatchSimulator(config, source), create());
            for (int index = TakeBatch(); index < failures.Length; index = TakeBatch())
            {
                long first = (long)index * BatchSimulator.Capacity;
                try
                {
                    add(counts, simulator.Simulate(first, (int)Math.Min(BatchSimulator.Capacity, config.Count - first), stop));
                }
                catch (TrialFailedException failure)
                {
                    // Earlier batches are under way, and may fail too. Later ones need not start.
                    failures[index] = failure;
                    Interlocked.Exchange(ref next, failures.Length);
                }
            }

            lock (threads)
            {
                threads.Add(counts);
            }
        });
        return failures.FirstOrDefault(failure => failure is not null) is { } earliest ? throw earliest : threads;
    }
}
