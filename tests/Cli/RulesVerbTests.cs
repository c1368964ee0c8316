using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

public sealed class RulesVerbTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Heavy]
    public void The_same_start_and_target_need_nothing()
    {
        string output = Run("rules", "bursty", "--from", "V2", "--to", "v2", "--faults", "3", "--out", _folder["plan"]);
        Assert.StartsWith("V2 is the same as the target, so there is nothing to build.", output, StringComparison.Ordinal);
        Assert.Contains("As it is, V2 can ", output, StringComparison.Ordinal);
        Assert.DoesNotContain("Safe means", output, StringComparison.Ordinal);
        Assert.Contains("Safe means", File.ReadAllText(_folder["plan/details.txt"]), StringComparison.Ordinal);
        Assert.Equal([ProtocolVersion.V2], ConfigReader.Load(_folder["plan/design.json"]).Protocols);
        Assert.Single(StoredRows.OfCsv(File.ReadAllText(_folder["plan/rules.csv"])));
    }

    [Theory]
    [InlineData("--from", "v7", "v1_5_tuned")]
    [InlineData("--to", "established", "v2_3_established")]
    [InlineData("--faults", "2", "3 to 5")]
    public void A_wrong_option_is_refused_with_the_choices(string option, string value, string choice)
    {
        var (exitCode, _, errors) = TestCli.Run("rules", "fleet", option, value);
        Assert.Equal(ExitCode.Usage, exitCode);
        MessageAssert.Names(errors, option, choice);
    }

    [Fact]
    [Nightly]
    public void On_fleet_the_manual_has_the_plan_and_a_sweep_of_its_designs_agrees()
    {
        var answer = JsonNode.Parse(Run("rules", "fleet", "--json", "--out", _folder["plan"]))!;
        Golden.Check("docs/gallery/rules.svg", File.ReadAllText(_folder["plan/rules.svg"]));
        Assert.Equal("""["rebuild_grant","epoch_on_restart","fencing","promotion"]""", answer["smallest_changes"]![0]!.ToJsonString());
        Assert.Equal(["retention", "rebuild_grant", "promotion"], answer["traps"]!.AsArray().Select(trap => $"{trap!["change"]}"));
        Assert.Contains("promotion_hold", answer["left_out"]!.AsArray().Select(one => $"{one!["change"]}"));

        Run("run", _folder["plan/design.json"], "--out", _folder["sweep"], "--no-slides");
        List<Dictionary<string, string>> Table(string name) => StoredRows.OfCsv(File.ReadAllText(_folder[name]));
        var (rows, tested) = (Table("plan/rules.csv"), Table("sweep/report/safety-test.csv"));
        foreach (var (version, row) in new[] { ("v1_5", rows[0]), ("smallest_safe", rows[1]), ("final", rows[^1]) })
        {
            var trials = StoredRows.Of(_folder["sweep"]).FindAll(trial => trial["protocol"] == version);
            var test = tested.Single(line => line["protocol"] == version);
            Assert.Equal(Number(row["loss_share"]), Number(test["loss_share"]));
            Assert.Equal(Number(row["leak_share"]), Number(test["leak_share"]));
            Assert.Equal(1, Number(row["without_writes_s_mean"]) / Number(test["without_writes_s_mean"]), tolerance: 0.01);
            Assert.Equal(1, Number(row["wal_peak_bytes_mean"]) / trials.Average(trial => Number(trial["wal_peak_bytes"])), tolerance: 1e-6);
            var copied = trials.Average(trial => trial["path"] is "rebuild" or "catchup_then_rebuild" ? 1 : 0);
            Assert.Equal(Number(row["rebuilt_share"]), copied, tolerance: 1e-9);
            Assert.Equal(Number(row["not_recovered_share"]), trials.Average(trial => trial["ended"] == "completed" ? 0 : 1), 1e-9);
            var times = trials.Where(trial => trial["recovery_s"].Length > 0).Select(trial => Number(trial["recovery_s"])).Order().ToList();
            Assert.Equal(1, Number(row["recovery_s_median"]) / times[times.Count / 2], tolerance: 0.01);
        }

        Assert.Equal("final", $"{JsonNode.Parse(File.ReadAllText(_folder["sweep/report/verdict.json"]))!["verdict"]!["choice"]}");
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static string Run(params string[] words)
    {
        var (exitCode, output, errors) = TestCli.Run(words);
        Assert.True(exitCode == ExitCode.Done, errors);
        return output;
    }
}
