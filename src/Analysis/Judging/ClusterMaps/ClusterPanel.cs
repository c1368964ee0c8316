using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.ClusterMaps;

/// <summary>
/// One version's map of a cluster, and how many trials it took. Versions that have the same trials share one <c>Outlines</c>.
/// </summary>
internal sealed record ClusterPanel(ProtocolVersion Version, Outlines Outlines, List<NamedEdge> NamedEdges, int Trials)
{
    private const int _across = 32;

    private readonly Lazy<OutcomeKind[]> _sample = new(() => SampleOf(Outlines));

    /// <summary>The outcomes on an even grid, for comparing areas.</summary>
    internal IReadOnlyList<OutcomeKind> Sample => _sample.Value;

    internal bool IsFlat => Outlines.Edges.Count == 0;

    private static OutcomeKind[] SampleOf(Outlines outlines)
    {
        double[] places = [.. Enumerable.Range(0, _across).Select(cell => (cell + 0.5) / _across)];
        var kinds = new int[_across * _across];
        for (var row = 0; row < _across; row++)
        {
            outlines.FindKinds(places, places[row], kinds.AsSpan(row * _across, _across));
        }

        return Array.ConvertAll(kinds, PointKind.OutcomeOf);
    }
}

/// <summary>The panels of each view, as plain data. Panels that share their outlines are saved once, and still share them later.</summary>
internal sealed record SavedPanels(List<SavedPanels.Traced> Distinct, List<List<SavedPanels.Use>> Views)
{
    internal static SavedPanels From(List<List<ClusterPanel>> views)
    {
        var distinct = views.SelectMany(panels => panels).DistinctBy(panel => panel.Outlines).ToList();
        Use UseOf(ClusterPanel panel) => new(panel.Version.Name, distinct.FindIndex(one => one.Outlines == panel.Outlines));
        var traced = distinct.ConvertAll(panel => new Traced(panel.Outlines, panel.NamedEdges, panel.Trials));
        return new(traced, views.ConvertAll(panels => panels.ConvertAll(UseOf)));
    }

    internal List<List<ClusterPanel>> ToViews(List<ProtocolVersion> versions)
    {
        var distinct = Distinct.ConvertAll(one => new ClusterPanel(versions[0], one.Outlines, one.NamedEdges, one.Trials));
        ClusterPanel PanelOf(Use use) => distinct[use.Index] with { Version = ProtocolVersion.Find(use.Version, versions)! };
        return Views.ConvertAll(uses => uses.ConvertAll(PanelOf));
    }

    internal sealed record Traced(Outlines Outlines, List<NamedEdge> NamedEdges, int Trials);

    internal sealed record Use(string Version, int Index);
}
