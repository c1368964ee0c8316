using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Verdicts on configs such as a design review needs: with variants, several durability modes and failing primaries.</summary>
[Heavy]
public sealed class ReviewedConfigTests
{
    /// <summary>Both replicas restart, one after the other. Most catch up with 1 GiB, so the median is the same from there on.</summary>
    private const string _restarts = """
        { "name": "restarts", "count": 4000, "protocols": ["v1_5", "v2"],
          "parameters": { "write_rate": { "log_uniform": ["300/s", "16k/s"] }, "catchup_rate": "600MiB/s", "volume_bytes": "80GiB",
            "wal_capacity_bytes": "64GiB", "retention_bytes": { "choice": ["128MiB", "1GiB", "16GiB"] } },
          "weather": { "outage": "1min", "restart_probability": 1, "correlated_probability": 1, "correlated_delay": "3min" } }
        """;

    private const string _mixed = """
        { "name": "mixed", "count": 1500, "protocols": ["v1_5", "v1_5_built", "v2"],
          "durability": { "choice": ["best_effort", "sync_quorum"] },
          "weather": { "outage": { "log_uniform": ["1s", "20min"] }, "correlated_probability": 0.5, "correlated_delay": "20s" } }
        """;

    private const string _tuned = """
        { "name": "tuned", "count": 1500,
          "protocols": ["v1_5", "v2", "v2_shared_control", "v2_no_promotion_hold", "v2_3",
            { "name": "tuned", "of": "v1_5", "parameters": { "retention_bytes": "8GiB", "retention_time": "none" } }],
          "parameters": { "write_rate": { "log_uniform": ["100/s", "20k/s"] }, "catchup_rate": "100k/s", "wal_capacity_bytes": "16GiB" },
          "weather": { "outage": { "log_uniform": ["1s", "1h"] }, "restart_probability": 0.7, "correlated_probability": 0.5,
            "correlated_delay": "20s" } }
        """;

    [Fact]
    public void A_listed_retention_gets_advice_and_the_verdict_is_on_versions()
    {
        using var sweep = new JudgedSweep(_restarts);
        MessageAssert.InOrder(sweep.Text, "V2 with ", "V1.5 can lose acknowledged writes", "V2 can only if a disk dies");
        Assert.Equal("v2", (string)sweep.Json["verdict"]!["choice"]!);
        Assert.Empty(sweep.Faults());
    }

    [Theory]
    [NightlyData("1GiB", "gives up")]
    [InlineData("4TiB", "refuses the copy")]
    [Sampled]
    public void Ending_by_a_rule_is_told_apart_from_stalling(string volume, string ending)
    {
        using var sweep = new JudgedSweep($$"""
            { "name": "slow", "count": 100, "protocols": ["v1_5", "v2"], "weather": { "outage": "1min" },
              "parameters": { "write_rate": "2k/s", "catchup_rate": "1k/s", "volume_bytes": "{{volume}}", "rebuild_tail": "held" } }
            """);
        Assert.Equal(("stalls", ending), (sweep.Cell("v1_5", "otherwise"), sweep.Cell("v2", "otherwise")));
        Assert.Empty(sweep.Faults());
    }

    [Fact]
    public void A_single_version_that_loses_writes_says_so()
    {
        using var sweep = new JudgedSweep(_mixed, "--protocols", "v1_5");
        MessageAssert.InOrder(sweep.Text, "V1.5 can lose acknowledged writes", "sync_quorum", "Under best_effort");
    }

    [Fact]
    public void A_report_and_the_run_of_its_safety_test_agree()
    {
        using var report = new JudgedSweep(_mixed);
        using var run = new JudgedSweep(Encoding.UTF8.GetString(ConfigLock.Write(report.Findings.SafetyTest!.Config)));
        var versions = report.Findings.Config.Protocols;
        (Measure InTest, Measure Own)[] measures =
        [
            (Measure.LostInTest, Measure.Lost), (Measure.LeakedInTest, Measure.Leaked),
            (Measure.WithoutWritesInTest, Measure.WithoutWrites),
        ];
        foreach (var (version, (inTest, own)) in versions.SelectMany(version => measures.Select(measure => (version, measure))))
        {
            Assert.Equal(VersionMeasure.Of(report.Findings, inTest, version), VersionMeasure.Of(run.Findings, own, version));
            if (own.IsShare)
            {
                Assert.Equal(VersionMeasure.Cell(report.Findings, inTest, version), VersionMeasure.Cell(run.Findings, own, version));
            }

            Assert.All(versions, rival => Assert.Equal(
                VersionContrast.Of(report.Findings, inTest, version, rival) with { Measure = own },
                VersionContrast.Of(run.Findings, own, version, rival)));
        }

        Assert.All((JudgedSweep[])[report, run], sweep =>
        {
            MessageAssert.InOrder(sweep.Decision, "V2 over", "for safety");
            MessageAssert.InOrder(sweep.Text, "That is for sync_quorum", "Under best_effort");
            Assert.Empty(sweep.Faults());
        });
    }

    [Fact]
    [Nightly]
    public void The_run_of_a_safety_test_that_was_cut_short_claims_no_safety_either()
    {
        var config = Configs.Parse("""
            { "name": "syncs", "count": 100, "protocols": ["v1_5", "v2"], "parameters": { "sync_interval": "10ms" },
              "weather": { "outage": "3s" } }
            """);
        using var run = new JudgedSweep(Encoding.UTF8.GetString(ConfigLock.Write(SafetyTestConfig.Of(config))));
        Assert.StartsWith("Raise event_budget", run.Answer, StringComparison.Ordinal);
        Assert.Equal(("cut off", "none in 100"), (run.Cell("v1_5", "losses"), run.Cell("v2", "losses")));
    }

    /// <summary>Frequent syncs use up the events of V1.5, and only one scenario in 50 has them.</summary>
    [Fact]
    public void A_few_trials_that_were_cut_short_are_named_and_raise_the_upper_limit()
    {
        using var sweep = new JudgedSweep("""
            { "name": "syncs", "count": 400, "protocols": ["v1_5", "v2"], "weather": { "outage": "3s" },
              "parameters": { "sync_interval": { "choice": { "values": ["10ms", "10s"], "weights": [1, 49] } } } }
            """);
        MessageAssert.InOrder(sweep.Remarks, "failing primary", "cut off", "under V1.5");
        var table = SafetyTestSection.Of(sweep.Findings)!.Tables[0];
        var column = table.Columns.ToList().FindIndex(one => one.Name == "loss_high");
        var limits = table.Rows.Select(row => double.Parse(row.Cells[column].Value, CultureInfo.InvariantCulture)).ToList();
        Assert.InRange(limits[0], 2 * limits[1], 0.1);
        Assert.Empty(sweep.Faults());
    }

    [Fact]
    [Nightly]
    public void Every_listed_version_has_a_column()
    {
        using var sweep = new JudgedSweep(_tuned);
        Assert.Equal(
            ["v1_5", "tuned", "v2", "v2_shared_control", "v2_no_promotion_hold", "v2_3"], sweep.Table.Rows.Select(row => row.Version));
        Assert.Empty(sweep.Faults());
    }

    [Theory]
    [InlineData("""{ "time": "1s", "fault": "crash", "node": 1 }""", "node 1 never came back")]
    [InlineData("""{ "time": "1s", "fault": "crash", "node": 0 }""", "node 0 never came back")]
    [InlineData(
        """
        { "time": "1s", "fault": "link_down", "node": 1 }, { "time": "3s", "fault": "link_up", "node": 1 },
        { "time": "5min", "fault": "disk_loss", "node": 2 }
        """,
        "node 2 never came back", "recovered at first")]
    public void Compare_names_the_nodes_that_never_came_back(string faults, params string[] facts)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["dead.json"], $$"""{ "title": "A node dies", "expect": {}, "timeline": [{{faults}}] }""");
        var (output, _) = TestCli.Expect(ExitCode.Done, "compare", folder["dead.json"], "--protocols", "v2");
        MessageAssert.InOrder(output, ["did not recover", .. facts]);
        Assert.Contains("Is acknowledged data safe under sync_quorum?", output, StringComparison.Ordinal);
        Assert.DoesNotMatch("still behind|first recovery +recovered *\n", output);
    }

    [Fact]
    [Nightly]
    public void The_checker_finds_a_fault_planted_in_any_sentence_or_cell()
    {
        using var sweep = new JudgedSweep(_restarts);
        var (table, older) = (sweep.Table, sweep.Table.Rows[0]);
        sweep.Json["answer"] = "V2 never recovers in 1.0 % of outages, and V1.5 in 100 %.";
        sweep.Json["remarks"] = new JsonArray("V2 can have two primaries at once.");
        sweep.Json["recommendations"] = new JsonArray("Or keep V2.", "To change the design: build V1.5, which is safer than V2.");
        sweep.Json["rows"]![0]!["no_rebuild"] = 0.1234;
        sweep.Table = table with { Rows = [older with { Cells = [.. older.Cells.Select(_ => ReportCell.Of("12.34 %"))] }] };

        var faults = string.Join('\n', sweep.Faults());
        MessageAssert.Names(
            faults, "wrong about V2", "lacks the catch-up shares", "not come first", "no column", "the row of v1_5 has no_rebuild",
            "whether V1.5 can lose acknowledged writes", "whether V2 can have two primaries", "no label", "unsafe version");
        MessageAssert.Names(faults,
            [.. table.Columns.Skip(1).Where(column => column.Heading is not null).Select(column => $"{column.Name} under v1_5 is not")]);
    }
}
