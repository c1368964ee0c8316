using System.Threading.Channels;

namespace WalSweep.Sweep.Parquet;

/// <summary>
/// Runs Parquet.Net's asynchronous methods on the calling thread. Merely waiting for them would deadlock a user interface's thread,
/// and would move a scan's decoding to the thread pool.
/// </summary>
internal sealed class CallingThread : SynchronizationContext
{
    private readonly Channel<Action> _steps = Channel.CreateUnbounded<Action>(new() { AllowSynchronousContinuations = true });

    public static void Run(Func<Task> work)
    {
        SynchronizationContext? outer = Current;
        var context = new CallingThread();
        SetSynchronizationContext(context);
        try
        {
            Task task = FinishHere(work());
            while (!task.IsCompleted)
            {
                context._steps.Reader.ReadAsync().AsTask().Result();
            }

            task.GetAwaiter().GetResult();
        }
        finally
        {
            SetSynchronizationContext(outer);
        }
    }

    public override void Post(SendOrPostCallback d, object? state) => _steps.Writer.TryWrite(() => d(state));

    /// <summary>Wakes the loop even if the work ends on another thread.</summary>
    private static async Task FinishHere(Task work) => await work;
}
