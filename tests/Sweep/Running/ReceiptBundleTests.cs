namespace WalSweep.Tests.Sweep.Running;

/// <summary>The receipts of a large sweep are in bundles. Here, every sweep with more than a few parts counts as large.</summary>
[Heavy]
public sealed class ReceiptBundleTests(ReceiptBundleTests.BundledSweep whole) : IClassFixture<ReceiptBundleTests.BundledSweep>
{
    private const int _parts = 135; // Two bundles and some parts more.

    /// <summary>Tiny parts of an easy sweep.</summary>
    private static readonly SweepConfig _config = SmallSweep.Config(_parts * ScenariosPerPart);

    private const int ScenariosPerPart = 8;

    private static RunOptions Large(RunOptions options) => options with { MostSingleReceipts = 100 };

    private static void Run(string root, Shard shard, bool isLarge = true, SweepConfig? config = null)
    {
        config ??= _config;
        using var folder = SweepFolder.OpenUnchanged(root, config, ScenariosPerPart);
        var options = SmallSweep.Options(2, config) with { Shard = shard };
        var runner = new SweepRunner(folder, isLarge ? Large(options) : options);
        runner.Run(runner.Audit(), new SmallSweep.Silence(), CancellationToken.None);
    }

    private static FolderAudit Merge(string root, params string[] others)
    {
        using var folder = SweepFolder.Open(root, _config);
        foreach (string other in others)
        {
            PartMerger.Take(folder, other, SweepTally.FormatOf(_config), CancellationToken.None);
        }

        var runner = new SweepRunner(folder, Large(SmallSweep.Options(1, _config)));
        var audit = runner.Audit();
        runner.BundleReceipts(audit, CancellationToken.None);
        runner.MendManifest(audit);
        return runner.Audit();
    }

    private static (long Scenarios, string Counts) CountsIn(string root)
    {
        var counted = new ReceiptCounts(_config, new ResultsLayout(root));
        SmallSweep.Audit(root, _config, counted.Add);
        return (counted.Scenarios, Convert.ToHexString(counted.Counts.Save()));
    }

    private static string[] ReceiptsIn(string root) =>
    [
        .. Directory.EnumerateFiles(new ResultsLayout(root).ReceiptsFolder).Select(path => Path.GetFileName(path))
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>Everything but the receipts.</summary>
    private static IEnumerable<KeyValuePair<string, string>> RowsIn(string root) =>
        TemporaryFolder.HashesOf(root).Where(file => !file.Key.StartsWith("receipts", StringComparison.Ordinal));

    /// <summary>The whole sweep, made once. Tests that change it copy it.</summary>
    public sealed class BundledSweep : IDisposable
    {
        private readonly TemporaryFolder _folder = new();

        public BundledSweep() => Run(Root, Shard.Whole);

        public string Root => _folder["whole"];

        public void CopyTo(string root) => Results.StoredFolder.CopyFiles(Root, root);

        public void Dispose() => _folder.Dispose();
    }

    [Fact]
    public void Bundles_hold_the_same_counts_as_single_receipts()
    {
        using var folder = new TemporaryFolder();
        Run(folder["single"], Shard.Whole, isLarge: false);
        Assert.Equal(_parts, ReceiptsIn(folder["single"]).Length);
        Assert.Equal(
            [
                "part-00128.json", "part-00129.json", "part-00130.json", "part-00131.json", "part-00132.json", "part-00133.json",
                "part-00134.json", "parts-00000-00063.json", "parts-00064-00127.json",
            ],
            ReceiptsIn(whole.Root));
        Assert.Equal(RowsIn(folder["single"]), RowsIn(whole.Root));
        Assert.Equal(CountsIn(folder["single"]), CountsIn(whole.Root));
        Assert.Equal(_config.Count, CountsIn(whole.Root).Scenarios);
        Assert.Equal(SmallSweep.Audit(folder["single"], _config).Finished, SmallSweep.Audit(whole.Root, _config).Finished);
    }

    [Fact]
    public void A_bundle_shared_by_two_shards_is_written_by_the_merge()
    {
        using var folder = new TemporaryFolder();
        Run(folder["all"], new Shard(0, 2));
        Assert.Equal(5, ReceiptsIn(folder["all"]).Length); // One bundle, and four parts of the next.
        Run(folder["other"], new Shard(1, 2));
        Assert.Equal(_parts, Merge(folder["all"], folder["other"]).Finished.Count);
        Assert.Equal(TemporaryFolder.HashesOf(whole.Root), TemporaryFolder.HashesOf(folder["all"]));
        Assert.Equal(_parts, Merge(folder["copy"], folder["all"]).Finished.Count);
        Assert.Equal(TemporaryFolder.HashesOf(whole.Root), TemporaryFolder.HashesOf(folder["copy"]));
    }

    [Fact]
    public void A_lost_part_of_a_bundle_is_simulated_again()
    {
        using var folder = new TemporaryFolder();
        whole.CopyTo(folder.Path);
        var (before, counts) = (TemporaryFolder.HashesOf(folder.Path), CountsIn(folder.Path));
        File.Delete(new ResultsLayout(folder.Path).RowsPath(70));
        Assert.Equal([70], SmallSweep.Audit(folder.Path, _config).Missing.Select(part => part.Index));
        Run(folder.Path, Shard.Whole);
        Assert.Equal(counts, CountsIn(folder.Path));
        Assert.Equal(before, TemporaryFolder.HashesOf(folder.Path));
    }

    /// <summary>A faulty machine wrote the part, and someone then removed its rows.</summary>
    [Fact]
    public void A_bundle_whose_checksum_differs_from_the_new_rows_is_named()
    {
        using var folder = new TemporaryFolder();
        whole.CopyTo(folder.Path);
        var before = TemporaryFolder.HashesOf(folder.Path);
        var layout = new ResultsLayout(folder.Path);
        string path = layout.BundlePath(1);
        string digest = SmallSweep.Audit(folder.Path, _config).Finished[70].Sha256;
        File.WriteAllText(path, File.ReadAllText(path).Replace(digest, new string('0', digest.Length), StringComparison.Ordinal));
        File.Delete(layout.RowsPath(70));
        for (int attempt = 0; attempt < 2; attempt++)
        {
            Assert.Equal(path, Assert.Throws<DamagedResultsException>(() => Run(folder.Path, Shard.Whole)).Path);
        }

        File.Delete(path);
        Run(folder.Path, Shard.Whole);
        Assert.Equal(before, TemporaryFolder.HashesOf(folder.Path));
    }

    [Fact]
    public void The_parts_of_a_damaged_bundle_are_simulated_again()
    {
        using var folder = new TemporaryFolder();
        whole.CopyTo(folder.Path);
        var before = TemporaryFolder.HashesOf(folder.Path);
        string path = new ResultsLayout(folder.Path).BundlePath(1);
        File.WriteAllText(path, File.ReadAllText(path)[..^10]);
        var audit = SmallSweep.Audit(folder.Path, _config);
        Assert.Equal((ReceiptBundle.PartCount, $"{path} is not a receipt"), (audit.MissingPartCount, Assert.Single(audit.Damage)));
        Run(folder.Path, Shard.Whole);
        Assert.Equal(before, TemporaryFolder.HashesOf(folder.Path));
    }

    [Fact]
    public void Parts_keep_their_length_when_a_large_sweep_grows()
    {
        // With this count, a new sweep has longer parts.
        var larger = SmallSweep.Config(1L << 30);
        using var opened = SweepFolder.OpenUnchanged(whole.Root, larger, ScenariosPerPart);
        Assert.Equal(ScenariosPerPart, opened.Plan[0].ScenarioCount);
        Assert.Equal(_parts, new SweepRunner(opened, SmallSweep.Options(1, larger)).Audit().Finished.Count);
        Assert.Equal(16 * ScenariosPerPart, new PartPlan(1L << 30, 1, ScenariosPerPart)[0].ScenarioCount);
    }

    /// <summary>Two runs write and bundle the same parts while a third keeps reading them.</summary>
    [Fact]
    public async Task Bundling_is_safe_with_concurrent_writers_and_readers()
    {
        using var folder = new TemporaryFolder();
        var layout = new ResultsLayout(folder["out"]);
        using var one = OpenShared();
        using var other = OpenShared();
        one.GetReady();
        other.GetReady();
        var runs = new[] { one, other }.Select(opened =>
        {
            var runner = new SweepRunner(opened, Large(SmallSweep.Options(1, _config)));
            var nothing = runner.Audit();
            return Task.Factory.StartNew(
                () => runner.Run(nothing, new SmallSweep.Silence(), CancellationToken.None), CancellationToken.None,
                TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }).ToArray();
        var identity = SweepIdentity.Of(_config, SweepTally.FormatOf(_config));
        int seen = 0;
        long deadline = Environment.TickCount64 + 120_000;
        try
        {
            while (!Array.TrueForAll(runs, run => run.IsCompleted))
            {
                Assert.True(Environment.TickCount64 < deadline, "the runs did not end within two minutes");
                long counted = 0;
                var audit = FolderAudit.Of(layout, one.Plan, identity, _config.Protocols.Count, receipt => counted += receipt.Scenarios);
                Assert.Empty(audit.Damage);
                Assert.InRange(audit.Finished.Count, seen, _parts);
                Assert.InRange(counted, audit.FinishedScenarios, _config.Count);
                seen = audit.Finished.Count;
            }
        }
        finally
        {
            // Deleting the folder under the writers would fail, and hide a failed assertion.
            await Task.WhenAny(Task.WhenAll(runs), Task.Delay(TimeSpan.FromMinutes(2)));
        }

        await Task.WhenAll(runs);
        one.Dispose();
        other.Dispose();
        Merge(layout.Root);
        Assert.Equal(TemporaryFolder.HashesOf(whole.Root), TemporaryFolder.HashesOf(layout.Root));

        SweepFolder OpenShared() => SweepFolder.OpenShared(
            layout.Root, _config, () => Assert.Fail("nobody uses the folder alone"), CancellationToken.None, ScenariosPerPart);
    }

    /// <summary>
    /// Parts and receipts in two folders are lost or damaged between shard runs and merges. Following the error messages must give the
    /// bytes of an undisturbed run.
    /// </summary>
    [Fact]
    public void Random_damage_is_repaired_by_following_the_error_messages()
    {
        foreach (int seed in TestSample.IsLong ? Enumerable.Range(3, 97) : [3, 20])
        {
            DamageAndRepair(new Random(seed));
        }
    }

    private void DamageAndRepair(Random random)
    {
        using var folder = new TemporaryFolder();
        string[] roots = [folder["a"], folder["b"]];
        Array.ForEach(roots, whole.CopyTo);
        for (int step = 0; step < 16; step++)
        {
            int place = random.Next(2);
            var layout = new ResultsLayout(roots[place]);
            string[] receipts = Directory.GetFiles(layout.ReceiptsFolder);
            string receipt = receipts.Length == 0 ? "" : receipts[random.Next(receipts.Length)];
            int part = random.Next(_parts);
            switch (random.Next(6))
            {
                case 0:
                    File.Delete(layout.RowsPath(part));
                    break;
                case 1 when receipt != "":
                    File.Delete(receipt);
                    break;
                case 2 when receipt != "":
                    File.WriteAllText(receipt, File.ReadAllText(receipt)[..^10]);
                    break;
                case 3 when receipt != "":
                    CorruptChecksumAndDeletePart(layout, receipt, random);
                    break;
                case 4:
                    int shards = random.Next(1, 5);
                    RunRemovingDamagedFiles(() => Run(layout.Root, new Shard(random.Next(shards), shards)));
                    break;
                default:
                    RunRemovingDamagedFiles(() => Merge(layout.Root, roots[1 - place]));
                    break;
            }
        }

        foreach (string root in roots)
        {
            RunRemovingDamagedFiles(() => Run(root, Shard.Whole));
            RunRemovingDamagedFiles(() => Merge(root));
            Assert.Equal(TemporaryFolder.HashesOf(whole.Root), TemporaryFolder.HashesOf(root));
        }
    }

    private static void CorruptChecksumAndDeletePart(ResultsLayout layout, string receipt, Random random)
    {
        var parts = ReceiptFile.ReadAny(receipt).ToArray();
        if (parts.Length > 0)
        {
            var part = parts[random.Next(parts.Length)];
            string other = (part.Sha256[0] == '0' ? '1' : '0') + part.Sha256[1..];
            File.WriteAllText(receipt, File.ReadAllText(receipt).Replace(part.Sha256, other, StringComparison.Ordinal));
            File.Delete(layout.RowsPath(part.Part));
        }
    }

    /// <summary>Removes each file that is named as damaged, and tries again.</summary>
    private static void RunRemovingDamagedFiles(Action command)
    {
        for (int attempt = 0; ; attempt++)
        {
            try
            {
                command();
                return;
            }
            catch (DamagedResultsException damage) when (attempt < 10)
            {
                File.Delete(damage.Path);
            }
        }
    }
}
