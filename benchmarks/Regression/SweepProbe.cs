using System.Globalization;
using System.Runtime.InteropServices;
using WalSweep.Benchmarks.Probe;

namespace WalSweep.Benchmarks.Regression;

/// <summary>
/// A process with a long sweep, which is paused except for its turns. The speed of a shared machine changes within seconds.
/// Sweeps that take short turns all meet the same changes.
/// </summary>
/// <param name="process">The probe, just started.</param>
/// <param name="results">The folder that it writes to. It is removed in the end.</param>
/// <param name="isTiered">Whether its runtime compiles again what is called often.</param>
internal sealed partial class SweepProbe(ProbeProcess process, DirectoryInfo results, bool isTiered) : IDisposable
{
    /// <summary>By then, the runtime has compiled nearly all that a sweep needs. That does not count in a sweep of a night.</summary>
    private const double _tieredWarmUpCpuS = 12;

    /// <summary>Code that stays as it is only has to be loaded.</summary>
    private const double _fixedWarmUpCpuS = 2;

    /// <summary>After a pause, threads first have to find a processor each, and fill its caches.</summary>
    private const int _settlingMs = 20;

    private const int _turnMs = 150;

    /// <summary>SIGSTOP and SIGCONT, on Linux and on macOS.</summary>
    private static readonly (int Pause, int Resume) _signals = OperatingSystem.IsLinux() ? (19, 18) : (17, 19);

    private readonly double _warmUpCpuS = isTiered ? _tieredWarmUpCpuS : _fixedWarmUpCpuS;

    private bool _isWarm;
    private double _scenarios;
    private double _cpuS;
    private double _clockS;

    /// <summary>Windows has no signal that pauses a process.</summary>
    public static bool IsSupported => !OperatingSystem.IsWindows();

    /// <summary>The rate in all turns so far, by the clock.</summary>
    public double ScenariosPerS => _scenarios / _clockS;

    /// <summary>Lets some probes warm up together, and pauses each when it is warm.</summary>
    public static void WarmUp(IReadOnlyList<SweepProbe> probes)
    {
        while (!probes.All(probe => probe._isWarm))
        {
            Thread.Sleep(_turnMs);
            foreach (var probe in probes.Where(probe => !probe._isWarm && probe.Ask().CpuS >= probe._warmUpCpuS))
            {
                probe._isWarm = true;
                probe.Send(_signals.Pause);
            }
        }
    }

    /// <summary>Lets some probes run at the same time for one turn, which does not count in their own readings.</summary>
    /// <returns>Their rates by the clock, added up.</returns>
    public static double TakeTurnTogether(params SweepProbe[] probes) => RunForATurn(probes).Sum(turn => turn.Scenarios / turn.ClockS);

    public void TakeTurn()
    {
        var turn = RunForATurn([this])[0];
        _scenarios += turn.Scenarios;
        _cpuS += turn.CpuS;
        _clockS += turn.ClockS;
    }

    /// <summary>Processor time and time by the clock, in all turns so far.</summary>
    public IEnumerable<Reading> Readings(string name) =>
    [
        new(name, "scenario", 1e9 * _cpuS / _scenarios, Events: null, AllocatedBytes: null),
        new($"{name}, clock", "scenario", 1e9 * _clockS / _scenarios, Events: null, AllocatedBytes: null),
    ];

    public void Dispose()
    {
        process.Dispose();
        results.Delete(recursive: true);
    }

    private static (double Scenarios, double CpuS, double ClockS)[] RunForATurn(SweepProbe[] probes)
    {
        Array.ForEach(probes, probe => probe.Send(_signals.Resume));
        Thread.Sleep(_settlingMs);
        var starts = Array.ConvertAll(probes, probe => probe.Ask());
        Thread.Sleep(_turnMs);
        var ends = Array.ConvertAll(probes, probe => probe.Ask());
        Array.ForEach(probes, probe => probe.Send(_signals.Pause));
        return [.. starts.Zip(ends, (start, end) => (end.Scenarios - start.Scenarios, end.CpuS - start.CpuS, end.ClockS - start.ClockS))];
    }

    private (double Scenarios, double CpuS, double ClockS) Ask()
    {
        var numbers = Array.ConvertAll(process.Ask("").Split(' '), number => double.Parse(number, CultureInfo.InvariantCulture));
        return (numbers[0], numbers[1], numbers[2]);
    }

    private void Send(int signal)
    {
        if (SendSignal(process.Id, signal) != 0)
        {
            throw process.Ended();
        }
    }

    [LibraryImport("libc", EntryPoint = "kill")]
    private static partial int SendSignal(int processId, int signal);
}
