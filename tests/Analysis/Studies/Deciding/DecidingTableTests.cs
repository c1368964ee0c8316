using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Which rows the answer's table shows, and which one is the advice.</summary>
[Heavy]
public sealed class DecidingTableTests
{
    private const string _v2 = "\"v2\"";

    /// <summary>The outage misses 2.29 GiB and outlasts V1.5's timer. A copy takes 9 min.</summary>
    private const string _longOutage = """
        "parameters": { "write_rate": "1k/s", "volume_bytes": "100GiB", "retention_bytes": { "choice": ["1GiB", "4GiB"] } },
        "weather": { "outage": "10min" }
        """;

    [Fact]
    public void A_row_has_the_smallest_value_and_lifts_the_limit_that_hides_it()
    {
        var sweep = DecidedSweep.Of(_longOutage);

        Assert.Equal(["retention_time=none", "retention_bytes=2.3GiB retention_time=none"], sweep.ChangesOf("v1_5"));
        Assert.Equal(["retention_bytes=2.3GiB"], sweep.ChangesOf("v2"));
        MessageAssert.InOrder(
            sweep.Text, "200 outages, sync_quorum no rebuild never recovers stalls over 1 min p99 recovery peak WAL",
            "\nV1.5 0 % none none",
            "\nretention_bytes=2.3GiB retention_time=none 100 % none none", "\nV1.5 patched", "\nV2 ", "\non a shared link",
            "\n> retention_bytes=2.3GiB 100 %", "\nV2 recommended 100 %");
    }

    /// <summary>The outage misses 7.1 GiB. Its replay takes 620 s, and a copy far longer.</summary>
    [Fact]
    public void Limits_that_end_a_replay_too_soon_move_together() => Assert.Matches(
        "^reservation_ttl=11min max_catchup_time=11min$",
        DecidedSweep.Of("""
            "parameters": { "write_rate": "1k/s", "catchup_rate": "4k/s", "retention_bytes": "8GiB", "wal_capacity_bytes": "1TiB",
                            "volume_bytes": "4TiB", "max_catchup_time": "1min", "reservation_ttl": "5min" },
            "weather": { "outage": "31min" }
            """, _v2).Advice);

    /// <summary>Nine outages in ten miss 2.29 GiB, and the others 22.9 GiB, which is more than the device.</summary>
    [Fact]
    public void A_setting_is_preferred_to_hardware_that_only_saves_more_rebuilds()
    {
        var sweep = DecidedSweep.Of("""
            "parameters": { "write_rate": "1k/s", "catchup_rate": "100k/s", "volume_bytes": "100GiB" },
            "weather": { "outage": { "choice": { "values": ["10min", "100min"], "weights": [9, 1] } } }
            """, _v2);

        Assert.Equal(["retention_bytes=2.3GiB", "wal_capacity_bytes=27GiB retention_bytes=23GiB"], sweep.ChangesOf("v2"));
        Assert.Equal("retention_bytes=2.3GiB", sweep.Advice);
    }

    /// <summary>A second replica alone would let the outage's 11.4 GiB of writes overflow the retention.</summary>
    [Fact]
    public void A_quorum_comes_with_what_it_needs_for_each_version_and_its_cost_is_marked()
    {
        var sweep = DecidedSweep.Of("""
            "durability": "sync_all", "weather": { "outage": "10min" },
            "parameters": { "replicas": 1, "write_rate": "5k/s", "catchup_rate": "50k/s", "volume_bytes": "500GiB" }
            """);

        const string Cure = "durability=sync_quorum replicas=2 retention_bytes=12GiB";
        Assert.Equal([$"{Cure} retention_time=none"], sweep.ChangesOf("v1_5"));
        Assert.Equal(Cure, sweep.Advice);
        Assert.Equal("slowest_s_p99", sweep.Rows.Single(row => row["advised"] == "true")["worse"]);
        Assert.Matches($@"> {Cure} 100 % none none \d+ s !", sweep.Text);
    }

    /// <summary>A copy takes a second, and a replay of the missed WAL 150 s.</summary>
    [Fact]
    public void A_change_that_avoids_rebuilds_but_recovers_more_slowly_is_not_advised()
    {
        var sweep =
            DecidedSweep.Of(""" "parameters": { "write_rate": "1k/s", "volume_bytes": "1MiB" }, "weather": { "outage": "10min" } """, _v2);

        Assert.Empty(sweep.ChangesOf("v2"));
        MessageAssert.InOrder(sweep.Answer, "No change that we tried clearly helps V2 without doing harm.");
    }

    /// <summary>A copy takes 102 s. Replaying 14 GiB takes minutes, and how much is worth replaying grows with the rates.</summary>
    [Fact]
    public void If_a_large_retention_recovers_more_slowly_the_rule_is_advised()
    {
        var sweep = DecidedSweep.Of("""
            "parameters": { "write_rate": { "log_uniform": ["100/s", "20k/s"] }, "volume_bytes": "20GiB", "rebuild_rate": "200MiB/s" },
            "weather": { "outage": { "log_uniform": ["1s", "1h"] } }
            """, _v2);

        Assert.Matches(@"\n> retention_bytes=auto [78]\d % none none [\d.]+ (s|min) \d", sweep.Text);
    }

    /// <summary>Both replicas drop out together, so a quorum saves the writes but stalls them.</summary>
    [Fact]
    public void A_cure_that_does_clear_harm_is_not_advised()
    {
        var sweep = DecidedSweep.Of("""
            "durability": "best_effort", "parameters": { "retention_bytes": "8GiB" },
            "weather": { "outage": "5min", "correlated_probability": 1, "primary_losses": 1,
              "primary_loss_delay": "280s", "primary_loss": "25s" }
            """, _v2);

        var quorum = sweep.Rows.Single(row => row["change"].Contains("sync_quorum", StringComparison.Ordinal));
        Assert.Equal(("0", "false"), (quorum["losses"], quorum["advised"]));
        Assert.Contains("no_writes_over_a_minute", quorum["worse"], StringComparison.Ordinal);
    }

    /// <summary>
    /// A held copy takes 85 min, in which 19.5 GiB are written. The outage misses more than any device that is tried in its place.
    /// </summary>
    [Fact]
    public void Hardware_that_saves_replicas_is_shown_with_its_smallest_value()
    {
        var sweep = DecidedSweep.Of("""
            "parameters": { "write_rate": "1k/s", "volume_bytes": "1000GiB", "wal_capacity_bytes": "2GiB", "rebuild_tail": "held" },
            "weather": { "outage": "10min" }
            """, _v2);

        MessageAssert.InOrder(sweep.Text, "\nV2 0 % 100 % none never", "\nwal_capacity_bytes=20GiB 0 % none none");
    }

    /// <summary>The outage misses 39 MiB, or 780 MiB in a burst.</summary>
    [Fact]
    public void The_fault_that_causes_a_harm_is_shown_beside_the_setting_that_cures_it()
    {
        var sweep = DecidedSweep.Of("""
            "parameters": { "write_rate": "1k/s", "catchup_rate": "100k/s" },
            "weather": { "outage": "10s", "burst_probability": 0.5, "burst_factor": 20, "spike_probability": 0.5 }
            """, _v2);

        Assert.Equal([sweep.Advice!, "burst_probability=0"], sweep.ChangesOf("v2"));
        Assert.Matches(@"^retention_bytes=\d+MiB$", sweep.Advice);
    }

    /// <summary>At ten writes a second, one is usually on its way for 200 ms, but seldom for 20 ms.</summary>
    [Fact]
    public void Lost_writes_get_a_column_only_where_there_are_some_and_their_cause_a_row()
    {
        var sweep = DecidedSweep.Of("""
            "durability": "best_effort", "parameters": { "write_rate": { "uniform": ["5/s", "20/s"] }, "latency": "200ms" },
            "weather": { "outages": 0, "primary_losses": 1 }
            """, _v2);

        MessageAssert.InOrder(sweep.Text, "stalls over 1 min lost writes p99", "\nlatency=20ms");
        Assert.DoesNotContain("lost", DecidedSweep.Of(_longOutage).Text, StringComparison.Ordinal);
    }

    /// <summary>Every replica catches up, but V2 must wait for the control plane to register a restart.</summary>
    [Fact]
    public void If_no_share_can_improve_the_time_decides() => Assert.Contains(
        "restart_probability=0",
        DecidedSweep.Of("""
            "parameters": { "write_rate": "10/s" },
            "weather": { "outage": "5s", "restart_probability": 1, "control_outage_probability": 0.5, "control_outage": "10min" }
            """, _v2).ChangesOf("v2"));

    [Fact]
    public void Without_outages_the_shares_of_recoveries_are_dashes()
    {
        var sweep = DecidedSweep.Of(""" "weather": { "outages": 0 } """);

        MessageAssert.InOrder(sweep.Answer, "No replica falls behind under V1.5 or V2.", "\nV1.5 – – none –", "\nV2 – – none –");
        Assert.All(sweep.Findings.Answer().Measures!.Rows, row => Assert.DoesNotContain(row.Cells, cell => cell.Text == "100\u00a0%"));
    }

    [Theory]
    [InlineData(""" "parameters": { "wal_capacity_bytes": { "of": "retention_bytes", "times": 4 } } """, "retention_bytes")]
    [InlineData(""" "parameters": { "catchup_rate": "5k/s", "write_rate": { "of": "catchup_rate", "times": 0.5 } } """, "catchup_rate")]
    [InlineData(""" "weather": { "outage": { "of": "retention_time", "times": 2 } } """, "retention_time")]
    public void A_change_is_not_tried_if_it_is_invalid_or_would_change_the_scenarios(string members, string key)
    {
        Assert.Contains(new ChangeList(Configs.With("\"seed\": 1"), ProtocolVersion.V2).All, change => change.Key == key);
        Assert.DoesNotContain(new ChangeList(Configs.With(members), ProtocolVersion.V2).All, change => change.Key == key);
    }

    [Theory]
    [InlineData("0", "2s")]
    [InlineData("1", "9s")]
    public void The_longer_timeout_covers_a_round_trip_in_a_spike(string probability, string timeout)
    {
        var config = Configs.With($$"""
            "parameters": { "barrier_timeout": "200ms" }, "weather": { "spike_probability": {{probability}}, "spike_latency": "4s" }
            """);

        Assert.Equal(timeout, new ChangeList(config, ProtocolVersion.V2).All.Single(change => change.Key == "barrier_timeout").Text);
    }

    [Fact]
    public void A_report_that_cannot_simulate_a_version_says_so_and_keeps_the_file()
    {
        using var folder = new TemporaryFolder();
        var twin = ProtocolVersion.Create<ProtocolV2>("twin", "Twin");
        var config = Configs.Parse(DecidedSweep.ConfigOf(_longOutage, _v2)).With([ProtocolVersion.V2, twin]);
        var page = ReportedSweep.Run(config, folder["out"]).ReportPath;
        var written = File.ReadAllText(folder["out/report/deciding.csv"]);
        MessageAssert.InOrder(written, "retention_bytes=2.3GiB,v2,", ",twin,");

        var (_, said) = TestCli.Expect(ExitCode.Done, "report", folder["out"], "--no-slides");

        Assert.Equal(written, File.ReadAllText(folder["out/report/deciding.csv"]));
        MessageAssert.InOrder(File.ReadAllText(page), "What decides this?", "only the program that defines Twin can simulate it");
        MessageAssert.InOrder(said, "Twin", "Does recovery complete?", "only the program that defines Twin");
    }
}
