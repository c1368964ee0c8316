using System.Diagnostics;
using System.Globalization;
using WalSweep.Benchmarks.Probe;
using WalSweep.Engine;
using WalSweep.Sweep.Config;

// Times our trials beside trials of as many events in cimba and SimSharp. Those two only keep a queue, without any model.
// The three take turns, and the median of each is printed. See docs/performance.md. It needs cimba, a C23 compiler and a SimSharp.dll:
//
//     cc -O3 -std=gnu2x -DNDEBUG benchmarks/Peers/cimba_trial.c -lcimba -o results/cimba_trial
//     taskset -c 1 dotnet run -c Release --project benchmarks/Peers -p:SimSharp=/path/to/SimSharp.dll -- \
//       configs/quickstart.json results/cimba_trial
const int WarmUpTurns = 40;
const int Turns = 41;

if (args is not [var config, var cimba])
{
    Console.Error.WriteLine("expected a config and the program that was compiled from cimba_trial.c");
    return 2;
}

CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
var engine = new EnginePasses(ConfigReader.Load(config).CreateSource());
Console.WriteLine("| version | events | WalSweep | cimba | SimSharp |\n|---|---:|---:|---:|---:|");
foreach (var version in ProtocolVersion.Generations.Concat([ProtocolVersion.V23, ProtocolVersion.V2SharedControl]))
{
    var events = (int)Math.Round(RunOurs(version) / (double)EnginePasses.Scenarios);
    Func<double>[] peers = [() => TimeNs(() => RunOurs(version)), () => CimbaNs(events), () => TimeNs(() => RunSimSharp(events))];
    var turns = Enumerable.Range(0, WarmUpTurns + Turns).Select(_ => Array.ConvertAll(peers, peer => peer())).ToList()[WarmUpTurns..];
    var medians = peers.Select((_, peer) => turns.Select(turn => turn[peer]).Order().ElementAt(Turns / 2));
    Console.WriteLine($"| {version.Label} | {events} | {string.Join(" | ", medians.Select(ns => $"{ns / 1000:0.00} µs"))} |");
}

return 0;

long RunOurs(ProtocolVersion version) =>
    Enumerable.Range(0, EnginePasses.Scenarios / EnginePasses.StretchLength)
        .Sum(stretch => engine.Run(version, stretch * EnginePasses.StretchLength));

double CimbaNs(int events)
{
    using var process =
        Process.Start(new ProcessStartInfo(cimba, $"{events} {10 * EnginePasses.Scenarios}") { RedirectStandardOutput = true })!;
    var output = process.StandardOutput.ReadToEnd();
    process.WaitForExit();
    return process.ExitCode == 0
        ? double.Parse(output, CultureInfo.InvariantCulture)
        : throw new InvalidOperationException($"{cimba} failed");
}

static void RunSimSharp(int events)
{
    for (var trial = 0; trial < EnginePasses.Scenarios; trial++)
    {
        var simulation = new SimSharp.Simulation(randomSeed: 1);
        var unscheduled = events;
        SetTimer(1);
        SetTimer(1.7);
        simulation.Run();
        if (simulation.ProcessedEvents != events)
        {
            throw new InvalidOperationException($"SimSharp had {simulation.ProcessedEvents} events instead of {events}");
        }

        void SetTimer(double periodS)
        {
            if (unscheduled-- > 0)
            {
                simulation.TimeoutD(periodS).AddCallback(_ => SetTimer(periodS));
            }
        }
    }
}

static double TimeNs(Action pass)
{
    var before = Environment.CpuUsage.TotalTime;
    pass();
    return (Environment.CpuUsage.TotalTime - before).TotalNanoseconds / EnginePasses.Scenarios;
}
