namespace WalSweep.Tests.Analysis.Maps;

/// <summary>Compares the edges that are traced from counts with the line that made the counts.</summary>
public sealed class CountedOutlinesTests
{
    private static readonly Axis _x = new("x", "x", AxisUnit.None, AxisScale.Linear, 0, 1, 48), _y = _x.CutEvenly(36);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_edge_gets_sharper_as_the_sweep_grows_until_it_is_within_a_quarter_of_a_cell(bool neverRecovers)
    {
        var beyond = neverRecovers ? OutcomeKind.NotRecovered : OutcomeKind.RebuiltByDecision;
        double[] errors = [ErrorOf(3_000, beyond), ErrorOf(3_000_000, beyond)];
        Assert.True(errors[1] < errors[0] / 2, string.Join(", ", errors));
        Assert.InRange(errors[1] * _y.CellCount, 0, 0.25);
    }

    [Fact]
    public void A_single_red_cell_stays_visible()
    {
        var cells = new OutcomeGrid(_x, _y, (x, y) => (x, y) == (20, 21) ? new(0, 79, 0, 21) : new(0, 81, 0, 19));
        Assert.InRange(CountedOutlines.Of(cells).ShareOf((int)OutcomeRegion.NeverRecovers) * 48 * 36, 0.5, 4);
    }

    [Fact]
    public void Listed_values_and_empty_cells_keep_their_borders()
    {
        var listed = Axis.OfValues("x", "x", AxisUnit.None, [1, 2, 3, 4]);
        OutcomeCounts[] columns = [new(60, 40, 0, 0), new(0, 100, 0, 0), default, new(70, 0, 0, 30)];
        var outlines = CountedOutlines.Of(new(listed, _y, (x, _) => x < 0 ? default : columns[x]));
        Assert.All([0, 1, 2, 3], kind => Assert.Equal(0.25, outlines.ShareOf(kind), 0.002));
    }

    /// <summary>The farthest that the edge strays from its line, away from the frame.</summary>
    private static double ErrorOf(int scenarios, OutcomeKind beyond)
    {
        static double Above(double x, double y) => ((0.6 * x) + (0.8 * y)) - 0.7;
        var random = new Random(1);
        (int, int, OutcomeKind) Trial(int _)
        {
            var (x, y) = (random.NextDouble(), random.NextDouble());
            return (_x.CellOf(x), _y.CellOf(y), Above(x, y) > 0 ? beyond : OutcomeKind.CaughtUp);
        }

        var outlines = CountedOutlines.Of(OutcomeGrid.Count(_x, _y, scenarios, Trial).MergedIfSparse());
        var points = outlines.Edges.SelectMany(edge => Polyline.Spaced(edge.Points, 0.005));
        return points.Where(at => at.X is > 0.05 and < 0.95).Max(at => Math.Abs(Above(at.X, at.Y)));
    }
}
