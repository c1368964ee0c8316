using WalSweep.Analysis.Checking;
using WalSweep.Tests.Analysis.Verdicts;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>An answer leads with what its sweep found. Each sweep is checked against its rows.</summary>
public sealed class LeadTests
{
    [Theory]
    [Heavy]
    [InlineData(
        """ "rebuild_tail": "rolling" """, """ "outage": "1min" """,
        "V2 recovers its replicas in every scenario, and V1.5 in none. The difference comes from V2's reservations.")]
    [InlineData(
        """ "restart_notice": "1h" """, """ "outage": "5s", "restart_probability": 1, "address_change_probability": 1 """,
        "V2 recovers its replicas in every scenario, and V1.5 in none. The difference comes from V2's faster restarts")]
    [NightlyData(
        """ "retention_bytes": "1TiB", "retention_time": "none" """, """ "outage": "3h" """,
        "V2 blocks writes for over a minute in no scenario, and V1.5 in all. The difference comes from V2's reservations.")]
    [InlineData(
        """ "retention_bytes": "4GiB" """, """ "outage": "10min" """,
        "V2 catches up in every scenario, and V1.5 in none. The difference comes from V1.5's 5 min limit on keeping WAL.")]
    [InlineData(
        """ "volume_bytes": "2TiB" """, """ "outage": "1min" """,
        "V1.5 recovers its replicas in every scenario, and V2 in none. The difference comes from V2's reservations.",
        "Does recovery complete? 100 % 0 % 100 %", "Is the outcome explicit? 0 % 0 %", "alone, V2 recovers in 100 %",
        "Build V2 recommended")]
    [NightlyData(
        """ "extent_fraction": 0.5 """, """ "outage": "8s", "payload_loss_probability": 1, "payload_loss_delay": "7s" """,
        "V1.5 catches up in every scenario, and V2 in none. The difference comes from V2's reservations.")]
    [InlineData(""" "replicas": 2 """, """ "outage": "5s" """, "V1.5 and V2 hardly differ", "V2 is safer")]
    [Sampled]
    public void The_first_sentence_has_both_numbers_and_the_cause(string parameters, string weather, params string[] facts)
    {
        using var sweep = Sweep(parameters, weather);
        Assert.StartsWith(facts[0], sweep.Text, StringComparison.Ordinal);
        MessageAssert.InOrder(sweep.Text, facts);
        Assert.Empty(sweep.Faults());
    }

    [Fact]
    [Nightly]
    public void V1_5_and_V2_come_before_a_version_that_beats_both()
    {
        using var sweep = Sweep(""" "retention_bytes": "4GiB" """, """ "outage": "10min" """, """ "v1_5", "v2", "v2_amended" """);
        MessageAssert.InOrder(sweep.Text, "V2 catches up in every scenario, and V1.5 in none.", "V2 amended");
    }

    /// <summary>A catch-up needs enough retention, and a time limit above the minute that it takes.</summary>
    [Theory]
    [Heavy]
    [InlineData("1h", "The difference comes from x's retention (4GiB).")]
    [InlineData("5s", "")]
    public void A_cause_is_named_only_if_one_step_makes_the_gap_by_itself(string timeLimit, string explanation)
    {
        using var sweep = Sweep(
            $""" "max_catchup_time": "{timeLimit}", "rebuild_tail": "streamed" """, """ "outage": "10min" """,
            """ "v2", { "name": "x", "of": "v2", "parameters": { "retention_bytes": "4GiB", "max_catchup_time": "2h" } } """);
        Assert.Equal("x catches up in every scenario, and V2 in none.", sweep.Opening.Lead!.Numbers);
        Assert.Equal(explanation, sweep.Opening.Lead.Explanation);
    }

    [Fact]
    [Heavy]
    public void A_rebuild_after_a_first_catch_up_is_counted()
    {
        using var sweep = Sweep(""" "replicas": 2 """, """ "outage": { "choice": ["5s", "1min"] }, "outages": 2, "outage_gap": "10min" """);
        MessageAssert.Names(sweep.Text, "no later rebuild");
        Assert.NotEqual(sweep.Cell("v2", "caught_up"), sweep.Cell("v2", "no_rebuild"));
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
    public void No_label_starts_a_formula_in_a_table()
    {
        using var sweep = Sweep(
            """ "replicas": 2 """, """ "outage": { "log_uniform": ["2s", "2min"] } """,
            """{ "name": "a", "label": "=A1", "of": "v1_5", "parameters": { "retention_time": "1h" } }""", count: 2_000);
        var cells = BoundarySection.Build(sweep.Findings).Tables.SelectMany(table => table.Rows).SelectMany(row => row.Cells).ToList();
        Assert.Contains(cells, cell => cell.Value.StartsWith("'=A1", StringComparison.Ordinal));
        Assert.DoesNotContain(cells, cell => cell.Value.StartsWith('='));
    }

    [Fact]
    [Heavy]
    public void A_choice_that_the_config_has_made_is_not_needed_and_a_price_is_a_cost()
    {
        using var sweep = Sweep(""" "rebuild_target": "beside" """, """ "outage": "1ms" """, """ "v2", "v2_amended" """);
        Assert.Contains(FourChoices.Establish, sweep.Findings.Choices!.Needed);
        Assert.DoesNotContain(FourChoices.Beside, sweep.Findings.Choices.Needed);
        Assert.DoesNotContain(
            ChangeSection.Of(sweep.Findings)!.Tables[0].Rows,
            row => row.Cells[^1].Text.Contains("peak WAL", StringComparison.OrdinalIgnoreCase));
    }

    [Fact]
    [Nightly]
    public void V2_needs_all_three_choices_and_then_keeps_every_promise_in_400_000_sequences()
    {
        var config = ConfigReader.Load(Golden.PathOf("configs/boundaries.json"));
        Change[] all = [FourChoices.Stream, FourChoices.Beside, FourChoices.Establish];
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
