using ScottPlot;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>How many outages end in catch-up, by how much WAL is kept.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class SizingSlide
{
    /// <summary>The axis starts where some version reaches this share; below it, all curves are flat.</summary>
    private const double _firstShare = 0.02;

    /// <summary>One exbibyte.</summary>
    private const double _largest = 1L << 60;

    /// <summary>With this many outages, steps are invisible.</summary>
    private const int _manyOutages = 400;

    /// <summary>Sizes closer than this fraction of the axis are drawn as one.</summary>
    private const double _finest = 0.002;

    private const float _yAxisPx = 150;
    private const float _xAxisPx = 120;

    /// <summary>Draws a 1920 × 1080 PNG.</summary>
    public static byte[] Draw(SizingSlideContent content)
    {
        ArgumentNullException.ThrowIfNull(content);
        return new Slide(content.Title, content.Origin, (canvas, box) =>
        {
            var names = CurveNames.WidthPx([.. content.Curves.Select((curve, index) => NameOf(curve, index, 0))]);
            var area = new PixelRect(box.Left + _yAxisPx, box.Right - names, box.Bottom - _xAxisPx, box.Top);
            var share = new Axis("share", "outages that end in catch-up", AxisUnit.None, AxisScale.Linear, 0, 1.04, 1);
            var plot = new SlidePlot(WalAxis(content), share, area);
            SlidePlot.SetTicks(
                plot.Plot.Axes.Left, new[] { 0, 0.25, 0.5, 0.75, 1 }.Select(at => (share.FractionOf(at), NumberText.ExactPercent(at))));
            if (content.HasDecimalUnits)
            {
                SlidePlot.SetTicks(plot.Plot.Axes.Bottom, Ticks.Choose(plot.X, area.Width, SlideTheme.TextSizePx, isVertical: false)
                    .Select(tick => (tick.AtPx / area.Width, WithByteUnit(tick.Label))));
            }

            DrawTarget(plot, content.TargetShare);
            var shares = content.Curves.Select((curve, index) => DrawCurve(plot, curve, index)).ToList();
            DrawMarks(plot, content);
            plot.Draw(canvas);
            CurveNames.Draw(
                canvas, area,
                [
                    .. content.Curves.Select((curve, index) =>
                        NameOf(curve, index, area.Bottom - (float)(share.FractionOf(shares[index]) * area.Height))),
                ]);
        }).ToPng();
    }

    /// <summary>If no retention covers all outages, the label adds the curve's maximum.</summary>
    private static CurveName NameOf(SizingCurve curve, int index, float atPx)
    {
        var helped = curve.LeastRetentionsBytes.Count(double.IsFinite);
        var most = (double)helped / curve.LeastRetentionsBytes.Count;
        return new CurveName(curve.Label, helped == curve.LeastRetentionsBytes.Count ? "" : helped == 0 ? "never"
            : $"at most {NumberText.Percent(most)}", index, atPx);
    }

    /// <summary>The retention axis, with a margin around the marks.</summary>
    private static Axis WalAxis(SizingSlideContent content)
    {
        double[] marked = [.. new[] { content.Today, content.Recommended }.OfType<SizingMark>().Select(mark => mark.Bytes)];
        var needed = content.Curves.Select(curve => curve.LeastRetentionsBytes.Where(double.IsFinite).ToList())
            .Where(finite => finite.Count > 0).ToList();
        double[] ends =
            [.. marked, .. needed.Select(finite => finite[(int)(_firstShare * finite.Count)]), .. needed.Select(finite => finite[^1])];
        ends = [.. ends.Select(end => Math.Clamp(end, 1, _largest)).DefaultIfEmpty(1L << 30)];
        return new Axis("retention_bytes", "WAL kept", content.HasDecimalUnits ? AxisUnit.None : AxisUnit.Bytes, AxisScale.Logarithmic,
            ends.Min() / 1.6, ends.Max() * 1.6, 1);
    }

    /// <summary>Draws a curve, in steps if they are visible.</summary>
    /// <returns>The share at its right end.</returns>
    private static double DrawCurve(SlidePlot plot, SizingCurve curve, int index)
    {
        var sizes = curve.LeastRetentionsBytes;
        List<Coordinates> points = [];
        double share = 0, at = 0;
        var hasSteps = sizes.Count < _manyOutages;
        for (var outage = 0; outage < sizes.Count && sizes[outage] <= plot.X.Max; outage++)
        {
            var next = Math.Clamp(plot.X.FractionOf(sizes[outage]), 0, 1);
            if (next - at > _finest)
            {
                points.AddRange(hasSteps
                    ? [new(at, plot.Y.FractionOf(share)), new(next, plot.Y.FractionOf(share))]
                    : [new(next, plot.Y.FractionOf(share))]);
                at = next;
            }

            share = (outage + 1.0) / sizes.Count;
        }

        plot.Line([.. points, new(at, plot.Y.FractionOf(share)), new(1, plot.Y.FractionOf(share))], SlideTheme.ColourOf(index),
            SlideTheme.CurvePx, SlideTheme.DashesOf(index));
        return share;
    }

    private static void DrawTarget(SlidePlot plot, double share)
    {
        var y = plot.Y.FractionOf(share);
        plot.Line([new(0, y), new(1, y)], SlideTheme.Muted, 3, new LinePattern([4, 8], 0, "target"));
        plot.Text($"target: {NumberText.ExactPercent(share)}", new(0.01, y - 0.015), Alignment.UpperLeft, SlideTheme.Muted);
    }

    /// <summary>Draws vertical lines, with staggered labels near the bottom, away from the curves.</summary>
    private static void DrawMarks(SlidePlot plot, SizingSlideContent content)
    {
        foreach (var (mark, dashes, height) in new[]
        {
            (content.Today, new LinePattern([12, 10], 0, "today"), 0.03), (content.Recommended, LinePattern.Solid, 0.11),
        })
        {
            if (mark is null)
            {
                continue;
            }

            var x = Math.Clamp(plot.X.FractionOf(mark.Bytes), 0, 1);
            plot.Line([new(x, 0), new(x, 1)], SlideTheme.Ink, 4, dashes);
            var isLeft = x > 0.7;
            plot.Text(mark.Label, new(x + (isLeft ? -0.012 : 0.012), height), isLeft ? Alignment.LowerRight : Alignment.LowerLeft,
                SlideTheme.Ink, isBold: mark == content.Recommended);
        }
    }

    /// <summary>Turns the tick label 10M into 10 MB.</summary>
    internal static string WithByteUnit(string label) =>
        label.Length == 0 ? "" : char.IsLetter(label[^1]) ? $"{label[..^1]}\u00a0{label[^1]}B" : $"{label}\u00a0B";
}

/// <summary>The content of a sizing slide. Any text is allowed.</summary>
/// <param name="Title">The answer; two lines of about 60 characters fit.</param>
/// <param name="Curves">One for each version.</param>
/// <param name="TargetShare">The share of outages that should end in catch-up, 0…1.</param>
/// <param name="Today">The current retention; null if unknown.</param>
/// <param name="Recommended">The retention to set; null where no retention helps.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record SizingSlideContent(
    string Title, IReadOnlyList<SizingCurve> Curves, double TargetShare, SizingMark? Today, SizingMark? Recommended)
{
    /// <summary>The footer that names the data, such as "26 outages of outages.csv, 500 kB/s written".</summary>
    public string Origin { get; init; } = "";

    /// <summary>Whether sizes are in MB rather than MiB.</summary>
    public bool HasDecimalUnits { get; init; }
}

/// <summary>How much WAL the outages need under one version.</summary>
/// <param name="Label">The version's name.</param>
/// <param name="LeastRetentionsBytes">The minimum retention for each outage to end in catch-up, ascending; ∞ if none suffices.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record SizingCurve(string Label, IReadOnlyList<double> LeastRetentionsBytes);

/// <summary>A retention to mark.</summary>
/// <param name="Bytes">Its size.</param>
/// <param name="Label">For example "today: 256 MiB".</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record SizingMark(double Bytes, string Label);
