using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Checking;

/// <summary>What a check tries for each version and mode: every sequence of up to so many steps, and then random ones.</summary>
internal sealed record CheckPlan(IReadOnlyList<ProtocolVersion> Versions, IReadOnlyList<Durability> Modes, ClusterSpace ClusterSpace)
{
    public const int DefaultFaults = 4, DefaultLostDisks = 1;

    /// <summary>The config of a check that is given none.</summary>
    public const string DefaultConfig = """{ "name": "check", "count": 1 }""";

    public IReadOnlyList<CheckCluster> Clusters { get; init; } = ClusterSpace.Fitted;

    public int Faults { get; init; } = DefaultFaults;

    /// <summary>The random sequences for each version and mode. If null, their number follows the size of the exhaustive search.</summary>
    public long? Random { get; init; }

    /// <summary>Longer sequences hit only the primary and the control plane.</summary>
    public int FaultsOnAnyNode { get; init; } = SequenceSpace.MostSteps;

    public int LostDisks { get; init; } = DefaultLostDisks;

    public StepKinds Kinds { get; init; } = StepKinds.All;

    /// <summary>A set of promises. If it has any, a version's search ends once one is broken.</summary>
    public int EndsAt { get; init; }

    /// <summary>Undecided trials are slow, and a search that has one can no longer show that a promise holds.</summary>
    public bool EndsIfUndecided { get; init; }

    /// <summary>Whether every random sequence gets one more step, in which the first primary loses its disk.</summary>
    public bool EndsWithLostDisk { get; init; }

    /// <summary>The kinds of fault that can occur.</summary>
    public StepKinds TriedKinds =>
        Kinds & ~(LostDisks == 0 ? StepKinds.Disk : 0) & ~(ClusterSpace.HasPayloadsOutsideWal ? 0 : StepKinds.Payload)
        & ~(Random == 0 ? StepKinds.Burst | StepKinds.Slow | StepKinds.Payload : 0);

    /// <summary>Whether the search goes on for a promise until it has an example that loses no disk.</summary>
    public bool WantsExamplesWithoutLostDisk { get; init; }

    public static CheckPlan Of(SweepConfig config, IReadOnlyList<ProtocolVersion>? versions = null)
    {
        var listsNone = config.Protocols == ProtocolVersion.Generations;
        versions ??= listsNone ? [.. config.Protocols, ProtocolVersion.V23] : [.. config.Shown.OrderBy(ProtocolList.ReadingPlaceOf)];
        return new(versions, config.Durability.Modes, new(config, versions));
    }

    /// <summary>The space of the sequences of one length.</summary>
    public SequenceSpace SpaceOf(ProtocolVersion version, Durability mode, CheckCluster cluster, int length = 1) =>
        new(version.Base, cluster.ParametersOf(version, mode), Kinds, LostDisks) { SparesReplicas = length > FaultsOnAnyNode };
}

/// <summary>What a check found, for each mode and version in turn.</summary>
/// <param name="Plan">What it was to try.</param>
/// <param name="Faults">The length up to which it tried every sequence. It is less than planned after an interruption.</param>
/// <param name="Versions">The results.</param>
internal sealed record CheckResult(CheckPlan Plan, int Faults, IReadOnlyList<VersionResult> Versions)
{
    public IEnumerable<Counterexample> Counterexamples => Versions.SelectMany(version => version.Shortest).OfType<Counterexample>();

    public bool IsInterrupted { get; init; }

    /// <summary>The plan's clusters, and then the random ones that have an example.</summary>
    public IReadOnlyList<CheckCluster> Clusters =>
        [.. Plan.Clusters.UnionBy(Counterexamples.Select(one => one.Cluster), one => one.Number)];

    /// <summary>Gives those random clusters their numbers.</summary>
    public static CheckResult Of(CheckPlan plan, int faults, List<VersionResult> versions)
    {
        var draws = versions.SelectMany(found => found.Shortest).Select(one => one?.Cluster.Draw).OfType<long>().Distinct().ToList();
        Counterexample? Numbered(Counterexample? one) => one?.Cluster.Draw is { } draw
            ? one with { Cluster = one.Cluster with { Number = plan.Clusters.Count + 1 + draws.IndexOf(draw) } }
            : one;
        return new(plan, faults, versions.ConvertAll(found => found with { Shortest = [.. found.Shortest.Select(Numbered)] }));
    }

    /// <summary>Writes all but the plan, which must have one mode.</summary>
    public void Write(BinaryWriter writer)
    {
        void WriteSteps(CheckCluster? cluster, Fault[]? steps)
        {
            writer.Write(cluster?.Number ?? 0);
            writer.Write(cluster?.Draw ?? -1);
            writer.WriteAll<Fault>(steps);
        }

        writer.Write(Faults);
        writer.WriteEach(Versions, found =>
        {
            writer.WriteAll([found.Counts, found.RandomCounts]);
            writer.WriteEach([.. found.Shortest, .. found.ShortestWithoutLostDisk], one => WriteSteps(one?.Cluster, one?.Steps));
            WriteSteps(found.Undecided?.Cluster, found.Undecided?.Steps);
        });
    }

    public static CheckResult Read(BinaryReader reader, CheckPlan plan)
    {
        (CheckCluster, Fault[])? ReadSteps() => (reader.ReadInt32(), reader.ReadInt64(), reader.ReadAll<Fault>()) switch
        {
            (_, _, []) => null,
            (var number, < 0, var steps) => (plan.Clusters[number - 1], steps),
            var (number, draw, steps) => (plan.ClusterSpace.Random(draw) with { Number = number }, steps),
        };
        return new(plan, reader.ReadInt32(), reader.ReadEach(index =>
        {
            var (version, mode, counts) = (plan.Versions[index], plan.Modes[0], reader.ReadAll<SequenceCounts>());
            var examples = reader.ReadEach(bit => ReadSteps() is var (cluster, steps)
                ? new Counterexample(
                    version, (Promise)(bit % Promises.Count), cluster, plan.SpaceOf(version, mode, cluster, steps.Length), steps)
                : null);
            return new VersionResult(version, mode, counts[0], examples[..Promises.Count])
            {
                ShortestWithoutLostDisk = examples[Promises.Count..],
                Undecided = ReadSteps(),
                RandomCounts = counts[1],
            };
        }));
    }
}

/// <summary>One version under one mode. The search ends early for a version that has broken every promise.</summary>
/// <param name="Version">The version.</param>
/// <param name="Mode">The mode.</param>
/// <param name="Counts">Of the exhaustive search, on all clusters together.</param>
/// <param name="Shortest">By promise; null where no sequence broke it. A random sequence is short, but may not be the shortest.</param>
internal sealed record VersionResult(
    ProtocolVersion Version, Durability Mode, SequenceCounts Counts, IReadOnlyList<Counterexample?> Shortest)
{
    /// <summary>Like <see cref="Shortest"/>, of the sequences that lose no disk. All are null unless the plan wants them.</summary>
    public IReadOnlyList<Counterexample?> ShortestWithoutLostDisk { get; init; } = new Counterexample?[Promises.Count];

    /// <summary>The first sequence whose trial was cut short, and its cluster.</summary>
    public (CheckCluster Cluster, Fault[] Steps)? Undecided { get; init; }

    public SequenceCounts RandomCounts { get; init; }

    public int Broken => Counts.BrokenPromises | RandomCounts.BrokenPromises;

    /// <summary>The sequences of both kinds that ran to their end.</summary>
    public long Decided => Counts.Sequences - Counts.Undecided + RandomCounts.Sequences - RandomCounts.Undecided;

    /// <summary>The random sequences are a sample, so a tenth of them may be cut short. That only makes the sample smaller.</summary>
    public bool IsUndecided => Counts.Undecided > 0 || Decided == 0 || 10 * RandomCounts.Undecided > RandomCounts.Sequences;

    public bool KeepsAll => Broken == 0 && !IsUndecided;
}
