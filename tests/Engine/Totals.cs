using WalSweep.Analysis.Why;

namespace WalSweep.Tests.Engine;

/// <summary>The trials of one version in some scenarios of a shipped sweep. Amounts are means.</summary>
internal sealed record Totals(WatchedTrial[] Trials, double LostSyncEntries)
{
    /// <summary>The rules were chosen on seed 1.</summary>
    public const ulong Seed = 20261226;

    public double NotRecovered => Trials.Average(trial => trial.IsRecovered ? 0 : 1.0);

    public double BlockedS => Trials.Average(trial => trial.Outcome.BlockedS);

    public static TestScenario[] Draw(string name, int count)
    {
        var config = ConfigReader.Load(ShippedConfigs.PathOf(name));
        var source = new ScenarioSource(config.Specs, config.Durability, Seed);
        var (timeline, varied) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount]);
        return [.. Enumerable.Range(0, count).Select(index =>
        {
            var faults = source.Draw(index, out var parameters, timeline, varied, out _);
            return new TestScenario(parameters, timeline[..faults]);
        })];
    }

    public static Totals Of(ProtocolVersion version, TestScenario[] scenarios)
    {
        var state = new TrialState();
        WatchedTrial[] trials = [.. scenarios.Select(scenario => WatchedTrial.Run(version, scenario.Scenario, ref state))];
        var synced = trials.Where((_, index) => scenarios[index].Parameters.Durability != Durability.BestEffort);
        return new(trials, synced.Sum(trial => trial.Outcome.LostEntries));
    }

    /// <summary>The share of scenarios in which it takes over 10 % plus 2 s longer than the fastest of the others.</summary>
    public double ShareBehind(Totals[] others) =>
        Trials.Select((trial, index) => trial.LagS > (1.1 * others.Min(other => other.Trials[index].LagS)) + 2 ? 1.0 : 0).Average();
}
