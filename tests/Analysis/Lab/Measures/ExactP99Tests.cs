namespace WalSweep.Tests.Analysis.Measures;

public sealed class ExactP99Tests
{
    [Theory]
    [InlineData(1, 10)]
    [InlineData(100, 1_000)]
    [InlineData(101, 1_000)]
    [InlineData(5_000, 3)]
    [InlineData(20_001, 1_000_000)]
    public void It_equals_the_value_at_that_rank_of_all_values(int count, int distinct)
    {
        var random = new Random(count);
        double Draw(int _) => random.Next(500) == 0 ? double.PositiveInfinity : random.Next(distinct);
        var values = Enumerable.Range(0, count).Select(Draw).ToList();
        var p99 = new ExactP99Sums(count);
        foreach (var block in values.Chunk(3_000))
        {
            var ofBlock = new ExactP99Sums(count);
            ofBlock.Add(block, group: 0);
            p99.Merge(0, ofBlock, 0);
        }

        double[] byRank = [double.NaN, .. values.Order(), double.NaN];
        var ends = QuantileRanks.Of(count, 990);
        Assert.Equal(new(byRank[(int)Math.Ceiling(0.99m * count)], new(byRank[ends.Low], byRank[ends.High])), p99.TotalOf().Estimate);
    }
}
