using PointPx = WalSweep.Analysis.Charts.PointPx;

namespace WalSweep.Analysis.Maps;

/// <summary>A place on a <see cref="FormulaLine"/>.</summary>
/// <param name="X">Its value on the horizontal axis.</param>
/// <param name="Y">Its value on the vertical axis.</param>
/// <param name="Point">Where it is drawn, in fractions of the axes.</param>
/// <param name="Lower">A cell away, where the ratio is lower. The cell on the line itself can go either way.</param>
/// <param name="Higher">The same on the other side.</param>
internal sealed record Station(double X, double Y, PointPx Point, PointPx Lower, PointPx Higher);

/// <summary>The line on a map where a ratio is 1, at even steps along one axis. A station is null where the map lacks the line.</summary>
internal sealed record FormulaLine(Axis Along, List<Station?> Stations)
{
    internal const int Segments = 192;

    private const int _bisections = 64;

    /// <summary>The ratio takes the values of the two axes, and is NaN where it is unknown.</summary>
    internal static FormulaLine Of(Axis x, Axis y, Func<double, double, double> ratio)
    {
        // Along listed values, the line has a step for each.
        var prefersAcross = x.HasListedValues && !y.HasListedValues;
        var line = Follow(x, y, ratio, runsAcross: prefersAcross);
        return line.Stations.Exists(station => station is not null) ? line : Follow(x, y, ratio, runsAcross: !prefersAcross);
    }

    private static FormulaLine Follow(Axis x, Axis y, Func<double, double, double> ratio, bool runsAcross)
    {
        var (along, solved) = runsAcross ? (x, y) : (y, x);
        PointPx Pair(double onAlong, double onSolved) => runsAcross ? new(onAlong, onSolved) : new(onSolved, onAlong);
        Station? StationAt((double Value, double DrawnAt) at)
        {
            var value = Solve(solved, tried => runsAcross ? ratio(at.Value, tried) : ratio(tried, at.Value), out var isRising);
            if (double.IsNaN(value))
            {
                return null;
            }

            var (values, middle, place) = (Pair(at.Value, value), along.DrawnAt(at.Value), solved.DrawnAt(value));
            var step = (isRising ? 1 : -1) * (solved.HasListedValues ? 0.5 : 1) / solved.CellCount;
            return new(values.X, values.Y, Pair(along.DrawnAt(at.DrawnAt), place), Pair(middle, place - step), Pair(middle, place + step));
        }

        return new(along, [.. along.CurveValues(Segments).Select(StationAt)]);
    }

    /// <summary>The value of an axis at which a ratio is 1; NaN if it has none.</summary>
    private static double Solve(Axis axis, Func<double, double> ratioAt, out bool isRising)
    {
        var (low, high) = (axis.Min, double.IsFinite(axis.Max) ? axis.Max : axis.EdgeAt(axis.CellCount - 2));
        isRising = ratioAt(low) < 1 && ratioAt(high) > 1;
        if (!isRising && !(ratioAt(low) > 1 && ratioAt(high) < 1))
        {
            return double.NaN;
        }

        for (var step = 0; step < _bisections; step++)
        {
            var middle = (low + high) / 2;
            (low, high) = ratioAt(middle) < 1 == isRising ? (middle, high) : (low, middle);
        }

        return low;
    }
}
