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

    private static readonly Fate[] _outcomes = [.. Fates.All];

    internal static string StyleOf(Fate outcome) => Theme.FateStyle(outcome, Theme.ShadeCount - 2);

    internal void AddTo(Plot plot, BoxPx box, PlotStyles styles)
    {
        var canvas = new DiagramPlot(plot, styles);

        // Each outcome is one shape that reaches down behind the better ones, so that a PDF viewer shows no seams.
        var total = FateCounts.Sum(counts);
        for (var index = _outcomes.Length - 1; index >= 0; index--)
        {
            var outcome = _outcomes[index];
            if (total[outcome] > 0)
            {
                canvas.Area([.. ShapeOf(outcome)], StyleOf(outcome));
            }
        }

        var labels = new MapLabels(box);
        if (lineAt is { } x)
        {
            plot.Add.VerticalLine(x).LineStyle = styles.Line("halo");
            plot.Add.VerticalLine(x).LineStyle = styles.Line("curve");
            labels.Avoid([new(box.X + (x * box.Width), box.Y), new(box.X + (x * box.Width), box.Bottom)]);
        }

        labels.NameCells(counts.Count, _rows, NameAt);
        foreach (var name in labels.WithHalos([]))
        {
            var at = new PointPx((name.Baseline.X - box.X) / box.Width, (box.Bottom - name.Baseline.Y) / box.Height);
            canvas.Text(at, name.Text, name.Style, Anchor.Middle);
        }
    }

    private List<PointPx> ShapeOf(Fate outcome)
    {
        List<PointPx> shape = [new(0, 0)];
        for (var bar = 0; bar < counts.Count; bar++)
        {
            var top = counts[bar].Total == 0 ? 0 : ShareUpTo(counts[bar], outcome);
            shape.Add(new((double)bar / counts.Count, top));
            shape.Add(new((bar + 1.0) / counts.Count, top));
        }

        shape.Add(new(1, 0));
        return shape;
    }

    private string? NameAt(int bar, int row)
    {
        foreach (var outcome in _outcomes)
        {
            if (ShareUpTo(counts[bar], outcome) > (row + 0.5) / _rows)
            {
                return Fates.Label(outcome);
            }
        }

        return null;
    }

    /// <summary>The share of an outcome and all better ones.</summary>
    private static double ShareUpTo(FateCounts bar, Fate outcome)
    {
        long count = 0;
        foreach (var better in _outcomes)
        {
            count += better <= outcome ? bar[better] : 0;
        }

        return (double)count / bar.Total;
    }
}
