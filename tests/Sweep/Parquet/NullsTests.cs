namespace WalSweep.Tests.Sweep.Parquet;

public sealed class NullsTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(0.1)]
    [InlineData(0.5)]
    [InlineData(1)]
    public void Values_reach_their_rows(double presentShare)
    {
        const long None = -1;
        var random = new Random(64);
        for (var count = 0; count < 200; count++)
        {
            long[] expected = [.. Enumerable.Range(0, count).Select(_ => random.NextDouble() < presentShare ? random.NextInt64() : None)];
            var validity = new ulong[(count + 63) / 64];
            for (var row = 0; row < count; row++)
            {
                validity[row / 64] |= expected[row] == None ? 0 : 1UL << row;
            }

            long[] values = [.. expected.Where(value => value != None)];
            long[] rows = [.. values, .. new long[count - values.Length]];

            Nulls.Insert(rows, values.Length, validity, None);

            Assert.Equal(expected, rows);
        }
    }
}
