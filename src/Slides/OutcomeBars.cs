using ScottPlot;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;

namespace WalSweep.Slides;

/// <summary>Stacked bars of the outcomes for each value of a setting, best at the bottom.</summary>
/// <param name="counts">The outcomes by value. A value without scenarios has no bar.</param>
/// <param name="lineAt">Where a line crosses the bars, from 0 to 1; null for none.</param>
internal sealed class OutcomeBars(IReadOnlyList<FateCounts> counts, double? lineAt)
{
    // Enough to place a name.
    private const int _rows = 40;

    internal static string StyleOf(Fate outcome) => Theme.FateStyle(outcome, Theme.ShadeCount - 2);

    internal void AddTo(Plot plot, BoxPx box, PlotStyles styles)
    {
        // Each outcome is one shape that reaches down behind the better ones, so that a PDF viewer shows no seams.
        foreach (var outcome in Enumerable.Reverse(Fates.All).Where(outcome => counts.Any(bar => bar[outcome] > 0)))
        {
            List<PointPx> tops = [];
            foreach (var (index, bar) in counts.Index())
            {
                var top = bar.Total == 0 ? 0 : ShareUpTo(bar, outcome);
                tops.AddRange([new((double)index / counts.Count, top), new((index + 1.0) / counts.Count, top)]);
            }

            MapShapes.AddArea(plot, [new(0, 0), .. tops, new(1, 0)], styles.Fill(StyleOf(outcome)), LineStyle.None);
        }

        var labels = new MapLabels(box);
        if (lineAt is { } x)
        {
            plot.Add.VerticalLine(x).LineStyle = styles.Line("halo");
            plot.Add.VerticalLine(x).LineStyle = styles.Line("curve");
            labels.Avoid([new(box.X + (x * box.Width), box.Y), new(box.X + (x * box.Width), box.Bottom)]);
        }

        labels.NameCells(counts.Count, _rows, NameAt);
        MapShapes.AddNames(plot, labels.WithHalos([]), box, styles);
    }

    private string? NameAt(int bar, int row) =>
        Fates.All.Where(outcome => ShareUpTo(counts[bar], outcome) > (row + 0.5) / _rows).Select(Fates.Label).FirstOrDefault();

    /// <summary>The share of an outcome and all better ones.</summary>
    private static double ShareUpTo(FateCounts bar, Fate outcome) =>
        (double)Fates.All.Where(better => better <= outcome).Sum(better => bar[better]) / bar.Total;
}
