using System.Diagnostics;
using System.Globalization;
using WalSweep.Benchmarks.Probe;
using WalSweep.Engine;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

// Times our trials beside trials of as many events in cimba and SimSharp. Those two only keep a queue, without any model.
// They take turns, and each time is printed as a multiple of cimba's.
// It needs cimba's source in $CIMBA, GCC 14, meson, nasm and a SimSharp.dll. The copy puts the code that walsweep ships in place:
//
//     meson setup $CIMBA/build $CIMBA --buildtype=release --default-library=static -Denable_docs=false -Denable_cuda_tutorials=false
//     ninja -C $CIMBA/build src/libcimba.a
//     dotnet build benchmarks/Peers -c Release -o results/peers -p:SimSharp=/path/to/SimSharp.dll
//     gcc -O3 -flto -std=gnu2x -DNDEBUG -D_POSIX_C_SOURCE=200809L -I$CIMBA/include -I$CIMBA/src -I$CIMBA/build/include \
//       -I$CIMBA/build/codegen benchmarks/Peers/cimba_trial.c $CIMBA/build/src/libcimba.a -lm -lpthread -o results/peers/cimba_trial
//     dotnet pack src/Cli && cp src/Cli/obj/Release/net11.0/linux-x64/R2R/*.dll results/peers
//     taskset -c 1 dotnet results/peers/WalSweep.Peers.dll configs/regions.json results/peers/cimba_trial
const int WarmUpTurns = 4;
const int Turns = 41;

if (args is not [var config, var cimba])
{
    Console.Error.WriteLine("expected a config and the program that was compiled from cimba_trial.c");
    return 2;
}

CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
var source = ConfigReader.Load(config).CreateSource();
var (engine, batch, state) = (new EnginePasses(source), new ScenarioBatch(source, 1, EnginePasses.Scenarios), default(TrialState));
for (var number = 0; number < EnginePasses.Scenarios; number++)
{
    batch.Draw(number);
}

Console.WriteLine("| version | events | cimba | library call | in a sweep | SimSharp |\n|---|---:|---:|---:|---:|---:|");
ProtocolVersion[] versions = [.. ProtocolVersion.Generations, ProtocolVersion.V2Recommended];
foreach (var version in versions)
{
    var events = (int)Math.Round(RunOurs(version) / (double)EnginePasses.Scenarios);
    Func<double>[] peers =
    [
        () => CimbaNs(events), () => TimeNs(() => RunOurs(version)), () => TimeNs(() => RunAsSweep(version)),
        () => TimeNs(() => RunSimSharp(events)),
    ];
    var turns = Enumerable.Range(0, WarmUpTurns + Turns).Select(_ => Array.ConvertAll(peers, peer => peer())).ToList()[WarmUpTurns..];
    double Median(Func<double[], double> value) => turns.Select(value).Order().ElementAt(Turns / 2);
    var ratios = Enumerable.Range(1, peers.Length - 1).Select(peer => $"{Median(turn => turn[peer] / turn[0]):0.00}");
    Console.WriteLine($"| {version.Label} | {events} | {Median(turn => turn[0]) / 1000:0.00} µs | {string.Join(" | ", ratios)} |");
}

return 0;

long RunOurs(ProtocolVersion version) =>
    Enumerable.Range(0, EnginePasses.Scenarios / EnginePasses.StretchLength)
        .Sum(stretch => engine.Run(version, stretch * EnginePasses.StretchLength));

// A sweep sorts similar scenarios together, and checks its ranges once instead of each scenario.
void RunAsSweep(ProtocolVersion version)
{
    var order = batch.OrderByGroup();
    for (var turn = 0; turn < order.Length; turn++)
    {
        version.Run(batch.ScenarioOf(in order[turn]), order[turn].Scope, ref state);
        batch.PrefetchTrial(in order[Math.Min(turn + 2, order.Length - 1)], 0);
        batch.OutcomeAt(order[turn].Place, 0) = state.Result;
    }
}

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
