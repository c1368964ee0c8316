namespace WalSweep.Questions.Nodes;

/// <summary>Draws the volumes of one class for a <see cref="NodeSource"/>, and gives them all the node's weather.</summary>
internal sealed class ClassSource
{
    private readonly ScenarioSource _weather;

    /// <summary>One for each volume of a list, or else one for all.</summary>
    private readonly VolumeSource[] _volumes;

    public ClassSource(NodeClass volumes, ProtocolVersion version)
    {
        var config = volumes.Config;
        SpaceSpecs Own(SpaceSpecs specs) => NodeParameters.WithRatesOfLink(specs).For(version);
        _weather = config.SourceOf(Own(config.Specs));
        _volumes = [.. (volumes.Listed ?? [config.Specs]).Select(specs => new VolumeSource(Own(specs), config))];
    }

    public NodeWeather WeatherOf(long scenario) => new(_weather, scenario);

    /// <summary>A volume's draws depend on its place among the node's, so adding volumes leaves the earlier ones as they are.</summary>
    public void AddVolumes(List<VolumeScenario> volumes, int count, VolumeGroup group, NodeWeather weather, long firstNumber)
    {
        Span<Fault> unusedFaults = stackalloc Fault[ScenarioSource.TimelineCapacity];
        Span<double> unusedValues = stackalloc double[ParameterSpace.Slots];
        for (var index = 0; index < count; index++)
        {
            var source = _volumes[index % _volumes.Length];
            source.Draws.Draw(firstNumber + volumes.Count, out var parameters, unusedFaults, unusedValues, out _);
            weather.Adapt(ref parameters, source.AutoRules);
            volumes.Add(new(in parameters, weather.FaultsOf(group.Role, parameters.WriteRatePerS), group)
            {
                Weather = weather.SummaryOf(group.Role),
                HasAutoHorizon = source.AutoRules.Contains(AutoRule.Horizon),
                HasAutoReservation = source.AutoRules.Contains(AutoRule.ReservationTtl),
            });
        }
    }

    /// <summary>Consecutive scenarios of an even sampling would make all nodes alike, so the draws are random.</summary>
    private sealed class VolumeSource(SpaceSpecs specs, SweepConfig config)
    {
        public ScenarioSource Draws { get; } = new(specs, config.Durability, config.Seed, Sampler.Random);

        public AutoRule[] AutoRules { get; } = ScenarioSource.AutoRulesOf(specs);
    }
}
