using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Analysis.Why;

namespace WalSweep.Tests.Analysis.Why;

/// <summary>Variants of V2 that give up a catch-up under a known condition, hidden in the shipped sweeps.</summary>
public sealed class PlantedFlawTests
{
    [Theory]
    [Heavy]
    [InlineData("fleet")]
    [NightlyData("extremes")]
    [Sampled]
    public void A_product_of_two_parameters_is_found(string config)
    {
        var spot = Investigate<FailsOnALongPipeline>(config);

        Assert.InRange(Numbers(spot.Rules[0], @"latency × write_rate is over (\d+) entries")[0], 110, 130);
        AssertNamed(spot, "latency", "write_rate");
    }

    [Theory]
    [Heavy]
    [InlineData("fleet")]
    [NightlyData("extremes")]
    [Sampled]
    public void A_range_of_one_parameter_is_found(string config)
    {
        var spot = Investigate<FailsOnSomeCycles>(config);

        var ends = Numbers(spot.Rules[0], @"control_cycle is between ([\d.]+) s and ([\d.]+) s");
        Assert.InRange(ends[0], 7.5, 8.5);
        Assert.InRange(ends[1], 11, 13);
        AssertNamed(spot, "control_cycle");
    }

    [Fact]
    [Nightly]
    public void A_quotient_of_two_parameters_is_found()
    {
        var spot = Investigate<FailsOnAFastDisk>("fleet");

        Assert.InRange(Numbers(spot.Rules[0], @"latency is over ([\d.]+) times fsync")[0], 4.7, 5.3);
        AssertNamed(spot, "latency", "fsync");
    }

    [Fact]
    [Nightly]
    public void An_example_names_a_default_that_triggers_the_flaw()
    {
        var spot = Investigate<FailsOnSlowCycles>("fleet");

        Assert.InRange(Numbers(spot.Rules[0], @"control_cycle is over ([\d.]+) s")[0], 5.7, 6.3);
        var example = spot.FoundExamples[0];
        Assert.Matches("Defaults that matter: .*control_cycle 10s", example.Text);
        Assert.Equal("10s", (string?)ParametersOf(example)["control_cycle"]);
        Assert.DoesNotContain("lease_timeout", example.Text, StringComparison.Ordinal);
        Assert.False(ParametersOf(example).ContainsKey("lease_timeout"));
    }

    [Fact]
    [Heavy]
    public void A_default_that_the_config_does_not_vary_is_named_only_in_the_file()
    {
        var config = ConfigReader.Parse("""{ "name": "x", "count": 1 }"""u8, "x.json", "");

        var spot = WeakSpot.Find(config, ProtocolVersion.Create<FailsOnSomeCycles>("flawed", "Flawed"), "rebuilt", ProtocolVersion.V2);

        Assert.NotEmpty(spot.FoundExamples);
        Assert.All(spot.FoundExamples, example => Assert.Equal("10s", (string?)ParametersOf(example)["control_cycle"]));
        Assert.DoesNotContain("Defaults that matter", spot.ToString(), StringComparison.Ordinal);
    }

    private static WeakSpot Investigate<TProtocol>(string config)
        where TProtocol : struct, IProtocol => WeakSpot.Find(
        ConfigReader.Load(ShippedConfigs.PathOf(config)), ProtocolVersion.Create<TProtocol>("flawed", "Flawed"), "rebuilt",
        than: ProtocolVersion.V2);

    private static double[] Numbers(string rule, string pattern)
    {
        Assert.Matches(pattern, rule);
        return [.. Regex.Match(rule, pattern).Groups.Values.Skip(1).Select(one => double.Parse(one.Value, CultureInfo.InvariantCulture))];
    }

    private static JsonObject ParametersOf(FoundExample example) => JsonNode.Parse(example.Json)!["parameters"]!.AsObject();

    /// <summary>Every example names the parameters in its text and its file, and the file still shows the flaw.</summary>
    private static void AssertNamed(WeakSpot spot, params string[] keys)
    {
        Assert.NotEmpty(spot.FoundExamples);
        Assert.All(spot.FoundExamples, example =>
        {
            Assert.All(keys, key => Assert.Contains(key, ParametersOf(example)));
            Assert.All(keys, key => Assert.Contains($"{key} {ParametersOf(example)[key]}", example.Text, StringComparison.Ordinal));
            var (parameters, state) = (example.Scenario.Parameters, default(TrialState));
            var scenario = new Scenario(in parameters, example.Scenario.Timeline.ToArray());
            var trials = spot.Question.Run(in scenario, in scenario, ref state);
            Assert.Equal(1, spot.Question.SeverityOf(trials));
        });
    }

    private static ConvergenceVerdict GiveUpIf(bool isTriggered, in ReplayView view) =>
        isTriggered && !view.AfterRebuild ? new(ReplayStep.Abort, Cause.BudgetRounds) : ProtocolV2.CatchupConvergencePolicy(in view);

    private readonly struct FailsOnALongPipeline : IVariantOfV2
    {
        static ConvergenceVerdict IProtocol.CatchupConvergencePolicy(in ReplayView view) =>
            GiveUpIf(view.Limits.LatencyS * view.Limits.WriteRatePerS > 120, in view);
    }

    private readonly struct FailsOnSomeCycles : IVariantOfV2
    {
        static ConvergenceVerdict IProtocol.CatchupConvergencePolicy(in ReplayView view) =>
            GiveUpIf(view.Limits.ControlCycleS is >= 8 and <= 12, in view);
    }

    private readonly struct FailsOnAFastDisk : IVariantOfV2
    {
        static ConvergenceVerdict IProtocol.CatchupConvergencePolicy(in ReplayView view) =>
            GiveUpIf(view.Limits.LatencyS > 5 * view.Limits.FsyncS, in view);
    }

    private readonly struct FailsOnSlowCycles : IVariantOfV2
    {
        static ConvergenceVerdict IProtocol.CatchupConvergencePolicy(in ReplayView view) =>
            GiveUpIf(view.Limits.ControlCycleS > 6, in view);
    }
}
