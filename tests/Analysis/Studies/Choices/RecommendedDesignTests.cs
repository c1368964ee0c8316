using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

public sealed class RecommendedDesignTests(ITestOutputHelper output)
{
    [Fact]
    [Heavy]
    [Sampled]
    public void It_recovers_about_as_fast_as_the_best_fixed_retention_in_nineteen_clusters_of_twenty()
    {
        var clusters = TestSample.Size(small: 10, full: 100);
        var scenarios = TestSample.Size(small: 200, full: 400);
        var rivalries = Enumerable.Range(TestSample.Seed, clusters)
            .Select(seed => ConfigReader.Parse(Encoding.UTF8.GetBytes(GeneratedCluster.Config(seed, scenarios)), "", ""))
            .Select(Rivalry.In).ToList();
        var slower = rivalries.Count(one => one.Ratio > 1.1);
        output.WriteLine($"{slower} of {clusters} are slower, and the worst takes {rivalries.Max(one => one.Ratio):F3} times as long");
        Assert.InRange(slower, 0, clusters / 20);
        Assert.All(rivalries, one => Assert.InRange(one.Own.Stranded, 0, one.Rival.Stranded));
        Assert.All(rivalries, one => Assert.InRange(one.Own.WithoutWritesS, 0, (1.1 * one.Rival.WithoutWritesS) + 1));
    }

    [Theory]
    [InlineData("0")]
    [InlineData("0.5")]
    [Nightly]
    public void It_keeps_all_five_promises_in_a_million_sequences_with_and_without_lost_payloads(string extentFraction)
    {
        var command = "check --protocols v2_recommended --durability sync_quorum,sync_all --faults 3 --random 1M --strict";
        var answer = TestCli.Expect(ExitCode.Done, [.. command.Split(' '), "--set", $"parameters.extent_fraction={extentFraction}"]).Output;
        MessageAssert.InOrder(answer, "sync_quorum", "keeps all five promises", "sync_all", "keeps all five promises");
    }

    [Fact]
    [Heavy]
    public void On_a_shared_link_V2_amended_is_a_fallback_only_if_it_does_not_stream()
    {
        static int Stranded(ProtocolVersion version, string tail)
        {
            var config = ConfigReader.LoadChanged(ShippedConfigs.PathOf("boundaries"), [new("--set", "parameters.rebuild_tail", tail)]);
            return Rivalry.Simulate(config.EndingAt(10_000), version).Count(trial => trial.Ended != Ending.Completed);
        }

        Assert.InRange(Stranded(ProtocolVersion.V2Recommended, "shared"), 20, 100);
        Assert.InRange(Stranded(Variant.V2Amended, "shared"), 20, 100);
        Assert.Equal(0, Stranded(Variant.V2Amended, "held"));
    }

    [Fact]
    public void The_limits_that_the_break_even_replaces_change_no_outcome()
    {
        var config = ConfigReader.Load(ShippedConfigs.PathOf("boundaries")).EndingAt(200);
        string[] replaced =
        [
            "retention_bytes", "retention_time", "reservation_ttl", "reservation_bytes", "max_rounds", "no_progress_rounds", "max_sessions",
            "max_catchup_entries", "max_catchup_time",
        ];
        var tightest = replaced.Select(key => ParameterSpace.Find(key)!)
            .Select(setting => new SettingChange(setting, setting.Unit == UnitKind.Size ? 4096 : 1));
        var tightened = Design.Of(ProtocolVersion.V2Recommended).With(tightest).AsVariant();
        Assert.Equal(Rivalry.Simulate(config, ProtocolVersion.V2Recommended), Rivalry.Simulate(config.With([tightened]), tightened));
    }

    [Fact]
    public void Size_asks_for_no_WAL_during_its_copy_and_states_its_condition()
    {
        var command = "size --protocol v2_recommended --write-rate 20MB/s --outage 40s --volume 2TiB --disk 10GiB";
        var answer = TestCli.Expect(ExitCode.Done, command.Split(' ')).Output.ReplaceLineEndings(" ");
        MessageAssert.InOrder(answer, "the link must carry 230\u00a0MB/s", "needs no WAL");
        Assert.DoesNotContain("slows writes", answer, StringComparison.Ordinal);
    }

    [Fact]
    public void A_variant_that_had_its_name_first_keeps_it()
    {
        var config = Configs.With("""
            "protocols": [{ "name": "v2_recommended", "label": "V2 recommended", "of": "v2", "parameters": { "max_rounds": 128 } }]
            """);
        Assert.Equal(ProtocolVersion.V2.Rules, config.Protocols.Single().Rules);
    }

    [Theory]
    [InlineData("v2_recommended", "retention_bytes", "\"1GiB\"")]
    [InlineData("v2_recommended", "rebuild_target", "\"in_place\"")]
    [InlineData("v2", "break_even_factor", "2")]
    public void A_variant_is_warned_of_a_setting_that_its_rules_ignore(string version, string key, string value)
    {
        var config = Configs.With($$""" "protocols": [{ "name": "a", "of": "{{version}}", "parameters": { "{{key}}": {{value}} } }] """);
        MessageAssert.InOrder(config.Warnings.Single().ToString(), key, "has no effect");
    }
}
