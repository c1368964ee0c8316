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
        foreach (var outcome in Fates.All)
        {
            using var path = new SKPath();
            foreach (var (index, bar) in counts.Index().Where(bar => bar.Item.Total > 0))
            {
                var from = Axes.GetPixel(new((double)index / counts.Count, ShareUpTo(bar, outcome)));
                var to = Axes.GetPixel(new((index + 1.0) / counts.Count, ShareUpTo(bar, outcome) - ((double)bar[outcome] / bar.Total)));
                path.AddRect(new SKRect(MathF.Round(from.X), MathF.Round(from.Y), MathF.Round(to.X), MathF.Round(to.Y)));
            }

            outcome.Fill(rp.Canvas, path);
        }
    }

    /// <summary>The share of an outcome and all better ones.</summary>
    private static double ShareUpTo(FateCounts bar, Fate outcome) =>
        (double)Fates.All.Where(better => better <= outcome).Sum(better => bar[better]) / bar.Total;
}
