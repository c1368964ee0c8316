using System.Runtime.ExceptionServices;
using WalSweep.Sweep.Results;

namespace WalSweep.Sweep.Running;

/// <summary>
/// A run's threads. Each takes the next missing part. When none is left, it helps with the part that has the most work to spare. A part's
/// bytes do not depend on its threads. Without a target, rows are discarded.
/// </summary>
internal sealed class Workers : IDisposable
{
    /// <summary>Fewer scenarios than this take less time than a helper needs to clear, save and hand in its counts.</summary>
    internal const int LeastShare = 4096;

    private readonly IEnumerator<Part> _missing;
    private readonly List<SharedPart> _inProgress = [];
    private readonly bool _sharesParts;
    private readonly CancellationTokenSource _stop;
    private readonly SweepJob _job;
    private readonly PartTarget? _target;
    private readonly PartWriter?[] _writers;
    private readonly CountdownEvent _running;
    private readonly Lock _gate = new();
    private ExceptionDispatchInfo? _failure;

    public Workers(SweepJob job, FolderAudit audit, CancellationTokenSource stop, PartTarget? target)
    {
        (_missing, _stop) = (audit.Missing.GetEnumerator(), stop);
        (_job, _target) = (job, target);
        _sharesParts = job.CanShareParts();
        _writers = new PartWriter?[ThreadsFor(job.Options.Threads, audit.Missing, _sharesParts)];
        _running = new CountdownEvent(_writers.Length);
    }

    public int ThreadCount => _writers.Length;

    /// <summary>Scenarios simulated so far.</summary>
    public long ScenariosDone => ScenariosByThread.Sum();

    /// <summary>Scenarios simulated so far by each thread.</summary>
    public IEnumerable<long> ScenariosByThread => _writers.Select(writer => writer?.ScenariosDone ?? 0);

    /// <summary>Receipts of the published parts, without their tallies. Complete after all threads have ended.</summary>
    public IReadOnlyList<PartReceipt> Published => [.. _writers.SelectMany(writer => writer!.Published)];

    /// <summary>How many threads these parts can keep busy, up to <paramref name="most"/>.</summary>
    public static int ThreadsFor(int most, IEnumerable<Part> parts, bool canShare) =>
        (int)Math.Min(most, parts.Take(most).Sum(part => canShare ? Math.Max(1L, part.ScenarioCount / LeastShare) : 1));

    public void Start()
    {
        for (int i = 0; i < ThreadCount; i++)
        {
            int index = i;
            new Thread(() => Work(index)) { Name = $"worker {index + 1}", IsBackground = true }.Start();
        }
    }

    /// <summary>Returns true if all threads ended in time.</summary>
    public bool Wait(TimeSpan time) => _running.Wait(time);

    /// <summary>Rethrows the first thread's failure, which also stopped the others.</summary>
    public void ThrowIfFailed()
    {
        lock (_gate)
        {
            _failure?.Throw();
        }
    }

    /// <summary>Call this after all threads have ended.</summary>
    public void Dispose()
    {
        _running.Dispose();
        _missing.Dispose();
    }

    private SharedPart? Claim()
    {
        lock (_gate)
        {
            if (!_missing.MoveNext())
            {
                return null;
            }

            _inProgress.Add(new SharedPart(_missing.Current));
            return _inProgress[^1];
        }
    }

    private SharedPart? FindPartToHelp()
    {
        lock (_gate)
        {
            return _inProgress.MaxBy(part => part.ShareOfNewHelper) is { ShareOfNewHelper: >= LeastShare / 2 } best ? best : null;
        }
    }

    private void Write(PartWriter writer, SharedPart part)
    {
        try
        {
            writer.Write(part, _stop.Token);
        }
        finally
        {
            // If the file could not even be created, helpers may be waiting for it.
            part.Drop();
            lock (_gate)
            {
                _inProgress.Remove(part);
            }
        }
    }

    private void Work(int index)
    {
        try
        {
            using var writer = new PartWriter(_job, _target);
            Volatile.Write(ref _writers[index], writer);
            while (!_stop.IsCancellationRequested && Claim() is { } part)
            {
                Write(writer, part);
            }

            while (_sharesParts && !_stop.IsCancellationRequested && FindPartToHelp() is { } part)
            {
                if (!writer.TryHelp(part, _stop.Token))
                {
                    break;
                }
            }

            writer.Finish();
        }
#pragma warning disable CA1031 // Nothing is hidden: the run ends with this failure.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            lock (_gate)
            {
                _failure ??= ExceptionDispatchInfo.Capture(failure);
            }

            _stop.Cancel();
        }
        finally
        {
            _running.Signal();
        }
    }
}
