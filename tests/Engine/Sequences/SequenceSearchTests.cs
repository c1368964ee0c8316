using WalSweep.Analysis.Checking;

namespace WalSweep.Tests.Engine.Sequences;

/// <summary>
/// Copying trials and skipping seen states change nothing: the search counts exactly what plain enumeration counts, promise by promise.
/// </summary>
[Sampled]
public sealed class SequenceSearchTests
{
    private static readonly CheckPlan _usual = CheckPlan.Of(ConfigReader.ParseChanged(CheckPlan.DefaultConfig, "check", []));

    public static TheoryData<string, Durability> VersionsAndModes
    {
        get
        {
            var data = new TheoryData<string, Durability>();
            foreach (var version in _usual.Versions)
            {
                Array.ForEach(Enum.GetValues<Durability>(), mode => data.Add(version.Name, mode));
            }

            return data;
        }
    }

    [Theory]
    [NightlyData("v1", 3)]
    [InlineData("v1_5", 1)]
    [InlineData("v2", 2)]
    [NightlyData("v2_3", 4)]
    public void Three_faults_give_the_counts_and_examples_of_plain_enumeration(string name, int cluster)
    {
        var space = _usual.SpaceOf(ProtocolVersion.Find(name)!, Durability.SyncQuorum, _usual.Clusters[cluster]);
        Assert.NotEqual(0, RequireSame(space, length: 3, name).BrokenPromises);
    }

    [Theory]
    [MemberData(nameof(VersionsAndModes))]
    [Heavy]
    public void Every_usual_cluster_gives_the_counts_of_plain_enumeration(string name, Durability mode)
    {
        foreach (var cluster in _usual.Clusters.Where(cluster => TestSample.IsFull || cluster.Number == (int)mode + 1))
        {
            // Four steps take a minute, so even the full sample has them on only one cluster.
            var isDeep = TestSample.IsFull && (name, mode, cluster.Number) == ("v2", Durability.SyncQuorum, 3);
            var length = TestSample.IsLong || isDeep ? 4 : 3;
            RequireSame(_usual.SpaceOf(ProtocolVersion.Find(name)!, mode, cluster), length, $"cluster {cluster.Number}");
        }
    }

    [Fact]
    [Heavy]
    public void A_few_random_clusters_and_protocols_give_the_counts_of_plain_enumeration() =>
        CompareRandomSpaces(0, TestSample.Size(small: 5, full: 16));

    [Fact]
    [Nightly]
    public void Many_random_clusters_and_protocols_give_the_counts_of_plain_enumeration()
    {
        var all = CompareRandomSpaces(1000 + TestSample.Seed, TestSample.IsLong ? 5000 : 400);
        Assert.Equal(Promises.All, all.BrokenPromises);
        Assert.InRange(all.Undecided, 1, all.Sequences / 2);
    }

    [Theory]
    [InlineData("v2_3")]
    [InlineData("v2_recommended")]
    public void The_search_allocates_nothing(string name)
    {
        var space = _usual.SpaceOf(ProtocolVersion.Find(name)!, Durability.SyncQuorum, _usual.Clusters[0]);
        var search = new SequenceSearch(new(sizeBits: 12), default);
        SequenceJob[] jobs = [.. Enumerable.Range(0, 10).Select(number => new SequenceJob(space, number, [], Length: 3, Wanted: 0))];
        Assert.Equal(0, Allocations.EachTime(time => search.Run(jobs[time])));
        Assert.True(jobs[1].Counts.Sequences > 10_000);
    }

    [Fact]
    public void Seen_states_save_work()
    {
        var space = _usual.SpaceOf(ProtocolVersion.V2, Durability.SyncQuorum, _usual.Clusters[0]);
        var job = new SequenceJob(space, 0, [], Length: 3, Wanted: 0);
        new SequenceSearch(new(sizeBits: 16), default).Run(job);

        // Without them, a sequence costs 25 and its events, about 40 in all.
        Assert.InRange((double)job.Work / job.Counts.Sequences, 1, 28);
    }

    [Fact]
    public void Frequent_syncs_hide_no_promotion()
    {
        var p = _usual.Clusters[0].Scenario.Resolve() with { FsyncS = 0.001, SyncIntervalS = 0.02, EventBudget = 1_000_000 };
        var steps = new SequenceSearch(new(sizeBits: 12), default)
            .StepsAfter(new(ProtocolVersion.V15, in p, StepKinds.Crash, mostLostDisks: 0), [new(1, FaultKind.Crash)]);
        Assert.Contains(20.0015, steps.Select(step => step.TimeS));
    }

    [Theory]
    [InlineData("v1_5", Cause.Recovered)]
    [InlineData("v2", Cause.Recovered)]
    [InlineData("v2_3", Cause.Recovered)]
    [InlineData("v2_recommended", Cause.CopyingFaster)]
    public void The_last_time_comes_after_an_absent_replica_has_lost_its_WAL(string name, Cause reasonBefore)
    {
        var space = _usual.SpaceOf(ProtocolVersion.Find(name)!, Durability.SyncQuorum, _usual.Clusters[1]);
        Fault down = new(1, FaultKind.LinkDown, Node: 1);
        var steps = new SequenceSearch(new(sizeBits: 12), default).StepsAfter(space, [down]);
        double[] times = [.. steps.Select(step => step.TimeS).Distinct()];
        Outcome After(double upS) => Simulation.Run(space.Version, new(in space.Parameters, [down, new(upS, FaultKind.LinkUp, 1)]));
        var (before, last) = (After(times[^2]), After(times[^1]));
        Assert.Equal((reasonBefore, Cause.NotRetained, 1), (before.Reason, last.Reason, last.Rebuilds));
    }

    [Fact]
    public void An_illegal_answer_of_a_hook_is_reported_with_its_sequence()
    {
        var version = ProtocolVersion.Create<PromotesNobodyReal>("unreal", "Unreal");
        var failure = Assert.Throws<ModelViolationException>(() => SafetyCheck.Run(version, faults: 1));
        Assert.EndsWith("under unreal after LinkDown 0 at 1 s", failure.Message, StringComparison.Ordinal);
    }

    /// <summary>This is why the search does not treat the replicas as interchangeable: ties go to the lowest node number.</summary>
    [Fact]
    public void Swapping_the_replicas_can_change_whether_a_promise_holds()
    {
        var space = _usual.SpaceOf(ProtocolVersion.V2, Durability.SyncQuorum, _usual.Clusters[0]);
        int BrokenWith(int node)
        {
            Fault[] steps = [new(1, FaultKind.IsolationStart, node), new(1, FaultKind.Crash), new(5, FaultKind.IsolationEnd, node)];
            var state = new TrialState();
            var timeline = space.TimelineOf([.. steps, new(20.002, FaultKind.DiskLoss, node)]);
            Simulation.Run(space.Version, new Scenario(in space.Parameters, timeline), ref state);
            return Promises.BrokenIn(in state);
        }

        Assert.Equal((Promises.Only(Promise.NoPrimary), 0), (BrokenWith(1), BrokenWith(2)));
    }

    [Theory]
    [InlineData(20, 20.003, 20.0015)]
    [InlineData(1, 1.497, 1.2)]
    [InlineData(1.497, 20, 10)]
    [InlineData(3, 2051, 1000)]
    public void A_step_in_a_stretch_comes_at_a_round_time_near_its_middle(double fromS, double untilS, double expectedS) =>
        Assert.Equal(expectedS, StepTimes.MiddleS(fromS, untilS));

    /// <summary>The clusters have every setting that the fingerprint must know of, and some have few events to spend.</summary>
    private static SequenceCounts CompareRandomSpaces(int firstSeed, int count)
    {
        var all = default(SequenceCounts);
        for (var seed = firstSeed; seed < firstSeed + count; seed++)
        {
            var random = new Random(seed);
            T Sometimes<T>(T rare, T usual) => random.Next(4) == 0 ? rare : usual;
            var p = new RandomFailovers(seed).Next().Parameters;
            (p.EventBudget, p.HorizonS) = (Sometimes(random.Next(8, 40), 400), Sometimes(p.HorizonS, 1e6));
            (p.RestartNoticeS, p.ChangedFraction) = (Sometimes(5.0, 0), Sometimes(0.5, double.PositiveInfinity));
            (p.SyncIntervalS, p.RebuildTail) = (Sometimes(p.ControlCycleS, 0), Sometimes((RebuildTail)random.Next(4), RebuildTail.Held));
            (p.WalSlowBytes, p.ProbeFromRatePerS) = (Sometimes(p.WalCapacityBytes / 2, double.PositiveInfinity), Sometimes(1.0, 0));
            RandomProtocol.Seed = (ulong)seed;
            p.RebuildTarget = seed % 3 == 0 ? RebuildTarget.Beside : RebuildTarget.InPlace;
            var version = seed % 2 == 0 ? RandomProtocol.Version : ProtocolVersion.All[random.Next(ProtocolVersion.All.Count)];

            // Fewer kinds leave time for more steps.
            var kinds = (StepKinds)((1 << random.Next(5)) | (1 << random.Next(5)) | (1 << random.Next(2)));
            var length = p.Replicas == 1 ? 4 : 3;
            var space = new SequenceSpace(version, in p, kinds, mostLostDisks: random.Next(1, 3));
            all.Add(RequireSame(space, length, $"seed {seed}, {version}, {kinds}"));
            if (seed % 5 == 1)
            {
                RequireSame(new(version, in p, kinds, space.MostLostDisks) { SparesReplicas = true }, length, $"seed {seed}, primary only");
            }
        }

        return all;
    }

    private static SequenceCounts RequireSame(SequenceSpace space, int length, string what)
    {
        static string Describe(SequenceCounts counts, Fault[]?[] examples) =>
            $"{counts.Sequences} sequences, {counts.OutOfEvents} and {counts.OutOfTime} undecided, "
            + $"broken {string.Join(' ', counts.Broken[..].ToArray())}, "
            + string.Join("; ", examples.Select(steps => string.Join(", ", steps ?? [])));
        var job = new SequenceJob(space, 0, [], length, Promises.All | SequenceJob.WithoutLostDisk(Promises.All));
        new SequenceSearch(new(sizeBits: 16), default).Run(job);
        var plain = new PlainEnumeration(space).Run(length);
        var expected = Describe(plain.Counts, [.. plain.Examples, plain.Undecided]);
        var found = Describe(job.Counts, [.. job.Examples, job.Undecided]);
        Assert.True(expected == found, $"{what}\nplain:  {expected}\nsearch: {found}");
        return job.Counts;
    }

    private readonly struct PromotesNobodyReal : IVariantOfV2
    {
        static int IProtocol.PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) => reports.Length;
    }
}
