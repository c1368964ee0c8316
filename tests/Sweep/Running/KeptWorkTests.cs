using WalSweep.Tests.Sweep.Results;

namespace WalSweep.Tests.Sweep.Running;

/// <summary>
/// After a kill at any moment, a folder has at least the scenarios that it had before. Files only change by a rename or a deletion, so
/// these tests copy the folder after each of those.
/// </summary>
[Heavy]
public sealed class KeptWorkTests : IDisposable
{
    private const string Older = "counts-10";

    private readonly TemporaryFolder _folder = new();
    private string _rows = "\"all\"";
    private int _partLength = 8;
    private bool _isOlder;
    private int _copies;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(0, 20, 1)]
    [InlineData(3, 5, 1)]
    [InlineData(11, 20, 1)]
    [InlineData(11, 20, 100)]
    public void A_killed_run_loses_nothing_and_resumes_to_the_same_bytes(int before, int after, int every)
    {
        _rows = $$"""{ "every": {{every}} }""";
        var whole = TemporaryFolder.HashesOf(Run(_folder["whole"], after));
        var root = before == 0 ? _folder["out"] : Run(_folder["out"], before);
        foreach (var killed in KillsOf(root, before, () => Run(root, after)))
        {
            Assert.Equal(whole, TemporaryFolder.HashesOf(Run(killed, after)));
        }
    }

    [Fact]
    public void A_second_kill_keeps_what_the_first_one_left()
    {
        var root = Run(_folder["out"], 2);
        foreach (var killed in KillsOf(root, 2, () => Run(root, 4)))
        {
            KillsOf(killed, ScenariosIn(killed), () => Run(killed, 6));
        }
    }

    [Fact]
    public void A_killed_extension_can_end_with_the_scenarios_that_it_has()
    {
        var root = Run(_folder["out"], 3);
        foreach (var killed in KillsOf(root, 3, () => Run(root, 5)))
        {
            var errors = TestCli.Expect(
                ExitCode.Done, "run", new ResultsLayout(killed).ConfigLockPath, "--count", $"{ScenariosIn(killed)}", "--out", killed,
                "--no-report").Errors;
            Assert.Contains("Nothing to simulate", errors, StringComparison.Ordinal);
            TestCli.Expect(ExitCode.Done, "verify", killed);
        }
    }

    [Fact]
    public void A_killed_merge_loses_nothing() => AssertMergeLosesNothing(before: 11, after: 20);

    [Fact]
    [Nightly]
    public void A_killed_merge_of_bundled_receipts_loses_nothing() =>
        AssertMergeLosesNothing(before: (62 * _partLength) + 3, after: 65 * _partLength);

    [Fact]
    public void A_merge_takes_a_short_part_unless_it_has_a_longer_one()
    {
        string Raised(string name, int count)
        {
            using var folder = SweepFolder.Open(Run(_folder[name], count), Config(20));
            return folder.Layout.Root;
        }

        var root = Raised("out", 11);
        Assert.Equal(11, ScenariosIn(Merge(root, Raised("shorter", 9), 20)));
        Assert.Equal(13, ScenariosIn(Merge(root, Raised("longer", 13), 20)));
    }

    /// <summary>With longer parts, the stored one is replaced. Otherwise it stays beside the new ones.</summary>
    [Theory]
    [InlineData(100)]
    [InlineData(128)]
    public void A_killed_extension_or_merge_of_an_older_format_loses_nothing(int partLength)
    {
        var (extended, merged) = (CopyOlder(partLength, "extended"), CopyOlder(partLength, "merged"));
        var whole = Run(_folder["whole"], 300);
        foreach (var killed in KillsOf(extended, 100, () => Run(extended, 300)))
        {
            Assert.Equal(TemporaryFolder.HashesOf(extended), TemporaryFolder.HashesOf(Run(killed, 300)));
        }

        foreach (var killed in KillsOf(merged, 100, () => Merge(merged, whole, 300)))
        {
            Assert.Equal(TemporaryFolder.HashesOf(extended), TemporaryFolder.HashesOf(Merge(killed, whole, 300)));
        }

        Assert.True(StoredFolder.CountsOf(extended).HasCountsOf(StoredFolder.CountsOf(whole)));
    }

    [Fact]
    [Nightly]
    public void A_kill_while_receipts_of_two_formats_are_bundled_loses_nothing()
    {
        var root = Run(CopyOlder(partLength: 100), 6400);
        var whole = Run(_folder["whole"], 6500);
        var kills = KillsOf(root, 6400, () => Merge(root, whole, 6500));
        Assert.True(File.Exists(new ResultsLayout(root).BundlePath(0)));
        foreach (var killed in kills)
        {
            Assert.Equal(TemporaryFolder.HashesOf(root), TemporaryFolder.HashesOf(Merge(killed, whole, 6500)));
        }
    }

    [Fact]
    public void A_full_disk_leaves_the_short_part_of_an_older_format_as_it_was()
    {
        var root = CopyOlder(partLength: 128);
        var opened = Open(root, 300);
        using (opened.Folder)
        {
            var runner = new SweepRunner(opened.Folder, opened.Options with { Interpose = _ => new SharedPartTests.FullDisk() });
            Assert.Throws<StorageException>(() => runner.Run(runner.Audit(), new SmallSweep.Silence(), CancellationToken.None));
        }

        Assert.Equal(TemporaryFolder.HashesOf(StoredFolder.PathOf($"{Older}/receipts")), TemporaryFolder.HashesOf($"{root}/receipts"));
        Assert.Equal(100, ScenariosIn(root));
    }

    private void AssertMergeLosesNothing(int before, int after)
    {
        var (root, whole) = (Run(_folder["out"], before), Run(_folder["whole"], after));
        foreach (var killed in KillsOf(root, before, () => Merge(root, whole, after)))
        {
            Assert.Equal(TemporaryFolder.HashesOf(whole), TemporaryFolder.HashesOf(Merge(killed, whole, after)));
        }
    }

    /// <summary>Returns a copy of each state, after checking that none has fewer scenarios than the one before it.</summary>
    private List<string> KillsOf(string root, long before, Action work)
    {
        var copies = new List<string>();
        BusyFile.AfterChange.Value = () =>
        {
            copies.Add(_folder[$"killed-{_copies++}"]);
            StoredFolder.CopyFiles(root, copies[^1]);
        };
        work();
        BusyFile.AfterChange.Value = null;

        List<long> counts = [before, .. copies.Select(ScenariosIn)];
        Assert.Equal(counts.Order(), counts);
        Assert.True(counts[^1] > before);
        return copies;
    }

    private long ScenariosIn(string root)
    {
        var layout = new ResultsLayout(root);
        if (SweepFolder.ReadLocked(layout) is not { } config)
        {
            return 0;
        }

        var counted = new ReceiptCounts(config, layout);
        var audit = SmallSweep.Audit(root, config, counted.Add, _partLength);
        Assert.Empty(audit.Damage);
        Assert.All(audit.Finished, part => Assert.Equal(part.Sha256, SharedFile.Sha256Of(layout.RowsPath(part.Part))));
        Assert.Equal(audit.FinishedScenarios, counted.Counts.TotalsOf(0).TrialCount);
        return audit.FinishedScenarios;
    }

    private SweepConfig Config(int count) => _isOlder ? StoredFolder.ConfigOf(Older, count) : SmallSweep.Config(count, _rows);

    /// <summary>A stored folder of 100 scenarios.</summary>
    private string CopyOlder(int partLength, string name = "out")
    {
        (_isOlder, _partLength) = (true, partLength);
        StoredFolder.Copy(Older, _folder[name]);
        return _folder[name];
    }

    private SweepRunner Open(string root, int count) => new(
        SweepFolder.OpenUnchanged(root, Config(count), _partLength), SmallSweep.Options(1, Config(count)) with { MostSingleReceipts = 64 });

    private string Run(string root, int count)
    {
        var runner = Open(root, count);
        using var folder = runner.Folder;
        runner.Run(runner.Audit(), new SmallSweep.Silence(), CancellationToken.None);
        return root;
    }

    private string Merge(string root, string from, int count)
    {
        var runner = Open(root, count);
        using var folder = runner.Folder;
        folder.GetReady();
        PartMerger.Take(folder, from, SweepTally.FormatOf(folder.Config), CancellationToken.None);
        runner.BundleReceipts(runner.Audit(), CancellationToken.None);
        runner.MendManifest(runner.Audit());
        return root;
    }
}
