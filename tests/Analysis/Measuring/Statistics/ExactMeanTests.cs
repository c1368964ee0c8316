namespace WalSweep.Tests.Analysis.Statistics;

public sealed class ExactMeanTests
{
    [Fact]
    public void Saved_parts_add_up_to_the_mean_and_interval_of_all_numbers()
    {
        var (part, sum, writer) = (new ExactMean(1e6), new ExactMean(1e6), new CountWriter());
        part.AddEvery(2, [10, 99, 12, 99, 14]);
        part.Save(writer);
        sum.Add(16);
        var reader = new CountReader(writer.ToArray());
        sum.AddSaved(ref reader);
        Assert.Equal((4, 13), (sum.Count, sum.Value));
        Assert.Equal(1.96 * Math.Sqrt(20.0 / 3 / 4), sum.Measured.Interval.HalfWidth, tolerance: 1e-3);
    }

    [Fact]
    public void A_sum_without_squares_is_refused_as_damaged()
    {
        var writer = new CountWriter();
        writer.Write(2);
        writer.WriteBig(5);
        default(SquareSum).Save(writer);
        Assert.Throws<InvalidDataException>(() =>
        {
            var reader = new CountReader(writer.ToArray());
            new ExactMean(1e6).AddSaved(ref reader);
        });
    }
}
