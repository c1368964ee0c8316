using WalSweep.Analysis.Charts;

namespace WalSweep.Analysis.Studies;

/// <summary>Arranges the maps of one cluster in a row.</summary>
internal static class ClusterRow
{
    /// <summary>The row of a report; null if no map could be drawn.</summary>
    internal static MapRow? Of(ClusterView view) =>
        view is { Map: { } map, Panels.Count: > 0 } ? Of(map, view.Panels, ClusterMap.Name).WithoutFlatMaps().Merged() : null;

    /// <summary>A map for each version. <see cref="MapRow.Merged"/> joins those that are the same.</summary>
    internal static MapRow Of(ClusterMap map, List<ClusterPanel> panels, string name)
    {
        var title = panels.Count == 0 ? new("", []) : ClusterTitle.Of(panels, map.Part, map.PartName);
        static EdgeName NameOf(NamedEdge edge) => new(edge.Words.Label, edge.Points);
        MapPanel MapOf(ClusterPanel panel) => new(panel.Version, panel.Version.Label, panel.Outlines, panel.NamedEdges.ConvertAll(NameOf))
        {
            IsInTitle = title.Versions.Contains(panel.Version),
            Detail = map.OwnRetention(panel.Version),
        };
        var whiteLine = map.Part.IsWhole ? null : $"White line: the config's {map.PartName}. The rest is \"what if\".";
        var drawn = panels.ConvertAll(MapOf);
        var marked = map.HasOwnFault ? title.Text : $"What if: {title.Text}";
        return new(name, marked, map.Description, map.Across.Axis, map.Up.Axis, ClusterLooks.OfPoints, drawn)
        {
            Notes = [.. new[] { map.RetentionCap(), whiteLine }.OfType<string>()],
            Marks = map.Part.Lines,
        };
    }
}
