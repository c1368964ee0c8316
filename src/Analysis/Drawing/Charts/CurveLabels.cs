using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// Places each version's name where its curve is farthest from the others. A curve that overlaps another, or has no room, is left to
/// the legend.
/// </summary>
internal sealed class CurveLabels(BoxPx plot, List<PointPx>[] curves, IEnumerable<double> uprightLinesPx)
{
    private const double _gapPx = 6;
    private const double _heightPx = 13;

    /// <summary>The spacing of points along a curve in the search for free space.</summary>
    private const double _stepPx = 3;

    /// <summary>A curve this far from the others is clearly separate.</summary>
    private const double _farPx = 24;

    /// <summary>A name nearer than this to another curve would be ambiguous.</summary>
    private const double _leastApartPx = 4;

    /// <summary>The room between a name and any curve.</summary>
    private const double _clearPx = 1.5;

    private readonly List<BoxPx> _taken = [.. uprightLinesPx.Select(x => plot with { X = x, Width = 1 })];
    private readonly PointPx[][] _dense = [.. curves.Select(line => line.Count == 0 ? [] : Polyline.Spaced(line, _stepPx).ToArray())];

    /// <summary>Reserves room for a name and returns the start of its baseline; null if there is no room.</summary>
    internal PointPx? Place(int index, string name)
    {
        var widthPx = DisplayText.WidthPx(name, Theme.LabelSizePx * DisplayText.BoldFactor);
        (BoxPx Box, double ApartPx)? best = null;
        for (var point = _dense[index].Length - 1; point >= 0 && best?.ApartPx != _farPx; point--)
        {
            var at = _dense[index][point];
            var apartPx = ApartPx(index, at);
            if (apartPx <= (best?.ApartPx ?? _leastApartPx))
            {
                continue;
            }

            BoxPx[] places =
            [
                new(at.X + _gapPx, at.Y - (_heightPx / 2), widthPx, _heightPx),
                new(at.X + _gapPx, at.Y - _heightPx - 2, widthPx, _heightPx),
                new(at.X - _gapPx - widthPx, at.Y - (_heightPx / 2), widthPx, _heightPx),
                new(at.X - _gapPx - widthPx, at.Y + 2, widthPx, _heightPx),
            ];
            var free = Array.FindIndex(places, IsFree);
            if (free >= 0)
            {
                best = (places[free], apartPx);
            }
        }

        if (best is not { Box: var box })
        {
            return null;
        }

        _taken.Add(box);
        return new PointPx(box.X, box.Bottom - 3);
    }

    /// <summary>The distance from a point to the nearest other curve, at most <see cref="_farPx"/>.</summary>
    private double ApartPx(int index, PointPx at)
    {
        var nearestPx = _farPx;
        for (var other = 0; other < _dense.Length; other++)
        {
            foreach (var point in other == index ? [] : Between(_dense[other], at.X - _farPx, at.X + _farPx))
            {
                nearestPx = Math.Min(nearestPx, Polyline.Distance(point, at));
            }
        }

        return nearestPx;
    }

    private bool IsFree(BoxPx box)
    {
        var near = box.Grown(_clearPx);
        foreach (var points in _dense)
        {
            foreach (var point in Between(points, near.X, near.Right))
            {
                if (point.Y > near.Y && point.Y < near.Bottom)
                {
                    return false;
                }
            }
        }

        return plot.Contains(box, 0) && !_taken.Exists((box with { X = box.X - _gapPx, Width = box.Width + (2 * _gapPx) }).Overlaps);
    }

    /// <summary>The points within a horizontal range. Curves run from left to right.</summary>
    private static ReadOnlySpan<PointPx> Between(PointPx[] points, double leftPx, double rightPx)
    {
        return points.AsSpan(CountLeftOf(leftPx)..CountLeftOf(rightPx));

        int CountLeftOf(double x)
        {
            var (low, high) = (0, points.Length);
            while (low < high)
            {
                var middle = (low + high) / 2;
                (low, high) = points[middle].X < x ? (middle + 1, high) : (low, middle);
            }

            return low;
        }
    }
}
