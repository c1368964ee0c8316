using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Reports;

/// <summary>The slide on what V2's limits save and cost.</summary>
internal static class LimitSection
{
    internal const string Id = "v2-boundaries";

    private static readonly string[] _guide =
    [
        "A limit affects an outage if lifting it changes the ending, the rebuilds or the aborts, or a time or the traffic by over 15 %.",
        "\"Abort a catch-up\" is five budgets together: the rounds, the progress check, the sessions, and the reservation's size and time.",
    ];

    /// <summary>Without a slide, the section is folded, and has what little the study found.</summary>
    internal static ReportSection Of(SweepFindings findings)
    {
        const string Question = "What do V2's limits save and cost?";
        if (findings.LimitStudy is not { HasLimits: true } study)
        {
            return new(Id, Question) { Missing = new MissingData(Question, "boundaries") };
        }

        if (LimitOverview.Of(findings) is not { } overview)
        {
            return new(Id, Question) { Paragraphs = ["Too few of these outages reach any limit to say what it does."] };
        }

        var section = overview.Summary.Slide() is { } slide ? ReportSection.Of(Id, slide) : new(Id, Question);
        var budgets = V2Limit.Abort.Lift.Settings.Keys.Select(setting => setting.Key).Order(StringComparer.Ordinal);
        string[] lifts = [.. budgets.SelectMany(key => new[] { "--set", $"{key}=none" })];
        var withoutAbort = findings.Commands.RunChanged("unlimited", [.. lifts, "--count", $"{study.Scenarios}"]);
        return section with
        {
            Figures = overview.Summary.Rows.Count > 0 ? [overview.Figure()] : [],
            Tables = [overview.File()],
            Remarks = study.Config.ModelVersion == Simulation.ModelVersion ? [] : ["These experiments ran with today's model."],
            Guide = _guide,
            Commands = findings.CanRunAgain ? [new("Sweep without aborting a catch-up", SweepCommands.LineOf(withoutAbort))] : [],
        };
    }
}
