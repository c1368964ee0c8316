using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.ClusterMaps;

/// <summary>
/// One version's map of a cluster, and how many trials it took. Versions that have the same trials share one <c>Outlines</c>.
/// </summary>
internal sealed record ClusterPanel(ProtocolVersion Version, Outlines Outlines, List<RuledEdge> Rules, int Trials)
{
    private const int _across = 32;

    /// <summary>The outcomes on an even grid, for comparing areas.</summary>
    internal IReadOnlyList<Fate> Sample { get; } =
    [
        .. Enumerable.Range(0, _across * _across).Select(cell =>
            PointKind.FateOf(Outlines.KindAt(((cell % _across) + 0.5) / _across, ((cell / _across) + 0.5) / _across))),
    ];

    internal bool IsFlat => Outlines.Edges.Count == 0;

    /// <summary>
    /// How much the versions that ever catch up differ: how many different maps they have, and the mean share on which two disagree.
    /// </summary>
    internal static (int Maps, double Share) SpreadOf(IEnumerable<ClusterPanel> panels)
    {
        List<ClusterPanel> drawn = [.. panels.Where(panel => panel.Sample.Contains(Fate.CaughtUp))];
        var maps = drawn.Where((panel, index) => !drawn.Take(index).Any(other => other.Outlines.LooksLike(panel.Outlines))).Count();
        var shares = drawn.SelectMany((panel, index) => drawn.Take(index)
            .Select(other => panel.Sample.Zip(other.Sample, (own, its) => own == its ? 0 : 1.0).Average()));
        return (maps, shares.DefaultIfEmpty().Average());
    }
}
