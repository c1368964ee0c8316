using System.Runtime.InteropServices;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.ClusterMaps;

/// <summary>
/// One version's map of a cluster, and how many trials it took. Versions that have the same trials share one <c>Outlines</c>.
/// </summary>
internal sealed record ClusterPanel(ProtocolVersion Version, Outlines Outlines, List<NamedEdge> NamedEdges, int Trials)
{
    private const int _across = 32;

    private readonly Lazy<Fate[]> _sample = new(() => SampleOf(Outlines));

    /// <summary>The outcomes on an even grid, for comparing areas.</summary>
    internal IReadOnlyList<Fate> Sample => _sample.Value;

    internal bool IsFlat => Outlines.Edges.Count == 0;

    /// <summary>Writes the panels of each view. Those that share their outlines are written once.</summary>
    internal static void Write(BinaryWriter writer, List<List<ClusterPanel>> views)
    {
        void Line(int one, int other, List<PointPx> points)
        {
            writer.Write(one);
            writer.Write(other);
            writer.WriteAll<PointPx>(CollectionsMarshal.AsSpan(points));
        }

        var distinct = views.SelectMany(panels => panels).DistinctBy(panel => panel.Outlines).ToList();
        writer.WriteEach(distinct, panel =>
        {
            writer.WriteEach(panel.Outlines.Regions, region => Line(region.Kind, 0, region.Points));
            writer.WriteEach(panel.Outlines.Edges, edge => Line(edge.Left, edge.Right, edge.Points));
            writer.Write(panel.Outlines.Cells);
            writer.Write(panel.Outlines.Evaluations);
            writer.WriteEach(panel.NamedEdges, edge =>
            {
                writer.Write(edge.Words.Label);
                writer.Write(edge.Words.Clause);
                Line(edge.EndsCatchup ? 1 : 0, 0, edge.Points);
            });
            writer.Write(panel.Trials);
        });
        writer.WriteEach(views, panels => writer.WriteEach(panels, panel =>
        {
            writer.Write(distinct.FindIndex(one => one.Outlines == panel.Outlines));
            writer.Write(panel.Version.Name);
        }));
    }

    internal static List<List<ClusterPanel>> Read(BinaryReader reader, List<ProtocolVersion> versions)
    {
        Edge Line() => new(reader.ReadInt32(), reader.ReadInt32(), [.. reader.ReadAll<PointPx>()]);
        static Outline Region(Edge line) => new(line.Left, line.Points);
        static NamedEdge Named(EdgeWords words, Edge line) => new(words, line.Points, EndsCatchup: line.Left == 1);
        var distinct = reader.ReadEach(_ => new ClusterPanel(
            versions[0], new(reader.ReadEach(_ => Region(Line())), reader.ReadEach(_ => Line()), reader.ReadInt32(), reader.ReadInt32()),
            reader.ReadEach(_ => Named(new(reader.ReadString(), reader.ReadString()), Line())), reader.ReadInt32()));
        return reader.ReadEach(_ => reader.ReadEach(_ =>
            distinct[reader.ReadInt32()] with { Version = ProtocolVersion.Find(reader.ReadString(), versions)! }));
    }

    private static Fate[] SampleOf(Outlines outlines)
    {
        double[] places = [.. Enumerable.Range(0, _across).Select(cell => (cell + 0.5) / _across)];
        var kinds = new int[_across * _across];
        for (var row = 0; row < _across; row++)
        {
            outlines.FindKinds(places, places[row], kinds.AsSpan(row * _across, _across));
        }

        return Array.ConvertAll(kinds, PointKind.FateOf);
    }
}
