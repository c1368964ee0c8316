namespace WalSweep.Tests.Sweep.Running;

/// <summary>Threads share a part when fewer parts than threads are left. Nothing on disk may show it.</summary>
public sealed class SharedPartTests
{
    /// <summary>One part, with two row groups if all rows are stored.</summary>
    private const int Count = 45_000;

    private static readonly TimeSpan _patience = TimeSpan.FromMinutes(2);

    [Theory]
    [Heavy]
    [InlineData("\"all\"")]
    [InlineData("{\"every\": 7}")]
    public void A_shared_part_has_the_same_rows_and_receipt_as_from_one_thread(string rows)
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(Count, rows);
        Assert.Equal(1, Run(folder["alone"], config, 1).Threads);
        var shared = Run(folder["shared"], config, 8);
        Assert.Equal((8, 1), (shared.Threads, shared.Parts));
        Assert.Equal(TemporaryFolder.HashesOf(folder["alone"]), TemporaryFolder.HashesOf(folder["shared"]));
    }

    /// <summary>No thread goes on until all have counted a batch, so the test hangs unless each gets work.</summary>
    [Fact]
    public void Every_thread_gets_a_share_of_a_single_part()
    {
        const int Threads = 8;
        using var allHaveWork = new Barrier(Threads);
        var config = SmallSweep.Config(Count);
        var options = SmallSweep.Options(Threads, config) with
        {
            CreateTally = () => new FirstTrialTally(() => Assert.True(allHaveWork.SignalAndWait(_patience))),
        };
        using var stop = new CancellationTokenSource();
        using var workers = new Workers(new SweepJob(config, options, 1), FolderAudit.OfNothing(new PartPlan(Count, 1)), stop, null);
        workers.Start();
        Assert.True(workers.Wait(2 * _patience));
        workers.ThrowIfFailed();
        Assert.Equal(Count, workers.ScenariosDone);
        Assert.Equal(Threads, workers.ScenariosByThread.Count(scenarios => scenarios > 0));
    }

    [Theory]
    [InlineData(300_000, 16, 16)]
    [InlineData(20_000_000, 64, 64)]
    [InlineData(10_000, 64, 2)]
    [InlineData(1, 64, 1)]
    public void A_sweep_uses_as_many_threads_as_it_has_work_for(long count, int offered, int expected) =>
        Assert.Equal(expected, Workers.ThreadsFor(offered, FolderAudit.OfNothing(new PartPlan(count, 1)).Missing));

    [Fact]
    public void A_cancelled_shared_part_leaves_no_file_and_resumes_to_the_same_bytes()
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(Count);
        Run(folder["whole"], config, 1);
        using var stop = new CancellationTokenSource();
        int threadsAtWork = 0;
        var record = Run(folder["broken"], config, 4, options => options with
        {
            CreateTally = () => new FirstTrialTally(
                () =>
                {
                    if (Interlocked.Increment(ref threadsAtWork) == 2)
                    {
                        stop.Cancel();
                    }

                    stop.Token.WaitHandle.WaitOne(_patience);
                },
                SweepTally.FormatOf(config)),
        }, stop.Token);
        Assert.Equal(RunEnding.Interrupted, record.Ended);
        Assert.Empty(Directory.GetFiles(new ResultsLayout(folder["broken"]).RowsFolder));
        Run(folder["broken"], config, 4);
        Assert.Equal(TemporaryFolder.HashesOf(folder["whole"]), TemporaryFolder.HashesOf(folder["broken"]));
    }

    [Fact]
    public void A_full_disk_ends_all_threads_of_a_part_and_names_the_file()
    {
        using var folder = new TemporaryFolder();
        var failure = Assert.Throws<StorageException>(() => Run(
            folder.Path, SmallSweep.Config(Count + 15_000), 8, options => options with { Interpose = _ => new FullDisk() }));
        Assert.Contains("part-00000.parquet", failure.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(new ResultsLayout(folder.Path).RowsFolder));
    }

    [Fact]
    public async Task The_owner_reports_a_failure_of_its_helper()
    {
        var config = SmallSweep.Config(Count);
        var options = SmallSweep.Options(2, config);
        using var hasFailed = new ManualResetEventSlim();
        var owner = Simulator(() => hasFailed.Wait(_patience));
        var helper = Simulator(() =>
        {
            hasFailed.Set();
            throw new ModelViolationException("a rule is broken");
        });
        var part = new SharedPart(new Part(0, 0, Count));
        var helping = Task.Run(() => helper.TryHelp(part, CancellationToken.None));
        var failure = Assert.Throws<TrialFailedException>(() => owner.TryWrite(part, Stream.Null, CancellationToken.None, out _));
        Assert.False(await helping);
        Assert.Contains("a rule is broken", failure.Message, StringComparison.Ordinal);

        PartSimulator Simulator(Action atFirstTrial) =>
            new(new SweepJob(config, options with { CreateTally = () => new FirstTrialTally(atFirstTrial) }, rowsEvery: 1));
    }

    private static RunRecord Run(
        string root, SweepConfig config, int threads, Func<RunOptions, RunOptions>? change = null, CancellationToken stop = default)
    {
        var options = SmallSweep.Options(threads, config);
        using var folder = SweepFolder.OpenUnchanged(root, config, PartPlan.ScenariosPerFullPart);
        var runner = new SweepRunner(folder, change?.Invoke(options) ?? options);
        return runner.Run(runner.Audit(), new SmallSweep.Silence(), stop);
    }

    /// <summary>Counts nothing, and calls an action at its thread's first trial.</summary>
    private sealed class FirstTrialTally(Action atFirstTrial, string format = "none") : ITally
    {
        private bool _hasBegun;

        public string Format => format;

        public void Clear()
        {
        }

        public void Add(in SimulatedScenarios scenarios)
        {
            if (!_hasBegun)
            {
                _hasBegun = true;
                atFirstTrial();
            }
        }

        public byte[] Save() => [];

        public void AddSaved(byte[] saved)
        {
        }
    }

    internal sealed class FullDisk : MemoryStream
    {
        public override void Write(ReadOnlySpan<byte> buffer) => throw new IOException("No space left on device");
    }
}
