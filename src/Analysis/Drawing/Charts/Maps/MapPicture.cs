namespace WalSweep.Analysis.Charts;

/// <summary>What lies between the axes of one panel, after it has got its box.</summary>
internal interface IMapContent
{
    void Draw(ICanvas canvas);
}

/// <summary>What the maps of one picture have named, so that its legend can explain the rest.</summary>
internal sealed record MapKey(double TextPx = MapLabel.UsualPx)
{
    internal HashSet<string> Written { get; } = [];

    /// <summary>The names of the edges that only have a number.</summary>
    internal List<string> Numbered { get; } = [];
}

/// <summary>A map before it has a place. Its heading breaks between the parts if it can.</summary>
internal sealed record HeadedMap(IReadOnlyList<string> HeadingParts, Func<BoxPx, MapKey, IMapContent> ContentIn)
{
    /// <inheritdoc cref="Panel.Versions"/>
    internal string? Versions { get; init; }

    internal CellGrid? Texts { get; init; }
}

/// <summary>Maps over the same axes. Those that do not fit side by side go into further rows.</summary>
internal sealed record MapGroup(ChartAxis X, ChartAxis Y, List<HeadedMap> Maps)
{
    internal string Heading { get; init; } = "";

    /// <summary>Whether a wide picture leaves the title of the horizontal axis to the group below.</summary>
    internal bool SharesTitle { get; init; }
}

/// <summary>The least width of a map, and its height in a room that has none. Without <c>Columns</c>, a row has as many as fit.</summary>
internal sealed record MapSize(double LeastWidthPx, double HeightPx, int? Columns = null);

/// <summary>The one picture of maps: groups of panels below each other, and then their legend.</summary>
internal sealed record MapPicture(string Description, List<MapGroup> Groups, MapSize Wide, MapSize Narrow) : IPicture
{
    /// <summary>The first line of the legend.</summary>
    internal List<LegendItem> Colours { get; init; } = [];

    /// <summary>The second line. It ends with the names of the edges that only have a number.</summary>
    internal List<LegendItem> Notes { get; init; } = [];

    /// <summary>A picture of the deck has large text, except on a phone. Its legend has only what the maps have no room to name.</summary>
    internal bool IsOfDeck { get; init; }

    public double Draw(ICanvas canvas, Room room)
    {
        var (layout, contents, legends) = Fit(room);
        layout.Draw(canvas, contents);
        return legends.Aggregate(layout.BottomPx, (y, legend) => legend.Draw(canvas, room.Below(y)));
    }

    /// <summary>In a room with a height, the legend takes space from the maps. That can leave them room for fewer names.</summary>
    internal (MapLayout Layout, List<IMapContent> Contents, Legend[] Legends) Fit(Room room)
    {
        var isLarge = IsOfDeck && !room.IsNarrow;
        var style = isLarge ? DeckStyles.Plain : TextStyle.Detail;
        double HeightOf(Legend[] legends) => legends.Sum(legend => legend.HeightAt(room.Width));
        var reservedPx = IsOfDeck ? 0 : HeightOf(LegendsOf(new(), style));
        while (true)
        {
            var layout = MapLayout.Of(Groups, room.IsNarrow ? Narrow : Wide, room with { Height = room.Height - reservedPx }, isLarge);
            var key = new MapKey(style.SizePx);
            var contents = layout.Maps.ConvertAll(placed => placed.Map.ContentIn(placed.Box, key));
            var legends = LegendsOf(key, style);
            if (room.Height is null || HeightOf(legends) <= reservedPx)
            {
                return (layout, contents, legends);
            }

            reservedPx = HeightOf(legends);
        }
    }

    private Legend[] LegendsOf(MapKey key, TextStyle style)
    {
        if (IsOfDeck)
        {
            // A legend of colours has all of them, or none.
            bool IsUnnamed(LegendItem item) => !key.Written.Contains(item.Text);
            var colours = Colours.Exists(IsUnnamed) ? Colours : [];
            return [new([.. colours, .. Notes.Where(IsUnnamed)]) { Style = style }];
        }

        var numbers = key.Numbered.Select((name, index) => LegendItem.Note($"{TracedMap.NumberOf(index)} {name}"));
        return [new(Colours), new([.. Notes, .. numbers])];
    }
}
