namespace WalSweep.Tests.Sweep.Sampling;

public sealed class SobolSequenceTests
{
    private const int _bits = 20;

    /// <summary>From SciPy 1.18's <c>qmc.Sobol(16, scramble=False)</c>, in units of 2^-20. Its order is the Gray code's.</summary>
    [Theory]
    [InlineData(7, "917504 917504 131072 393216 917504 655360 917504 393216 393216 131072 393216 917504 917504 131072 917504 393216")]
    [InlineData(540, "230400 101376 543744 709632 293888 951296 48128 943104 525312 72704 89088 267264 168960 402432 150528 388096")]
    [InlineData(70496, "27784 191624 322184 472184 177400 213128 750600 486600 740776 261160 523352 819128 578792 294072 800424 693496")]
    [InlineData(524288, "1 983055 809225 482707 908077 831491 345725 931641 775985 434167 794507 779337 312137 38051 810285 244561")]
    public void The_plain_sequence_has_the_published_values(uint index, string published)
    {
        var (lower, upper) = SobolSequence.Unscrambled(Reversed(index));
        var words = Enumerable.Range(0, 8).Select(lane => lower[lane]).Concat(Enumerable.Range(0, 8).Select(lane => upper[lane]));
        Assert.Equal(published, string.Join(' ', words.Select(Reversed)));
    }

    [Theory]
    [InlineData(1, 0, 0)]
    [InlineData(1, 0, 5)]
    [InlineData(2, 0, 14)]
    [InlineData(3, 7 << 11, 11)]
    [InlineData(4, (1L << 39) + (1 << 19), 12)]
    public void Every_dimension_has_one_point_in_each_of_the_equal_intervals(ulong seed, long first, int bits)
    {
        var points = Points(seed, Enumerable.Range(0, 1 << bits).Select(step => first + step));
        for (var dimension = 0; dimension < SobolSequence.Dimensions; dimension++)
        {
            Assert.Equal(Enumerable.Range(0, 1 << bits), points.Select(point => (int)(point[dimension] * (1 << bits))).Order());
        }

        Assert.DoesNotContain(points.SelectMany(point => point), uniform => uniform is <= 0 or >= 1);
    }

    [Fact]
    public void The_first_two_dimensions_have_one_point_in_each_square()
    {
        var points = Points(seed: 5, Enumerable.Range(0, 1024).Select(scenario => (long)scenario));
        Assert.Equal(1024, points.Select(point => ((int)(point[0] * 32), (int)(point[1] * 32))).Distinct().Count());
    }

    [Theory]
    [InlineData(100)]
    [InlineData(1024)]
    public void Every_kth_scenario_covers_each_dimension(int step)
    {
        var points = Points(seed: 6, Enumerable.Range(0, 1000).Select(row => (long)row * step));
        for (var dimension = 0; dimension < SobolSequence.Dimensions; dimension++)
        {
            var quarters = points.CountBy(point => (int)(4 * point[dimension])).ToList();
            Assert.Equal(4, quarters.Count);
            Assert.All(quarters, quarter => Assert.InRange(quarter.Value, 190, 310));
        }
    }

    /// <summary>This is why an interval can be too narrow (docs/statistics.md). Random points would give 32, give or take 5.5.</summary>
    [Fact]
    public void A_small_sample_is_uneven_in_some_combinations_of_four_dimensions()
    {
        int[] dimensions = [0, 3, 6, 9];
        var points = Points(seed: 7, Enumerable.Range(0, 512).Select(scenario => (long)scenario));

        var inLowerHalves = points.Count(point => Array.TrueForAll(dimensions, dimension => point[dimension] < 0.5));

        Assert.True(inLowerHalves is 0 or 64, $"{inLowerHalves} points are in all four lower halves");
    }

    /// <summary>Of 2,000 independent pairs, the correlation has a standard error of 0.022.</summary>
    [Fact]
    public void One_scenario_is_a_fair_draw_over_seeds_and_over_runs()
    {
        var overSeeds = Enumerable.Range(0, 2000).Select(seed => Points((ulong)seed, [0])[0]).ToList();
        var overRuns = Points(seed: 1, Enumerable.Range(0, 2000).Select(run => run * SobolSequence.RunLength));
        foreach (var points in new[] { overSeeds, overRuns })
        {
            for (var one = 0; one < SobolSequence.Dimensions; one++)
            {
                Assert.InRange(points.Average(point => point[one]), 0.47, 0.53);
                for (var other = 0; other < one; other++)
                {
                    Assert.InRange(12 * points.Average(point => (point[one] - 0.5) * (point[other] - 0.5)), -0.1, 0.1);
                }
            }
        }
    }

    /// <summary>Reverses the lowest 20 bits.</summary>
    private static uint Reversed(uint word) => (uint)Enumerable.Range(0, _bits).Sum(bit => (int)((word >> bit) & 1) << (_bits - 1 - bit));

    private static List<double[]> Points(ulong seed, IEnumerable<long> scenarios)
    {
        var sequence = new SobolSequence(seed);
        double[] PointOf(long scenario)
        {
            var point = new double[SobolSequence.Dimensions];
            sequence.Fill(scenario, point);
            return point;
        }

        return [.. scenarios.Select(PointOf)];
    }
}
