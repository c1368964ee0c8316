using WalSweep.Analysis.Checking;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>An answer leads with what its sweep found. Each sweep is checked against its rows.</summary>
public sealed class HeadlinePairTests
{
    private const string _neitherCatchesUp = "Neither recovers without a rebuild.";
    private const string _onlyV2CatchesUp = "V2 needs no rebuild in 100 % of outages, and V1.5 in 0 %.";
    private const string _v15Strands = "V1.5 never recovers in 100 % of outages. V2 always recovers";

    [Theory]
    [Heavy]
    [InlineData(
        """ "rebuild_tail": "rolling" """, """ "outage": "1min" """,
        $"{_v15Strands}. {_neitherCatchesUp}")]
    [InlineData(
        """ "restart_notice": "1h" """, """ "outage": "5s", "restart_probability": 1, "address_change_probability": 1 """,
        $"{_v15Strands}. V2 needs no rebuild in 100 %, and V1.5 in 0 %.")]
    [NightlyData(
        """ "retention_bytes": "1TiB", "retention_time": "none" """, """ "outage": "3h" """,
        "V1.5 stalls writes for over a minute in 100 % of outages. V2 never does. V2 rebuilds more often than V1.5, but recovers sooner…")]
    [InlineData(
        """ "retention_bytes": "4GiB", "volume_bytes": "100GiB" """, """ "outage": "10min" """,
        $"{_onlyV2CatchesUp} A patched V1.5 needs no rebuild in 100 %.")]
    [InlineData(
        """ "volume_bytes": "2TiB", "rebuild_tail": "held" """, """ "outage": "1min" """,
        $"V2 never recovers in 100 % of outages. V1.5 always recovers. {_neitherCatchesUp}", "advised: V2 recommended")]
    [NightlyData(
        """ "extent_fraction": 0.5 """, """ "outage": "8s", "payload_loss_probability": 1, "payload_loss_delay": "7s" """,
        "V1.5 needs no rebuild in 100 % of outages, and V2 in 0 %.")]
    [InlineData(""" "replicas": 2 """, """ "outage": "5s" """, "V2 and V1.5 both need no rebuild in 100 % of outages.")]
    [Sampled]
    public void The_headline_has_the_worst_clear_gap_and_the_catch_up_shares(string parameters, string weather, params string[] facts)
    {
        using var sweep = Sweep(parameters, weather);
        MessageAssert.Fits(facts[0], sweep.Answer);
        MessageAssert.Names(sweep.Text.Replace('\n', ' '), sweep.Answer);
        MessageAssert.InOrder(sweep.Words, [sweep.Answer, .. facts[1..]]);
        Assert.Empty(sweep.Faults());
    }

    [Fact]
    [Nightly]
    public void V1_5_and_V2_come_before_a_version_that_beats_both()
    {
        using var sweep = Sweep(
            """ "retention_bytes": "4GiB", "volume_bytes": "100GiB" """, """ "outage": "10min" """, """ "v1_5", "v2", "v2_amended" """);
        MessageAssert.InOrder(sweep.Text, _onlyV2CatchesUp, "V2 amended");
    }

    [Fact]
    [Heavy]
    public void The_better_version_comes_first_even_if_it_is_a_variant()
    {
        using var sweep = Sweep(
            """ "max_catchup_time": "1h", "rebuild_tail": "streamed", "volume_bytes": "100GiB" """, """ "outage": "10min" """,
            """ "v2", { "name": "x", "of": "v2", "parameters": { "retention_bytes": "4GiB", "max_catchup_time": "2h" } } """);
        Assert.Equal("x needs no rebuild in 100 % of outages, and V2 in 0 %.", sweep.Answer);
    }

    [Fact]
    [Heavy]
    public void The_headline_compares_the_best_variant_of_each_version()
    {
        using var sweep = Sweep(""" "volume_bytes": "300GiB" """, """ "outage": "10min" """, """
            "v1_5", "v2", { "name": "roomy", "of": "v2", "parameters": { "retention_bytes": "8GiB" } },
            { "name": "patient", "of": "v1_5", "parameters": { "retention_bytes": "8GiB", "retention_time": "none" } }
            """);
        Assert.Equal("roomy and patient both need no rebuild in 100 % of outages.", sweep.Answer);
    }

    [Fact]
    [Heavy]
    public void A_rebuild_after_a_first_catch_up_is_counted()
    {
        using var sweep = Sweep(""" "replicas": 2 """, """ "outage": { "choice": ["5s", "1min"] }, "outages": 2, "outage_gap": "10min" """);
        MessageAssert.Names(sweep.Text, "no rebuild in");
        Assert.Empty(sweep.Faults());
    }

    [Fact]
    [Heavy]
    public void Many_variants_get_a_row_each_in_the_order_of_the_config()
    {
        int[] sizes = [64, 8, 512, 16, 128];
        var variants =
            sizes.Select(size => $$"""{ "name": "k{{size}}", "of": "v2", "parameters": { "retention_bytes": "{{size}}MiB" } }""");
        using var sweep = Sweep(""" "replicas": 2 """, """ "outage": "10s" """, string.Join(',', variants));
        Assert.False(sweep.Table.IsTurned);
        Assert.Equal(sizes.Select(size => $"k{size}"), sweep.Table.Rows.Select(row => row.Version));
    }

    [Fact]
    [Heavy]
    public void A_choice_that_the_config_has_made_is_not_needed_and_a_price_is_a_cost()
    {
        using var sweep = Sweep(""" "rebuild_target": "beside" """, """ "outage": "1ms" """, """ "v2", "v2_amended" """);
        Assert.Contains(RecommendedChanges.Establish, sweep.Findings.Choices!.Needed);
        Assert.DoesNotContain(RecommendedChanges.Beside, sweep.Findings.Choices!.Needed);
        Assert.DoesNotContain(
            ChangeSection.Of(sweep.Findings)!.Tables[0].Rows,
            row => row.Cells[^1].Text.Contains("peak WAL", StringComparison.OrdinalIgnoreCase));
    }

    [Fact]
    [Nightly]
    public void V2_needs_both_choices_for_safety_and_then_keeps_every_promise_in_400_000_sequences()
    {
        var config = ConfigReader.Load(Golden.PathOf("configs/boundaries.json"));
        Change[] all = [RecommendedChanges.Beside, RecommendedChanges.Establish];
        VersionResult Check(IEnumerable<Change> some, long random) => new SafetyJudge(
            CheckPlan.Of(config, [Design.Of(ProtocolVersion.V2).With(some).AsVariant()]) with { Faults = 3, Random = random },
            new() { MaxDegreeOfParallelism = InParallel.Threads }).Run().Versions[0];
        Assert.True(Check(all, 400_000).KeepsAll);
        Assert.All(all, dropped => Assert.NotEqual(0, Check(all.Except([dropped]), 2_000).Broken));
    }

    private static JudgedSweep Sweep(string parameters, string weather, string versions = "\"v1_5\",\"v2\"", int count = 100) => new($$"""
        { "name": "lead", "count": {{count}}, "protocols": [{{versions}}], "parameters": { {{parameters}} }, "weather": { {{weather}} } }
        """);
}
