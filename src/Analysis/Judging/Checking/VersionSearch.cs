namespace WalSweep.Analysis.Checking;

/// <summary>A version under a mode, with what has been found so far.</summary>
internal sealed class VersionSearch(CheckPlan plan, ProtocolVersion version, Durability mode)
{
    private readonly Counterexample?[] _examples = new Counterexample?[2 * Promises.Count];
    private SequenceCounts _counts, _randomCounts;
    private (CheckCluster, Fault[])? _undecided;

    /// <summary>The examples that are still searched for, as in <see cref="SequenceJob.Wanted"/>.</summary>
    public int Wanted => (Result.Broken & plan.EndsAt) != 0 || (plan.EndsIfUndecided && _counts.Undecided > 0)
        ? 0
        : Enumerable.Range(0, plan.WantsExamplesWithoutLostDisk ? _examples.Length : Promises.Count)
            .Sum(bit => _examples[bit] is null ? 1 << bit : 0);

    public VersionResult Result => new(version, mode, _counts, _examples[..Promises.Count])
    {
        ShortestWithoutLostDisk = _examples[Promises.Count..],
        Undecided = _undecided,
        RandomCounts = _randomCounts,
        SweepCounts = SweepCounts,
        SweepKinds = SweepKinds,
    };

    public SequenceCounts SweepCounts { get; set; }

    public StepKinds SweepKinds { get; set; }

    public IEnumerable<SequenceSpace> SpacesOf(int length) => plan.Clusters.Select(cluster => plan.SpaceOf(version, mode, cluster, length));

    public void Add(int cluster, SequenceJob job)
    {
        _counts.Add(in job.Counts);
        _undecided ??= job.Undecided is null ? null : (plan.Clusters[cluster], job.Undecided);
        foreach (var (bit, steps) in job.Examples.Index().Where(example => example.Item is not null))
        {
            _examples[bit] ??= new(version, (Promise)(bit % Promises.Count), plan.Clusters[cluster], job.Space, steps!);
        }
    }

    public void Add(int bit, Counterexample random) => _examples[bit] ??= random;

    /// <summary>Tries a sequence that another search found, unless its promise is settled.</summary>
    public void Repeat(Counterexample found)
    {
        int[] bits = found.LosesDisk ? [(int)found.Promise] : [(int)found.Promise, Promises.Count + (int)found.Promise];
        foreach (var bit in bits.Where(bit => (Wanted & (1 << bit)) != 0))
        {
            _examples[bit] = found.Repeated(version, found.Cluster, plan.SpaceOf(version, mode, found.Cluster));
        }
    }

    public void AddRandom(in SequenceCounts counts) => _randomCounts.Add(in counts);
}
