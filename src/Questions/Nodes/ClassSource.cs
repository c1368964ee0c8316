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

    public bool HasAuto(AutoRule rule) => _volumes[0].AutoRules.Contains(rule);

    /// <summary>Draws the volume with a number. If a file lists the volumes, <paramref name="place"/> picks one of them.</summary>
    public VolumeScenario VolumeOf(long number, int place, VolumeGroup group, NodeWeather weather)
    {
        Span<Fault> unusedFaults = stackalloc Fault[ScenarioSource.TimelineCapacity];
        Span<double> unusedValues = stackalloc double[ParameterSpace.Slots];
        var source = _volumes[place % _volumes.Length];
        source.Draws.Draw(number, out var parameters, unusedFaults, unusedValues, out _);
        weather.Adapt(ref parameters, source.AutoRules);
        return new(in parameters, weather.FaultsOf(group.Role, parameters.WriteRatePerS), group)
        {
            Weather = weather.SummaryOf(group.Role),
            HasAutoHorizon = source.AutoRules.Contains(AutoRule.Horizon),
            ReservationRule = source.RuleOf(RecoveryParameters.ReservationTtl),
            RetentionRule = source.RuleOf(VolumeParameters.RetentionBytes),
        };
    }

    /// <summary>Consecutive scenarios of an even sampling would make all nodes alike, so the draws are random.</summary>
    private sealed class VolumeSource(SpaceSpecs specs, SweepConfig config)
    {
        public ScenarioSource Draws { get; } = new(specs, config.Durability, config.Seed, Sampler.Random);

        public AutoRule[] AutoRules { get; } = ScenarioSource.AutoRulesOf(specs);

        public AutoRule? RuleOf(ParameterDefinition limit) => (specs[limit] as AutoSpec)?.RuleOf(limit);
    }
}
