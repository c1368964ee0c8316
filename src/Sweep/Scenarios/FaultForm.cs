using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Scenarios;

/// <summary>
/// The file syntax of a fault, or of an initial state (to the engine, a fault at time 0). The reader, schema and reference derive from
/// these lists, so a new fault needs one line. <paramref name="Value"/> is null if it takes no number.
/// </summary>
internal sealed record FaultForm(FaultKind Kind, string Meaning, ParameterDefinition? Value = null)
{
    // Declared first, because the lists below use them.
    private static readonly ParameterDefinition _writeRate =
        new(purpose: 0, "write_rate", UnitKind.EntryRate, 0, VolumeParameters.WriteRate.Max) { Meaning = "It may stop." };
    private static readonly ParameterDefinition _missed =
        new(purpose: 0, ScenarioKeys.Missed, UnitKind.Count, 0, 1e12) { Meaning = "How many entries it has missed." };

    /// <summary>The faults of a timeline.</summary>
    public static IReadOnlyList<FaultForm> All { get; } =
    [
        new(FaultKind.LinkDown,
            "The node's link to the other nodes and to the control plane breaks. What is in flight is lost. "
                + "Clients still reach a primary."),
        new(FaultKind.LinkUp, "The link works again."),
        new(FaultKind.Crash, "The node's process ends. Its disk stays."),
        new(FaultKind.DiskLoss, "The node's process ends, and its disk is lost. A restart brings it back empty."),
        new(FaultKind.RestartSameAddress, "The process starts again at its old address."),
        new(FaultKind.RestartNewAddress, "The process starts again at a new address."),
        new(FaultKind.SpikeStart, "Each message to or from the node takes longer by the value.", WeatherParameters.SpikeLatency),
        new(FaultKind.SpikeEnd, "The node's latency is normal again."),
        new(FaultKind.SlowStart,
            "The node is connected, but applies no more entries per second than the value. It falls behind if clients write more.",
            VolumeParameters.CatchupRate),
        new(FaultKind.SlowEnd, "The node applies entries at full speed again."),
        new(FaultKind.WriteRate, "Clients write at this rate from now on. Until then it is the parameter write_rate.", _writeRate),
        new(FaultKind.CatchupRate,
            "Replicas replay at this rate from now on: a throttle is set or lifted. Until then it is the parameter catchup_rate.",
            VolumeParameters.CatchupRate),
        new(
            FaultKind.RebuildRate,
            "Rebuilds copy at this rate from now on, including those under way. Until then it is the parameter rebuild_rate.",
            RecoveryParameters.RebuildRate),
        new(FaultKind.ControlPlaneDown, "The control plane stops: no cycles, registrations, orders or renewals of a required lease."),
        new(FaultKind.ControlPlaneUp, "The control plane works again."),
        new(FaultKind.IsolationStart, "The control plane and the node lose contact. Other nodes and clients still reach the node."),
        new(FaultKind.IsolationEnd, "The control plane and the node are in contact again."),
        new(FaultKind.PayloadLoss, "The payloads of entries up to the checkpoint are lost, unless they are reserved."),
        new(FaultKind.BaseNewerStart, "From now on the base of a rebuild is newer than the LSN it claims."),
        new(FaultKind.BaseNewerEnd, "The base of a rebuild matches its LSN again."),
    ];

    /// <summary>The states that a replica can start in.</summary>
    public static IReadOnlyList<FaultForm> Starts { get; } =
    [
        new(FaultKind.StartsLagging, "The replica is reachable, but lacks the last entries written before the trial.", _missed)
        {
            Name = Spelling.Of(ReplicaState.Lagging),
        },
        new(FaultKind.StartsNeedingRebuild, "The replica is reachable, but nothing on its disk is valid. It waits for a rebuild.")
        {
            Name = Spelling.Of(ReplicaState.NeedsRebuild),
        },
    ];

    public string Name { get; init; } = Spelling.Of(Kind);

    public bool NamesNode => new Fault(0, Kind).NamesNode;

    public bool IsStart => Kind is FaultKind.StartsLagging or FaultKind.StartsNeedingRebuild;

    public string NameKey => IsStart ? ScenarioKeys.State : ScenarioKeys.Fault;

    public string ValueKey => IsStart ? ScenarioKeys.Missed : ScenarioKeys.Value;

    /// <summary>The required keys, starting with the two that all entries share.</summary>
    public string[] Keys =>
    [
        .. IsStart ? [ScenarioKeys.Node, NameKey] : (string[])[ScenarioKeys.Time, NameKey],
        .. NamesNode && !IsStart ? (string[])[ScenarioKeys.Node] : [],
        .. Value is null ? [] : (string[])[ValueKey],
    ];
}
