using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Reports;

/// <summary>The proposal's three examples, each as one outage of the sweep.</summary>
internal static class ExampleSection
{
    internal const string Id = "examples";

    internal static ReportSection? Of(SweepFindings findings)
    {
        if (LimitRows.Examples(findings) is not { } row)
        {
            return null;
        }

        return new(Id, "What happens in a single outage?")
        {
            Figures = [LimitRows.FigureOf(row)],
            Slides = [LimitRows.SlideOf(findings, row, ControlPlaneShare.Assumption(findings))],
        };
    }
}
