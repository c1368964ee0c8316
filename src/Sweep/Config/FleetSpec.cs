using WalSweep.Readers.Files;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.WeatherParameters;

namespace WalSweep.Sweep.Config;

/// <summary>What a node is to a volume when an incident hits it.</summary>
internal enum FleetRole
{
    Replica,
    Primary,
}

/// <summary>Volumes that are alike. Only the parameters of <paramref name="Config"/> count, and not its weather.</summary>
internal sealed record VolumeClass(string Name, long Volumes, SweepConfig Config);

/// <summary>Something that hits each node <paramref name="PerYear"/> times a year. It has a spec for every key of the weather.</summary>
internal sealed record Incident(string Name, double PerYear, Dictionary<ParameterDefinition, ParameterSpec> Weather)
{
    /// <summary>Whether it takes one node at a time, and waits until that node is whole.</summary>
    public bool IsRolling { get; init; }
}

/// <summary>One incident on one role of one class, as a sweep. The whole class has it <paramref name="PerYear"/> times a year.</summary>
internal sealed record FleetExperiment(VolumeClass Class, Incident Incident, FleetRole Role, SweepConfig Config, double PerYear)
{
    /// <summary>The node that it hits, in words.</summary>
    public string Node => Role == FleetRole.Primary ? "the primary" : "a replica";
}

/// <summary>A config with a "fleet" block.</summary>
internal sealed record FleetSpec(List<VolumeClass> Classes, List<Incident> Incidents)
{
    public const string Key = "fleet", ClassesKey = "classes", IncidentsKey = "incidents", VolumesKey = "volumes", PerYearKey = "per_year";
    public const string RollingKey = "rolling", OnlyOption = "--only";
    public const int LeastScenarios = 4_096, MostScenarios = 100_000_000, MostPairs = 1_000;
    public const int MostVolumes = 1_000_000_000;
    public const double LeastPerYear = 1e-6, MostPerYear = 1e6;

    /// <summary>The keys of a node loss. A fleet derives them from the outage.</summary>
    public static readonly ParameterDefinition[] KeysOfLoss =
        [PrimaryLosses, PrimaryLossDelay, PrimaryLoss, PrimaryLossGap, IsolationProbability, PartitionProbability, DiskLossProbability];

    /// <summary>An experiment's weight, or its primary's faults, follow from these.</summary>
    private static readonly ParameterDefinition[] _constants = [VolumeParameters.Replicas, CorrelatedProbability, .. PrimaryOutage.Chances];

    public static IReadOnlyList<string> RoleNames { get; } = [.. Enum.GetValues<FleetRole>().Select(role => Spelling.Of(role))];

    /// <summary>The classes on the nodes. Those that <see cref="Only"/> has left out still use the links.</summary>
    public List<VolumeClass> AllClasses { get; } = Classes;

    public VolumeOrder Order { get; init; }

    /// <summary>The config's <c>count</c>; null if it has none.</summary>
    public long? GivenCount { get; init; }

    public List<FleetRole> Roles { get; private init; } = [.. Enum.GetValues<FleetRole>()];

    /// <summary>The classes, incidents and roles that <see cref="Only"/> has left out.</summary>
    public List<string> LeftOut { get; private init; } = [];

    public IReadOnlyList<ConfigError> Warnings { get; init; } = [];

    /// <summary>For what all classes share: the name, the title and the count.</summary>
    public SweepConfig Common => Classes[0].Config;

    private List<string> Names =>
        [.. Classes.Select(one => one.Name), .. Incidents.Select(one => one.Name), .. Roles.Select(role => Spelling.Of(role))];

    /// <summary>Why a fleet cannot have this value; null if it can.</summary>
    public static string? WhyNot(ParameterDefinition key, ParameterSpec spec) => key switch
    {
        _ when key == DiskLossProbability => $"to compare it, write {OutageDiskLossProbability.Key}",
        _ when KeysOfLoss.Contains(key) =>
            $"an incident hits the primary like any other node, so give only its {Outage.Key} and {RestartProbability.Key}",
        _ when key == Outages && spec is not ConstantSpec { Value: 1 } => $"an incident is one outage; {PerYearKey} says how often",
        _ when _constants.Contains(key) && spec is not ConstantSpec =>
            $"a fleet needs a single number here; give each value its own {(key == VolumeParameters.Replicas ? "class" : "incident")}",
        _ => null,
    };

    /// <summary>Keeps the named classes, incidents and roles. If none of a kind is named, all of that kind stay.</summary>
    /// <exception cref="ConfigException">A name is unknown.</exception>
    public FleetSpec Only(IReadOnlyList<string> names)
    {
        if (names.Except(Names).FirstOrDefault() is { } unknown)
        {
            var message = $"no class, incident or role is called {QuotedText.Of(unknown)}{NearestKey.Hint(unknown, Names)}";
            throw new ConfigException([new(new(OnlyOption), "", message)]);
        }

        List<T> Keep<T>(List<T> all, Func<T, string> nameOf) =>
            all.FindAll(one => names.Contains(nameOf(one))) is [_, ..] some ? some : all;
        var narrowed = this with
        {
            Classes = Keep(Classes, one => one.Name),
            Incidents = Keep(Incidents, one => one.Name),
            Roles = Keep(Roles, role => Spelling.Of(role)),
        };
        return narrowed with { LeftOut = [.. Names.Except(narrowed.Names)] };
    }

    /// <summary>A class's config when an incident hits one of its replicas. The values also overrule the incident's weather.</summary>
    public static SweepConfig OnReplica(SweepConfig config, Incident incident, IEnumerable<Change> values)
    {
        var changed = Change.SetAll(config.With(config.Specs.With(incident.Weather), config.Durability), values);
        return changed.With(NodeParameters.WithRatesOfLink(changed.Specs), changed.Durability);
    }

    /// <summary>A class's experiments, with a config in place of its own.</summary>
    /// <exception cref="ConfigException">An incident cannot run with these values.</exception>
    public List<FleetExperiment> ExperimentsOf(VolumeClass volumes, SweepConfig config, IReadOnlyList<Change> values)
    {
        List<FleetExperiment> experiments = [];
        foreach (var incident in Incidents)
        {
            var onReplica = OnReplica(config, incident, values);
            RequireValid(onReplica, incident, volumes, values);
            foreach (var role in Roles)
            {
                var isPrimary = role == FleetRole.Primary;
                var sweep = isPrimary ? onReplica.With(PrimaryOutage.Of(onReplica.Specs), onReplica.Durability) : onReplica;
                var perYear = volumes.Volumes * incident.PerYear * (isPrimary ? 1 : CasesAmongReplicas(onReplica.Specs));
                experiments.Add(new(volumes, incident, role, sweep, perYear));
            }
        }

        return experiments;
    }

    /// <summary>Why the fleet cannot run, at the option that gave the values, or else at its block.</summary>
    public static ConfigException Refusal(string what, IReadOnlyList<Change> values, string reason)
    {
        var condition = values.Count > 0 ? $" with {Change.Describe(values)}" : "";
        return new([new(new(values.Count > 0 ? CompareTerm.Option : Key), "", $"cannot run {what}{condition}. {reason}")]);
    }

    /// <summary>The cases that it takes to hit each replica once. One that takes all replicas down counts for each of them.</summary>
    private static double CasesAmongReplicas(SpaceSpecs specs)
    {
        var replicas = specs.Support(VolumeParameters.Replicas).Max;
        var hitInOneCase = 1 + ((replicas - 1) * specs.Support(CorrelatedProbability).Max);
        return replicas / hitInOneCase;
    }

    private static void RequireValid(SweepConfig sweep, Incident incident, VolumeClass volumes, IReadOnlyList<Change> values)
    {
        var breaches = sweep.Protocols.Select(sweep.Specs.For).Distinct().SelectMany(specs => SpaceRules.Check(specs));
        if ((WhyNotCorrelated(sweep.Specs, incident) ?? breaches.FirstOrDefault()) is { } breach)
        {
            throw Refusal($"{incident.Name} on {volumes.Name}", values, $"{breach.Concerned[0].Key}: {breach.Message}");
        }
    }

    private static RuleBreach? WhyNotCorrelated(SpaceSpecs specs, Incident incident)
    {
        if (specs.Support(CorrelatedProbability).Max == 0)
        {
            return null;
        }

        // Only one replica loses its disk, so the weight of a case that hits all would be wrong.
        if (specs.Support(OutageDiskLossProbability).Max > 0)
        {
            return new("a disk dies on one node at a time, so give it an incident of its own", CorrelatedProbability);
        }

        return incident.IsRolling ? new("a rolling incident takes one node at a time", CorrelatedProbability) : null;
    }
}
