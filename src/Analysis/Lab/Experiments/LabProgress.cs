using System.Collections.Concurrent;

namespace WalSweep.Analysis.Experiments;

/// <summary>What a <see cref="Lab"/> is doing, for people who wait. Any thread may read it.</summary>
internal sealed class LabProgress
{
    private readonly List<string> _running = [];
    private readonly ConcurrentDictionary<string, double> _shares = [];
    private long _planned, _done;
    private int _simulated;

    /// <summary>Called after each experiment that had to be simulated.</summary>
    public Action? OnExperiment { get; set; }

    /// <summary>How many saved studies had to be simulated so far.</summary>
    public int Simulated => _simulated;

    /// <summary>The trials of all experiments so far.</summary>
    public long Trials => Interlocked.Read(ref _done);

    /// <summary>The share of the planned trials that are done.</summary>
    public double DoneShare => (double)Trials / Math.Max(1, Interlocked.Read(ref _planned));

    /// <summary>What is being simulated now, in words.</summary>
    public IReadOnlyList<string> Running
    {
        get
        {
            lock (_running)
            {
                return [.. _running.Distinct().Select(WithShare)];
            }
        }
    }

    public void Plan(long trials) => Interlocked.Add(ref _planned, trials);

    public void AddDone(long trials) => Interlocked.Add(ref _done, trials);

    /// <summary>Says which share of a long study is done.</summary>
    public void NoteShare(string name, double share) => _shares[name] = share;

    /// <summary>Lists a study as running until it ends.</summary>
    public TResult While<TResult>(string name, Func<TResult> simulate)
    {
        lock (_running)
        {
            _running.Add(name);
        }

        try
        {
            var result = simulate();
            Interlocked.Increment(ref _simulated);
            return result;
        }
        finally
        {
            lock (_running)
            {
                _running.Remove(name);
            }
        }
    }

    private string WithShare(string name) =>
        _shares.TryGetValue(name, out var share) ? FormattableString.Invariant($"{name} ({100 * share:0} %)") : name;
}
