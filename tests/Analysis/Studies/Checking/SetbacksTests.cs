using WalSweep.Analysis.Checking;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Checking;

/// <summary>The search reaches the end of every counter.</summary>
public sealed class SetbacksTests
{
    private const string _designs = """
        "protocols": [{ "name": "four", "of": "v2_amended", "rules": { "rebuild_retries": "v2" } }, "v2_amended"]
        """;

    [Theory]
    [Heavy]
    [InlineData("", 1)]
    [InlineData(""" "rebuild_attempts": { "choice": [3, 50] } """, 3)]
    [NightlyData(""" "min_write_share": 0 """, 1)]
    [NightlyData(""" "replicas": 4 """, 1)]
    [NightlyData(""" "rebuild_attempts": 10 """, 10)]
    [Sampled]
    public void Without_its_fifth_rule_V2_amended_can_be_left_without_a_primary(string parameters, int attempts)
    {
        var found = Run(PlanOf(parameters)).Versions;
        var example = found[0].Shortest[(int)Promise.NoPrimary]!;
        Assert.Equal(attempts, example.Space.Parameters.RebuildAttempts);
        MessageAssert.Names(example.Text(), $"after {attempts} failed rebuild", "rebuild_attempts");
        Assert.All(ScenarioComparison.Run(ScenarioReader.Parse(example.ToJson(), "found.json")).Results, one => Assert.Empty(one.Failed));
        Assert.Equal(0, found[1].Broken & Promises.OfSafety);
    }

    [Theory]
    [InlineData(32, false)]
    [InlineData(33, true)]
    [Heavy]
    public void A_counter_that_is_too_large_to_use_up_is_named(int attempts, bool isNamed)
    {
        var words = CheckText.Lines(Run(PlanOf($"\"rebuild_attempts\": {attempts}") with { Random = 1 }), 120).Select(line => line.Trim());
        Assert.Equal(isNamed, string.Join(' ', words).Contains("Your rebuild_attempts is too large", StringComparison.Ordinal));
    }

    [Fact]
    [Heavy]
    [Sampled]
    public void A_report_finds_that_flaw_with_any_seed() => Assert.All(Enumerable.Range(1, TestSample.Size(small: 3, full: 20)), seed =>
    {
        var config = ConfigReader.LoadChanged(Golden.PathOf("configs/boundaries.json"), [new("--set", "seed", $"{seed}")]);
        var plan = CheckPlan.OfReport(config, [Variant.V2AmendedWithFourRules], Durability.SyncQuorum);
        Assert.True(Promises.Has(Run(plan).Versions[0].Broken, Promise.NoPrimary));
    });

    /// <summary>A counter was used up if the same steps end differently without it.</summary>
    [Theory]
    [InlineData("rebuild_attempts", 10, "held")]
    [InlineData("max_sessions", 10, "auto")]
    [InlineData("max_rounds", 32, "auto")]
    [InlineData("no_progress_rounds", 2, "auto")]
    public void Some_sequence_uses_up_each_counter_of_V2(string key, int value, string tail) =>
        Assert.Contains(Drawn(PlanOf($"\"{key}\": {value}, \"rebuild_tail\": \"{tail}\"")), drawn =>
        {
            var (limited, endless) = (drawn.Parameters, drawn.Parameters);
            ParameterSpace.Find(key)!.Field!.Value.Set(ref endless, double.PositiveInfinity);
            return !Simulation.Run(ProtocolVersion.V2, new(in limited, drawn.Timeline))
                .Equals(Simulation.Run(ProtocolVersion.V2, new(in endless, drawn.Timeline)));
        });

    [Theory]
    [InlineData("Link, Burst", "", "LinkDown LinkUp WriteRate")]
    [InlineData("Link, Burst", """ "write_rate": "0.001/s" """, "LinkDown LinkUp WriteRate")]
    [InlineData("Crash, Slow, Disk", """ "replicas": 4, "max_sessions": 32 """, "Crash DiskLoss RestartSameAddress SlowEnd SlowStart")]
    public void Sequences_are_valid_and_keep_to_their_kinds(string kinds, string parameters, string expected)
    {
        var drawn = Drawn(PlanOf(parameters) with { Kinds = Enum.Parse<StepKinds>(kinds) }).ToList();
        Assert.All(drawn, one => Assert.Empty(new Scenario(in one.Parameters, one.Timeline).Validate()));
        var seen = drawn.SelectMany(one => one.Timeline).Select(step => $"{step.Kind}").Distinct();
        Assert.Equal(expected, string.Join(' ', seen.Order(StringComparer.Ordinal)));
    }

    private static IEnumerable<(ScenarioParameters Parameters, Fault[] Timeline)> Drawn(CheckPlan plan)
    {
        var sequences = new RandomSequences(plan.ClusterSpace.Seed, SequenceShape.Setbacks);
        foreach (var (draw, numbers) in Enumerable.Range(0, 1024).Chunk(64).Index())
        {
            var cluster = plan.ClusterSpace.Random(ClusterSpace.FirstDrawForSetbacks + draw);
            var space = plan.SpaceOf(ProtocolVersion.V2, Durability.SyncQuorum, cluster);
            foreach (var number in numbers)
            {
                sequences.Try(space, number);
                yield return (space.Parameters, space.TimelineOf(sequences.Steps));
            }
        }
    }

    private static CheckPlan PlanOf(string parameters) =>
        CheckPlan.Of(Configs.With($$"""{{_designs}}, "parameters": { {{parameters}} }""")) with { Faults = 1 };

    private static CheckResult Run(CheckPlan plan) => new SafetyJudge(plan, new() { MaxDegreeOfParallelism = 2 }).Run();
}
