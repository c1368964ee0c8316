namespace WalSweep.Analysis.Checking;

/// <summary>A cluster on which sequences are tried: a scenario without faults, and its number from 1.</summary>
internal sealed record CheckCluster(int Number, Example Scenario)
{
    /// <summary>The draws from here on stand for the scenarios of the config's sweep.</summary>
    public const long FirstDrawOfSweep = 1L << 41;

    /// <summary>Which random cluster it is; null for one of the five. A random cluster gets its number when it is reported.</summary>
    public long? Draw { get; init; }

    /// <summary>The number of the sweep's scenario that has this cluster; null if the search made it.</summary>
    public long? SweepScenario => Draw >= FirstDrawOfSweep ? Draw - FirstDrawOfSweep : null;

    public ScenarioParameters ParametersOf(ProtocolVersion version, Durability durability) =>
        (Scenario with { Durability = durability }).Resolve(version);
}
