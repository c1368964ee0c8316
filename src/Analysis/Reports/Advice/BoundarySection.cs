using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Reports;

/// <summary>V2's limits: what they save and cost, and where they belong.</summary>
internal static class BoundarySection
{
    internal const string Id = "v2-boundaries";

    private const string _shading = "Shaded: 95 % interval.";

    private static readonly string[] _guideToLimits =
    [
        "A limit decides a scenario if V2 meets it, and lifting it changes the ending, the rebuilds or the aborts.",
        "It also affects a scenario if it changes a time or the traffic by over 15 %.",
        FourChoices.Definition,
    ];

    internal static ReportSection  Of(SweepFindings findings)
    {
        var rows = LimitRows.Of(findings);
        if (findings.LimitStudy is not { } study || (study.Findings.Count == 0 && rows.Count == 0))
        {
            return new(Id, "Where do V2's limits belong?") { Missing = new MissingData("Where do V2's limits belong?", "boundaries") };
        }

        var section = new ReportSection(Id, $"Where do {study.Version.Label}'s limits belong?")
        {
            Figures = rows.ConvertAll(LimitRows.FigureOf),
            Slides = rows.ConvertAll(row => LimitRows.SlideOf(findings, row, row.HasBands ? _shading : null)),
            Tables = ChartPoints.Of(rows) is { Rows.Count: > 0 } points ? [points] : [],
            Remarks = [.. Remarks(study, rows, findings.LimitEffects), .. findings.Limits.Select(one => one.Stalls?.Text).OfType<string>()],
            OpenRemarkCount = rows.Count == 0 ? int.MaxValue : 0,
            Guide =
            [
                "An upright line marks a ratio of 1, or the advised value. Shading around a curve is its 95 % interval.",
                .. study.Findings.Count == 0 ? [] : _guideToLimits,
            ],
        };
        if (LimitOverview.Of(findings) is not { } overview)
        {
            return section;
        }

        return section with
        {
            Figures = [overview.Figure(), .. section.Figures],
            Slides = overview.Summary.Rows.Count == 0 ? section.Slides : [new LimitsContent(overview.Summary), .. section.Slides],
            Tables = [overview.File(), .. section.Tables],
        };
    }

    /// <summary>The evidence for the limits that have no chart, and what the advice rests on.</summary>
    private static IEnumerable<string> Remarks(LimitStudy study, List<BoundaryRow> rows, List<LimitEffect> charted)
    {
        foreach (var found in study.Findings.Where(one => one.Advice != LimitAdvice.NotReached))
        {
            if (found.Curve is null || !rows.Exists(row => row.Name == found.Limit.Name))
            {
                var isCharted = charted.Exists(effect => effect.Limit == found.Limit);
                yield return $"{LimitText.Title(study, found)}. {(found.With.Scenarios == 0 ? "" : LimitText.Evidence(found, isCharted))}";
            }
        }

        if (study.Config.ModelVersion != Simulation.ModelVersion)
        {
            yield return "These experiments ran with today's model.";
        }
    }
}

internal sealed record LimitsContent(LimitSummary Summary) : SlideContent(LimitOverview.Name);
