using MathNet.Numerics.Distributions;

namespace WalSweep.Tests.Analysis.Statistics;

/// <summary>
/// The coverage of two order statistics is a sum of binomial probabilities. Only sample values are random, with a printed seed.
/// </summary>
public sealed class QuantileRanksTests
{
    private const int Seed = 20_261_127;

    /// <summary>H. A. David, Order Statistics, and every table of the sign test: the median of n numbers at 95 %.</summary>
    [Theory]
    [InlineData(5, 0, 6)]
    [InlineData(6, 1, 6)]
    [InlineData(8, 1, 8)]
    [InlineData(9, 2, 8)]
    [InlineData(10, 2, 9)]
    [InlineData(20, 6, 15)]
    [InlineData(25, 8, 18)]
    [InlineData(50, 18, 33)]
    [InlineData(100, 40, 61)]
    public void The_ranks_for_the_median_match_published_tables(long count, long low, long high) =>
        Assert.Equal(new QuantileRanks(low, high), QuantileRanks.Of(count, 500));

    [Fact]
    public void The_ranks_are_the_narrowest_with_the_stated_coverage_on_each_side()
    {
        foreach (var count in new[] { 1, 2, 10, 59, 60, 300, 1000 })
        {
            foreach (var perMille in new[] { 1, 50, 500, 900, 990, 999 })
            {
                foreach (var confidence in new[] { 0.6, 0.95, 0.99 })
                {
                    var (low, high) = QuantileRanks.Of(count, perMille, confidence);
                    var law = new Binomial(perMille / 1000.0, count);
                    var error = ((1 - confidence) / 2) + 1e-9;

                    // The low end misses if fewer values than its rank are below the quantile. One rank higher would miss too often.
                    // Likewise for the high end.
                    Assert.True(low == 0 || AtMost(law, low - 1) <= error, $"{count} {perMille} {confidence}");
                    Assert.True(high == count + 1 || 1 - AtMost(law, high - 1) <= error, $"{count} {perMille} {confidence}");
                    Assert.True(low == count || AtMost(law, low) > error - 2e-9, $"{count} {perMille} {confidence}");
                    Assert.True(high == 1 || 1 - AtMost(law, high - 2) > error - 2e-9, $"{count} {perMille} {confidence}");
                }
            }
        }
    }

    [Fact]
    public void The_ranks_for_100_billion_values_follow_the_normal_distribution()
    {
        const long Count = 100_000_000_000;
        var reach = 1.959963984540054 * Math.Sqrt(Count * 0.99 * 0.01);
        var ranks = QuantileRanks.Of(Count, 990);
        Assert.Equal((0.99 * Count) - reach, ranks.Low, 3.0);
        Assert.Equal((0.99 * Count) + reach, ranks.High, 3.0);
        Assert.Equal(99_000_000_000, QuantileRanks.Nearest(Count, 990));
        Assert.Equal(long.MaxValue, QuantileRanks.Nearest(long.MaxValue, 1000));
    }

    [Fact]
    public void An_interval_end_is_missing_if_there_are_too_few_values()
    {
        var histogram = new LogHistogram();
        Assert.Equal(Interval.Unbounded, IntervalOf(histogram, 500));
        for (var value = 1; value <= 5; value++)
        {
            histogram.Add(value);
        }

        Assert.Equal(Interval.Unbounded, IntervalOf(histogram, 500));
        var upper = IntervalOf(histogram, 900);
        Assert.True(upper.Low <= 3 && double.IsNaN(upper.High) && upper.Contains(1e9) && !upper.Contains(1));
        histogram.Add(6);
        Assert.Equal(new Interval(1, 6), IntervalOf(histogram, 500));
    }

    /// <summary>
    /// Covers a continuous distribution, one with ties, and one with a heavy tail. Each side may miss in 2.5 % of the checks. Correct
    /// code fails with a probability of 10⁻⁶.
    /// </summary>
    [Theory]
    [InlineData("exponential", 30)]
    [InlineData("ties", 40)]
    [InlineData("heavy", 200)]
    public void The_interval_of_a_histogram_covers_the_true_median(string law, int count)
    {
        var random = new Random(Seed);
        var checks = TestSample.IsLong ? 20_000 : 2000;
        var (below, above) = (0, 0);
        var histogram = new LogHistogram();
        for (var check = 0; check < checks; check++)
        {
            histogram.Clear();
            for (var number = 0; number < count; number++)
            {
                var uniform = 1 - random.NextDouble();
                histogram.Add(
                    law switch { "exponential" => -Math.Log(uniform), "ties" => Math.Floor(6 * uniform), _ => Math.Pow(uniform, -2) });
            }

            var median = law switch { "exponential" => Math.Log(2), "ties" => 3, _ => 4.0 };
            var interval = IntervalOf(histogram, 500);

            // With the ties, 2 and 3 and all between are medians.
            below += interval.High < (law == "ties" ? 2 : median) ? 1 : 0;
            above += interval.Low > median ? 1 : 0;
        }

        Assert.True(
            1 - Binomial.CDF(0.025, checks, Math.Max(below, above) - 1) > 1e-6, $"seed {Seed}, {law}: {below} and {above} of {checks}");
    }

    [Fact]
    public void The_bounds_at_a_rank_enclose_the_value_of_that_rank()
    {
        var histogram = new LogHistogram();
        double[] values = [0, 1e-9, 0.5, 1, 1, 3, 1e6, 1e9];
        foreach (var value in values)
        {
            histogram.Add(value);
        }

        for (var rank = 1; rank <= values.Length; rank++)
        {
            var bounds = histogram.BoundsAtRank(rank);
            Assert.InRange(values[rank - 1], bounds.Low, bounds.High);
            Assert.InRange(histogram.ValueAtRank(rank), bounds.Low, bounds.High);
        }

        Assert.Throws<ArgumentOutOfRangeException>(() => histogram.ValueAtRank(0));
        Assert.Throws<ArgumentOutOfRangeException>(() => histogram.ValueAtRank(9));
    }

    private static double AtMost(Binomial law, long successes) => successes < 0 ? 0 : law.CumulativeDistribution(successes);

    private static Interval IntervalOf(LogHistogram times, int perMille) =>
        new AllRecoveries(times.Count, NotRecovered: 0, times.Count).QuantileInterval(perMille, times);
}
