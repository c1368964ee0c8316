using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Trials;

namespace WalSweep.Slides;

/// <summary>The page's maps of catch-up and rebuild, drawn for a projector.</summary>
internal static class RegionSlide
{
    private const int _mostVersions = 5;

    /// <summary>More maps have headings of two lines, and share the title of their horizontal axis.</summary>
    private const int _fewMaps = 3;
    private const string _dotsNote = "dots: other outcomes";
    private const float _linePx = 6;

    private static readonly LinePattern _dashes = new([16, 10], 0, "retention");

    /// <summary>The first map, for up to five versions; null if the sweep has none.</summary>
    internal static byte[]? Draw(SweepFindings findings)
    {
        if (RegionSection.FirstMap(findings) is not { } map)
        {
            return null;
        }

        var content = OverviewMaps.Of(findings, map, "regions");
        return Draw(content with { Maps = [.. content.Maps.Take(_mostVersions)] });
    }

    /// <summary>The main version's map for a few retentions; null if the sweep has none.</summary>
    internal static byte[]? DrawByRetention(SweepFindings findings) =>
        OverviewMaps.ByRetention(findings) is { } content ? Draw(OverviewMaps.MainOf(content)) : null;

    private static byte[] Draw(OverviewContent content) => Slide.Draw(content.Title, content.Subtitle, (canvas, box) =>
    {
        var (above, isCrowded) = (new PanelRow(box, content.Maps.Count), content.Maps.Count > _fewMaps);
        var row = isCrowded ? new PanelRow(new PixelRect(box.Left, box.Right, box.Bottom, box.Top + 40), content.Maps.Count) : above;
        List<string> unnamed = [.. Fates.All.Select(Fates.Label)];
        foreach (var (panel, map) in content.Maps.Index())
        {
            var area = row.AreaOf(panel);
            if (isCrowded)
            {
                above.DrawHeading(canvas, panel, map.Name);
                SlideTheme.Text.Draw(canvas, map.Detail, area.Left, area.Top - 16);
            }
            else
            {
                row.DrawHeading(canvas, panel, map.Name, map.Detail);
            }

            var plot = new SlidePlot(map.Regions.X, map.Regions.Y, area, hasYLabels: panel == 0);
            if (isCrowded)
            {
                plot.Plot.Axes.Bottom.Label.Text = panel == content.Maps.Count / 2 ? plot.Plot.Axes.Bottom.Label.Text : "";
            }

            plot.Plot.Add.Plottable(new OutcomeCells(map.Regions));
            plot.Draw(canvas);
            OutcomeNames.Draw(canvas, area, DrawLine(canvas, area, map), unnamed);
        }

        var legend = OutcomeLegend.Draw(canvas, row.Legend with { X = box.Left }, [.. content.Outcomes]);
        if (content.HasDots)
        {
            SlideTheme.Text.Draw(canvas, _dotsNote, legend.X, legend.Y + 32);
            legend.X += SlideTheme.Text.WidthPx(_dotsNote) + 44;
        }

        if (content.LineName is { } name)
        {
            // If the legend's row is full, this goes below it, on the right.
            var widthPx = 82 + SlideTheme.Text.WidthPx(name);
            var at = legend.X + widthPx <= Slide.WidthPx - 10 ? legend : new SKPoint(box.Right - widthPx, legend.Y + 52);
            DrawDashes(canvas, [new(at.X, at.Y + 20), new(at.X + 68, at.Y + 20)]);
            SlideTheme.Text.Draw(canvas, name, at.X + 82, at.Y + 32);
        }
    });

    /// <summary>Draws a map's line, and returns the cells that remain free for names.</summary>
    private static Fate?[,] DrawLine(SKCanvas canvas, PixelRect box, OverviewMap map)
    {
        var (x, y, free) = (map.Regions.X, map.Regions.Y, (Fate?[,])map.Regions.Looks.Clone());
        foreach (var part in new PlotArea(new BoxPx(box.Left, box.Top, box.Width, box.Height), x, y).Clip(map.Line?.Points ?? []))
        {
            DrawDashes(canvas, [.. part.Select(point => new SKPoint((float)point.X, (float)point.Y))]);
            foreach (var point in Polyline.Spaced(part, 2))
            {
                var column = Math.Clamp((int)((point.X - box.Left) / box.Width * x.CellCount), 0, x.CellCount - 1);
                free[column, Math.Clamp((int)((box.Bottom - point.Y) / box.Height * y.CellCount), 0, y.CellCount - 1)] = null;
            }
        }

        return free;
    }

    private static void DrawDashes(SKCanvas canvas, SKPoint[] points)
    {
        using var path = new SKPath();
        using var paint = Paint.NewDisposablePaint();
        path.AddPoly(points, close: false);
        new LineStyle(2 * _linePx, Colors.White, LinePattern.Solid).Render(canvas, path, paint);
        new LineStyle(_linePx, SlideTheme.Ink, _dashes).Render(canvas, path, paint);
    }
}
