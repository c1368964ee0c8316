using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Results;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Sweep.Running;

/// <summary>A sweep run in shards gives the same results as one process.</summary>
public sealed class ShardTests
{
    [Theory]
    [InlineData(1, 1)]
    [InlineData(7, 3)]
    [InlineData(3, 7)]
    [InlineData(100_000, 999)]
    [InlineData(int.MaxValue, 200)]
    public void Every_part_belongs_to_exactly_one_shard(int parts, int shards)
    {
        int next = 0;
        for (int index = 0; index < shards; index++)
        {
            var own = new Shard(index, shards).PartsOf(parts);
            Assert.Equal(next, own.Start.Value);
            next = own.End.Value;
            if (next > own.Start.Value)
            {
                Assert.Equal((index, index), (Shard.Of(own.Start.Value, parts, shards), Shard.Of(next - 1, parts, shards)));
            }
        }

        Assert.Equal(parts, next);
    }

    [Theory]
    [InlineData("3/40", true)]
    [InlineData("0/1", true)]
    [InlineData("40/40", false)]
    [InlineData("-1/40", false)]
    [InlineData("1", false)]
    [InlineData("1/", false)]
    [InlineData("/2", false)]
    [InlineData("1 / 2", false)]
    public void A_valid_shard_argument_round_trips_and_an_invalid_one_is_rejected(string text, bool isShard) =>
        Assert.Equal(isShard ? text : null, Shard.Parse(text)?.ToString());

    [Fact]
    public void Merged_shards_give_the_same_bytes_as_one_machine()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Calm(folder, 150_000);
        Assert.Equal(ExitCode.Done, Run("run", config, "--out", folder["one"], "--no-report").ExitCode);

        // One shard runs in the target folder, the others in a separate one.
        Assert.Equal(ExitCode.Done, Run("run", config, "--out", folder["all"], "--shard", "1/3").ExitCode);
        Assert.Equal((ExitCode.Incomplete, "0,2\n"), Status());
        Assert.Equal(ExitCode.Done, Run("run", config, "--out", folder["other"], "--shard", "0/3").ExitCode);
        Assert.Equal(ExitCode.Done, Run("run", config, "--out", folder["other"], "--shard", "2/3").ExitCode);
        Assert.Equal(ExitCode.Done, Run("merge", folder["all"], folder["other"], "--no-report").ExitCode);
        Assert.Equal((ExitCode.Done, "\n"), Status());
        Assert.Equal(TemporaryFolder.HashesOf(folder["one"]), TemporaryFolder.HashesOf(folder["all"]));
        Assert.Equal(ExitCode.Done, Run("verify", folder["all"], "--sample", "1").ExitCode);

        // A part that differs is found by its checksum.
        string part = new ResultsLayout(folder["other"]).RowsPath(0);
        byte[] rows = File.ReadAllBytes(part);
        rows[rows.Length / 2] ^= 1;
        File.WriteAllBytes(part, rows);
        var (exitCode, _, errors) = Run("verify", folder["other"], "--sample", "0");
        Assert.Equal(ExitCode.Unequal, exitCode);
        Assert.Contains(part, errors, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Unequal, Run("merge", folder["new"], folder["other"], "--no-report").ExitCode);
        Assert.Equal(ExitCode.OtherSweep, Run("run", config, "--out", folder["all"], "--shard", "0/3", "--set", "seed=77").ExitCode);

        (int ExitCode, string Output) Status()
        {
            var (status, output, _) = Run("status", folder["all"], "--shards", "3");
            return (status, output);
        }
    }

    /// <summary>Each message says what to do next. Nothing is copied before the mistake is found.</summary>
    [Fact]
    public void Merging_the_wrong_folders_is_refused_with_an_explanation()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Calm(folder, 100);
        string[] folders = [folder["a"], folder["larger"], folder["seed"]];
        Assert.Equal(ExitCode.Done, Run("run", config, "--out", folders[0], "--shard", "0/1").ExitCode);
        Assert.Equal(ExitCode.Done, Run("run", config, "--out", folders[1], "--shard", "0/1", "--count", "200").ExitCode);
        Assert.Equal(ExitCode.Done, Run("run", config, "--out", folders[2], "--shard", "0/1", "--set", "seed=77").ExitCode);
        MessageAssert.Names(Run("run", config, "--out", folders[0], "--shard", "1/2").Errors, "nothing to do", "calm", "1 part");
        Refuse(ExitCode.Usage, [folder["nowhere"], "not exist"], "merge", folder["new"], folders[0], folder["nowhere"]);
        Refuse(ExitCode.OtherSweep, [" 200 ", " 100\n", "--count"],
            "merge", folder["new"], folders[0], folders[1]);
        Refuse(ExitCode.OtherSweep, ["seed", " 77 "], "merge", folder["new"], folders[0], folders[2]);
        Assert.False(Directory.Exists(folder["new"]));

        // A receipt of another sweep.
        var (good, other) = (new ResultsLayout(folders[0]), new ResultsLayout(folders[2]));
        File.Copy(other.ReceiptPath(0), good.ReceiptPath(0), overwrite: true);
        foreach (string verb in (string[])["status", "verify", "merge"])
        {
            Refuse(ExitCode.OtherSweep, ["receipt", "remove it"], verb, folders[0]);
        }

        void Refuse(int exitCode, string[] facts, params string[] arguments)
        {
            var (found, _, errors) = Run(arguments);
            Assert.Equal(exitCode, found);
            MessageAssert.Names(errors, facts);
        }
    }

    [Fact]
    public void Parts_from_an_earlier_model_are_not_merged()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy("all-rows", folder["earlier"]);
        Assert.Equal(ExitCode.OtherSweep, Run("merge", folder["new"], folder["earlier"], "--no-report").ExitCode);
        Assert.Empty(Directory.EnumerateFiles(new ResultsLayout(folder["new"]).RowsFolder));
    }

    [Fact]
    public void A_shard_without_parts_leaves_a_folder_that_can_be_merged()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Calm(folder, 100);
        foreach (string count in (string[])["100", "200"])
        {
            Assert.Equal(ExitCode.Done, Run("run", config, "--out", folder["busy"], "--shard", "0/2", "--count", count).ExitCode);
            Assert.Equal(ExitCode.Done, Run("run", config, "--out", folder["idle"], "--shard", "1/2", "--count", count).ExitCode);
        }

        MessageAssert.Names(Run("verify", folder["idle"]).Errors, "not finished", "0 of 200");
        Assert.Equal(ExitCode.Done, Run("merge", folder["busy"], folder["idle"], "--no-report").ExitCode);
    }

    [Fact]
    public void A_sweep_without_results_is_replanned_when_its_count_grows()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal((3052, 2289), (PartsFor(200_000_000), PartsFor(300_000_000)));
        Assert.Equal("0-39\n", Run("status", folder["out"], "--shards", "40").Output);

        int PartsFor(int count)
        {
            using var opened = SweepFolder.Open(folder["out"], ConfigReader.Load(ConfigFiles.Calm(folder, count)));
            return opened.Plan.PartCount;
        }
    }

    [Fact]
    public void Damaged_counts_are_reported_and_not_merged()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(ExitCode.Done, Run("run", ConfigFiles.Calm(folder, 100), "--out", folder["a"], "--shard", "0/1").ExitCode);
        string receipt = new ResultsLayout(folder["a"]).ReceiptPath(0);
        StoredFolder.Replace(receipt, "\"tally\": \"", "\"tally\": \"AAAA");
        foreach (var (exitCode, _, errors) in new[] { Run("verify", folder["a"]), Run("merge", folder["new"], folder["a"]) })
        {
            Assert.Equal(ExitCode.Unequal, exitCode);
            Assert.Contains(receipt, errors, StringComparison.Ordinal);
        }

        Assert.False(Directory.Exists(folder["new"]));
    }
}
