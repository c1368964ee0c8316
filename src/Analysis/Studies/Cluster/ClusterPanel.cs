using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Studies;

/// <summary>One version's map of a cluster, and how many trials it took.</summary>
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

/// <summary>A panel as plain data, for the report's cache.</summary>
internal sealed record SavedPanel(string Version, Outlines Outlines, List<NamedEdge> NamedEdges, int Trials)
{
    internal static SavedPanel Of(ClusterPanel panel) => new(panel.Version.Name, panel.Outlines, panel.NamedEdges, panel.Trials);

    internal ClusterPanel ToPanel(List<ProtocolVersion> versions) =>
        new(ProtocolVersion.Find(Version, versions)!, Outlines, NamedEdges, Trials);
}
