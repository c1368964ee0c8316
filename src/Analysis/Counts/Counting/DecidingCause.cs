namespace WalSweep.Analysis.Counting;

/// <summary>
/// Why a trial's first recovery went as it did. The simulator records stale_address whenever probes went to an old address before the WAL
/// was gone. That is the cause only if the trial goes another way without the new address, so it is simulated again.
/// </summary>
/// <param name="Cause">The reason, which may differ from the recorded one.</param>
/// <param name="Words">The clause, to follow "because".</param>
internal sealed record DecidingCause(Cause Cause, string Words)
{
    private enum Way
    {
        CaughtUp,
        Rebuilt,
        NotRecovered,
    }

    internal static DecidingCause Of(ProtocolVersion version, in Scenario scenario, Cause recorded)
    {
        if (recorded != Cause.StaleAddress)
        {
            return Plain(recorded);
        }

        var parameters = scenario.Parameters;
        var unmoved = Array.ConvertAll(scenario.Timeline.ToArray(), AtSameAddress);
        Outcome RunUnmoved(ScenarioParameters settings) => Simulation.Run(version.Base, new Scenario(in settings, unmoved));

        var way = WayOf(Simulation.Run(version.Base, in scenario));
        var atSameAddress = RunUnmoved(parameters);
        if (WayOf(atSameAddress) != way)
        {
            return Plain(recorded);
        }

        // The backlog fitted the retention when the replica came back, so the time limit is the usual reason why the WAL is gone.
        var withoutTimeLimit = parameters with { RetentionTimeS = double.PositiveInfinity };
        if (atSameAddress.Reason == Cause.NotRetained && RunUnmoved(withoutTimeLimit).Reason != Cause.NotRetained)
        {
            var limit = NumberText.Duration(parameters.RetentionTimeS);
            return new(Cause.NotRetained, $"the WAL was dropped after {limit} ({VolumeParameters.RetentionTime.Key})");
        }

        return Plain(atSameAddress.Reason);
    }

    private static DecidingCause Plain(Cause cause) => new(cause, CauseWords.Of(cause));

    private static Fault AtSameAddress(Fault fault) =>
        fault.Kind == FaultKind.RestartNewAddress ? fault with { Kind = FaultKind.RestartSameAddress } : fault;

    private static Way WayOf(in Outcome outcome) => outcome switch
    {
        { Reason: Cause.Recovered } => Way.CaughtUp,
        { RecoveryS: double.NaN } => Way.NotRecovered,
        _ => Way.Rebuilt,
    };
}
