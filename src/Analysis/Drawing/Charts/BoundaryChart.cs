using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>One measure over a boundary's ratio: the axes, and curves that stay within them.</summary>
internal sealed class BoundaryChart
{
    /// <summary>The padding at each end of a linear axis, as a fraction. It keeps curves at 0 and 100 % off the frame.</summary>
    private const double _margin = 0.04;

    /// <summary>"Never" is drawn at this multiple of the longest time.</summary>
    private const double _neverFactor = 5;

    private readonly bool _isShare;
    private readonly double _neverAt = double.PositiveInfinity;

    /// <summary>The first curve must have points. Without a unit, the values are shares.</summary>
    internal BoundaryChart(BoundaryKind kind, string heading, AxisUnit unit, bool isLogarithmic, IReadOnlyList<BoundaryCurve> curves)
    {
        _isShare = unit == AxisUnit.None;
        var (first, last, ratio) = (curves[0].Points[0].Ratio, curves[0].Points[^1].Ratio, BoundaryVerdict.RatioOf(kind));
        (first, last) = (Math.Min(first, 0.99), Math.Max(last, 1.01));
        X = kind == BoundaryKind.ReplayRate
            ? new Axis("ratio", ratio, AxisUnit.None, AxisScale.Linear, 0, Math.Ceiling(10 * last) / 10, 1)
            : new Axis("ratio", ratio, AxisUnit.None, AxisScale.Logarithmic, RoundNumber.AtMost(first), RoundUp(last), 1);

        double[] all = [.. curves.SelectMany(curve => curve.Points).Select(point => point.Found.Value)];
        double[] finite = [.. all.Where(double.IsFinite).DefaultIfEmpty(1)];
        if (isLogarithmic)
        {
            var (least, most) = (RoundNumber.AtMost(Math.Max(finite.Min(), CellTimes.LowestS)), Math.Max(finite.Max(), 1));
            _neverAt = all.Any(double.IsPositiveInfinity) ? _neverFactor * most : _neverAt;
            var top = 1.5 * (double.IsFinite(_neverAt) ? _neverAt : most);
            Y = new Axis("time", heading, unit, AxisScale.Logarithmic, least, top, 1);
        }
        else
        {
            var most = Math.Max(finite.Max(), 1);
            Y = new Axis("value", heading, unit, AxisScale.Linear, -_margin * most, (1 + _margin) * most, 1);
        }

        Curves = [.. curves.Select(WithinAxes).Where(curve => curve.Points.Count > 0)];
    }

    /// <summary>Where the boundary lies, if that is not at 1.</summary>
    internal double? Marked { get; init; }

    internal Axis X { get; }

    internal Axis Y { get; }

    internal IReadOnlyList<BoundaryCurve> Curves { get; }

    internal IReadOnlyList<Tick> YTicks(double lengthPx, double textSizePx)
    {
        Tick At(double value, string label) => new(value, label, Y.FractionOf(value) * lengthPx, Y.FractionOf(value) * lengthPx);
        if (_isShare)
        {
            return [.. new[] { 0, 0.25, 0.5, 0.75, 1 }.Select(share => At(share, NumberText.ExactPercent(share)))];
        }

        var ticks = Ticks.Choose(Y, lengthPx, textSizePx, isVertical: true);
        return double.IsFinite(_neverAt) ? [.. ticks.Where(tick => tick.Value < _neverAt / 2), At(_neverAt, NumberText.Never)] : ticks;
    }

    private static double RoundUp(double value) => 1 / RoundNumber.AtMost(1 / value);

    /// <summary>Leaves out points without a value, and moves "never" and open intervals onto the axis.</summary>
    private BoundaryCurve WithinAxes(BoundaryCurve curve)
    {
        double On(double value, double otherwise) => Math.Clamp(Math.Min(double.IsNaN(value) ? otherwise : value, _neverAt), Y.Min, Y.Max);
        Measured Moved(Measured one) =>
            new(On(one.Value, 0), new Interval(On(one.Interval.Low, one.Value), On(one.Interval.High, one.Value)));
        return curve with
        {
            Points = [.. curve.Points.Where(point => !double.IsNaN(point.Found.Value))
                .Select(point => (point.Ratio, Moved(point.Found)))],
        };
    }
}

/// <summary>A curve. A page hides it together with <c>Version</c>. <c>Style</c> is the index of its colour.</summary>
internal sealed record BoundaryCurve(ProtocolVersion Version, int Style, IReadOnlyList<(double Ratio, Measured Found)> Points)
{
    internal string Label { get; init; } = Version.Label;

    internal bool IsMain { get; init; }

    /// <summary>Whether it is only there for comparison.</summary>
    internal bool IsFaint { get; init; }
}
