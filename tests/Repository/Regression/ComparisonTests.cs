using WalSweep.Benchmarks.Probe;
using WalSweep.Benchmarks.Regression;
using Comparison = WalSweep.Benchmarks.Regression.Comparison;

namespace WalSweep.Tests.Repository.Regression;

/// <summary>Which benchmark results count as a regression.</summary>
public sealed class ComparisonTests
{
    private const int Pairs = 10;
    private const double Tolerance = 0.01;

    [Theory]
    [InlineData(1.0, nameof(Finding.Same))]
    [InlineData(1.008, nameof(Finding.Same))]
    [InlineData(1.02, nameof(Finding.Slower))]
    [InlineData(0.98, nameof(Finding.Faster))]
    public void A_change_counts_only_if_its_whole_interval_is_beyond_the_tolerance(double ratio, string expected)
    {
        var comparison = Compare(ratio, allocatedBytes: 0);
        Assert.Equal(expected, comparison.Finding.ToString());
        Assert.Equal(expected == nameof(Finding.Slower), comparison.IsRegression);
        Assert.Equal(ratio, comparison.Ratio.Estimate, 0.002);
    }

    [Fact]
    public void Noise_is_not_reported_as_a_regression()
    {
        var olds = Enumerable.Repeat(Trial(100, 0), Pairs).ToList();
        var news = Enumerable.Range(0, Pairs).Select(pair => Trial(pair % 3 == 0 ? 90 : 120, 0)).ToList();
        var comparison = Comparison.Of(olds, news, Tolerance);
        Assert.Equal(Finding.InDoubt, comparison.Finding);
        Assert.False(comparison.IsRegression);
    }

    [Fact]
    public void One_allocated_byte_is_a_regression_even_if_the_code_is_faster()
    {
        var olds = Enumerable.Repeat(Trial(100, 0), Pairs).ToList();
        var news = Enumerable.Range(0, Pairs).Select(pair => Trial(50, pair == 4 ? 1 : 0)).ToList();
        var comparison = Comparison.Of(olds, news, Tolerance);
        Assert.Equal(Finding.Faster, comparison.Finding);
        Assert.Equal(1, comparison.New.AllocatedBytes);
        Assert.True(comparison.IsRegression);
    }

    [Fact]
    public void Allocations_in_the_old_revision_are_not_a_regression()
    {
        var olds = Enumerable.Repeat(Trial(100, 24), Pairs).ToList();
        var news = Enumerable.Repeat(Trial(100, 0), Pairs).ToList();
        Assert.False(Comparison.Of(olds, news, Tolerance).IsRegression);
    }

    /// <summary>
    /// The worst case without a regression: seven benchmarks, each slower by exactly the tolerance. At most 7 × 0.5 % of checks may
    /// raise a false alarm, tested with a binomial bound at 1e-6.
    /// </summary>
    [Fact]
    public void False_alarms_are_rare()
    {
        const int Seed = 7;
        const int Checks = 2000;
        var random = new Random(Seed);
        var alarms = Enumerable.Range(0, Checks).Count(_ => Enumerable.Range(0, 7).Any(_ =>
        {
            var olds = Enumerable.Range(0, Pairs).Select(_ => Trial(100 * Noise(random), 0)).ToList();
            var news = Enumerable.Range(0, Pairs).Select(_ => Trial(101 * Noise(random), 0)).ToList();
            return Comparison.Of(olds, news, Tolerance).IsRegression;
        }));
        var law = new MathNet.Numerics.Distributions.Binomial(0.035, Checks);
        Assert.True(1 - law.CumulativeDistribution(alarms - 1) > 1e-6, $"seed {Seed}: {alarms} of {Checks}");
    }

    internal static Comparison Compare(double ratio, long allocatedBytes)
    {
        var olds = Enumerable.Range(0, Pairs).Select(pair => Trial(100 + pair, 0)).ToList();
        var news = olds.Select((old, pair) => Trial(old.TimeNs * ratio * (1 + 0.0002 * (pair - 4.5)), allocatedBytes)).ToList();
        return Comparison.Of(olds, news, Tolerance);
    }

    /// <summary>At least 1, and occasionally much more.</summary>
    private static double Noise(Random random) => 1 + 0.03 * random.NextDouble() + (random.Next(8) == 0 ? 0.4 : 0);

    private static Reading Trial(double cpuNs, long allocatedBytes) => new("v2", "trial", cpuNs, 12.5, allocatedBytes);
}
