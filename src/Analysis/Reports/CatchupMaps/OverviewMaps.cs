using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Reports;

/// <summary>The maps with one panel for each version, in which a cell mixes all values of the other parameters.</summary>
internal static class OverviewMaps
{
    /// <summary>A map of how often replicas catch up, or of how often they do not recover.</summary>
    internal static RegionChart Of(SweepFindings findings, MapCounts map, OutcomeKind subject)
    {
        List<RegionPanel> panels = [.. FineMaps.OnOverviews(findings.Config).Select(index => PanelOf(findings, map, index, subject))];
        var worst = panels.MaxBy(panel => panel.Cells.All.NotRecovered)!;
        var title = subject == OutcomeKind.NotRecovered ? StrandedTitle(worst) : CaughtUpTitle(findings, map);
        var drawn = new RegionMap(panels, panel => MapFigures.HoverTexts(findings, map, panel.Version)) { Subject = subject };
        return RegionChart.Of(drawn, new(title, "", RegionText.AllScenarios(findings.NameAndProgress, findings.Scenarios, panels)));
    }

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

        // The middle of the plane is where the backlog equals the retention.
        var isPlane = map.Map.Name == MapPlan.Plane;
        var columns = Math.Max(1, x.CellCount / (isPlane ? 2 : 4));
        var left = cells.Within(0, columns, 0, rows);
        var right = cells.Within(x.CellCount - columns, x.CellCount, 0, rows);
        static string Share(OutcomeCounts counts) => NumberText.Percent(counts.ShareOf(OutcomeKind.CaughtUp));
        var ignoresAxis = isPlane && version.ReservesToBreakEven;
        if (ignoresAxis || left.Total == 0 || right.Total == 0 || Share(left) == Share(right))
        {
            return $"{version.Label} catches up in {Share(cells.All)} of scenarios";
        }

        var low = isPlane ? "within the retention" : $"if the {x.Label} is up to {x.Text(x.RangeOf(columns - 1).To)}";
        var high = isPlane ? "beyond it" : $"if it is {x.Text(x.EdgeAt(x.CellCount - columns))} or more";
        return $"{version.Label} catches up in {Share(left)} {low}, and in {Share(right)} {high}";
    }

    /// <summary>A small mark needs a large cell to be seen.</summary>
    private static RegionPanel PanelOf(SweepFindings findings, MapCounts map, int version, OutcomeKind subject)
    {
        var cells = subject == OutcomeKind.NotRecovered ? map.Kinds.GridOf(version) : CellsOf(findings, map, version);
        return new(findings.Config.Protocols[version], cells.MergedIfSparse());
    }

    /// <summary>It names the top third of the map if most of the version's stranded replicas are there.</summary>
    private static string StrandedTitle(RegionPanel panel)
    {
        var (cells, y) = (panel.Cells, panel.Cells.Y);
        var lowestRow = 2 * y.CellCount / 3;
        var top = cells.Within(0, cells.X.CellCount, lowestRow, y.CellCount);
        var isMostlyAtTop = 2 * top.NotRecovered > cells.All.NotRecovered && 2 * top.Total < cells.All.Total;
        var where = isMostlyAtTop ? $", mostly where the {y.Label} is {y.Text(y.EdgeAt(lowestRow))} or more" : "";
        var share = NumberText.Percent(cells.All.ShareOf(OutcomeKind.NotRecovered));
        return $"{panel.Version.Label} does not recover in {share} of scenarios{where}";
    }
}
