using static WalSweep.Sweep.Space.WeatherParameters;

namespace WalSweep.Sweep.Space;

/// <summary>Knows which keys describe a fault that a config has switched off, such as burst_factor without burst_probability.</summary>
internal static class FaultSwitches
{
    /// <summary>The first that applies to a key is the cause to name.</summary>
    private static readonly Switch[] _switches =
    [
        new(Outages, 0, Outage, OutageGap, RestartProbability, OutageDiskLossProbability, CorrelatedProbability, CorrelatedDelay),
        new(Outages, 1, OutageGap),
        new(RestartProbability, 0, AddressChangeProbability),
        new(CorrelatedProbability, 0, CorrelatedDelay),
        new(BurstProbability, 0, BurstFactor, BurstDelay, BurstDuration),
        new(SpikeProbability, 0, SpikeLatency, SpikeDelay, SpikeDuration),
        new(ControlOutageProbability, 0, ControlOutage, RecoveryParameters.LeaseRenewal),
        new(PrimaryLosses, 0, PrimaryLossDelay, PrimaryLoss, PrimaryLossGap),
        new(PrimaryLosses, 0, IsolationProbability, PartitionProbability, DiskLossProbability),
        new(PrimaryLosses, 0, RecoveryParameters.LeaseTimeout, RecoveryParameters.StaleClientShare),
        new(PrimaryLosses, 1, PrimaryLossGap),
        new(IsolationProbability, 0, PartitionProbability),
        new(IsolationProbability, 1, DiskLossProbability),
        new(PayloadLossProbability, 0, PayloadLossDelay),
        new(VolumeParameters.ExtentFraction, 0, PayloadLossProbability, PayloadLossDelay),
        new(BaseNewerProbability, 0, BaseNewerDelay, BaseNewer),
    ];

    /// <summary>Why a key does nothing, such as "weather.burst_probability is 0". Null if its fault can happen.</summary>
    public static string? WhyIdle(SpaceSpecs specs, ParameterDefinition key)
    {
        var isUsedByOthers = ParameterSpace.All.Any(other => specs[other] is RelativeSpec multiple && multiple.BaseParameter == key);
        var losesNode = specs.Support(PrimaryLosses).Max > 0 || specs.Support(OutageDiskLossProbability).Max > 0;
        var restartsAfterLoss = key == AddressChangeProbability && losesNode;
        var endsLeases = key == RecoveryParameters.LeaseTimeout && specs.LosesControlPlaneWith(LeaseRenewal.Required);
        var off = Array.Find(_switches, one => one.Keys.Contains(key) && specs.Support(one.Parameter) == (one.OffAt, one.OffAt));
        return off is null || isUsedByOthers || restartsAfterLoss || endsLeases ? null : $"{off.Parameter.Path} is {off.OffAt}";
    }

    /// <summary>A warning for each switch that leaves weather idle. Parameters get none, because the safety test still uses them.</summary>
    public static IEnumerable<RuleBreach> Warnings(SpaceSpecs specs)
    {
        bool IsSet(ParameterDefinition key) => specs[key] is not ConstantSpec given || given.Value != ((ConstantSpec)key.Default).Value;
        foreach (var idle in All.Where(IsSet).GroupBy(key => WhyIdle(specs, key)).Where(same => same.Key is not null))
        {
            var verb = idle.Count() == 1 ? "has" : "have";
            yield return new($"{string.Join(" and ", idle.Select(key => key.Key))} {verb} no effect, because {idle.Key}", [.. idle]);
        }
    }

    private sealed record Switch(ParameterDefinition Parameter, int OffAt, params ParameterDefinition[] Keys);
}
