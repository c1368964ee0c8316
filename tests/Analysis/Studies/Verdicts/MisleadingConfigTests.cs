using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>What commands say first, where that is easy to get wrong.</summary>
[Heavy]
public sealed class MisleadingConfigTests
{
    [Theory]
    [NightlyData("small_volume", "V2 over V1.5 for safety", "retention_bytes=")]
    [InlineData("retention", "V2.2 over V2.1 for recovery_s_median", "V2.2 can overwrite the last replica")]
    [NightlyData("bigvol_rare", "V2.2 over V2.1 for not_recovered", "V2 never recovers in 89 %", "V1.5 always recovers")]
    [NightlyData("blips", "V2.2 over V2.1 for recovery_s_p99", "p99 recovery")]
    [NightlyData("rare_burst", "V2.2 over V2.1", "at the price of blocked_s_mean")]
    [Sampled]
    public void The_decision_and_the_answer_agree_with_the_rows(string name, params string[] facts)
    {
        using var sweep = new JudgedSweep(MisleadingConfigs.Of(name), "--set", "rebuild_tail=held");
        MessageAssert.InOrder($"{sweep.Decision}\n{sweep.Text}", facts);
        Assert.Empty(sweep.Faults());
    }

    /// <summary>Syncs every 10 ms use up the events of V1.5 while its primary is down. The sweep's own trials are shorter.</summary>
    [Fact]
    public void Trials_of_the_safety_test_that_were_cut_short_are_no_evidence()
    {
        using var sweep = new JudgedSweep("""
            { "name": "syncs", "count": 120, "protocols": ["v1_5", "v2"], "parameters": { "sync_interval": "10ms" },
              "weather": { "outage": "3s" } }
            """);
        MessageAssert.InOrder(sweep.Text, "Raise event_budget", "With a failing primary", "under V1.5");
        Assert.Equal(("not tested", "none in 120"), (sweep.Cell("v1_5", "test_losses"), sweep.Cell("v2", "test_losses")));
        Assert.Equal("""["event_budget"]""", sweep.Json["raise"]!.ToJsonString());
    }

    /// <summary>V2 waits longer for a primary, but V1.5's early one cannot commit until the second replica is back.</summary>
    [Fact]
    public void With_failing_primaries_the_verdict_weighs_the_time_without_writes()
    {
        using var sweep = new JudgedSweep("""
            { "name": "hosts", "count": 2000, "protocols": ["v1_5", "v2"],
              "parameters": { "write_rate": "2k/s", "catchup_rate": "50k/s", "volume_bytes": "80GiB", "wal_capacity_bytes": "64GiB",
                "retention_bytes": "4GiB" },
              "weather": { "outage": { "log_uniform": ["10s", "15min"] }, "primary_losses": 1, "primary_loss": "3h",
                "primary_loss_delay": { "uniform": ["0s", "4min"] } } }
            """);
        MessageAssert.InOrder(sweep.Decision, "V2 over V1.5 for safety");
        Assert.Equal([Recount.Wal], sweep.Json["verdict"]!["prices"]!.AsArray().Select(price => $"{price!["measure"]}"));
        Assert.Contains("without_writes_s_mean", sweep.Json["verdict"]!["gains"]!.AsArray().Select(gain => $"{gain!["measure"]}"));
        Assert.Empty(sweep.Faults());
    }

    [Fact]
    public void A_version_that_can_overwrite_the_last_replica_is_not_called_safe()
    {
        using var sweep = new JudgedSweep(MisleadingConfigs.Of("bigvol_rare"), "--count", "500");
        MessageAssert.InOrder(sweep.Decision, "V2.2");
        Assert.DoesNotContain("build V2.2", sweep.Words, StringComparison.Ordinal);
        MessageAssert.InOrder(sweep.Text, "can overwrite the last replica");
        Assert.Equal("unless a disk dies", sweep.Cell("v2_2", "safe"));
    }

    [Fact]
    [Nightly]
    public void In_a_sweep_of_rules_safety_comes_first()
    {
        using var sweep = new JudgedSweep("ablations-failover", "--count", "4k");
        MessageAssert.InOrder(sweep.Text, "V2 no lineage loses writes in", "V2 loses none");
    }

    [Fact]
    [Nightly]
    public void More_scenarios_do_not_reverse_a_verdict() => Assert.All((string[])["1k", "10k", "100k"], count =>
    {
        using var sweep = new JudgedSweep(MisleadingConfigs.Of("hardware"), "--count", count);
        Assert.Equal("v2_2", (string)sweep.Json["verdict"]!["choice"]!);
    });

    [Fact]
    [Nightly]
    public void If_nothing_recovers_that_is_the_answer()
    {
        using var sweep = new JudgedSweep(MisleadingConfigs.Of("never"), "--count", "200", "--set", "parameters.rebuild_tail=held");
        Assert.Equal("No replica recovers under V1, V1.5, V2, V2.1 or V2.2.", sweep.Answer);
    }

    [Fact]
    public void A_recovery_that_outlasts_the_horizon_is_not_called_never()
    {
        using var sweep = new JudgedSweep(MisleadingConfigs.Of("pace_hours"), "--count", "200");
        Assert.Equal("is cut off", sweep.Cell("v1", "otherwise"));
        MessageAssert.InOrder(sweep.Remarks, "cut off", "under V1", "horizon");
    }

    [Fact]
    [Nightly]
    public void An_event_budget_that_could_change_the_answer_comes_first()
    {
        using var sweep = new JudgedSweep("fleet", "--count", "300", "--set", "parameters.sync_interval=100ms");
        MessageAssert.InOrder(sweep.Text, "Raise event_budget", "cut off", "under 4 versions");
        Assert.Equal("event_budget", (string)Assert.Single(sweep.Json["raise"]!.AsArray())!);
    }

    [Fact]
    [Nightly]
    public void Redirected_output_has_the_verdict_and_its_exception_for_best_effort()
    {
        using var folder = new TemporaryFolder();
        var (output, errors) = TestCli.Expect(ExitCode.Done, "run", "failover", "--count", "3k", "--out", folder.Path, "--no-slides");
        var answer = (string)JsonNode.Parse(File.ReadAllText(folder["report/verdict.json"]))!["answer"]!;
        MessageAssert.InOrder(output.Replace('\n', ' '), answer, "Under best_effort, every version can lose writes");
        Assert.DoesNotContain(answer[..20], errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("compare")]
    [InlineData("replay")]
    public void One_scenario_opens_with_its_lost_writes_and_has_no_raw_numbers(string command)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["stale.json"], """
            { "title": "The only replica misses 5 min, and is promoted", "durability": "best_effort", "expect": {},
              "parameters": { "replicas": 1, "write_rate": "100/s" },
              "timeline": [{ "time": "1s", "fault": "link_down", "node": 1 }, { "time": "301s", "fault": "disk_loss", "node": 0 },
                { "time": "302s", "fault": "link_up", "node": 1 }, { "time": "400s", "fault": "restart_same_address", "node": 0 }] }
            """);
        var (output, _) = TestCli.Expect(ExitCode.Done, command, folder["stale.json"]);
        MessageAssert.InOrder(string.Join(' ', output.Split('\n').Take(3)), "lost 30,000 acknowledged writes", "failed over");
        Assert.DoesNotMatch(@"caught up|NULL|\d\.\d{4,} bytes", output);
    }

    [Fact]
    public void No_title_asks_where_V1_should_stop_catching_up()
    {
        using var sweep = new JudgedSweep(MisleadingConfigs.Of("two"));
        Assert.Equal("What do V2's limits save and cost?", LimitSection.Of(sweep.Findings).Heading);
        Assert.Empty(LimitSection.Of(sweep.Findings).AllFigures);
    }
}
