using System.Text.RegularExpressions;
using WalSweep.Tests.Analysis.Reports;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>Compares the numbers shown for the cells of a map with a recount of the trials.</summary>
public sealed partial class PageCellTests
{
    private const int _count = 6000;

    /// <summary>Numbers are shown with three digits.</summary>
    private const double _rounding = 0.005;

    /// <summary>Its replay is slow, so every kind of cell occurs.</summary>
    private static readonly SweepConfig _config = Configs.Parse($$"""
        {
          "name": "cells", "count": {{_count}}, "protocols": ["v1_5", "v2"],
          "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "catchup_rate": "20k/s", "rebuild_tail": "held" },
          "weather": { "outage": { "log_uniform": ["100ms", "1h"] }, "restart_probability": 0.5, "address_change_probability": 0.5 }
        }
        """);

    [Fact]
    [Heavy]
    public void The_shares_the_median_and_the_example_of_each_cell_match_the_trials()
    {
        var findings = new SimulatedFindings(_config, _count).Findings.WithMaps();
        var map = findings.MapOf(MapPlan.OutageByWriteRate)!;
        var (medians, examples) = (0, 0);
        foreach (var version in _config.Protocols)
        {
            var grid = MapFigures.HoverTexts(findings, map, version);
            var trials = TrialsOf(version, grid);
            foreach (var cell in trials.GroupBy(trial => (trial.X, trial.Y)))
            {
                var card = grid.Fields.Select(field => field.Label).Zip(grid.ValuesAt(cell.Key.X, cell.Key.Y)!).ToDictionary();
                Assert.Equal($"{cell.Count()}", card["scenarios"]);
                Assert.All(OutcomeKinds.All, kind => Assert.Equal(
                    NumberText.Percent(cell.Average(trial => trial.Kind == kind ? 1.0 : 0)), card[OutcomeKinds.Label(kind)]));

                double[] timesS = [.. cell.Select(trial => trial.TimeS).Where(timeS => !double.IsNaN(timeS)).Order()];
                Assert.Equal(timesS.Length > 0, card["median recovery"].Length > 0);
                if (timesS.Length > 0)
                {
                    AssertTime(timesS[(timesS.Length - 1) / 2], card["median recovery"]);
                    medians++;
                }

                if (card["typical"].Length > 0)
                {
                    var example = trials[int.Parse(card["typical"], CultureInfo.InvariantCulture)];
                    Assert.Equal(cell.Key, (example.X, example.Y));
                    Assert.Equal(cell.CountBy(trial => trial.Kind).Max(count => count.Value), cell.Count(one => one.Kind == example.Kind));
                    examples++;
                }
            }
        }

        Assert.True(medians > 500 && examples > 500, $"{medians} medians and {examples} examples");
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
            var timeS = kind == OutcomeKind.NotRecovered ? double.PositiveInfinity : outcome.RecoveryS;
            trials.Add(new(grid.X.CellOf(weather.FirstOutageS), grid.Y.CellOf(parameters.WriteRatePerS), kind, timeS));
        }

        return trials;
    }

    /// <summary>A displayed time must be within its stated error of the exact one. Outside the counted range, it is only a bound.</summary>
    private static void AssertTime(double exactS, string card)
    {
        if (exactS < CellTimes.LowestS || double.IsInfinity(exactS))
        {
            Assert.StartsWith(double.IsInfinity(exactS) ? "never" : "less than 7.8", card, StringComparison.Ordinal);
            return;
        }

        var match = Time().Match(card);
        Assert.True(match.Success, card);
        Assert.Equal(CellTimes.RelativeError.ToString("0%", CultureInfo.InvariantCulture), $"{match.Groups["percent"].Value}%");
        var unitS = match.Groups["unit"].Value switch { "ms" => 1e-3, "s" => 1, "min" => 60, "h" => 3600, "d" => 86400, _ => double.NaN };
        var shownS = double.Parse(match.Groups["number"].Value, CultureInfo.InvariantCulture) * unitS;
        Assert.InRange(shownS / exactS, (1 - CellTimes.RelativeError) * (1 - _rounding), (1 + CellTimes.RelativeError) * (1 + _rounding));
    }

    [GeneratedRegex(@"^(?<number>[\d.]+)\u00a0(?<unit>[a-z]+) \(within (?<percent>\d+)\u00a0%\)$")]
    private static partial Regex Time();

    private sealed record Trial(int X, int Y, OutcomeKind Kind, double TimeS);
}
