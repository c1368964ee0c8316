using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>Finds room for labels within a box, clear of its lines and of each other.</summary>
/// <remarks>A line is remembered as points <paramref name="stepPx"/> apart, and places are tried on a grid of that step.</remarks>
internal sealed class LabelRoom(BoxPx box, double stepPx = 5)
{
    private readonly double _clearPx = 0.6 * stepPx;
    private readonly List<BoxPx> _taken = [];

    internal void Avoid(IReadOnlyList<PointPx> line) =>
        _taken.AddRange(Polyline.Spaced([.. line], stepPx).Select(point => BoxPx.Around(point, stepPx)));

    internal void Avoid(BoxPx taken) => _taken.Add(taken);

    /// <summary>Takes the allowed, free place whose edge is nearest to a point. Null if there is none within reach.</summary>
    internal BoxPx? TakeNear(PointPx point, TextBlock text, double reachPx, Func<BoxPx, bool> isAllowed)
    {
        // Of places that are equally near, the centred one wins, and then the lower one.
        const double Centring = 0.1, Lowering = 0.05;
        double DistanceOf(BoxPx place) => Polyline.Distance(
            point, new(Math.Clamp(point.X, place.X, place.Right), Math.Clamp(point.Y, place.Y, place.Bottom)));
        double CostOf(BoxPx place) =>
            DistanceOf(place) + (Centring * Math.Abs(place.Middle.X - point.X)) + (Lowering * (point.Y - place.Middle.Y));
        var near = Places(text, BoxPx.Around(point, 2 * reachPx)).Where(place => DistanceOf(place) <= reachPx).OrderBy(CostOf);
        foreach (var place in near.Where(place => IsFree(place) && isAllowed(place)))
        {
            _taken.Add(place);
            return place;
        }

        return null;
    }

    private bool IsFree(BoxPx place) => !_taken.Exists(place.Grown(_clearPx).Overlaps);

    private IEnumerable<BoxPx> Places(TextBlock text, BoxPx reach)
    {
        var (widthPx, heightPx) = (text.WidthPx, text.HeightPx);
        var (lastLeft, lastTop) = (Math.Min(reach.Right, box.Right - widthPx), Math.Min(reach.Bottom, box.Bottom - _clearPx - heightPx));
        for (var left = Math.Max(box.X + _clearPx, reach.X - widthPx); left <= lastLeft; left += stepPx)
        {
            for (var top = Math.Max(box.Y, reach.Y - heightPx); top <= lastTop; top += stepPx)
            {
                yield return new(left, top, widthPx, heightPx);
            }
        }
    }
}
