namespace WalSweep.Analysis.Charts;

internal sealed record PlacedMap(HeadedMap Map, Panel Panel, BoxPx Box, TextBlock Heading)
{
    /// <summary>Only the first map of a group has it.</summary>
    internal (TextBlock Text, double TopPx)? GroupHeading { get; init; }
}

/// <summary>Gives each map of a <see cref="MapPicture"/> its box, its axes and its heading.</summary>
internal sealed class MapLayout
{
    private const double _headingGapPx = 2, _belowPx = 4, _aboveGroupPx = 10, _mostMapPx = 590, _leastHeightPx = 40;

    /// <summary>A heading may reach this far into the gap after its map.</summary>
    private const double _overhangPx = 9;

    /// <summary>Large labels at the ends of an axis need a wider gap.</summary>
    private const double _usualGapPx = 23, _largeGapPx = 28;

    /// <summary>The last map reaches this far into the margin, because a phone has little room for the names on a map.</summary>
    private const double _beyondPx = 6;

    private const int _mostLinesOfPart = 3;

    private readonly Room _room;
    private readonly MapSize _size;
    private readonly bool _isLarge;
    private readonly double _leftPx;
    private int _rowCount;

    private MapLayout(List<MapGroup> groups, MapSize size, Room room, bool isLarge)
    {
        (_room, _size, _isLarge, BottomPx) = (room, size, isLarge, room.Y);
        _leftPx = groups.Max(group => PanelOf(group.X, group.Y).LeftPx(size.HeightPx));
        groups.ForEach(Add);
    }

    internal List<PlacedMap> Maps { get; } = [];

    internal double BottomPx { get; private set; }

    private double GapPx => _isLarge ? _largeGapPx : _usualGapPx;

    /// <summary>The width for the maps of a row, with a gap after each.</summary>
    private double RowPx => _room.Width + (_isLarge ? 0 : _beyondPx) - _leftPx + GapPx;

    private TextStyle HeadingStyle => _isLarge ? DeckStyles.Strong : TextStyle.Headline;

    /// <summary>In a room with a height, the maps grow or shrink until they fill it.</summary>
    internal static MapLayout Of(List<MapGroup> groups, MapSize size, Room room, bool isLarge)
    {
        var layout = new MapLayout(groups, size, room, isLarge);
        if (room.Height is not { } roomPx)
        {
            return layout;
        }

        var sparePx = room.Y + roomPx - layout.BottomPx;
        var heightPx = Math.Max(_leastHeightPx, Math.Floor(size.HeightPx + (sparePx / layout._rowCount)));
        return new(groups, size with { HeightPx = heightPx }, room, isLarge);
    }

    internal void Draw(ICanvas canvas, List<IMapContent> contents)
    {
        foreach (var (placed, content) in Maps.Zip(contents))
        {
            if (placed.GroupHeading is var (text, topPx))
            {
                text.Draw(canvas, _room.X, topPx);
            }

            var (_, panel, box, heading) = placed;
            panel.Draw(canvas, box, () =>
            {
                heading.Draw(canvas, box.X, box.Y - _headingGapPx - heading.HeightPx);
                content.Draw(canvas);
            });
        }
    }

    private Panel PanelOf(ChartAxis x, ChartAxis y) => new(x, y) { IsLarge = _isLarge, HasNeighbours = true, LeastLeftPx = _leftPx };

    private void Add(MapGroup group)
    {
        var groupHeading = HeadingStyle.In(Theme.Muted).Wrap(group.Heading, _room.Width, mostLines: 2);
        var topPx = BottomPx + (group.Heading.Length > 0 && Maps.Count > 0 ? _aboveGroupPx : 0);
        BottomPx = topPx + groupHeading.HeightPx;

        var columns = _size.Columns ?? ColumnsOf(group);
        var widthPx = Math.Floor(RowPx / columns) - GapPx;
        widthPx = _size.Columns is null ? Math.Min(_mostMapPx, widthPx) : widthPx;
        var rows = group.Maps.Chunk(columns).ToList();

        // A title that is longer than its side of a map would run into the next one, so only the middle map has it.
        var axes = PanelOf(group.X, group.Y);
        var fitsAcross = axes.TitleStyle.WidthPx(group.X.Title) <= widthPx + GapPx;
        var fitsUp = axes.TitleStyle.WidthPx(group.Y.Title) <= _size.HeightPx + axes.BelowPx;
        foreach (var (index, row) in rows.Index())
        {
            var rowHasTitle = _room.IsNarrow || (index == rows.Count - 1 && !group.SharesTitle);
            var up = fitsUp || index == rows.Count / 2 ? group.Y : group.Y with { Title = "" };
            BottomPx += row.Max(map => HeadingOf(map, widthPx).HeightPx) + _headingGapPx;
            foreach (var (column, map) in row.Index())
            {
                var hasTitle = rowHasTitle && (fitsAcross || column == row.Length / 2);
                var panel = PanelOf(hasTitle ? group.X : group.X with { Title = "" }, column == 0 ? up : up.Bare());
                var box = new BoxPx(_room.X + _leftPx + (column * (widthPx + GapPx)), BottomPx, widthPx, _size.HeightPx);
                Maps.Add(new(map, panel with { Versions = map.Versions, Texts = map.Texts }, box, HeadingOf(map, widthPx))
                {
                    GroupHeading = map == group.Maps[0] ? (groupHeading, topPx) : null,
                });
            }

            BottomPx += _size.HeightPx + Maps[^row.Length..].Max(placed => placed.Panel.BelowPx) + _belowPx;
            _rowCount++;
        }
    }

    /// <summary>A map needs room for its heading and its axis. Rows have about equal length: three and three, not five and one.</summary>
    private int ColumnsOf(MapGroup group)
    {
        var headingPx = group.Maps.SelectMany(map => map.HeadingParts).Max(HeadingStyle.WidthPx) - _overhangPx;
        var neededPx = Math.Max(_size.LeastWidthPx, Math.Max(headingPx, TextStyle.Axis.WidthPx(group.X.Title)));
        var fitting = Math.Max(1, (int)(RowPx / (Math.Ceiling(neededPx) + GapPx)));
        var rows = (group.Maps.Count + fitting - 1) / fitting;
        return (group.Maps.Count + rows - 1) / rows;
    }

    private TextBlock HeadingOf(HeadedMap map, double mapPx)
    {
        List<string> lines = [];
        foreach (var part in map.HeadingParts)
        {
            if (lines.Count > 0 && HeadingStyle.WidthPx($"{lines[^1]} {part}") <= mapPx + _overhangPx)
            {
                lines[^1] += $" {part}";
            }
            else
            {
                lines.AddRange(HeadingStyle.Wrap(part, mapPx + _overhangPx, _mostLinesOfPart).Lines);
            }
        }

        return new(lines, HeadingStyle);
    }
}
