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
            new(Measure.NotRecovered.Heading), new("example") { JoinsLine = true },
            new("replay", $"{replay} --scenario ", $" --protocol {panel.Version.Name}", IsCommand: true),
        ];
        var cells = panel.Cells.WithLargeCells();
        var examples = new Lazy<RegionTrial?[,]>(() => Examples(panel, cells));
        string[]? ValuesAt(int x, int y)
        {
            var cell = cells[x, y];
            long[] counts = [cell.Total, cell.CaughtUp, cell.Rebuilt, cell.NotRecovered];
            string[] example = examples.Value[x, y] is { } trial
                ? [OutcomeRegions.NameOf(OutcomeRegions.OfTrial(trial.OutcomeKind)), $"{trial.Scenario}"]
                : ["", ""];
            return cell.Total == 0 ? null : [.. Array.ConvertAll(counts, NumberText.Count), .. example];
        }

        var name = retention is null ? panel.Version.Label : $"{panel.Version.Label}, {retention.Size}";
        return new(name, cells.X, cells.Y, fields, ValuesAt, "no scenario fell here");
    }

    internal static bool HasExamples(RegionPanel panel) => panel.Version.IsBuiltIn && panel.Sampled.Count > 0;

    /// <summary>For each cell, the first sampled trial with the outcome that its colour shows.</summary>
    private static RegionTrial?[,] Examples(RegionPanel panel, OutcomeGrid cells)
    {
        var shown = ShownIn(panel, cells);
        var examples = new RegionTrial?[cells.X.CellCount, cells.Y.CellCount];
        foreach (var (trial, across, up) in HasExamples(panel) ? panel.Sampled : [])
        {
            var (x, y) = (cells.X.CellOf(across), cells.Y.CellOf(up));
            if (x >= 0 && y >= 0 && shown[x, y] == OutcomeRegions.OfTrial(trial.OutcomeKind))
            {
                examples[x, y] ??= trial;
            }
        }

        return examples;
    }

    /// <summary>The colours have finer cells than the pointer. Any red part counts, because that is what a reader points at.</summary>
    private static OutcomeRegion?[,] ShownIn(RegionPanel panel, OutcomeGrid cells)
    {
        var shown = new CellNumbers(cells.X, cells.Y).Each((x, y) => OutcomeRegions.Of(cells[x, y]));
        var fine = panel.Cells;
        foreach (var (x, y) in PlotArea.CellsOf(fine.X, fine.Y))
        {
            if (panel.RegionOf(x, y) == OutcomeRegion.NeverRecovers)
            {
                shown[x * cells.X.CellCount / fine.X.CellCount, y * cells.Y.CellCount / fine.Y.CellCount] = OutcomeRegion.NeverRecovers;
            }
        }

        return shown;
    }
}
