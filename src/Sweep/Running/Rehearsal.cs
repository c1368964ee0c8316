using System.Diagnostics;
using System.Runtime;
using WalSweep.Sweep.Results;

namespace WalSweep.Sweep.Running;

/// <summary>Starts a sweep and discards its rows, to estimate its duration.</summary>
internal static class Rehearsal
{
    /// <summary>The code counts as warm once the JIT takes less than this share of the time.</summary>
    private const double _littleCompiling = 0.1;

    /// <summary>The rate is averaged over this many intervals, because other programs add noise.</summary>
    private const int _intervals = 4;

    /// <summary>Ends the measurement even if the JIT never goes idle.</summary>
    private const int _maxSamples = 20;

    /// <summary>Estimates the seconds needed for the missing parts, sampling progress at each interval.</summary>
    /// <exception cref="TrialFailedException">The simulator failed.</exception>
    public static double EstimateS(SweepJob job, FolderAudit audit, TimeSpan interval)
    {
        using var stop = new CancellationTokenSource();
        using var workers = new Workers(job, audit, stop, target: null);
        var clock = Stopwatch.StartNew();
        workers.Start();
        List<Look> looks = [LookAt(workers, clock)];
        while (!workers.Wait(interval))
        {
            looks.Add(LookAt(workers, clock));
            if (IsSteady(looks))
            {
                stop.Cancel();
                workers.Wait(Timeout.InfiniteTimeSpan);
                workers.ThrowIfFailed();
                return EstimateS(looks, audit.Missing.Sum(part => part.ScenarioCount));
            }
        }

        workers.ThrowIfFailed();
        return clock.Elapsed.TotalSeconds;
    }

    /// <summary>Whether the recent rate predicts the rest.</summary>
    internal static bool IsSteady(IReadOnlyList<Look> looks) =>
        looks.Count > _intervals && looks[^1].Scenarios > 0
        && (looks.Count > _maxSamples
            || looks[^1].CompilingS - Before(looks).CompilingS < _littleCompiling * (looks[^1].ElapsedS - Before(looks).ElapsedS));

    /// <summary>The elapsed time, plus the remaining scenarios at the recent rate.</summary>
    internal static double EstimateS(IReadOnlyList<Look> looks, double scenarios)
    {
        Look last = looks[^1], before = Before(looks);

        // A slow scenario may span all recent intervals.
        double rate = Math.Max(last.Scenarios / last.ElapsedS, (last.Scenarios - before.Scenarios) / (last.ElapsedS - before.ElapsedS));
        return last.ElapsedS + (Math.Max(0, scenarios - last.Scenarios) / rate);
    }

    private static Look Before(IReadOnlyList<Look> looks) => looks[^(1 + _intervals)];

    private static Look LookAt(Workers workers, Stopwatch clock) =>
        new(workers.ScenariosDone, clock.Elapsed.TotalSeconds, JitInfo.GetCompilationTime().TotalSeconds);

    /// <summary>A progress sample: scenarios done, elapsed time and JIT time.</summary>
    internal readonly record struct Look(long Scenarios, double ElapsedS, double CompilingS);
}
