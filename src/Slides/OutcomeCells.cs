using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Trials;

namespace WalSweep.Slides;

/// <summary>The regions and dots of a map.</summary>
internal sealed class OutcomeCells(MapRegions regions) : IPlottable
{
    public bool IsVisible { get; set; } = true;

    public IAxes Axes { get; set; } = new Axes();

    public IEnumerable<ScottPlot.LegendItem> LegendItems => [];

    public AxisLimits GetAxisLimits() => new(0, 1, 0, 1);

    public void Render(RenderPack rp)
    {
        var cells = from x in Enumerable.Range(0, regions.X.CellCount)
                    from y in Enumerable.Range(0, regions.Y.CellCount)
                    where regions.Looks[x, y] is not null
                    select (X: x, Y: y, Look: regions.Looks[x, y]!.Value);
        foreach (var look in cells.GroupBy(cell => cell.Look))
        {
            using var path = new SKPath();
            foreach (var cell in look)
            {
                path.AddRect(CellBox(cell.X, cell.Y));
            }

            look.Key.Fill(rp.Canvas, path);
        }

        var box = rp.DataRect;
        var dots = new MapDots(regions, new BoxPx(box.Left, box.Top, box.Width, box.Height));
        SKPoint At((int Column, int Row) dot) => new(
            MathF.Round(box.Left + ((dot.Column + 0.5f) * box.Width / dots.Columns)),
            MathF.Round(box.Bottom - ((dot.Row + 0.5f) * box.Height / dots.Rows)));
        foreach (var outcome in Fates.All)
        {
            outcome.Scatter(rp.Canvas, [.. dots[outcome].Select(At)], (float)MapDots.Diameter * box.Width / dots.Columns);
        }
    }

    private SKRect CellBox(int x, int y)
    {
        var from = Axes.GetPixel(new((double)x / regions.X.CellCount, (y + 1.0) / regions.Y.CellCount));
        var to = Axes.GetPixel(new((x + 1.0) / regions.X.CellCount, (double)y / regions.Y.CellCount));
        return new SKRect(MathF.Round(from.X), MathF.Round(from.Y), MathF.Round(to.X), MathF.Round(to.Y));
    }
}
