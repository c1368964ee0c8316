using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Sweep.Space;

[Sampled]
public class ScenarioSourceTests
{
    private static readonly string[] _golden = ["tests/Sweep/Space/golden-bursty.json", "tests/Sweep/Space/golden-fleet.json"];

    private static readonly long[] _goldenScenarios = [0, 1, 2, 3, 4, 1_000_000_007, 999_999_999_999];

    [Fact]
    [Heavy]
    public void Every_accepted_random_config_draws_valid_scenarios()
    {
        var seed = TestSample.Seed + 7_041;
        var many = TestSample.Size(small: 300, full: 1_500, longest: 30_000);
        var random = new RandomConfig(seed);
        var accepted = 0;
        for (var i = 0; i < many; i++)
        {
            var text = random.Next();
            if (Configs.ErrorsOf(text).Length > 0)
            {
                continue;
            }

            accepted++;
            var config = Configs.Parse(text);
            var scene = new Scene(config);
            for (var scenario = 0L; scenario < 10; scenario++)
            {
                scene.Draw(scenario);
                var errors = scene.Errors();
                Assert.True(
                    errors.Count == 0, $"{string.Join("; ", errors)}\nscenario {scenario} of configuration {i} of seed {seed}: {text}");
            }
        }

        // The reader must not pass by rejecting everything.
        Assert.InRange(accepted, TestSample.Size(small: many / 10, full: many / 4), many);
    }

    [Theory]
    [InlineData("tests/configs/bursty.json")]
    [InlineData("configs/extremes.json")]
    [InlineData("configs/failover.json")]
    public void The_shipped_configs_draw_valid_scenarios(string path)
    {
        var scene = new Scene(ConfigReader.Load(Golden.PathOf(path)));
        for (var scenario = 0L; scenario < 4_000; scenario++)
        {
            scene.Draw(scenario);
            Assert.Empty(scene.Errors());
        }
    }

    [Theory]
    [MemberData(nameof(Cultures.Names), MemberType = typeof(Cultures))]
    public void A_scenario_index_always_gives_the_golden_scenario_in_every_culture(string culture) => Cultures.In(culture, () =>
    {
        Golden.Check("tests/Sweep/Space/scenarios.golden.txt", GoldenScenarios("random"));
        Golden.Check("tests/Sweep/Space/sobol-scenarios.golden.txt", GoldenScenarios("sobol"));
    });

    private static string GoldenScenarios(string sampling)
    {
        var text = new StringBuilder();
        foreach (var path in _golden)
        {
            // The shipped ranges may be tuned, so the golden scenarios come from frozen copies.
            var scene = new Scene(ConfigReader.LoadChanged(Golden.PathOf(path), [new("--set", "sampling", sampling)]));
            foreach (var scenario in _goldenScenarios)
            {
                scene.Draw(scenario);
                text.Append(CultureInfo.InvariantCulture, $"{scene.Config.Name.Split('-')[0]} {scenario}\n{scene.Describe()}");
            }
        }

        return text.ToString();
    }

    [Fact]
    public void Scenarios_do_not_depend_on_the_order_or_thread_in_which_they_are_drawn()
    {
        var config = ConfigReader.Load(Golden.PathOf("configs/extremes.json"));
        var (ahead, shared) = (new Scene(config), config.CreateSource());
        var expected = new string[200];
        for (var scenario = 0; scenario < expected.Length; scenario++)
        {
            ahead.Draw(scenario);
            expected[scenario] = ahead.Describe();
        }

        Parallel.For(0, 4 * expected.Length, new ParallelOptions { MaxDegreeOfParallelism = 4 }, i =>
        {
            var scenario = expected.Length - 1 - (i % expected.Length);
            var scene = new Scene(config, shared);
            scene.Draw(scenario);
            Assert.Equal(expected[scenario], scene.Describe());
        });
    }

    [Fact]
    public void Varying_one_more_parameter_does_not_change_the_other_draws()
    {
        const string weather = "\"weather\": {\"outage\": {\"log_uniform\": [\"1s\", \"1h\"]}, \"outages\": {\"uniform\": "
            + "[0, 16]}, \"restart_probability\": 0.5}";
        var few = new Scene(Configs.With($"\"parameters\": {{\"latency\": {{\"uniform\": [\"1ms\", \"2ms\"]}}}}, {weather}"));
        var more = new Scene(Configs.With(
            $"\"parameters\": {{\"fsync\": {{\"uniform\": [\"1ms\", \"2ms\"]}}, \"latency\": {{\"uniform\": "
                + $"[\"1ms\", \"2ms\"]}}, \"control_cycle\": \"5s\"}}, {weather}"));
        for (var scenario = 0; scenario < 100; scenario++)
        {
            few.Draw(scenario);
            more.Draw(scenario);
            Assert.Equal(few.Timeline.ToArray(), more.Timeline.ToArray());
            Assert.Equal(few.Parameters.LatencyS, more.Parameters.LatencyS);
            Assert.Equal(few.Parameters.ControlPhaseS, 2 * more.Parameters.ControlPhaseS);
            Assert.NotEqual(few.Parameters.FsyncS, more.Parameters.FsyncS);
        }
    }

    [Theory]
    [InlineData("configs/extremes.json")]
    [InlineData("configs/failover.json")]
    public void Drawing_a_scenario_allocates_nothing(string path)
    {
        var scene = new Scene(ConfigReader.Load(Golden.PathOf(path)));
        Assert.Equal(0, Allocations.EachTime(time =>
        {
            for (var scenario = 5_000 * time; scenario < 5_000 * (time + 1); scenario++)
            {
                scene.Draw(scenario);
            }
        }));
    }

    [Fact]
    public void A_source_cannot_be_created_from_invalid_specs()
    {
        var given = new Dictionary<ParameterDefinition, ParameterSpec> { [ParameterSpace.Find("latency")!] = new ConstantSpec(0.9) };
        var refusal =
            Assert.Throws<ArgumentException>(() => new ScenarioSource(new SpaceSpecs(given), new DurabilitySpec(Durability.BestEffort), 1));
        MessageAssert.Fits("parameters.barrier_timeout: …", refusal.Message);
    }
}
