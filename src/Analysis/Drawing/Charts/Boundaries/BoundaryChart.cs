using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Charts;

/// <summary>Curves of one measure, as they go into a file. Without a unit, the values are shares.</summary>
internal sealed record BoundaryChart(string Measure, string Heading, AxisUnit Unit, IReadOnlyList<Series> Curves)
{
    /// <summary>The padding at each end of a linear axis, as a fraction. It keeps curves at 0 and 100 % off the frame.</summary>
    private const double _margin = 0.04;

    /// <summary>"Never" is drawn at this multiple of the longest time.</summary>
    private const double _neverFactor = 5;

    internal bool IsLogarithmic { get; init; }

    /// <summary>Each line is a series without points, and the results that become its points.</summary>
    internal static BoundaryChart Of(Measure measure, params IEnumerable<(Series Look, List<ExperimentResult> Points)> lines)
    {
        ChartPoint PointOf(ExperimentResult point)
        {
            var (value, (low, high)) = point.Estimate(measure);
            var shown = measure.Shown(value);
            var band = measure.Statistic is null
                ? Proportion.Wilson((long)Math.Round(shown * point.Scenarios), point.Scenarios)
                : new(Math.Max(0, low), high);
            return new(point.At, shown, band) { Scenarios = point.Scenarios };
        }

        var unit = measure.Statistic is null ? AxisUnit.None : measure.Topic == Topic.Wal ? AxisUnit.Bytes : AxisUnit.Seconds;
        Series[] curves = [.. lines.Select(line => line.Look with { Points = line.Points.ConvertAll(PointOf) })];
        var heading = HeadingOf(measure, strands: lines.Any(line => line.Points.Exists(point => point.Strands)));
        return new(measure.Name, heading, unit, curves) { IsLogarithmic = measure == Verdicts.Measure.Tail };
    }

    internal static string HeadingOf(Measure measure, bool strands) =>
        strands && measure == Verdicts.Measure.Mean ? "Mean time, if recovered" : DisplayText.Capital(measure.Heading);

    internal static Series LookOf(ProtocolVersion version, IEnumerable<ProtocolVersion> sweep) =>
        new(version.Label, VersionTheme.IndexOf(version, sweep), []) { Version = version };

    /// <summary>The first curve must have points.</summary>
    internal Chart OverRatio(string ratio, bool isLinear)
    {
        var (first, last) = (Math.Min(Curves[0].Points[0].X, 0.99), Math.Max(Curves[0].Points[^1].X, 1.01));
        var x = isLinear
            ? new Axis("ratio", ratio, AxisUnit.None, AxisScale.Linear, 0, Math.Ceiling(10 * last) / 10, 1)
            : new Axis(
                "ratio", ratio, AxisUnit.None, AxisScale.Logarithmic, RoundNumber.AtMost(first), 1 / RoundNumber.AtMost(1 / last), 1);
        return On(new(x) { Title = ratio }, at => at, _margin) with { VerticalLines = [(1, Theme.BandStyle)] };
    }

    /// <summary><paramref name="placeOf"/> puts a point on the axis, and <paramref name="headroom"/> leaves room for labels.</summary>
    internal Chart On(ChartAxis x, Func<double, double> placeOf, double headroom)
    {
        List<ChartPoint> points = [.. Curves.SelectMany(curve => curve.Points)];
        double[] finite = [.. points.Select(point => point.Y).Where(double.IsFinite).DefaultIfEmpty(1)];
        var least = RoundNumber.AtMost(Math.Max(finite.Min(), CellTimes.LowestS));
        var isSmallShare = Unit == AxisUnit.None && finite.Max() is > 0 and < 0.4;
        var most = isSmallShare ? finite.Max() : Math.Max(finite.Max(), 1);
        if (!IsLogarithmic)
        {
            // Make room for the bands, but leave the curves at least half of the height.
            most = Math.Clamp(points.Select(point => point.Band!.Value.High).Where(double.IsFinite).Append(most).Max(), most, 2 * most);
        }

        var hasNever = IsLogarithmic && points.Exists(point => double.IsPositiveInfinity(point.Y));
        var (neverAt, top) = hasNever ? (_neverFactor * most, _neverFactor * most) : (double.PositiveInfinity, most);
        var up = IsLogarithmic
            ? new Axis("time", Heading, Unit, AxisScale.Logarithmic, least, (1.1 + (10 * headroom)) * top, 1)
            : new Axis("value", Heading, Unit, AxisScale.Linear, -_margin * most, (1 + headroom) * most, 1);
        var y = isSmallShare ? ChartAxis.InPercent(up) : Unit == AxisUnit.None ? ChartAxis.InQuarters(up) : new(up);
        if (hasNever)
        {
            y = y with { OwnTicks = [(neverAt, NumberText.Never)], LabelOf = tick => tick.Value < neverAt / 2 ? tick.Label : "" };
        }

        // "Never" and open intervals move onto the axis.
        ChartPoint Moved(ChartPoint point)
        {
            double Within(double value) => Math.Min(double.IsNaN(value) ? point.Y : value, neverAt);
            var band = new Interval(Within(point.Band!.Value.Low), Within(point.Band.Value.High));
            return point with { X = placeOf(point.X), Y = Within(point.Y), Band = band };
        }

        var series = Curves.Select(curve => curve with { Points = [.. curve.Points.Where(point => !double.IsNaN(point.Y)).Select(Moved)] });
        return new(x, y with { Title = "" }, [.. series.Where(curve => curve.Points.Count > 0)]) { Heading = Heading };
    }
}
