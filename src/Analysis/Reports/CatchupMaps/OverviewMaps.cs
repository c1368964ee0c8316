using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Reports;

/// <summary>The cells and the title of a map in which a cell mixes all values of the other parameters.</summary>
internal static class OverviewMaps
{
    /// <summary>A version's outcomes on a map, in the smallest cells that were counted.</summary>
    internal static OutcomeGrid CellsOf(SweepFindings findings, MapCounts map, int version) =>
        findings.Counts.Find<FineMaps>()?.CellsOf(map.Map, version) ?? map.Kinds.GridOf(version);

    /// <summary>The version that titles are about. If exactly one protocol comes from another program, it is that one.</summary>
    internal static ProtocolVersion MainOf(SweepConfig config)
    {
        List<ProtocolVersion> versions = [.. FineMaps.OnOverviews(config).Select(index => config.Protocols[index])];
        return versions.FindAll(version => !version.IsBuiltIn) is [var own]
            ? own
            : versions.Preferring(version => version == ProtocolVersion.V2).Preferring(VersionRegions.UsesSweptRetention)[^1];
    }

    /// <summary>Of versions in reading order, the one that a title is about: another program's protocol, or else the newest.</summary>
    internal static ProtocolVersion NewestOf(IEnumerable<ProtocolVersion> versions) => versions.ToList()
        .Preferring(version => !version.IsBuiltIn)
        .Preferring(version => !version.IsVariant)
        .Preferring(version => version.ComparedWith is not null || ProtocolVersion.Generations.Contains(version))
        .LastOrDefault()!;

    /// <summary>Compares the main version's catch-ups at the two ends of the horizontal axis.</summary>
    internal static string CaughtUpTitle(SweepFindings findings, MapCounts map)
    {
        var version = MainOf(findings.Config);
        var cells = map.Kinds.GridOf(findings.IndexOf(version));
        var (x, rows) = (cells.X, cells.Y.CellCount);

        var columns = Math.Max(1, x.CellCount / 4);
        var left = cells.Within(0, columns, 0, rows);
        var right = cells.Within(x.CellCount - columns, x.CellCount, 0, rows);
        static string Share(OutcomeCounts counts) => NumberText.Percent(counts.ShareOf(OutcomeKind.CaughtUp));
        if (left.Total == 0 || right.Total == 0 || Share(left) == Share(right))
        {
            return $"{version.Label} catches up in {Share(cells.All)} of scenarios";
        }

        var low = $"if the {x.Label} is up to {x.Text(x.RangeOf(columns - 1).To)}";
        var high = $"if it is {x.Text(x.EdgeAt(x.CellCount - columns))} or more";
        return $"{version.Label} catches up in {Share(left)} {low}, and in {Share(right)} {high}";
    }
}
