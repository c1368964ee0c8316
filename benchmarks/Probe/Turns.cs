using System.Diagnostics;
using System.Globalization;
using System.Runtime;
using System.Text.Json;
using WalSweep.Analysis.Counting;
using WalSweep.Engine;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Benchmarks.Probe;

/// <summary>
/// Does one short piece of work for each line of its input, and answers with one line. In between it is idle, so two processes can
/// take turns on one core.
/// </summary>
/// <param name="config">The short sweep. Its first scenarios are also drawn and simulated alone.</param>
/// <param name="failoverConfig">A short sweep in which every scenario loses its primary.</param>
/// <param name="results">The folder of both sweeps. It holds the results of the latest one.</param>
internal sealed class Turns(SweepConfig config, SweepConfig failoverConfig, string results) : IProgressSink
{
    private const int _passesPerWarmUp = 6;
    private const int _pollMs = 10;
    private const int _mostPolls = 300;

    private readonly EnginePasses _engine = new(config.CreateSource()), _failovers = new(config.CreateSource(), needsFailover: true);

    public TimeSpan Interval => TimeSpan.FromHours(1);

    public void Report(in RunProgress progress)
    {
    }

    /// <summary>Runs until its input ends.</summary>
    public void Serve()
    {
        while (Console.ReadLine() is { } line)
        {
            Console.WriteLine(line.Split(' ') switch
            {
                [Request.WarmUp, .. var passes] => WarmUp(passes).ToString(CultureInfo.InvariantCulture),
                [Request.Sweep] => JsonSerializer.Serialize(Sweep(line, config)),
                [Request.FailoverSweep] => JsonSerializer.Serialize(Sweep(line, failoverConfig)),
                [Request.Check] => JsonSerializer.Serialize(Check()),
                _ => JsonSerializer.Serialize(Pass(line)),
            });
        }
    }

    /// <summary>Lets the compiler finish. Running unoptimised code meanwhile would only take the CPU from it.</summary>
    private static void WaitForCompiler()
    {
        for (var poll = 0; poll < _mostPolls; poll++)
        {
            var before = Environment.CpuUsage.TotalTime;
            Thread.Sleep(_pollMs);
            if ((Environment.CpuUsage.TotalTime - before).TotalMilliseconds < _pollMs / 10.0)
            {
                return;
            }
        }
    }

    /// <returns>The share of the time that went into compiling.</returns>
    private double WarmUp(string[] passes)
    {
        var compiling = JitInfo.GetCompilationTime();
        var clock = Stopwatch.StartNew();
        for (var round = 0; round < _passesPerWarmUp; round++)
        {
            Array.ForEach(passes, name => _ = name == Request.Check ? Check() : Pass(name));
            WaitForCompiler();
        }

        Sweep(Request.FailoverSweep, failoverConfig);
        Sweep(Request.Sweep, config);
        WaitForCompiler();
        return (JitInfo.GetCompilationTime() - compiling) / clock.Elapsed;
    }

    /// <summary>A pass is measured in wall-clock time, because Windows reports CPU time in steps longer than a pass.</summary>
    private Reading Pass(string name)
    {
        var (engine, version) = name switch
        {
            Request.Draw => (_engine, null),
            Request.Failover => (_failovers, ProtocolVersion.V2),
            _ => (_engine, LaterFeatures.Versions[name]),
        };
        var events = 0L;
        var allocatedBefore = GC.GetAllocatedBytesForCurrentThread();
        var start = Stopwatch.GetTimestamp();
        for (var first = 0; first < EnginePasses.Scenarios; first += EnginePasses.StretchLength)
        {
            events += version is null ? engine.Draw(first) : engine.Run(version, first);
        }

        var timeNs = Stopwatch.GetElapsedTime(start).TotalNanoseconds / EnginePasses.Scenarios;
        var allocated = GC.GetAllocatedBytesForCurrentThread() - allocatedBefore;
        return version is null
            ? new Reading(name, "scenario", timeNs, Events: null, allocated)
            : new Reading(name, Reading.Trial, timeNs, events / (double)EnginePasses.Scenarios, allocated);
    }

    private static Reading Check()
    {
        var start = Stopwatch.GetTimestamp();
        var sequences = LaterFeatures.Check!();
        return new Reading(Request.Check, "sequence", Stopwatch.GetElapsedTime(start).TotalNanoseconds / sequences, null, null);
    }

    /// <summary>A sweep waits for the disk, so it is measured in CPU time.</summary>
    private Reading Sweep(string name, SweepConfig sweep)
    {
        if (Directory.Exists(results))
        {
            Directory.Delete(results, recursive: true);
        }

        // Each sweep starts with fresh pages, as in a new process. After a plain collection, the runtime keeps more pages for the revision
        // that allocates more, which then has fewer page faults and looks faster.
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        using var folder = SweepFolder.Open(results, sweep);
        var runner = new SweepRunner(folder, new RunOptions { Origin = results, Threads = 1, CreateTally = () => new SweepTally(sweep) });
        var audit = runner.Audit();
        var before = Environment.CpuUsage.TotalTime;
        runner.Run(audit, this, CancellationToken.None);
        var timeNs = (Environment.CpuUsage.TotalTime - before).TotalNanoseconds / sweep.Count;
        return new Reading(name, "scenario", timeNs, Events: null, AllocatedBytes: null);
    }
}
