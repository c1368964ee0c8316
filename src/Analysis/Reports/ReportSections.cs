using WalSweep.Analysis.Pages;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Reports;

/// <summary>The sections of the report, in order. The page, the deck, the files and <c>analyze</c> all follow this one list.</summary>
internal static class ReportSections
{
    /// <summary>A section's builder gives null if the sweep has no such section.</summary>
    private static readonly Entry[] _all =
    [
        new(DecidingSection.Of),
        new(SetupSection.Of),
        new(RegionSection.Of),
        new(OutcomeSection.Of),
        new(LossSection.Of),
        new(LimitSection.Of),
        new(RetentionSection.Of),
        new(ChaseSection.Of),
        new(BreakEvenSection.Of),
        new(ChangeSection.Of),
        new(ExampleSection.Of),
        new(PromiseSection.Of),
        new(StepSection.Of),
        new(ClusterSection.Of),
        new(RightChoiceSection.Of),
        new(RareSection.Of),
        new(RecoverySection.Of),
        new(SummarySection.Of, NeedsOnlyCounts: true),
        new(CauseSection.Of, NeedsOnlyCounts: true),
        new(SafetySection.Of, NeedsOnlyCounts: true),
        new(SafetyTestSection.Of),
        new(ChartNumbers.FileSection),
    ];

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

    /// <summary>The sections that need no study.</summary>
    internal static List<ReportSection> FromCounts(SweepFindings findings) =>
        Build(findings, Array.FindAll(_all, entry => entry.NeedsOnlyCounts));

    private static List<ReportSection> Build(SweepFindings findings, Entry[] entries) =>
        findings.Scenarios == 0 ? [] : [.. InParallel.Map(entries, entry => entry.Build(findings)).OfType<ReportSection>()];

    private static ReportSection Others(List<MissingData> missing) => new("others", "What other sweeps answer")
    {
        Commands =
        [
            .. missing.GroupBy(data => data.Config)
                .Select(sweep => new ReportCommand(string.Join(' ', sweep.Select(data => data.Question)), $"walsweep run {sweep.Key}")),
        ],
    };

    private sealed record Entry(Func<SweepFindings, ReportSection?> Build, bool NeedsOnlyCounts = false);
}
