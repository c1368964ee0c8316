using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>The share that catches up over missed WAL ÷ retention: on the left by retention, and on the right by version.</summary>
internal sealed class CliffFigure : Figure
{
    private const double _headingPx = 18, _axisPx = 46;

    private static readonly Axis _shares = new("share", "caught up", AxisUnit.None, AxisScale.Linear, -0.02, 1.02, 1);

    private readonly List<CliffCurve> _byVersion;

    internal CliffFigure(List<CliffCurve> byRetention, List<CliffCurve> byVersion, RegionText text, FigureFrame frame)
        : base(frame.Name, text.Title, text.Summary, frame.WidthPx, mostSubtitleLines: 8)
    {
        _byVersion = byVersion;
        var ratios = RatioAxis(byVersion.Concat(byRetention));
        List<Chart> charts = [];
        if (byRetention.Count > 1)
        {
            var curves = byRetention.Select((curve, index) => RetentionSeries(curve, index, byRetention.Count));
            charts.Add(ChartOf($"{byRetention[0].Source.Version.Label}, by retention", ratios, [.. curves]));
        }

        var main = byRetention[0].Source;
        var versions = byVersion.OrderBy(curve => curve.Source != main).Select(curve => VersionSeries(curve, curve.Source == main));
        List<Series> stranded = [.. Stranded()];
        var heading = byRetention.Count > 1 ? "All retentions" : "";
        charts.Add(ChartOf(heading, ratios, [.. versions, .. stranded]) with { Labels = stranded.ConvertAll(NameOfStranded) });
        var legend = charts.ConvertAll(chart => chart.Series.Select(LegendItemOf).ToList());
        var place = new PanelRows(charts.Count, frame.IsNarrow ? 1 : charts.Count, TopPx, WidthPx)
        {
            GapPx = 28,
            AbovePx = _headingPx,
            BelowPx = _axisPx,
            PlotHeightPx = frame.HeightPx - TopPx - _headingPx - _axisPx - new Legend(legend, InnerPx).HeightPx ?? 180,
        };
        var panels = charts.Select((chart, index) => chart.PanelIn(place[index]) with { HasYLabels = place.BeginsRow(index) });
        Show(panels, place.BottomPx, legend, text.Footer);
    }

    public override string Description =>
        $"The share that catches up, over outage × write rate ÷ retention. {string.Join(", ", _byVersion.Select(LabelOf))}.";

    public override string StyleRules(bool isDark)
    {
        static string Solid(string style, string colour) => $".ws path.{style}{{stroke:{colour};stroke-dasharray:none}}\n";
        var retentions = Palette.Ordered.Select((colour, index) =>
            Solid(RetentionStyle(index), isDark ? Theme.Blend(colour, 65, Palette.Black(isDark)) : colour));
        return Series.StyleRules(isDark) + string.Concat(retentions) + Solid("stranded-curve", OutcomeColours.NotRecovered(isDark))
            + $".ws path.untimed-curve{{stroke:{Palette.PurpleLine(isDark: true)};stroke-dasharray:4 4}}\n";
    }

    private static string RetentionStyle(int index) => FormattableString.Invariant($"retention{index}");

    /// <summary>It always shows both sides of 1.</summary>
    private static ChartAxis RatioAxis(IEnumerable<CliffCurve> curves)
    {
        List<double> ratios = [0.5, 2, .. curves.SelectMany(curve => curve.Points).Select(point => point.Ratio)];
        var axis = new Axis("ratio", "ratio", AxisUnit.None, AxisScale.Logarithmic, ratios.Min(), ratios.Max(), 1);
        return new(axis) { Title = "missed WAL (outage × write rate) ÷ retention", OwnTicks = [(1, "1")] };
    }

    private static Chart ChartOf(string heading, ChartAxis ratios, List<Series> curves) =>
        new(ratios, ChartAxis.InQuarters(_shares), curves) { Heading = heading, VerticalLines = [(1, "edge")] };

    /// <summary>The axis says "caught up", so the one curve that shows something else is named where it is drawn.</summary>
    private static ChartLabel NameOfStranded(Series curve) =>
        new(curve.Points[^1].X, curve.Points[^1].Y, "not recovered", Anchor.End) { IsBelow = curve.Points[^1].Y > 0.9 };

    private static LegendItem LegendItemOf(Series curve) =>
        LegendItem.OfLine(curve.Label, curve.LineStyle) with { Version = curve.Version?.Name };

    private static string LabelOf(CliffCurve curve) =>
        $"{curve.Source.Version.Label} ({NumberText.Percent(curve.Source.Outcomes.ShareOf(OutcomeKind.CaughtUp))} in all)";

    private static List<ChartPoint> CaughtUp(CliffCurve curve) =>
        curve.Points.ConvertAll(point => new ChartPoint(point.Ratio, point.Outcomes.ShareOf(OutcomeKind.CaughtUp)));

    private static Series RetentionSeries(CliffCurve curve, int index, int count)
    {
        var (from, to) = (NumberText.Bytes(curve.FromBytes), NumberText.Bytes(curve.ToBytes));
        var style = RetentionStyle(index * (Palette.Ordered.Length - 1) / (count - 1));
        return new(from == to ? from : $"{from} to {to}", 0, CaughtUp(curve)) { Emphasis = style, Version = curve.Source.Version };
    }

    private Series VersionSeries(CliffCurve curve, bool isMain)
    {
        if (curve.Source.Version.Name == RegionSample.WithoutTimerName)
        {
            // It usually lies on V2's curve, so it needs a light colour.
            return new(LabelOf(curve), 0, CaughtUp(curve)) { Version = ProtocolVersion.V15, Emphasis = "untimed-curve" };
        }

        var style = VersionTheme.IndexOf(curve.Source.Version, _byVersion.Select(other => other.Source.Version));
        return new(LabelOf(curve), style, CaughtUp(curve)) { Version = curve.Source.Version, Emphasis = isMain ? Series.Main : null };
    }

    /// <summary>Without this curve, a reader would take all that do not catch up for rebuilt. It shows the worst version.</summary>
    private IEnumerable<Series> Stranded()
    {
        var worst = _byVersion.MaxBy(curve => curve.Source.Outcomes.NotRecovered)!;
        if (worst.Points.Count > 0 && worst.Source.Outcomes.ShareOf(OutcomeKind.NotRecovered) >= RegionText.NotableShare)
        {
            var points = worst.Points.ConvertAll(point => new ChartPoint(point.Ratio, point.Outcomes.ShareOf(OutcomeKind.NotRecovered)));
            var version = worst.Source.Version;
            yield return new($"not recovered under {version.Label}", 0, points) { Emphasis = "stranded-curve", Version = version };
        }
    }
}
