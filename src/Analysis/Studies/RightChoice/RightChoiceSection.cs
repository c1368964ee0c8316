using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The map of where each version rebuilds too soon or replays too long.</summary>
internal static class RightChoiceSection
{
    internal const string Id = RightChoice.Name;

    private static readonly string[] _guide =
    [
        "Each point is one outage, in which one replica is disconnected. Parameters that are not on an axis have the sweep's median.",
        "Each version also runs without its limits, once forced to replay and once to copy. A replay fails if the WAL device fills.",
        "A choice is wrong if it takes over 10 % and over 1 s longer than the other way.",
        "If a retention is advised, the maps over volumes use it, with the other advised limits.",
        "Point at a map for the times at the centre of the marked cell.",
    ];

    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings.Limits is not { } limits || findings.Get(new RightChoiceStudy(findings.Config, limits)) is not { } map)
        {
            return null;
        }

        var section = new ReportSection(Id, "When should a replica be rebuilt?") { Paragraphs = map.Shortfall is { } why ? [why] : [] };
        if (map.Rows.Count == 0)
        {
            return section;
        }

        if (map.Kinds.Count == 1)
        {
            var text = new RightChoiceText(map);
            return section with { Paragraphs = [$"{text.Cluster} {text.Title}.", .. section.Paragraphs] };
        }

        return section with { Figures = [new(RightChoiceFigure.Of(map))], Guide = _guide };
    }
}
