namespace WalSweep.Tests.Analysis.Maps;

/// <summary>Sums are integers, so they are compared exactly.</summary>
public sealed class CellPinnedTests
{
    private const int Seed = 20261211;
    private const double GiB = 1 << 30;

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

    private const double PinningShare = 0.35;

    private static double HeavyTailed(Random random) =>
        random.NextDouble() < PinningShare ? Math.Pow(-Math.Log(1 - random.NextDouble()), 1.5) * GiB : 0;

    private static CellPinned Of(int cellCount, (int Cell, double ByteS)[] trials)
    {
        var pinned = new CellPinned(cellCount);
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
