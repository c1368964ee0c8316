using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>A point in the figure's own pixels, y downwards.</summary>
internal readonly record struct PointPx(double X, double Y)
{
    /// <summary>As a direction: a quarter turn from the x axis towards the y axis.</summary>
    internal PointPx Turned => new(-Y, X);

    internal PointPx Moved(PointPx direction, double distance) => new(X + (distance * direction.X), Y + (distance * direction.Y));

    /// <summary>A unit vector.</summary>
    internal PointPx DirectionTo(PointPx other) =>
        default(PointPx).Moved(new(other.X - X, other.Y - Y), 1 / Polyline.Distance(this, other));
}

/// <summary>A rectangle in the figure's own pixels, from its top left corner.</summary>
internal readonly record struct BoxPx(double X, double Y, double Width, double Height)
{
    public double Right => X + Width;

    public double Bottom => Y + Height;

    internal PointPx Middle => new(X + (Width / 2), Y + (Height / 2));

    internal List<PointPx> Corners => [new(X, Y), new(Right, Y), new(Right, Bottom), new(X, Bottom)];

    /// <summary>Whether the two overlap. Boxes that only touch do not.</summary>
    public bool Overlaps(BoxPx other) => X < other.Right && other.X < Right && Y < other.Bottom && other.Y < Bottom;

    /// <summary>Whether another box lies inside this one, at least <paramref name="apartPx"/> from its sides.</summary>
    internal bool Contains(BoxPx other, double apartPx) =>
        other.X >= X + apartPx && other.Right <= Right - apartPx && other.Y >= Y + apartPx && other.Bottom <= Bottom - apartPx;

    /// <summary>Expands the box on each side; a negative amount shrinks it.</summary>
    internal BoxPx Grown(double byPx) => new(X - byPx, Y - byPx, Width + (2 * byPx), Height + (2 * byPx));

    internal static BoxPx Around(PointPx middle, double sidePx) => new(middle.X - (sidePx / 2), middle.Y - (sidePx / 2), sidePx, sidePx);

    /// <summary>The box that a horizontal or vertical line covers.</summary>
    internal static BoxPx Spanned(PointPx from, PointPx to, double halfWidthPx) =>
        new BoxPx(Math.Min(from.X, to.X), Math.Min(from.Y, to.Y), Math.Abs(from.X - to.X), Math.Abs(from.Y - to.Y)).Grown(halfWidthPx);
}
