using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>Draws a <see cref="MapRow"/> on the page or on a slide.</summary>
internal sealed class MapRowFigure : Figure
{
    private const double _pagePx = 1264, _phonePx = 420;

    /// <summary>The page shrinks the figure by a sixth, and a map should still be 260 px wide.</summary>
    private const double _leastWidthPx = 310, _heightPx = 260;

    private readonly MapRow _row;

    /// <summary>The names of edges that only have a number on the maps.</summary>
    private readonly List<string> _numbered = [];

    internal MapRowFigure(MapRow row, FigureShape shape)
        : this(
            shape == FigureShape.Wide ? row : row with { Name = $"{row.Name}-narrow" },
            shape == FigureShape.Wide ? new MapSize(_pagePx, _leastWidthPx, _heightPx) : new MapSize(_phonePx, 140, 170))
    {
    }

    internal MapRowFigure(MapRow row, MapSize size)
        : base(row.Name, row.Title, row.Subtitle, size.WidthPx, mostTitleLines: 6, mostSubtitleLines: 8)
    {
        _row = row;
        Layout = LayOut(row, size, TopPx, _numbered);

        // The legend lists the numbered edges, so their names must be placed now.
        Layout.Pictures.ForEach(picture => _ = picture.Value);
        Show(
            Layout.Panels, Layout.BottomPx,
            [
                [.. row.Legend.Select(one => LegendItem.OfArea(one.Label, one.Style)), .. row.Notes.Select(LegendItem.Note)],
                [.. _numbered.Select((name, index) => LegendItem.Note($"{TracedMap.NumberOf(index)} {name}"))],
            ]);
    }

    public override string Description => $"{NumberText.Counted(_row.Panels.Count, "map")} over {AxisText.Span(_row.X)} and "
        + $"{AxisText.Span(_row.Y)}. {string.Join(' ', _row.Panels.Select(Describe).Concat(_row.Notes))}";

    internal MapLayout Layout { get; }

    public override string StyleRules(bool isDark) =>
        TracedMap.StyleRules(_row.Looks, isDark) + (_row.Marks.Count > 0 ? TracedMap.MarkRules : "");

    private static string Describe(MapPanel map)
    {
        var edges = DisplayText.Listed(map.EdgeNames.Select(name => name.Text).Distinct());
        return $"{string.Join(' ', map.HeadingParts)}{(edges.Length == 0 ? "" : $", with edges at {edges}")}.";
    }

    private static MapLayout LayOut(MapRow row, MapSize size, double topPx, List<string> numbered)
    {
        MapPicture PictureOf(MapPanel map, BoxPx box) =>
            new TracedMap(map.Outlines, row.Looks, map.EdgeNames, box, numbered, row.Marks).Picture;
        HeadedMap MapOf(MapPanel map) => new([.. map.HeadingParts], area => PictureOf(map, area.Box))
        {
            // cluster-map.js keeps a shared map until all its versions are switched off.
            Versions = string.Join('|', map.WithTwins.Select(one => one.Version.Name)),
        };
        return new([.. row.Panels.Select(MapOf)], new(row.X) { Title = row.X.Label }, new(row.Y) { Title = row.Y.Label }, size, topPx);
    }
}
