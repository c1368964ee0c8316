using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;

namespace WalSweep.Slides;

/// <summary>Stacked bars of the outcomes for each value of a setting, best at the bottom.</summary>
/// <param name="counts">The outcomes by value. A value without scenarios has no bar.</param>
/// <param name="lineAt">Where a line crosses the bars, as a fraction of the axis; NaN for none.</param>
internal sealed class OutcomeBars(IReadOnlyList<FateCounts> counts, double lineAt) : IPlottable
{
    // Enough to place a name.
    private const int _rows = 40;
    private const int _columnsOfBar = 4;

    /// <summary>The bars as map cells, for placing names clear of the line.</summary>
    internal Fate?[,] Looks
    {
        get
        {
            var columns = counts.Count * _columnsOfBar;
            var looks = new Fate?[columns, _rows];
            foreach (var column in Enumerable.Range(0, columns)
                .Where(column => counts[column / _columnsOfBar].Total > 0 && !(Math.Abs(column + 0.5 - (lineAt * columns)) < 1)))
            {
                var bar = counts[column / _columnsOfBar];
                for (var row = 0; row < _rows; row++)
                {
                    looks[column, row] =
                        Fates.All.First(outcome => ShareUpTo(bar, outcome) > (row + 0.5) / _rows || outcome == Fate.NotRecovered);
                }
            }

            return looks;
        }
    }

    public bool IsVisible { get; set; } = true;

    public IAxes Axes { get; set; } = new Axes();

    public IEnumerable<ScottPlot.LegendItem> LegendItems => [];

    public AxisLimits GetAxisLimits() => new(0, 1, 0, 1);

    public void Render(RenderPack rp)
    {
        // Each outcome is one shape that reaches down behind the better ones, so that a PDF viewer shows no seams.
        foreach (var outcome in Enumerable.Reverse(Fates.All).Where(outcome => counts.Any(bar => bar[outcome] > 0)))
        {
            using var path = new SKPath();
            var floor = MathF.Round(Axes.GetPixelY(0));
            float EdgeOf(int bar) => MathF.Round(Axes.GetPixelX((double)bar / counts.Count));
            path.MoveTo(EdgeOf(0), floor);
            foreach (var (index, bar) in counts.Index())
            {
                var top = bar.Total == 0 ? floor : MathF.Round(Axes.GetPixelY(ShareUpTo(bar, outcome)));
                path.LineTo(EdgeOf(index), top);
                path.LineTo(EdgeOf(index + 1), top);
            }

            path.LineTo(EdgeOf(counts.Count), floor);
            outcome.Fill(rp.Canvas, path);
        }
    }

    /// <summary>The share of an outcome and all better ones.</summary>
    private static double ShareUpTo(FateCounts bar, Fate outcome) =>
        (double)Fates.All.Where(better => better <= outcome).Sum(better => bar[better]) / bar.Total;
}
