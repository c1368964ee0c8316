using WalSweep.Analysis.Charts;

namespace WalSweep.Questions.Timeline;

/// <summary>
/// The lanes of a timeline: for each node a row of coloured bands, a strip for its outages below, and numbered marks above.
/// </summary>
internal sealed class TimelineLanes
{
    internal const double BandHeightPx = 20;
    internal const double StripHeightPx = 5;
    private const double _markHeightPx = 14;
    private const double _markStepPx = 16;
    private const int _mostMarkRows = 5;
    private const double _bandPaddingPx = 4;
    private readonly TimelineContent _content;
    private readonly TimeScale _scale;
    private readonly double _leftPx;
    private readonly List<(TimelineLane Lane, double TopPx, IReadOnlyList<Mark> Marks)> _lanes = [];

    internal TimelineLanes(
        TimelineContent content, IEnumerable<TimelineLane> lanes, TimeScale scale, double leftPx, double topPx, bool hasMarks)
    {
        (_content, _scale, _leftPx, BottomPx) = (content, scale, leftPx, topPx);
        foreach (var lane in lanes)
        {
            var marks = hasMarks ? Place(lane.Marks) : [];
            BottomPx += marks.Count == 0 ? 0 : ((marks.Max(mark => mark.Row) + 1) * _markStepPx) + 2;
            _lanes.Add((lane, BottomPx, marks));
            BottomPx += BandHeightPx + StripHeightPx + 12;
        }
    }

    internal double BottomPx { get; }

    internal void Draw(ICanvas canvas)
    {
        foreach (var (lane, top, marks) in _lanes)
        {
            canvas.BeginGroup("lane");
            canvas.Text(new PointPx(_leftPx - 8, top + 14), lane.Label, "strong", Anchor.End);
            DrawBands(canvas, lane, top);
            foreach (var mark in marks)
            {
                var box = BoxOf(mark, top);
                canvas.Line([new(box.Middle.X, box.Bottom), new(_leftPx + mark.AtPx, top), new(_leftPx + mark.AtPx, top + 4)], "leader");
            }

            foreach (var mark in marks)
            {
                DrawNumber(canvas, _content.Notes[mark.Number - 1], BoxOf(mark, top));
            }

            canvas.EndGroup();
        }
    }

    /// <summary>Draws a numbered box: dark for a fault, light for a consequence.</summary>
    internal static void DrawNumber(ICanvas canvas, TimelineNote note, BoxPx box)
    {
        canvas.Rectangle(box, note.IsFault ? "faultmark" : "mark");
        canvas.Text(
            new PointPx(box.Middle.X, box.Bottom - 3.5), $"{note.Number}", note.IsFault ? "number faultnumber" : "number", Anchor.Middle);
    }

    private void DrawBands(ICanvas canvas, TimelineLane lane, double top)
    {
        BoxPx BoxOf(TimelineBand band, double y, double height) =>
            new(_leftPx + _scale.PxOf(band.FromS), y, _scale.PxOf(band.ToS) - _scale.PxOf(band.FromS), height);
        string Tooltip(TimelineBand band) => $"{band.Label}: {TimelineWords.Seconds(band.FromS)} s to {TimelineWords.Seconds(band.ToS)} s";
        canvas.BeginGroup("cells");
        foreach (var band in lane.Bands)
        {
            canvas.Rectangle(BoxOf(band, top, BandHeightPx), band.Kind.Style, Tooltip(band));
        }

        foreach (var outage in lane.Outages)
        {
            canvas.Rectangle(BoxOf(outage, top + BandHeightPx, StripHeightPx), outage.Kind.Style, Tooltip(outage));
        }

        canvas.EndGroup();
        foreach (var band in lane.Bands)
        {
            // A name that does not fit is left to the marks and the legend.
            var box = BoxOf(band, top, BandHeightPx);
            var name = Array.Find([band.Label, band.Shorter], name =>
                DisplayText.WidthPx(name, TimelineTheme.BandSizePx) + (2 * _bandPaddingPx) <= box.Width);
            canvas.Text(new PointPx(box.Middle.X, box.Y + 14), name ?? "",
                $"{TimelineTheme.LaneLabelStyle} {band.Kind.TextStyle}".TrimEnd(), Anchor.Middle);
        }
    }

    /// <summary>
    /// Places each mark above its time in the lowest free row, or further right if all rows are taken. A number that repeats within a
    /// moment is marked once.
    /// </summary>
    private List<Mark> Place(IReadOnlyList<TimelineMark> marks)
    {
        var (placed, last) = (new List<Mark>(), new Mark?[_mostMarkRows]);
        static double FreeFrom(Mark? other) => other is { } mark ? mark.LeftPx + mark.WidthPx + 2 : double.NegativeInfinity;
        foreach (var (timeS, number) in marks)
        {
            var widthPx = DisplayText.WidthPx($"{number}", TimelineTheme.MarkSizePx * DisplayText.BoldFactor) + 5;
            var leftPx = _scale.PxOf(timeS) - (widthPx / 2);
            if (!Array.Exists(last, other => other?.Number == number && FreeFrom(other) > leftPx))
            {
                var row = Array.FindIndex(last, other => FreeFrom(other) <= leftPx);
                row = row >= 0 ? row : Enumerable.Range(0, _mostMarkRows).MinBy(candidate => FreeFrom(last[candidate]));
                var mark = new Mark(number, _scale.PxOf(timeS), Math.Max(leftPx, FreeFrom(last[row])), widthPx, row);
                placed.Add(mark);
                last[row] = mark;
            }
        }

        return placed;
    }

    private BoxPx BoxOf(Mark mark, double bandsTopPx) =>
        new(_leftPx + mark.LeftPx, bandsTopPx - 2 - (mark.Row * _markStepPx) - _markHeightPx, mark.WidthPx, _markHeightPx);

    /// <summary>A placed mark. Its box may be shifted from its time, <c>AtPx</c>. Row 0 is the lowest.</summary>
    private readonly record struct Mark(int Number, double AtPx, double LeftPx, double WidthPx, int Row);
}
