using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Regions;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The panels of the report's first map. A version's panels cover all its scenarios, although not all of them are drawn.</summary>
/// <param name="Panels">By version, and then by retention.</param>
/// <param name="Counts">The map that they are from; null if they are from a sample.</param>
internal sealed record FirstMap(List<RegionPanel> Panels, MapCounts? Counts)
{
    private const int _mostRetentions = 3;

    /// <summary>
    /// It uses the stored counts. A sample replaces them only if they lack the write rate in bytes, or cannot tell the retentions apart.
    /// Null if no two quantities vary.
    /// </summary>
    internal static FirstMap? Of(SweepFindings findings, RegionSample? sample, List<ProtocolVersion> versions)
    {
        var counts = RegionSection.FirstCounts(findings);
        List<RegionPanel> panels = counts is null ? [] : [.. versions.SelectMany(version => Counted(findings, counts, version))];
        var mixesRetentions = sample?.Retentions.Count > 1 && findings.Counts.Find<FineMaps>()?.ByRetention is null;
        var countsServe = panels is [{ IsOverWriteBytes: true }, ..] && !mixesRetentions;
        if (!countsServe && sample is not null && SampledPanels.Count(sample, versions) is { } sampled)
        {
            (panels, counts) = (sampled, null);
        }

        return panels.Count == 0 ? null : new(panels.ConvertAll(panel => Finished(findings, panel, sample)), counts);
    }

    /// <summary>Merges the cells of a small sweep, and adds the retention if the version has only one.</summary>
    internal static RegionPanel Finished(SweepFindings findings, RegionPanel panel, RegionSample? sample)
    {
        var (leastBytes, mostBytes) = findings.Config.Specs.For(panel.Version).Support(VolumeParameters.RetentionBytes);
        var retention = leastBytes == mostBytes ? new(leastBytes, mostBytes) : panel.Retention;
        return (panel with { Cells = panel.Cells.WithFullCells(), Retention = retention }).With(sample);
    }

    /// <summary>A version's panels in the picture: for its smallest, middle and largest retention, or else its only one.</summary>
    internal List<RegionPanel> DrawnOf(ProtocolVersion version)
    {
        var all = Panels.FindAll(panel => panel.Version == version).Preferring(panel => panel.Retention is not null);
        return all.Count <= _mostRetentions ? all : [all[0], all[(all.Count - 1) / 2], all[^1]];
    }

    /// <summary>Versions with several panels get a row each, and the others follow.</summary>
    internal RegionMap Arrange(List<ProtocolVersion> versions, Func<RegionPanel, CellGrid> hoverTexts)
    {
        List<List<RegionPanel>> rows = [.. versions.Select(DrawnOf).OrderByDescending(row => row.Count)];
        return new([.. rows.SelectMany(row => row)], hoverTexts) { RetentionsInRow = rows[0].Count };
    }

    private static List<RegionPanel> Counted(SweepFindings findings, MapCounts counts, ProtocolVersion version)
    {
        var index = findings.IndexOf(version);
        var fine = VersionRegions.UsesSweptRetention(version) ? findings.Counts.Find<FineMaps>() : null;
        var panels = fine?.Map?.Name == counts.Map.Name ? fine.PanelsByRetention(version, index) : [];
        return panels.Count > 0 ? panels : [new(version, OverviewMaps.CellsOf(findings, counts, index))];
    }
}
