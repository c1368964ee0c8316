using System.Runtime.ExceptionServices;

namespace WalSweep.Analysis.Pages;

/// <summary>
/// Builds the parts of a report on all processors. Parts are independent, so the bytes do not depend on the processor count.
/// </summary>
internal static class InParallel
{
    /// <summary>Starts work on its own thread. On the pool, work that waits for its parallel parts would leave a core idle.</summary>
    internal static Task<TMade> Begin<TMade>(Func<TMade> make) =>
        Task.Factory.StartNew(make, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    /// <summary>Maps the items, keeping their order. If some fail, rethrows one of the exceptions.</summary>
    internal static TMade[] Map<TItem, TMade>(IReadOnlyList<TItem> items, Func<TItem, TMade> make, CancellationToken stop = default)
    {
        var made = new TMade[items.Count];
        try
        {
            Parallel.For(0, items.Count, new ParallelOptions { CancellationToken = stop }, index => made[index] = make(items[index]));
        }
        catch (AggregateException failures)
        {
            ExceptionDispatchInfo.Throw(failures.InnerExceptions[0]);
        }

        return made;
    }
}
