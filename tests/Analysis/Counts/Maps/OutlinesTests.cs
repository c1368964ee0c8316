namespace WalSweep.Tests.Analysis.Maps;

/// <summary>Outlines of shapes that geometry describes.</summary>
public sealed class OutlinesTests
{
    [Fact]
    public void Every_point_beside_a_very_thin_band_has_a_kind()
    {
        const int Cells = 128, Points = 2000;
        var outlines = Outlines.Trace(Cells, (x, y) => (Cells * (y - (1.05 * x))) switch { < 0 => 0, < 1.05 => 1, _ => 2 });
        var random = new Random(1);
        for (var point = 0; point < Points; point++)
        {
            var x = 0.1 + (0.8 * random.NextDouble());
            Assert.InRange(outlines.KindAt(x, (1.05 * x) + (random.NextDouble() / Cells)), 0, 2);
        }
    }

    [Fact]
    public void A_ring_is_true_to_a_cell_and_keeps_its_hole()
    {
        static double Radius(double x, double y) => double.Hypot(x - 0.5, y - 0.5);
        var ring = Outlines.Trace(1024, (x, y) => Radius(x, y) is > 0.2 and < 0.4 ? 1 : 0);
        Assert.Equal([0, 1, 0, -1], ((double[])[0.5, 0.8, 0.95, 1.1]).Select(x => ring.KindAt(x, 0.5)));
        Assert.Equal(2, ring.Edges.Count);
        Assert.All(
            ring.Edges.SelectMany(edge => edge.Points),
            point => Assert.Equal(0.1, Math.Abs(Radius(point.X, point.Y) - 0.3), tolerance: 0.001));
    }

    [Fact]
    public void A_band_thinner_than_the_coarse_grid_is_found_between_two_other_regions() =>
        Assert.Equal(1, Outlines.Trace(1024, (x, y) => (x + y) switch { < 0.7 => 0, < 0.704 => 1, _ => 2 }).KindAt(0.3, 0.402));
}
