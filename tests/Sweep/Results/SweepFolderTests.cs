using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

public sealed class SweepFolderTests
{
    private const long Count = 2 * SmallSweep.ScenariosPerPart;

    [Fact]
    public void A_changed_config_is_refused_and_every_change_is_named()
    {
        using var folder = new TemporaryFolder();
        SmallSweep.Run(folder.Path, SmallSweep.Config(Count), 1);
        var before = TemporaryFolder.HashesOf(folder.Path);

        var other = Assert.Throws<OtherSweepException>(() =>
            SmallSweep.Run(folder.Path, SmallSweep.Config(Count, "{\"every\": 2}", seed: 8), 1));
        MessageAssert.Fits("seed… 7 … 8\nrows…all…every 2", string.Join('\n', other.Changes));
        Assert.Equal(FolderProblem.OtherSweep, other.Problem);
        var fewer = Assert.Throws<OtherSweepException>(() => SmallSweep.Run(folder.Path, SmallSweep.Config(Count - 1), 1));
        MessageAssert.Fits("count… 1024 … 1023…", Assert.Single(fewer.Changes));
        Assert.Equal(before, TemporaryFolder.HashesOf(folder.Path));
    }

    [Fact]
    public void The_config_of_a_sweep_without_results_can_be_changed()
    {
        using var folder = new TemporaryFolder();
        SweepFolder.Open(folder.Path, SmallSweep.Config(Count)).Dispose();
        SmallSweep.Run(folder.Path, SmallSweep.Config(100, seed: 8), 1);
        Assert.Equal(8UL, SweepFolder.ReadLocked(new ResultsLayout(folder.Path))!.Seed);
    }

    [Fact]
    public void Parts_from_another_model_are_refused()
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(Count);
        SmallSweep.Run(folder.Path, config, 1);
        string receipt = new ResultsLayout(folder.Path).ReceiptPath(1);
        File.WriteAllText(receipt,
            File.ReadAllText(receipt).Replace(
                $"\"model_version\": {Simulation.ModelVersion}", "\"model_version\": 0", StringComparison.Ordinal));
        var refusal = Assert.Throws<OtherSweepException>(() => SmallSweep.Audit(folder.Path, config));
        MessageAssert.Fits($"…part-00001.json …version 0… {Simulation.ModelVersion}", Assert.Single(refusal.Changes));
        Assert.True(refusal.IsOtherVersion);
    }

    [Fact]
    public void Only_one_writer_can_open_a_folder()
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(Count);
        using (SweepFolder.Open(folder.Path, config))
        {
            var refusal = Assert.Throws<ResultsFolderException>(() => SweepFolder.Open(folder.Path, config));
            Assert.Equal(FolderProblem.InUse, refusal.Problem);
            MessageAssert.Names(refusal.Message, "another process");
        }

        SweepFolder.Open(folder.Path, config).Dispose();
    }

    [Fact]
    public void A_file_is_rejected_as_a_results_folder()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["file"], "");
        var refusal = Assert.Throws<ResultsFolderException>(() => SweepFolder.Open(folder["file"], SmallSweep.Config(Count)));
        MessageAssert.Names(refusal.Message, folder["file"], "is a file");
    }

    [Fact]
    public void A_path_below_a_file_is_rejected_as_a_results_folder()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["file"], "");
        string below = Path.Combine(folder["file"], "below");
        var refusal = Assert.Throws<ResultsFolderException>(() => SweepFolder.Open(below, SmallSweep.Config(Count)));
        Assert.StartsWith($"{below} ", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_folder_with_a_file_in_the_way_is_refused_and_left_unchanged()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["manifest.json"], "");
        var refusal = Assert.Throws<ResultsFolderException>(() => SweepFolder.Open(folder.Path, SmallSweep.Config(Count)));
        Assert.Contains("contains \"manifest.json\"", refusal.Message, StringComparison.Ordinal);
        Assert.Equal([folder["manifest.json"]], Directory.GetFileSystemEntries(folder.Path));
    }

    [Fact]
    public void Following_the_error_message_restores_a_damaged_or_lost_locked_config()
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(Count);
        SmallSweep.Run(folder.Path, config, 1);
        var before = TemporaryFolder.HashesOf(folder.Path);
        File.WriteAllText(folder["config.lock.json"], "{");
        var damaged = Assert.Throws<ConfigException>(() => SmallSweep.Audit(folder.Path, config));
        MessageAssert.Names(damaged.Message, "config.lock.json", "manifest.json", "same config");
        File.Delete(folder["config.lock.json"]);
        var lost = Assert.Throws<ResultsFolderException>(() => SmallSweep.Audit(folder.Path, config));
        MessageAssert.Fits($"{folder.Path} …config.lock.json…manifest.json…same config…", lost.Message);
        File.Delete(folder["manifest.json"]);
        Assert.Equal(0, SmallSweep.Run(folder.Path, config, 1).Parts);
        Assert.Equal(before, TemporaryFolder.HashesOf(folder.Path));
    }

    [Fact]
    public void A_folder_half_created_by_a_killed_process_can_be_used()
    {
        using var folder = new TemporaryFolder();
        Directory.CreateDirectory(folder["rows"]);
        File.WriteAllText(folder[".lock"], "");
        File.WriteAllText(folder[".config.lock.json.tmp"], "{");
        SweepFolder.Open(folder.Path, SmallSweep.Config(Count)).Dispose();
        Assert.False(File.Exists(folder[".config.lock.json.tmp"]));
        Assert.True(File.Exists(folder["config.lock.json"]));
    }

    [Fact]
    public void A_part_that_does_not_belong_to_the_sweep_is_refused()
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(Count);
        SmallSweep.Run(folder.Path, config, 1);
        File.Copy(new ResultsLayout(folder.Path).RowsPath(0), new ResultsLayout(folder.Path).RowsPath(77));
        var refusal = Assert.Throws<ResultsFolderException>(() => SmallSweep.Audit(folder.Path, config));
        MessageAssert.Names(refusal.Message, "part-00077.parquet");
    }

    [Theory]
    [InlineData("rows/shard=00000/part-00001.parquet")]
    [InlineData("receipts/shard=00000/part-00001.json")]
    [InlineData("manifest.json")]
    public void A_folder_in_place_of_a_result_file_is_reported_before_the_run_starts(string name)
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(Count);
        SweepFolder.Open(folder.Path, config).Dispose();
        Directory.CreateDirectory(folder[name]);
        var refusal = Assert.Throws<ResultsFolderException>(() => SmallSweep.Audit(folder.Path, config));
        MessageAssert.Fits($"{folder[name]} …a folder…", refusal.Message);
    }

    [PosixFact]
    public void A_file_or_broken_link_in_place_of_the_rows_folder_is_named()
    {
        using var folder = new TemporaryFolder();
        SweepFolder.Open(folder.Path, SmallSweep.Config(Count)).Dispose();
        Directory.Delete(folder["rows"], recursive: true);
        File.WriteAllText(folder["rows"], "");
        var refusal = Assert.Throws<ResultsFolderException>(() => SweepFolder.Open(folder.Path, SmallSweep.Config(Count)));
        MessageAssert.Fits($"{folder["rows"]} …a file…", refusal.Message);
        File.Delete(folder["rows"]);
        File.CreateSymbolicLink(folder["rows"], folder["nowhere"]);
        refusal = Assert.Throws<ResultsFolderException>(() => SweepFolder.Open(folder.Path, SmallSweep.Config(Count)));
        MessageAssert.Fits($"{folder["rows"]} …link…\"{folder["nowhere"]}\"…", refusal.Message);
    }

    /// <summary>The others get InUse, however far the first has got.</summary>
    [Fact]
    public async Task Exactly_one_of_several_simultaneous_writers_gets_the_folder()
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(Count);
        for (int round = 0; round < 20; round++)
        {
            string root = folder[$"{round}"];
            using var start = new Barrier(4);
            using var end = new Barrier(4);
            var rivals = Enumerable.Range(0, 4).Select(_ => Task.Factory.StartNew(() =>
            {
                start.SignalAndWait();
                SweepFolder? opened = null;
                FolderProblem? problem = null;
                try
                {
                    opened = SweepFolder.Open(root, config);
                }
                catch (ResultsFolderException refusal)
                {
                    problem = refusal.Problem;
                }

                end.SignalAndWait();
                opened?.Dispose();
                return problem;
            }, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default));
            var problems = await Task.WhenAll(rivals.ToArray());
            Assert.Single(problems, problem => problem is null);
            Assert.Equal(3, problems.Count(problem => problem == FolderProblem.InUse));
        }
    }

    [Fact]
    public void Changing_the_name_or_title_keeps_the_sweep_the_same()
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(Count);
        SmallSweep.Run(folder.Path, config, 1);
        var renamed = Tests.Sweep.Config.Configs.Parse(
            """
            {
              "name": "other", "title": "Another title", "count": 1024, "seed": 7,
              "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] } },
              "weather": { "outage": { "log_uniform": ["100ms", "1h"] }, "burst_probability": 0.3 }
            }
            """);
        Assert.True(SmallSweep.Audit(folder.Path, renamed).IsComplete);
        SweepFolder.Open(folder.Path, renamed).Dispose();
        Assert.Equal("Another title", SweepFolder.ReadLocked(new ResultsLayout(folder.Path))!.Title);
    }

    [Fact]
    [Heavy]
    public void A_full_disk_stops_the_run_and_keeps_the_finished_parts()
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(6 * SmallSweep.ScenariosPerPart);
        int files = 0;
        var failure = Assert.Throws<StorageException>(() => SmallSweep.Run(
            folder.Path, config, 1, change: options => options with { Interpose = stream => files++ < 3 ? stream : new FullDisk(stream) }));
        Assert.EndsWith("part-00003.parquet: No space left on device", failure.Message, StringComparison.Ordinal);
        Assert.Equal(["part-00000.parquet", "part-00001.parquet", "part-00002.parquet"],
            Directory.GetFiles(new ResultsLayout(folder.Path).RowsFolder).Select(Path.GetFileName).Order());

        SmallSweep.Run(folder.Path, config, 2);
        SmallSweep.Run(folder["whole"], config, 2);
        var whole = TemporaryFolder.HashesOf(folder["whole"]);
        Directory.Delete(folder["whole"], recursive: true);
        Assert.Equal(whole, TemporaryFolder.HashesOf(folder.Path));
    }

    /// <summary>Accepts a few thousand bytes and then fails.</summary>
    private sealed class FullDisk(Stream inner) : MemoryStream
    {
        private int _room = 4000;

        public override void Write(ReadOnlySpan<byte> buffer)
        {
            _room -= buffer.Length;
            if (_room < 0)
            {
                throw new IOException("No space left on device");
            }

            inner.Write(buffer);
        }
    }
}
