using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Reports;

/// <summary>The proposal's three examples, each as one outage of the sweep.</summary>
internal static class ExampleSection
{
    internal const string Id = "examples";

    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings is not { LimitStudy: { } study, LimitEvidence.Examples: [_, ..] examples })
        {
            return null;
        }

        var figure = new ReportFigure(ExampleFigure.Of(examples, study.Version, study.Config.Specs));
        return new(Id, "What happens in a single outage?") { Figures = [figure] };
    }
}
