using WalSweep.Tests.Analysis.Verdicts;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>An answer recommends at most one design and one set of values.</summary>
public sealed class RecommendationTests
{
    /// <summary>The outages miss 0.23 or 6.9 GiB, and a copy takes 26 min.</summary>
    private const string _slowCopy = """
        "parameters": { "write_rate": "1k/s", "retention_bytes": { "choice": ["100MiB", "1GiB", "2GiB"] }, "volume_bytes": "300GiB",
          "catchup_rate": "100k/s" },
        "weather": { "outage": { "choice": ["1min", "30min"] } }
        """;

    public static TheoryData<string> ShippedSweeps =>
    [
        .. Directory.GetFiles(Golden.PathOf("configs"), "*.json").Select(path => Path.GetFileNameWithoutExtension(path))
            .Except(["walsweep.schema", "server"]),
    ];

    [Fact]
    public void Values_compared_under_one_version_are_the_table_and_only_one_is_advised()
    {
        var answer = AnswerOf($""" "protocols": ["v2"], {_slowCopy}""", scenarios: 600);
        Assert.Equal("V2 by retention", answer.Table!.Columns[0].Heading);
        MessageAssert.InOrder(answer.Sentences[0], "For V2, set the retention to 8 GiB.");
        MessageAssert.InOrder(Assert.Single(answer.Recommendations).Action, "To tune V2: set the retention to 8 GiB.");
    }

    /// <summary>A copy takes 40 s, and so does a replay of about 1 GiB.</summary>
    [Fact]
    public void A_lower_retention_stays_among_the_listed_ones_and_says_how_much_more_it_sends()
    {
        var answer = AnswerOf("""
            "protocols": ["v2"], "weather": { "outage": { "uniform": ["30s", "15min"] } },
            "parameters": { "write_rate": { "uniform": ["200/s", "2k/s"] }, "catchup_rate": "8k/s", "volume_bytes": "40GiB",
              "rebuild_rate": "1GiB/s", "retention_bytes": { "choice": ["1.5GiB", "5GiB", "10GiB"] } }
            """);
        MessageAssert.InOrder(
            answer.ToSet!.Text, "set the retention to 1.5 GiB. Gain, averaged over the listed retention values: mean recovery time",
            "Price: data sent", "GiB →");
    }

    /// <summary>Less retention lets slightly fewer discarded writes return, but recovery gets slower.</summary>
    [Fact]
    [Heavy]
    public void A_gain_that_is_real_but_tiny_is_no_reason_for_a_change()
    {
        var config = ConfigReader.Load(Golden.PathOf("configs/failover.json")).With([ProtocolVersion.V15]).EndingAt(20_000);
        var study = LimitStudy.For(config, new(), default)!;
        Assert.Equal(["catchup_rate"], study.SettingChanges.Select(change => change.Setting.Key));
    }

    /// <summary>A copy takes 3 s, so 32 MiB is as fast as 256 MiB, but copies more often.</summary>
    [Fact]
    [Heavy]
    public void Of_two_small_retentions_that_are_as_fast_the_one_that_sends_less_is_advised() => MessageAssert.InOrder(
        AnswerOf("""
            "protocols": ["v2"], "weather": { "outage": { "log_uniform": ["3s", "20min"] } },
            "parameters": { "write_rate": "2k/s", "catchup_rate": "7k/s", "volume_bytes": "1.5GiB", "rebuild_rate": "500MiB/s",
              "retention_bytes": { "choice": ["32MiB", "256MiB", "6GiB"] } }
            """).ToSet!.Action,
        "retention to 256 MiB");

    /// <summary>The outage misses 14 GiB, and 20 GiB are written during a copy.</summary>
    [Fact]
    [Heavy]
    public void A_larger_device_comes_with_the_retention_that_suits_it()
    {
        var answer = AnswerOf("""
            "protocols": ["v2"], "weather": { "outage": "1h" },
            "parameters": { "write_rate": "1k/s", "catchup_rate": "50k/s", "volume_bytes": "1TiB", "wal_capacity_bytes": "4GiB" }
            """);
        MessageAssert.InOrder(answer.ToSet!.Action, "WAL device to 24 GiB and the retention to 16 GiB");
    }

    /// <summary>A replica that is being rebuilt cannot take over. One that has caught up can, and lacks the latest writes.</summary>
    [Fact]
    [Heavy]
    public void More_lost_writes_under_best_effort_are_named_as_a_price() => MessageAssert.InOrder(
        AnswerOf("""
            "protocols": ["v2"], "durability": "best_effort", "parameters": { "replicas": 1, "volume_bytes": "300GiB", "latency": "20ms" },
            "weather": { "outage": "2min", "primary_losses": 1, "primary_loss_delay": "8min", "primary_loss": "5min" }
            """).ToSet!.Text,
        "set the retention", "Price: acknowledged writes lost");

    [Fact]
    [Heavy]
    public void The_best_of_the_listed_values_of_any_setting_gets_its_effect_and_a_command()
    {
        var advice = AnswerOf(
            """
            "protocols": ["v1_5"], "weather": { "outage": "20min" },
            "parameters": { "volume_bytes": "300GiB", "retention_bytes": "10GiB", "retention_time": { "choice": ["5min", "1h"] } }
            """,
            scenarios: 600).ToSet!;
        MessageAssert.InOrder(
            advice.Text, "set the retention time to 1 h. Gain, averaged over the listed retention time values: mean recovery time");
        Assert.Contains("parameters.retention_time=1h", advice.CommandFor(new(Configs.With("\"seed\": 1"), "x")));
    }

    [Fact]
    public void The_headline_compares_the_best_variant_of_each_version()
    {
        var answer = AnswerOf($$"""
            "protocols": ["v1_5", "v2", { "name": "roomy", "of": "v2", "parameters": { "retention_bytes": "8GiB" } },
              { "name": "patient", "of": "v1_5", "parameters": { "retention_bytes": "8GiB", "retention_time": "none" } }],
            {{_slowCopy}}
            """);
        MessageAssert.InOrder(Assert.Single(answer.Sentences), "roomy catches up in 100 % of scenarios, and patient in 100 %");
        Assert.Equal(("roomy", "patient"), (answer.Versions!.Choice.Name, answer.Versions.RunnerUp.Name));
    }

    /// <summary>A variant's own retention would overrule a plain <c>--set</c>.</summary>
    [Theory]
    [Heavy]
    [InlineData("\"v2\"")]
    [InlineData("""{ "name": "ours", "of": "v2", "parameters": { "retention_bytes": "1GiB" } }""")]
    public void Each_command_runs_what_is_recommended(string version)
    {
        using var folder = new TemporaryFolder();
        var config = $$"""{ "name": "x", "count": 200, "protocols": ["v1_5", {{version}}], {{_slowCopy}} }""";
        using var sweep = new JudgedSweep(config);
        Directory.CreateDirectory(folder["x"]);
        File.WriteAllBytes(folder["x/config.lock.json"], ConfigLock.Write(sweep.Findings.Config));

        Assert.Equal(2, sweep.Opening.Recommendations.Count);
        foreach (var command in sweep.Opening.Recommendations.Select(advice => advice.CommandFor(new(sweep.Findings.Config, folder["x"]))))
        {
            TestCli.Expect(ExitCode.Done, [.. command[1..], "--no-report"]);
            var versions = StoredRows.Of(command[^1], ["protocol", "path"]).GroupBy(row => row["protocol"]);
            Assert.Contains(versions, rows => rows.All(row => row["path"] == "catchup"));
        }
    }

    [Theory]
    [Nightly]
    [MemberData(nameof(ShippedSweeps))]
    public void A_shipped_sweep_answers_in_at_most_four_blocks(string name)
    {
        using var sweep = new JudgedSweep(name, "--count", "5000");
        var answer = new ReportStudies(sweep.Findings, new(), default).Decide(sweep.Opening);
        var lines = answer.Lines(160, isTerminal: false, _ => "walsweep run");
        var blocks = string.Join('\n', lines).Split("\n\n");

        Assert.Equal(2 + (answer.Deciding is null ? 0 : 1) + Math.Sign(answer.Recommendations.Count), blocks.Length);
        Assert.InRange(blocks[0].Split('\n').Count(line => line != answer.StoppedWrites), 1, 5);
        Assert.Equal(answer.Recommendations.Count, blocks[^1].Split('\n').Count(line => line == "    walsweep run"));
    }

    private static SweepAnswer AnswerOf(string members, int scenarios = 200) =>
        Studied.Answer(new SimulatedFindings(Configs.With(members), scenarios).Findings);
}
