using System.Diagnostics;
using System.Text.Json;
using WalSweep.Benchmarks.Probe;
using WalSweep.Cli;

namespace WalSweep.Benchmarks.Regression;

/// <summary>
/// A process that runs short stretches of a sweep on request. Two of them can take turns every few seconds, so both meet
/// the same load on the machine.
/// </summary>
/// <param name="revision">What it was built from.</param>
/// <param name="process">The probe, just started.</param>
/// <param name="results">The folder that it writes to. It is removed in the end.</param>
/// <param name="stop">A request to stop.</param>
internal sealed class SweepProbe(Revision revision, Process process, DirectoryInfo results, CancellationToken stop) : IDisposable
{
    private readonly Task<string> _errors = process.StandardError.ReadToEndAsync(CancellationToken.None);
    private readonly CancellationTokenRegistration _killing = stop.Register(process.Kill);
    private readonly List<(int Threads, SweepStretch Stretch)> _stretches = [];

    public void WaitUntilWarm() => ReadLine();

    public void Measure(int threads)
    {
        process.StandardInput.WriteLine(threads);
        _stretches.Add((threads, JsonSerializer.Deserialize<SweepStretch>(ReadLine())!));
    }

    /// <summary>How many times as fast two threads were as one, by the clock.</summary>
    public double GainOfSecondThread => TimeNs(1, stretch => stretch.ClockS) / TimeNs(2, stretch => stretch.ClockS);

    /// <summary>Processor time and time by the clock, for each number of threads.</summary>
    public IEnumerable<Reading> Readings(string mix)
    {
        foreach (var (threads, name) in ((int, string)[])[(1, $"{mix}, 1 thread"), (2, $"{mix}, 2 threads")])
        {
            yield return new(name, "scenario", TimeNs(threads, stretch => stretch.CpuS), Events: null, AllocatedBytes: null);
            yield return new($"{name}, clock", "scenario", TimeNs(threads, stretch => stretch.ClockS), Events: null, AllocatedBytes: null);
        }
    }

    public void Dispose()
    {
        _killing.Dispose();
        process.Kill();
        process.WaitForExit();
        process.Dispose();
        results.Delete(recursive: true);
    }

    private double TimeNs(int threads, Func<SweepStretch, double> seconds)
    {
        var stretches = _stretches.Where(measured => measured.Threads == threads).Select(measured => measured.Stretch).ToList();
        return 1e9 * stretches.Sum(seconds) / stretches.Sum(stretch => stretch.Scenarios);
    }

    private string ReadLine()
    {
        if (process.StandardOutput.ReadLine() is { } line)
        {
            return line;
        }

        process.WaitForExit();
        ChildProcess.ThrowIfStopped(process, stop);
        throw new UsageException($"{revision.Name} failed while it was measured, with exit code {process.ExitCode}:\n{_errors.Result}");
    }
}
