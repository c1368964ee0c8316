using System.Diagnostics;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Benchmarks.Engine;

/// <summary>Times each version beside the mix of rules that equals it, on the scenarios of boundaries, in turns.</summary>
internal static class MixSpeed
{
    /// <summary>The argument that starts it.</summary>
    public const string Verb = "mixes";

    private const int _scenarios = 20_000, _warmingTurns = 20, _turns = 21;

    public static int Run()
    {
        var source = ConfigReader.Load(Path.Combine(Repository.Root, "configs", "boundaries.json")).CreateSource();
        var (timeline, varied) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount]);
        var scenarios = new (ScenarioParameters Parameters, Fault[] Timeline)[_scenarios];
        for (var index = 0; index < scenarios.Length; index++)
        {
            scenarios[index].Timeline = timeline[..source.Draw(index, out scenarios[index].Parameters, timeline, varied, out _)];
        }

        Console.WriteLine("| version | its own, µs a trial | as a mix | ratio |\n|---|--:|--:|--:|");
        foreach (var version in TrialBenchmarks.Protocols)
        {
            var mix = ProtocolVersion.Mix("mix", "Mix", version.Rules!.Value);
            var turns = Enumerable.Range(0, _warmingTurns + _turns).Select(_ => (Own: Time(version, scenarios), Mix: Time(mix, scenarios)))
                .ToList()[_warmingTurns..];
            var (own, mixed) = turns.OrderBy(turn => turn.Mix / turn.Own).ElementAt(_turns / 2);
            Console.WriteLine(FormattableString.Invariant($"| {version.Label} | {own:F2} | {mixed:F2} | {mixed / own:F2} |"));
        }

        return 0;
    }

    /// <returns>Microseconds for each trial.</returns>
    private static double Time(ProtocolVersion version, (ScenarioParameters Parameters, Fault[] Timeline)[] scenarios)
    {
        var (state, clock) = (default(TrialState), Stopwatch.StartNew());
        foreach (ref readonly var scenario in scenarios.AsSpan())
        {
            Simulation.Run(version, new Scenario(in scenario.Parameters, scenario.Timeline), ref state);
        }

        return clock.Elapsed.TotalMicroseconds / scenarios.Length;
    }
}
