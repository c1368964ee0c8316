using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>Finds room for labels within a box, clear of its lines and of each other.</summary>
internal sealed class LabelRoom(BoxPx box)
{
    /// <summary>A line is remembered as points this far apart, and places are tried on a grid of this step.</summary>
    private const double _stepPx = 5, _clearPx = 3;

    private readonly List<BoxPx> _taken = [];

    internal void Avoid(IReadOnlyList<PointPx> line) =>
        _taken.AddRange(Polyline.Spaced([.. line], _stepPx).Select(point => BoxPx.Around(point, _stepPx)));

    internal void Avoid(BoxPx taken) => _taken.Add(taken);

    /// <summary>Takes the allowed, free place whose edge is nearest to a point. Null if there is none within reach.</summary>
    internal BoxPx? TakeNear(PointPx point, double widthPx, double heightPx, double reachPx, Func<BoxPx, bool>? isAllowed = null)
    {
        // Of places that are equally near, the centred one wins, and then the lower one.
        const double Centring = 0.1, Lowering = 0.05;
        double DistanceOf(BoxPx place) => Polyline.Distance(
            point, new(Math.Clamp(point.X, place.X, place.Right), Math.Clamp(point.Y, place.Y, place.Bottom)));
        double CostOf(BoxPx place) =>
            DistanceOf(place) + (Centring * Math.Abs(place.Middle.X - point.X)) + (Lowering * (point.Y - place.Middle.Y));
        var near = Places(widthPx, heightPx).Where(place => DistanceOf(place) <= reachPx).OrderBy(CostOf);
        foreach (var place in near.Where(place => IsFree(place) && isAllowed?.Invoke(place) != false))
        {
            _taken.Add(place);
            return place;
        }

        return null;
    }

    private bool IsFree(BoxPx place) => !_taken.Exists(place.Grown(_clearPx).Overlaps);

    private IEnumerable<BoxPx> Places(double widthPx, double heightPx)
    {
        for (var left = box.X + _clearPx; left + widthPx <= box.Right; left += _stepPx)
        {
            for (var top = box.Y; top + heightPx <= box.Bottom - _clearPx; top += _stepPx)
            {
                yield return new(left, top, widthPx, heightPx);
            }
        }
    }
}
