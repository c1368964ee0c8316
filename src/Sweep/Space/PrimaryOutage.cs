using static WalSweep.Sweep.Space.WeatherParameters;

namespace WalSweep.Sweep.Space;

/// <summary>Moves a replica's one outage to the primary.</summary>
internal static class PrimaryOutage
{
    /// <summary>These must be constants, because the chances of the primary's faults are computed from them.</summary>
    public static IReadOnlyList<ParameterDefinition> Chances { get; } = [RestartProbability, OutageDiskLossProbability];

    /// <summary>
    /// The primary is lost for the length of the outage. That is a crash if the replica would restart, and otherwise a partition. All
    /// other faults stay as they are.
    /// </summary>
    public static SpaceSpecs Of(SpaceSpecs specs)
    {
        var diskLoss = specs.Support(OutageDiskLossProbability).Max;
        var partition = (1 - diskLoss) * (1 - specs.Support(RestartProbability).Max);
        ParameterDefinition[] ofReplicas = [.. Chances, CorrelatedProbability, CorrelatedDelay, OutageGap];
        return specs.With(new Dictionary<ParameterDefinition, ParameterSpec>(ofReplicas.ToDictionary(key => key, key => key.Default))
        {
            [Outages] = new ConstantSpec(0),
            [PrimaryLosses] = new ConstantSpec(1),
            [PrimaryLossDelay] = new ConstantSpec(0),

            // As a multiple, it gets the outage's evenly spread draws.
            [PrimaryLoss] = new RelativeSpec(Outage, new ConstantSpec(1)),
            [IsolationProbability] = new ConstantSpec(partition),
            [PartitionProbability] = new ConstantSpec(partition > 0 ? 1 : 0),
            [DiskLossProbability] = new ConstantSpec(diskLoss > 0 ? diskLoss / Math.Max(diskLoss, 1 - partition) : 0),
        });
    }
}
