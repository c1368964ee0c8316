using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>The heading and the hover texts of a panel of outcomes.</summary>
internal static class PanelText
{
    /// <summary>A range is short enough for a small panel: 64–128 MiB.</summary>
    internal static string Of(RetentionRange retention)
    {
        var (from, to) = (NumberText.Bytes(retention.FromBytes), NumberText.Bytes(retention.ToBytes));
        var numberAndUnit = from.Split('\u00a0');
        var start = numberAndUnit[^1] == to.Split('\u00a0')[^1] ? numberAndUnit[0] : from;
        return from == to ? to : $"{start}–{to}";
    }

    internal static string Of(WalTimer timer) => $"{NumberText.Duration(timer.MedianS)} timer";

    /// <summary>The panel must have a timer.</summary>
    internal static string OnTimer(RegionPanel panel)
    {
        var median = panel.Timer!.IsFixed ? "" : "a median of ";
        return $"{panel.Version.Label} drops WAL after {median}{NumberText.Duration(panel.Timer.MedianS)}";
    }

    /// <summary>It also says what is really kept, if the checkpoint window or the WAL device overrules the retention.</summary>
    internal static string Heading(RegionPanel panel, bool isShort = false)
    {
        if (panel.Retention is not { } retention || !RetainedWal.FollowsSetting(panel.Version))
        {
            return panel.Version.Label;
        }

        var isOverruled = panel.KeptBytes < retention.FromBytes || panel.KeptBytes > retention.ToBytes;
        var kept = isOverruled ? $" (keeps {NumberText.Bytes(panel.KeptBytes)})" : "";
        return $"{panel.Version.Label}, {(isShort ? "" : "retention ")}{Of(retention)}{kept}";
    }

    /// <summary><paramref name="replay"/> is the start of the command that replays a cell's scenario.</summary>
    internal static CellGrid HoverTexts(RegionPanel panel, string replay)
    {
        CellField[] fields =
        [
            new("scenarios") { JoinsLine = true }, new("caught up"), new("rebuilt") { JoinsLine = true }, new("not recovered"),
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

        return new(Heading(panel), cells.X, cells.Y, fields, ValuesAt, RegionWords.NothingHere);
    }

    /// <summary>For each cell, the number of the first sampled scenario that has its commonest outcome.</summary>
    private static string?[,] Examples(RegionPanel panel, OutcomeGrid cells)
    {
        var examples = new string?[cells.X.CellCount, cells.Y.CellCount];
        foreach (var trial in panel.IsOverWriteBytes && panel.Version.IsBuiltIn ? panel.Sampled : [])
        {
            var (x, y, kind) = trial.PlaceOn(cells.X, cells.Y);
            if (x >= 0 && y >= 0 && examples[x, y] is null && cells[x, y].Dominant == kind)
            {
                examples[x, y] = $"{trial.Scenario}";
            }
        }

        return examples;
    }
}
