using WalSweep.Analysis.Checking;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Checking;

/// <summary>The exhaustive search has only one step here, so the random sequences must find the rest.</summary>
public sealed class RandomSearchTests
{
    private const string _twoRules = """ "promotion": "established", "epoch_on_restart": "v2" """;
    private const string _threeRules = _twoRules + """, "truncation": "v2" """, _fourRules = _threeRules + """, "fencing": "v2" """;
    private const string _payloads = """ "extent_fraction": 0.5 """;

    /// <summary>The second simulator visits every tick and every entry, so it can follow only a slow cluster for an hour.</summary>
    private const string _slow = """ "latency": "10ms", "fsync": "40ms", "write_rate": "100/s" """;

    [Fact]
    [Sampled]
    public void A_sequence_breaks_the_same_promises_in_a_trial_with_all_measures()
    {
        var config = ConfigReader.ParseChanged($$"""{ "name": "t", "count": 1, "parameters": { {{_payloads}} } }""", "t", []);
        var plan = CheckPlan.Of(config, ProtocolVersion.All);
        var sequences = new RandomSequences((ulong)TestSample.Seed);
        var measured = new TrialState();
        var brokenInAny = 0;
        for (var draw = 0; draw < TestSample.Size(small: 32, full: 2_000); draw++)
        {
            var version = plan.Versions[draw % plan.Versions.Count];
            var space = plan.SpaceOf(version, (Durability)(draw % 3), plan.ClusterSpace.Random(draw));
            for (var number = 256 * draw; number < 256 * (draw + 1); number++)
            {
                var broken = sequences.Try(space, number);
                Fault[] timeline = sequences.Steps.IsEmpty ? [] : space.TimelineOf(sequences.Steps);
                version.Run(new Scenario(in space.Parameters, timeline), Scope.Full, ref measured);
                Assert.Equal(Promises.BrokenIn(in measured), broken);
                brokenInAny |= broken;
            }
        }

        Assert.Equal(Promises.All, brokenInAny & Promises.All);
    }

    [Fact]
    [Heavy]
    public void V1_5_needs_the_lease_as_a_fourth_rule()
    {
        Assert.Equal(Promises.Only(Promise.TwoPrimaries), Run(PlanOf(_threeRules)).Versions[0].Broken);
        Assert.True(Run(PlanOf(_fourRules)).Versions[0].KeepsAll);
    }

    [Theory]
    [InlineData(_twoRules, _slow)]
    [NightlyData(_fourRules, $"{_slow}, {_payloads}")]
    [Heavy]
    [Sampled]
    public void A_loss_is_found_and_shrunk_and_every_example_replays(string rules, string parameters)
    {
        var found = Run(PlanOf(rules, parameters) with { Random = 100_000 });
        var loss = found.Versions[0].Shortest[(int)Promise.Lost]!;
        Assert.True(loss.IsRandom);
        Assert.InRange(loss.Steps.Length, 2, 5);
        Assert.Equal(loss.Cluster.Scenario.Resolve(), found.Clusters[loss.Cluster.Number - 1].Scenario.Resolve());
        Assert.All(found.Counterexamples, Replayed.AssertBreaksItsPromise);
    }

    [Fact]
    [Heavy]
    public void The_answer_depends_on_the_seed_but_not_on_the_threads()
    {
        var plan = PlanOf(_twoRules) with { Random = 9_999 };
        var found = Run(plan, threads: 1);
        Assert.Equal(9_999, found.Versions[0].RandomCounts.Sequences);
        Assert.Equal(CheckJson.Text(found), CheckJson.Text(Run(plan, threads: 5)));
        Assert.NotEqual(CheckJson.Text(found), CheckJson.Text(Run(PlanOf(_twoRules, seed: 2) with { Random = plan.Random })));
    }

    [Theory]
    [InlineData("Link, Burst", "LinkDown LinkUp WriteRate")]
    [InlineData("Slow, Payload", "SpikeStart SpikeEnd PayloadLoss SlowStart SlowEnd")]
    [InlineData("Disk", "RestartSameAddress RestartNewAddress DiskLoss")]
    public void Sequences_are_valid_and_keep_to_their_kinds(string kinds, string expected)
    {
        var (plan, sequences) = (PlanOf(_fourRules, _payloads) with { Kinds = Enum.Parse<StepKinds>(kinds) }, new RandomSequences(1));
        var seen = new SortedSet<FaultKind>();
        for (var number = 0; number < 200; number++)
        {
            var space = plan.SpaceOf(plan.Versions[0], Durability.SyncQuorum, plan.ClusterSpace.Random(number));
            sequences.Try(space, number);
            var timeline = space.TimelineOf(sequences.Steps);
            Assert.Empty(new Scenario(in space.Parameters, timeline).Validate());
            Assert.InRange(timeline.Count(step => step.Kind == FaultKind.DiskLoss), 0, 1);
            seen.UnionWith(timeline.Select(step => step.Kind));
        }

        Assert.Equal(expected, string.Join(' ', seen));
    }

    [Fact]
    public void Shrinking_keeps_to_the_kinds()
    {
        var found = Run(PlanOf(_twoRules) with { Kinds = StepKinds.Crash | StepKinds.Disk }).Counterexamples.ToList();
        Assert.Contains(found, example => example.IsRandom);
        Assert.DoesNotContain(found.SelectMany(example => example.Steps), step => step.Kind == FaultKind.LinkDown);
    }

    private static CheckPlan PlanOf(string rules, string parameters = "", int seed = 1) => CheckPlan.Of(Configs.With($$"""
        "seed": {{seed}}, "protocols": [{ "name": "design", "of": "v1_5", "rules": { {{rules}} } }], "parameters": { {{parameters}} }
        """)) with
    { Faults = 1, Random = 10_000 };

    private static CheckResult Run(CheckPlan plan, int threads = 2) =>
        new SafetyJudge(plan, new() { MaxDegreeOfParallelism = threads }).Run();
}
