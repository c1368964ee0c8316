using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>One measure over a boundary's ratio: the axes, and curves that stay within them.</summary>
internal static class BoundaryChart
{
    /// <summary>The padding at each end of a linear axis, as a fraction. It keeps curves at 0 and 100 % off the frame.</summary>
    private const double _margin = 0.04;

    /// <summary>"Never" is drawn at this multiple of the longest time.</summary>
    private const double _neverFactor = 5;

    /// <summary>
    /// The first curve must have points. Without a unit, the values are shares. <paramref name="marked"/> is where the boundary lies, if
    /// that is not at 1.
    /// </summary>
    internal static Chart Of(BoundaryKind kind, string heading, AxisUnit unit, bool isLogarithmic, Series[] curves, double? marked = null)
    {
        var (first, last, ratio) = (curves[0].Points[0].X, curves[0].Points[^1].X, BoundaryVerdict.RatioOf(kind));
        (first, last) = (Math.Min(first, 0.99), Math.Max(last, 1.01));
        var x = new ChartAxis(kind == BoundaryKind.ReplayRate
            ? new Axis("ratio", ratio, AxisUnit.None, AxisScale.Linear, 0, Math.Ceiling(10 * last) / 10, 1)
            : new Axis("ratio", ratio, AxisUnit.None, AxisScale.Logarithmic, RoundNumber.AtMost(first), RoundUp(last), 1));
        List<(double, string)> lines = [(1, Theme.BandStyle)];
        if (marked is { } limit)
        {
            x = x with { OwnTicks = [(limit, BoundaryVerdict.RatioText(limit))] };
            lines.Add((limit, Theme.CurveStyle(1)));
        }

        double[] all = [.. curves.SelectMany(curve => curve.Points).Select(point => point.Y)];
        double[] finite = [.. all.Where(double.IsFinite).DefaultIfEmpty(1)];
        var (least, most) = (RoundNumber.AtMost(Math.Max(finite.Min(), CellTimes.LowestS)), Math.Max(finite.Max(), 1));
        if (!isLogarithmic)
        {
            // Make room for the bands, but leave the curves at least half of the height.
            var ends = curves.Where(curve => !curve.IsFaint).SelectMany(curve => curve.Points).Select(point => point.Band!.Value.High);
            most = Math.Clamp(ends.Where(double.IsFinite).Append(most).Max(), most, 2 * most);
        }

        var hasNever = isLogarithmic && all.Any(double.IsPositiveInfinity);
        var (neverAt, top) = hasNever ? (_neverFactor * most, _neverFactor * most) : (double.PositiveInfinity, most);
        var up = isLogarithmic
            ? new Axis("time", heading, unit, AxisScale.Logarithmic, least, 1.5 * top, 1)
            : new Axis("value", heading, unit, AxisScale.Linear, -_margin * most, (1 + _margin) * most, 1);
        var y = unit == AxisUnit.None ? ChartAxis.InQuarters(up) : new(up);
        if (hasNever)
        {
            y = y with { OwnTicks = [(neverAt, NumberText.Never)], LabelOf = tick => tick.Value < neverAt / 2 ? tick.Label : "" };
        }

        var series = curves.Select(curve => WithinAxes(curve, neverAt)).Where(curve => curve.Points.Count > 0);
        return new(x with { Title = ratio }, y with { Title = "" }, [.. series]) { Heading = heading, VerticalLines = lines };
    }

    internal static Series CurveOf(ProtocolVersion version, int style, IEnumerable<(double Ratio, Measured Found)> points) =>
        new(version.Label, style, [.. points.Select(at => new ChartPoint(at.Ratio, at.Found.Value, at.Found.Interval))])
        {
            Version = version,
        };

    private static double RoundUp(double value) => 1 / RoundNumber.AtMost(1 / value);

    /// <summary>Leaves out points without a value, and moves "never" and open intervals onto the axis.</summary>
    private static Series WithinAxes(Series curve, double neverAt)
    {
        ChartPoint Moved(ChartPoint point)
        {
            double On(double value) => Math.Min(double.IsNaN(value) ? point.Y : value, neverAt);
            return new(point.X, On(point.Y), new Interval(On(point.Band!.Value.Low), On(point.Band.Value.High)));
        }

        return curve with { Points = [.. curve.Points.Where(point => !double.IsNaN(point.Y)).Select(Moved)] };
    }
}
