using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Studies;

/// <summary>Finds room for the labels in one panel of the report's map. Name its edges first, because they have fewer places.</summary>
internal sealed class PanelLabels
{
    /// <summary>An edge's label stays this close to it, and this far from any other edge.</summary>
    private const double _reachPx = 9, _besidePx = 4, _apartPx = 6;

    private const double _stepPx = 3;

    /// <summary>A label may cover a few cells of other regions, because the cells at an edge are noisy.</summary>
    private const double _leastOwnShare = 0.98;

    /// <summary>A label runs along an edge that is nearly this straight, and at least this share as long as the label.</summary>
    private const double _straightPx = 2, _leastLengthShare = 0.6;

    /// <summary>Where along an edge its label is tried.</summary>
    private static readonly double[] _along = [0.5, 0.6, 0.4, 0.7, 0.3, 0.85, 0.15];

    private readonly PlacedPanel _placed;
    private readonly List<RegionEdge> _lines;
    private readonly LabelRoom _room;
    private readonly List<Action<ICanvas>> _labels = [];

    /// <summary>A region's name keeps its distance from an edge's label on the same ground, which would read as its caption.</summary>
    private readonly List<(OutcomeRegion Ground, BoxPx Box)> _edgeLabels = [];

    /// <summary><paramref name="lines"/> are all that the panel draws, in pixels.</summary>
    internal PanelLabels(PlacedPanel placed, List<RegionEdge> lines)
    {
        (_placed, _lines, _room) = (placed, lines, new(placed.Area.Box, _stepPx));
        lines.ForEach(line => _room.Avoid(line.Points));
    }

    internal void Draw(ICanvas canvas) => _labels.ForEach(draw => draw(canvas));

    /// <summary>Puts the label parallel to a straight edge, on the side of the larger region. False if it has no room.</summary>
    internal bool TryNameAlong(RegionEdge edge, TextStyle style)
    {
        if (Polyline.Simplified([.. edge.Points], _straightPx).Count > 2)
        {
            return false;
        }

        var (start, end) = (edge.Points.MinBy(at => (at.X, -at.Y)), edge.Points.MaxBy(at => (at.X, -at.Y)));
        var (direction, lengthPx) = (start.DirectionTo(end), Polyline.Distance(start, end));
        PointPx MiddleOf(double share, double side, double heightPx) =>
            start.Moved(direction, share * lengthPx).Moved(direction.Turned, side * ((heightPx / 2) + _besidePx));
        double[] sides = [1, -1];
        var tries = from side in sides
                    orderby GroundAt(MiddleOf(0.5, side, style.LinePx)) is { } ground ? CellsOf(ground).Count : 0 descending
                    from lines in BreaksOf(edge.Label).Take(2)
                    let text = new TextBlock(lines, style)
                    where lengthPx >= _leastLengthShare * text.WidthPx
                    from clearPx in (double[])[0, _reachPx]
                    from share in _along
                    select (Text: text, Middle: MiddleOf(share, side, text.HeightPx + clearPx));
        var taken = OtherLines(edge).Concat(_edgeLabels.Select(label => label.Box)).ToList();
        return tries.Any(one => TryTurned(one.Text, one.Middle, direction, taken));
    }

    /// <summary>Puts a level label next to an edge. False if it has no room.</summary>
    internal bool TryNameBeside(RegionEdge edge, TextStyle style)
    {
        var (line, others) = (Polyline.Spaced(edge.Points, 2), OtherLines(edge).ToList());
        OutcomeRegion[] grounds = [OutcomeRegion.Rebuilds, OutcomeRegion.CatchesUp, OutcomeRegion.NeverRecovers];
        var tries = from share in _along
                    from ground in grounds.Intersect(_placed.Panel.Regions)
                    from lines in BreaksOf(edge.Label)
                    select (Lines: lines, Ground: ground, Near: line[(int)(share * (line.Count - 1))]);
        foreach (var (lines, ground, near) in tries)
        {
            var text = new TextBlock(lines, style.In(RegionLooks.InkOn(ground)));
            if (_room.TakeNear(near, text, _reachPx, box => Covers(ground, box) && !others.Exists(box.Overlaps)) is { } place)
            {
                TakeForEdge(ground, place);
                _labels.Add(canvas => text.Draw(canvas, place.Middle, Anchor.Middle));
                return true;
            }
        }

        return false;
    }

    /// <summary>The name goes as near the region's centre of gravity as it fits. False if it has no room.</summary>
    internal bool TryName(OutcomeRegion region, TextStyle style)
    {
        var cells = CellsOf(region);
        var centre = new PointPx(cells.Average(cell => cell.Middle.X), cells.Average(cell => cell.Middle.Y) - (style.LinePx / 2));
        var captions = _edgeLabels.Where(label => label.Ground == region).Select(label => label.Box.Grown(style.LinePx / 2)).ToList();
        bool IsAllowed(BoxPx box) => Covers(region, box) && !captions.Exists(box.Overlaps);
        foreach (var lines in MapLabel.Breaks(OutcomeRegions.NameOf(region)).Take(2))
        {
            var name = new TextBlock(lines, style.In(RegionLooks.InkOn(region)));
            var mayFit = cells.Sum(cell => cell.Width * cell.Height) >= _leastOwnShare * name.WidthPx * name.HeightPx;
            if (mayFit && _room.TakeNear(centre, name, _placed.Area.Box.Width, IsAllowed) is { } place)
            {
                _labels.Add(canvas => name.Draw(canvas, place.Middle, Anchor.Middle));
                return true;
            }
        }

        return false;
    }

    /// <summary>On one line, and then on two. A formula breaks before its equals sign.</summary>
    private static IEnumerable<string[]> BreaksOf(string name) =>
        name.Split(" = ") is [var left, var right] ? [[name], [left, $"= {right}"]] : MapLabel.Breaks(name);

    /// <summary>A turned line of text is a chain of small boxes.</summary>
    private bool TryTurned(TextBlock text, PointPx middle, PointPx direction, List<BoxPx> taken)
    {
        var style = text.Style;
        PointPx MiddleOf(int line) => middle.Moved(direction.Turned, ((line + 0.5) * style.LinePx) - (text.HeightPx / 2));
        PointPx EndOf(int line, double side) => MiddleOf(line).Moved(direction, side * style.WidthPx(text.Lines[line]) / 2);
        var spines = text.Lines.SelectMany((_, line) => Polyline.Spaced([EndOf(line, -1), EndOf(line, 1)], _stepPx));
        var boxes = spines.Select(point => BoxPx.Around(point, style.SizePx / 2)).ToList();
        var corners = boxes.SelectMany(box => box.Corners).ToList();
        var isFree = boxes.TrueForAll(box => _placed.Area.Box.Contains(box, _stepPx) && !taken.Exists(box.Overlaps));
        if (!isFree || GroundAt(middle) is not { } ground || corners.Count(at => GroundAt(at) == ground) < _leastOwnShare * corners.Count)
        {
            return false;
        }

        boxes.ForEach(box => TakeForEdge(ground, box.Grown(style.SizePx / 4)));
        foreach (var (index, line) in text.Lines.Index())
        {
            var baseline = MiddleOf(index).Moved(direction.Turned, style.SizePx / 3);
            _labels.Add(canvas => canvas.TextAlong(baseline, direction, line, style.In(RegionLooks.InkOn(ground)).Name));
        }

        return true;
    }

    private void TakeForEdge(OutcomeRegion ground, BoxPx box)
    {
        _room.Avoid(box);
        _edgeLabels.Add((ground, box));
    }

    private IEnumerable<BoxPx> OtherLines(RegionEdge edge) => _lines.Where(line => line.Label != edge.Label)
        .SelectMany(line => Polyline.Spaced(line.Points, _stepPx)).Select(point => BoxPx.Around(point, 2 * _apartPx));

    private List<BoxPx> CellsOf(OutcomeRegion region) =>
        [.. _placed.Area.Cells.Where(at => _placed.Panel.RegionOf(at.X, at.Y) == region).Select(at => _placed.Area.CellBox(at.X, at.Y))];

    private int ColumnAt(double atPx) => RegionPanel.CellAt(_placed.Area.X, (atPx - _placed.Area.Box.X) / _placed.Area.Box.Width);

    private int RowAt(double atPx) => RegionPanel.CellAt(_placed.Area.Y, (_placed.Area.Box.Bottom - atPx) / _placed.Area.Box.Height);

    private OutcomeRegion? GroundAt(PointPx at) => _placed.Panel.RegionOf(ColumnAt(at.X), RowAt(at.Y));

    private bool Covers(OutcomeRegion region, BoxPx label)
    {
        var (own, all) = (0, 0);
        for (var column = ColumnAt(label.X); column <= ColumnAt(label.Right); column++)
        {
            for (var row = RowAt(label.Bottom); row <= RowAt(label.Y); row++)
            {
                own += _placed.Panel.RegionOf(column, row) == region ? 1 : 0;
                all++;
            }
        }

        return own >= _leastOwnShare * all;
    }
}
