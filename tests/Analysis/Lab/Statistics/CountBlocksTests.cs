namespace WalSweep.Tests.Analysis.Statistics;

public sealed class CountBlocksTests
{
    [Fact]
    public void An_unknown_block_is_skipped()
    {
        var (sum, counts) = BlocksOf(0, "b");
        Add(sum, BlocksOf(3, "a", "b", "c").Blocks);
        Assert.Equal(3, counts["b"][0]);
        Assert.True(sum.IsCounted("b"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_block_that_one_part_lacks_is_neither_counted_nor_saved(bool lacksFirst)
    {
        var (sum, counts) = BlocksOf(0, "a", "b");
        CountBlocks[] parts = [BlocksOf(3, "b").Blocks, BlocksOf(4, "a", "b").Blocks];
        Add(sum, parts[lacksFirst ? 0 : 1]);
        Add(sum, parts[lacksFirst ? 1 : 0]);
        Assert.Same(counts["b"], Assert.Single(sum.Counted));
        Assert.Equal(Bytes(BlocksOf(7, "b").Blocks), Bytes(sum));

        sum.Clear();
        Assert.True(sum.IsCounted("a"));
    }

    [Fact]
    public void Counts_without_a_required_block_are_damaged() =>
        Assert.Throws<InvalidDataException>(() => Add(BlocksOf(0, "b").Blocks, BlocksOf(3, "a").Blocks));

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void A_block_of_another_length_is_damaged(int length)
    {
        var other = new CountBlocks(new Dictionary<string, ICounts> { ["b"] = new CountTable(length) }, []);
        Assert.Throws<InvalidDataException>(() => Add(BlocksOf(0, "b").Blocks, other));
    }

    [Fact]
    public void Only_blocks_that_both_have_counted_are_compared()
    {
        var (sum, _) = BlocksOf(0, "a", "b");
        Add(sum, BlocksOf(3, "b").Blocks);
        Assert.True(sum.AgreeWith(BlocksOf(3, "a", "b").Blocks));
        Assert.True(BlocksOf(3, "a", "b").Blocks.AgreeWith(sum));
        Assert.False(sum.AgreeWith(BlocksOf(4, "a", "b").Blocks));
    }

    /// <summary>Programs of other releases read these bytes.</summary>
    [Fact]
    public void A_block_is_saved_as_name_length_and_bytes() =>
        Assert.Equal([0, 0, 1, (byte)'a', 3, 5, 0, 1, 1, (byte)'b', 3, 5, 0, 1], Bytes(BlocksOf(5, "b", "a").Blocks));

    /// <summary>Each block has two counters: the count, and 0. The block "b" is required.</summary>
    private static (CountBlocks Blocks, Dictionary<string, CountTable> Counts) BlocksOf(int count, params string[] names)
    {
        var counts = names.ToDictionary(name => name, _ => new CountTable(2));
        foreach (var table in counts.Values)
        {
            table.ForAdding(count)[0] += count;
        }

        return (new(counts.ToDictionary(block => block.Key, ICounts (block) => block.Value), ["b"]), counts);
    }

    private static void Add(CountBlocks sum, CountBlocks part)
    {
        var reader = new CountReader(Bytes(part));
        sum.AddSaved(ref reader);
    }

    private static byte[] Bytes(CountBlocks blocks)
    {
        var writer = new CountWriter();
        blocks.Save(writer);
        return writer.ToArray();
    }
}
