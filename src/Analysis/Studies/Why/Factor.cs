namespace WalSweep.Analysis.Why;

/// <summary>Something that a config draws: a parameter, or whether a kind of fault occurs.</summary>
/// <param name="Name">The display name.</param>
/// <param name="Purposes">The random streams that it uses.</param>
internal sealed record Factor(string Name, params int[] Purposes)
{
    /// <summary>All that vary in a config, or in one of these variants.</summary>
    public static List<Factor> Of(SweepConfig config, params IEnumerable<ProtocolVersion> versions)
    {
        SpaceSpecs[] specs = [.. versions.Select(config.Specs.For).DefaultIfEmpty(config.Specs)];
        bool IsOpen(ParameterDefinition chance) => config.Specs.Support(chance) is ( < 1, > 0);
        (ParameterDefinition Chance, Factor Factor)[] weather =
        [
            (WeatherParameters.RestartProbability, new("restart or link failure", DrawPurposes.Restart)),
            (WeatherParameters.AddressChangeProbability, new("a new address", DrawPurposes.AddressChange, DrawPurposes.LossAddressChange)),
            (WeatherParameters.OutageDiskLossProbability, new("a replica's lost disk", DrawPurposes.OutageDiskLoss)),
            (WeatherParameters.CorrelatedProbability, new("all replicas fail", DrawPurposes.Correlated)),
            (WeatherParameters.BurstProbability, new("a burst", DrawPurposes.Burst)),
            (WeatherParameters.SpikeProbability, new("a latency spike", DrawPurposes.Spike)),
            (WeatherParameters.ControlOutageProbability, new("a control-plane outage", DrawPurposes.ControlOutage)),
            (WeatherParameters.IsolationProbability, new("isolation or crash", DrawPurposes.Isolation)),
            (WeatherParameters.PartitionProbability, new("a partition", DrawPurposes.Partition)),
            (WeatherParameters.DiskLossProbability, new("a lost disk", DrawPurposes.DiskLoss)),
            (WeatherParameters.PayloadLossProbability, new("lost payloads", DrawPurposes.PayloadLoss)),
            (WeatherParameters.BaseNewerProbability, new("a newer base", DrawPurposes.BaseNewer)),
        ];
        var hasLaterLosses = config.Specs.Support(WeatherParameters.PrimaryLosses).Max > 1;
        return
        [
            .. ParameterSpace.All.Where(parameter => specs.Any(own => own[parameter] is DrawnSpec or RelativeSpec { Ratio: DrawnSpec }))
                .Select(parameter => new Factor(parameter.Key, parameter.Purpose)),
            .. weather.Where(one => IsOpen(one.Chance)).Select(one => one.Factor),
            .. config.Durability.IsDrawn ? [new Factor(DurabilitySpec.Column, DrawPurposes.Durability)] : Array.Empty<Factor>(),
            .. hasLaterLosses ? [new Factor("which node is lost", DrawPurposes.LossNode)] : Array.Empty<Factor>(),
            new("phase of the control cycle", DrawPurposes.ControlPhase),
        ];
    }
}
