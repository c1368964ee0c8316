using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Reports;

/// <summary>The map of ratios, on which volumes of any size, write rate and retention can be compared.</summary>
internal static class PlaneSection
{
    private const string _noMap = "A map for volumes of any size: it needs a write rate that varies against the catch-up rate";

    internal static ReportSection Build(SweepFindings findings)
    {
        var section = new ReportSection("plane", "The map for any volume size");
        if (findings.MapOf(MapPlan.Plane) is not { } plane)
        {
            return section with { Missing = new MissingData(_noMap, "configs/regions.json") };
        }

        if (!MapFigures.HasTrials(plane, findings.Summary))
        {
            return section with { Missing = new MissingData(MapFigures.TooFew, "configs/regions.json") };
        }

        section = section with { Tables = CatchupLimitTables.Of(findings, [plane]) };
        var overview = OverviewMaps.Of(findings, plane, OutcomeKind.CaughtUp).OnPage("plane");
        var detailed = MapFigures.Detailed(findings, plane, "plane-detail");
        ReportFigure[] figures = [overview, .. MapFigures.NotRecovered(findings, plane, "plane"), detailed];
        return MapFigures.OnlyOutcome(findings) is { } sentence
            ? section with { Paragraphs = [sentence], OffPage = figures }
            : section with { Figures = figures };
    }
}
