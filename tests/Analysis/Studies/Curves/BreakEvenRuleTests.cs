using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The rule retention_bytes=auto against every fixed size, on kinds of cluster that had no part in choosing it.</summary>
public sealed class BreakEvenRuleTests(ITestOutputHelper output)
{
    private const int _scenarios = 2048, _firstSeed = 771_201, _hundreds = 6;

    /// <summary>The rule knows only the usual write rate, and only estimates of the other rates. Those explain every defeat.</summary>
    [Fact]
    [Nightly]
    public void A_fixed_size_clearly_beats_the_rule_on_at_most_5_of_each_100_configs()
    {
        foreach (var seeds in Enumerable.Range(_firstSeed, 100 * _hundreds).Chunk(100))
        {
            var beaten = seeds.Select(ConfigOf).Where(config => LeadOfSize(config) > Margins.Point).ToList();
            Assert.InRange(beaten.Count, 0, 5);
            foreach (var config in beaten)
            {
                output.WriteLine($"seed {config["seed"]}: a size leads by {LeadOfSize(config):P1}");
                config["parameters"]!["rate_estimate"] = 1;
                config["weather"]!["burst_probability"] = 0;
                Assert.InRange(LeadOfSize(config), -1, Margins.Point);
            }
        }
    }

    private static JsonNode ConfigOf(int seed)
    {
        var config = JsonNode.Parse(GeneratedCluster.Config(seed, _scenarios))!;
        config["protocols"] = new JsonArray("v2");
        return config;
    }

    /// <summary>By how much the best size has a smaller share of late scenarios.</summary>
    private static double LeadOfSize(JsonNode config)
    {
        var curves = new CurveLab(new(Configs.Parse(config.ToJsonString()), _scenarios), ProtocolVersion.V2, new(default));
        var curve = curves.Of(V2Limit.Retention, [SettingChange.Lifting(RecoveryParameters.NoProgressRounds)]);
        return curve.Auto.Late - curve.Numbers.Min(point => point.Late);
    }
}
