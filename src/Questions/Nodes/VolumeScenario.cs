namespace WalSweep.Questions.Nodes;

/// <summary>The volumes of one class that have one role on a node.</summary>
internal readonly record struct VolumeGroup(int Class, FleetRole Role);

/// <summary>A volume on a node. It is the scenario that a sweep would simulate, if the volume had the node to itself.</summary>
internal sealed class VolumeScenario(in ScenarioParameters parameters, Fault[] faults, VolumeGroup group = default)
{
    private readonly ScenarioParameters _parameters = parameters;

    public ref readonly ScenarioParameters Parameters => ref _parameters;

    public VolumeGroup Group => group;

    /// <summary>The node's number among the volume's copies.</summary>
    public int Node => group.Role == FleetRole.Primary ? 0 : 1;

    public WeatherSummary Weather { get; init; }

    /// <summary>Whether its horizon is "auto", and so grows with the work of the whole node.</summary>
    public bool HasAutoHorizon { get; init; }

    /// <summary>Null unless its reservation_ttl follows the time of a copy, which is longer on a crowded link.</summary>
    public AutoRule? ReservationRule { get; init; }

    /// <summary>Null unless its retention follows the break-even gap, which a crowded link moves.</summary>
    public AutoRule? RetentionRule { get; init; }

    public double WritesBytesPerS => _parameters.WriteRatePerS * _parameters.EntryBytes;

    /// <summary>The higher of its rates for a replay and for a copy.</summary>
    public double FastestBytesPerS => Math.Max(_parameters.CatchupRatePerS * _parameters.EntryBytes, _parameters.RebuildRateBytesPerS);

    public static bool EndsOutage(in Fault fault) =>
        fault.Kind is FaultKind.LinkUp or FaultKind.IsolationEnd or FaultKind.RestartSameAddress or FaultKind.RestartNewAddress;

    /// <summary>
    /// Its faults if its outage lasts until its turn. With +∞, the outage never ends. Replicas that have the same outage on other nodes
    /// wait as long.
    /// </summary>
    public Fault[] TimelineWith(double turnS) =>
        TimelineWith(faults, Array.Find(faults, fault => fault.Node == Node && EndsOutage(in fault)).TimeS, turnS);

    /// <summary>The same for any faults whose outage ends at <paramref name="backS"/>.</summary>
    public static Fault[] TimelineWith(Fault[] faults, double backS, double turnS)
    {
        if (backS == turnS)
        {
            return faults;
        }

        var moved = faults.Select(fault => EndsOutage(in fault) ? fault with { TimeS = turnS + (fault.TimeS - backS) } : fault);
        return [.. moved.Where(fault => double.IsFinite(fault.TimeS)).OrderBy(fault => fault.TimeS)];
    }

    /// <summary>Its trial as a sweep has it. The difference from that is what the node adds.</summary>
    public TrialRecord SimulateBaseline(ProtocolVersion version, ref TrialState state)
    {
        Simulate(version, in _parameters, faults, ref state);
        return new(in state, Weather, faults);
    }

    public static void Simulate(ProtocolVersion version, in ScenarioParameters parameters, Fault[] timeline, ref TrialState state)
    {
        var scenario = new Scenario(in parameters, timeline);
        version.Run(in scenario, Scopes.ForOutcomeOf(in scenario), ref state);
    }
}
