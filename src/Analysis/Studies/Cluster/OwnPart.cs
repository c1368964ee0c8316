using WalSweep.Analysis.Maps;
using PointPx = WalSweep.Analysis.Charts.PointPx;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// The part of a map that the config contains. <c>X</c> and <c>Y</c> are the places of its only value on an axis, or null if it spans
/// that axis. So the part is the whole map, a line or a point.
/// </summary>
internal sealed record OwnPart(double? X, double? Y)
{
    private const int _samples = 256;

    /// <summary>A named stretch may end this far short of a line, because edges are tested in steps.</summary>
    private const double _near = 0.0125;

    internal bool IsWhole => X is null && Y is null;

    internal List<PointPx[]> Lines
    {
        get
        {
            PointPx[]?[] lines = [X is { } x ? [new(x, 0), new(x, 1)] : null, Y is { } y ? [new(0, y), new(1, y)] : null];
            return [.. lines.OfType<PointPx[]>()];
        }
    }

    /// <summary>The outcomes at evenly spaced places.</summary>
    internal IReadOnlyList<OutcomeKind> SampleOf(ClusterPanel panel) => IsWhole ? panel.Sample :
    [
        .. Enumerable.Range(0, _samples).Select(index => (index + 0.5) / _samples)
            .Select(along => PointKind.OutcomeOf(panel.Outlines.KindAt(X ?? along, Y ?? along))),
    ];

    internal List<OutcomeKind> OutcomesOf(ClusterPanel panel) =>
        [.. (IsWhole ? panel.Outlines.Regions.Select(region => PointKind.OutcomeOf(region.Kind)) : SampleOf(panel)).Distinct()];

    internal bool Meets(List<PointPx> edge) => Lines.TrueForAll(line =>
        Polyline.PiecesOf(edge).Any(piece => Polyline.Distance((line[0], line[1]), (piece.From, piece.To)) < _near));
}
