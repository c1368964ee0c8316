using WalSweep.Tests.Sweep.Results;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Counting;

/// <summary>Several threads add up the receipts of a large sweep. Here, a small round size forces that.</summary>
public sealed class ReceiptCountsTests
{
    [Theory]
    [InlineData("counts-9")]
    [InlineData("model-4")]
    [InlineData("counts-10")]
    [InlineData("bundled")]
    public void Three_threads_get_the_same_sum_as_one(string name)
    {
        using var folder = new TemporaryFolder();
        var (config, layout, receipts) = Open(name, folder);
        var (alone, shared) = (new ReceiptCounts(config, layout), new ReceiptCounts(config, layout));
        receipts.ForEach(alone.Add);
        Add(shared, receipts);
        Assert.NotEqual(0, alone.Scenarios);
        Assert.Equal(alone.Scenarios, shared.Scenarios);
        Assert.Equal(alone.Counts.Save(), shared.Counts.Save());
    }

    [Fact]
    public void A_damaged_tally_is_named_when_another_thread_finds_it()
    {
        using var folder = new TemporaryFolder();
        var (config, layout, receipts) = Open("counts-10", folder);
        receipts[1] = receipts[1] with { Tally = receipts[1].Tally[1..] };
        var failure = Assert.Throws<DamagedResultsException>(() => Add(new ReceiptCounts(config, layout), receipts));
        Assert.Contains(layout.ReceiptPath(receipts[1].Part), failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_damaged_tally_is_reported_even_if_the_audit_fails_while_it_is_being_added()
    {
        using var folder = new TemporaryFolder();
        var (config, layout, receipts) = Open("counts-10", folder);
        receipts[^1] = receipts[^1] with { Tally = receipts[^1].Tally[1..] };
        Assert.Throws<DamagedResultsException>(() => new ReceiptCounts(config, layout).AuditAndAdd<int>(
            visit =>
            {
                receipts.ForEach(visit);
                throw new IOException("the next receipt cannot be read");
            },
            threads: 3, bytesPerRound: receipts.Sum(receipt => receipt.Tally.Length)));
    }

    /// <summary>Repeats the receipts of a stored folder, so that there are enough for about two rounds and a remainder.</summary>
    private static (SweepConfig Config, ResultsLayout Layout, List<PartReceipt> Receipts) Open(string name, TemporaryFolder folder)
    {
        StoredFolder.Copy(name, folder.Path);
        var layout = new ResultsLayout(folder.Path);
        var config = SweepFolder.ReadLocked(layout)!;
        List<PartReceipt> receipts = [];
        var identity = SweepIdentity.Of(config, SweepTally.FormatOf(config));
        FolderAudit.Of(layout, new PartPlan(config.Count, config.RowsEvery), identity, config.Protocols.Count, receipts.Add);
        return (config, layout, [.. Enumerable.Range(0, 11).Select(index => receipts[index % receipts.Count])]);
    }

    private static void Add(ReceiptCounts sum, List<PartReceipt> receipts) => sum.AuditAndAdd(
        visit =>
        {
            receipts.ForEach(visit);
            return receipts.Count;
        },
        threads: 3, bytesPerRound: receipts.Take(4).Sum(receipt => receipt.Tally.Length));
}
