using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Reports;

/// <summary>Where catch-up ends: the report's first picture.</summary>
internal static class RegionSection
{
    internal const string Id = "regions";

    private const string _nothingVaries = "A map of where replicas catch up: here no two quantities vary that it could be drawn over";

    private static readonly string[] _guide =
    [
        "The formula uses a scenario's first outage, and its write rate outside bursts.",
        "The WAL kept is the retention, but at least the checkpoint window and at most the WAL device.",
        "V1.5's timer is retention_time: after that long, it drops the WAL that it kept for an absent replica.",
    ];

    internal static ReportSection Of(SweepFindings findings)
    {
        var section = new ReportSection(Id, "Where does catch-up end?") { Display = SectionDisplay.Folded };
        var charts = RegionCharts.Of(findings);
        if (charts.ForPage is not { } chart)
        {
            var why = FirstMap.Candidates(findings).Any() ? MapFigures.TooFew : _nothingVaries;
            return section with { Missing = new MissingData(why, "regions") };
        }

        if (MapFigures.OnlyOutcome(findings) is { } sentence)
        {
            return section with { Paragraphs = [sentence] };
        }

        return section with
        {
            Display = SectionDisplay.BelowHeadline,
            Figures = [chart.OnPage(Id)],
            Guide = _guide,
            Slides = charts.ForSlide() is { IsBlank: false } forSlide ? [new RegionContent(forSlide)] : [],
        };
    }

    internal static bool HasPicture(SweepFindings findings) =>
        RegionCharts.Of(findings).ForPage is not null && MapFigures.OnlyOutcome(findings) is null;
}

internal sealed record RegionContent(RegionChart Chart) : SlideContent(RegionSection.Id);
