namespace WalSweep.Analysis.Charts;

/// <summary>A chart, a map or a table, without its title. A <see cref="Figure"/> or a slide gives it room on a canvas.</summary>
internal interface IPicture
{
    /// <summary>For screen readers.</summary>
    string Description { get; }

    /// <summary>A slide makes the picture smaller until it has this width.</summary>
    double LeastWidthPx => 0;

    /// <summary>Draws from the top of the room, and returns where the picture ends. That is below the room if it needs more.</summary>
    double Draw(ICanvas canvas, Room room);
}

/// <summary>The room for a picture. On a slide it has a height to fill. In a figure it has none, and the picture chooses.</summary>
internal readonly record struct Room(double X, double Y, double Width, double? Height = null)
{
    private const double _mostNarrowPx = 450;

    internal double Right => X + Width;

    /// <summary>Whether it is as narrow as a phone.</summary>
    internal bool IsNarrow => Width < _mostNarrowPx;

    internal BoxPx Box(double ownHeightPx) => new(X, Y, Width, Height ?? ownHeightPx);

    /// <summary>What is left below a line.</summary>
    internal Room Below(double y) => this with { Y = y, Height = Y + Height - y };
}

/// <summary>Pictures side by side, above their legend. On a phone they are below each other.</summary>
internal sealed record PictureRow(IReadOnlyList<IPicture> Pictures, Legend Legend) : IPicture
{
    private const double _gapPx = 16, _belowPx = 6;

    public string Description { get; init; } = string.Join("; ", Pictures.Select(picture => picture.Description));

    public double LeastWidthPx => Pictures.Sum(picture => picture.LeastWidthPx);

    public double Draw(ICanvas canvas, Room room)
    {
        var columns = room.IsNarrow ? 1 : Math.Max(1, Pictures.Count);
        var widthPx = (room.Width - ((columns - 1) * _gapPx)) / columns;
        var heightPx = room.Height - Legend.HeightAt(room.Width) - _belowPx;
        var y = room.Y;
        foreach (var row in Pictures.Chunk(columns))
        {
            var topPx = y;
            foreach (var (column, picture) in row.Index())
            {
                var bottomPx = picture.Draw(canvas, new(room.X + (column * (widthPx + _gapPx)), topPx, widthPx, heightPx));
                y = Math.Max(y, bottomPx + _belowPx);
            }
        }

        return Legend.Draw(canvas, room.Below(y));
    }
}
