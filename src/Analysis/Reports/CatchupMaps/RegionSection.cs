using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Reports;

/// <summary>Where catch-up ends: the map, the cliff, and folded below them the detailed maps.</summary>
internal static class RegionSection
{
    internal const string Id = "regions";

    /// <summary>With more versions than this, the page has only the first map.</summary>
    private const int _fewVersions = 4;

    private const string _nothingVaries = "A map of where replicas catch up: here no two quantities vary that it could be drawn over";

    private static readonly string[] _guide =
    [
        "The formula uses a scenario's first outage, and its write rate outside bursts.",
        "The WAL kept is the retention, but at least the checkpoint window and at most the WAL device.",
        "V1.5's timer is retention_time: after that long, it drops the WAL that it kept for an absent replica.",
        "A cell of a detailed map mixes all values of the other parameters, the retention too.",
    ];

    private static readonly (string Map, string Name)[] _figures =
        [
            (MapPlan.OutageByWriteRate, Id), (MapPlan.OutageByRetention, "regions-retention"),
            (MapPlan.OutageByLoad, "regions-load"), (MapPlan.FirstTwo, Id),
        ];

    internal static ReportSection Build(SweepFindings findings)
    {
        var section = new ReportSection(Id, "Where does catch-up end?");
        var charts = RegionCharts.Of(findings)!;
        var (map, cliff) = (charts.Map, charts.Cliff);
        if ((map ?? cliff) is not { } first)
        {
            var why = NamedMap.Find(findings, _figures).Count == 0 ? _nothingVaries : MapFigures.TooFew;
            return section with { Missing = new MissingData(why, "configs/regions.json") };
        }

        // Below the map, the cliff is a second figure. In the map's place, it still gets its own file.
        var lead = first.OnPage(Id);
        ReportFigure[] ratio = cliff is null ? [] : [cliff.OnPage("regions-ratio")];
        var maps = Maps(findings);
        ReportFigure[] ofFirstMap = [.. maps.Take(1).SelectMany(one => MoreOfFirstMap(findings, one))];
        ReportFigure[] ofOtherMaps = [.. maps.Skip(1).Select(one => MapFigures.Detailed(findings, one.Counts, one.Name))];
        section = section with
        {
            OffPage = [lead, .. ratio, .. ofFirstMap, .. ofOtherMaps],
            Tables = [.. CatchupLimitTables.Of(findings, maps.Select(one => one.Counts)), .. charts.Tables()],
        };
        if (MapFigures.OnlyOutcome(findings) is { } sentence)
        {
            return section with { Paragraphs = [sentence] };
        }

        var drawn = maps.Take(MapFigures.VersionsShown(findings).Count <= _fewVersions ? maps.Count : 1).ToList();
        return section with
        {
            Guide =
            [
                .. _guide,
                .. maps.Take(1).SelectMany(one => MapReadingGuide.Of(one.Counts, findings.CatchupLimitOf(one.Counts))),
                .. from one in drawn
                   from index in MapFigures.VariantsOff(findings, one.Counts)
                   select $"{findings.Config.Protocols[index].Label} is not on the map over {RegionWords.Axes(one.Counts.Kinds)}, "
                       + "because its own values lie beyond the axes.",
            ],
            Figures = [lead, .. map is null ? [] : ratio, .. ofFirstMap, .. ofOtherMaps.Take(drawn.Count - 1)],
        };
    }

    /// <summary>The question that a sweep with a fixed retention cannot answer.</summary>
    internal static IEnumerable<MissingData> MissingMaps(SweepFindings findings) =>
        findings.MapOf(MapPlan.OutageByRetention) is null
            ? [new MissingData("How much WAL should we keep?", "configs/retention.json")]
            : [];

    /// <summary>The counts of the first map; null if the sweep has none with enough scenarios.</summary>
    internal static MapCounts? FirstCounts(SweepFindings findings) => Maps(findings).FirstOrDefault()?.Counts;

    private static ReportFigure[] MoreOfFirstMap(SweepFindings findings, NamedMap map)
    {
        // Over other axes than outage and write rate, the first map also has a file that is named after them.
        ReportFigure[] named = map.Name == Id ? [] : [OverviewMaps.Of(findings, map.Counts, OutcomeKind.CaughtUp).AsFile(map.Name)];
        ReportFigure[] byRetention = RegionCharts.Of(findings)!.ByRetention() is { } chart ? [chart.AsFile("regions-by-retention")] : [];
        var detailed = MapFigures.Detailed(findings, map.Counts, $"{map.Name}-detail");
        return [.. named, .. MapFigures.NotRecovered(findings, map.Counts, map.Name), detailed, .. byRetention];
    }

    private static List<NamedMap> Maps(SweepFindings findings) =>
        NamedMap.Find(findings, _figures).FindAll(map => MapFigures.HasTrials(map.Counts, findings.Summary));
}
