using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Maps;

public sealed class RoundEdgesTests
{
    [Theory]
    [InlineData("retention_bytes", """{"log_uniform": ["16MiB", "2GiB"]}""",
        "16 MiB, 32 MiB, 64 MiB, 128 MiB, 256 MiB, 512 MiB, 1 GiB, 2 GiB")]
    [InlineData("reservation_bytes", """{"log_uniform": ["1MiB", "16GiB"]}""",
        "1 MiB, 4 MiB, 16 MiB, 64 MiB, 256 MiB, 1 GiB, 4 GiB, 16 GiB")]
    [InlineData("reservation_ttl", """{"log_uniform": ["10s", "1h"]}""", "10 s, 30 s, 1 min, 2 min, 5 min, 10 min, 30 min, 1 h")]
    [InlineData("promotion_hold", """{"uniform": ["0s", "30s"]}""", "0 s, 5 s, 10 s, 15 s, 20 s, 25 s, 30 s")]
    [InlineData("max_rounds", """{"log_uniform": [2, 64]}""", "2, 3, 5, 10, 20, 30, 50, 64")]
    [InlineData("max_rounds", """{"uniform": [1, 4]}""", "1, 2, 3, 4, 4")]
    public void A_setting_is_cut_at_round_values(string key, string spec, string edges) =>
        Assert.Equal(edges, EdgesOf(new MapPlan(ConfigOf(key, spec)).Maps[^1].X.Axis));

    [Fact]
    public void The_tails_of_a_distribution_end_at_round_values_further_out()
    {
        var config = ConfigOf("reservation_ttl", """{"lognormal": {"median": "1min", "sigma": 1, "max": "1d"}}""");
        Assert.Equal("2 s, 5 s, 10 s, 30 s, 1 min, 2 min, 5 min, 10 min, 25 min", EdgesOf(new MapPlan(config).Maps[^1].X.Axis));
    }

    [Fact]
    public void The_folder_of_an_earlier_release_keeps_its_even_cells()
    {
        var config = ConfigOf("retention_bytes", """{"log_uniform": ["4MiB", "16GiB"]}""");
        var even = new MapPlan(config, isRound: false, listsChoices: true, OperatorSetting.OfEverySweep);
        var earlier = config.CountedAs($"counts 9, {even.Cells}");
        Assert.StartsWith(
            "4 MiB, 11.3 MiB, 32 MiB, 90.5 MiB, 256 MiB", EdgesOf(new MapPlan(earlier).Maps[^1].X.Axis), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(AxisUnit.Seconds, AxisScale.Logarithmic, 0.1, 3600)]
    [InlineData(AxisUnit.Bytes, AxisScale.Logarithmic, 4 << 20, 4L << 30)]
    [InlineData(AxisUnit.PerSecond, AxisScale.Logarithmic, 100, 50_000)]
    [InlineData(AxisUnit.None, AxisScale.Linear, 0, 1)]
    internal void The_edges_of_a_map_have_two_digits_and_stay_near_even_ones(AxisUnit unit, AxisScale scale, double min, double max)
    {
        var even = new Axis("a", "a", unit, scale, min, max, 24);
        var axis = RoundEdges.OfMap(even);
        Assert.All(Enumerable.Range(1, 23), edge =>
        {
            var value = axis.EdgeAt(edge);

            // 1.8 min is written as 108 s.
            var mostDigits = unit == AxisUnit.Bytes || (unit == AxisUnit.Seconds && value is > 100 and < 180) ? 3 : 2;
            Assert.InRange(string.Concat(NumberText.Value(value, unit).Where(char.IsDigit)).Trim('0').Length, 1, mostDigits);
            Assert.Equal(edge, 24 * axis.DrawnAt(value), 0.2101);
            Assert.Equal((edge - 1, edge), (axis.CellOf(Math.BitDecrement(value)), axis.CellOf(value)));
            Assert.Equal((edge / 24.0, value), (axis.FractionOf(value), axis.ValueAt(edge / 24.0)));
            Assert.Equal((edge + 0.3) / 24, axis.FractionOf(axis.ValueAt((edge + 0.3) / 24)), 1e-9);
        });
    }

    [Fact]
    public void A_range_without_round_values_keeps_its_even_cells()
    {
        var even = new Axis("a", "a", AxisUnit.Seconds, AxisScale.Linear, 1.0001, 1.0002, 8);
        Assert.Equal(even.EdgeAt(3), RoundEdges.OfMap(even).EdgeAt(3));
        Assert.Same(even, RoundEdges.OfSetting(even, isWhole: false));
    }

    private static SweepConfig ConfigOf(string key, string spec) => Configs.With($$""" "parameters": { "{{key}}": {{spec}} } """);

    private static string EdgesOf(Axis axis) =>
        string.Join(", ", Enumerable.Range(0, axis.CellCount + 1).Select(edge => NumberText.Value(axis.EdgeAt(edge), axis.Unit)))
            .Replace('\u00a0', ' ');
}
