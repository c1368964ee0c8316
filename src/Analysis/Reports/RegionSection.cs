using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Reports;

/// <summary>Where catch-up ends: the map, the cliff, and folded below them the maps of all scenarios.</summary>
internal static class RegionSection
{
    internal const string Id = "regions";

    /// <summary>With more versions than this, the page has only the first map.</summary>
    private const int _fewVersions = 4;

    private static readonly string[] _guide =
    [
        "The formula uses a scenario's first outage, and its write rate outside bursts. The WAL device caps the retention.",
        "V1.5's timer is retention_time: after that long, it drops the WAL that it kept for an absent replica.",
        "The detailed maps count all scenarios. Each of their cells mixes all values of the other parameters.",
    ];

    private static readonly (string Map, string Name)[] _figures =
        [
            (MapPlan.OutageByWriteRate, "regions"), (MapPlan.OutageByRetention, "regions-retention"),
            (MapPlan.OutageByLoad, "regions-load"), (MapPlan.FirstTwo, "regions"),
        ];

    internal static ReportSection Build(SweepFindings findings)
    {
        var counted = FromCounts(findings);
        var (map, cliff) = (findings.Regions?.Map, findings.Regions?.Cliff);
        if ((map ?? cliff) is not { } first)
        {
            return counted;
        }

        // Below the map, the cliff is a second figure. In the map's place, it still gets its own file.
        var lead = first.OnPage(Id);
        ReportFigure[] ratio = cliff is null ? [] : [cliff.OnPage("regions-ratio")];
        var details = counted.Figures.Where(figure => figure.Wide.Name != Id).Select(Demoted);
        var onlyOutcome = MapFigures.OnlyOutcome(findings);
        return counted with
        {
            Missing = null,
            Paragraphs = onlyOutcome is null ? [] : [onlyOutcome],
            Figures = onlyOutcome is null ? [lead, .. map is null ? [] : ratio, .. details] : [],
            OffPage = [lead, .. ratio, .. counted.OffPage.Where(figure => figure.Wide.Name != Id)],
            Tables = [.. counted.Tables, .. findings.Regions!.Tables()],
            Guide = [.. _guide, .. counted.Guide.Except(MapReadingGuide.OfOverviewMaps)],
        };
    }

    /// <summary>The maps that need only the stored counts. Each cell averages over all other parameters, the retention too.</summary>
    internal static ReportSection FromCounts(SweepFindings findings)
    {
        var section = new ReportSection(Id, "Where does catch-up end?");
        if (Maps(findings).Count == 0)
        {
            return section with
            {
                Missing = new MissingData(
                    "A map of where replicas catch up: here no two quantities vary that it could be drawn over", "configs/regions.json"),
            };
        }

        var maps = Maps(findings).Where(map => MapFigures.HasTrials(map.Counts, findings.Summary)).ToList();
        if (maps.Count == 0)
        {
            return section with { Missing = new MissingData(MapFigures.TooFew, "configs/regions.json") };
        }

        section = section with { Tables = CatchupLimitTables.Of(findings, maps.Select(map => map.Counts)) };
        var byRetention = OverviewMaps.ByRetention(findings);
        ReportFigure[] ofFirstMap = [.. MapFigures.OverviewAndDetailed(findings, maps[0].Counts, maps[0].Name)];
        ReportFigure[] ofOtherMaps = [.. maps.Skip(1).Select(map => MapFigures.Detailed(findings, map.Counts, map.Name))];
        ReportFigure[] ofRetentions =
            byRetention is null ? [] : [ReportFigure.Of(shape => new MapRowFigure(byRetention, shape)) with { IsFolded = true }];
        section = section with { OffPage = [.. ofFirstMap, .. ofRetentions, .. ofOtherMaps] };
        if (MapFigures.OnlyOutcome(findings) is { } sentence)
        {
            return section with { Paragraphs = [sentence] };
        }

        var first = findings.CatchupLimitOf(maps[0].Counts);
        var isOneColour = byRetention is { IsFlat: true } && byRetention.Legend.Count() == 1;
        var drawn = MapFigures.VersionsShown(findings).Count <= _fewVersions ? maps : maps[..1];
        return section with
        {
            Guide =
            [
                .. MapReadingGuide.OfOverviewMaps,
                .. MapReadingGuide.Of(maps[0].Counts, first),
                .. from map in drawn
                   from index in MapFigures.VariantsOff(findings, map.Counts)
                   select $"{findings.Config.Protocols[index].Label} is not on the map over {RegionWords.Axes(map.Counts.Kinds)}, "
                       + "because its own values lie beyond the axes.",
            ],
            Figures = [.. ofFirstMap, .. isOneColour ? [] : ofRetentions, .. ofOtherMaps.Take(drawn.Count - 1)],
        };
    }

    /// <summary>The question that a sweep with a fixed retention cannot answer.</summary>
    internal static IEnumerable<MissingData> MissingMaps(SweepFindings findings) =>
        findings.MapOf(MapPlan.OutageByRetention) is null && findings.Settings is null
            ? [new MissingData("How much WAL should we keep?", "configs/retention.json")]
            : [];

    /// <summary>The first map; null if the sweep has none with enough scenarios.</summary>
    internal static MapCounts? FirstMap(SweepFindings findings) =>
        Maps(findings).Select(map => map.Counts).FirstOrDefault(map => MapFigures.HasTrials(map, findings.Summary));

    /// <summary>A smoothed map of shares would contradict the sharp one, so the page only links to it.</summary>
    private static ReportFigure Demoted(ReportFigure figure) =>
        figure with { NotesFrom = null, IsFolded = true, IsFileOnly = figure.IsFileOnly || figure.Wide is not RegionFigure };

    private static List<NamedMap> Maps(SweepFindings findings) => NamedMap.Find(findings, _figures);
}
