using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Reports;

namespace WalSweep.Slides;

/// <summary>The page's maps, laid out for a projector.</summary>
internal static class MapSlide
{
    private const int _mostMaps = 5;

    /// <summary>The figure is enlarged this much, unless its headings would then not fit in one row.</summary>
    private const float _scale = 2.3f;

    internal static Slide? OfCluster(SweepFindings findings) =>
        findings.Scenarios == 0 ? null : Of(findings.Extra.ClusterMaps.Value.First);

    internal static Slide? OfSweep(SweepFindings findings) =>
        RegionSection.FirstMap(findings) is { } map ? Of(OverviewMaps.Of(findings, map, "regions", ShareScale.CaughtUp)) : null;

    internal static Slide? ByRetention(SweepFindings findings) => Of(OverviewMaps.ByRetention(findings));

    private static Slide? Of(MapRow? row) => row is null ? null : new Slide(row.Title, row.Subtitle, (canvas, box) =>
    {
        const double LeastPanelPx = 135, TrialHeightPx = 1000;
        var maps = row with { Title = "", Subtitle = "", Panels = [.. row.Panels.Take(_mostMaps)] };
        MapRowFigure LaidOut(float scale, double heightPx) =>
            new(maps, ((box.Width / scale) + Figure.MarginPx, LeastPanelPx, Math.Floor(heightPx)));
        var scale = _scale;
        while (scale > 1 && LaidOut(scale, TrialHeightPx).HeightPx > 2 * TrialHeightPx)
        {
            scale -= 0.1f;
        }

        // The figure's own margins may overlap the slide's.
        var aroundPx = (LaidOut(scale, TrialHeightPx).HeightPx % TrialHeightPx) - (3 * Figure.MarginPx);
        var figure = LaidOut(scale, (box.Height / scale) - aroundPx);
        canvas.Translate(box.Left - (scale * (float)Figure.MarginPx), box.Top - (1.7f * scale * (float)Figure.MarginPx));
        canvas.Scale(scale);
        figure.Draw(new SkiaCanvas(canvas, Theme.PageRules(isDark: false) + figure.StyleRules(isDark: false)));
    });
}
