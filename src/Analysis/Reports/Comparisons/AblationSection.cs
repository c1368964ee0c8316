using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Reports;

/// <summary>What each rule of V2 is worth: V2 against its ablations, on the same scenarios.</summary>
internal static class AblationSection
{
    internal const string Id = "ablations";

    /// <summary>Candidate maps. Only the first that the sweep has is drawn, since it takes a panel per rule.</summary>
    private static readonly string[] _maps = [MapPlan.OutageByWriteRate, MapPlan.Plane, MapPlan.OutageByRetention, MapPlan.OutageByLoad];

    internal static ReportSection Build(SweepFindings findings)
    {
        var section = new ReportSection(Id, "What each rule of V2 is worth");
        var pairs = ComparedPair.Ablations(findings);
        if (pairs.Count == 0)
        {
            return section with { Missing = new MissingData("What is each rule of V2 worth?", "configs/ablations.json") };
        }

        // A version that changes no scenario would have an empty map.
        var mapped = pairs.FindAll(pair => pair.Changes.Gains + pair.Changes.Losses > 0);
        var map = mapped.Count == 0
            ? null
            : _maps.Select(findings.MapOf).FirstOrDefault(map => map is not null && MapFigures.HasTrials(map, findings.Summary));
        ReportFigure[] differences =
        [
            .. PairFigures.Questions(findings, pairs, "ablation-questions", $"What {pairs[0].Second.Label}'s rules change"),
            .. PairFigures.Times(findings, pairs, "ablation-times", $"What {pairs[0].Second.Label}'s rules save in time"),
        ];
        ReportFigure[] maps = map is null ? [] : [PairFigures.Maps(findings, mapped, map, "ablation-differences") with { IsFolded = true }];
        return section with
        {
            Paragraphs = differences.Length == 0 ? ["No rule makes a clear difference here, so there is nothing to draw."] : [],
            Guide =
            [
                "Each version is V2 with one rule taken back to V1.5's. The difference to V2 is what the rule is worth.",
                "A rule without a difference has nothing to do in these scenarios. Where no primary is lost, for example, it does not "
                    + "matter how a new one is chosen.",
                "A rebuild by a rule is neither good nor bad: it can replace an accident, or a catch-up.",
            ],
            Figures = [.. differences, .. map is not null && PairFigures.HasColour(findings, mapped, map) ? maps : []],
            OffPage = maps,
            Tables =
            [
                PairTables.Questions(findings, pairs, "ablations", "Outcomes with and without each rule"),
                PairTables.Times(pairs, "ablation-times", "Times with and without each rule: V2 minus V2 without it"),
                PairTables.Answers(pairs, "ablation-answers"),
                .. PairTables.Timing(pairs, "ablation-timing").Select(table => table with { IsFolded = true }),
            ],
        };
    }
}
