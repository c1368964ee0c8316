using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Reports;

/// <summary>V2's limits: what they save and cost, and where they belong.</summary>
internal static class BoundarySection
{
    internal const string Id = "v2-boundaries";

    private const string _shading = "Shaded: 95 % interval.";

    private static readonly string[] _guideToLimits =
    [
        "A limit affects an outage if lifting it changes the ending, the rebuilds or the aborts, or a time or the traffic by over 15 %.",
        "\"Abort a catch-up\" is five budgets together: the rounds, the progress check, the sessions, and the reservation's size and time.",
        RecommendedChanges.Definition,
    ];

    internal static ReportSection Of(SweepFindings findings)
    {
        var rows = LimitRows.Of(findings);
        if (findings.LimitStudy is not { } study || (!study.HasLimits && rows.Count == 0))
        {
            return new(Id, "Where do V2's limits belong?") { Missing = new MissingData("Where do V2's limits belong?", "boundaries") };
        }

        var section = new ReportSection(Id, $"Where do {study.Version.Label}'s limits belong?")
        {
            Figures = rows.ConvertAll(LimitRows.FigureOf),
            Slides = rows.ConvertAll(row => LimitRows.SlideOf(findings, row, row.HasBands ? _shading : null)),
            Tables = ChartPoints.Of(rows) is { Rows.Count: > 0 } points ? [points] : [],
            Remarks = study.Config.ModelVersion == Simulation.ModelVersion ? [] : ["These experiments ran with today's model."],
            Guide =
            [
                "An upright line marks the advised value. Shading around a curve is its 95 % interval.",
                .. study.HasLimits ? _guideToLimits : [],
            ],
        };
        if (LimitOverview.Of(findings) is not { } overview)
        {
            return study.HasLimits
                ? section with { Paragraphs = ["Too few of these outages reach any limit to say what it does."] }
                : section;
        }

        var hasRows = overview.Summary.Rows.Count > 0;
        return section with
        {
            Figures = hasRows ? [overview.Figure(), .. section.Figures] : section.Figures,
            Slides = hasRows ? [overview.Summary.Slide(), .. section.Slides] : section.Slides,
            Tables = [overview.File(), .. section.Tables],
        };
    }
}
