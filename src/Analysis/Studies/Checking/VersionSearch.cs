namespace WalSweep.Analysis.Checking;

/// <summary>A version under a mode, with what has been found so far.</summary>
internal sealed class VersionSearch(CheckPlan plan, ProtocolVersion version, Durability mode)
{
    /// <summary>For each promise an example, and then one that loses no disk. An index is a bit of <see cref="Wanted"/>.</summary>
    private readonly Counterexample?[] _examples = new Counterexample?[2 * Promises.Count];
    private SequenceCounts _counts, _randomCounts;
    private (CheckCluster, Fault[])? _undecided;

    /// <summary>The examples that are still searched for, as in <see cref="SequenceJob.Wanted"/>.</summary>
    public int Wanted
    {
        get
        {
            var hasBrokenEnough = (Result.Broken & plan.EndsAt) != 0;
            var givesUp = plan.EndsIfUndecided && _counts.Undecided > 0;
            var hasWorstLoss = plan.EndsAtLossWithIntactDisks && _examples[Promises.Count + (int)Promise.Lost] is not null;
            if (hasBrokenEnough || hasWorstLoss || givesUp)
            {
                return 0;
            }

            var bits = plan.WantsExamplesWithoutLostDisk ? _examples.Length : Promises.Count;
            var wanted = 0;
            for (var bit = 0; bit < bits; bit++)
            {
                if (_examples[bit] is null)
                {
                    wanted |= 1 << bit;
                }
            }

            return wanted;
        }
    }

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

    /// <summary>Adds a piece of the exhaustive search. Earlier examples stay.</summary>
    public void Add(int cluster, SequenceJob job)
    {
        _counts.Add(in job.Counts);
        if (job.Undecided is not null)
        {
            _undecided ??= (plan.Clusters[cluster], job.Undecided);
        }

        for (var bit = 0; bit < job.Examples.Length; bit++)
        {
            if (job.Examples[bit] is { } steps)
            {
                _examples[bit] ??= new(version, (Promise)(bit % Promises.Count), plan.Clusters[cluster], job.Space, steps);
            }
        }
    }

    public void Add(int bit, Counterexample example) => _examples[bit] ??= example;

    /// <summary>Tries a sequence that another search found, unless its promise is settled.</summary>
    public void Repeat(Counterexample example)
    {
        RepeatIfWanted(example, bit: (int)example.Promise);
        if (!example.LosesDisk)
        {
            RepeatIfWanted(example, bit: Promises.Count + (int)example.Promise);
        }
    }

    public void AddRandom(in SequenceCounts counts) => _randomCounts.Add(in counts);

    private void RepeatIfWanted(Counterexample example, int bit)
    {
        if ((Wanted & (1 << bit)) != 0)
        {
            _examples[bit] = example.Repeated(version, example.Cluster, plan.SpaceOf(version, mode, example.Cluster));
        }
    }
}
