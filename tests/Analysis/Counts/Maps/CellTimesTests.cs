namespace WalSweep.Tests.Analysis.Maps;

public sealed class CellTimesTests
{
    private const int Seed = 20261130;

    [Fact]
    public void Quantiles_match_the_sorted_times_within_the_stated_error()
    {
        var random = new Random(Seed);
        var times = new CellTimes(3);
        double[] all =
        [
            .. Enumerable.Range(0, 5_000).Select(_ =>
                Math.Exp(Math.Log(CellTimes.LowestS) + (random.NextDouble() * Math.Log(CellTimes.HighestS / CellTimes.LowestS)))),
        ];
        foreach (var timeS in all)
        {
            times.Add(1, timeS);
        }

        Array.Sort(all);
        Assert.Equal((0, 5_000, 0), (times.CountIn(0), times.CountIn(1), times.CountIn(2)));
        foreach (var perMille in (int[])[1, 10, 250, 500, 750, 990, 1000])
        {
            var exact = all[((all.Length * perMille) + 999) / 1000 - 1];
            Assert.InRange(times.Quantile(1, perMille) / exact, 1 - CellTimes.RelativeError, 1 + CellTimes.RelativeError);
        }

        Assert.True(double.IsNaN(times.Quantile(0, 500)));
    }

    [Fact]
    public void Times_out_of_range_are_counted_as_zero_or_infinite()
    {
        var times = new CellTimes(1);
        times.Add(0, 0);
        times.Add(0, CellTimes.LowestS / 2);
        times.Add(0, CellTimes.HighestS * 3);
        Assert.Equal((3, 0.0, double.PositiveInfinity), (times.CountIn(0), times.Quantile(0, 500), times.Quantile(0, 1000)));
    }

    /// <summary>Compares with a sorted list in which unfinished recoveries are infinite.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(30)]
    [InlineData(49)]
    [InlineData(50)]
    [InlineData(51)]
    [InlineData(1000)]
    public void Unfinished_recoveries_rank_above_every_time(int never)
    {
        var random = new Random(Seed);
        var times = new CellTimes(2);
        List<double> all = [.. Enumerable.Range(0, 50).Select(_ => Math.Exp(6 * random.NextDouble()))];
        all.ForEach(timeS => times.Add(1, timeS));
        all.AddRange(Enumerable.Repeat(double.PositiveInfinity, never));
        all.Sort();
        var (median, found) = (all[(all.Count - 1) / 2], times.QuantileOrNever(1, new(50, 0, 0, never), 500));
        Assert.InRange(found, median / 1.25, median * 1.25);
        Assert.Equal(never > 50, double.IsInfinity(found));
    }

    /// <summary>A rebuild of 20 TiB at 10 MiB/s takes 24 days.</summary>
    [Theory]
    [InlineData(0, "less than 7.81\u00a0ms")]
    [InlineData(2097152, "24\u00a0d")]
    [InlineData(double.PositiveInfinity, "more than 6214\u00a0d")]
    [InlineData(double.NaN, "–")]
    public void Times_of_many_days_are_shown_as_numbers_and_times_out_of_range_as_bounds(double timeS, string expected)
    {
        Assert.Equal(expected, TableCells.CellTime(timeS).Text);
        Assert.Equal(double.IsNaN(timeS) ? "" : double.IsInfinity(timeS) ? "inf"
            : timeS.ToString("R", CultureInfo.InvariantCulture), TableCells.CellTime(timeS).Value);
        if (timeS is > 0 and < CellTimes.HighestS)
        {
            var times = new CellTimes(1);
            times.Add(0, timeS);
            Assert.Equal(timeS, times.Quantile(0, 500), timeS * CellTimes.RelativeError);
        }
    }

    [Fact]
    public void Counting_can_continue_after_saved_counts_are_added()
    {
        var times = new CellTimes(2);
        times.Add(0, 1);
        var sum = new CellTimes(2);
        sum.Add(0, 1);
        for (var twice = 0; twice < 2; twice++)
        {
            var writer = new CountWriter();
            times.Save(writer);
            var reader = new CountReader(writer.ToArray());
            sum.AddSaved(ref reader);
            reader.End();
        }

        sum.Add(1, 8);
        Assert.Equal((3, 1), (sum.CountIn(0), sum.CountIn(1)));
        Assert.InRange(sum.Quantile(1, 500), 8, 8 * (1 + CellTimes.RelativeError));
        sum.Clear();
        Assert.Equal(0, sum.CountIn(0));
    }
}
