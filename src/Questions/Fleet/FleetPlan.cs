using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Fleet;

/// <summary>A fleet with some values set: what to simulate for one year.</summary>
/// <param name="Fleet">Its classes, incidents and nodes.</param>
/// <param name="Values">For each of its classes, the values that were compared or that a goal found.</param>
internal sealed record FleetPlan(FleetSpec Fleet, IReadOnlyList<Change[]> Values)
{
    /// <summary>Beyond this share of the year, incidents would overlap too often to be added up.</summary>
    private const double _mostShareAway = 0.1;

    private const int _scenariosForMeanOutage = 1_024;

    /// <summary>
    /// The values of the weather and of the node, which concern the classes that are left out too. All classes have the same.
    /// </summary>
    private List<Change> Shared => [.. Values[0].Where(value => value is SettingChange { Setting.Section: ParameterSection.Weather })];

    /// <summary>Classes that have no experiments, but whose configs and values differ from those of the fleet's file.</summary>
    private List<(VolumeClass Class, Change[] Values)> Others { get; init; } = [];

    /// <summary>The fleet as configured.</summary>
    public static FleetPlan Of(FleetSpec fleet) => ForAll(fleet, values: []);

    /// <summary>The fleet with the same values in every class.</summary>
    public static FleetPlan ForAll(FleetSpec fleet, Change[] values) => new(fleet, fleet.Classes.ConvertAll(_ => values));

    /// <exception cref="ConfigException">An incident cannot run with these values.</exception>
    public List<(FleetExperiment Experiment, Change[] Values)> Experiments() =>
    [
        .. from pair in Fleet.Classes.Zip(Values)
           from experiment in Fleet.ExperimentsOf(pair.First, pair.First.Config, pair.Second)
           select (experiment, pair.Second),
    ];

    /// <summary>The same with only one class's experiments. The other classes stay on the nodes, with their values.</summary>
    public FleetPlan Narrowed(int index, Change[] values) =>
        new(Fleet with { Classes = [Fleet.Classes[index]] }, [values]) { Others = [.. Fleet.Classes.Zip(Values)] };

    /// <summary>All classes on a node that an incident hits, in the order of <see cref="FleetSpec.AllClasses"/>.</summary>
    public List<NodeClass> NodeAfter(Incident incident) =>
    [
        .. from given in Fleet.AllClasses
           let own = PlannedFormOf(given)
           select NodeClass.Spread(given.Volumes, FleetSpec.OnReplica(own.Class.Config, incident, [.. own.Values, .. Shared])),
    ];

    /// <summary>Why the copies cannot be placed on the nodes; null if they can.</summary>
    public string? WhyNotPlaced()
    {
        var classes = NodeAfter(Fleet.Incidents[0]);
        var nodes = (long)NodeParameters.ValueIn(classes[0].Config.Specs, NodeParameters.Nodes);
        var copies = (long)classes.Max(one => one.Config.Specs.Support(VolumeParameters.Replicas).Max) + 1;
        var onNode = NodeClass.MostVolumes(classes);
        if (nodes < copies)
        {
            return $"A volume has {NumberText.Count(copies)} copies, and each needs a node of its own. The fleet has only "
                + $"{NumberText.Counted(nodes, "node")}.";
        }

        return onNode <= NodeParameters.MostVolumes ? null
            : $"A node would have {NumberText.Count(onNode)} volumes, and the limit is {NumberText.Count(NodeParameters.MostVolumes)}.";
    }

    /// <summary>A search for the link may start from one that is too small, so it turns <paramref name="checksLink"/> off.</summary>
    /// <exception cref="ConfigException">No fleet could have such a year.</exception>
    public void RequirePossible(bool checksLink = true)
    {
        // Planning the experiments checks each of them.
        _ = Experiments();
        string? WhyOverloaded() => new NodeSource(NodeAfter(Fleet.Incidents[0]), Fleet.Common.Protocols[0]).WhyOverloaded();
        if ((WhyNotPlaced() ?? WhyTooOftenAway() ?? (checksLink ? WhyOverloaded() : null)) is { } reason)
        {
            throw FleetSpec.Refusal("this fleet", Values[0], reason);
        }
    }

    private (VolumeClass Class, Change[] Values) PlannedFormOf(VolumeClass given)
    {
        var index = Fleet.Classes.FindIndex(one => one.Name == given.Name);
        if (index >= 0)
        {
            return (Fleet.Classes[index], Values[index]);
        }

        return Others.FirstOrDefault(other => other.Class.Name == given.Name, defaultValue: (given, []));
    }

    private string? WhyTooOftenAway()
    {
        var awayS = Fleet.Incidents.Sum(incident => incident.PerYear * MeanOutageS(incident));
        return awayS <= _mostShareAway * Units.Year ? null
            : $"Each node would be away for {NumberText.RoughDuration(awayS)} a year. Beyond a tenth of the year, its incidents overlap "
                + $"too often to be added up. Check each incident's {FleetSpec.PerYearKey}, which counts for one node, and its outage.";
    }

    private double MeanOutageS(Incident incident)
    {
        var drawn = new ScenarioBuffer(FleetSpec.OnReplica(Fleet.Common, incident, Values[0]).CreateSource());
        return Enumerable.Range(0, _scenariosForMeanOutage).Average(scenario => drawn.Draw(scenario).Weather.FirstOutageS);
    }
}
