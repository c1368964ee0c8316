using System.Text.Json.Nodes;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Checking;

/// <summary><c>check</c> never passes what a sweep of the same config fails.</summary>
[Sampled]
public sealed class SweepSearchTests : IDisposable
{
    /// <summary>With so few sequences, the scenarios decide.</summary>
    private static readonly string[] _leastSearch = ["--faults", "1", "--random", "0"];

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_copy_that_gets_none_of_its_link_breaks_the_promise_instead_of_leaving_it_undecided()
    {
        var result = Check(SharedLink("\"30k/s\""))["promises"]!["not_recovered"]!;

        Assert.Equal(("broken", 1), ((string?)result["result"], (int)result["shortest"]!["cluster"]!));
        Assert.Matches(@"never be rebuilt, because writes of 117.MiB/s .* of 95\.4.MiB/s\.$", (string?)result["shortest"]!["text"]);
    }

    [Fact]
    [Heavy]
    public void Two_copies_that_stall_each_other_are_named_as_the_cause()
    {
        var command = new[] { "check", SharedLink("\"60MB/s\""), "--durability", "best_effort", "--faults", "2", "--kinds", "link" };

        var (output, _) = TestCli.Expect(ExitCode.Unequal, [.. command, "--random", "0", "--json"]);

        Assert.Contains("to each of 2 copies take the whole rebuild_rate", output, StringComparison.Ordinal);
    }

    /// <summary>Only in about one scenario of 100 do the faster writes, 24 MB/s, meet the slower link.</summary>
    [Fact]
    [Heavy]
    public void A_flaw_of_a_rare_cluster_is_found_among_the_scenarios_and_replays()
    {
        var config = SharedLink(
            """{ "choice": { "values": ["1k/s", "6k/s"], "weights": [9, 1] } }""",
            """{ "choice": { "values": ["20MB/s", "1GB/s"], "weights": [1, 9] } }""");

        var (exitCode, output, _) = TestCli.RunAt(100, ["check", config, .. _leastSearch, "--strict", "--out", _folder["found"]]);

        Assert.Equal(ExitCode.Unequal, exitCode);
        Assert.Matches(@"recovers: BROKEN on the cluster of scenario \d+\.", output);
        TestCli.Expect(ExitCode.Done, "compare", _folder["found"]);
    }

    [Fact]
    [Heavy]
    public void Scenarios_that_are_cut_short_leave_recovery_undecided()
    {
        var config = ConfigFiles.Write(_folder, """
            { "protocols": ["v2_3"], "parameters": { "event_budget": 60, "write_rate": "1k/s" },
              "weather": { "outage": "20s", "outages": 16, "outage_gap": "1min" } }
            """);

        var found = Check(config, "--kinds", "link");

        Assert.Equal(0, (int)found["undecided"]!);
        Assert.Equal(("holds", "undecided"), (ResultOf(found, "lost"), ResultOf(found, "not_recovered")));
        var (output, _) = TestCli.Expect(ExitCode.Unequal, ["check", config, .. _leastSearch, "--kinds", "link", "--strict"]);
        MessageAssert.Names(output, "ran out of events");
    }

    /// <summary>The slow link leaves the copy 100 kB/s, so it takes 23 days.</summary>
    [Fact]
    public void A_replica_that_recovers_only_after_the_horizon_leaves_recovery_undecided()
    {
        var config = ConfigFiles.Write(_folder, """
            { "protocols": ["v2"], "weather": { "outage": "10min" },
              "parameters": { "write_rate": "100MB/s", "rebuild_tail": "shared", "volume_bytes": "200GB", "retention_bytes": "64MiB",
                "rebuild_rate": { "choice": ["100.1MB/s", "1GB/s", "2GB/s"] } } }
            """);

        var found = Check(config, "--kinds", "link");

        Assert.Equal((0, "undecided"), ((int)found["undecided"]!, ResultOf(found, "not_recovered")));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false, "--kinds", "link,crash")]
    [InlineData(false, "--lost-disks", "1")]
    public void Scenarios_with_faults_that_were_ruled_out_are_left_out(bool areTried, params string[] options)
    {
        var config = ConfigFiles.Write(_folder, """
            { "protocols": ["v2_3"], "weather": { "primary_losses": 2, "disk_loss_probability": 1, "isolation_probability": 0 } }
            """);

        Assert.Equal(areTried, (int)Check(config, options)["scenarios"]! > 0);
    }

    [Fact]
    [Heavy]
    public void No_promise_holds_that_the_rows_of_a_generated_config_break()
    {
        var broken = 0;
        foreach (var seed in Enumerable.Range(TestSample.Seed, TestSample.Size(small: 3, full: 40)))
        {
            var drawn = new PlausibleConfigs(seed).NextForReview(count: 300);
            drawn["parameters"]!["rebuild_tail"] = seed % 2 == 0 ? "shared" : "held";
            drawn["parameters"]!["rebuild_rate"] = JsonNode.Parse("""{ "log_uniform": ["1MiB/s", "2GiB/s"] }""");
            drawn["parameters"]!["retention_bytes"] = "64MiB";
            drawn["durability"] = drawn["durability"] is JsonObject ? "sync_quorum" : (string?)drawn["durability"];
            var (config, results) = (ConfigFiles.Write(_folder, drawn.ToJsonString()), _folder[$"sweep-{seed}"]);
            TestCli.Expect(ExitCode.Done, "run", config, "--no-report", "--out", results);
            var rows = StoredRows.Of(results).ToLookup(row => row["protocol"]);
            foreach (var found in CheckAll(config))
            {
                var promises = rows[(string)found!["protocol"]!].SelectMany(BrokenIn).Distinct().ToList();
                broken += promises.Count;
                Assert.All(promises, promise => Assert.True(ResultOf(found, promise) != "holds", $"{promise}: {found} {drawn}"));
            }
        }

        Assert.True(broken > 0, "no sweep broke a promise");
    }

    private static IEnumerable<string> BrokenIn(Dictionary<string, string> row)
    {
        (string Promise, bool IsBroken)[] promises =
        [
            ("lost", row.Number("lost_entries") > 0), ("came_back", row.Number("leaked_entries") > 0),
            ("not_recovered", row["ended"] is not ("completed" or "unavailable")),
        ];
        return promises.Where(one => one.IsBroken).Select(one => one.Promise);
    }

    private static string? ResultOf(JsonNode found, string promise) => (string?)found["promises"]![promise]!["result"];

    private static JsonNode Check(string config, params string[] options) => CheckAll(config, options)[0]!;

    private static JsonArray CheckAll(string config, params string[] options)
    {
        var (exitCode, output, errors) = TestCli.Run(["check", config, .. _leastSearch, "--json", .. options]);
        Assert.True(exitCode is ExitCode.Done or ExitCode.Unequal, errors);
        return JsonNode.Parse(output)!["results"]!.AsArray();
    }

    private string SharedLink(string writeRate, string rebuildRate = "\"100MB/s\"") => ConfigFiles.Write(_folder, $$"""
        { "protocols": ["v2"], "weather": { "outage": "10min" },
          "parameters": { "write_rate": {{writeRate}}, "rebuild_rate": {{rebuildRate}}, "rebuild_tail": "shared",
            "volume_bytes": "2TB", "wal_capacity_bytes": "1GB", "retention_bytes": "64MiB" } }
        """);
}
