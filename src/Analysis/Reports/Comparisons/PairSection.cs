using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Trials;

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
            Paragraphs = figures.TrueForAll(figure => figure.IsFileOnly)
                ? ["No clear difference between the versions: there is nothing to draw."]
                : [],
            Guide =
            [
                "All versions ran the same scenarios, so differences come from the protocol, not from luck.",
                .. pairs[0].Changes.AreOfTimes
                    ? [$"Clearly sooner: the other version takes {Clearly.Margin} longer, or never recovers. The rest are about the same."]
                    : Array.Empty<string>(),
                $"A cell has a colour if gains and losses differ by at least {Clearly.InPicture.LeastNetPercent}\u00a0% of its scenarios, "
                    + "and by more than chance.",
                "Means are over the scenarios that recover under both versions, with 95 % intervals. p: sign test. pp: percentage points.",
                .. ControlPlaneShare.Explained(findings),
            ],
            Figures = figures,
            OffPage = Figures(findings, pairs, main, hasFaintMaps: true),
            Tables =
            [
                .. PairTables.Timing(pairs, "pair-timing"),
                PairTables.Questions(findings, pairs, "pairs", "Outcomes compared"),
                PairTables.Times(pairs, "pair-times", "Times compared: the version minus the one it is compared with"),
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
            figures.AddRange(group.Key == main ? FiguresOf(findings, pairs, maps) : OtherFiguresOf(findings, pairs, maps, main));
        }

        return figures;
    }

    /// <summary>The figures of the section's main version.</summary>
    private static IEnumerable<ReportFigure> FiguresOf(SweepFindings findings, List<ComparedPair> pairs, IEnumerable<NamedMap> maps) =>
    [
        .. maps.Select((map, index) => PairFigures.Maps(findings, pairs, map.Counts, map.Name) with { IsFolded = index > 0 }),
        .. PairFigures.Times(findings, pairs, "pair-times", TimeTitle(pairs)),
    ];

    /// <summary>One map and the times of another version. Only the map of a successor to the main version is unfolded.</summary>
    private static IEnumerable<ReportFigure> OtherFiguresOf(
        SweepFindings findings, List<ComparedPair> pairs, IEnumerable<NamedMap> maps, ProtocolVersion main)
    {
        var (version, isSuccessor) = (pairs[0].Second, pairs.Exists(pair => pair.First == main));

        // Without "own", names like "retention" or "patient_narrow" would give two figures one file.
        var name = version.Name.Replace('_', '-');
        var suffix = ProtocolVersion.All.Contains(version) ? name : name == version.Name ? $"own-{name}" : $"{name}-own";
        var isFileOnly = version.IsVariant && MapFigures.HasManyVariants(findings);
        return
        [
            .. maps.Take(1).Select(map => PairFigures.Maps(findings, pairs, map.Counts, $"differences-{suffix}"))
                .Select(figure => figure with { IsFolded = !isSuccessor || isFileOnly, IsFileOnly = isFileOnly }),
            .. PairFigures.Times(findings, pairs, $"pair-times-{suffix}", TimeTitle(pairs))
                .Select(figure => figure with { IsFolded = true, IsFileOnly = isFileOnly }),
        ];
    }

    private static string TimeTitle(List<ComparedPair> pairs) => $"What {pairs[0].Second.Label} saves and costs in time";

    /// <summary>At most three maps, because four would be repetitive. The plane then stands in for the map over the load.</summary>
    private static List<NamedMap> Maps(SweepFindings findings)
    {
        var maps = NamedMap.Find(findings, _figures).FindAll(map => MapFigures.HasTrials(map.Counts, findings.Summary));
        return maps.Count <= 3 ? maps : [.. maps.Where(map => map.Counts.Map.Name != MapPlan.OutageByLoad)];
    }
}
