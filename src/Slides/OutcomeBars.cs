using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;

namespace WalSweep.Slides;

/// <summary>Stacked bars of the outcomes for each value of a setting, best at the bottom.</summary>
/// <param name="counts">The outcomes by value. A value without scenarios has no bar.</param>
/// <param name="lineAt">The value at which a line crosses the bars; null for none.</param>
internal sealed class OutcomeBars(IReadOnlyList<FateCounts> counts, double? lineAt)
{
    // Enough to place a name.
    private const int _rows = 40;

    internal static string StyleOf(Fate outcome) => Theme.FateStyle(outcome, Theme.ShadeCount - 2);

    internal void Draw(ICanvas canvas, PlotArea area)
    {
        // Each outcome is one shape that reaches down behind the better ones, so that a PDF viewer shows no seams.
        var box = area.Box;
        List<(IEnumerable<List<PointPx>>, string)> regions = [];
        foreach (var outcome in Enumerable.Reverse(Fates.All).Where(outcome => counts.Any(bar => bar[outcome] > 0)))
        {
            List<PointPx> tops = [];
            foreach (var (index, bar) in counts.Index())
            {
                var (column, top) = (area.CellBox(index, 0), area.YOf(bar.Total == 0 ? 0 : ShareUpTo(bar, outcome)));
                tops.AddRange([new(column.X, top), new(column.Right, top)]);
            }

            regions.Add(([[new(box.X, box.Bottom), .. tops, new(box.Right, box.Bottom)]], StyleOf(outcome)));
        }

        var labels = new MapLabels(box);
        List<MapLine> lines = lineAt is { } value ? [new([new(area.XOf(value), box.Y), new(area.XOf(value), box.Bottom)], "curve")] : [];
        lines.ForEach(line => labels.Avoid(line.Points));
        labels.NameCells(counts.Count, _rows, NameAt);
        new MapPicture { Regions = regions, Lines = lines, Labels = labels.WithHalos([]) }.Draw(canvas, area);
    }

    private string? NameAt(int bar, int row) =>
        Fates.All.Where(outcome => ShareUpTo(counts[bar], outcome) > (row + 0.5) / _rows).Select(Fates.Label).FirstOrDefault();

    /// <summary>The share of an outcome and all better ones.</summary>
    private static double ShareUpTo(FateCounts bar, Fate outcome) =>
        (double)Fates.All.Where(better => better <= outcome).Sum(better => bar[better]) / bar.Total;
}
