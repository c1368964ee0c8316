using FsCheck;
using FsCheck.Fluent;
using WalSweep.Tests.Analysis.Counting;

namespace WalSweep.Tests.Analysis.Maps;

[Sampled]
public sealed class AxisTests
{
    private static readonly Gen<Axis> _axes =
        from isLog in Gen.Elements(true, false)
        from cellCount in Gen.Choose(1, 60)
        from least in Gen.Choose(1, 100_000)
        from spanPerMille in Gen.Choose(1, 1_000_000)
        from belowLeast in Gen.Elements(0, 0, least, 2 * least)
        let min = (isLog ? least : least - belowLeast) * 1e-3
        select new Axis("c", "c", AxisUnit.None, isLog ? AxisScale.Logarithmic : AxisScale.Linear, min,
            min + (least * 1e-3 * spanPerMille * 1e-3), cellCount);

    [Fact]
    public void The_edges_of_a_logarithmic_axis_are_evenly_spaced_in_the_logarithm()
    {
        var axis = new Axis("outage_s", "outage", AxisUnit.Seconds, AxisScale.Logarithmic, 0.01, 7200, 24);
        for (int i = 0; i <= 24; i++)
        {
            double expected = 0.01 * Math.Pow(720_000, i / 24.0);
            Assert.InRange(axis.EdgeAt(i), expected * (1 - 1e-12), expected * (1 + 1e-12));
        }
    }

    [Theory]
    [InlineData(0.005)]
    [InlineData(0.01)]
    [InlineData(0.5)]
    [InlineData(59.9)]
    [InlineData(7200)]
    [InlineData(100_000)]
    public void Positions_are_logarithmic_inside_and_outside_the_axis(double value)
    {
        var axis = new Axis("outage_s", "outage", AxisUnit.Seconds, AxisScale.Logarithmic, 0.01, 7200, 24);
        Assert.Equal(Math.Log(value / 0.01) / Math.Log(720_000), axis.FractionOf(value), 1e-11);
    }

    [Fact]
    public void Positions_are_clamped_to_eight_axis_lengths_outside()
    {
        var axis = new Axis("r", "r", AxisUnit.None, AxisScale.Logarithmic, 1, 10, 4);
        Assert.Equal(9, axis.FractionOf(double.PositiveInfinity));
        Assert.Equal(-8, axis.FractionOf(0));
        Assert.Equal(-8, axis.FractionOf(-1));
        Assert.True(double.IsNaN(axis.FractionOf(double.NaN)));
    }

    [Fact]
    public void A_value_falls_into_the_cell_whose_edges_enclose_it() => Check.One(
        Seeds.Fixed,
        Prop.ForAll(
            _axes.ToArbitrary(),
            Gen.Choose(-100, 1100).ToArbitrary(),
            (axis, perMille) =>
            {
                double value = axis.Min + ((axis.Max - axis.Min) * perMille / 1000.0);
                return axis.CellOf(value) == NaiveCell(axis, value);
            }));

    [Fact]
    public void Edges_belong_to_the_cell_above_and_the_last_to_the_cell_below() => Check.One(
        Seeds.Fixed,
        Prop.ForAll(
            _axes.ToArbitrary(),
            axis => Enumerable.Range(0, axis.CellCount + 1).All(i =>
                axis.CellOf(axis.EdgeAt(i)) == Math.Min(i, axis.CellCount - 1)
                && (i == 0 || axis.EdgeAt(i) > axis.EdgeAt(i - 1))
                && (i == 0 || axis.CellOf(Math.BitDecrement(axis.EdgeAt(i))) == i - 1)
                && Math.Abs(axis.FractionOf(axis.EdgeAt(i)) - ((double)i / axis.CellCount)) < 1e-9)));

    [Theory]
    [InlineData(AxisScale.Logarithmic, 1e-99, 1e99)]
    [InlineData(AxisScale.Logarithmic, 1, 1.0000000000000004)]
    [InlineData(AxisScale.Linear, 1, 1.0000000000000004)]
    [InlineData(AxisScale.Linear, -1e99, 1e99)]
    [InlineData(AxisScale.Linear, 0, 1e-320)]
    internal void Extremely_wide_and_narrow_axes_find_the_right_cell(AxisScale scale, double min, double max)
    {
        var axis = new Axis("c", "c", AxisUnit.None, scale, min, max, Axis.MaxCellCount);
        var values = Enumerable.Range(0, axis.CellCount + 1).Select(axis.EdgeAt)
            .SelectMany(edge => new[] { Math.BitDecrement(edge), edge, Math.BitIncrement(edge) });
        Assert.All(values, value => Assert.Equal(NaiveCell(axis, value), axis.CellOf(value)));
    }

    [Theory]
    [InlineData(double.NaN)]
    [InlineData(double.PositiveInfinity)]
    [InlineData(double.NegativeInfinity)]
    [InlineData(0.999)]
    [InlineData(10.001)]
    public void A_value_outside_is_in_no_cell(double value) =>
        Assert.Equal(-1, new Axis("r", "r", AxisUnit.None, AxisScale.Linear, 1, 10, 5).CellOf(value));

    [Theory]
    [InlineData(AxisScale.Linear, 2, 2, 5, "min < max", "2 and 2")]
    [InlineData(AxisScale.Linear, double.NaN, 2, 5, "finite", "NaN and 2")]
    [InlineData(AxisScale.Linear, 0, double.PositiveInfinity, 5, "finite", "0 and Infinity")]
    [InlineData(AxisScale.Logarithmic, 0, 2, 5, "positive minimum", "0")]
    [InlineData(AxisScale.Linear, 0, 2, 0, "1 to 256 cells", "0")]
    [InlineData(AxisScale.Linear, 0, 2, 257, "1 to 256 cells", "257")]
    internal void An_invalid_axis_is_rejected_with_its_name(
        AxisScale scale, double min, double max, int cellCount, string rule, string found)
    {
        ArgumentException error = Assert.Throws<ArgumentException>(() => new Axis("r", "r", AxisUnit.None, scale, min, max, cellCount));
        MessageAssert.InOrder(error.Message, "Axis r", rule, found);
    }

    private static int NaiveCell(Axis axis, double value)
    {
        if (value < axis.Min || value > axis.Max)
        {
            return -1;
        }

        int cell = 0;
        while (cell + 1 < axis.CellCount && value >= axis.EdgeAt(cell + 1))
        {
            cell++;
        }

        return cell;
    }
}
