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
    public IReadOnlyList<CheckCluster> Clusters
    {
        get
        {
            var withExample = Counterexamples.Select(example => example.Cluster);
            var all = Plan.Clusters.UnionBy(withExample, cluster => cluster.Number);
            return [.. all.OrderBy(cluster => cluster.Number)];
        }
    }

    /// <summary>Numbers the drawn clusters that have an example. The random ones follow the plan's, and the sweep's come last.</summary>
    public static CheckResult WithNumberedClusters(CheckPlan plan, int faults, List<VersionResult> versions)
    {
        var examples = versions.SelectMany(result => result.Shortest);
        var distinctDraws = examples.Select(example => example?.Cluster.Draw).OfType<long>().Distinct();
        var draws = distinctDraws.OrderBy(draw => draw >= CheckCluster.FirstDrawOfSweep).ToList();

        Counterexample? Numbered(Counterexample? example)
        {
            if (example?.Cluster.Draw is not { } draw)
            {
                return example;
            }

            var number = plan.Clusters.Count + 1 + draws.IndexOf(draw);
            return example with { Cluster = example.Cluster with { Number = number } };
        }

        var numbered = versions.ConvertAll(result => result with { Shortest = [.. result.Shortest.Select(Numbered)] });
        return new(plan, faults, numbered);
    }

    /// <summary>A version's result under the first mode; null if it was not checked.</summary>
    public VersionResult? ResultOf(ProtocolVersion version) => Versions.FirstOrDefault(result => result.Version == version);
}

/// <summary>One version under one mode. The search ends early for a version that has broken every promise.</summary>
/// <param name="Version">The version.</param>
/// <param name="Mode">The mode.</param>
/// <param name="Counts">Of the exhaustive search, on all clusters together.</param>
/// <param name="Shortest">By promise; null where no sequence broke it. A random sequence is short, but may not be the shortest.</param>
internal sealed record VersionResult(
    ProtocolVersion Version, Durability Mode, SequenceCounts Counts, IReadOnlyList<Counterexample?> Shortest)
{
    /// <summary>The random sequences are a sample, so one in so many may be cut short. That only makes the sample smaller.</summary>
    private const int _randomPerUndecided = 10;

    /// <summary>Like <see cref="Shortest"/>, of the sequences that lose no disk. All are null unless the plan wants them.</summary>
    public IReadOnlyList<Counterexample?> ShortestWithoutLostDisk { get; init; } = new Counterexample?[Promises.Count];

    /// <summary>The first sequence whose trial was cut short, and its cluster.</summary>
    public (CheckCluster Cluster, Fault[] Steps)? Undecided { get; init; }

    public SequenceCounts RandomCounts { get; init; }

    public SequenceCounts SweepCounts { get; init; }

    /// <summary>The kinds of fault in those scenarios.</summary>
    public StepKinds SweepKinds { get; init; }

    /// <summary>What a sweep's scenarios broke. They are longer than these sequences, and so can break more.</summary>
    public Dictionary<Promise, Kept> BrokenInSample { get; init; } = [];

    /// <summary>Whether it loses writes in a <see cref="Sweep.Space.LossTimeline"/>. A disk dies in each of those.</summary>
    public bool HasKnownLoss { get; init; }

    /// <summary>The promises that the version breaks, as a set of <see cref="Promises"/>.</summary>
    public int Broken => Promises.InOrder.Where(promise => Keeps(promise) is Kept.No or Kept.UnlessDiskDies).Sum(Promises.Only);

    /// <summary>The sequences of both kinds that ran to their end.</summary>
    public long Decided => Counts.Sequences - Counts.Undecided + RandomCounts.Sequences - RandomCounts.Undecided;

    /// <summary>Whether too many trials were cut short to confirm any promise.</summary>
    public bool IsUndecided =>
        Counts.Undecided > 0 || Decided == 0 || _randomPerUndecided * RandomCounts.Undecided > RandomCounts.Sequences;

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

        if (IsUndecided || IsUndecidedInSweep(promise))
        {
            return Kept.Undecided;
        }

        return promise == Promise.Lost && HasKnownLoss ? Kept.UnlessDiskDies : Kept.Yes;
    }

    /// <summary>The shortest sequence that breaks a promise, preferably without a lost disk. Null if none breaks it.</summary>
    public Counterexample? ExampleOf(Promise promise) => ShortestWithoutLostDisk[(int)promise] ?? Shortest[(int)promise];
}
