namespace WalSweep.Tests.Analysis.Statistics;

public sealed class ExactSumTests
{
    [Fact]
    public void Saved_parts_add_up_to_the_mean_and_interval_of_all_numbers()
    {
        var (part, sum) = (default(ExactSum), default(ExactSum));
        part.Add([100, 120, 140]);
        sum.Add(160);
        var reader = new CountReader(Bytes(part));
        sum.Merge(ExactSum.Read(ref reader, part.Count));
        Assert.Equal((4, 13), (sum.Count, sum.Mean(stepsPerUnit: 10)));
        Assert.Equal(1.96 * Math.Sqrt(20.0 / 3 / 4), sum.Estimate(stepsPerUnit: 10).Interval.HalfWidth, tolerance: 1e-3);
    }

    /// <summary>The squares of these numbers overflow 128 bits.</summary>
    [Fact]
    public void Many_numbers_at_once_give_the_same_sums_as_one_at_a_time()
    {
        var random = new Random(161);
        long[] numbers = [.. Enumerable.Range(0, 1000).Select(_ => random.NextInt64(-long.MaxValue, long.MaxValue))];
        var (atOnce, single) = (default(ExactSum), default(ExactSum));
        atOnce.Add(numbers);
        Array.ForEach(numbers, number => single.Add(number));

        Assert.Equal(Bytes(single), Bytes(atOnce));
        var mean = numbers.Average(number => (double)number);
        var error = Math.Sqrt(numbers.Sum(number => Math.Pow(number - mean, 2)) / 999 / 1000);
        Assert.Equal(1, atOnce.Mean(stepsPerUnit: 1) / mean, tolerance: 1e-9);
        Assert.Equal(1.96, atOnce.Estimate(stepsPerUnit: 1).Interval.HalfWidth / error, tolerance: 1e-3);
    }

    [Fact]
    public void A_sum_without_squares_is_refused_as_damaged()
    {
        var writer = new CountWriter();
        writer.WriteBig(5);
        writer.WriteBig(0);
        writer.WriteBig(0);
        Assert.Throws<InvalidDataException>(() =>
        {
            var reader = new CountReader(writer.ToArray());
            ExactSum.Read(ref reader, count: 2);
        });
    }

    private static byte[] Bytes(ExactSum sum)
    {
        var writer = new CountWriter();
        sum.Save(writer);
        return writer.ToArray();
    }
}
