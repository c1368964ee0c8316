using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>A dot on a curve, whose label may be empty. A good one is what the title advises.</summary>
internal sealed record CurveDot(double X, double Y, string Label, bool IsGood = false)
{
    internal string Style { get; init; } = IsGood ? DeckStyles.Good : DeckStyles.Dot;

    internal TextStyle LabelStyle { get; init; } = IsGood ? DeckStyles.GoodText : DeckStyles.Plain;
}

/// <summary>A level or upright line at a value of its axis, to compare the curves with.</summary>
internal sealed record Guide(double At, string Style, string Label = "", bool IsUpright = false)
{
    internal TextStyle LabelStyle { get; init; } = TextStyle.Label;

    /// <summary>Whether the label is near the right or upper end.</summary>
    internal bool IsLabelledAtEnd { get; init; }

    /// <summary>Whether a level line's label prefers the room above it.</summary>
    internal bool IsLabelledAbove { get; init; }

    /// <summary>With this, an upright guide is a strip that reaches to here.</summary>
    internal double? To { get; init; }
}

/// <summary>The area below a line, which hides those drawn before it. Its label may be empty, and has the area's colour.</summary>
internal sealed record CurveArea(List<ChartPoint> Top, string Style, string Label, ChartPoint LabelNear);

/// <summary>Curves over two axes, with guides and dots. Each label goes to the nearest free place, or else below the figure.</summary>
internal sealed record CurvePicture(Panel Panel, IReadOnlyList<Series> Curves) : IPicture
{
    private const double _largeDotPx = 6, _dotPx = 3.6;
    private const int _cornersOfDot = 16;

    /// <summary>A wider label would find no room beside a slope.</summary>
    private const double _mostLabelShare = 0.6;

    /// <summary>A curve this far from the others is clearly separate. Nearer than the least, its name would be ambiguous.</summary>
    private const double _farPx = 24, _leastApartPx = 5;

    /// <summary>The distance between the places that are tried for a curve's name, and how far it may be from them.</summary>
    private const double _stepPx = 6, _reachPx = 12;

    /// <summary>Labels keep this far from an axis or a frame.</summary>
    private const double _insetPx = 3;

    internal IReadOnlyList<CurveArea> Areas { get; init; } = [];

    internal IReadOnlyList<CurveDot> Dots { get; init; } = [];

    internal IReadOnlyList<Guide> Guides { get; init; } = [];

    /// <summary>Whether a curve that has room gets its label.</summary>
    internal bool NamesCurves { get; init; }

    public string Description => $"{Panel.Y.Title} over {AxisText.Span(Panel.X.Axis)}. "
        + $"{string.Join("; ", Dots.Select(dot => dot.Label).Concat(Guides.Select(guide => guide.Label)))}.";

    public double LeastWidthPx => 320;

    private double DotPx => Panel.IsLarge ? _largeDotPx : _dotPx;

    public double Draw(ICanvas canvas, Room room)
    {
        var area = Panel.AreaIn(room, ownHeightPx: 228);
        List<TextBlock> unplaced = [];
        var bottomPx = Panel.Draw(canvas, area.Box, () => DrawContent(canvas, area, unplaced));
        return room.Height is null ? unplaced.Aggregate(bottomPx, (y, label) => label.Draw(canvas, area.Box.X, y)) : bottomPx;
    }

    private static BoxPx BoxOf(Guide guide, PlotArea area)
    {
        double XOf(double value) => Math.Clamp(area.XOf(value), area.Box.X, area.Box.Right);
        return guide.IsUpright
            ? area.Box with { X = XOf(guide.At), Width = XOf(guide.To ?? guide.At) - XOf(guide.At) }
            : area.Box with { Y = area.YOf(guide.At), Height = 0 };
    }

    private void DrawContent(ICanvas canvas, PlotArea area, List<TextBlock> unplaced)
    {
        var inner = area.Box.Grown(-_insetPx);
        var labels = new LabelRoom(Panel.IsLarge ? inner with { Y = area.Box.Y, Height = area.Box.Height } : inner, stepPx: 4);
        foreach (var filled in Areas)
        {
            var top = filled.Top.ConvertAll(point => area.PointOf(point.X, point.Y));
            canvas.Area([.. top, new(top[^1].X, area.Box.Bottom), new(top[0].X, area.Box.Bottom)], filled.Style);
            Polyline.Spaced(top, _stepPx).ForEach(point => labels.Avoid(new BoxPx(point.X, point.Y, 0, area.Box.Bottom - point.Y)));
        }

        foreach (var guide in Guides)
        {
            var box = BoxOf(guide, area);
            labels.Avoid(box.Corners);
            labels.Avoid(box with { Width = 0 });
            if (guide.To is null)
            {
                canvas.Line([new(box.X, box.Y), new(box.Right, box.Bottom)], guide.Style);
            }
            else
            {
                canvas.Rectangle(box, guide.Style);
            }
        }

        List<List<PointPx>> lines = [.. Curves.Select(curve => curve.Draw(canvas, area))];
        lines.FindAll(line => line.Count > 0).ForEach(labels.Avoid);
        foreach (var dot in Dots)
        {
            canvas.Region([Circle(area.PointOf(dot.X, dot.Y))], dot.Style);
            labels.Avoid(BoxPx.Around(area.PointOf(dot.X, dot.Y), 2 * DotPx));
        }

        LabelMarks(canvas, area, labels, unplaced);
        if (NamesCurves)
        {
            NameCurves(canvas, lines.ConvertAll(line => line.Count > 0 ? Polyline.Spaced(line, _stepPx) : line), labels);
        }
    }

    private void LabelMarks(ICanvas canvas, PlotArea area, LabelRoom labels, List<TextBlock> unplaced)
    {
        // The tests of a place are tried in turn.
        void Label(PointPx near, string text, TextStyle style, params Func<BoxPx, bool>[] tests)
        {
            var lines = style.Wrap(text, _mostLabelShare * area.Box.Width, mostLines: 3);
            var places = tests.Append(_ => true).Select(test => labels.TakeNear(near, lines, reachPx: area.Box.Width, test));
            if (text.Length == 0 || places.FirstOrDefault(place => place is not null) is not { } found)
            {
                unplaced.Add(style.Wrap(text, area.Box.Width));
                return;
            }

            // Its width is only an estimate, so a label beside its point is anchored at that end.
            var (x, anchor) = found switch
            {
                _ when found.X >= near.X => (found.X, Anchor.Start),
                _ when found.Right <= near.X => (found.Right, Anchor.End),
                _ => (found.Middle.X, Anchor.Middle),
            };
            lines.Draw(canvas, x, found.Y, anchor);
        }

        // A dot's label must be the nearest, because nothing else ties it to its dot.
        foreach (var dot in Dots.OrderBy(dot => !dot.IsGood))
        {
            Label(area.PointOf(dot.X, dot.Y), dot.Label, dot.LabelStyle);
        }

        foreach (var guide in Guides)
        {
            var box = BoxOf(guide, area);
            var near = guide.IsLabelledAtEnd ? new PointPx(box.Right, box.Y) : new(box.X, box.Bottom);
            var beside = box.Grown(guide.LabelStyle.SizePx);
            bool IsOnItsSide(BoxPx place) => guide.IsLabelledAbove ? place.Y < box.Y : place.Y > box.Y;
            Label(near, guide.Label, guide.LabelStyle, place => IsOnItsSide(place) && beside.Overlaps(place), beside.Overlaps);
        }

        foreach (var filled in Areas.Where(one => one.Label.Length > 0))
        {
            Label(area.PointOf(filled.LabelNear.X, filled.LabelNear.Y), filled.Label, DeckStyles.Strong.In(filled.Style));
        }
    }

    /// <summary>Each name goes where its curve is farthest from the others, and then as far to the right as it can.</summary>
    private void NameCurves(ICanvas canvas, List<List<PointPx>> lines, LabelRoom labels)
    {
        static double ApartPx(PointPx at, List<PointPx> points) =>
            points.Select(point => Polyline.Distance(point, at)).DefaultIfEmpty(double.PositiveInfinity).Min();
        foreach (var (curve, line) in Curves.Zip(lines))
        {
            var name = new TextBlock([curve.Label], TextStyle.Label.In(VersionTheme.FillOf(curve.Style)));
            List<PointPx> others = [.. lines.Where(other => other != line).SelectMany(other => other)];
            bool IsOwn(BoxPx place) => ApartPx(place.Middle, line) < ApartPx(place.Middle, others);
            var places = from point in line
                         let apartPx = Math.Min(_farPx, ApartPx(point, others))
                         where apartPx > _leastApartPx
                         orderby apartPx descending, point.X descending
                         select labels.TakeNear(point, name, _reachPx, IsOwn);
            if (places.FirstOrDefault(place => place is not null) is { } found)
            {
                canvas.BeginGroup("version", curve.Version?.Name);
                name.Draw(canvas, found.Middle, Anchor.Middle);
                canvas.EndGroup();
            }
        }
    }

    /// <summary>It turns a vector step by step, because sines differ in their last bit between machines.</summary>
    private List<PointPx> Circle(PointPx middle)
    {
        const double Cosine = 0.9238795325112867, Sine = 0.3826834323650898;
        List<PointPx> corners = [];
        for (var way = new PointPx(1, 0); corners.Count < _cornersOfDot; way = default(PointPx).Moved(way, Cosine).Moved(way.Turned, Sine))
        {
            corners.Add(middle.Moved(way, DotPx));
        }

        return corners;
    }
}
