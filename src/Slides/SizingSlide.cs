using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>How many outages end in catch-up, by how much WAL is kept.</summary>
internal static class SizingSlide
{
    /// <summary>The axis starts where some version reaches this share; below it, all curves are flat.</summary>
    private const double _firstShare = 0.02;

    /// <summary>One exbibyte.</summary>
    private const double _largest = 1L << 60;

    /// <summary>With this many outages, steps are invisible.</summary>
    private const int _manyOutages = 400;

    /// <summary>Sizes closer than this fraction of the axis are drawn as one.</summary>
    private const double _finest = 0.002;

    /// <summary>Draws a 1920 × 1080 PNG.</summary>
    public static byte[] Draw(SizingSlideContent content)
    {
        ArgumentNullException.ThrowIfNull(content);
        var wal = new ChartAxis(WalAxis(content)) { LabelOf = tick => content.HasDecimalUnits ? WithByteUnit(tick.Label) : tick.Label };
        var share = new Axis("share", "outages that end in catch-up", AxisUnit.None, AxisScale.Linear, -0.02, 1.04, 1);
        List<Series> series = [.. content.Curves.Select((curve, index) => new Series(NameOf(curve), index, PointsOf(curve, wal.Axis)))];
        static Guide[] MarkOf(SizingMark? mark, string style) => mark is null ? [] : [new(mark.Bytes, style, mark.Label, IsUpright: true)];
        var target = new Guide(content.TargetShare, "edge dotted", $"target: {NumberText.ExactPercent(content.TargetShare)}")
        {
            LabelStyle = TextStyle.Note,
        };
        var chart = new CurvePicture(new(wal, ChartAxis.InQuarters(share)) { HasGrid = true }, series)
        {
            Guides = [target, .. MarkOf(content.Today, $"{Theme.BandStyle} thin dashed"), .. MarkOf(content.Recommended, Theme.BandStyle)],
            NamesCurves = true,
        };

        // A curve that lies on another gets no name of its own.
        var legend = new Legend(series.Count > 1 ? series.Select(one => one.InLegend(one.Label)) : []);
        return Slide.Of(content.Title, content.Origin, new PictureRow([chart], legend)).ToPng();
    }

    /// <summary>If no retention covers all outages, the label adds the curve's maximum.</summary>
    private static string NameOf(SizingCurve curve)
    {
        var (helped, all) = (curve.LeastRetentionsBytes.Count(double.IsFinite), curve.LeastRetentionsBytes.Count);
        var most = helped == 0 ? "never" : $"at most {NumberText.Percent((double)helped / all)}";
        return helped == all ? curve.Label : $"{curve.Label}: {most}";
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

    /// <summary>A curve, in steps if they are visible.</summary>
    private static List<ChartPoint> PointsOf(SizingCurve curve, Axis wal)
    {
        var sizes = curve.LeastRetentionsBytes;
        List<ChartPoint> points = [];
        double share = 0, at = wal.Min;
        for (var outage = 0; outage < sizes.Count && sizes[outage] <= wal.Max; outage++)
        {
            var next = sizes[outage];
            if (wal.FractionOf(next) - wal.FractionOf(at) > _finest)
            {
                points.AddRange(sizes.Count < _manyOutages ? [new(at, share), new(next, share)] : [new(next, share)]);
                at = next;
            }

            share = (outage + 1.0) / sizes.Count;
        }

        return [.. points, new(at, share), new(wal.Max, share)];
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
internal sealed record SizingSlideContent(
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
internal sealed record SizingCurve(string Label, IReadOnlyList<double> LeastRetentionsBytes);

/// <summary>A retention to mark.</summary>
/// <param name="Bytes">Its size.</param>
/// <param name="Label">For example "today: 256 MiB".</param>
internal sealed record SizingMark(double Bytes, string Label);
