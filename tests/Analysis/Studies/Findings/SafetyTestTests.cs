using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The report of a sweep in which no primary fails tests safety itself.</summary>
[Heavy]
public sealed class SafetyTestTests : IDisposable
{
    private const string _bothFail =
        """ "outage": { "log_uniform": ["1s", "1h"] }, "correlated_probability": 0.3, "correlated_delay": "20s" """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [NightlyData("\"sync_quorum\"")]
    [InlineData("""{ "choice": ["best_effort", "sync_all", "sync_quorum"] }""")]
    [Sampled]
    public void Its_figures_equal_a_recount_from_the_rows_of_its_own_sweep(string durability)
    {
        Run($"\"durability\": {durability}, \"rows\": {{ \"every\": 7 }}, \"weather\": {{ {_bothFail} }}");
        TestCli.Expect(ExitCode.Done, "run", _folder["out/report/safety-test.json"], "--out", _folder["test"], "--no-report");
        var stored = StoredRows.Of(_folder["test"]);
        JudgedSweep.MarkEnds(stored, ConfigReader.Load(_folder["out/report/safety-test.json"]));
        var rows = stored.ToLookup(row => (row.GetValueOrDefault("durability", "sync_quorum"), row["protocol"]));
        var lines = StoredRows.OfCsv(File.ReadAllText(_folder["out/report/safety-test.csv"]));
        Assert.Equal(rows.Count, lines.Count);
        Assert.Contains(lines, line => line.Number("losses") > 0 && line.Number("leaks") > 0);
        foreach (var line in lines)
        {
            var trials = rows[(line["mode"], line["protocol"])].ToList();
            var (lost, leaked) = (trials.FindAll(row => row["lost_entries"] != "0"), trials.FindAll(row => row["leaked_entries"] != "0"));
            Assert.Equal([trials.Count, lost.Count, leaked.Count], ((string[])["trials", "losses", "leaks"]).Select(line.Number));
            Assert.Equal(lost.FirstOrDefault()?["scenario"] ?? "", line["first_loss_scenario"]);
            Assert.Equal(leaked.FirstOrDefault()?["scenario"] ?? "", line["first_leak_scenario"]);
            var settled = trials.FindAll(row => !row.ContainsKey(Recount.Unsettled));
            Assert.Equal(settled.Average(row => row.Number("unavailable_s")), line.Number("unavailable_s_mean"), tolerance: 1e-5);
            Assert.Equal(
                settled.Average(row => row.Number("unavailable_s") + row.Number("blocked_s")), line.Number("without_writes_s_mean"), 1e-5);
        }
    }

    [Fact]
    public void The_primary_fails_once_within_two_minutes_for_ten_minutes_in_four_equally_likely_ways()
    {
        var source = new Lab(default).Get(new SafetyTestStudy(ConfigReader.Load(Config("\"weather\": { \"outage_start\": \"7s\" }"))))!
            .Config.CreateSource();
        var (timeline, kinds) = (new Fault[ScenarioSource.TimelineCapacity], new List<string>());
        for (int scenario = 0; scenario < 4000; scenario++)
        {
            int count = source.Draw(scenario, out _, timeline, new double[source.VariedCount], out _);
            Fault[] faults = [.. timeline.Take(count).Where(fault => fault.Node == 0)];
            Assert.InRange(faults[0].TimeS, 7, 127);
            Assert.Equal(600, faults[^1].TimeS - faults[0].TimeS, tolerance: 1e-9);
            kinds.Add(string.Join('+', faults.Take(faults.Length / 2).Select(fault => fault.Kind)));
        }

        Assert.Equal(["Crash", "DiskLoss", "IsolationStart", "IsolationStart+LinkDown"], kinds.Distinct().Order(StringComparer.Ordinal));
        Assert.All(kinds.CountBy(kind => kind), kind => Assert.InRange(kind.Value, 880, 1120));
    }

    [Fact]
    public void The_first_table_shows_it_and_each_listed_example_replays_its_loss()
    {
        Run($"\"weather\": {{ {_bothFail} }}");
        Assert.Matches(@"lost if the primary fails too [\d.]+.% [\d.]+.% none in 2,000 ", PageText());

        var lines = StoredRows.OfCsv(File.ReadAllText(_folder["out/report/safety-test.csv"]));
        var config = _folder["out/report/safety-test.json"];
        Assert.Contains(lines, line => line["protocol"] == "v1_5" && line["first_loss_scenario"].Length > 0);
        foreach (var (example, column) in new[] { ("first_loss_scenario", "lost_entries"), ("first_leak_scenario", "leaked_entries") })
        {
            foreach (var line in lines.Where(line => line[example].Length > 0))
            {
                var replay = TestCli.Expect(ExitCode.Done, "replay", config, "--scenario", line[example], "--protocol", line["protocol"]);
                Assert.Matches($@"\n{column} +[1-9]", replay.Output);
            }
        }

        // The test's promotions count in no other figure.
        Assert.All(StoredRows.OfCsv(File.ReadAllText(_folder["out/report/summary.csv"])), line =>
            Assert.Equal(("2000", "0", "0"), (line["trials"], line["with_losses"], line["with_leaks"])));
    }

    [Fact]
    public void A_sample_without_a_loss_does_not_outweigh_a_sequence_that_was_found()
    {
        var (output, _) = Run("""  "weather": { "outage": { "log_uniform": ["1s", "1h"] } }""");
        MessageAssert.Names(output, "V1 and V1.5 can lose acknowledged writes. V2 can only if a disk dies.");
        MessageAssert.Names(PageText(), "Are acknowledged writes safe? no no unless a disk dies", "V1.5 lost no write in this sample");
        Assert.Equal("v2", ChoiceIn("out"));
    }

    [Fact]
    public void A_horizon_before_the_end_of_the_failure_is_lifted_for_the_test()
    {
        Run("""  "parameters": { "horizon": "1min" }""");
        MessageAssert.Names(PageText(), "none in 2,000");
    }

    [Theory]
    [NightlyData("""  "parameters": { "event_budget": 20 }""")]
    [InlineData("""  "protocols": ["v1_5", { "name": "x", "of": "v2", "parameters": { "horizon": "3700s", "event_budget": 20 } }]""")]
    [Sampled]
    public void Limits_that_would_cut_its_trials_short_are_lifted(string limits)
    {
        Run($"{limits}, \"weather\": {{ {_bothFail} }}");
        TestCli.Expect(ExitCode.Done, "run", _folder["out/report/safety-test.json"], "--out", _folder["test"], "--no-report");
        Assert.DoesNotContain(StoredRows.Of(_folder["test"]), row => row["ended"] == "event_budget");
    }

    [Fact]
    public void A_design_without_a_lease_is_not_recommended_although_it_is_faster()
    {
        Run("""
            "protocols": ["v2",
              { "name": "fast", "of": "v2", "rules": { "fencing": "v1_5" }, "parameters": { "retention_bytes": "4GiB" } }],
            "weather": { "outage": { "log_uniform": ["20s", "1min"] } }
            """);
        MessageAssert.Names(PageText(), "Is there only one primary? yes no");
        Assert.Equal("v2", ChoiceIn("out"));
    }

    [Fact]
    public void A_rare_loss_outweighs_a_faster_recovery()
    {
        Run("""
            "protocols": [{ "name": "leased", "of": "v1_5", "rules": { "fencing": "v2" } }, "v2"],
            "weather": {
              "outage": { "log_uniform": ["1s", "10min"] }, "outages": 3, "correlated_probability": 0.05, "correlated_delay": "0.001us"
            }
            """);
        Assert.Equal("v2", ChoiceIn("out"));
    }

    [Fact]
    [Nightly]
    public void Its_own_sweep_opens_with_what_the_versions_lose()
    {
        Run($"\"weather\": {{ {_bothFail} }}");
        string output = TestCli.Expect(ExitCode.Done, "run", _folder["out/report/safety-test.json"], "--out", _folder["test"]).Output;
        MessageAssert.InOrder(output, "V1.5 loses writes in", "V2 loses none", "lost writes");
        Assert.Equal("v2", ChoiceIn("test"));
    }

    [Fact]
    public void A_sweep_of_rules_says_which_one_the_test_needs() => MessageAssert.Names(
        Run($"\"protocols\": [\"v2\", \"v2_no_lineage_promotion\"], \"weather\": {{ {_bothFail} }}").Output,
        "V2 no lineage can lose acknowledged writes. V2 can only if a disk dies.");

    [Theory]
    [InlineData("in_place", true)]
    [InlineData("beside", false)]
    public void V2_2_is_said_to_lose_the_volume_only_if_it_rebuilds_in_place(string target, bool isSaid)
    {
        var (output, _) = Run($$""" "protocols": ["v2_2"], "parameters": { "rebuild_target": "{{target}}" }""");
        Assert.Equal(isSaid, output.Contains("lose the volume", StringComparison.Ordinal));
    }

    [Fact]
    public void If_it_cannot_run_the_report_is_written_and_says_why()
    {
        var (output, _) = Run("""  "parameters": { "lease_timeout": { "of": "primary_loss", "times": 10 } }""");
        MessageAssert.Names(output, "Safety is not tested", "lease_timeout");
        Assert.DoesNotContain("none in", PageText(), StringComparison.Ordinal);
    }

    /// <summary>The expected shares come from separate sweeps for each version's settings, before there were variants.</summary>
    [Fact]
    [Nightly]
    public void One_run_gives_the_fair_comparison()
    {
        const string Device = """parameters.wal_capacity_bytes={"log_uniform": ["20GiB", "256GiB"]}""";
        const string Replay = """parameters.catchup_rate={"log_uniform": ["220MiB/s", "2GiB/s"]}""";
        string output = TestCli.Expect(
            ExitCode.Done, "run", "fleet", "--count", "60k", "--protocols", "v1,v1_5,v2,v2_2,v1_5_tuned",
            "--set", Device, "--set", Replay, "--set", "parameters.rate_estimate=1", "--set", "parameters.rebuild_tail=held",
            "--out", _folder["out"], "--no-slides").Output;
        MessageAssert.InOrder(output, "tuned", "needs no rebuild", "89 %", "V2.2 can overwrite the last replica and lose the volume");
        Assert.Equal("v2_2", ChoiceIn("out"));
        Assert.DoesNotContain("build V2.2", output + File.ReadAllText(_folder["out/report/verdict.json"]), StringComparison.Ordinal);
        void Check(string table, string column, double tolerance, params double[] percents) => Assert.All(
            StoredRows.OfCsv(File.ReadAllText(_folder[$"out/report/{table}.csv"])).Zip(percents),
            pair => Assert.Equal(pair.Second, 100 * pair.First.Number(column) / pair.First.Number("trials"), pair.Second * tolerance));
        Check("summary", "caught_up", 0.015, 0, 55, 62, 87, 92);
        Check("summary", "not_recovered", 0.06, 0, 0, 3.9, 0, 0);
        Check("safety-test", "losses", 0.1, 12, 3.4, 0, 0, 3.3);
        Check("safety-test", "leaks", 0.15, 29, 1.7, 0, 0, 1.8);
    }

    private string? ChoiceIn(string results) =>
        (string?)JsonNode.Parse(File.ReadAllText(_folder[$"{results}/report/verdict.json"]))!["verdict"]!["choice"];

    private string Config(string keys) => ConfigFiles.Write(_folder, $$"""{ "name": "test", "count": 2000, {{keys}} }""");

    private (string Output, string Errors) Run(string keys) =>
        TestCli.Expect(ExitCode.Done, "run", Config(keys), "--out", _folder["out"], "--no-slides");

    /// <summary>The page's words, with one space between them.</summary>
    private string PageText() => Regex.Replace(File.ReadAllText(_folder["out/report/index.html"]), @"(<[^>]*>|[ \n])+", " ");
}
