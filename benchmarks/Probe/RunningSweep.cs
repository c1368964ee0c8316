using System.Globalization;
using System.Text.Json;
using WalSweep.Analysis.Counting;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Benchmarks.Probe;

/// <summary>
/// Measures a sweep while it is under way: drawing, simulating, counting, and writing rows with their checksums to the
/// disk. Its start does not count, because a sweep of a night has only one.
/// </summary>
internal sealed class RunningSweep(Func<SweepStretch, bool> isEnough, CancellationTokenSource stop) : IProgressSink
{
    /// <summary>By then, every thread has its buffers and has filled them once.</summary>
    private const double _startS = 0.5;

    private const double _stretchS = 1.5;

    /// <summary>After so many, the runtime has compiled what a sweep needs.</summary>
    private const long _warmUpScenarios = 1_200_000;

    private (RunProgress Progress, TimeSpan Cpu)? _first;
    private SweepStretch? _measured;

    public TimeSpan Interval => TimeSpan.FromMilliseconds(100);

    /// <summary>Warms up and prints a line. Then it reads a number of threads from each line of its input, and prints a stretch as JSON.</summary>
    public static void Serve(SweepConfig config, string folder)
    {
        Measure(config, NewFolder(), threads: 1, stretch => stretch.Scenarios >= _warmUpScenarios);
        Console.WriteLine("ready");
        while (Console.ReadLine() is { } line)
        {
            var threads = int.Parse(line, CultureInfo.InvariantCulture);
            Console.WriteLine(JsonSerializer.Serialize(Measure(config, NewFolder(), threads, stretch => stretch.ClockS >= _stretchS)));
        }

        string NewFolder() => Path.Combine(folder, Path.GetRandomFileName());
    }

    private static SweepStretch Measure(SweepConfig config, string root, int threads, Func<SweepStretch, bool> isEnough)
    {
        using var stop = new CancellationTokenSource();
        var sweep = new RunningSweep(isEnough, stop);
        using (var folder = SweepFolder.Open(root, config))
        {
            var runner = new SweepRunner(folder, new RunOptions { Origin = root, Threads = threads, CreateTally = () => new SweepTally(config) });
            runner.Run(runner.Audit(), sweep, stop.Token);
        }

        return sweep._measured ?? throw new InvalidOperationException("the sweep ended before it was measured");
    }

    public void Report(in RunProgress progress)
    {
        var cpu = Environment.CpuUsage.TotalTime;
        if (_first is not { } first)
        {
            _first = progress.ElapsedS >= _startS ? (progress, cpu) : null;
            return;
        }

        var stretch = new SweepStretch(progress.DoneNow - first.Progress.DoneNow, (cpu - first.Cpu).TotalSeconds, progress.ElapsedS - first.Progress.ElapsedS);
        if (_measured is null && isEnough(stretch))
        {
            _measured = stretch;
            stop.Cancel();
        }
    }
}
