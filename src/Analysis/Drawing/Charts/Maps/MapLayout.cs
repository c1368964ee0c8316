using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>A map before it has a place. Its heading breaks only between the parts.</summary>
internal sealed record HeadedMap(IReadOnlyList<string> HeadingParts, Func<PlotArea, MapPicture> PictureIn)
{
    /// <inheritdoc cref="Panel.Versions"/>
    internal string? Versions { get; init; }

    internal CellGrid? Texts { get; init; }
}

/// <summary>The width of a figure, and the least width and the height of its maps. </summary>
internal sealed record MapSize(double WidthPx, double LeastPanelPx, double PanelHeightPx)
{
    /// <summary>The room below each map.</summary>
    internal double AxisPx { get; init; } = 44;

    /// <summary>The least room for the labels of the vertical axis, so that rows over different axes line up.</summary>
    internal double LeastLabelsPx { get; init; }
}

/// <summary>Places maps over the same axes side by side. Those that do not fit go into further rows.</summary>
internal sealed class MapLayout
{
    private const double _gapPx = 23, _headingPx = 18, _mostPanelPx = 590;

    /// <summary>A heading may reach this far into the gap after its map.</summary>
    private const double _overhangPx = 9;

    private const double _headingSizePx = Theme.HeadlineSizePx * DisplayText.BoldFactor;

    internal MapLayout(IReadOnlyList<HeadedMap> maps, ChartAxis x, ChartAxis y, MapSize size, double topPx)
    {
        var labels = y.TicksAlong(size.PanelHeightPx, isVertical: true).ConvertAll(tick => tick.Label);
        var labelsPx = labels.Max(label => DisplayText.WidthPx(label, Theme.NoteSizePx));
        var leftPx = Math.Ceiling(36 + Math.Max(labelsPx, size.LeastLabelsPx));
        var leastPx = Math.Max(size.LeastPanelPx, LeastWidthPx(maps.SelectMany(map => map.HeadingParts), x.Title));
        var roomPx = size.WidthPx - leftPx - 10 + _gapPx;
        var columns = Columns(maps.Count, fitting: Math.Max(1, (int)(roomPx / (Math.Ceiling(leastPx) + _gapPx))));
        var widthPx = Math.Min(_mostPanelPx, Math.Floor(roomPx / columns) - _gapPx);
        foreach (var row in maps.Chunk(columns))
        {
            topPx += row.Max(map => _headingPx * HeadingOf(map.HeadingParts, widthPx).Count);
            foreach (var (index, map) in row.Index())
            {
                var box = new BoxPx(leftPx + (index * (widthPx + _gapPx)), topPx, widthPx, size.PanelHeightPx);
                var panel = Filled(new Chart(x, y, []) { HasGrid = false }.PanelIn(box), map);
                panel = panel with { HasYLabels = index == 0, YTitlePx = leftPx - 22 };
                Panels.Add(index == 0 ? panel : panel with { YTicks = [] });
            }

            topPx += size.PanelHeightPx + size.AxisPx;
        }

        BottomPx = topPx;
    }

    internal List<Panel> Panels { get; } = [];

    /// <summary>Placing labels is slow, so each picture is made once, when it is first needed.</summary>
    internal List<Lazy<MapPicture>> Pictures { get; } = [];

    internal double BottomPx { get; }

    /// <summary>Rows have about equal length: three and three, not five and one.</summary>
    private static int Columns(int maps, int fitting)
    {
        var rows = (maps + fitting - 1) / fitting;
        return (maps + rows - 1) / rows;
    }

    /// <summary>The width that a map needs for its heading and the title of its axis.</summary>
    private static double LeastWidthPx(IEnumerable<string> headingParts, string title) => Math.Max(
        headingParts.Max(part => DisplayText.WidthPx(part, _headingSizePx)) - _overhangPx, DisplayText.WidthPx(title, Theme.TextSizePx));

    private static List<string> HeadingOf(IEnumerable<string> parts, double mapPx)
    {
        List<string> lines = [];
        foreach (var part in parts)
        {
            if (lines.Count > 0 && DisplayText.WidthPx($"{lines[^1]} {part}", _headingSizePx) <= mapPx + _overhangPx)
            {
                lines[^1] += $" {part}";
            }
            else
            {
                lines.AddRange(DisplayText.Wrap(part, mapPx + _overhangPx + 1, _headingSizePx, 1));
            }
        }

        return lines;
    }

    private static void DrawHeading(ICanvas canvas, HeadedMap map, BoxPx box)
    {
        var lines = HeadingOf(map.HeadingParts, box.Width);
        var y = box.Y - 6 - ((lines.Count - 1) * _headingPx);
        Figure.DrawLines(canvas, lines, "headline", box.X, _headingPx, ref y);
    }

    private Panel Filled(Panel panel, HeadedMap map)
    {
        var picture = new Lazy<MapPicture>(() => map.PictureIn(panel.Area));
        Pictures.Add(picture);
        return panel with
        {
            Versions = map.Versions,
            Texts = map.Texts,
            Layers = [(canvas, area) => DrawHeading(canvas, map, area.Box), (canvas, _) => picture.Value.Draw(canvas)],
        };
    }
}
