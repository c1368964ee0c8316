using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>The hover texts and the description of a figure of outcomes.</summary>
internal static class RegionWords
{
    /// <summary>The hover text of an empty cell.</summary>
    internal const string NothingHere = "no scenario fell here";

    internal const string NoScenarios = "no scenarios";

    internal static IEnumerable<OutcomeCounts> AllCells(this CellKinds regions)
    {
        for (var version = 0; version < regions.ProtocolCount; version++)
        {
            foreach (var (x, y) in PlotArea.CellsOf(regions.X, regions.Y))
            {
                yield return regions.CellAt(version, x, y);
            }
        }
    }

    internal static string Axes(CellKinds cells) => $"{cells.X.Label} and {cells.Y.Label}";

    /// <summary>A version's hover texts: its scenarios, the shares of the outcomes in two lines, and the notes of its panel.</summary>
    internal static CellGrid Texts(string name, CellKinds cells, int version, CellNotes? notes, int panel)
    {
        OutcomeKind[] outcomes = [.. OutcomeKinds.All];
        long[] CountsAt(int x, int y)
        {
            var cell = cells.CellAt(version, x, y);
            return Array.ConvertAll(outcomes, outcome => cell[outcome]);
        }

        return Texts(name, cells, Array.ConvertAll(outcomes, OutcomeKinds.Label), CountsAt, notes, panel);
    }

    /// <summary>The same for any kinds of scenarios, with a count for each label.</summary>
    internal static CellGrid Texts(
        string name, CellKinds cells, IEnumerable<string> labels, Func<int, int, long[]> countsAt, CellNotes? notes, int panel)
    {
        CellField[] fields =
        [
            new("scenarios") { JoinsLine = true },
            .. labels.Select((label, index) => new CellField(label) { JoinsLine = index % 2 == 1 }),
            .. notes?.Fields(panel) ?? [],
        ];
        string[]? SharesAt(int x, int y)
        {
            var counts = countsAt(x, y);
            var total = counts.Sum();
            var shares = Array.ConvertAll(counts, count => NumberText.Percent((double)count / total));
            return total == 0 ? null : [NumberText.Count(total), .. shares, .. notes?.ValuesAt(panel, x, y) ?? []];
        }

        string[]? TooltipAt(int x, int y)
        {
            var counts = countsAt(x, y);
            var total = counts.Sum();
            return total == 0 ? null : [NumberText.Count(total), .. Array.ConvertAll(counts, NumberText.Count)];
        }

        return new CellGrid(name, cells.X, cells.Y, fields, SharesAt, NothingHere) { TooltipAt = TooltipAt };
    }

    /// <summary>Describes the axes, the share that caught up, and the catch-up limit.</summary>
    internal static string Description(RegionFigureContent content)
    {
        var regions = content.Regions;
        var shares = string.Join(", ",
            content.Summary.Protocols.Select(
                version => $"{version.Protocol.Label} {NumberText.Percent(version.ShareOf(OutcomeKind.CaughtUp))}"));
        var ends = string.Join("; ", content.Bands.Zip(content.Summary.Protocols, (band, version) => EndsOf(band, version, regions))
            .Where(words => words.Length > 0));
        return $"{NumberText.Counted(regions.ProtocolCount, "map")} over {AxisText.Span(regions.X)} and {AxisText.Span(regions.Y)}. "
            + $"{DisplayText.Capital(OutcomeKinds.Label(OutcomeKind.CaughtUp))}: {shares}."
            + (ends.Length > 0 ? $" Most catch up to {ends}." : "");
    }

    /// <summary>Where most replicas stop catching up, in the lowest and the highest row that has a bar.</summary>
    private static string EndsOf(BoundaryBand band, ProtocolSummary summary, CellKinds regions)
    {
        List<string> ends = [];
        for (var row = 0; row < band.Rows.Count; row++)
        {
            if (band.Rows[row].IsOnMap)
            {
                var x = regions.X.ValueAt(band.Rows[row].EstimateCells / regions.X.CellCount);
                var y = regions.Y.ValueAt((row + 0.5) / regions.Y.CellCount);
                ends.Add($"{regions.X.Text(x)} at {regions.Y.Text(y)}");
            }
        }

        return ends switch
        {
            [] => "",
            [var only] => $"{only} under {summary.Protocol.Label}",
            [var lowest, .., var highest] => $"{lowest} and {highest} under {summary.Protocol.Label}",
        };
    }
}
