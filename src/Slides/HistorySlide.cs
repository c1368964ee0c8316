using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Readers;

namespace WalSweep.Slides;

/// <summary>A write history, with the outage that decides the size marked.</summary>
internal static class HistorySlide
{
    private const int _parts = 800;
    private const int _timeTicks = 4;
    private const float _rightPx = 80;

    /// <summary>A narrower mark would be invisible.</summary>
    private const double _leastMarkShare = 0.004;

    public static byte[] Draw(string title, string origin, WriteHistory history, (double StartS, double LengthS, string Label) outage)
    {
        var shares = Enumerable.Range(0, _timeTicks + 1).Select(tick => (double)tick / _timeTicks);
        var time = new ChartAxis(new Axis("time", "time", AxisUnit.None, AxisScale.Linear, 0, history.SpanS, 1))
        {
            LabelOf = null,
            OwnTicks = [.. shares.Select(share => (share * history.SpanS, TimeLabel(history, share)))],
        };
        var rate = new ChartAxis(new Axis("rate", "written", AxisUnit.None, AxisScale.Linear, 0, 1.2 * history.Peak.BytesPerS, 1))
        {
            LabelOf = tick => $"{SizingSlide.WithByteUnit(tick.Label)}/s",
        };
        var partS = history.SpanS / _parts;
        var steps = history.Peaks(0, history.SpanS, _parts)
            .SelectMany((peak, part) => new ChartPoint[] { new(part * partS, peak), new((part + 1) * partS, peak) });
        var series = new Series("", 2, [.. steps]) { LineStyle = $"{VersionTheme.StyleOf(2)} solid thin" };
        var leastS = _leastMarkShare * history.SpanS;
        var startS = Math.Min(outage.StartS, history.SpanS - leastS);
        var mark = new Guide(startS, VersionTheme.BandOf(0), outage.Label, IsUpright: true)
        {
            To = startS + Math.Max(leastS, outage.LengthS),
            IsLabelledAtEnd = true,
        };
        var picture = new CurvePicture(new(time, rate) { HasGrid = true }, [series]) { Guides = [mark] };
        return new Slide(title, origin, (canvas, box) => Slide.Draw(picture, canvas, box with { Right = box.Right - _rightPx })).ToPng();
    }

    /// <summary>Seconds matter only in a short history, and the date only in a long one.</summary>
    private static string TimeLabel(WriteHistory history, double share) => history.TimeAt(share * history.SpanS) switch
    {
        [_, _, _, _, '-', .., ':', _, _] dated when history.SpanS > 30 * 86400 => dated[..10],
        [_, _, _, _, '-', .., ':', _, _] dated when history.SpanS > 6 * 3600 => dated[5..^3],
        [.., ':', _, _] typed => history.SpanS > 6 * 3600 ? typed[..^3] : typed[^8..],
        var relative => relative,
    };
}
