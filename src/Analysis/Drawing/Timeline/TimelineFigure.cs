using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Timeline;

/// <summary>
/// One trial as a picture. Coloured bands show who is primary and each node's state, with a numbered mark at each event.
/// Below, on the same time axis, are the positions of head, tail, commit and replicas, and how far each is behind the head.
/// A list explains the numbers.
/// </summary>
internal sealed class TimelineFigure : Figure
{
    private const double _leftPx = 100;
    private const double _rightPx = 124;
    private const double _captionPx = 22;
    private readonly TimelineContent _content;

    /// <summary>With <paramref name="timesS"/>, the time axis makes room for these events instead of the trial's own.</summary>
    internal TimelineFigure(TimelineContent content, IReadOnlyList<double>? timesS = null)
        : base(content.Name, content.Title, content.Subtitle, widthPx: 930, mostTitleLines: 2, mostSubtitleLines: 2)
    {
        _content = content;
        var scale = new TimeScale(timesS ?? content.TimesS, WidthPx - _leftPx - _rightPx);
        var lanes = new TimelineLanes(content, content.Lanes, scale, _leftPx, TopPx, hasMarks: true);
        var positions = new BoxPx(_leftPx, lanes.BottomPx + _captionPx, scale.LengthPx, 190);
        var behind = new BoxPx(_leftPx, positions.Bottom + 12 + _captionPx, scale.LengthPx, 170);
        var isAhead =
            content.Curves.Any(curve => curve.Kind != TimelineCurveKind.Tail && curve.Drawn.Any(point => point.BehindEntries < 0));
        Show(
            [
                canvas => DrawBreaks(canvas, scale, TopPx, behind.Bottom),
                lanes.Draw,
                TimelinePlot.Of(content.Curves, scale, positions, "position in the WAL, in entries", point => point.Entries, hasTime: false,
                    isDistance: false).Draw,
                TimelinePlot.Of(content.Curves, scale, behind, $"entries behind the head{(isAhead ? " (above 0: ahead of it)" : "")}",
                    point => -point.BehindEntries, hasTime: true, isDistance: true).Draw,
                canvas => DrawFaults(canvas, scale, positions, behind),
            ],
            behind.Bottom + 46,
            [.. SwatchesOf(content.Lanes).Chunk(100), .. content.Notes.Select(note => (LegendItem[])[ItemOf(note)])]);
    }

    /// <summary>Lays the figure of a trial out.</summary>
    /// <param name="source">The scenario.</param>
    /// <param name="trace">Its trace under one version.</param>
    /// <param name="row">Its row under that version.</param>
    public static TimelineFigure Of(ReplaySource source, TrialTrace trace, TrialRow row) => new(TimelineContent.Of(source, trace, row));

    /// <inheritdoc/>
    public override string Description => $"{Subtitle}. {_content.Describe()}";

    /// <inheritdoc/>
    public override string StyleRules(bool isDark) => TimelineTheme.Rules(isDark);

    private static void DrawBreaks(ICanvas canvas, TimeScale scale, double topPx, double bottomPx)
    {
        foreach (var stretch in scale.Broken)
        {
            var box = new BoxPx(_leftPx + stretch.FromPx, topPx, stretch.ToPx - stretch.FromPx, bottomPx - topPx);
            canvas.Rectangle(
                box, TimelineTheme.BreakStyle, $"{NumberText.Duration(stretch.ToS - stretch.FromS)} without events, shortened");
        }
    }

    private void DrawFaults(ICanvas canvas, TimeScale scale, params BoxPx[] plots)
    {
        foreach (var x in _content.FaultsS.Select(timeS => _leftPx + scale.PxOf(timeS)))
        {
            foreach (var plot in plots)
            {
                canvas.Line([new(x, plot.Y), new(x, plot.Bottom)], "moment");
            }
        }
    }

    /// <summary>A legend item for each kind of band that occurs. Write rates appear in the bands themselves.</summary>
    internal static IEnumerable<LegendItem> SwatchesOf(IEnumerable<TimelineLane> lanes) =>
        from alike in lanes.SelectMany(lane => lane.Bands.Concat(lane.Outages)).GroupBy(band => band.Kind)
        let text = alike.Key.Meaning ?? string.Join(", ", alike.Select(band => band.Label).Distinct())
        select new LegendItem(
            text, 14,
            (canvas, sample) => canvas.Rectangle(
                alike.Key.IsOutage ? sample with { Y = sample.Y + 4, Height = TimelineLanes.StripHeightPx } : sample, alike.Key.Style));

    private static LegendItem ItemOf(TimelineNote note)
    {
        var facts = note.Facts.Length == 0 ? "" : $"{(note.TimesS.Count > 1 ? "; facts the first time: " : "; facts: ")}{note.Facts}";
        return new LegendItem(note.Text, 20, (canvas, sample) => TimelineLanes.DrawNumber(canvas, note, sample))
        {
            Remark = $"at {TimelineWords.Times(note.TimesS)}{facts}",
        };
    }
}
