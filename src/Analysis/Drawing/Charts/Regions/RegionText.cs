using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>The words around the map of regions and the chart of the cliff.</summary>
internal sealed record RegionText(string Title, string Summary, string Footer)
{
    /// <summary>Smaller shares are not worth a sentence.</summary>
    internal const double NotableShare = 0.005;

    private const int _mostNamed = 3;

    /// <summary>For a figure whose slide writes the words itself.</summary>
    internal static RegionText None { get; } = new("", "", "");

    internal static RegionText ForMap(string sweep, RegionSample sample, List<VersionRegions> drawn)
    {
        var title = "Where replicas catch up, by outage and write rate";
        if (sample.Main.FollowsFormula)
        {
            var subject = sample.Versions.TrueForAll(IsNoException) ? "A replica" : sample.Main.Version.Label;
            title = $"{subject} catches up while outage × write rate fits the retention";
            title += sample.Main.HasTimer ? ", until its timer ends" : "";
        }

        var scores = MainFirst(sample, drawn).Select(version => version == sample.Main
            ? $"{NumberText.Percent(version.RightShare)} of the outcomes under {version.Version.Label}"
            : $"{NumberText.Percent(version.RightShare)} under {version.Version.Label}");
        return new(title, Summarise(sample, drawn), $"{Origin(sweep, sample)} The formula predicts {DisplayText.Listed(scores)}.");
    }

    internal static RegionText ForCliff(string sweep, RegionSample sample, List<VersionRegions> drawn, bool followsMap)
    {
        var main = sample.Main;
        var title = main.FollowsFormula && !main.HasTimer
            ? $"{main.Version.Label} catches up until the missed WAL exceeds the retention"
            : "How often replicas catch up, by missed WAL ÷ retention";
        var timer = main.HasTimer ? ", and the outage is shorter than the timer" : "";
        var score = $"{NumberText.Percent(main.RightShare)} of the outcomes under {main.Version.Label}";
        var footer = $"{Origin(sweep, sample)} \"Catch up if the ratio is at most 1{timer}\" predicts {score}.";
        return new(title, followsMap ? string.Concat(StoppedWrites(sample)) : Summarise(sample, drawn), footer);
    }

    private static bool IsNoException(VersionRegions version) => version.Version == ProtocolVersion.V1 || version.FollowsFormula;

    private static IEnumerable<VersionRegions> MainFirst(RegionSample sample, List<VersionRegions> versions) =>
        versions.OrderBy(version => version != sample.Main).Take(_mostNamed);

    private static string Summarise(RegionSample sample, List<VersionRegions> drawn) =>
        string.Join(' ', [.. Timer(sample), .. Reserving(drawn), .. Stranded(drawn), .. StoppedWrites(sample), .. NotDrawn(sample, drawn)]);

    private static string Origin(string sweep, RegionSample sample)
    {
        var (all, shown) = (NumberText.Counted(sample.Scenarios, "scenario"), sample.Main.Trials.Count);
        return shown == sample.Scenarios
            ? $"{sweep}: the first {all}."
            : $"{sweep}: the {NumberText.Count(shown)} of the first {all} that have an outage.";
    }

    private static IEnumerable<string> Reserving(List<VersionRegions> drawn) =>
        drawn.Where(version => version.Version.Retention == RetentionRule.ReservationsFromBreak).TakeLast(1)
            .Select(version => $"{version.Version.Label} reserves WAL beyond the retention.");

    private static IEnumerable<string> Timer(RegionSample sample)
    {
        if (sample.WithoutTimer is null)
        {
            yield break;
        }

        var with = sample.Versions.Single(version => version.Version == ProtocolVersion.V15).Outcomes.CaughtUpShare;
        var without = sample.WithoutTimer.Outcomes.CaughtUpShare;
        yield return $"V1.5 also drops WAL on a timer, which cuts its catch-ups "
            + $"from {NumberText.Percent(without)} to {NumberText.Percent(with)}.";
    }

    private static IEnumerable<string> Stranded(List<VersionRegions> drawn)
    {
        var shares = drawn.Where(version => version.Outcomes.NotRecoveredShare >= NotableShare)
            .OrderByDescending(version => version.Outcomes.NotRecovered).Take(_mostNamed).ToList()
            .ConvertAll(version => $"{NumberText.Percent(version.Outcomes.NotRecoveredShare)} under {version.Version.Label}");
        return shares.Count == 0 ? [] : [$"Not recovered: {DisplayText.Listed(shares)}."];
    }

    private static IEnumerable<string> StoppedWrites(RegionSample sample)
    {
        var share = sample.Main.ShareThat(trial => trial.WritesStopped);
        return share < NotableShare ? [] : [$"Writes stop in {NumberText.Percent(share)} of outages, so little WAL is missed."];
    }

    private static IEnumerable<string> NotDrawn(RegionSample sample, List<VersionRegions> drawn)
    {
        var others = sample.Versions.Except(drawn).ToLookup(version => version.Version == ProtocolVersion.V1);
        if (others.Contains(false))
        {
            yield return $"The page has {NumberText.Counted(others[false].Count(), "more version")}.";
        }

        foreach (var version in others[true])
        {
            var (label, outcomes) = (version.Version.Label, version.Outcomes);
            var stranded = outcomes.NotRecoveredShare < NotableShare
                ? ""
                : $", and leaves {NumberText.Percent(outcomes.NotRecoveredShare)} unrecovered";
            yield return outcomes switch
            {
                { CaughtUp: 0, NotRecovered: 0 } => $"{label} always rebuilds.",
                { CaughtUp: 0 } => $"{label} never catches up{stranded}.",
                _ => $"{label} (not drawn) catches up in {NumberText.Percent(outcomes.CaughtUpShare)}{stranded}.",
            };
        }
    }
}
