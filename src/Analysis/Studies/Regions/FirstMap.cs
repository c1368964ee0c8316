using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Studies;

/// <summary>Chooses the report's map: from the whole sweep's counts if they serve, or else from a sample, or else of one cluster.</summary>
internal sealed record FirstMap(SweepFindings Findings) : IStudy<RegionMap?>
{
    /// <summary>Counts that explain this share of the outcomes always serve. Otherwise other axes must explain this much more.</summary>
    private const double _wellExplained = 0.9, _leastGain = 0.05;

    private const int _clusterColumns = 128, _clusterRows = 96;

    /// <summary>There is no map unless a panel has two colours.</summary>
    public RegionMap? Run(Lab lab)
    {
        if (Findings.Scenarios == 0)
        {
            return null;
        }

        var sample = RegionSample.Simulate(Findings.Done, PanelMaps.ShownIn(Findings.Config), lab);
        var map = OfSweep(Findings, sample) ?? OfCluster(Findings, Findings.ClusterView);
        return map is not null && map.Panels.Any(panel => panel.Regions.Count > 1) ? map : null;
    }

    internal static RegionMap? OfSweep(SweepFindings findings, RegionSample? sample)
    {
        var versions = PanelMaps.ShownIn(findings.Config);
        var counted = CountedMap.Of(findings, versions);
        var rows = counted is null ? [] : Chosen(counted.Rows);
        var panels = rows.SelectMany(row => row.Panels);
        var explained = panels.Select(panel => OutcomeRegions.ExplainedShare(panel.Cells)).DefaultIfEmpty().Average();
        var isClean = counted is { IsClean: true } && rows.Count > 0;

        // A sample without another program's protocol would hide the version that the sweep is about.
        var canReplace = sample is not null && (rows.Count == 0 || sample.Versions.Count == versions.Count);
        var countsServe = isClean && explained >= _wellExplained;
        var sampled = canReplace && !countsServe ? SampledMap.OverDecidingAxes(sample!) : null;
        bool ExplainsMore(SampledMap map) => map.ExplainedShare >= explained + _leastGain && HasOtherAxes(map, rows[0]);
        if (sampled is not null && (!isClean || ExplainsMore(sampled)))
        {
            return Finished(Chosen(sampled.Count(sample!)), MapSource.Sample, hasOneMode: true);
        }

        return rows.Count == 0 ? null : Finished(rows, MapSource.Counts, counted!.HasOneMode);

        RegionMap Finished(List<RetentionRow> chosen, MapSource source, bool hasOneMode) =>
            new(chosen.ConvertAll(row => WithSample(row, sample)), source)
            {
                Mode = hasOneMode ? PanelMaps.ModeIn(findings.Config) : null,
                Sample = sample,
            };
    }

    private static bool HasOtherAxes(SampledMap sampled, RetentionRow counted) =>
        sampled.X.Column != counted.Panels[0].Cells.X.Column || sampled.Y.Column != counted.Panels[0].Cells.Y.Column;

    /// <summary>Up to three rows, with larger cells in a small sweep.</summary>
    private static List<RetentionRow> Chosen(List<RetentionRow> rows) => RetentionRow.UpToThree(rows)
        .ConvertAll(row => row with { Panels = row.Panels.ConvertAll(panel => panel with { Cells = panel.Cells.MergedIfSparse() }) });

    /// <summary>Adds what only single trials can tell.</summary>
    private static RetentionRow WithSample(RetentionRow row, RegionSample? sample)
    {
        var placed = sample?.Place(row.Retention, row.Panels[0].Cells.X, row.Panels[0].Cells.Y, ReportSample.Usual) ?? [];
        var panels = row.Panels.Select(panel => panel with { Sampled = placed.GetValueOrDefault(panel.Version, []) });
        return row with { Panels = [.. panels.Select(panel => panel with { Edges = RegionEdges.Of(panel) })] };
    }

    private static RegionMap? OfCluster(SweepFindings findings, ClusterView view)
    {
        var traced = PanelMaps.ShownIn(findings.Config).SelectMany(version => view.Panels.Where(one => one.Version == version)).ToList();
        if (view.Map is not { } map || traced.Count == 0)
        {
            return null;
        }

        var (x, y) = (map.Across.Axis.CutEvenly(_clusterColumns), map.Up.Axis.CutEvenly(_clusterRows));
        return new([new(Retention: null, traced.ConvertAll(panel => PanelOf(panel, x, y)))], MapSource.Cluster)
        {
            Mode = PanelMaps.ModeIn(findings.Config),
            OwnValues = map.PartName,
            OwnLines = map.Part.Lines.ConvertAll(line => line.ToList()),
        };
    }

    private static RegionPanel PanelOf(ClusterPanel traced, Axis x, Axis y)
    {
        (int, int, OutcomeKind) TrialIn(int cell)
        {
            var (row, column) = Math.DivRem(cell, x.CellCount);
            var kind = traced.Outlines.KindAt((column + 0.5) / x.CellCount, (row + 0.5) / y.CellCount);
            return (kind == PointKind.CutOff ? -1 : column, row, PointKind.OutcomeOf(kind));
        }

        var panel = new RegionPanel(traced.Version, OutcomeGrid.Count(x, y, x.CellCount * y.CellCount, TrialIn));

        // The map of one cluster has more kinds of regions, so some of its edges are not on this one.
        bool Separates(PointPx at)
        {
            var corners = BoxPx.Around(at, 2.0 / _clusterRows).Corners;
            return corners.DistinctBy(corner => panel.RegionAt(corner.X, corner.Y)).Count() > 1;
        }

        var visible = traced.NamedEdges.Where(edge => 2 * edge.Points.Count(Separates) > edge.Points.Count);
        static int RegionOf(int kind) =>
            kind == PointKind.CutOff ? CountedOutlines.Blank : (int)OutcomeRegions.OfTrial(PointKind.OutcomeOf(kind));
        return panel with
        {
            Traced = traced.Outlines.Regrouped(RegionOf),
            Edges = [.. visible.Select(edge => new RegionEdge(edge.Words.Label, edge.Points))],
        };
    }
}

internal static class RegionFindings
{
    extension(SweepFindings findings)
    {
        internal RegionMap? RegionMap => findings.Get(new FirstMap(findings));
    }
}
