using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>One line of text on a region of some kind. It runs through <c>Middle</c> along the unit vector <c>Direction</c>.</summary>
internal sealed record MapLabel(string Text, PointPx Middle, PointPx Direction, int Kind, bool IsOfEdge, double SizePx)
{
    internal const double UsualPx = 12;

    /// <summary>Half the height of a line.</summary>
    internal double RadiusPx => RadiusOf(SizePx);

    /// <summary>The text lies within <see cref="RadiusPx"/> of this segment.</summary>
    internal (PointPx From, PointPx To) Spine =>
        (Middle.Moved(Direction, (RadiusPx - WidthPx) / 2), Middle.Moved(Direction, (WidthPx - RadiusPx) / 2));

    /// <summary>The middle of the baseline.</summary>
    internal PointPx Baseline => Middle.Moved(Direction.Turned, SizePx / 3);

    internal double WidthPx { get; init; } = DisplayText.WidthPx(Text, IsOfEdge ? SizePx : SizePx * DisplayText.BoldFactor);

    /// <summary>A curve's name is anchored at the end near the curve, because its width is only an estimate.</summary>
    internal Anchor Anchor { get; init; } = Anchor.Middle;

    internal static double RadiusOf(double sizePx) => (sizePx + 1) / 2;

    /// <summary>Lines of text below each other, around <paramref name="middle"/>.</summary>
    internal static MapLabel[] Lines(string[] lines, PointPx middle, PointPx direction, int kind, bool isOfEdge, double sizePx) =>
    [
        .. lines.Select((line, index) =>
        {
            var offPx = RadiusOf(sizePx) * ((2 * index) + 1 - lines.Length);
            return new MapLabel(line, middle.Moved(direction.Turned, offPx), direction, kind, isOfEdge, sizePx);
        }),
    ];

    /// <summary>A text on one line, and then on two and three of similar length.</summary>
    internal static IEnumerable<string[]> Breaks(string text)
    {
        yield return [text];
        if (Halves(text) is [var first, var second])
        {
            yield return [first, second];
            yield return first.Length > second.Length ? [.. Halves(first), second] : [first, .. Halves(second)];
        }
    }

    /// <summary>Draws the label in the ink that suits its kind of region.</summary>
    internal void Draw(ICanvas canvas, RegionLook look)
    {
        var (ofEdge, ofArea) = SizePx == UsualPx ? ("edge-name", "area-name") : (DeckStyles.Plain.Name, DeckStyles.Strong.Name);
        var style = $"{(IsOfEdge ? ofEdge : ofArea)} on-{look.Style}";
        if (Direction.Y == 0)
        {
            canvas.Text(Baseline.Moved(Direction, Anchor == Anchor.End ? WidthPx / 2 : 0), Text, style, Anchor);
        }
        else
        {
            canvas.TextAlong(Baseline, Direction, Text, style);
        }
    }

    private static string[] Halves(string text)
    {
        int OffMiddle(int at) => Math.Abs((2 * at) - text.Length);
        var cut = -1;
        for (var at = 0; at < text.Length; at++)
        {
            if (text[at] == ' ' && (cut < 0 || OffMiddle(at) < OffMiddle(cut)))
            {
                cut = at;
            }
        }

        return cut < 0 ? [text] : [text[..cut], text[(cut + 1)..]];
    }
}

/// <summary>A place to try for a name. The free space there is multiplied by the weight.</summary>
internal sealed record LabelPlace(PointPx At, double Weight);

/// <summary>Finds room for the names on a map, clear of its lines and each other. A name without room is left to the legend.</summary>
internal sealed class MapLabels
{
    private readonly BoxPx _box;

    /// <summary>The frame, the edges and the labels so far.</summary>
    private readonly List<Obstacle> _obstacles = [];

    /// <summary>The obstacle nearest to the last place. It is tried first, because it usually rules out the next place too.</summary>
    private int _nearest;

    internal MapLabels(BoxPx box)
    {
        _box = box;
        Avoid([new(box.X, box.Y), new(box.Right, box.Y), new(box.Right, box.Bottom), new(box.X, box.Bottom), new(box.X, box.Y)]);
    }

    internal List<MapLabel> Placed { get; } = [];

    /// <summary>A grid of places. Their weights let the middle win among places with equal room.</summary>
    internal static IEnumerable<LabelPlace> PlacesIn(BoxPx box, int columns, int rows)
    {
        for (var place = 0; place < columns * rows; place++)
        {
            var (row, column) = Math.DivRem(place, columns);
            var at = new PointPx(box.X + (box.Width * column / columns), box.Y + (box.Height * row / rows));
            yield return new(at, 1 - (0.001 * (Math.Abs((2 * row) - rows) + Math.Abs((2 * column) - columns))));
        }
    }

    internal void Avoid(ReadOnlySpan<PointPx> line)
    {
        for (var at = 1; at < line.Length; at++)
        {
            _obstacles.Add(new(line[at - 1], line[at], RadiusPx: 0));
        }
    }

    internal void Add(MapLabel[]? lines)
    {
        Placed.AddRange(lines ?? []);
        _obstacles.AddRange((lines ?? []).Select(line => new Obstacle(line.Spine.From, line.Spine.To, line.RadiusPx)));
    }

    /// <summary>Whether some lines of text touch nothing, when moved by <paramref name="shift"/>.</summary>
    internal bool IsFree(MapLabel[] lines, PointPx shift = default) => RoomPx(lines, shift, leastPx: 0, mostPx: 0) >= 0;

    /// <summary>Moves lines from the origin to the allowed place with most room; null if they fit nowhere.</summary>
    internal MapLabel[]? Roomiest(MapLabel[] lines, IEnumerable<LabelPlace> places, Func<PointPx, bool> isAllowed)
    {
        var (best, mostPx) = (default(PointPx), 0.0);
        foreach (var (at, weight) in places)
        {
            var roomPx = weight * RoomPx(lines, at, mostPx, _box.Width);
            if (roomPx > mostPx && isAllowed(at))
            {
                (best, mostPx) = (at, roomPx);
            }
        }

        return mostPx > 0 ? Moved(lines, best) : null;
    }

    private static MapLabel[] Moved(MapLabel[] lines, PointPx shift) =>
        Array.ConvertAll(lines, line => line with { Middle = line.Middle.Moved(shift, 1) });

    /// <summary>The free space around some lines of text. To save time, it is exact only between the two limits.</summary>
    private double RoomPx(MapLabel[] lines, PointPx shift, double leastPx, double mostPx)
    {
        var room = lines[0].Kind < 0 ? -1 : mostPx;
        foreach (var line in lines)
        {
            var spine = line.Spine;
            spine = (spine.From.Moved(shift, 1), spine.To.Moved(shift, 1));
            var around = BoxPx.Spanned(spine.From, spine.To, line.RadiusPx);
            for (var (tried, at) = (0, _nearest); tried < _obstacles.Count && room >= leastPx; tried++, at++)
            {
                at = at == _obstacles.Count ? 0 : at;
                var obstacle = _obstacles[at];
                if (!obstacle.Box.Grown(obstacle.RadiusPx + room).Overlaps(around))
                {
                    continue;
                }

                var gapPx = Polyline.Distance(spine, (obstacle.From, obstacle.To)) - obstacle.RadiusPx - line.RadiusPx;
                if (gapPx < room)
                {
                    room = gapPx;
                    _nearest = at;
                }
            }
        }

        return room;
    }

    /// <summary>Everything within a radius of a segment.</summary>
    private sealed record Obstacle(PointPx From, PointPx To, double RadiusPx)
    {
        /// <summary>The box around the segment alone.</summary>
        internal BoxPx Box { get; } = BoxPx.Spanned(From, To, 0);
    }
}
