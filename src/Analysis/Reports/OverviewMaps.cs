using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Reports;

/// <summary>The maps of the whole sweep, which show how often an outcome occurs, for both the page and the slides.</summary>
internal static class OverviewMaps
{
    private const double _sidePx = 170;

    private static readonly string[] _verbs = ["catches up", "rebuilds by a rule", "rebuilds by accident", "does not recover"];

    /// <summary>A map for each version that is shown.</summary>
    internal static MapRow Of(SweepFindings findings, MapCounts map, string name, ShareScale scale)
    {
        List<VersionShares> versions = [];
        foreach (var index in VersionsOf(findings.Config))
        {
            versions.Add(new(findings.Summary.Protocols[index], SharesOf(findings, map, index)));
        }

        var usual = findings.Config.Protocols[FineMaps.MainVersion(findings.Config.Protocols)];

        // If exactly one protocol comes from another program, the sweep is about that one.
        var main = versions.FindAll(version => !version.Line.Protocol.IsBuiltIn) is [var own]
            ? own
            : versions.FirstOrDefault(version => version.Line.Protocol == usual, versions[^1]);
        var title = scale == ShareScale.CaughtUp ? TitleOf(main.Line.Protocol, main.Shares, map.Map) : "Where replicas never recover";
        var panels = versions.ConvertAll(version => scale.PanelOf(version.Shares, version.Line.Protocol, version.Line.Protocol.Label) with
        {
            Detail = NumberText.Percent(version.Line.ShareOf(scale.Outcome)),
            IsInTitle = scale == ShareScale.CaughtUp && version.Line == main.Line,
        });
        var row = RowOf(findings, name, title, main.Shares, scale, panels);
        return scale == ShareScale.CaughtUp ? row with { Notes = [.. Stranded(versions.Select(version => version.Line))] } : row;
    }

    /// <summary>A version's outcomes on a map, in the smallest cells that were counted and have enough scenarios.</summary>
    internal static MapShares SharesOf(SweepFindings findings, MapCounts map, int version) =>
        findings.Counts.Find<FineMaps>() is { First: { } fine } counted && counted.Map?.Name == map.Map.Name
            && fine.Versions.Contains(version)
            ? MapShares.Of(fine, 0, version, findings.Scenarios)
            : MapShares.Of(map.Kinds, version);

    /// <summary>The indexes of the versions on overview maps: those of the detailed maps, and the successors of V2.</summary>
    internal static IReadOnlyList<int> VersionsOf(SweepConfig config)
    {
        var versions = config.Protocols.ToList();
        var detailed = MapFigures.VersionsShown(config);
        var successors = ProtocolVersion.Successors.Intersect(config.Shown).ToList();
        var shown = versions.Where((version, index) => detailed.Contains(index) || successors.Contains(version));
        return [.. shown.OrderBy(ProtocolList.ReadingPlaceOf).Select(version => versions.IndexOf(version))];
    }

    /// <summary>Of versions in reading order, the one that a title is about: another program's protocol, or else the newest.</summary>
    internal static ProtocolVersion NewestOf(IEnumerable<ProtocolVersion> versions) => versions.ToList()
        .Preferring(version => !version.IsBuiltIn)
        .Preferring(version => !version.IsVariant)
        .Preferring(version => version.ComparedWith is not null || ProtocolVersion.Generations.Contains(version))
        .LastOrDefault()!;

    /// <summary>
    /// The main version's map over outage and write rate for a few retentions. Null unless all three vary, and for folders of earlier
    /// releases.
    /// </summary>
    internal static MapRow? ByRetention(SweepFindings findings)
    {
        // With fewer (about five per cell), a map is mostly noise.
        const int LeastScenarios = 2000;
        if (findings.Counts.Find<FineMaps>() is not { ByRetention: { } counts, RetentionAxis: { } axis } fine)
        {
            return null;
        }

        var (main, scale) = (counts.Versions[0], ShareScale.CaughtUp);
        List<RetentionLayer> layers = [];
        for (var index = 0; index < fine.Retentions.Count; index++)
        {
            var fates = counts.TotalOf(index, main);
            if (fates.Total >= LeastScenarios)
            {
                layers.Add(new(index, fine.Retentions[index], fates));
            }
        }

        if (layers.Count < 2)
        {
            return null;
        }

        var shares = layers.ConvertAll(layer => MapShares.Of(counts, layer.Index, main, layers.Min(other => other.Fates.Total)));
        var panels = layers.Zip(shares, (layer, own) => scale.PanelOf(own, null, Kept(axis, layer.Cell)) with
        {
            Detail = NumberText.Percent((double)layer.Fates.CaughtUp / layer.Fates.Total),
        }).ToList();
        var title = $"{findings.Config.Protocols[main].Label} catches up in {panels[0].Detail} with a retention of {panels[0].Heading}, "
            + $"and in {panels[^1].Detail} with {panels[^1].Heading}";
        var row = RowOf(findings, "regions-by-retention", title, shares[0], scale, panels);
        var stranded = Stranded([findings.Summary.Protocols[main]]);
        return row with { Scale = $"{scale.Label} under {findings.Config.Protocols[main].Label}", Notes = [.. stranded] };
    }

    /// <summary>A share of catch-ups alone would suggest that all other replicas are rebuilt.</summary>
    private static IEnumerable<string> Stranded(IEnumerable<ProtocolSummary> versions) =>
        from version in versions
        where version.ShareOf(Fate.NotRecovered) >= RegionText.NotableShare
        select $"{version.Protocol.Label} leaves {NumberText.Percent(version.ShareOf(Fate.NotRecovered))} unrecovered.";

    private static MapRow RowOf(SweepFindings findings, string name, string title, MapShares any, ShareScale scale, List<MapPanel> maps) =>
        new(name, title, MapFigures.Subtitle(findings), any.X, any.Y, scale.Looks, maps) { Scale = scale.Label, SidePx = _sidePx };

    /// <summary>A retention or a range, short enough for a small map: 64–128 MiB.</summary>
    private static string Kept(Axis axis, int cell) => AxisText.Range(axis, cell).Split(" – ") switch
    {
        [var from, var to] when from == to => to,
        [var from, var to] => $"{(from.Split('\u00a0')[^1] == to.Split('\u00a0')[^1] ? from.Split('\u00a0')[0] : from)}–{to}",
        _ => AxisText.Range(axis, cell),
    };

    /// <summary>Names the most frequent outcome at the left and at the right of a map.</summary>
    private static string TitleOf(ProtocolVersion version, MapShares shares, SweepMap map)
    {
        var (isPlane, label) = (map.Name == MapPlan.Plane, map.X.Axis.Label);
        var part = isPlane ? 0.5 : 0.25;
        var (left, right) = (shares.Within(0, part, 0, 1), shares.Within(1 - part, 1, 0, 1));
        var start = $"{version.Label} typically";
        if (left.Total == 0 || right.Total == 0 || left.Dominant == right.Dominant)
        {
            var leading = shares.Within(0, 1, 0, 1).Dominant;
            return $"{start} {_verbs[(int)leading]} on this map of {label} and {map.Y.Axis.Label}";
        }

        var (low, high) = isPlane ? ("within the retention", "beyond it")
            : map.X.IsFirstOutage ? ("after short outages", "after long ones")
            : ($"at low {label}", $"at high {label}");
        var rebuilds = (left.Dominant, right.Dominant) == (Fate.CaughtUp, Fate.RebuiltByDecision);
        return rebuilds && map.X.IsFirstOutage
            ? $"The longer the outage, the less often {version.Label} catches up"
            : $"{start} {_verbs[(int)left.Dominant]} {low}, and {(rebuilds ? "rebuilds" : _verbs[(int)right.Dominant])} {high}";
    }

    private sealed record VersionShares(ProtocolSummary Line, MapShares Shares);

    /// <summary>A layer of the counts by retention, with its cell on the retention's axis.</summary>
    private sealed record RetentionLayer(int Index, int Cell, FateCounts Fates);
}
