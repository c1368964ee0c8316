using FsCheck;
using FsCheck.Fluent;
using WalSweep.Tests.Analysis.Counting;
using Interval = WalSweep.Analysis.Statistics.Interval;

namespace WalSweep.Tests.Analysis.Statistics;

[Sampled]
public sealed class LogHistogramTests
{
    /// <summary>Values from the whole range where the relative error is guaranteed, including powers of two and their neighbours.</summary>
    private static readonly Gen<double> _values =
        from exponent in Gen.Choose(-20, 63)
        from mantissa in Gen.Elements(0.0, double.Epsilon, 0.25, 0.5, 1 - 1e-16).Or(Gen.Choose(0, 999_999).Select(part => part * 1e-6))
        select Math.Min(Math.ScaleB(1 + mantissa, exponent), Math.BitDecrement(LogHistogram.Highest));

    [Fact]
    public void Quantiles_are_within_the_stated_error_of_the_sorted_values() => Check.One(
        Seeds.Fixed,
        Prop.ForAll(
            _values.NonEmptyListOf().ToArbitrary(),
            Gen.OneOf(Gen.Constant(500), Gen.Constant(990), Gen.Choose(1, 1000)).ToArbitrary(),
            (values, perMille) =>
            {
                var histogram = new LogHistogram();
                foreach (double value in values)
                {
                    histogram.Add(value);
                }

                // The nearest rank by definition: the smallest value that at least this share of the values does not exceed.
                double exact =
                    values.Order().First(value => 1000L * values.Count(other => other <= value) >= (long)perMille * values.Count);
                return Math.Abs(histogram.Quantile(perMille) - exact) <= LogHistogram.RelativeError * exact;
            }));

    [Fact]
    public void One_column_of_a_table_is_counted_without_its_missing_values() => Check.One(
        Seeds.Fixed,
        Prop.ForAll(
            _values.Or(Gen.Elements(0.0, double.NaN)).ArrayOf().ToArbitrary(),
            Gen.Choose(1, 7).ToArbitrary(),
            (table, step) =>
            {
                var histogram = new LogHistogram();
                histogram.AddEvery(step, table);
                double[] column = [.. table.Where((value, index) => index % step == 0 && !double.IsNaN(value)).Order()];
                Assert.Equal((column.Length, column.FirstOrDefault(double.NaN), column.LastOrDefault(double.NaN)),
                    (histogram.Count, histogram.Min, histogram.Max));
                Assert.Equal(column.Length, histogram.Walk().Sum(slot => slot.Count));
                Assert.All(column.Index(), each =>
                    Assert.InRange(each.Item, histogram.BoundsAtRank(each.Index + 1).Low, histogram.BoundsAtRank(each.Index + 1).High));
            }));

    [Fact]
    public void The_mean_is_within_the_stated_error_and_its_interval_is_no_narrower_than_the_exact_one() => Check.One(
        Seeds.Fixed,
        Prop.ForAll(
            _values.ListOf().Where(values => values.Count > 1).ToArbitrary(),
            values =>
            {
                var histogram = new LogHistogram();
                foreach (double value in values)
                {
                    histogram.Add(value);
                }

                double mean = values.Average();
                double reach =
                    1.959963984540054 * Math.Sqrt(values.Sum(value => (value - mean) * (value - mean)) / (values.Count - 1) / values.Count);
                var interval = histogram.MeanInterval();
                double rounding = 1e-9 * values.Max();
                return Math.Abs(histogram.Mean - mean) <= (LogHistogram.RelativeError * mean) + rounding
                    && interval.Low <= Math.Max(values.Min(), mean - (0.98 * reach)) + rounding
                    && interval.High >= Math.Min(values.Max(), mean + (0.98 * reach)) - rounding;
            }));

    [Fact]
    public void A_mean_needs_one_value_and_an_interval_needs_more()
    {
        var histogram = new LogHistogram();
        Assert.True(double.IsNaN(histogram.Mean));
        histogram.Add(3);
        Assert.Equal(3, histogram.Mean, 3 * LogHistogram.RelativeError);
        Assert.True(double.IsNaN(histogram.MeanInterval().Low));
        histogram.Add(0);
        histogram.Add(0);
        Assert.Equal(1, histogram.Mean, LogHistogram.RelativeError);
        Assert.InRange(histogram.MeanInterval().Low, 0, 1);
    }

    [Fact]
    public void The_worst_case_reaches_the_error_bound()
    {
        var histogram = new LogHistogram();
        histogram.Add(1);
        histogram.Add(1);
        histogram.Add(2);
        Assert.Equal(1 + (1.0 / 128), histogram.Quantile(500));
    }

    [Fact]
    public void Ranks_are_exact_at_whole_shares()
    {
        var histogram = new LogHistogram();
        for (int i = 1; i <= 100; i++)
        {
            histogram.Add(1 << (i / 10));
        }

        // 99 of 100 values are below 2^10; the 99th percentile is the 99th value, the 100th only comes after.
        Assert.InRange(histogram.Quantile(990), 512, 520);
        Assert.Equal(1024, histogram.Quantile(991));
        Assert.Equal(1, histogram.Quantile(1), LogHistogram.RelativeError);
    }

    [Fact]
    public void Values_below_the_range_are_bounded_and_values_above_it_count_as_infinite()
    {
        var histogram = new LogHistogram();
        histogram.Add(0);
        Assert.Equal(0, histogram.Quantile(500));
        histogram.Add(1e-7);
        Assert.InRange(histogram.Quantile(1000), 0, LogHistogram.Lowest);
        var mean = histogram.Mean;
        Assert.InRange(mean, 0, LogHistogram.Lowest);
        histogram.Add(LogHistogram.Highest);
        histogram.Add(2 * LogHistogram.Highest);

        // Values above the range share one slot, so only their bounds are known.
        Assert.Equal((double.PositiveInfinity, double.PositiveInfinity), (histogram.Quantile(750), histogram.Mean));
        Assert.InRange(histogram.Quantile(500), 0, LogHistogram.Lowest);
        Assert.Equal(new Interval(LogHistogram.Highest, 2 * LogHistogram.Highest), histogram.BoundsAtRank(3));
        Assert.Equal(new Interval(0, 2 * LogHistogram.Highest), histogram.MeanInterval());
        Assert.Equal(0, histogram.Min);
        Assert.Equal(2 * LogHistogram.Highest, histogram.Max);
    }

    [Theory]
    [InlineData(2, 100)]
    [InlineData(3, 200)]
    [InlineData(100, 3)]
    [InlineData(double.NaN, double.NaN)]
    public void A_saved_histogram_with_a_wrong_min_or_max_is_refused_and_adds_nothing(double min, double max)
    {
        var histogram = new LogHistogram();
        histogram.AddEvery(1, [3, 100]);
        byte[] saved = Save(histogram);
        byte[] forged = [.. saved[..^(2 * sizeof(double))], .. BitConverter.GetBytes(min), .. BitConverter.GetBytes(max)];
        Assert.Throws<InvalidDataException>(() =>
        {
            var reader = new CountReader(forged);
            histogram.AddSaved(ref reader);
        });
        Assert.Equal(saved, Save(histogram));
        Assert.Equal(2, histogram.Count);

        static byte[] Save(LogHistogram counts)
        {
            var writer = new CountWriter();
            counts.Save(writer);
            return writer.ToArray();
        }
    }

    [Fact]
    public void Without_values_there_is_no_quantile_and_merging_nothing_changes_nothing()
    {
        var empty = new LogHistogram();
        Assert.True(double.IsNaN(empty.Quantile(500)));
        var histogram = new LogHistogram();
        histogram.Add(3);
        histogram.Merge(empty);
        Assert.Equal((1, 3, 3), (histogram.Count, histogram.Min, histogram.Max));
        empty.Merge(histogram);
        Assert.Equal((1, 3, 3), (empty.Count, empty.Min, empty.Max));
        Assert.Equal(3, empty.Quantile(500));
    }
}
