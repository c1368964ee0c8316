using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Reports;

namespace WalSweep.Slides;

/// <summary>The page's maps, laid out for a projector.</summary>
internal static class MapSlide
{
    private const int _mostMaps = 5;

    /// <summary>The figure is enlarged this much, unless its maps would then not fit in one row, or have no room for their names.</summary>
    private const float _scale = 2.3f, _crowdedScale = 1.9f;

    internal static Slide? OfCluster(SweepFindings findings) =>
        findings.Scenarios > 0 && findings.Extra.ClusterMaps.Value is var maps ? Of(maps.First, maps.IsFlat) : null;

    internal static Slide? OfSweep(SweepFindings findings) =>
        RegionSection.FirstMap(findings) is { } map && OverviewMaps.Of(findings, map, "regions", ShareScale.CaughtUp) is var row
            ? Of(row.WithoutFlatMaps().Merged(), row.IsFlat)
            : null;

    internal static Slide? ByRetention(SweepFindings findings) => Of(OverviewMaps.ByRetention(findings));

    private static Slide? Of(MapRow? row, bool isFlat = false) => row is null ? null : new Slide(row.Title, row.Subtitle, (canvas, box) =>
    {
        var maps = row.AtMost(_mostMaps * row.GroupSize) with { Title = "", Subtitle = "" };
        var (figure, scale) = Fitted(maps, box, _scale);
        (figure, scale) = figure.HasNumberedEdges && scale > _crowdedScale ? Fitted(maps, box, _crowdedScale) : (figure, scale);
        var marginPx = scale * (float)Figure.MarginPx;
        var origin = new SKPoint(box.Left - marginPx, box.Top - (1.5f * marginPx));
        using var page = new SkiaCanvas(canvas, figure.StyleRules(isDark: false), origin, scale);
        figure.Draw(page);
    })
    { IsBlank = isFlat };

    /// <summary>Lays the maps out in one row that fills the box, at this scale or a smaller one.</summary>
    private static (MapRowFigure Figure, float Scale) Fitted(MapRow maps, SKRect box, float scale)
    {
        const double LeastPanelPx = 115, LeastHeightPx = 100;
        var heightPx = maps.SidePx;
        MapRowFigure LaidOut() => new(maps, new MapSize((box.Width / scale) + Figure.MarginPx, LeastPanelPx, heightPx));
        var figure = LaidOut();
        while (scale > 1 && !figure.Layout.IsOneRow)
        {
            scale -= 0.1f;
            figure = LaidOut();
        }

        // The figure's own margins may overlap the slide's. Lower maps can need a longer legend, so this may take several tries.
        double SparePx() => Math.Floor((box.Height / scale) + (2.9 * Figure.MarginPx) - figure.HeightPx);
        do
        {
            heightPx = Math.Max(LeastHeightPx, heightPx + SparePx());
            figure = LaidOut();
        }
        while (SparePx() < 0 && heightPx > LeastHeightPx);

        return (figure, scale);
    }
}
