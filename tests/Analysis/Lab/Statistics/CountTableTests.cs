namespace WalSweep.Tests.Analysis.Statistics;

public sealed class CountTableTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1020)]
    [InlineData(5000)]
    public void Saved_counts_add_up_exactly_beyond_32_bits(int leadingZeros)
    {
        long[] counts = [.. new long[leadingZeros], 0, 1_500_000_000, 0, 0, 7, 1L << 40, 0];
        var writer = new CountWriter();
        writer.Write(counts);
        byte[] saved = writer.ToArray();
        var table = new CountTable(counts.Length);
        for (int times = 1; times <= 4; times++)
        {
            var reader = new CountReader(saved);
            table.AddSaved(ref reader);
            reader.End();
            table.ForAdding(1)[1]++;
            Assert.Equal(counts.Select((count, at) => times * (count + (at == 1 ? 1 : 0))), counts.Select((_, at) => table[at]));
        }
    }

    [Theory]
    [InlineData(0.01)]
    [InlineData(0.5)]
    [InlineData(1)]
    public void Counts_have_the_same_bytes_in_blocks_as_one_by_one(double shareAboveZero)
    {
        var random = new Random(1);
        long[] counts =
            [.. Enumerable.Range(0, 5000).Select(_ => random.NextDouble() < shareAboveZero ? random.NextInt64() >> random.Next(63) : 0)];
        var (inBlocks, oneByOne) = (new CountWriter(), new CountWriter());
        foreach (long[] piece in counts.Chunk(777))
        {
            inBlocks.Write(piece);
        }

        Array.ForEach(counts, oneByOne.Write);
        Assert.Equal(oneByOne.ToArray(), inBlocks.ToArray());
    }
}
