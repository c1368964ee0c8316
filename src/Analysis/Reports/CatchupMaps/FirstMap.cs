using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Statistics;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The cells of the report's map: one version, at one retention if the sweep has several.</summary>
/// <param name="Panel">The cells.</param>
/// <param name="IsSampled">False if they are the stored counts of the whole sweep.</param>
internal sealed record FirstMap(RegionPanel Panel, bool IsSampled)
{
    /// <summary>A retention with less than this share of the commonest one's scenarios would give a sparse and untypical map.</summary>
    private const double _leastShareOfFullest = 0.1;

    /// <summary>
    /// The counts serve if the formula describes their map and they have one durability mode, or if there is no sample. Otherwise the
    /// sample finds the two axes that decide. Null if no two quantities vary, or the scenarios are too few.
    /// </summary>
    internal static FirstMap? Of(SweepFindings findings)
    {
        var sample = findings.RegionSample;
        var counted = Counted(findings, findings.MainVersion);
        var hasFormula = counted is { IsOverWriteBytes: true, Retention: not null, Edge: not null }
            && FormulaScore.Of(counted.Sampled).Holds;
        if ((hasFormula && !findings.Config.Durability.IsDrawn) || sample is null)
        {
            return counted is null ? null : new(counted, IsSampled: false);
        }

        var panel = new SampledMap(findings.Config, sample).OverDecidingAxes();
        return panel is not null ? new(ReadyToDraw(findings, panel), IsSampled: true) : null;
    }

    /// <summary>Merges the cells of a small sweep, and adds the retention if the version has only one.</summary>
    internal static RegionPanel ReadyToDraw(SweepFindings findings, RegionPanel panel)
    {
        var (leastBytes, mostBytes) = findings.Config.Specs.For(panel.Version).Support(VolumeParameters.RetentionBytes);
        var retention = leastBytes == mostBytes ? new(leastBytes, mostBytes) : panel.Retention;
        return (panel with { Cells = panel.Cells.MergedIfSparse(), Retention = retention }).WithSample(findings.RegionSample);
    }

    private static RegionPanel? Counted(SweepFindings findings, ProtocolVersion version)
    {
        var index = findings.IndexOf(version);
        bool HasTrials(MapCounts map) => findings.Scenarios - map.Kinds.OutsideCount(index) >= Sample.Least;
        string[] names = [MapPlan.OutageByWriteRate, MapPlan.OutageByRetention, MapPlan.OutageByLoad, MapPlan.FirstTwo];
        if (names.Select(findings.MapOf).OfType<MapCounts>().FirstOrDefault(HasTrials) is not { } counts)
        {
            return null;
        }

        var fine = findings.Counts.Find<FineMaps>();
        var hasLayers = fine?.Map?.Name == counts.Map.Name && VersionRegions.UsesSweptRetention(version);
        var panels = hasLayers ? fine!.PanelsByRetention(version, index).FindAll(panel => panel.Retention is not null) : [];
        var fullest = panels.Select(panel => panel.Cells.All.Total).DefaultIfEmpty().Max();
        panels.RemoveAll(panel => panel.Cells.All.Total < _leastShareOfFullest * fullest);
        var whole = new RegionPanel(version, fine?.CellsOf(counts.Map, index) ?? counts.Kinds.GridOf(index));
        return ReadyToDraw(findings, panels.Count > 0 ? panels[(panels.Count - 1) / 2] : whole);
    }
}
