using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Studies;

/// <summary>What the counts of the whole sweep have for the report's map.</summary>
/// <param name="Rows">In ascending order. In an older folder, they can lack versions.</param>
/// <param name="HasOneMode">False if each cell mixes durability modes.</param>
/// <param name="IsClean">False if cells mix what a sample can keep apart, or if the panels differ in their scenarios.</param>
internal sealed record CountedMap(List<RetentionRow> Rows, bool HasOneMode, bool IsClean)
{
    /// <summary>Null if the sweep counted no map, or if its scenarios are too few.</summary>
    internal static CountedMap? Of(SweepFindings findings, List<ProtocolVersion> versions)
    {
        bool HasTrials(MapCounts map) => findings.Scenarios - map.Kinds.OutsideCount(findings.IndexOf(versions[0])) >= Sample.Least;
        string[] names = [MapPlan.OutageByWriteRate, MapPlan.OutageByRetention, MapPlan.OutageByLoad, MapPlan.FirstTwo];
        if (names.Select(findings.MapOf).OfType<MapCounts>().FirstOrDefault(HasTrials) is not { } counts)
        {
            return null;
        }

        var (config, map) = (findings.Config, counts.Map);
        var fine = findings.Counts.Find<FineMaps>() is { } found && found.Map?.Name == map.Name ? found : null;
        var added = fine is null ? null : findings.Counts.Find<PanelMaps>()?.Layers;
        RetentionRow RowOf(RetentionRange? retention, Func<int, OutcomeGrid?> cellsOf) => new(retention,
        [
            .. from version in versions
               let cells = cellsOf(findings.IndexOf(version))
               where cells is not null
               select new RegionPanel(version, cells),
        ]);

        var hasOneMode = config.Durability.Modes.Count == 1 || added is not null;
        RetentionRow LayerOf(RetentionRange range, int layer) =>
            RowOf(range, index => added?.GridOf(layer, index) ?? fine!.ByRetention!.GridOf(layer, index));
        List<RetentionRow> byRetention = [.. fine?.Retentions.Select(LayerOf) ?? []];

        // A variant with a retention of its own can have other scenarios in a layer.
        static bool IsOnEqualTerms(RetentionRow row) => row.Panels.DistinctBy(panel => panel.Cells.All.Total).Count() == 1;
        var isInBytes = map.Y.Axis.Column != VolumeParameters.WriteRate.Column || map.Y.Axis.EntryBytes is not null;
        var isClean = hasOneMode && isInBytes && !map.X.IsOfTrial && !map.Y.IsOfTrial;
        if (byRetention.TrueForAll(IsOnEqualTerms) && byRetention.Exists(row => row.Scenarios > 0))
        {
            return new(byRetention, hasOneMode, isClean);
        }

        var whole = byRetention.Count == 0 ? added : null;
        var (leastBytes, mostBytes) = config.Specs.Support(VolumeParameters.RetentionBytes);
        var usesRetention = versions.Exists(RetainedWal.UsesSweptRetention);
        var row = RowOf(
            usesRetention && leastBytes == mostBytes ? new(leastBytes, mostBytes) : null,
            index => whole?.GridOf(0, index) ?? fine?.First!.GridOf(0, index) ?? counts.Kinds.GridOf(index));

        // An "auto" retention is one setting, whatever sizes it gives.
        var hasSeveral = leastBytes < mostBytes && !config.Specs.HasAutoRetention;
        var mixesRetentions = usesRetention && hasSeveral && map.Name == MapPlan.OutageByWriteRate;
        return new([row], config.Durability.Modes.Count == 1 || whole is not null, isClean && !mixesRetentions);
    }
}
