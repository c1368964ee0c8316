using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Plotting;

namespace WalSweep.Slides;

/// <summary>The picture of <c>walsweep plot</c>, and its files.</summary>
internal sealed record PlotFigure(Multiplot Multiplot, PlotSize Size, string Title)
{
    internal static readonly string[] Extensions = [".png", ".svg", ".pdf"];

    /// <summary>Without a size, it is 1600 by 900 pixels, or larger if it has many panels.</summary>
    internal static PlotFigure Of(PlotCounts counts, PlotSize? wanted)
    {
        // This throws if Skia cannot be loaded. Creating one of its objects would throw again in the finalizer, which ends the process.
        _ = SkiaSharpVersion.Native;
        var (columns, rows) = GridOf(counts);
        var size = wanted ?? new(Math.Clamp(400 * columns, 1600, 8000), Math.Clamp(300 * (rows + 1), 900, 8000));
        var textPx = Math.Min(size.Width / Math.Max(72f, 18 * columns), size.Height / Math.Max(40f, 12 * (rows + 1)));
        var panels = counts.Plan switch
        {
            { IsOfLines: true } => new LinePanels(counts, textPx).Build(),
            { Up: null } => StackPanels.Of(counts, textPx),
            _ => new HeatPanels(counts, textPx).Build(),
        };
        OtherScripts.TakeOver(panels);
        var title = PlotText.Title(counts.Plan);
        var figure = new Multiplot(panels.Frame);
        panels.Plots.ForEach(figure.AddPlot);
        figure.Layout = new PlotGrid(panels, columns, title, string.Join(' ', [PlotText.Footer(counts), .. panels.Notes]));
        return new(figure, size, title);
    }

    /// <summary>The file's content, for one of the <see cref="Extensions"/>.</summary>
    internal byte[] ToFile(string extension) => extension switch
    {
        ".png" => Slide.ToPng(new SKSizeI(Size.Width, Size.Height), DrawOn),
        ".pdf" => Slide.ToPdf(Title, new SKSizeI(Size.Width, Size.Height), [DrawOn]),
        _ => PlotSvg.Of(Size, DrawOn),
    };

    /// <summary>Maps have a row for each version and a column for each panel. A list, or a grid with gaps, is wrapped.</summary>
    private static (int Columns, int Rows) GridOf(PlotCounts counts)
    {
        var versions = counts.Plan.IsOfLines ? 1 : counts.DrawnVersions.Count;
        var count = counts.Plan.IsOfLines ? counts.Panels.Count : counts.Maps.Count;
        if (versions > 1 && counts.Panels.Count > 1 && count == versions * counts.Panels.Count)
        {
            return (counts.Panels.Count, versions);
        }

        var rows = (int)Math.Sqrt(count);
        return ((count + rows - 1) / rows, rows);
    }

    private void DrawOn(SKCanvas canvas) => Multiplot.Render(canvas, new PixelRect(0, Size.Width, Size.Height, 0));
}
