using System.Security.Cryptography;
using System.Text.Json;
using WalSweep.Tests.Cli;

namespace WalSweep.Tests.Sweep.Running;

/// <summary>
/// Failures of shards. Each ends with the bytes of an undisturbed run, or with a clear error. No result depends on a
/// lock, because some network file systems have none.
/// </summary>
[Heavy]
public sealed class ShardFailureTests : IDisposable
{
    private const int PartCount = 7;
    private const long Count = (PartCount * SmallSweep.ScenariosPerPart) - 100;

    private static readonly SweepConfig _config = SmallSweep.Config(Count);

    private readonly TemporaryFolder _folder = new();

    private string Root => _folder["out"];

    private ResultsLayout Layout => new(Root);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_stopped_shard_drops_unfinished_parts_and_resumes_later()
    {
        using var stop = new CancellationTokenSource();
        int trials = 0;
        using (var folder = Open(_config))
        {
            var options = SmallSweep.Options(2, _config);
            var runner = new SweepRunner(folder, options with
            {
                CreateTally = () => new SweepRunnerTests.WatchedTally(options.CreateTally(), () =>
                {
                    if (Interlocked.Increment(ref trials) == 4000)
                    {
                        stop.Cancel();
                    }
                }),
            });
            Assert.Equal(RunEnding.Interrupted, runner.Run(runner.Audit(), new SmallSweep.Silence(), stop.Token).Ended);
        }

        RequireNothingHalfWritten();
        var before = TemporaryFolder.StampsOf(Root);
        Assert.InRange(before.Count, 1, PartCount - 1);
        Assert.Equal(PartCount - before.Count, Run(Shard.Whole));
        Assert.Empty(before.Except(TemporaryFolder.StampsOf(Root)));
        RequireBytesOfOneMachine();
    }

    [SignalTheory]
    [InlineData("TERM")]
    public void A_signal_ends_a_shard_with_the_interrupted_exit_code_and_no_partial_files(string signal)
    {
        using var run = Walsweep.Start("run", ConfigFiles.Calm(_folder, 20_000_000), "--out", Root, "--threads", "1", "--shard", "1/2");
        run.WaitUntil(() => TemporaryFolder.StampsOf(Root).Count > 0);
        run.Signal(signal);
        Assert.Equal(ExitCode.Interrupted, run.WaitForExit());
        RequireNothingHalfWritten();
    }

    [Fact]
    public void Leftovers_of_a_killed_process_are_removed_and_its_parts_are_redone()
    {
        Run(Shard.Whole);
        string leftover = Path.Combine(Layout.RowsFolder, $".part-00003.parquet.{Writer.Name.Split('_')[0]}_{int.MaxValue}_x.tmp");
        File.Move(Layout.RowsPath(3), leftover);
        File.Delete(Layout.ReceiptPath(5));
        Assert.Equal(2, Run(Shard.Whole));
        RequireNothingHalfWritten();
        RequireBytesOfOneMachine();
    }

    /// <summary>Both start with an empty folder, so they collide at every part.</summary>
    [Fact]
    public async Task A_shard_that_runs_twice_at_once_writes_the_same_bytes()
    {
        using var one = Open(_config);
        using var other = Open(_config);
        var runs = new[] { one, other }.Select(folder => Prepare(folder, Shard.Whole)).ToArray();
        var parts = await Task.WhenAll(
            runs.Select(run => Task.Factory.StartNew(run, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)));
        Assert.Equal([PartCount, PartCount], parts);
        one.Dispose();
        other.Dispose();
        RequireNothingHalfWritten();
        RequireBytesOfOneMachine();
    }

    [Fact]
    public async Task A_shard_waits_while_another_process_has_exclusive_use_of_the_folder()
    {
        using var waits = new ManualResetEventSlim();
        Task<int> shard;
        using (SweepFolder.OpenUnchanged(Root, _config, SmallSweep.ScenariosPerPart))
        {
            shard = Task.Run(() =>
            {
                using var folder = SweepFolder.OpenShared(Root, _config, waits.Set, CancellationToken.None, SmallSweep.ScenariosPerPart);
                return Prepare(folder, Shard.Whole)();
            });
            Assert.True(waits.Wait(TimeSpan.FromMinutes(1)));
            Assert.False(shard.IsCompleted);
        }

        Assert.Equal(PartCount, await shard);
        RequireBytesOfOneMachine();
    }

    [Fact]
    public void Changing_the_number_of_shards_keeps_finished_parts()
    {
        Assert.Equal(4, Run(new Shard(0, 2)));
        var before = TemporaryFolder.StampsOf(Root);
        Assert.Equal([0, 1, 2], [Run(new Shard(0, 3)), Run(new Shard(1, 3)), Run(new Shard(2, 3))]);
        Assert.Empty(before.Except(TemporaryFolder.StampsOf(Root)));
        RequireBytesOfOneMachine();
    }

    /// <summary>Both find a new folder empty. The one whose config was replaced reports it.</summary>
    [Fact]
    public void Only_one_of_two_different_sweeps_started_at_once_gets_the_folder()
    {
        using (var first = Open(SmallSweep.Config(Count, seed: 8)))
        using (var second = Open(_config))
        {
            var runs = new[] { first, second }.Select(folder => Prepare(folder, Shard.Whole)).ToArray();
            var refusal = Assert.Throws<OtherSweepException>(() => runs[0]());
            MessageAssert.Fits("seed… 7 … 8", Assert.Single(refusal.Changes));
            Assert.Equal(ExitCode.OtherSweep, Explain(refusal).ExitCode);
            Assert.Equal(PartCount, runs[1]());
        }

        RequireBytesOfOneMachine();
    }

    /// <summary>Both find a new folder empty, and the smaller sweep writes its config last.</summary>
    [Fact]
    public void The_larger_count_wins_when_two_runs_start_at_once()
    {
        using (var larger = Open(_config))
        using (var smaller = Open(SmallSweep.Config(Count / 2)))
        {
            var runs = new[] { larger, smaller }.Select(folder => Prepare(folder, Shard.Whole)).ToArray();
            Assert.Equal(PartCount, runs[0]());
            Assert.Throws<OtherSweepException>(() => runs[1]());
        }

        RequireBytesOfOneMachine();
    }

    [Fact]
    public void A_differing_part_from_a_faster_process_is_reported_and_not_overwritten()
    {
        using var slow = Open(_config);
        var run = Prepare(slow, Shard.Whole);
        Run(Shard.Whole);
        string other = Forge(Layout);
        byte[] rows = File.ReadAllBytes(Layout.RowsPath(0));

        var damage = Assert.Throws<DamagedResultsException>(() => run());
        MessageAssert.Fits($"{Layout.RowsPath(0)}: …{other}…", damage.Message);
        var (exitCode, words) = Explain(damage);
        Assert.Equal(ExitCode.Unequal, exitCode);
        MessageAssert.Names(words, "faulty");
        Assert.Equal(rows, File.ReadAllBytes(Layout.RowsPath(0)));
        RequireNothingHalfWritten();
    }

    /// <summary>A faulty machine and a good one race for the same part, many times.</summary>
    [Fact]
    public async Task A_receipt_always_matches_its_rows_when_two_writers_disagree()
    {
        using var folder = Open(_config);
        folder.GetReady();
        var identity = SweepIdentity.Of(_config, "none");
        var target = new PartTarget(
            folder, identity, new ReceiptBundler(Layout, identity, FolderAudit.OfNothing(folder.Plan), SmallSweep.Options(1, _config)));
        int disagreements = 0;
        for (int index = 0; index < 40; index++)
        {
            using var start = new Barrier(2);
            var part = new Part(index, index * 16, 16);
            await Task.WhenAll(new[] { _config, SmallSweep.Config(Count, seed: 8) }.Select(config => Task.Factory.StartNew(
                () =>
                {
                    using var writer = new PartWriter(new SweepJob(config, SmallSweep.Options(1, config), rowsEvery: 1), target);
                    start.SignalAndWait();
                    writer.Write(new SharedPart(part), CancellationToken.None);
                    try
                    {
                        writer.Finish();
                    }
                    catch (DamagedResultsException)
                    {
                        Interlocked.Increment(ref disagreements);
                    }
                },
                CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)));
            if (File.Exists(Layout.ReceiptPath(index)))
            {
                Assert.Equal(DigestOf(Layout.RowsPath(index)),
                    JsonSerializer.Deserialize(File.ReadAllBytes(Layout.ReceiptPath(index)), ResultsJson.Default.PartReceipt)!.Sha256);
            }
        }

        Assert.InRange(disagreements, 1, 80);
    }

    [Fact]
    public void Folders_from_separate_machines_merge_and_faulty_or_foreign_ones_are_refused()
    {
        string config = ConfigFiles.Calm(_folder, 100);
        TestCli.Expect(ExitCode.Done, "run", config, "--out", _folder["whole"], "--no-report");
        foreach (string machine in (string[])["a", "b", "faulty"])
        {
            TestCli.Expect(ExitCode.Done, "run", config, "--out", _folder[machine], "--shard", "0/1");
        }

        TestCli.Expect(ExitCode.Done, "merge", Root, _folder["a"], _folder["b"], "--no-report");
        Assert.Equal(TemporaryFolder.HashesOf(_folder["whole"]), TemporaryFolder.HashesOf(Root));

        Forge(new ResultsLayout(_folder["faulty"]));
        TestCli.Expect(ExitCode.Done, "verify", _folder["faulty"], "--sample", "0");
        TestCli.Expect(ExitCode.Unequal, "verify", _folder["faulty"], "--sample", "1");
        TestCli.Expect(ExitCode.Unequal, "verify", _folder["faulty"], "--part", "0");
        TestCli.Expect(ExitCode.Usage, "verify", _folder["faulty"], "--part", "1");
        TestCli.Expect(ExitCode.Unequal, "merge", Root, _folder["faulty"], "--no-report");
        TestCli.Expect(ExitCode.Done, "run", config, "--out", _folder["other"], "--shard", "0/1", "--set", "seed=77");
        TestCli.Expect(ExitCode.OtherSweep, "merge", Root, _folder["other"], "--no-report");
        Assert.Equal(TemporaryFolder.HashesOf(_folder["whole"]), TemporaryFolder.HashesOf(Root));
    }

    private static (int ExitCode, string Words) Explain(Exception failure)
    {
        using var errors = new StringWriter();
        return (CommandLine.Explain(failure, new RunVerb(), errors), errors.ToString());
    }

    private SweepFolder Open(SweepConfig config) => SweepFolder.OpenShared(
        Root, config, () => throw new InvalidOperationException("nobody uses the folder alone"), CancellationToken.None,
        SmallSweep.ScenariosPerPart);

    /// <summary>Finds the missing parts. The returned function simulates them and returns how many.</summary>
    private static Func<int> Prepare(SweepFolder folder, Shard shard)
    {
        folder.GetReady();
        var runner = new SweepRunner(folder, SmallSweep.Options(1, folder.Config) with { Shard = shard });
        var audit = runner.Audit();
        return () => runner.Run(audit, new SmallSweep.Silence(), CancellationToken.None).Parts;
    }

    private int Run(Shard shard)
    {
        using var folder = Open(_config);
        return Prepare(folder, shard)();
    }

    /// <summary>Changes the first part and its receipt, as a faulty machine would have written them.</summary>
    private static string Forge(ResultsLayout layout)
    {
        string path = layout.RowsPath(0);
        string before = DigestOf(path);
        byte[] rows = File.ReadAllBytes(path);
        rows[rows.Length / 2] ^= 1;
        File.WriteAllBytes(path, rows);
        string receipt = layout.ReceiptPath(0);
        File.WriteAllText(receipt, File.ReadAllText(receipt).Replace(before, DigestOf(path), StringComparison.Ordinal));
        return DigestOf(path);
    }

    private static string DigestOf(string path) => Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(path)));

    private void RequireNothingHalfWritten() => Assert.Empty(Directory.GetFiles(Root, "*.tmp", SearchOption.AllDirectories));

    /// <summary>Nothing is missing, so this run only adds the manifest, as a merge does.</summary>
    private void RequireBytesOfOneMachine()
    {
        Assert.Equal(0, SmallSweep.Run(Root, _config, 1).Parts);
        SmallSweep.Run(_folder["whole"], _config, 2);
        Assert.Equal(TemporaryFolder.HashesOf(_folder["whole"]), TemporaryFolder.HashesOf(Root));
    }
}
