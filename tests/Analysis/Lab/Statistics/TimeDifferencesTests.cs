using FsCheck;
using FsCheck.Fluent;
using MathNet.Numerics.Distributions;
using WalSweep.Tests.Analysis.Counting;
using Interval = WalSweep.Analysis.Statistics.Interval;

namespace WalSweep.Tests.Analysis.Statistics;

/// <summary>
/// Sums are whole numbers, so they are compared exactly; coverage is simulated with a printed seed, and fails by chance once in a million
/// runs at each end.
/// </summary>
[Sampled]
public sealed class TimeDifferencesTests(ITestOutputHelper output)
{
    private const int Seed = 20_261_127;
    private const double ErrorRate = 1e-6, LargestS = 1e9;

    private static readonly Gen<double> _times = Gen.OneOf(
        Gen.Constant(0.0), Gen.Choose(0, 3).Select(n => n * 1e-6), Gen.Choose(0, 1_000_000_000).Select(n => n * 1e-6),
        Gen.Choose(0, 300_000_000).Select(n => (double)n), Gen.Choose(0, 9).Select(n => n * 1e-7));

    private static readonly Gen<(double V, double W)[]> _pairs = _times.Zip(_times).Select(pair => (pair.Item1, pair.Item2)).ArrayOf();

    [Fact]
    public void The_mean_interval_and_counts_match_their_definitions() => Prop.ForAll(_pairs.ToArbitrary(), pairs =>
    {
        var differences = Of(pairs);
        var saved = new CountReader(Bytes(differences));
        long[] signs = [saved.Read(), saved.Read(), saved.Read()];
        Assert.Equal(Enumerable.Range(-1, 3).Select(sign => pairs.LongCount(pair => Math.Sign(Whole(pair)) == sign)), signs);
        Assert.Equal(signs[1], differences.Equal);
        Assert.Equal(pairs.Length, differences.Count);
        if (pairs.Length < 2)
        {
            Assert.Equal(Interval.Unbounded, differences.MeanS.Interval);
            return;
        }

        var mean = pairs.Average(Whole) / 1e6m;
        Assert.Equal((double)mean, differences.MeanS.Value, 1e-9 + (1e-12 * Math.Abs((double)mean)));
        var variance = pairs.Sum(pair => Math.Pow((double)((Whole(pair) / 1e6m) - mean), 2)) / (pairs.Length - 1);
        var reach = 1.959963984540054 * Math.Sqrt(variance / pairs.Length);
        Assert.Equal(reach, differences.MeanS.Interval.HalfWidth, (1e-9 * reach) + (1e-7 * Math.Abs((double)mean)) + 1e-12);
    }).Check(Seeds.Fixed);

    [Fact]
    public void Only_rows_with_both_times_count_as_pairs() =>
        Prop.ForAll(_times.Or(Gen.Constant(double.NaN)).Three().ArrayOf().ToArbitrary(), rows =>
        {
            var differences = new TimeDifferences();
            differences.Add([.. rows.SelectMany(row => new[] { row.Item1, row.Item2, row.Item3 })], columns: 3, one: 2, other: 0);
            var pairs = rows.Select(row => (V: row.Item3, W: row.Item1))
                .ToLookup(pair => (double.IsNaN(pair.V) ? 0 : 1) + (double.IsNaN(pair.W) ? 0 : 2));
            Assert.Equal(pairs[3].Count(), differences.Count);
            Assert.Equal(Bytes(Of([.. pairs[3]])), Bytes(differences));
        }).Check(Seeds.Fixed);

    /// <summary>There are enough rows to overflow a 64-bit sum.</summary>
    [Fact]
    public void A_long_table_of_large_differences_is_summed_exactly()
    {
        const double LargeS = ((29_802_322L << 25) - 1) / 1e6;
        const int Rows = 10_001;
        var differences = new TimeDifferences();
        differences.Add([.. Enumerable.Range(0, 2 * Rows).Select(index => index % 2 * LargeS)], columns: 2, one: 0, other: 1);
        Assert.Equal(Bytes(Of([.. Enumerable.Repeat((0.0, LargeS), Rows)])), Bytes(differences));
        Assert.Equal((Rows, 0), (differences.Count, differences.MeanS.Interval.HalfWidth));
    }

    [Fact]
    public void Any_order_of_adding_merging_and_saving_gives_the_same_bytes() =>
        Prop.ForAll(_pairs.ToArbitrary(), _pairs.ToArbitrary(), (some, others) =>
        {
            var expected = Bytes(Of([.. some, .. others]));
            var merged = Of([.. others.Reverse()]);
            merged.Merge(Of(some));
            Assert.Equal(expected, Bytes(merged));

            var loaded = Of(some);
            var reader = new CountReader(Bytes(Of(others)));
            loaded.AddSaved(ref reader);
            reader.End();
            Assert.Equal(expected, Bytes(loaded));

            loaded.Clear();
            Assert.Equal(Bytes(new TimeDifferences()), Bytes(loaded));
        }).Check(Seeds.Fixed);

    /// <summary>
    /// 2³⁷ = 1.4·10¹¹ pairs of the largest differences, by doubling: the squares alone are 1.4·10⁴¹ µs², which 128 bits cannot hold.
    /// </summary>
    [Fact]
    public void The_largest_sums_are_exact()
    {
        var differences = new TimeDifferences();
        Add(differences, LargestS, 0);
        Add(differences, 0, LargestS);
        for (var doubling = 0; doubling < 36; doubling++)
        {
            var copy = new TimeDifferences();
            var reader = new CountReader(Bytes(differences));
            copy.AddSaved(ref reader);
            differences.Merge(copy);
        }

        Assert.Equal(1L << 37, differences.Count);
        Assert.Equal(0, differences.MeanS.Value);
        var reach = 1.959963984540054 * LargestS / Math.Sqrt(differences.Count - 1);
        Assert.Equal(1, differences.MeanS.Interval.High / reach, 1e-12);
        Add(differences, LargestS, 0);
        Assert.Equal(1, differences.MeanS.Value / (LargestS / differences.Count), 1e-12);
    }

    [Fact]
    public void Damaged_bytes_are_rejected_or_give_possible_values()
    {
        var random = new Random(Seed);
        var sound = Bytes(Of([.. Enumerable.Range(0, 50).Select(i => (i * 0.37, 5.0 + (i % 7)))]));
        var (refused, taken) = (0, 0);
        for (var round = 0; round < (TestSample.IsLong ? 100_000 : 2000); round++)
        {
            var bytes = sound.ToArray();
            for (var change = random.Next(1, 4); change > 0; change--)
            {
                bytes[random.Next(bytes.Length)] = (byte)random.Next(256);
            }

            var differences = new TimeDifferences();
            Add(differences, 3, 1);
            var before = Bytes(differences);
            try
            {
                var reader = new CountReader(bytes.AsSpan(0, random.Next(4) == 0 ? random.Next(bytes.Length) : bytes.Length));
                differences.AddSaved(ref reader);
                taken++;
                Assert.False(double.IsNaN(differences.MeanS.Interval.HalfWidth) && differences.Count > 1);
            }
            catch (InvalidDataException)
            {
                refused++;
                Assert.Equal(before, Bytes(differences));
            }
        }

        output.WriteLine($"seed {Seed}: {refused} refused, {taken} taken");
        Assert.True(refused > taken, $"seed {Seed}: {refused} refused, {taken} taken");
    }

    [Fact]
    public void Adding_allocates_nothing()
    {
        var differences = new TimeDifferences();
        Assert.Equal(0, Allocations.EachTime(() =>
        {
            for (var i = 0; i < 10_000; i++)
            {
                Add(differences, i % 100, 50);
            }
        }));
    }

    /// <summary>
    /// The two versions differ only by independent noise. So the sign test may be significant in 5 % of the checks, and the interval of
    /// the mean may miss zero in 5 %.
    /// </summary>
    [Theory]
    [InlineData(101)]
    [InlineData(400)]
    public void Pure_noise_is_called_a_difference_no_more_often_than_stated(int pairs)
    {
        var random = new Random(Seed);
        var checks = TestSample.IsLong ? 20_000 : 2000;
        var meanHeld = 0;
        var differences = new TimeDifferences();
        for (var check = 0; check < checks; check++)
        {
            differences.Clear();
            for (var pair = 0; pair < pairs; pair++)
            {
                // Some scenarios come out the same; the others differ by skew noise either way.
                var w = 10 * random.NextDouble();
                Add(differences, random.Next(10) == 0 ? w : w - Math.Log(1 - random.NextDouble()),
                    random.Next(10) == 0 ? w : w - Math.Log(1 - random.NextDouble()));
            }

            meanHeld += differences.MeanS.Interval.Contains(0) ? 1 : 0;
        }

        output.WriteLine($"seed {Seed}, {pairs} pairs:  mean held {meanHeld} of {checks}");
        Assert.True(Binomial.CDF(0.94, checks, meanHeld) > ErrorRate && 1 - Binomial.CDF(0.96, checks, meanHeld - 1) > ErrorRate,
            $"seed {Seed}: the mean's interval held {meanHeld} of {checks}");
    }

    private static void Add(TimeDifferences differences, double v, double w) => differences.Add([v, w], columns: 2, one: 0, other: 1);

    private static decimal Whole((double V, double W) pair) => (decimal)Math.Round((pair.V - pair.W) * 1e6);

    private static TimeDifferences Of((double V, double W)[] pairs)
    {
        var differences = new TimeDifferences();
        foreach (var (v, w) in pairs)
        {
            Add(differences, v, w);
        }

        return differences;
    }

    private static byte[] Bytes(TimeDifferences differences)
    {
        var writer = new CountWriter();
        differences.Save(writer);
        return writer.ToArray();
    }
}
