namespace WalSweep.Analysis.Charts;

/// <summary>A map before it has a place. Its heading breaks only between the parts.</summary>
internal sealed record HeadedMap(IReadOnlyList<string> HeadingParts, Func<BoxPx, List<string>, TracedMap> TraceIn)
{
    /// <inheritdoc cref="Panel.Versions"/>
    internal string? Versions { get; init; }

    internal CellGrid? Texts { get; init; }
}

/// <summary>Maps over the same axes. Those that do not fit side by side go into further rows.</summary>
internal sealed record MapGroup(ChartAxis X, ChartAxis Y, List<HeadedMap> Maps)
{
    /// <summary>Whether a wide picture leaves the title of the horizontal axis to the group below.</summary>
    internal bool SharesTitle { get; init; }
}

/// <summary>The least width of a map, and its height.</summary>
internal sealed record MapSize(double LeastWidthPx, double HeightPx);

internal sealed record PlacedMap(Panel Panel, BoxPx Box, TextBlock Heading, TracedMap Traced);

/// <summary>Groups of traced maps below each other. Their legend ends with the names of the edges that only have a number.</summary>
internal sealed record MapPicture(string Description, List<MapGroup> Groups, MapSize Wide, MapSize Narrow) : IPicture
{
    private const double _gapPx = 23, _headingGapPx = 2, _belowPx = 4, _mostMapPx = 590;

    /// <summary>A heading may reach this far into the gap after its map.</summary>
    private const double _overhangPx = 9;

    /// <summary>The last map reaches this far into the margin, because a phone has little room for the names on a map.</summary>
    private const double _beyondPx = 6;

    /// <summary>The first line of the legend.</summary>
    internal List<LegendItem> Colours { get; init; } = [];

    /// <summary>The second line.</summary>
    internal List<LegendItem> Notes { get; init; } = [];

    public double Draw(ICanvas canvas, Room room)
    {
        List<string> numbered = [];
        var y = room.Y;
        foreach (var (panel, box, heading, traced) in Place(room, numbered))
        {
            y = _belowPx + panel.Draw(canvas, box, () =>
            {
                heading.Draw(canvas, box.X, box.Y - _headingGapPx - heading.HeightPx);
                traced.Draw(canvas);
            });
        }

        var numbers = numbered.Select((name, index) => LegendItem.Note($"{TracedMap.NumberOf(index)} {name}"));
        y = new Legend(Colours).Draw(canvas, room.Below(y));
        return new Legend([.. Notes, .. numbers]).Draw(canvas, room.Below(y));
    }

    /// <summary><paramref name="numbered"/> collects the names that got numbers.</summary>
    internal IEnumerable<PlacedMap> Place(Room room, List<string> numbered)
    {
        var size = room.IsNarrow ? Narrow : Wide;
        var leftPx = Groups.Max(group => new Panel(group.X, group.Y).LeftPx(size.HeightPx));
        var roomPx = room.Width + _beyondPx - leftPx + _gapPx;
        var y = room.Y;
        foreach (var group in Groups)
        {
            var across = group.SharesTitle && !room.IsNarrow ? group.X with { Title = "" } : group.X;
            var panel = new Panel(across, group.Y) { LeastLeftPx = leftPx };
            var columns = ColumnsOf(group, roomPx, size.LeastWidthPx);
            var widthPx = Math.Min(_mostMapPx, Math.Floor(roomPx / columns) - _gapPx);
            foreach (var row in group.Maps.Chunk(columns))
            {
                y += row.Max(map => HeadingOf(map, widthPx).HeightPx) + _headingGapPx;
                foreach (var (column, map) in row.Index())
                {
                    var box = new BoxPx(room.X + leftPx + (column * (widthPx + _gapPx)), y, widthPx, size.HeightPx);
                    var own = panel with { Y = column == 0 ? group.Y : group.Y.Bare(), Versions = map.Versions, Texts = map.Texts };
                    yield return new(own, box, HeadingOf(map, widthPx), map.TraceIn(box, numbered));
                }

                y += size.HeightPx + panel.BelowPx + _belowPx;
            }
        }
    }

    /// <summary>A map needs room for its heading and its axis. Rows have about equal length: three and three, not five and one.</summary>
    private static int ColumnsOf(MapGroup group, double roomPx, double leastPx)
    {
        var headingPx = group.Maps.SelectMany(map => map.HeadingParts).Max(TextStyle.Headline.WidthPx) - _overhangPx;
        var neededPx = Math.Max(leastPx, Math.Max(headingPx, TextStyle.Axis.WidthPx(group.X.Title)));
        var fitting = Math.Max(1, (int)(roomPx / (Math.Ceiling(neededPx) + _gapPx)));
        var rows = (group.Maps.Count + fitting - 1) / fitting;
        return (group.Maps.Count + rows - 1) / rows;
    }

    private static TextBlock HeadingOf(HeadedMap map, double mapPx)
    {
        List<string> lines = [];
        foreach (var part in map.HeadingParts)
        {
            if (lines.Count > 0 && TextStyle.Headline.WidthPx($"{lines[^1]} {part}") <= mapPx + _overhangPx)
            {
                lines[^1] += $" {part}";
            }
            else
            {
                lines.AddRange(TextStyle.Headline.Wrap(part, mapPx + _overhangPx, mostLines: 1).Lines);
            }
        }

        return new(lines, TextStyle.Headline);
    }
}
