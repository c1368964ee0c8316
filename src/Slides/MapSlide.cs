using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Reports;

namespace WalSweep.Slides;

/// <summary>The page's maps, laid out for a projector.</summary>
internal static class MapSlide
{
    private const int _mostMaps = 5;

    /// <summary>Text is enlarged this much, unless the maps would then not fit in one row, or have no room for their names.</summary>
    private const float _scale = 2.3f, _crowdedScale = 1.9f;

    internal static Slide? OfCluster(SweepFindings findings)
    {
        if (findings.Scenarios <= 0)
        {
            return null;
        }

        var maps = findings.Extra.ClusterMaps.Value;
        return maps.First is { } row
            ? new(row.Title, row.Subtitle, (canvas, box) => Draw(row.AtMost(_mostMaps * row.GroupSize), canvas, box))
            { IsBlank = maps.IsFlat }
            : null;
    }

    /// <summary>The page's first picture.</summary>
    internal static Slide? OfSweep(SweepFindings findings) => Of(findings, findings.Regions?.ForSlide());

    internal static Slide? ByRetention(SweepFindings findings) => Of(findings, findings.Regions?.ByRetention());

    private static Slide? Of(SweepFindings findings, RegionChart? chart) => chart is null
        ? null
        : new(chart.Text.Title, chart.Text.Footer, (canvas, box) => Draw(chart, canvas, box))
        {
            Caption = chart.Text.Summary,
            IsBlank = MapFigures.OnlyOutcome(findings) is not null,
        };

    private static void Draw(RegionChart chart, SKCanvas canvas, SKRect box)
    {
        // The figure's own margins may overlap the slide's.
        const float Scale = 2, MarginPx = (float)Figure.MarginPx;
        box.Inflate(Scale * MarginPx, 0);
        box.Top -= 1.4f * Scale * MarginPx;
        DiagramPlot.Draw(chart.LayOut(RegionText.None, new("regions", box.Width / Scale, box.Height / Scale)), canvas, box.Location, Scale);
    }

    private static void Draw(MapRow row, SKCanvas canvas, SKRect box)
    {
        var scale = _scale;
        while (true)
        {
            using var maps = new SlideMaps(row, box, scale);
            var fits = maps.Fits || scale <= 1;
            if (fits && maps.TryDraw(canvas, mayNumberEdges: scale <= _crowdedScale))
            {
                return;
            }

            scale = fits ? _crowdedScale : scale - 0.1f;
        }
    }
}
