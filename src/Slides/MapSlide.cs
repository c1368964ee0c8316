using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.ClusterMaps;
using WalSweep.Analysis.Reports;

namespace WalSweep.Slides;

/// <summary>The page's maps, laid out for a projector.</summary>
internal static class MapSlide
{
    private const int _mostMaps = 5;

    /// <summary>Text is enlarged this much, unless the maps would then not fit in one row, or have no room for their names.</summary>
    private const float _scale = 2.3f, _crowdedScale = 1.9f;

    /// <summary>The size of a cluster's map, in the page's pixels.</summary>
    private const double _leastWidthPx = 115, _mostWidthPx = 660, _leastHeightPx = 140;

    internal static Slide Of(MapRow row) => new(row.Title, row.Subtitle, (canvas, box) => Draw(row.AtMost(_mostMaps), canvas, box));

    internal static Slide Of(RegionChart chart) =>
        new(chart.Text.Title, chart.Text.Footer, (canvas, box) => Draw(chart, canvas, box)) { Caption = chart.Text.Summary };

    internal static Slide Of(RightChoice map)
    {
        // Two rows of maps need all the height that the texts can spare.
        var text = new RightChoiceText(map);
        return new(text.Title, $"{text.Cluster} {RightChoiceText.Method}", (canvas, box) => Draw(map, canvas, box))
        {
            TitleLines = 1,
            Caption = text.Verdict,
            CaptionLines = text.Caveats.Count == 0 ? 1 : 2,
        };
    }

    private static void Draw(RegionChart chart, SKCanvas canvas, SKRect box)
    {
        const float Scale = 2;
        var room = WithMargins(box, Scale);
        var figure = chart.LayOut(RegionText.None, new("regions", room.Width / Scale, room.Height / Scale));
        DiagramPlot.Draw(figure, canvas, room.Location, Scale);
    }

    private static void Draw(RightChoice map, SKCanvas canvas, SKRect box)
    {
        const float Scale = 1.75f;
        var room = WithMargins(box, Scale);
        var (widthPx, heightPx) = (room.Width / Scale, room.Height / Scale);
        var figure = RightChoiceFigure.OnSlide(map, widthPx, heightPx);

        // A long heading or legend takes room from the maps.
        var excessPx = figure.HeightPx - Figure.MarginPx - heightPx;
        if (excessPx > 0)
        {
            figure = RightChoiceFigure.OnSlide(map, widthPx, heightPx - excessPx);
        }

        DiagramPlot.Draw(figure, canvas, room.Location, Scale);
    }

    private static void Draw(MapRow row, SKCanvas canvas, SKRect box)
    {
        var scale = _scale;
        while (scale > 1 && !MapRowFigure.FitsOneRow(row, SizeIn(box, scale)))
        {
            scale -= 0.1f;
        }

        var untitled = row with { Title = "", Subtitle = "" };
        var figure = Fit(untitled, SizeIn(box, scale));
        if (figure.HasNumberedEdges && scale > _crowdedScale)
        {
            scale = _crowdedScale;
            figure = Fit(untitled, SizeIn(box, scale));
        }

        DiagramPlot.Draw(figure, canvas, WithMargins(box, scale).Location, scale);
    }

    /// <summary>The maps start as high as the whole figure may be.</summary>
    private static MapSize SizeIn(SKRect box, float scale)
    {
        var room = WithMargins(box, scale);
        return new(room.Width / scale, _leastWidthPx, Math.Floor(room.Height / scale) + Figure.MarginPx) { MostPanelPx = _mostWidthPx };
    }

    /// <summary>The legend takes room from the maps, and shorter maps can need more numbered edges in the legend.</summary>
    private static MapRowFigure Fit(MapRow row, MapSize size)
    {
        var heightPx = size.PanelHeightPx;
        var figure = new MapRowFigure(row, size);
        while (figure.HeightPx > heightPx && size.PanelHeightPx > _leastHeightPx)
        {
            var excessPx = Math.Ceiling(figure.HeightPx - heightPx);
            size = size with { PanelHeightPx = Math.Max(_leastHeightPx, size.PanelHeightPx - excessPx) };
            figure = new(row, size);
        }

        return figure;
    }

    /// <summary>The figure's own margins may overlap the slide's.</summary>
    private static SKRect WithMargins(SKRect box, float scale)
    {
        var marginPx = scale * (float)Figure.MarginPx;
        return new(box.Left - marginPx, box.Top - (1.4f * marginPx), box.Right + marginPx, box.Bottom);
    }
}
