using System.Security.Cryptography;
using System.Text.Json;

namespace WalSweep.Tests.Sweep.Running;

public sealed class SweepRunnerTests
{
    private const long Count = (9 * SmallSweep.ScenariosPerPart) + 100;

    [Theory]
    [InlineData("\"all\"")]
    [InlineData("{\"every\": 3}")]
    public void Any_number_of_threads_gives_the_same_bytes(string rows)
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(Count, rows);
        foreach (int threads in (int[])[1, 2, 7])
        {
            Assert.Equal(RunEnding.Complete, SmallSweep.Run(folder[$"{threads}"], config, threads).Ended);
        }

        var expected = TemporaryFolder.HashesOf(folder["1"]);
        Assert.Equal(expected, TemporaryFolder.HashesOf(folder["2"]));
        Assert.Equal(expected, TemporaryFolder.HashesOf(folder["7"]));
    }

    [Fact]
    public void An_interrupted_and_resumed_sweep_gives_the_same_bytes()
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(Count);
        SmallSweep.Run(folder["whole"], config, 2);
        int runs = 0;
        while (Interrupted(folder["broken"], config, trialsUntilStop: 211 + (397 * runs)) != RunEnding.Complete)
        {
            runs++;
        }

        Assert.InRange(runs, 3, 40);
        Assert.Equal(TemporaryFolder.HashesOf(folder["whole"]), TemporaryFolder.HashesOf(folder["broken"]));
    }

    /// <summary>Stops after this many trials, and checks that no finished part was touched.</summary>
    private static RunEnding Interrupted(string root, SweepConfig config, int trialsUntilStop)
    {
        var before = TemporaryFolder.StampsOf(root);
        using var stop = new CancellationTokenSource();
        using var folder = SweepFolder.OpenUnchanged(root, config, SmallSweep.ScenariosPerPart);
        var options = SmallSweep.Options(2, config);
        int trials = 0;
        ITally CreateTally() => new WatchedTally(options.CreateTally(), () =>
        {
            if (Interlocked.Increment(ref trials) == trialsUntilStop)
            {
                stop.Cancel();
            }
        });
        var runner = new SweepRunner(folder, options with { CreateTally = CreateTally });
        var ended = runner.Run(runner.Audit(), new SmallSweep.Silence(), stop.Token).Ended;
        Assert.Empty(before.Except(TemporaryFolder.StampsOf(root)));
        return ended;
    }

    [Fact]
    [Heavy]
    public void A_larger_count_extends_a_sweep_without_touching_full_parts()
    {
        using var folder = new TemporaryFolder();
        SmallSweep.Run(folder["grown"], SmallSweep.Config(Count), 2);
        var before = TemporaryFolder.StampsOf(folder["grown"]);
        SmallSweep.Run(folder["grown"], SmallSweep.Config(3 * Count), 2);
        SmallSweep.Run(folder["whole"], SmallSweep.Config(3 * Count), 2);

        Assert.Equal(TemporaryFolder.HashesOf(folder["whole"]), TemporaryFolder.HashesOf(folder["grown"]));
        var changed = before.Except(TemporaryFolder.StampsOf(folder["grown"])).Select(stamp => Path.GetFileName(stamp.Key));
        Assert.Equal(["part-00009.parquet"], changed);
    }

    [Fact]
    public void The_manifest_has_the_size_and_checksum_of_every_part()
    {
        using var folder = new TemporaryFolder();
        SmallSweep.Run(folder.Path, SmallSweep.Config(Count), 2);
        var layout = new ResultsLayout(folder.Path);
        var manifest = JsonSerializer.Deserialize(File.ReadAllBytes(layout.ManifestPath), ResultsJson.Default.Manifest)!;
        Assert.True(manifest.Complete);
        Assert.Equal(Count, manifest.Scenarios);
        Assert.Equal(3 * Count, manifest.Rows);
        Assert.Equal(10, manifest.Parts.Count);
        foreach (var part in manifest.Parts)
        {
            byte[] bytes = File.ReadAllBytes(folder[part.File]);
            Assert.Equal(bytes.Length, part.Bytes);
            Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(bytes)), part.Sha256);
        }
    }

    [Fact]
    public void Damaged_parts_are_redone_and_the_others_are_kept()
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(Count);
        SmallSweep.Run(folder.Path, config, 2);
        var expected = TemporaryFolder.HashesOf(folder.Path);
        var layout = new ResultsLayout(folder.Path);
        var before = TemporaryFolder.StampsOf(folder.Path);
        File.WriteAllBytes(layout.RowsPath(3), File.ReadAllBytes(layout.RowsPath(3))[..^1]);
        File.Delete(layout.ReceiptPath(5));
        File.WriteAllText(layout.ReceiptPath(6), "{}");
        File.WriteAllText(Path.Combine(layout.RowsFolder, ".part-00007.parquet.tmp"), "left by a process that was killed");

        var audit = SmallSweep.Audit(folder.Path, config);
        Assert.Equal([3, 5, 6], audit.Missing.Select(part => part.Index));
        Assert.Equal(3, audit.MissingPartCount);
        Assert.Equal(2, audit.Damage.Count);
        Assert.Contains("part-00003.parquet has ", audit.Damage[0], StringComparison.Ordinal);
        MessageAssert.Fits("…part-00006.json …not a receipt", audit.Damage[1]);
        SmallSweep.Run(folder.Path, config, 2);
        Assert.Equal(expected, TemporaryFolder.HashesOf(folder.Path));
        Assert.Equal(7, before.Intersect(TemporaryFolder.StampsOf(folder.Path)).Count());
    }

    [Theory]
    [InlineData("\"rows\": 1536", "\"rows\": -1", "…-1 rows…1536")]
    [InlineData("\"rows\": 1536", "\"rows\": 9223372036854775807", "…9223372036854775807 rows…1536")]
    [InlineData("\"rows\": 1536", "\"rows\": 1e99", "…not a receipt")]
    [InlineData("\"sha256\": \"", "\"sha256\": \"../", "…SHA-256")]
    [InlineData("\"first_scenario\": 512", "\"first_scenario\": 511", "…other scenarios")]
    public void A_part_with_an_invalid_receipt_is_reported_and_redone(string was, string instead, string expected)
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(2 * SmallSweep.ScenariosPerPart);
        SmallSweep.Run(folder.Path, config, 2);
        var before = TemporaryFolder.HashesOf(folder.Path);
        string receipt = new ResultsLayout(folder.Path).ReceiptPath(1);
        string text = File.ReadAllText(receipt);
        Assert.Contains(was, text, StringComparison.Ordinal);
        File.WriteAllText(receipt, text.Replace(was, instead, StringComparison.Ordinal));
        var audit = SmallSweep.Audit(folder.Path, config);
        MessageAssert.Fits($"{receipt} {expected}", Assert.Single(audit.Damage));
        SmallSweep.Run(folder.Path, config, 2);
        Assert.Equal(before, TemporaryFolder.HashesOf(folder.Path));
    }

    [Fact]
    public void An_oversized_receipt_is_rejected_without_being_read()
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(SmallSweep.ScenariosPerPart);
        SmallSweep.Run(folder.Path, config, 1);
        using (var receipt = File.OpenWrite(new ResultsLayout(folder.Path).ReceiptPath(0)))
        {
            receipt.SetLength(1L << 40);
        }

        Assert.EndsWith("is not a receipt", Assert.Single(SmallSweep.Audit(folder.Path, config).Damage), StringComparison.Ordinal);
    }

    [Fact]
    public void Counts_cover_every_scenario_even_if_few_rows_are_stored()
    {
        using var folder = new TemporaryFolder();
        var all = SmallSweep.Config(Count);
        var few = SmallSweep.Config(Count, "{\"every\": 50}");
        SmallSweep.Run(folder["all"], all, 2);
        Assert.Equal(3 * ((Count + 49) / 50), SmallSweep.Run(folder["few"], few, 2).Rows);

        var ofAll = new ReceiptCounts(all, new ResultsLayout(folder["all"]));
        var ofFew = new ReceiptCounts(few, new ResultsLayout(folder["few"]));
        SmallSweep.Audit(folder["all"], all, ofAll.Add);
        SmallSweep.Audit(folder["few"], few, ofFew.Add);
        Assert.True(ofAll.Counts.HasCountsOf(ofFew.Counts));
        Assert.All(Enumerable.Range(0, 3), protocolIndex => Assert.Equal(Count, ofFew.Counts.TotalsOf(protocolIndex).TrialCount));
    }

    [Fact]
    public void A_failure_while_counting_names_the_first_trial_of_its_slice_and_the_seed()
    {
        using var folder = new TemporaryFolder();
        var failure = Assert.Throws<TrialFailedException>(
            () => SmallSweep.Run(folder.Path, SmallSweep.Config(Count), 2, change: options => options with
            { CreateTally = () => new FailingTally() }));
        var afterFailure = FailingTally.After - (failure.Scenario % SmallSweep.ScenariosPerPart);
        Assert.InRange(afterFailure, 0, ScenarioBatch.SliceLength - 1);
        Assert.Equal("v1", failure.Protocol);
        Assert.Equal("small", failure.Origin);
        MessageAssert.Fits($"…scenario {failure.Scenario} … v1 …seed 7…a rule is broken", failure.Message);
        Assert.Empty(TemporaryFolder.StampsOf(folder.Path));
    }

    [Fact]
    public void Checking_invariants_does_not_change_the_output()
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(2 * SmallSweep.ScenariosPerPart);
        SmallSweep.Run(folder["plain"], config, 2);
        SmallSweep.Run(folder["checked"], config, 2, change: options => options with { Check = true });
        Assert.Equal(TemporaryFolder.HashesOf(folder["plain"]), TemporaryFolder.HashesOf(folder["checked"]));
    }

    /// <summary>Finishing all 100,000 of these scenarios would take a day.</summary>
    [Fact]
    public void Long_trials_stop_right_after_a_cancellation()
    {
        var config = SmallSweep.LongTrials(100_000, PartSimulator.EventsPerStopCheck);
        var options = SmallSweep.Options(1, config);
        using var stop = new CancellationTokenSource();
        int trials = 0;
        var simulator = new PartSimulator(new SweepJob(config, options with
        {
            CreateTally = () => new WatchedTally(options.CreateTally(), () =>
            {
                if (++trials == 2)
                {
                    stop.Cancel();
                }
            }),
        }, rowsEvery: 1));
        Assert.False(simulator.TryWrite(new Part(0, 0, config.Count), Stream.Null, stop.Token, out _));
        Assert.Equal((2, 2L), (trials, simulator.TrialsDone));
        Assert.True(simulator.Events >= 2 * PartSimulator.EventsPerStopCheck);
    }

    /// <summary>
    /// The bytes of a part depend on where its row groups end. A group holds 26,214 scenarios of five versions, and ends at
    /// the first multiple of 256 scenarios at which it has no room for 256 more.
    /// </summary>
    [Theory]
    [InlineData(1, 27_000, 26_112)]
    [InlineData(3, 79_000, 26_027)]
    [Heavy]
    public void Row_groups_end_at_the_same_rows_as_in_Release_1(int every, int scenarios, int storedInFirstGroup)
    {
        var config = ConfigReader.Load(Results.StoredFolder.LockOf("release-3/quickstart")).EndingAt(scenarios);
        using var file = new MemoryStream();
        Assert.True(new PartSimulator(new SweepJob(config, new RunOptions { Origin = "", Threads = 1 }, every)).TryWrite(
            new Part(0, 0, scenarios), file, CancellationToken.None, out _));
        using var table = TableReader.Open(file.ToArray(), "part");
        Assert.Equal(5 * storedInFirstGroup, table.File.RowGroups[0].RowCount);
    }

    [Fact]
    public void Allocations_do_not_grow_with_the_number_of_rows()
    {
        var config = SmallSweep.Config(1 << 20);
        var tally = new SweepTally(config);
        var simulator =
            new PartSimulator(new SweepJob(config, SmallSweep.Options(1, config) with { CreateTally = () => tally }, rowsEvery: 1));

        // Saved counts grow with the number of occupied cells. Saving them again measures that share.
        long Allocated(int scenarios) =>
            Allocations.EachTime(() => simulator.TryWrite(new Part(0, 0, scenarios), Stream.Null, CancellationToken.None, out _))
            - Allocations.EachTime(() => tally.Save());

        // The larger run comes first, to size the buffers. The footer costs the same for any number of rows.
        long large = Allocated(4096);
        long small = Allocated(1024);
        Assert.InRange(large, 0, small + 8192);
    }

    /// <summary>Calls an action for each trial that it counts.</summary>
    internal sealed class WatchedTally(ITally inner, Action watch) : ITally
    {
        public string Format => inner.Format;

        public void Clear() => inner.Clear();

        public void Add(in SimulatedScenarios scenarios)
        {
            inner.Add(in scenarios);
            for (int trial = 0; trial < scenarios.Outcomes.Length; trial++)
            {
                watch();
            }
        }

        public byte[] Save() => inner.Save();

        public void AddSaved(byte[] saved) => inner.AddSaved(saved);
    }

    /// <summary>Counts to a number and then fails.</summary>
    private sealed class FailingTally : ITally
    {
        public const int After = 2 * ScenarioBatch.SliceLength;
        private int _count;

        public string Format => "failing";

        public void Clear() => _count = 0;

        public void Add(in SimulatedScenarios scenarios)
        {
            _count += scenarios.Count;
            if (_count > After)
            {
                throw new ModelViolationException("a rule is broken");
            }
        }

        public byte[] Save() => [];

        public void AddSaved(byte[] saved) => throw new NotSupportedException();
    }
}
