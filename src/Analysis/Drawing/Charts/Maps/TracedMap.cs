using WalSweep.Analysis.Maps;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Charts;

/// <summary>How one kind of region is painted.</summary>
/// <param name="Style">Its CSS class.</param>
/// <param name="Label">Its name in the legend.</param>
/// <param name="Colour">It is the same on a light and a dark page.</param>
internal sealed record RegionLook(string Style, string Label, string Colour)
{
    /// <summary>Up to this relative luminance, white has the contrast of 4.5 that WCAG 2 asks for.</summary>
    private const double _mostLuminanceForWhite = 0.183;

    /// <summary>What to write in such a region: the first that fits. A name may have several lines.</summary>
    internal IReadOnlyList<string> Names { get; init; } = [];

    /// <summary>Whether a name may read upwards, if the region is too narrow for all of them.</summary>
    internal bool MayTurnName { get; init; }

    /// <summary>White if that has enough contrast, or else black.</summary>
    internal string Ink()
    {
        var rgb = Convert.FromHexString(Colour.AsSpan(1));
        double Linear(int channel) => DeterministicMath.Pow(((rgb[channel] / 255.0) + 0.055) / 1.055, 2.4);
        return Palette.Black(isDark: (0.2126 * Linear(0)) + (0.7152 * Linear(1)) + (0.0722 * Linear(2)) < _mostLuminanceForWhite);
    }
}

/// <summary>A stretch of an edge, and what to write along it.</summary>
internal sealed record EdgeName(string Text, List<PointPx> Points)
{
    /// <summary>Whether an upright edge gets a level name on its left, with an arrow. That fits even if the edge is short.</summary>
    internal bool PrefersArrow { get; init; }

    /// <summary>The style of a line along it; null for none. A line identifies it on all maps, so a picture names it only once.</summary>
    internal string? LineStyle { get; init; }
}

/// <summary>
/// Fits traced regions into a box, and finds places for their names. A name must fit within one region. An edge without room for its name
/// gets a number.
/// </summary>
internal sealed class TracedMap : IMapContent
{
    private const int _placesAcross = 12;

    /// <summary>How far a line may stray from its points.</summary>
    private const double _finestPx = 0.1;

    /// <summary>Where along its edge a name is tried.</summary>
    private static readonly double[] _placesAlong = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8];

    /// <summary>How far from its edge a name is tried, on either side. An edge with a line is thicker.</summary>
    private static readonly double[] _gapsPx = [-1.5, 1.5, -5, 5], _gapsToLinePx = [-3, 3, -7, 7];

    private readonly Outlines _outlines;
    private readonly IReadOnlyList<RegionLook> _looks;
    private readonly BoxPx _box;
    private readonly List<PointPx[]> _marks;
    private readonly List<EdgeName> _lines;
    private readonly MapLabels _labels;
    private readonly MapKey _key;

    /// <summary>Without a <paramref name="key"/> there is no legend, so no edge gets a number.</summary>
    internal TracedMap(
        Outlines outlines, IReadOnlyList<RegionLook> looks, IEnumerable<EdgeName> names, BoxPx box, MapKey? key = null,
        IEnumerable<PointPx[]>? marks = null)
    {
        (_outlines, _looks, _box, _key) = (outlines, looks, box, key ?? new());
        _marks = [.. (marks ?? []).Select(line => Array.ConvertAll(line, InBox))];
        _lines = [.. names.Where(name => name.LineStyle is not null)];
        _labels = new(box);
        foreach (var line in Edges.Concat(_lines.Select(PixelsOf)).Select(edge => edge.ToArray()).Concat(_marks))
        {
            _labels.Avoid(line);
        }

        var unnamed = NameEdges(names);
        if (key is not null)
        {
            unnamed.ForEach(Number);
        }

        NameRegions();
    }

    /// <summary>Counted regions have no borders, because their edges are estimates.</summary>
    internal bool HasBorders { get; init; } = true;

    internal List<MapLabel> Labels => _labels.Placed;

    internal IEnumerable<List<PointPx>> Edges => _outlines.Edges.Select(edge => InBox(edge.Points));

    internal ILookup<int, List<PointPx>> Regions => _outlines.Regions.ToLookup(region => region.Kind, region => InBox(region.Points));

    internal static string Rules() => FormattableString.Invariant($$"""
        .ws .map-area{stroke:{{Palette.MapEdge}};stroke-width:0.6px;stroke-linejoin:round}
        .ws .map-mark-ground{fill:none;stroke:{{Palette.Black(isDark: false)}};stroke-width:3px}
        .ws .map-mark{fill:none;stroke:{{Palette.Black(isDark: true)}};stroke-width:1.8px}
        .ws .edge-name{font-size:{{MapLabel.UsualPx}}px;font-style:italic}
        .ws .area-name{font-size:{{MapLabel.UsualPx}}px;font-weight:600}

        """) + string.Concat(ClusterLooks.OfPoints.Union(ClusterLooks.OfChoices).Select(look => $$"""
        .ws .{{look.Style}}{fill:{{look.Colour}}}
        .ws .on-{{look.Style}}{fill:{{look.Ink()}}}
        .ws .around-{{look.Style}}{stroke:{{look.Colour}};stroke-width:0.6px;stroke-linejoin:round}

        """));

    /// <summary>A white line with black borders, which shows on every region.</summary>
    internal static void DrawMark(ICanvas canvas, params ReadOnlySpan<PointPx> line)
    {
        canvas.Line(line, "map-mark-ground");
        canvas.Line(line, "map-mark");
    }

    public void Draw(ICanvas canvas)
    {
        foreach (var region in Regions)
        {
            // A stroke of the region's own colour hides the seam to its neighbour.
            var style = _looks[region.Key].Style;
            canvas.Region(region, HasBorders ? $"map-area {style}" : $"around-{style} {style}");
        }

        _lines.ForEach(line => canvas.Line([.. PixelsOf(line)], line.LineStyle!));
        _marks.ForEach(line => DrawMark(canvas, line));
        DrawNames(canvas);
    }

    internal void DrawNames(ICanvas canvas) => Labels.ForEach(label => label.Draw(canvas, _looks[label.Kind]));

    internal static string NumberOf(int index) => FormattableString.Invariant($"({index + 1})");

    /// <summary>Groups the stretches that one label serves, longest first: neighbours with the same name.</summary>
    private static List<List<EdgeName>> Joined(IEnumerable<EdgeName> names)
    {
        const double Near = 0.08;
        static bool Continues(EdgeName one, EdgeName other) => one.Text == other.Text
            && one.Points.Exists(point => other.Points.Exists(its => Polyline.Distance(point, its) < Near));
        List<List<EdgeName>> groups = [];
        foreach (var name in names.OrderByDescending(name => Polyline.Length(name.Points)))
        {
            var near = groups.FindAll(group => group.Exists(other => Continues(name, other)));
            var place = near.Count == 0 ? groups.Count : groups.IndexOf(near[0]);
            groups.RemoveAll(near.Contains);
            groups.Insert(place, [.. near.SelectMany(group => group), name]);
        }

        return groups;
    }

    /// <summary>Returns the edges that need a number instead.</summary>
    private List<EdgeName> NameEdges(IEnumerable<EdgeName> names)
    {
        List<EdgeName> unnamed = [];
        foreach (var edge in Joined(names).Where(edge => edge[0].LineStyle is null || !_key.Written.Contains(edge[0].Text)))
        {
            if (edge.Select(name => WithArrow(name) ?? Along(name)).FirstOrDefault(lines => lines is not null) is { } label)
            {
                _labels.Add(label);
                _key.Written.Add(edge[0].Text);
            }
            else if (edge[0].LineStyle is null && edge.Sum(name => Polyline.Length(name.Points)) >= Outlines.ShortestNamedEdge)
            {
                unnamed.Add(edge[0]);
            }
        }

        return unnamed;
    }

    private void Number(EdgeName name)
    {
        var numbered = _key.Numbered;
        var index = numbered.Contains(name.Text) ? numbered.IndexOf(name.Text) : numbered.Count;
        var number = Beside(name, NumberOf(index));
        _labels.Add(number);
        if (number is not null && index == numbered.Count)
        {
            numbered.Add(name.Text);
        }
    }

    private void NameRegions()
    {
        foreach (var kind in _outlines.Regions.Select(region => region.Kind).Distinct().Order())
        {
            var look = _looks[kind];
            PointPx[] directions = look.MayTurnName ? [new(1, 0), new(0, -1)] : [new(1, 0)];
            var tried = directions.SelectMany(direction => look.Names.Select(name => Within(kind, name, direction)));
            if (tried.FirstOrDefault(lines => lines is not null) is { } label)
            {
                _labels.Add(label);
                _key.Written.Add(look.Label);
            }
        }
    }

    private List<PointPx> PixelsOf(EdgeName name) => Polyline.Simplified([.. InBox(name.Points)], _finestPx);

    private List<PointPx> InBox(List<PointPx> points) => points.ConvertAll(InBox);

    private PointPx InBox(PointPx point) => new(_box.X + (point.X * _box.Width), _box.Bottom - (point.Y * _box.Height));

    private int KindAt(PointPx point) => _outlines.KindAt((point.X - _box.X) / _box.Width, (_box.Bottom - point.Y) / _box.Height);

    private MapLabel[] EdgeLabel(string[] lines, PointPx middle, PointPx direction) =>
        MapLabel.Lines(lines, middle, direction, KindAt(middle), isOfEdge: true, _key.TextPx);

    private MapLabel[]? WithArrow(EdgeName name)
    {
        const double MostWidthPx = 3, GapPx = 4;
        var edge = Polyline.BoxAround(InBox(name.Points));
        if (!name.PrefersArrow || edge.Width > MostWidthPx)
        {
            return null;
        }

        var text = $"{name.Text} →";
        var middle = new PointPx(edge.X - GapPx - (DisplayText.WidthPx(text, _key.TextPx) / 2), edge.Middle.Y);
        MapLabel[] label = [EdgeLabel([text], middle, new(1, 0))[0] with { Anchor = Anchor.End }];
        return _labels.IsFree(label) ? label : null;
    }

    /// <summary>Beside its edge. The far side of the text must be free too, or it could be taken for another edge's name.</summary>
    private MapLabel[]? Along(EdgeName name)
    {
        var line = Polyline.Spaced(InBox(name.Points), 2);
        var hasLine = name.LineStyle is not null;
        return MapLabel.Breaks(name.Text).Take(2).Select(lines => Along(line, lines, hasLine))
            .FirstOrDefault(label => label is not null);
    }

    private MapLabel[]? Along(List<PointPx> line, string[] lines, bool hasLine)
    {
        // The text may stick out at each end by a sixth of its width.
        var half = lines.Max(text => DisplayText.WidthPx(text, _key.TextPx)) / 3 / Polyline.Length(line);
        foreach (var place in _placesAlong)
        {
            if (place - half < 0 || place + half > 1)
            {
                continue;
            }

            var (from, to) = (line[(int)((place - half) * (line.Count - 1))], line[(int)((place + half) * (line.Count - 1))]);

            // Text reads from left to right, or else upwards.
            (from, to) = to.X - from.X > 0.05 * (to.Y - from.Y) ? (from, to) : (to, from);
            var (direction, middle) = (from.DirectionTo(to), new PointPx((from.X + to.X) / 2, (from.Y + to.Y) / 2));

            // A thin region needs the room for its own name.
            double ShareBeside(double gapPx) => _outlines.ShareOf(KindAt(middle.Moved(direction.Turned, Math.Sign(gapPx) * _key.TextPx)));
            foreach (var gapPx in hasLine ? [.. _gapsToLinePx.OrderByDescending(ShareBeside)] : _gapsPx)
            {
                var offPx = gapPx + (Math.Sign(gapPx) * MapLabel.RadiusOf(_key.TextPx) * lines.Length);
                MapLabel[] At(double distancePx) => EdgeLabel(lines, middle.Moved(direction.Turned, distancePx), direction);
                var label = At(offPx);
                if (_labels.IsFree(label) && _labels.IsFree(At(offPx + gapPx + (3 * Math.Sign(gapPx)))))
                {
                    return label;
                }
            }
        }

        return null;
    }

    /// <summary>A short upright text next to an edge. If no place is free, it may cross an edge, but never a label or the frame.</summary>
    private MapLabel[]? Beside(EdgeName name, string text)
    {
        var labels = LabelsBeside(Polyline.Spaced(InBox(name.Points), 2), text);
        return labels.FirstOrDefault(label => _labels.IsFree(label)) ?? labels.FirstOrDefault(label =>
            label[0].Kind >= 0 && Labels.TrueForAll(other => Polyline.Distance(label[0].Spine, other.Spine) >= 2 * other.RadiusPx));
    }

    /// <summary>A text at each place around a line that is within the frame, from the best.</summary>
    private IEnumerable<MapLabel[]> LabelsBeside(List<PointPx> line, string text)
    {
        double[] distancesPx = [11, 15];
        double[] places = [.. _placesAlong, 0.05, 0.95];
        PointPx[] ways = [new(0, -0.8), new(0, 0.8), new(1.2, 0), new(-1.2, 0), new(1, -0.8), new(-1, 0.8), new(1, 0.8), new(-1, -0.8)];
        foreach (var distancePx in distancesPx)
        {
            foreach (var place in places)
            {
                foreach (var way in ways)
                {
                    var middle = line[(int)(place * (line.Count - 1))].Moved(way, distancePx);
                    if (_box.Contains(new(middle.X - 9, middle.Y - 7, 18, 14), 0))
                    {
                        yield return EdgeLabel([text], middle, new(1, 0));
                    }
                }
            }
        }
    }

    /// <summary>Where it has most room. Places are spread over each region's bounding box, so that thin bands get some too.</summary>
    private MapLabel[]? Within(int kind, string name, PointPx direction)
    {
        var lines = MapLabel.Lines(name.Split('\n'), default, direction, kind, isOfEdge: false, _key.TextPx);
        List<LabelPlace> places = [];
        foreach (var region in _outlines.Regions.Where(region => region.Kind == kind))
        {
            var box = Polyline.BoxAround(InBox(region.Points));
            if (Array.TrueForAll(lines, line => (direction.Y == 0 ? box.Width : box.Height) > line.WidthPx))
            {
                places.AddRange(MapLabels.PlacesIn(box, _placesAcross, _placesAcross));
            }
        }

        return _labels.Roomiest(lines, places, middle => KindAt(middle) == kind);
    }
}
