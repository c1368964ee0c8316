using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Maps;

/// <summary>A parameter that is given as a choice has a cell for each value, however close two values are.</summary>
public sealed class ChoiceAxisTests
{
    private const string Outage = "\"outage\": { \"log_uniform\": [\"1s\", \"1h\"] }";

    private static readonly Axis _axis = Axis.OfValues("c", "c", AxisUnit.Seconds, [0, 10, 11, 600]);

    [Fact]
    public void Only_the_listed_values_have_a_cell()
    {
        Assert.Equal([0, 1, 2, 3, -1, -1, -1, -1, -1], new[] { 0, 10, 11, 600, -1, 10.5, 12, 601, double.NaN }.Select(_axis.CellOf));
        Assert.Equal(
            ["0\u00a0s", "10\u00a0s", "11\u00a0s", "10\u00a0min"], Enumerable.Range(0, 4).Select(cell => AxisText.Range(_axis, cell)));
        Assert.Equal("c (0\u00a0s, 10\u00a0s, 11\u00a0s and 10\u00a0min)", AxisText.Span(_axis));
        Assert.Equal([0, 10, 11, 600], Ticks.Choose(_axis, 400, 11, isVertical: false).Select(tick => tick.Value));
    }

    /// <summary>Eleven values make two whole vectors and a rest.</summary>
    [Fact]
    public void A_batch_of_values_finds_the_listed_cells_despite_rounding()
    {
        var cells = new int[11];
        _axis.FindCells([600, 10.5, 0, 11, double.NaN, Math.BitIncrement(10), double.PositiveInfinity, 600.001, 11, 12, 0], cells);
        Assert.Equal([3, -1, 0, 2, -1, 1, -1, -1, 2, -1, 0], cells);
    }

    [Fact]
    public void A_value_is_in_the_middle_of_its_cell_and_anything_between_values_is_on_the_edge()
    {
        Assert.Equal([0.125, 0.375, 0.5, 0.625, 0.75, 0.875], new[] { 0, 10, 10.5, 11, 12, 600 }.Select(_axis.FractionOf));
        Assert.Equal((-1, 2), (_axis.FractionOf(-1), _axis.FractionOf(601)));
        Assert.True(double.IsNaN(_axis.FractionOf(double.NaN)));
        Assert.Equal([0, 0, 10, 10, 11, 600], new[] { 0, 0.25, 0.375, 0.5, 0.75, 1 }.Select(_axis.ValueAt));
    }

    /// <summary>"none" is a value like any other, after all numbers.</summary>
    [Fact]
    public void The_value_none_gets_the_last_cell()
    {
        var axis = Axis.OfValues("c", "c", AxisUnit.Seconds, [10, 600, double.PositiveInfinity]);
        Assert.Equal([0, 1, 2, -1, -1], new[] { 10, 600, double.PositiveInfinity, 1e99, double.NaN }.Select(axis.CellOf));
        Assert.Equal("c (10\u00a0s, 10\u00a0min and none)", AxisText.Span(axis));
        Assert.Equal(["10\u00a0s", "10\u00a0min", "none"], Ticks.Choose(axis, 400, 11, isVertical: false).Select(tick => tick.Label));
    }

    [Theory]
    [InlineData("\"retention_bytes\": { \"choice\": [\"800MiB\", \"512MiB\", \"16GiB\"] }", "retention_bytes",
        "512\u00a0MiB, 800\u00a0MiB, 16\u00a0GiB")]
    [InlineData("\"retention_bytes\": { \"choice\": { \"values\": [\"1GiB\", \"64MiB\"], \"weights\": [1, 9] } }", "retention_bytes",
        "64\u00a0MiB, 1\u00a0GiB")]
    [InlineData(
        "\"checkpoint_window\": { \"choice\": [\"1MiB\", \"2MiB\"] }, \"snapshot_lag\": \"1MiB\", \"retention_bytes\": { \"of\": "
            + "\"checkpoint_window\", \"times\": { \"choice\": [2, 4] } }", "retention_bytes", "2\u00a0MiB, 4\u00a0MiB, 8\u00a0MiB")]
    [InlineData("\"catchup_rate\": { \"of\": \"write_rate\", \"times\": { \"choice\": [0.99, 1.01, 4] } }", "load", "0.25, 0.9901, 1.01")]
    public void A_map_axis_lists_the_values_of_a_choice(string parameters, string column, string values)
    {
        var maps = new MapPlan(Configs.With($$"""
            "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] }, {{parameters}} }, "weather": { {{Outage}} }
            """)).Maps;
        var axis = maps.SelectMany(map => (Axis[])[map.X.Axis, map.Y.Axis]).First(axis => axis.Column == column);
        Assert.Equal(values, string.Join(", ", Enumerable.Range(0, axis.CellCount).Select(cell => AxisText.Range(axis, cell))));
    }

    /// <summary>Values keep their own cells up to twice the usual number of ranges.</summary>
    [Theory]
    [InlineData(16, 16)]
    [InlineData(17, 9)]
    public void Very_many_values_are_cut_into_ranges(int values, int cells)
    {
        var map = Assert.Single(new MapPlan(Configs.With($$"""
            "parameters": { "max_rounds": { "choice": [{{string.Join(", ", Enumerable.Range(1, values))}}] } },
            "weather": { "outage": "1s" }
            """)).Maps);
        Assert.Equal(cells, map.X.Axis.CellCount);
    }

    /// <summary>An integer column cannot hold "none".</summary>
    [Fact]
    public void A_choice_with_none_is_stored_in_a_floating_point_column()
    {
        ColumnType TypeOf(params double[] rounds) =>
            SweepColumns.SchemaOf(With(RecoveryParameters.MaxRounds, rounds)).Columns.Single(column => column.Name == "max_rounds").Type;
        Assert.Equal((ColumnType.Int64, ColumnType.Double), (TypeOf(8, 32), TypeOf(8, double.PositiveInfinity)));
    }

    [Fact]
    public void A_choice_with_none_survives_the_round_trip_through_the_locked_config()
    {
        var config = Configs.With("\"parameters\": { \"max_rounds\": { \"choice\": [8, \"none\"] } }");
        Assert.Equal([8, double.PositiveInfinity], ((ChoiceSpec)config.Specs[RecoveryParameters.MaxRounds]).Values);
        var copy = System.Text.Encoding.UTF8.GetString(ConfigLock.Write(config));
        Assert.Equal(ConfigLock.Digest(config), ConfigLock.Digest(Configs.Parse(copy)));
    }

    [Fact]
    public void A_choice_is_rejected_if_none_is_not_allowed_or_another_value_is_out_of_range()
    {
        static string[] Breaches(ParameterDefinition definition, params double[] values) =>
            [
                .. SpaceRules.Check(new SpaceSpecs(new Dictionary<ParameterDefinition, ParameterSpec> { [definition] =
                    new ChoiceSpec(values, [], definition.IsWhole) })).Select(breach => breach.Message),
            ];
        Assert.Empty(Breaches(RecoveryParameters.MaxRounds, 8, double.PositiveInfinity));
        MessageAssert.InOrder(Assert.Single(Breaches(RecoveryParameters.MaxRounds, 0, 8, double.PositiveInfinity)), "1 and 1M", "0 to 8");
        Assert.StartsWith("cannot be \"none\"", Assert.Single(Breaches(RecoveryParameters.ReconnectInterval, 1, double.PositiveInfinity)),
            StringComparison.Ordinal);
    }

    private static SweepConfig With(ParameterDefinition definition, params double[] choice)
    {
        var config =
            Configs.Parse(
                """
                { "name": "limit", "count": 4000, "protocols": ["v2"], "parameters": { "retention_bytes": "64GiB" },
                  "weather": { "outage": "40s" } }
                """);
        var specs = ParameterSpace.All.ToDictionary(parameter => parameter, parameter => config.Specs[parameter]);
        specs[definition] = new ChoiceSpec(choice, [], definition.IsWhole);
        return new SweepConfig
        {
            Name = config.Name,
            Title = config.Title,
            Note = config.Note,
            Seed = config.Seed,
            Count = config.Count,
            Protocols = config.Protocols,
            Durability = config.Durability,
            RowsEvery = config.RowsEvery,
            Specs = new SpaceSpecs(specs),
        };
    }
}
