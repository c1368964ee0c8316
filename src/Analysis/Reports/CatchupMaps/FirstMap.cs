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

    /// <summary>A retention is drawn only if it has this share of the scenarios of the commonest one.</summary>
    private const double _leastShareOfFullest = 0.1;

    /// <summary>Panels from the sample, which the picture shows in place of a version's one panel for all retentions.</summary>
    internal List<RegionPanel> StandIns { get; private init; } = [];

    /// <summary>
    /// It uses the stored counts. A sample replaces them only if they lack the write rate in bytes, or cannot tell the retentions apart.
    /// Null if no two quantities vary.
    /// </summary>
    internal static FirstMap? Of(SweepFindings findings, RegionSample? sample, List<ProtocolVersion> versions)
    {
        var counts = Candidates(findings).FirstOrDefault(map => MapFigures.HasTrials(map, findings.Summary));
        List<RegionPanel> panels = counts is null ? [] : [.. versions.SelectMany(version => Counted(findings, counts, version))];
        var mixesRetentions = sample?.Retentions.Count > 1 && findings.Counts.Find<FineMaps>()?.ByRetention is null;
        var countsServe = panels is [{ IsOverWriteBytes: true }, ..] && !mixesRetentions;
        if (!countsServe && sample is not null && SampledPanels.Count(sample, versions) is { } sampled)
        {
            (panels, counts) = (sampled, null);
        }

        if (panels.Count == 0)
        {
            return null;
        }

        var map = new FirstMap(panels.ConvertAll(panel => ReadyToDraw(findings, panel, sample)), counts);
        var standIns = countsServe && sample is not null ? sample.Versions.SelectMany(map.SplitByRetention) : [];
        return map with { StandIns = [.. standIns.Select(panel => ReadyToDraw(findings, panel, sample))] };
    }

    /// <summary>The counted maps that could be the first, the best first.</summary>
    internal static IEnumerable<MapCounts> Candidates(SweepFindings findings)
    {
        string[] names = [MapPlan.OutageByWriteRate, MapPlan.OutageByRetention, MapPlan.OutageByLoad, MapPlan.FirstTwo];
        return names.Select(findings.MapOf).OfType<MapCounts>();
    }

    /// <summary>Merges the cells of a small sweep, and adds the retention if the version has only one.</summary>
    internal static RegionPanel ReadyToDraw(SweepFindings findings, RegionPanel panel, RegionSample? sample)
    {
        var (leastBytes, mostBytes) = findings.Config.Specs.For(panel.Version).Support(VolumeParameters.RetentionBytes);
        var retention = leastBytes == mostBytes ? new(leastBytes, mostBytes) : panel.Retention;
        return (panel with { Cells = panel.Cells.MergedIfSparse(), Retention = retention }).WithSample(sample);
    }

    /// <summary>A version's panels in the picture: the first, the middle and the last of those that are full enough.</summary>
    internal List<RegionPanel> DrawnOf(ProtocolVersion version)
    {
        var all = Panels.Concat(StandIns).Where(panel => panel.Version == version).ToList().Preferring(one => one.Retention is not null);
        var fullest = all.Max(panel => panel.Cells.All.Total);
        all.RemoveAll(panel => panel.Cells.All.Total < _leastShareOfFullest * fullest);
        return all.Count <= _mostRetentions ? all : [all[0], all[(all.Count - 1) / 2], all[^1]];
    }

    /// <summary>Versions with several panels get a row each, and the others follow.</summary>
    internal RegionMap Arrange(List<ProtocolVersion> versions, Func<RegionPanel, CellGrid> hoverTexts)
    {
        List<List<RegionPanel>> rows = [.. versions.Select(DrawnOf).OrderByDescending(row => row.Count)];
        return new([.. rows.SelectMany(row => row)], hoverTexts) { RetentionsInRow = rows[0].Count };
    }

    /// <summary>The counts have retentions for only two versions. Mixing them would blur the edge of any other that has one.</summary>
    private List<RegionPanel> SplitByRetention(VersionRegions sampled)
    {
        var version = sampled.Version;
        var isMixed = Panels.FindAll(panel => panel.Version == version) is [{ Retention: null }];
        var split = Panels.Find(panel => panel.Retention is not null && VersionRegions.UsesSweptRetention(panel.Version));
        return isMixed && split is not null && sampled.EndsAtFormula && VersionRegions.UsesSweptRetention(version)
            ? DrawnOf(split.Version).ConvertAll(like => SampledPanels.Count(sampled, like.Cells.X, like.Cells.Y, like.Retention))
            : [];
    }

    private static List<RegionPanel> Counted(SweepFindings findings, MapCounts counts, ProtocolVersion version)
    {
        var index = findings.IndexOf(version);
        var fine = VersionRegions.UsesSweptRetention(version) ? findings.Counts.Find<FineMaps>() : null;
        var panels = fine?.Map?.Name == counts.Map.Name ? fine.PanelsByRetention(version, index) : [];
        return panels.Count > 0 ? panels : [new(version, OverviewMaps.CellsOf(findings, counts, index))];
    }
}
