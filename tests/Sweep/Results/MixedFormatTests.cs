using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>
/// One folder has parts with counts of several formats. The only part of a stored folder counts as a whole one here, so it stays when the
/// folder grows.
/// </summary>
[Heavy]
public sealed class MixedFormatTests : IDisposable
{
    private const string Ten = "counts-10";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("model-4", new string[0])]
    [InlineData(Ten, new[] { nameof(FailureCounts) })]
    [InlineData("release-4/failover", new[] { nameof(FailureCounts), nameof(TimingCounts) })]
    [InlineData("release-6/failover", new[] { nameof(FailureCounts), nameof(TimingCounts), nameof(VerdictCounts) })]
    [InlineData("release-10/shared-link", new[] { nameof(FailureCounts), nameof(TimingCounts), nameof(VerdictCounts), nameof(RareCounts) })]
    public void An_extended_folder_keeps_its_receipt_and_has_what_every_part_counted(string name, string[] counted)
    {
        var root = Extended(name, parts: 3);
        Assert.Equal(ReceiptOf(StoredFolder.PathOf(name), 0), ReceiptOf(root, 0));
        Assert.Contains("\"counts 14,", ReceiptOf(root, 1), StringComparison.Ordinal);
        Assert.Contains("\"counts 14,", File.ReadAllText(new ResultsLayout(root).ManifestPath), StringComparison.Ordinal);

        var counts = StoredFolder.CountsOf(root);
        object?[] blocks =
            [counts.Find<FailureCounts>(), counts.Find<TimingCounts>(), counts.Find<VerdictCounts>(), counts.Find<RareCounts>()];
        Assert.Equal(counted, blocks.OfType<object>().Select(block => block.GetType().Name));
        Assert.Equal(3 * LengthOf(name), counts.TotalsOf(0).TrialCount);
        TestCli.Expect(ExitCode.Done, "verify", root, "--sample", "3");
        TestCli.Expect(ExitCode.Done, "analyze", root, "--rows", "--table", "summary");
    }

    [Fact]
    public void A_folder_keeps_the_cells_of_Release_2_when_its_last_old_receipt_is_replaced()
    {
        var root = Extended("model-4", parts: 2);
        var before = StoredFolder.CountsOf(root);
        File.Delete(new ResultsLayout(root).RowsPath(0));
        Run(root, "model-4", parts: 2);
        Assert.Contains("\"counts 14, 3 maps 908b5983873af474\"", ReceiptOf(root, 0), StringComparison.Ordinal);
        var after = StoredFolder.CountsOf(root);
        Assert.True(before.HasCountsOf(after));
        Assert.Equal((true, false), (before.IsOfEarlierRelease, after.IsOfEarlierRelease));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Shards_of_two_formats_merge_in_either_direction(bool intoOld)
    {
        var old = Extended(Ten, parts: 4, new Shard(0, 2));
        Run(_folder["new"], Ten, parts: 4, options => options with { Shard = new Shard(1, 2) });
        var (into, from) = intoOld ? (old, _folder["new"]) : (_folder["new"], old);
        TestCli.Expect(ExitCode.Done, "merge", into, from, "--no-report");

        Assert.Equal(TemporaryFolder.HashesOf(Extended(Ten, parts: 4, name: "whole") + "/receipts"),
            TemporaryFolder.HashesOf(into + "/receipts"));
    }

    [Fact]
    public void A_bundle_of_two_formats_has_what_all_its_parts_counted()
    {
        const int Parts = ReceiptBundle.PartCount + 1;
        StoredFolder.Copy(Ten, _folder["old"]);
        Run(_folder["old"], Ten, Parts, options => options with { MostSingleReceipts = ReceiptBundle.PartCount });
        var layout = new ResultsLayout(_folder["old"]);
        Assert.True(File.Exists(layout.BundlePath(0)));
        Assert.False(File.Exists(layout.ReceiptPath(0)));

        var counts = StoredFolder.CountsOf(layout.Root);
        Assert.NotNull(counts.Find<FailureCounts>());
        Assert.Null(counts.Find<VerdictCounts>());
        TestCli.Expect(ExitCode.Done, "analyze", layout.Root, "--rows", "--table", "summary");
    }

    [Fact]
    public void A_lost_part_of_an_old_bundle_is_restored_without_changing_the_bundle()
    {
        StoredFolder.Copy("bundled", _folder.Path);
        var layout = new ResultsLayout(_folder.Path);
        var bundle = File.ReadAllBytes(layout.BundlePath(0));
        File.Delete(layout.RowsPath(5));
        TestCli.Expect(ExitCode.Done, "run", layout.ConfigLockPath, "--out", layout.Root, "--no-report");
        StoredFolder.AssertSameParts("bundled", layout.Root);
        Assert.Equal(bundle, File.ReadAllBytes(layout.BundlePath(0)));
    }

    [Fact]
    public void Counts_of_a_later_format_are_refused()
    {
        var root = Extended(Ten, parts: 2);
        StoredFolder.Replace(new ResultsLayout(root).ReceiptPath(1), "counts 14,", "counts 15,");
        var before = TemporaryFolder.HashesOf(root);
        string[][] commands = [["verify", root], ["merge", root], ["run", new ResultsLayout(root).ConfigLockPath, "--out", root]];
        foreach (string[] command in commands)
        {
            MessageAssert.Names(TestCli.Expect(ExitCode.OtherSweep, command).Errors, "another version of walsweep", "counts 15");
        }

        Assert.Equal(before, TemporaryFolder.HashesOf(root));
    }

    private static string ReceiptOf(string root, int part) => File.ReadAllText(new ResultsLayout(root).ReceiptPath(part));

    private static int LengthOf(string stored) => (int)ConfigReader.Load(StoredFolder.LockOf(stored)).Count;

    private static void Run(string root, string stored, int parts, Func<RunOptions, RunOptions>? change = null)
    {
        var config = StoredFolder.ConfigOf(stored, parts * LengthOf(stored));
        var options = SmallSweep.Options(1, config);
        using var folder = SweepFolder.OpenUnchanged(root, config, LengthOf(stored));
        var runner = new SweepRunner(folder, change?.Invoke(options) ?? options);
        runner.Run(runner.Audit(), new SmallSweep.Silence(), CancellationToken.None);
    }

    private string Extended(string stored, int parts, Shard? shard = null, string name = "old")
    {
        StoredFolder.Copy(stored, _folder[name]);
        Run(_folder[name], stored, parts, options => options with { Shard = shard ?? Shard.Whole });
        return _folder[name];
    }
}
