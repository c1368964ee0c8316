using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>What the page shows where the reader points at the map: a cell's counts, and a scenario to replay.</summary>
internal static class MapHoverTexts
{
    /// <summary><paramref name="replay"/> is the start of the command that replays a cell's scenario.</summary>
    internal static CellGrid Of(RegionPanel panel, RetentionRange? retention, string replay)
    {
        CellField[] fields =
        [
            new("scenarios") { JoinsLine = true }, new(Measure.CaughtUp.Heading), new("rebuilt") { JoinsLine = true },
            new(Measure.NotRecovered.Heading),
            new("typical", $"{replay} --scenario ", $" --protocol {panel.Version.Name}", IsCommand: true),
        ];
        var cells = panel.Cells.WithLargeCells();
        var examples = new Lazy<string?[,]>(() => Examples(panel, cells));
        string[]? ValuesAt(int x, int y)
        {
            var cell = cells[x, y];
            long[] counts = [cell.Total, cell.CaughtUp, cell.Rebuilt, cell.NotRecovered];
            return cell.Total == 0 ? null : [.. Array.ConvertAll(counts, NumberText.Count), examples.Value[x, y] ?? ""];
        }

        var name = retention is null ? panel.Version.Label : $"{panel.Version.Label}, {retention.Size}";
        return new(name, cells.X, cells.Y, fields, ValuesAt, "no scenario fell here");
    }

    internal static bool HasExamples(RegionPanel panel) => panel.Version.IsBuiltIn && panel.Sampled.Count > 0;

    /// <summary>For each cell, the number of the first sampled scenario that has its commonest outcome.</summary>
    private static string?[,] Examples(RegionPanel panel, OutcomeGrid cells)
    {
        var examples = new string?[cells.X.CellCount, cells.Y.CellCount];
        foreach (var (trial, across, up) in HasExamples(panel) ? panel.Sampled : [])
        {
            var (x, y) = (cells.X.CellOf(across), cells.Y.CellOf(up));
            if (x >= 0 && y >= 0 && examples[x, y] is null && cells[x, y].Dominant == trial.OutcomeKind)
            {
                examples[x, y] = $"{trial.Scenario}";
            }
        }

        return examples;
    }
}
