using Xunit.Abstractions;

namespace WalSweep.Tests.Analysis.Maps;

/// <summary>
/// Sums are integers, so they are compared exactly. Interval coverage under a heavy tail is simulated, with a printed seed.
/// </summary>
public sealed class CellPinnedTests(ITestOutputHelper output)
{
    private const int Seed = 20261211;
    private const double StandardErrors = 1.959963984540054;
    private const double GiB = 1 << 30;

    [Fact]
    public void The_mean_and_interval_of_several_cells_match_their_pooled_trials()
    {
        var random = new Random(Seed);
        (int Cell, double ByteS)[] trials = [.. Enumerable.Range(0, 3_000).Select(_ => (random.Next(5), HeavyTailed(random)))];
        double[] own = [.. trials.Where(trial => trial.Cell is 1 or 4).Select(trial => trial.ByteS)];
        var (mean, pinned) = (own.Average(), Of(5, trials));
        var relative = Math.Sqrt(own.Sum(value => (value - mean) * (value - mean)) / (own.Length - 1) / own.Length) / mean;
        var factor = Math.Exp(StandardErrors * Math.Sqrt(Math.Log(1 + (relative * relative))));
        Assert.Equal(mean, pinned.MeanByteS([1, 4], own.Length), CellPinned.UnitByteS / 2);
        Assert.Equal(mean / factor, pinned.MeanIntervalByteS([1, 4], own.Length).Low, 2 * CellPinned.UnitByteS);
        Assert.Equal(mean * factor, pinned.MeanIntervalByteS([4, 1], own.Length).High, 2 * CellPinned.UnitByteS);
    }

    [Fact]
    public void Any_order_of_adding_and_merging_gives_the_same_bytes()
    {
        var random = new Random(Seed);
        (int Cell, double ByteS)[] trials =
            [.. Enumerable.Range(0, 2_000).Select(_ => (random.Next(3), HeavyTailed(random) * Math.Pow(2, random.Next(40))))];
        var expected = Bytes(Of(3, trials));
        random.Shuffle(trials);
        Assert.Equal(expected, Bytes(Of(3, trials)));
        var merged = Of(3, trials[..700]);
        Merge(merged, Of(3, trials[700..]));
        Assert.Equal(expected, Bytes(merged));
        merged.Clear();
        Assert.Equal(Bytes(Of(3, [])), Bytes(merged));
    }

    /// <summary>Doubling gives 2³⁷ = 1.4·10¹¹ trials, half of them at the maximum value. The squares reach 2¹⁶⁰ units².</summary>
    [Fact]
    public void The_largest_sums_are_exact()
    {
        var pinned = Of(1, [(0, double.MaxValue), (0, 0)]);
        for (var doubling = 0; doubling < 36; doubling++)
        {
            Merge(pinned, pinned);
        }

        const long Trials = 1L << 37;
        var mean = Math.Pow(2, 61) * CellPinned.UnitByteS;
        Assert.Equal(mean, pinned.MeanByteS([0], Trials));
        Assert.Equal(Math.Pow(2, 62 + 36) * CellPinned.UnitByteS, pinned.ByteSIn(0));

        // Half the trials are zero and half are twice the mean, so the standard deviation equals the mean.
        Assert.Equal(1 + (StandardErrors / Math.Sqrt(Trials)), pinned.MeanIntervalByteS([0], Trials).High / mean, 1e-10);
    }

    [Fact]
    public void There_is_no_interval_without_variance_or_without_stored_squares()
    {
        Assert.Equal(Interval.Unbounded, Of(1, [(0, 0), (0, 0), (0, 0)]).MeanIntervalByteS([0], 3));
        Assert.Equal(Interval.Unbounded, Of(1, [(0, GiB)]).MeanIntervalByteS([0], 1));
        Assert.Equal(Interval.Unbounded, Of(1, [(0, GiB), (0, 2 * GiB)], hasSquares: false).MeanIntervalByteS([0], 2));
        Assert.Equal(double.NaN, Of(1, []).MeanByteS([0], 0));
    }

    /// <summary>
    /// Two in three trials pin nothing, and a few pin most of the WAL. That is at least as skewed as V2  with random limits.
    /// Coverage is below 95 % with few trials, and reaches it with many.
    /// </summary>
    [Theory]
    [InlineData(100, 0.90)]
    [InlineData(1000, 0.93)]
    public void The_interval_covers_a_heavy_tailed_mean_nearly_as_often_as_stated(int trials, double least)
    {
        const int Checks = 2000;
        var random = new Random(Seed);
        var held = 0;
        for (var check = 0; check < Checks; check++)
        {
            held += Of(1, [.. Enumerable.Range(0, trials).Select(_ => (0, HeavyTailed(random)))]).MeanIntervalByteS([0], trials)
                .Contains(HeavyTailedMean) ? 1 : 0;
        }

        output.WriteLine($"seed {Seed}: held in {held} of {Checks}");
        Assert.InRange(held / (double)Checks, least, 0.97);
    }

    private const double PinningShare = 0.35;

    /// <summary>An exponential number to the power of 1.5 has the mean Γ(2.5).</summary>
    private const double HeavyTailedMean = PinningShare * 1.329340388179137 * GiB;

    private static double HeavyTailed(Random random) =>
        random.NextDouble() < PinningShare ? Math.Pow(-Math.Log(1 - random.NextDouble()), 1.5) * GiB : 0;

    private static CellPinned Of(int cellCount, (int Cell, double ByteS)[] trials, bool hasSquares = true)
    {
        var pinned = new CellPinned(cellCount, hasSquares);
        var units = new long[trials.Length];
        CellPinned.FindUnits([.. trials.Select(trial => trial.ByteS)], units);
        pinned.Add([.. trials.Select(trial => trial.Cell)], units);
        return pinned;
    }

    private static void Merge(CellPinned pinned, CellPinned other)
    {
        var reader = new CountReader(Bytes(other));
        pinned.AddSaved(ref reader);
        reader.End();
    }

    private static byte[] Bytes(CellPinned pinned)
    {
        var writer = new CountWriter();
        pinned.Save(writer);
        return writer.ToArray();
    }
}
