using WalSweep.Analysis.Charts;
using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Timeline;

/// <summary>
/// One trial for a projector: the affected nodes, and how far each is behind the head. The figure is small, so that its text is large
/// when it fills a slide.
/// </summary>
internal sealed class TimelineSlide : Figure
{
    private const double _leftPx = 64;
    private const double _rightPx = 60;
    private readonly TimelineContent _content;

    private TimelineSlide(TimelineContent content)
        : base(content.Name, content.Title, content.Subtitle, widthPx: 640, mostTitleLines: 2, mostSubtitleLines: 1)
    {
        _content = content;
        var scale = new TimeScale(content.TimesS, WidthPx - _leftPx - _rightPx);
        List<(int Node, TimelineLane Lane)> shown =
            [.. content.Lanes.Index().Where(lane => lane.Index == 0 || lane.Item.Bands.Count > 1 || lane.Item.Outages.Count > 0)];
        var lanes = new TimelineLanes(content, shown.Select(lane => lane.Lane), scale, _leftPx, TopPx, hasMarks: false);
        List<TimelineCurve> curves =
            [.. content.Curves.Where(curve => curve.Kind == TimelineCurveKind.Node && shown.Exists(lane => lane.Node == curve.Node))];
        LegendItem[][] legend = [[.. TimelineFigure.SwatchesOf(shown.Select(lane => lane.Lane))]];
        var plotPx = 276 - lanes.BottomPx - new Legend(legend, InnerPx).HeightPx;
        var plot = new BoxPx(_leftPx, lanes.BottomPx + 22, scale.LengthPx, Math.Max(70, plotPx));
        Show(
            [
                lanes.Draw,
                TimelinePlot.Of(
                    curves, scale, plot, "entries behind the head", point => point.BehindEntries, hasTime: true, isDistance: true).Draw,
            ], plot.Bottom + 46, legend);
    }

    public override string Description => $"{Subtitle}. {_content.Describe()}";

    internal static TimelineSlide Of(ReplaySource source, TrialTrace trace, TrialRow row) => new(TimelineContent.Of(source, trace, row));

    public override string StyleRules(bool isDark) => TimelineTheme.Rules(isDark);
}
