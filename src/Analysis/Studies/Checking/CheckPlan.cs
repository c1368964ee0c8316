namespace WalSweep.Analysis.Checking;

/// <summary>The budget of a <see cref="SafetyJudge"/>: how long its sequences are, and how many random ones it tries.</summary>
internal sealed record CheckPlan(IReadOnlyList<ProtocolVersion> Versions, IReadOnlyList<Durability> Modes, ClusterSpace ClusterSpace)
{
    public const int DefaultFaults = 4, DefaultLostDisks = 1;

    public const string DefaultConfig = """{ "name": "check", "count": 1 }""";

    /// <summary>Where a usual trial takes more events than these, a report has time for fewer steps.</summary>
    private const int _eventsForThreeSteps = 1_000, _eventsForTwoSteps = 4_000;

    /// <summary>Beyond these, a report's random sequences are fewer in proportion.</summary>
    private const int _eventsForAllRandom = 50;

    /// <summary>A loss with a dead disk is rare and needs many tries. Setbacks aim at their flaw, so fewer are enough.</summary>
    private const int _lostDiskSequencesPerRandom = 8, _mostSetbackSequences = 1024;

    private const StepKinds _kindsOfRandomOnly = StepKinds.Burst | StepKinds.Slow | StepKinds.Payload;

    public IReadOnlyList<CheckCluster> Clusters { get; init; } = ClusterSpace.Fitted;

    public int Faults { get; init; } = DefaultFaults;

    /// <summary>The random sequences for each version and mode. If null, their number follows the size of the exhaustive search.</summary>
    public long? Random { get; init; }

    /// <summary>The config whose first scenarios are tried too. It is null for a caller that samples them itself.</summary>
    public SweepConfig? Sweep { get; init; }

    /// <summary>Scenarios that lose more disks are left out. The default of <see cref="LostDisks"/> must not hide any.</summary>
    public int LostDisksInSweep { get; init; } = int.MaxValue;

    /// <summary>The most sequences of <see cref="LostDiskPlan"/>. It bounds their time for a version that loses nothing.</summary>
    public long MostLostDiskSequences { get; init; } = 16_384;

    /// <summary>Longer sequences hit only the primary and the control plane.</summary>
    public int FaultsOnAnyNode { get; init; } = SequenceSpace.MostSteps;

    public int LostDisks { get; init; } = DefaultLostDisks;

    public StepKinds Kinds { get; init; } = StepKinds.All;

    /// <summary>A set of promises. If it has any, a version's search ends once one is broken.</summary>
    public int EndsAt { get; init; }

    /// <summary>Whether a version's search ends once it has lost a write with every disk intact.</summary>
    public bool EndsAtLossWithIntactDisks { get; init; }

    /// <summary>Undecided trials are slow, and a search that has one can no longer show that a promise holds.</summary>
    public bool EndsIfUndecided { get; init; }

    public SequenceShape Shape { get; private init; }

    /// <summary>The kinds of fault that can occur.</summary>
    public StepKinds TriedKinds
    {
        get
        {
            var kinds = Kinds;
            if (LostDisks == 0)
            {
                kinds &= ~StepKinds.Disk;
            }

            if (!ClusterSpace.HasPayloadsOutsideWal)
            {
                kinds &= ~StepKinds.Payload;
            }

            if (Random == 0)
            {
                kinds &= ~_kindsOfRandomOnly;
            }

            return kinds;
        }
    }

    /// <summary>Whether the search goes on for a promise until it has an example that loses no disk.</summary>
    public bool WantsExamplesWithoutLostDisk { get; init; }

    /// <summary>
    /// The default budget. Without versions, it checks the config's. One that lists none gets V2 recommended too, as its report does.
    /// </summary>
    public static CheckPlan Of(SweepConfig config, IReadOnlyList<ProtocolVersion>? versions = null)
    {
        var listsNone = config.Protocols == ProtocolVersion.Generations;
        versions ??= listsNone
            ? [.. config.Protocols, ProtocolVersion.V2Recommended]
            : [.. config.Protocols.OrderBy(ProtocolList.ReadingPlaceOf)];
        return new(versions, config.Durability.Modes, new ClusterSpace(config, versions));
    }

    /// <summary>What a report can afford: every sequence of two steps, those of three that spare replicas, and a few random ones.</summary>
    public static CheckPlan OfReport(SweepConfig config, IReadOnlyList<ProtocolVersion> versions, Durability mode)
    {
        var plan = new CheckPlan(versions, [mode], new ClusterSpace(config, versions, isAsLocked: true));
        var spaces = versions.SelectMany(version => plan.Clusters.Select(cluster => plan.SpaceOf(version, mode, cluster)));
        var events = spaces.Average(CountEventsOfUsualTrial);
        var randomShare = Math.Min(1, _eventsForAllRandom / events);
        return plan with
        {
            Faults = events switch
            {
                <= _eventsForThreeSteps => 3,
                <= _eventsForTwoSteps => 2,
                _ => 1,
            },
            FaultsOnAnyNode = 2,
            Random = (long)(RandomSearch.FewestByDefault(plan) * randomShare),
            WantsExamplesWithoutLostDisk = true,
        };
    }

    /// <summary>
    /// Random sequences in which replicas fall behind, and then the primary loses its disk. Among all faults, V2's loss shows only once
    /// in tens of thousands. Null if this plan rules such sequences out.
    /// </summary>
    public CheckPlan? LostDiskPlan()
    {
        var kinds = TriedKinds & (StepKinds.Link | StepKinds.Slow);
        var count = Math.Min(_lostDiskSequencesPerRandom * (Random ?? MostLostDiskSequences), MostLostDiskSequences);
        if (count == 0 || kinds == 0 || !TriedKinds.HasFlag(StepKinds.Disk))
        {
            return null;
        }

        return this with
        {
            Random = count,
            Kinds = kinds,
            Shape = SequenceShape.EndsWithLostDisk,
            EndsAt = Promises.Only(Promise.Lost),
            WantsExamplesWithoutLostDisk = false,
        };
    }

    /// <summary>Random sequences of <see cref="Setbacks"/>. Null if this plan rules them out.</summary>
    public CheckPlan? SetbackPlan()
    {
        var allowsOutages = (Kinds & (StepKinds.Link | StepKinds.Crash)) != 0;
        if (Random == 0 || !allowsOutages)
        {
            return null;
        }

        var count = Math.Min(Random ?? _mostSetbackSequences, _mostSetbackSequences);
        return this with { Random = count, Shape = SequenceShape.Setbacks };
    }

    public SequenceSpace SpaceOf(ProtocolVersion version, Durability mode, CheckCluster cluster, int length = 1) =>
        new(version.Base, cluster.ParametersOf(version, mode), Kinds, LostDisks) { SparesReplicas = length > FaultsOnAnyNode };

    /// <summary>Simulates a trial in which the primary loses its disk.</summary>
    private static double CountEventsOfUsualTrial(SequenceSpace space)
    {
        var timeline = space.TimelineOf([new(space.StartS, FaultKind.DiskLoss, 0)]);
        return Simulation.Run(space.Version, new Scenario(in space.Parameters, timeline)).Events;
    }
}
