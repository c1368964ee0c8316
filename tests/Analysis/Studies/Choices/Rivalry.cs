namespace WalSweep.Tests.Analysis.Studies;

/// <summary>One version's results. The means cover the scenarios in which both it and its rival recover.</summary>
internal sealed record Showing(string Name, int Stranded, double RecoveryS, double WithoutWritesS, double PeakGiB);

/// <summary>V2 recommended beside the variant of a config that recovers fastest against it.</summary>
internal sealed record Rivalry(Showing Own, Showing Rival)
{
    public double Ratio => Own.RecoveryS / Rival.RecoveryS;

    public static Rivalry In(SweepConfig config)
    {
        var own = Simulate(config, ProtocolVersion.V2Recommended);
        Rivalry With(ProtocolVersion rival)
        {
            var other = Simulate(config, rival);
            return new(Sum(ProtocolVersion.V2Recommended, own, other), Sum(rival, other, own));
        }

        return config.Protocols.Where(version => version.IsVariant).Select(With).MaxBy(rivalry => rivalry.Ratio)!;
    }

    public static Outcome[] Simulate(SweepConfig config, ProtocolVersion version)
    {
        var (drawn, state) = (new ScenarioBuffer(config.CreateSource(version)), new TrialState());
        var outcomes = new Outcome[config.Count];
        for (var scenario = 0; scenario < outcomes.Length; scenario++)
        {
            drawn.Draw(scenario);
            outcomes[scenario] = Simulation.Run(version.Base, drawn.Scenario, ref state);
        }

        return outcomes;
    }

    private static Showing Sum(ProtocolVersion version, Outcome[] outcomes, Outcome[] others)
    {
        var both = outcomes.Where((one, scenario) => one.Ended == Ending.Completed && others[scenario].Ended == Ending.Completed).ToList();
        return new(
            version.Name,
            outcomes.Count(one => one.Ended != Ending.Completed),
            both.Average(one => double.IsNaN(one.WorstRecoveryS) ? 0 : one.WorstRecoveryS),
            both.Average(one => one.BlockedS + one.UnavailableS),
            both.Average(one => one.WalPeakBytes) / (1 << 30));
    }
}
