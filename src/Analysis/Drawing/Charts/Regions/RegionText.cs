using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>The words around the map of regions and the chart of the cliff.</summary>
internal sealed record RegionText(string Title, string Summary, string Footer)
{
    /// <summary>Smaller shares are not worth a sentence.</summary>
    internal const double NotableShare = 0.005;

    /// <summary>A title is about the stranded replicas, or the gap between two versions, from this share on.</summary>
    private const double _strikingShare = 0.1;

    private const int _mostNamed = 3;

    /// <summary>For a figure whose slide writes the words itself.</summary>
    internal static RegionText None { get; } = new("", "", "");

    /// <summary>Whether each of a picture's parts has the same outcome in nearly all of its scenarios.</summary>
    internal static bool IsOneOutcome(List<OutcomeCounts> parts)
    {
        bool IsEverywhere(Func<OutcomeCounts, long> countOf) => parts.TrueForAll(part => countOf(part) >= (1 - NotableShare) * part.Total);
        return IsEverywhere(part => part.CaughtUp) || IsEverywhere(part => part.Rebuilt) || IsEverywhere(part => part.NotRecovered);
    }

    /// <summary>A title about one version; null unless the formula holds in those of its trials that the picture shows.</summary>
    internal static string? FormulaTitle(VersionRegions version, List<RegionTrial> shown)
    {
        var score = FormulaScore.Of(shown);
        if (!version.EndsAtFormula || !score.Holds)
        {
            return null;
        }

        var timer = version.HasTimer ? " and its timer lasts" : "";
        return $"{version.Version.Label} catches up in {CaughtUp(score.Fitting)} if outage × write rate fits the retention{timer}, "
            + $"and in {CaughtUp(score.Others)} if not";
    }

    /// <summary>Null unless many replicas do not recover.</summary>
    internal static string? StrandedTitle(ProtocolVersion version, OutcomeCounts outcomes)
    {
        var stranded = outcomes.ShareOf(OutcomeKind.NotRecovered);
        return stranded >= _strikingShare
            ? $"{CaughtUpTitle(version, outcomes)}, and does not recover in {NumberText.Percent(stranded)}"
            : null;
    }

    /// <summary>Null unless V1.5 has scenarios, and the two shares that catch up are far apart.</summary>
    internal static string? TitleAgainstV15(ProtocolVersion version, OutcomeCounts outcomes, OutcomeCounts underV15)
    {
        var gap = Math.Abs(outcomes.ShareOf(OutcomeKind.CaughtUp) - underV15.ShareOf(OutcomeKind.CaughtUp));
        return gap >= _strikingShare ? $"{CaughtUpTitle(version, outcomes)}, and V1.5 in {CaughtUp(underV15)}" : null;
    }

    internal static string CaughtUpTitle(ProtocolVersion version, OutcomeCounts outcomes) =>
        $"{version.Label} catches up in {CaughtUp(outcomes)} of these scenarios";

    /// <summary>The cliff needs a <paramref name="summary"/> only where it replaces the map.</summary>
    internal static RegionText ForCliff(string sweep, RegionSample sample, string summary)
    {
        var main = sample.Main;
        var title = FormulaTitle(main, main.Trials)
            ?? StrandedTitle(main.Version, main.Outcomes)
            ?? CaughtUpTitle(main.Version, main.Outcomes);
        return new(title, summary, FirstScenarios(sweep, sample));
    }

    /// <summary>Null if both panels have the same share, as a version's only panel has.</summary>
    internal static string? TitleByRetention(RegionPanel least, RegionPanel most)
    {
        var (withLeast, withMost) = (CaughtUp(least.Cells.All), CaughtUp(most.Cells.All));
        return withLeast == withMost
            ? null
            : $"{least.Version.Label} catches up in {withLeast} with a retention of {PanelText.Of(least.Retention!)}, "
                + $"and in {withMost} with {PanelText.Of(most.Retention!)}";
    }

    /// <summary>Sentences, the most important first. The shares are those of the whole sweep, so that they equal the tables'.</summary>
    internal static List<string> Summarise(RegionSample? sample, List<ProtocolSummary> drawn, List<ProtocolSummary> notDrawn) =>
    [
        .. WithoutOutage(sample), .. TimedOut(sample, drawn), .. Reserving(drawn), .. Stranded(drawn), .. StoppedWrites(sample),
        .. NotDrawn(notDrawn),
    ];

    /// <summary>The footer of panels that come from the stored counts.</summary>
    internal static string AllScenarios(string sweep, long scenarios, List<RegionPanel> panels)
    {
        var ofFirst = panels.FindAll(panel => panel.Version == panels[0].Version);
        var counted = ofFirst.Sum(panel => panel.Cells.All.Total);
        var which = counted < scenarios ? " with these retentions" : "";
        var offShare = panels.Max(panel => (double)panel.Cells.Outside.Total / panel.Cells.All.Total);
        var outside = offShare >= NotableShare ? $" The shares include up to {NumberText.Percent(offShare)} that are off the map." : "";
        return $"{sweep}: all {NumberText.Counted(counted, "scenario")}{which}.{outside}";
    }

    /// <summary>The footer of a chart that comes from the sample.</summary>
    internal static string FirstScenarios(string sweep, RegionSample sample)
    {
        var (all, shown) = (NumberText.Counted(sample.Scenarios, "scenario"), sample.Main.Trials.Count);
        return shown == sample.Scenarios
            ? $"{sweep}: a sample, the first {all}."
            : $"{sweep}: a sample, the {NumberText.Count(shown)} of the first {all} that have an outage.";
    }

    private static string CaughtUp(OutcomeCounts outcomes) => NumberText.Percent(outcomes.ShareOf(OutcomeKind.CaughtUp));

    /// <summary>Such a timer lies off the axis, so the map cannot show why the version rebuilds.</summary>
    private static IEnumerable<string> TimedOut(RegionSample? sample, List<ProtocolSummary> drawn)
    {
        foreach (var version in sample?.Versions ?? [])
        {
            var isDrawn = drawn.Exists(one => one.Protocol == version.Version);
            if (isDrawn && version.HasTimer && version.Trials.TrueForAll(trial => trial.OutageS >= trial.TimerS))
            {
                yield return $"Every outage outlasts {version.Version.Label}'s {NumberText.Duration(version.TimerS)} timer.";
            }
        }
    }

    private static IEnumerable<string> WithoutOutage(RegionSample? sample) => sample?.Main.Trials.Count < sample?.Scenarios
        ? ["Scenarios without an outage are not drawn, and count as caught up if nothing else fails."]
        : [];

    private static IEnumerable<string> Reserving(List<ProtocolSummary> drawn) =>
        drawn.Where(version => version.Protocol.Retention == RetentionRule.ReservationsFromBreak).TakeLast(1)
            .Select(version => $"{version.Protocol.Label} reserves WAL beyond the retention.");

    private static IEnumerable<string> Stranded(List<ProtocolSummary> drawn)
    {
        var shares = drawn.Where(version => version.ShareOf(OutcomeKind.NotRecovered) >= NotableShare)
            .OrderByDescending(version => version.Outcomes.NotRecovered).Take(_mostNamed).ToList()
            .ConvertAll(version => $"{NumberText.Percent(version.ShareOf(OutcomeKind.NotRecovered))} under {version.Protocol.Label}");
        return shares.Count == 0 ? [] : [$"Not recovered overall: {DisplayText.Listed(shares)}."];
    }

    private static IEnumerable<string> StoppedWrites(RegionSample? sample)
    {
        var share = sample?.Main.ShareThat(trial => trial.WritesStopped) ?? 0;
        return share < NotableShare
            ? []
            : [$"Writes are blocked during {NumberText.Percent(share)} of outages, so those miss little WAL."];
    }

    private static IEnumerable<string> NotDrawn(List<ProtocolSummary> versions)
    {
        foreach (var version in versions.Where(version => version.Protocol.Retention == RetentionRule.CheckpointOnly))
        {
            var (label, outcomes) = (version.Protocol.Label, version.Outcomes);
            var stranded = outcomes.ShareOf(OutcomeKind.NotRecovered) < NotableShare
                ? ""
                : $", and leaves {NumberText.Percent(outcomes.ShareOf(OutcomeKind.NotRecovered))} unrecovered";
            yield return outcomes switch
            {
                { CaughtUp: 0, NotRecovered: 0 } => $"{label} always rebuilds.",
                { CaughtUp: 0 } => $"{label} never catches up{stranded}.",
                _ => $"{label} (not drawn) catches up in {NumberText.Percent(outcomes.ShareOf(OutcomeKind.CaughtUp))}{stranded}.",
            };
        }
    }
}
