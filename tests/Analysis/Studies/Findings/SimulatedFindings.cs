namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The first scenarios of a sweep, simulated here one by one: the trials themselves, and what a report finds in them.</summary>
internal sealed class SimulatedFindings
{
    public SimulatedFindings(SweepConfig config, int scenarios)
    {
        var (tally, source, state) = (new SweepTally(config), config.CreateSource(), default(TrialState));
        var sources = config.Protocols.Select(config.CreateSource).ToList();
        var (timeline, varied) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount]);
        var outcomes = new Outcome[sources.Count];
        for (var index = 0; index < scenarios; index++)
        {
            source.Draw(index, out _, timeline, varied, out var weather);
            List<double> ownValues = [];
            foreach (var (protocolIndex, protocol) in config.Protocols.Index())
            {
                var faults = sources[protocolIndex].Draw(index, out var parameters, timeline, new double[ParameterSpace.Slots], out _);
                foreach (var own in config.OwnParameters)
                {
                    ownValues.Add(own.Field!.Value.Get(ref parameters));
                }

                outcomes[protocolIndex] = Simulation.Run(protocol.Base, new Scenario(in parameters, timeline.AsSpan(0, faults)), ref state);
                Trials.Add((parameters.Durability, protocol, outcomes[protocolIndex]));
            }

            tally.Add(new(varied, new[] { weather }, outcomes) { OwnValues = ownValues.ToArray() });
        }

        var counts = SweepTally.CountsOf(config);
        counts.AddSaved(tally.Save());
        var hasFailover = config.Specs.Support(WeatherParameters.PrimaryLosses).Max > 0;
        Findings = In(counts, config, scenarios, hasFailover);
    }

    public List<(Durability Mode, ProtocolVersion Version, Outcome Outcome)> Trials { get; } = [];

    /// <summary>Only the counts. See <see cref="Studied"/>.</summary>
    public SweepFindings Findings { get; }

    /// <summary>What a report finds in counts that a test has made up.</summary>
    public static SweepFindings In(SweepAccumulator counts, SweepConfig config, long scenarios, bool hasFailover) =>
        new SweepFindings(config, scenarios, counts.Summarize(config.Protocols, hasFailover), counts, Studied.Lab).CountsOnly();
}
