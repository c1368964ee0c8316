using System.Diagnostics;
using System.Runtime.ExceptionServices;
using WalSweep.Sweep.Results;

namespace WalSweep.Sweep.Running;

/// <summary>
/// A run's threads. Each takes the next missing part. When none is left, it helps with the part that has the most work to spare. A part's
/// bytes do not depend on its threads. Without a target, rows are discarded.
/// <para>A run with a duration must end without gaps. So threads begin a part only if there is time to finish it, and help otherwise. When
/// time is up, the last part is cut short.</para>
/// </summary>
internal sealed class Workers : IDisposable
{
    /// <summary>Fewer scenarios than this take less time than a helper needs to clear, save and hand in its counts.</summary>
    internal const int LeastShare = 4096;

    /// <summary>Further threads save little time for their memory, so each must have a full part's worth of scenarios.</summary>
    private const int _cheapThreads = 16, _sharesPerPart = PartPlan.ScenariosPerFullPart / LeastShare;

    private readonly IEnumerator<Part> _missing;
    private readonly List<SharedPart> _inProgress = [];
    private readonly CancellationTokenSource _stop;
    private readonly SweepJob _job;
    private readonly PartTarget? _target;
    private readonly PartWriter?[] _writers;
    private readonly CountdownEvent _running;
    private readonly Lock _gate = new();
    private readonly Stopwatch _clock = new();
    private ExceptionDispatchInfo? _failure;
    private SharedPart? _latest;
    private Timer? _alarm;
    private bool _isTimeUp;

    public Workers(SweepJob job, FolderAudit audit, CancellationTokenSource stop, PartTarget? target)
    {
        (_missing, _stop) = (audit.Missing.GetEnumerator(), stop);
        (_job, _target) = (job, target);
        _writers = new PartWriter?[ThreadsFor(job.Options.Threads, audit.Missing)];
        _running = new CountdownEvent(_writers.Length);
    }

    /// <summary>With a duration: the count that the sweep must reach, because scenarios up to there were finished before.</summary>
    public long LeastCount { get; init; }

    /// <summary>The receipt of the part that an earlier run cut short, to go on from.</summary>
    public PartReceipt? CutPart { get; init; }

    /// <summary>With a duration: asked before each new part. If it says yes, the run ends as if its time were up.</summary>
    public Func<bool>? EndsEarly { get; init; }

    public int ThreadCount => _writers.Length;

    /// <summary>Scenarios simulated so far.</summary>
    public long ScenariosDone => ScenariosByThread.Sum();

    /// <summary>Scenarios simulated so far by each thread.</summary>
    public IEnumerable<long> ScenariosByThread => _writers.Select(writer => writer?.ScenariosDone ?? 0);

    /// <summary>Receipts of the published parts, without their tallies. Complete after all threads have ended.</summary>
    public IReadOnlyList<PartReceipt> Published => [.. _writers.SelectMany(writer => writer!.Published)];

    /// <summary>How many threads these parts can keep busy, up to <paramref name="most"/>.</summary>
    public static int ThreadsFor(int most, IEnumerable<Part> parts)
    {
        var shares = parts.Take(most).Select(part => Math.Max(1L, part.ScenarioCount / LeastShare)).ToList();
        long worthwhile = Math.Min(shares.Sum(), _cheapThreads + ((shares.Sum() - _cheapThreads) / _sharesPerPart));
        return (int)Math.Min(most, Math.Max(shares.Count, worthwhile));
    }

    public void Start()
    {
        _clock.Start();
        _alarm = _job.Options.Duration is { } duration ? new(_ => EndInTime(), null, duration, Timeout.InfiniteTimeSpan) : null;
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
        _alarm?.Dispose();
        _running.Dispose();
        _missing.Dispose();
    }

    private void EndInTime()
    {
        lock (_gate)
        {
            _isTimeUp = true;
            _latest?.CutShort(LeastCount);
        }
    }

    /// <summary>A new part to own, or else one to help with; null if there is nothing left to do.</summary>
    private (SharedPart Part, bool IsOwn)? NextWork()
    {
        lock (_gate)
        {
            var toHelp = _inProgress.MaxBy(part => part.ShareOfNewHelper);
            toHelp = toHelp?.ShareOfNewHelper >= LeastShare / 2 ? toHelp : null;
            if ((toHelp is null || HasTimeForPartLike(toHelp.Part)) && Claim() is { } own)
            {
                return (own, true);
            }

            return toHelp is null ? null : (toHelp, false);
        }
    }

    private bool HasTimeForPartLike(Part part) => _job.Options.Duration is not { } duration
        || ScenariosDone * ((duration / _clock.Elapsed) - 1) > _inProgress.Sum(one => one.Unclaimed) + part.ScenarioCount;

    private SharedPart? Claim()
    {
        if (!_missing.MoveNext())
        {
            return null;
        }

        _isTimeUp = _isTimeUp || EndsEarly?.Invoke() == true;
        if (_isTimeUp && _missing.Current.FirstScenario >= LeastCount)
        {
            return null;
        }

        _latest = new SharedPart(_missing.Current, CutPart?.Part == _missing.Current.Index ? CutPart : null);
        _inProgress.Add(_latest);
        if (_isTimeUp)
        {
            _latest.CutShort(LeastCount);
        }

        return _latest;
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
            while (!_stop.IsCancellationRequested && NextWork() is var (part, isOwn))
            {
                if (isOwn)
                {
                    Write(writer, part);
                }
                else if (!writer.TryHelp(part, _stop.Token))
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
