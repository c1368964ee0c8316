using WalSweep.Analysis.Charts;
using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Rows;

namespace WalSweep.Questions.Timeline;

/// <summary>
/// One trial as a picture. Coloured bands show who is primary and each node's state, with a numbered mark at each event.
/// Below, on the same time axis, are the positions of head, tail, commit and replicas, and how far each is behind the head.
/// A list explains the numbers. A slide has only the affected nodes, and how far each is behind.
/// </summary>
internal sealed class TimelinePicture(TimelineContent content) : IPicture
{
    private const double _leftPx = 84, _rightPx = 108, _slideSidePx = 50, _captionPx = 22, _numberPx = 20, _gapPx = 6;

    public string Description => $"{content.Subtitle}. {content.Describe()}";

    internal static Figure FigureOf(ReplaySource source, TrialTrace trace, TrialRow row) =>
        FigureOf(TimelineContent.Of(source, trace, row));

    internal static Figure FigureOf(TimelineContent content) =>
        new(content.Name, content.Title, new TimelinePicture(content)) { Subtitle = content.Subtitle, WidthPx = 930 };

    public double Draw(ICanvas canvas, Room room) => room.Height is null ? DrawWhole(canvas, room) : DrawOnSlide(canvas, room);

    /// <summary>An item for each kind of band that occurs. Write rates appear in the bands themselves.</summary>
    private static Legend LegendOf(IEnumerable<TimelineLane> lanes) => new(
        from alike in lanes.SelectMany(lane => lane.Bands.Concat(lane.Outages)).GroupBy(band => band.Kind)
        let text = alike.Key.Meaning ?? string.Join(", ", alike.Select(band => band.Label).Distinct())
        select new LegendItem(text, LegendItem.SwatchWidthPx, (canvas, sample) => canvas.Rectangle(
            alike.Key.IsOutage ? sample with { Y = sample.Y + 4, Height = TimelineLanes.StripHeightPx } : sample, alike.Key.Style)));

    /// <summary>The times and facts follow the text if they fit its line. Returns where the note ends.</summary>
    private static double DrawNote(ICanvas canvas, TimelineNote note, Room room)
    {
        var facts = note.Facts.Length == 0 ? "" : $"{(note.TimesS.Count > 1 ? "; facts the first time: " : "; facts: ")}{note.Facts}";
        var x = room.X + _numberPx + _gapPx;
        var text = TextStyle.Strong.Wrap(note.Text, room.Right - x);
        var remark = TextStyle.Note.Wrap($"at {TimelineWords.Times(note.TimesS)}{facts}", room.Right - x, mostLines: 4);
        canvas.BeginGroup("item");
        TimelineLanes.DrawNumber(canvas, note, new(room.X, room.Y + 1.5, _numberPx, 12));
        var y = text.Draw(canvas, x, room.Y);
        var besidePx = x + text.WidthPx + _numberPx;
        var isOneLine = text.Lines.Count + remark.Lines.Count == 2 && besidePx + remark.WidthPx <= room.Right;
        y = isOneLine ? remark.Draw(canvas, besidePx, room.Y) : remark.Draw(canvas, x, y);
        canvas.EndGroup();
        return y;
    }

    private double DrawWhole(ICanvas canvas, Room room)
    {
        var scale = new TimeScale(content.TimesS, room.Width - _leftPx - _rightPx);
        var lanes = new TimelineLanes(content, content.Lanes, scale, room.X + _leftPx, room.Y + _gapPx, hasMarks: true);
        var positions = new BoxPx(room.X + _leftPx, lanes.BottomPx + _captionPx, scale.LengthPx, 190);
        var behind = positions with { Y = positions.Bottom + 12 + _captionPx, Height = 170 };
        foreach (var stretch in scale.Broken)
        {
            var box = new BoxPx(behind.X + stretch.FromPx, room.Y, stretch.ToPx - stretch.FromPx, behind.Bottom - room.Y);
            var tooltip = $"{NumberText.Duration(stretch.ToS - stretch.FromS)} without events, shortened";
            canvas.Rectangle(box, TimelineTheme.BreakStyle, tooltip);
        }

        lanes.Draw(canvas);
        var isAhead = content.Curves.Any(curve => curve.Kind != TimelineCurveKind.Tail && curve.Drawn.Any(at => at.BehindEntries < 0));
        var caption = $"entries behind the head{(isAhead ? " (above 0: ahead of it)" : "")}";
        new TimelinePlot(content.Curves, scale, at => at.Entries).Draw(canvas, positions, "position in the WAL, in entries", isLast: false);
        var y = new TimelinePlot(content.Curves, scale, at => -at.BehindEntries).Draw(canvas, behind, caption, isLast: true);
        foreach (var x in content.FaultsS.Select(timeS => behind.X + scale.PxOf(timeS)))
        {
            canvas.UprightLine(x, positions.Y, positions.Bottom, "moment");
            canvas.UprightLine(x, behind.Y, behind.Bottom, "moment");
        }

        canvas.BeginGroup("legend");
        y = LegendOf(content.Lanes).Draw(canvas, room.Below(y + _gapPx));
        foreach (var note in content.Notes)
        {
            y = DrawNote(canvas, note, room.Below(y + _gapPx));
        }

        canvas.EndGroup();
        return y;
    }

    private double DrawOnSlide(ICanvas canvas, Room room)
    {
        const double AxisPx = 40, LeastPlotPx = 70;
        var shown = content.Lanes.Where((lane, node) => node == 0 || lane.Bands.Count > 1 || lane.Outages.Count > 0).ToList();
        var leftPx = room.X + Math.Max(_slideSidePx, shown.Max(lane => TextStyle.Strong.WidthPx(lane.Label)) + _gapPx);
        var scale = new TimeScale(content.TimesS, room.Right - leftPx - _slideSidePx);
        var lanes = new TimelineLanes(content, shown, scale, leftPx, room.Y, hasMarks: false);
        var curves = content.Curves.Where(one => one.Kind == TimelineCurveKind.Node && shown.Contains(content.Lanes[one.Node!.Value]));
        var legend = LegendOf(shown);
        var rest = room.Below(lanes.BottomPx + _captionPx);
        var heightPx = Math.Max(LeastPlotPx, rest.Height!.Value - AxisPx - legend.HeightAt(room.Width));
        lanes.Draw(canvas);
        var y = new TimelinePlot([.. curves], scale, at => at.BehindEntries)
            .Draw(canvas, new(leftPx, rest.Y, scale.LengthPx, heightPx), "entries behind the head", isLast: true);
        return legend.Draw(canvas, room.Below(y));
    }
}
