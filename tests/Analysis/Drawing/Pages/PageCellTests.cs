using WalSweep.Tests.Analysis.Studies;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>Compares the numbers shown for the cells of a map with a recount of the trials.</summary>
public sealed class PageCellTests
{
    private const int _count = 6000;

    /// <summary>Its replay is slow, so every kind of cell occurs.</summary>
    private static readonly SweepConfig _config = Configs.Parse($$"""
        {
          "name": "cells", "count": {{_count}}, "protocols": ["v1_5", "v2"],
          "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "catchup_rate": "20k/s", "rebuild_tail": "held" },
          "weather": { "outage": { "log_uniform": ["100ms", "1h"] }, "restart_probability": 0.5, "address_change_probability": 0.5 }
        }
        """);

    [Theory]
    [Heavy]
    [InlineData(0)]
    [InlineData(1)]
    public void The_counts_and_the_example_of_each_cell_match_the_trials(int version)
    {
        var map = RegionSection.Of(new SimulatedFindings(_config, _count).Findings.WithMaps())!.Picture!.Wide;
        var grid = SvgWriter.ForPage(map).Grids[version];
        Assert.Equal($" --protocol {_config.Protocols[version].Name}", grid.Fields[^1].After);
        var trials = TrialsOf(_config.Protocols[version], grid);
        var examples = 0;
        foreach (var cell in trials.GroupBy(trial => (trial.X, trial.Y)))
        {
            var card = grid.Fields.Select(field => field.Label).Zip(grid.ValuesAt(cell.Key.X, cell.Key.Y)!).ToDictionary();
            Assert.Equal($"{cell.Count()}", card["scenarios"]);
            var (caughtUp, stranded) = (CountOf(OutcomeKind.CaughtUp), CountOf(OutcomeKind.NotRecovered));
            int CountOf(OutcomeKind kind) => cell.Count(trial => trial.Kind == kind);
            Assert.Equal(
                ($"{caughtUp}", $"{cell.Count() - caughtUp - stranded}", $"{stranded}"),
                (card["caught up"], card["rebuilt"], card["never recovers"]));
            if (card["replay"].Length > 0)
            {
                var example = trials[int.Parse(card["replay"], CultureInfo.InvariantCulture)];
                Assert.Equal(cell.Key, (example.X, example.Y));
                var colour = caughtUp > cell.Count() - caughtUp - stranded ? "catches up" : "rebuilds";
                Assert.Equal(5 * stranded > cell.Count() ? "never recovers" : colour, card["example"]);
                Assert.Equal(card["example"], OutcomeRegions.NameOf(OutcomeRegions.OfTrial(example.Kind)));
                examples++;
            }
        }

        Assert.InRange(examples, 100, _count);
    }

    /// <summary>One fine cell is red, with 30 %. The pointer's cell has four fine ones, so most of its replicas catch up.</summary>
    [Fact]
    public void A_red_cell_replays_a_scenario_that_never_recovers()
    {
        var x = new Axis("x", "x", AxisUnit.None, AxisScale.Linear, 0, 48, 48);
        var y = new Axis("y", "y", AxisUnit.None, AxisScale.Linear, 0, 36, 36);
        var cells = new OutcomeGrid(x, y, (column, row) => (column, row) == (3, 5) ? new(70, 0, 0, 30) : new(100, 0, 0, 0));
        static PlacedTrial Sampled(int scenario, OutcomeKind kind) => new(new(scenario, default, kind, WritesStopped: false), 3.5, 5.5);
        var panel = new RegionPanel(ProtocolVersion.V15, cells)
        {
            Sampled = [Sampled(7, OutcomeKind.CaughtUp), Sampled(8, OutcomeKind.NotRecovered)],
        };
        Assert.Equal(["never recovers", "8"], MapHoverTexts.Of(panel, retention: null, "replay").ValuesAt(1, 2)!.TakeLast(2));
    }

    private static List<Trial> TrialsOf(ProtocolVersion version, CellGrid grid)
    {
        var source = _config.CreateSource();
        var (timeline, varied) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount]);
        List<Trial> trials = [];
        for (var scenario = 0; scenario < _count; scenario++)
        {
            var faults = source.Draw(scenario, out var parameters, timeline, varied, out var weather);
            var outcome = Simulation.Run(version, new Scenario(in parameters, timeline.AsSpan(0, faults)));
            var kind = OutcomeKinds.Of(outcome.Ended, outcome.Path, outcome.Explicit);
            trials.Add(new(grid.X.CellOf(weather.FirstOutageS), grid.Y.CellOf(parameters.WriteRatePerS), kind));
        }

        return trials;
    }

    private sealed record Trial(int X, int Y, OutcomeKind Kind);
}
