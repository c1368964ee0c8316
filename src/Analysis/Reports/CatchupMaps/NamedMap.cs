using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Reports;

/// <summary>A map's counts, and the name of the figure that shows them.</summary>
internal sealed record NamedMap(MapCounts Counts, string Name)
{
    /// <summary>Those of some maps that the sweep has, in the given order.</summary>
    internal static List<NamedMap> Find(SweepFindings findings, (string Map, string Name)[] figures)
    {
        List<NamedMap> found = [];
        foreach (var (map, name) in figures)
        {
            if (findings.MapOf(map) is { } counts)
            {
                found.Add(new(counts, name));
            }
        }

        return found;
    }
}
