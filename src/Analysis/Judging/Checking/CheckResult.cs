using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Checking;

/// <summary>Whether a version keeps a promise.</summary>
internal enum Kept
{
    Undecided,
    Yes,
    UnlessDiskDies,
    No,
}

/// <summary>What a check found, for each mode and version in turn.</summary>
/// <param name="Plan">What it was to try.</param>
/// <param name="Faults">The length up to which it tried every sequence. It is less than planned after an interruption.</param>
/// <param name="Versions">The results.</param>
internal sealed record CheckResult(CheckPlan Plan, int Faults, IReadOnlyList<VersionResult> Versions)
{
    public IEnumerable<Counterexample> Counterexamples => Versions.SelectMany(version => version.Shortest).OfType<Counterexample>();

    public bool IsInterrupted { get; init; }

    /// <summary>The plan's clusters, and then those that have an example: the random ones, and those of the sweep.</summary>
    public IReadOnlyList<CheckCluster> Clusters =>
        [.. Plan.Clusters.UnionBy(Counterexamples.Select(one => one.Cluster), one => one.Number).OrderBy(cluster => cluster.Number)];

    /// <summary>Gives those random clusters their numbers.</summary>
    public static CheckResult Of(CheckPlan plan, int faults, List<VersionResult> versions)
    {
        var draws = versions.SelectMany(found => found.Shortest).Select(one => one?.Cluster.Draw).OfType<long>().Distinct()
            .OrderBy(draw => draw >= CheckCluster.FirstDrawOfSweep).ToList();
        Counterexample? Numbered(Counterexample? one) => one?.Cluster.Draw is { } draw
            ? one with { Cluster = one.Cluster with { Number = plan.Clusters.Count + 1 + draws.IndexOf(draw) } }
            : one;
        return new(plan, faults, versions.ConvertAll(found => found with { Shortest = [.. found.Shortest.Select(Numbered)] }));
    }

    /// <summary>Under the first mode; null for a version that was not checked.</summary>
    public VersionResult? ResultOf(ProtocolVersion version) => Versions.FirstOrDefault(found => found.Version == version);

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

    /// <summary>Of the <see cref="SweepSearch"/>.</summary>
    public SequenceCounts SweepCounts { get; init; }

    /// <summary>The kinds of fault that it met.</summary>
    public StepKinds SweepKinds { get; init; }

    /// <summary>What a sweep's scenarios broke. They are longer than these sequences, and so can break more.</summary>
    public Dictionary<Promise, Kept> BrokenInSample { get; init; } = [];

    /// <summary>A set of <see cref="Promises"/>.</summary>
    public int Broken => Promises.InOrder.Where(promise => Keeps(promise) is Kept.No or Kept.UnlessDiskDies).Sum(Promises.Only);

    /// <summary>The sequences of both kinds that ran to their end.</summary>
    public long Decided => Counts.Sequences - Counts.Undecided + RandomCounts.Sequences - RandomCounts.Undecided;

    /// <summary>The random sequences are a sample, so a tenth of them may be cut short. That only makes the sample smaller.</summary>
    public bool IsUndecided => Counts.Undecided > 0 || Decided == 0 || 10 * RandomCounts.Undecided > RandomCounts.Sequences;

    public bool KeepsAll => Promises.InOrder.All(promise => Keeps(promise) == Kept.Yes);

    /// <summary>A sweep counts a scenario that was cut short as not recovered, so then recovery must not pass here.</summary>
    public bool IsUndecidedInSweep(Promise promise) => promise == Promise.NotRecovered && SweepCounts.Undecided > 0;

    /// <summary>Only a plan that wants examples without a lost disk can tell whether a flaw needs one.</summary>
    public Kept Keeps(Promise promise)
    {
        if (BrokenInSample.TryGetValue(promise, out var kept))
        {
            return kept;
        }

        if (ExampleOf(promise) is { } example)
        {
            // A lost disk is only the quickest way to need a rebuild, so it does not excuse a failed one.
            return example.LosesDisk && promise != Promise.NotRecovered ? Kept.UnlessDiskDies : Kept.No;
        }

        return IsUndecided || IsUndecidedInSweep(promise) ? Kept.Undecided : Kept.Yes;
    }

    /// <summary>The shortest sequence that breaks a promise, preferably without a lost disk. Null if none breaks it.</summary>
    public Counterexample? ExampleOf(Promise promise) => ShortestWithoutLostDisk[(int)promise] ?? Shortest[(int)promise];
}
