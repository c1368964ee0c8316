using ScottPlot.Plottables;
using WalSweep.Analysis.Plotting;

namespace WalSweep.Tests.Analysis.Plotting;

/// <summary>Where a plot draws whole numbers that are too many to list.</summary>
[Heavy]
public sealed class WholeAxisTests
{
    private const double _tolerance = 1e-9;

    [Theory]
    [InlineData("log_uniform", "24")]
    [InlineData("log_uniform", "256")]
    [InlineData("uniform", "100")]
    public void A_point_lies_at_the_tick_of_its_number(string family, string bins)
    {
        var counts = Count(family, new() { Across = "max_rounds", Bins = bins });
        var figure = PlotFigure.Of(counts, null);
        figure.ToFile(".svg");
        var panel = figure.Multiplot.Subplots.GetPlot(1);
        var points = panel.GetPlottables<Scatter>().Single().Data.GetScatterPoints();
        var ticks = panel.Axes.Bottom.TickGenerator.Ticks;
        var pairs = from bin in Enumerable.Range(0, counts.Width)
                    join tick in ticks on counts.Plan.Across.TextOf(bin) equals tick.Label
                    select (Tick: tick.Position, Point: points[bin].X);

        Assert.NotEmpty(pairs);
        Assert.All(pairs, pair => Assert.Equal(pair.Tick, pair.Point, _tolerance));
        Assert.All(points, (point, bin) => Assert.Equal((bin + 0.5) / counts.Width, point.X, _tolerance));
    }

    [Theory]
    [InlineData("log_uniform", "3")]
    [InlineData("log_uniform", "40")]
    [InlineData("uniform", "3")]
    [InlineData("uniform", "40")]
    public void Each_number_lies_inside_its_own_row_of_a_map(string family, string bins)
    {
        var up = Count(family, new() { Across = "outage", Up = "max_rounds", Bins = bins }).Plan.Up!;
        Assert.All(Enumerable.Range(1, 50), number =>
        {
            var withinRow = (up.ChartAxis.Axis.DrawnAt(number) * up.Count) - up.Axis.CellOf(number);
            Assert.InRange(withinRow, 0.005, 0.995);
        });
    }

    [Fact]
    public void Zero_lies_in_the_middle_of_its_bin_on_a_logarithmic_axis()
    {
        var across = Count("uniform", new() { Across = "transferred" }, """--set weather.outages={"choice":[0,1]}""").Plan.Across;
        var zero = across.ChartAxis.TicksAlong(1000, isVertical: false).Single(tick => tick.Label == "0");
        Assert.Equal(AxisScale.Logarithmic, across.Axis.Scale);
        Assert.Equal(500.0 / across.Count, zero.AtPx, _tolerance);
    }

    private static PlotCounts Count(string family, PlotRequest request, string more = "") => PlottedSweep.CountRegions(
        request, $$"""--count 1000 --protocols v2 --set parameters.max_rounds={"{{family}}":[1,50]} {{more}}""".TrimEnd());
}
