using System.Text.Json;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>A folder with trials that were stored before a correction (spec/model.md §24) is not damaged.</summary>
public sealed class CorrectedTrialsTests : IDisposable
{
    /// <summary>The defaults of the releases whose digests these tests have.</summary>
    private const string _oldDefaults = """
        "rebuild_tail": "held", "catchup_rate": { "of": "write_rate", "times": 5 }, "reservation_ttl": "5min", "max_rounds": 32,
        "lease_renewal": "assumed", "fsync": "1ms"
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>One sweep for each correction. The digests are those of the files that Release 7 writes.</summary>
    [Theory]
    [InlineData("ea24be3af933abe1", "v2", """ "write_rate": "80k/s", "latency": "50ms", "wal_capacity_bytes": "8MiB" """, "")]
    [InlineData("0c25590ceac57eca", "v1_5", """ "write_rate": { "uniform": ["1k/s", "5k/s"] }, "wal_capacity_bytes": "64MiB" """, "")]
    [InlineData("7d4eb835c16a72a9", "v1", """ "write_rate": { "log_uniform": ["10/s", "1k/s"] } """,
        """, "primary_losses": 1, "disk_loss_probability": 1, "correlated_probability": 1, "primary_loss_delay": "70s" """)]
    public void Without_the_corrections_rows_have_the_bytes_of_Release_7(string digest, string version, string parameters, string weather)
    {
        var config = Configs.Parse($$"""
            { "name": "old", "count": 200, "sampling": "random", "protocols": ["{{version}}"],
              "parameters": { {{parameters}}, {{_oldDefaults}} },
              "weather": { "outage": { "uniform": ["1s", "90s"] }{{weather}} } }
            """);
        Assert.Equal(digest, ReceiptOf(new(Run("old", config.Uncorrected()))).Sha256[..16]);
        Assert.NotEqual(digest, ReceiptOf(new(Run("new", config))).Sha256[..16]);
    }

    [Fact]
    public void Verify_and_replay_explain_the_difference()
    {
        string root = Run("old", Config(8).Uncorrected());
        Assert.Contains("Nothing is damaged.", TestCli.Expect(ExitCode.Done, "verify", root).Output, StringComparison.Ordinal);
        string replay = TestCli.Expect(ExitCode.Done, "replay", root, "--scenario", "0").Output;
        Assert.Contains("The stored row is intact", replay, StringComparison.Ordinal);
    }

    [Fact]
    public void Other_rows_are_still_damage_even_with_a_matching_checksum()
    {
        var (own, other) = (new ResultsLayout(Run("old", Config(8).Uncorrected())), new ResultsLayout(Run("other", Config(8, seed: 2))));
        var (before, after) = (ReceiptOf(own), ReceiptOf(other));
        File.Copy(other.RowsPath(0), own.RowsPath(0), overwrite: true);
        var receipt = before with { Sha256 = after.Sha256, Bytes = after.Bytes };
        File.WriteAllBytes(own.ReceiptPath(0), JsonSerializer.SerializeToUtf8Bytes(receipt, ResultsJson.Default.PartReceipt));
        Assert.Contains("differs from a new", TestCli.Expect(ExitCode.Unequal, "verify", own.Root).Errors, StringComparison.Ordinal);
        TestCli.Expect(ExitCode.Unequal, "replay", own.Root, "--scenario", "0");
    }

    [Fact]
    public void Extending_a_folder_corrects_its_short_last_part()
    {
        Run("old", Config(8).Uncorrected());
        TestCli.Expect(ExitCode.Done, "verify", Run("old", Config(16)));
        Assert.Equal(ReceiptOf(new(Run("new", Config(16)))).Sha256, ReceiptOf(new(_folder["old"])).Sha256);
    }

    [Theory]
    [Heavy]
    [InlineData("run", true)]
    [InlineData("run", false)]
    [InlineData("merge", true)]
    [NightlyData("merge", false)]
    [Sampled]
    public void Replacing_a_short_part_says_how_many_of_its_rows_changed(string command, bool isUncorrected)
    {
        var (before, after) = (MixedConfig(40), MixedConfig(60));
        var layout = new ResultsLayout(Run("old", isUncorrected ? before.Uncorrected() : before));
        var rowsBefore = StoredRows.Of(layout.Root);

        // Raises the folder's count, as an interrupted run does.
        SweepFolder.Open(layout.Root, after).Dispose();
        string[] arguments = command == "run" ? [layout.ConfigLockPath, "--out", layout.Root] : [layout.Root, Run("new", after)];
        string errors = TestCli.Expect(ExitCode.Done, [command, .. arguments, "--no-report"]).Errors;

        var rowsAfter = StoredRows.Of(layout.Root);
        int changed = rowsBefore.Index().Count(row => !row.Item.SequenceEqual(rowsAfter[row.Index]));
        Assert.Equal(isUncorrected, changed is > 0 and < 40);
        Assert.Equal(isUncorrected, errors.Contains("Corrections", StringComparison.Ordinal));
        Assert.Equal(isUncorrected, errors.Contains($"\n{changed} of the 40 rows", StringComparison.Ordinal));
    }

    [Fact]
    public void A_merge_accepts_both_copies_of_a_part()
    {
        var (old, config) = (Run("old", Config(8).Uncorrected()), Config(8));
        using var folder = SweepFolder.Open(Run("new", config), config);
        Assert.Equal(0, PartMerger.Take(folder, old, SweepTally.FormatOf(config), CancellationToken.None));
    }

    [Fact]
    [Heavy]
    public void A_lost_part_of_a_bundle_is_restored_as_the_bundle_counted_it()
    {
        var config = Config(8 * (ReceiptBundle.PartCount + 1));
        string path = new ResultsLayout(Run("old", config.Uncorrected(), partLength: 8)).RowsPath(3);
        byte[] rows = File.ReadAllBytes(path);
        File.Delete(path);
        Run("old", config, partLength: 8);
        Assert.Equal(rows, File.ReadAllBytes(path));
    }

    /// <summary>This sweep needs an earlier correction too. The digest is that of the file that Release 10 writes.</summary>
    [Fact]
    [Heavy]
    public void A_shared_link_of_any_earlier_release_verifies_replays_merges_and_is_restored()
    {
        var config = Configs.Parse("""
            { "name": "far", "count": 8, "sampling": "random", "protocols": ["v2"], "weather": { "outage": { "uniform": ["1s", "9s"] } },
              "parameters": { "write_rate": "80k/s", "latency": "50ms", "wal_capacity_bytes": "8MiB", "rebuild_tail": "shared",
                              "catchup_rate": { "of": "write_rate", "times": 5 }, "reservation_ttl": "5min", "max_rounds": 32,
                              "lease_renewal": "assumed", "fsync": "1ms" } }
            """);
        var current = new ResultsLayout(Run("new", config));
        List<string> digests = [ReceiptOf(current).Sha256];
        foreach (var (number, earlier) in new[] { config.WithOnly(Corrections.AllButSharedLink), config.Uncorrected() }.Index())
        {
            var old = new ResultsLayout(Run($"old{number}", earlier));
            digests.Add(ReceiptOf(old).Sha256);
            MessageAssert.Names(TestCli.Expect(ExitCode.Done, "verify", old.Root).Output, "corrects some of its trials");
            MessageAssert.Names(TestCli.Expect(ExitCode.Done, "replay", old.Root, "--scenario", "0").Output, "The stored row is intact");
            TestCli.Expect(ExitCode.Done, "merge", current.Root, old.Root, "--no-report");

            byte[] rows = File.ReadAllBytes(old.RowsPath(0));
            File.Delete(old.RowsPath(0));
            Run($"old{number}", config);
            Assert.Equal(rows, File.ReadAllBytes(old.RowsPath(0)));
        }

        Assert.Equal(3, digests.Distinct().Count());
        Assert.Equal("326af014308f972f", digests[1][..16]);
    }

    /// <summary>In scenario 135, the primary resumes empty, is replaced, and is promoted again. The digest is that of Release 11.</summary>
    [Fact]
    public void Rows_in_which_the_first_primary_forgot_its_base_are_intact()
    {
        var old = new ResultsLayout(Run("old", ResumingEmpty(_oldDefaults).WithOnly(Corrections.AllButBase)));
        Assert.Equal("0a045ec65927a4ef", ReceiptOf(old).Sha256[..16]);
        MessageAssert.Names(TestCli.Expect(ExitCode.Done, "verify", old.Root).Output, "corrects some of its trials");
        MessageAssert.Names(TestCli.Expect(ExitCode.Done, "replay", old.Root, "--scenario", "135").Output, "The stored row is intact");
    }

    [Fact]
    [Heavy]
    public void The_report_does_not_blame_the_shared_link_for_a_forgotten_base()
    {
        var config = ResumingEmpty(""" "rebuild_tail": "shared" """);
        var old = new ResultsLayout(Run("old", config.WithOnly(Corrections.AllButBase)));
        Assert.NotEqual(ReceiptOf(new(Run("new", config))).Sha256, ReceiptOf(old).Sha256);
        var errors = TestCli.Expect(ExitCode.Done, "report", old.Root, "--no-slides").Errors;
        Assert.DoesNotContain("shared link differently", errors, StringComparison.Ordinal);
    }

    private static SweepConfig ResumingEmpty(string settings) => Configs.Parse($$"""
        { "name": "empty", "count": 200, "sampling": "random", "durability": "best_effort",
          "protocols": [{ "name": "empty", "of": "v2_recommended",
            "rules": { "epoch_on_restart": "even_empty", "promotion": "v1_5", "lagging": "v1", "recoverability": "v1" } }],
          "parameters": { "replicas": 1, "write_rate": "1k/s", "plan_delay": "5min", {{settings}} },
          "weather": { "outage": "5min", "primary_losses": 3, "primary_loss_delay": "290s", "primary_loss_gap": "10s",
            "primary_loss": { "choice": ["1s", "1min"] }, "disk_loss_probability": 0.3 } }
        """);

    private static PartReceipt ReceiptOf(ResultsLayout layout) => ReceiptFile.Read(layout, 0, withTally: true)!.Sum;

    /// <summary>A round trip of writes is four times the device.</summary>
    private static SweepConfig Config(int count, int seed = 1) => Configs.Parse(
        $$"""
        {
          "name": "far", "count": {{count}}, "seed": {{seed}}, "protocols": ["v2"],
          "parameters": { "write_rate": "80k/s", "latency": "50ms", "wal_capacity_bytes": "8MiB" },
          "weather": { "outage": { "uniform": ["1s", "9s"] } }
        }
        """);

    /// <summary>The same, but about half of the scenarios have a device that is large enough to need no correction.</summary>
    private static SweepConfig MixedConfig(int count) => Configs.Parse(
        $$"""
        {
          "name": "far", "count": {{count}}, "protocols": ["v2"],
          "parameters": { "write_rate": "80k/s", "latency": "50ms", "wal_capacity_bytes": { "choice": ["8MiB", "64GiB"] } },
          "weather": { "outage": { "uniform": ["1s", "9s"] } }
        }
        """);

    private string Run(string name, SweepConfig config, int partLength = PartPlan.ScenariosPerFullPart)
    {
        using var folder = SweepFolder.OpenUnchanged(_folder[name], config, partLength);
        var runner = new SweepRunner(folder, SmallSweep.Options(1, config) with { MostSingleReceipts = 10 });
        runner.Run(runner.Audit(), new SmallSweep.Silence(), CancellationToken.None);
        return _folder[name];
    }
}
