using WalSweep.Analysis.Text;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Charts;

/// <summary>How one kind of region is painted.</summary>
/// <param name="Style">Its CSS class.</param>
/// <param name="Label">Its name in the legend.</param>
/// <param name="Light">Its colour on a light page.</param>
/// <param name="Dark">Its colour on a dark page.</param>
internal sealed record RegionLook(string Style, string Label, string Light, string Dark)
{
    /// <summary>What to write in such a region: the first that fits.</summary>
    internal IReadOnlyList<string> Names { get; init; } = [];

    internal string Fill(bool isDark) => isDark ? Dark : Light;

    /// <summary>Black or white, whichever has more contrast by the relative luminance of WCAG 2.</summary>
    internal string Ink(bool isDark)
    {
        var rgb = Convert.FromHexString(Fill(isDark).AsSpan(1));
        double Linear(int channel) => DeterministicMath.Pow(((rgb[channel] / 255.0) + 0.055) / 1.055, 2.4);
        return Palette.Black(isDark: (0.2126 * Linear(0)) + (0.7152 * Linear(1)) + (0.0722 * Linear(2)) < 0.179);
    }
}

/// <summary>A stretch of an edge, and what to write along it.</summary>
internal sealed record EdgeName(string Text, List<PointPx> Points);

/// <summary>One line of text on a region of some kind. It runs through <c>Middle</c> along the unit vector <c>Direction</c>.</summary>
internal sealed record MapLabel(string Text, PointPx Middle, PointPx Direction, int Kind, bool IsOfEdge)
{
    internal const double SizePx = 12;

    /// <summary>Half the height of a line.</summary>
    internal const double RadiusPx = 6.5;

    /// <summary>The text lies within <see cref="RadiusPx"/> of this segment.</summary>
    internal (PointPx From, PointPx To) Spine =>
        (Middle.Moved(Direction, (RadiusPx - WidthPx) / 2), Middle.Moved(Direction, (WidthPx - RadiusPx) / 2));

    internal double WidthPx { get; } = DisplayText.WidthPx(Text, IsOfEdge ? SizePx : SizePx * DisplayText.BoldFactor);
}

/// <summary>Regions in a box, with names for edges and regions. A name is left out unless it fits within one region.</summary>
internal sealed class MapPicture
{
    private const int _placesAcross = 12;

    /// <summary>Where along its edge a name is tried.</summary>
    private static readonly double[] _placesAlong = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8];

    private readonly Outlines _outlines;
    private readonly IReadOnlyList<RegionLook> _looks;
    private readonly BoxPx _box;

    /// <summary>The frame, the edges and the labels so far.</summary>
    private readonly List<(PointPx From, PointPx To, double RadiusPx)> _obstacles = [];

    internal MapPicture(Outlines outlines, IReadOnlyList<RegionLook> looks, IEnumerable<EdgeName> names, BoxPx box)
    {
        (_outlines, _looks, _box) = (outlines, looks, box);
        foreach (var line in Edges.Append(InBox([new(0, 0), new(1, 0), new(1, 1), new(0, 1), new(0, 0)])))
        {
            _obstacles.AddRange(line.Zip(line.Skip(1), (from, to) => (from, to, 0.0)));
        }

        foreach (var same in names.OrderByDescending(name => Polyline.Length(name.Points)).GroupBy(name => name.Text))
        {
            Add(same.Select(Along).FirstOrDefault(lines => lines is not null));
        }

        foreach (var kind in outlines.Regions.Select(region => region.Kind).Distinct().Order())
        {
            Add(looks[kind].Names.Select(name => Within(kind, name)).FirstOrDefault(lines => lines is not null));
        }
    }

    internal List<MapLabel> Labels { get; } = [];

    internal IEnumerable<List<PointPx>> Edges => _outlines.Edges.Select(edge => InBox(edge.Points));

    internal ILookup<int, List<PointPx>> Regions => _outlines.Regions.ToLookup(region => region.Kind, region => InBox(region.Points));

    internal static string StyleRules(IEnumerable<RegionLook> looks, bool isDark) => FormattableString.Invariant($$"""
        .ws .map-area{stroke:{{Palette.MapEdge}};stroke-width:0.6px;stroke-linejoin:round}
        .ws .edge-name{font-size:{{MapLabel.SizePx}}px;font-style:italic}
        .ws .area-name{font-size:{{MapLabel.SizePx}}px;font-weight:600}

        """) + string.Concat(looks.Select(look =>
        $".ws .{look.Style}{{fill:{look.Fill(isDark)}}}\n.ws .on-{look.Style}{{fill:{look.Ink(isDark)}}}\n"));

    internal void Draw(ICanvas canvas)
    {
        foreach (var region in Regions)
        {
            canvas.Region(region, $"map-area {_looks[region.Key].Style}");
        }

        foreach (var (text, middle, direction, kind, isOfEdge) in Labels)
        {
            var baseline = middle.Moved(direction.Turned, MapLabel.SizePx / 3);
            canvas.TextAlong(baseline, direction, text, $"{(isOfEdge ? "edge-name" : "area-name")} on-{_looks[kind].Style}");
        }
    }

    /// <summary>A text on one line, and then on two.</summary>
    private static string[][] Breaks(string text) => MapCurves.Halves(text) is [_, _] halves ? [[text], halves] : [[text]];

    private List<PointPx> InBox(List<PointPx> points) => points.ConvertAll(InBox);

    private PointPx InBox(PointPx point) => new(_box.X + (point.X * _box.Width), _box.Bottom - (point.Y * _box.Height));

    private int KindAt(PointPx point) => _outlines.KindAt((point.X - _box.X) / _box.Width, (_box.Bottom - point.Y) / _box.Height);

    private void Add(MapLabel[]? lines)
    {
        Labels.AddRange(lines ?? []);
        _obstacles.AddRange((lines ?? []).Select(line => (line.Spine.From, line.Spine.To, MapLabel.RadiusPx)));
    }

    private MapLabel[] EdgeLabel(string[] lines, PointPx middle, PointPx direction) =>
    [
        .. lines.Select((line, index) => new MapLabel(
            line, middle.Moved(direction.Turned, MapLabel.RadiusPx * ((2 * index) + 1 - lines.Length)), direction, KindAt(middle),
            IsOfEdge: true)),
    ];

    /// <summary>The free space around some lines of text; negative if they touch anything.</summary>
    private double RoomPx(MapLabel[] lines)
    {
        var room = lines[0].Kind < 0 ? -1 : double.PositiveInfinity;
        foreach (var line in lines)
        {
            var spine = line.Spine;
            for (var at = 0; at < _obstacles.Count && room >= 0; at++)
            {
                var (from, to, radiusPx) = _obstacles[at];
                room = Math.Min(room, Polyline.Distance(spine, (from, to)) - radiusPx - MapLabel.RadiusPx);
            }
        }

        return room;
    }

    /// <summary>Beside its edge. The far side of the text must be free too, or it could be taken for another edge's name.</summary>
    private MapLabel[]? Along(EdgeName name)
    {
        List<PointPx> line = [.. Polyline.Spaced(InBox(name.Points), 2)];
        var lengthPx = Polyline.Length(line);
        foreach (var (lines, place) in Breaks(name.Text).SelectMany(lines => _placesAlong.Select(place => (lines, place))))
        {
            // The text may stick out at each end by a sixth of its width.
            var half = lines.Max(text => DisplayText.WidthPx(text, MapLabel.SizePx)) / 3 / lengthPx;
            if (place - half < 0 || place + half > 1)
            {
                continue;
            }

            var (from, to) = (line[(int)((place - half) * (line.Count - 1))], line[(int)((place + half) * (line.Count - 1))]);

            // Text reads from left to right, or else upwards.
            (from, to) = to.X - from.X > 0.05 * (to.Y - from.Y) ? (from, to) : (to, from);
            var (direction, middle) = (from.DirectionTo(to), new PointPx((from.X + to.X) / 2, (from.Y + to.Y) / 2));
            foreach (var gapPx in (double[])[-1.5, 1.5, -5, 5])
            {
                var offPx = gapPx + (Math.Sign(gapPx) * MapLabel.RadiusPx * lines.Length);
                MapLabel[] At(double distancePx) => EdgeLabel(lines, middle.Moved(direction.Turned, distancePx), direction);
                if (RoomPx(At(offPx)) >= 0 && RoomPx(At(offPx + gapPx + (3 * Math.Sign(gapPx)))) >= 0)
                {
                    return At(offPx);
                }
            }
        }

        return null;
    }

    /// <summary>Where it has most room. Places are spread over each region's bounding box, so that thin bands get some too.</summary>
    private MapLabel[]? Within(int kind, string name)
    {
        var (best, mostPx) = (default(MapLabel[]), 0.0);
        foreach (var points in Regions[kind])
        {
            var (left, top) = (points.Min(point => point.X), points.Min(point => point.Y));
            var (width, height) = (points.Max(point => point.X) - left, points.Max(point => point.Y) - top);
            var label = new MapLabel(name, default, new(1, 0), kind, IsOfEdge: false);
            for (var place = 0; place < _placesAcross * _placesAcross && width > label.WidthPx; place++)
            {
                var (row, column) = Math.DivRem(place, _placesAcross);
                MapLabel[] lines =
                    [label with { Middle = new(left + (width * column / _placesAcross), top + (height * row / _placesAcross)) }];

                // Among places with equal room, the middle wins.
                var roomPx = RoomPx(lines) * (1 - (0.001 * (Math.Abs((2 * row) - _placesAcross) + Math.Abs((2 * column) - _placesAcross))));
                if (roomPx > mostPx && KindAt(lines[0].Middle) == kind)
                {
                    (best, mostPx) = (lines, roomPx);
                }
            }
        }

        return best;
    }
}
