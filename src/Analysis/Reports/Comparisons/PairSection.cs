using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Reports;

/// <summary>Compares versions scenario by scenario. Ablations are in <see cref="AblationSection"/>.</summary>
internal static class PairSection
{
    private static readonly (string Map, string Name)[] _figures =
        [
            (MapPlan.OutageByWriteRate, "differences"),
            (MapPlan.OutageByRetention, "differences-retention"),
            (MapPlan.OutageByLoad, "differences-load"),
            (MapPlan.Plane, "differences-plane"),
        ];

    internal static ReportSection Build(SweepFindings findings)
    {
        var pairs = ComparedPair.Others(findings);
        if (pairs.Count == 0)
        {
            return new ReportSection("pairs", "Versions compared")
            {
                Missing = new MissingData("How the versions differ: this sweep has only one", "configs/regions.json"),
            };
        }

        var main = pairs[0].Second;
        var figures = Figures(findings, pairs.Where(pair => PairFigures.IsShown(findings, pair)), main, hasFaintMaps: false);
        var heading = pairs.All(pair => pair.Second == main) ? $"What {main.Label} changes" : "What each version changes";
        return new ReportSection("pairs", heading)
        {
            Figures = figures,
            OffPage = Figures(findings, pairs, main, hasFaintMaps: true),
            Tables =
            [
                .. PairTables.Timing(pairs, "pair-timing"),
                PairTables.Questions(findings, pairs, "pairs", "Outcomes compared, scenario by scenario"),
                PairTables.Times(pairs, "pair-times", "Times compared: the version minus its baseline"),
                PairTables.Outcomes(pairs),
                PairTables.Answers(pairs, "answers"),
            ],
        };
    }

    /// <summary>Each figure is about one version. A faint map has changes that are real, but too small for a colour.</summary>
    private static List<ReportFigure> Figures(
        SweepFindings findings, IEnumerable<ComparedPair> compared, ProtocolVersion main, bool hasFaintMaps)
    {
        var (all, figures) = (Maps(findings), new List<ReportFigure>());
        foreach (var group in compared.GroupBy(pair => pair.Second))
        {
            var pairs = group.OrderBy(pair => findings.Counts.Pairs[pair.Index].First).ToList();
            var maps = all.Where(map => PairFigures.HasColour(findings, pairs, map.Counts))
                .Union(all.Where(map => hasFaintMaps && PairFigures.HasSignificantChange(pairs, map.Counts)));
            var suffix = group.Key == main ? "" : SuffixOf(group.Key);

            // Only the main version gets more than one map.
            var drawn = group.Key == main ? maps : maps.Take(1).Select(map => map with { Name = $"differences{suffix}" });
            figures.AddRange(drawn.Select(map => PairFigures.Maps(findings, pairs, map.Counts, map.Name)));
            figures.AddRange(PairFigures.Times(findings, pairs, $"pair-times{suffix}", $"What {group.Key.Label} saves and costs in time"));
        }

        return figures;
    }

    /// <summary>Without "own", names like "retention" or "patient_narrow" would give two figures one file.</summary>
    private static string SuffixOf(ProtocolVersion version)
    {
        var name = version.Name.Replace('_', '-');
        var ownName = name == version.Name ? $"own-{name}" : $"{name}-own";
        return ProtocolVersion.All.Contains(version) ? $"-{name}" : $"-{ownName}";
    }

    /// <summary>At most three maps, because four would be repetitive. The plane then stands in for the map over the load.</summary>
    private static List<NamedMap> Maps(SweepFindings findings)
    {
        var maps = NamedMap.Find(findings, _figures).FindAll(map => MapFigures.HasTrials(map.Counts, findings.Summary));
        return maps.Count <= 3 ? maps : [.. maps.Where(map => map.Counts.Map.Name != MapPlan.OutageByLoad)];
    }
}
