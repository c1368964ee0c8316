using ScottPlot;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Readers;

namespace WalSweep.Slides;

/// <summary>A write history, with the outage that decides the size marked.</summary>
internal static class HistorySlide
{
    private const int _parts = 800;
    private const int _timeTicks = 4;
    private const float _yAxisPx = 230;
    private const float _xAxisPx = 120;
    private const float _rightPx = 110;

    /// <summary>A narrower mark would be invisible.</summary>
    private const double _leastMarkShare = 0.004;

    public static byte[] Draw(string title, string origin, WriteHistory history, (double StartS, double LengthS, string Label) outage) =>
        new Slide(title, origin, (canvas, box) =>
        {
            var area = new PixelRect(box.Left + _yAxisPx, box.Right - _rightPx, box.Bottom - _xAxisPx, box.Top);
            var time = new Axis("time", "time", AxisUnit.None, AxisScale.Linear, 0, history.SpanS, 1);
            var rate = new Axis("rate", "written", AxisUnit.None, AxisScale.Linear, 0, 1.2 * history.Peak.BytesPerS, 1);
            var plot = new SlidePlot(time, rate, area);
            SlidePlot.SetTicks(
                plot.Plot.Axes.Left,
                Ticks.Choose(rate, area.Height, 2.4 * SlideTheme.TextSizePx, isVertical: true)
                    .Select(tick => (tick.AtPx / area.Height, RateLabel(tick.Label))));
            SlidePlot.SetTicks(
                plot.Plot.Axes.Bottom,
                Enumerable.Range(0, _timeTicks + 1).Select(tick => (double)tick / _timeTicks).Select(at => (at, TimeLabel(history, at))));
            DrawMark(plot, outage);
            var steps = history.Peaks(0, history.SpanS, _parts).SelectMany((peak, part) =>
                new Coordinates[] { new((double)part / _parts, rate.FractionOf(peak)), new((part + 1.0) / _parts, rate.FractionOf(peak)) });
            plot.Line(steps, SlideTheme.ColourOf(2), 4, LinePattern.Solid);
            plot.Draw(canvas);
        }).ToPng();

    private static string RateLabel(string label) => label.Length == 0 ? "" : $"{SizingSlide.WithByteUnit(label)}/s";

    /// <summary>Seconds matter only in a short history, and the date only in a long one.</summary>
    private static string TimeLabel(WriteHistory history, double share) => history.TimeAt(share * history.SpanS) switch
    {
        [.., ':', _, _] dated when history.SpanS > 30 * 86400 => dated[..10],
        [.., ':', _, _] dated => history.SpanS > 6 * 3600 ? dated[5..^3] : dated[11..],
        var relative => relative,
    };

    private static void DrawMark(SlidePlot plot, (double StartS, double LengthS, string Label) outage)
    {
        var left = Math.Min(plot.X.FractionOf(outage.StartS), 1 - _leastMarkShare);
        var right = Math.Clamp(plot.X.FractionOf(outage.StartS + outage.LengthS), left + _leastMarkShare, 1);
        var band = plot.Plot.Add.Rectangle(left, right, 0, 1);
        (band.FillColor, band.LineWidth) = (SlideTheme.ColourOf(0).WithAlpha(0.3), 0);

        // The label goes on the roomier side, or inside a very wide mark.
        var (x, alignment) = Math.Max(left, 1 - right) < 0.45 ? (left + 0.01, Alignment.UpperLeft)
            : left > 1 - right ? (left - 0.01, Alignment.UpperRight)
            : (right + 0.01, Alignment.UpperLeft);
        plot.Text(outage.Label, new(x, 0.975), alignment, SlideTheme.Ink, isBold: true);
    }
}
