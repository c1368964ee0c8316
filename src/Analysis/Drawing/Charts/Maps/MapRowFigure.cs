using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>Draws a <see cref="MapRow"/> as wide as the page. Maps that do not fit go into further rows.</summary>
internal sealed class MapRowFigure : Figure
{
    private const double _pagePx = 1264, _phonePx = 420, _widestPanelPx = 590;
    private const double _gapPx = 23, _headingPx = 18, _axisPx = 44;

    /// <summary>A heading may reach this far into the gap after its map.</summary>
    private const double _overhangPx = 9;

    private const double _headingSizePx = Theme.HeadlineSizePx * DisplayText.BoldFactor;

    private readonly MapRow _row;

    /// <summary>The names of edges that only have a number on the maps.</summary>
    private readonly List<string> _numbered = [];

    internal MapRowFigure(MapRow row, FigureShape shape)
        : this(
            shape == FigureShape.Wide ? row : row with { Name = $"{row.Name}-narrow" },
            shape == FigureShape.Wide ? (_pagePx, row.SidePx / row.GroupSize, row.SidePx) : (_phonePx, 140, 170))
    {
    }

    internal MapRowFigure(MapRow row, (double WidthPx, double LeastPanelPx, double PanelHeightPx) size)
        : base(row.Name, row.Title, row.Subtitle, size.WidthPx, mostTitleLines: 6, mostSubtitleLines: 8)
    {
        _row = row;
        var leftPx = Math.Ceiling(36 + Ticks.Choose(row.Y, size.PanelHeightPx, Theme.NoteSizePx, isVertical: true)
            .Max(tick => DisplayText.WidthPx(tick.Label, Theme.NoteSizePx)));
        var partPx = row.Panels.SelectMany(map => map.HeadingParts).Max(part => DisplayText.WidthPx(part, _headingSizePx)) - _overhangPx;
        var leastPx = Math.Max(size.LeastPanelPx, Math.Max(partPx, DisplayText.WidthPx(row.X.Label, Theme.TextSizePx)));
        var (columns, widthPx) = Columns(WidthPx - leftPx - 10 + _gapPx, leastPx);
        var (panels, topPx) = (new List<Panel>(), TopPx);
        foreach (var maps in row.Panels.Chunk(columns))
        {
            var headings = Array.ConvertAll(maps, map => HeadingOf(map, widthPx + _overhangPx));
            topPx += _headingPx * headings.Max(lines => lines.Count);
            foreach (var (index, map) in maps.Index())
            {
                var box = new BoxPx(leftPx + (index * (widthPx + _gapPx)), topPx, widthPx, size.PanelHeightPx);
                var panel = PanelOf(map, headings[index], box) with { YTitlePx = leftPx - MarginPx - 6 };
                panels.Add(index == 0 ? panel : panel with { HasYLabels = false, YTicks = [] });
            }

            topPx += size.PanelHeightPx + _axisPx;
        }

        IsOneRow = columns == row.Panels.Count;

        // The legend lists the numbered edges, so their names must be placed now. A scale has none, and can wait until it is drawn.
        Pictures.ForEach(picture => _ = row.Scale is null ? picture.Value : null);
        LegendItem[] scale = row.Scale is null ? [] : [LegendItem.Note($"{row.Scale}:")];
        Show(
            panels, topPx,
            [
                [.. scale, .. row.Legend.Select(one => LegendItem.OfArea(one.Label, one.Style)), .. row.Notes.Select(LegendItem.Note)],
                [.. _numbered.Select((name, index) => LegendItem.Note($"{MapPicture.NumberOf(index)} {name}"))],
            ]);
    }

    public override string Description => $"{NumberText.Counted(_row.Panels.Count, "map")} over {AxisText.Span(_row.X)} and "
        + $"{AxisText.Span(_row.Y)}. {string.Join(' ', _row.Panels.Select(Describe).Concat(_row.Notes))}";

    internal bool IsOneRow { get; }

    internal bool HasNumberedEdges => _numbered.Count > 0;

    internal List<Lazy<MapPicture>> Pictures { get; } = [];

    public override string StyleRules(bool isDark) =>
        MapPicture.StyleRules(_row.Looks, isDark) + (_row.Marks.Count > 0 ? MapPicture.MarkRules : "");

    /// <summary>Lines break between names, never within one.</summary>
    private static List<string> HeadingOf(MapPanel map, double widthPx)
    {
        List<string> lines = [];
        foreach (var part in map.HeadingParts)
        {
            if (lines.Count > 0 && DisplayText.WidthPx($"{lines[^1]} {part}", _headingSizePx) <= widthPx)
            {
                lines[^1] += $" {part}";
            }
            else
            {
                lines.AddRange(DisplayText.Wrap(part, widthPx + 1, _headingSizePx, 1));
            }
        }

        return lines;
    }

    private static string Describe(MapPanel map)
    {
        var edges = DisplayText.Listed(map.EdgeNames.Where(name => name.Band is null).Select(name => name.Text).Distinct());
        return $"{string.Join(' ', map.HeadingParts)}{(edges.Length == 0 ? "" : $", with edges at {edges}")}.";
    }

    /// <summary>Rows have about equal length: three and three, not five and one.</summary>
    private (int Count, double WidthPx) Columns(double roomPx, double leastPx)
    {
        var (count, fitting) = (_row.Panels.Count, Math.Max(1, (int)(roomPx / (Math.Ceiling(leastPx) + _gapPx))));
        var rows = (count + fitting - 1) / fitting;
        var columns = (count + rows - 1) / rows;
        columns -= columns > _row.GroupSize ? columns % _row.GroupSize : 0;
        return (columns, Math.Min(_widestPanelPx, Math.Floor(roomPx / columns) - _gapPx));
    }

    private Panel PanelOf(MapPanel map, List<string> heading, BoxPx box)
    {
        var picture = new Lazy<MapPicture>(() => new(map.Outlines, _row.Looks, map.EdgeNames, box, _numbered, _row.Marks));
        Pictures.Add(picture);
        void DrawHeading(ICanvas canvas, PlotArea _)
        {
            var y = box.Y - 6 - ((heading.Count - 1) * _headingPx);
            DrawLines(canvas, heading, "headline", box.X, _headingPx, ref y);
        }

        return new(new PlotArea(box, _row.X, _row.Y))
        {
            // cluster-map.js keeps a shared map until all its versions are switched off.
            Versions = map.Version is null ? null : string.Join('|', map.WithTwins.Select(one => one.Version!.Name)),
            XTitle = _row.X.Label,
            YTitle = _row.Y.Label,
            Texts = map.Texts,
            Layers = [DrawHeading, (canvas, _) => picture.Value.Draw(canvas)],
        };
    }
}
