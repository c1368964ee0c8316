using System.Runtime.ExceptionServices;

namespace WalSweep.Sweep.Running;

/// <summary>
/// Runs independent pieces of work on several threads. If some fail, one of their exceptions is rethrown as it is. A sweep has its own
/// threads: see <see cref="Workers"/>.
/// </summary>
internal static class InParallel
{
    /// <summary>What a thread of a sweep needs at most, and what the rest of the program needs.</summary>
    private const long _bytesPerThread = 110 << 20, _otherBytes = 100 << 20;

    /// <summary>One thread for each processor, as far as the memory allows. A container's limit counts.</summary>
    private static readonly int _allThreads =
        (int)Math.Clamp((GC.GetGCMemoryInfo().TotalAvailableMemoryBytes - _otherBytes) / _bytesPerThread, 1, Environment.ProcessorCount);

    /// <summary>Set by <see cref="Within"/>. Nested loops share its threads.</summary>
    private static readonly AsyncLocal<TaskScheduler?> _limit = new();

    public static int Threads => _limit.Value?.MaximumConcurrencyLevel ?? _allThreads;

    /// <summary>Does work whose parallel parts use at most so many threads together.</summary>
    public static TMade Within<TMade>(int threads, Func<TMade> make)
    {
        var before = _limit.Value;
        if (threads < Threads)
        {
            _limit.Value = new ConcurrentExclusiveSchedulerPair(TaskScheduler.Default, threads).ConcurrentScheduler;
        }

        try
        {
            return make();
        }
        finally
        {
            _limit.Value = before;
        }
    }

    /// <summary>
    /// Starts work on its own thread. On the pool, work that waits for its parallel parts would leave a core idle. Where threads are
    /// limited, it does the work at once instead.
    /// </summary>
    public static Task<TMade> Begin<TMade>(Func<TMade> make)
    {
        var task = new Task<TMade>(make, TaskCreationOptions.LongRunning);
        if (_limit.Value is null)
        {
            task.Start(TaskScheduler.Default);
        }
        else
        {
            task.RunSynchronously(TaskScheduler.Default);
        }

        return task;
    }

    public static Task Begin(Action work) => Begin(() =>
    {
        work();
        return work;
    });

    /// <summary>Maps the items on all processors, keeping their order.</summary>
    public static TMade[] Map<TItem, TMade>(IReadOnlyList<TItem> items, Func<TItem, TMade> make, CancellationToken stop = default)
    {
        var made = new TMade[items.Count];
        var options = new ParallelOptions { CancellationToken = stop, MaxDegreeOfParallelism = Threads };
        For(items.Count, options, index => made[index] = make(items[index]));
        return made;
    }

    public static void For(int count, ParallelOptions options, Action<int> work) =>
        For<object?>(count, options, () => null, (_, index) => work(index));

    /// <summary>A loop in which no two threads use the same state at once. <paramref name="finish"/> gets each state at its end.</summary>
    public static void For<TState>(
        int count, ParallelOptions options, Func<TState> createState, Action<TState, int> work, Action<TState>? finish = null)
    {
        try
        {
            var limited = new ParallelOptions
            {
                CancellationToken = options.CancellationToken,
                MaxDegreeOfParallelism = options.MaxDegreeOfParallelism,
                TaskScheduler = _limit.Value ?? TaskScheduler.Default,
            };
            Parallel.For(0, count, limited, createState, Step, finish ?? (_ => { }));
        }
        catch (AggregateException failures)
        {
            ExceptionDispatchInfo.Throw(failures.InnerExceptions[0]);
        }

        TState Step(int index, ParallelLoopState loop, TState state)
        {
            work(state, index);
            return state;
        }
    }
}
