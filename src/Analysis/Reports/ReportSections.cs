using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Studies;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Reports;

/// <summary>The sections of the report, in order. The page, the deck, the files and <c>analyze</c> all follow this one list.</summary>
internal static class ReportSections
{
    /// <summary>Each asks the findings for the studies that it shows, and gives null if the sweep has no such section.</summary>
    private static readonly Builder[] _all =
    [
        DecidingSection.Of,
        DecisionSection.Of,
        RegionSection.Of,
        QuestionSection.Of,
        OutcomeSection.Of,
        LossSection.Of,
        RetentionSection.Of,
        ReplayTimeSection.Of,
        ProgressSection.Of,
        LimitSection.Of,
        ChaseSection.Of,
        ChangeSection.Of,
        SetupSection.Of,
        ExampleSection.Of,
        PromiseSection.Of,
        StepSection.Of,
        ClusterSection.Of,
        RightChoiceSection.Of,
        RareSection.Of,
        RecoverySection.Of,
        SummarySection.Of,
        CauseSection.Of,
        SafetySection.Of,
        SafetyTestSection.Of,
        ChartPointSection.Of,
    ];

    /// <summary>The sections whose tables need no study, so that <c>analyze</c> can print them at once.</summary>
    private static readonly Builder[] _ofCounts = [SummarySection.OfCounts, CauseSection.Of, SafetySection.Of];

    private delegate ReportSection? Builder(SweepFindings findings);

    /// <summary>
    /// Questions that this sweep cannot answer share one section, which names sweeps that can. Without results there is only the
    /// section on running the sweep.
    /// </summary>
    internal static List<ReportSection> Build(SweepFindings findings)
    {
        var sections = Build(findings, _all);
        List<MissingData> missing = [.. sections.Select(section => section.Missing).OfType<MissingData>()];
        sections.RemoveAll(section => section.Missing is not null);
        if (missing.Count > 0)
        {
            sections.Add(Others(missing));
        }

        return [.. sections, RepeatSection.Of(findings)];
    }

    internal static List<ReportSection> FromCounts(SweepFindings findings) => Build(findings, _ofCounts);

    /// <summary>Each section gets a thread, because it may wait for a study that another has begun.</summary>
    private static List<ReportSection> Build(SweepFindings findings, Builder[] builders)
    {
        if (findings.Scenarios == 0)
        {
            return [];
        }

        var sections = Array.ConvertAll(builders, build => InParallel.Begin(() => build(findings)));
        return [.. Task.WhenAll(sections).GetAwaiter().GetResult().OfType<ReportSection>()];
    }

    private static ReportSection Others(List<MissingData> missing) => new("others", "What other sweeps answer")
    {
        Commands =
        [
            .. missing.GroupBy(data => data.Config)
                .Select(sweep => new ReportCommand(string.Join(' ', sweep.Select(data => data.Question)), $"walsweep run {sweep.Key}")),
        ],
    };
}
