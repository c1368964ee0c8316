using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>The words around the map of regions and the chart of the cliff.</summary>
internal sealed record RegionText(string Title, string Summary, string Footer)
{
    /// <summary>Smaller shares are not worth a sentence.</summary>
    internal const double NotableShare = 0.005;

    /// <summary>For a figure whose slide writes the words itself.</summary>
    internal static RegionText None { get; } = new("", "", "");

    internal static RegionText ForMap(string sweep, RegionSample sample, List<VersionRegions> drawn)
    {
        var title = "Where replicas catch up, by outage and write rate";
        if (sample.Main.FollowsFormula)
        {
            var subject = drawn.TrueForAll(version => version.FollowsFormula) ? "A replica" : sample.Main.Version.Label;
            title = $"{subject} catches up while outage × write rate fits the retention";
        }

        string[] sentences = [.. Timer(sample), .. Stranded(drawn), .. StoppedWrites(sample), .. NotDrawn(sample, drawn)];
        var scores = drawn.Select(version => $"{NumberText.Percent(version.RightShare)} for {version.Version.Label}");
        var footer = $"{Origin(sweep, sample)} The lines are a formula, not a fit. It is right in {DisplayText.Listed(scores)}.";
        return new(title, string.Join(' ', sentences), footer);
    }

    internal static RegionText ForCliff(string sweep, RegionSample sample, List<VersionRegions> drawn)
    {
        var main = sample.Main;
        var title = main.FollowsFormula && !main.HasTimer
            ? $"{main.Version.Label} catches up until the missed WAL exceeds the retention"
            : "How often replicas catch up, by missed WAL ÷ retention";
        string[] sentences = [.. Timer(sample), .. Stranded(drawn), .. StoppedWrites(sample), .. NotDrawn(sample, drawn)];
        var rule = main.HasTimer ? "if the ratio is at most 1, and the timer still runs" : "if the ratio is at most 1";
        var score = NumberText.Percent(main.RightShare);
        var footer = $"{Origin(sweep, sample)} \"Catch up {rule}\" is right in {score} for {main.Version.Label}.";
        return new(title, string.Join(' ', sentences), footer);
    }

    private static string Origin(string sweep, RegionSample sample) =>
        $"{sweep}: the first {NumberText.Counted(sample.Scenarios, "scenario")}.";

    private static IEnumerable<string> Timer(RegionSample sample)
    {
        if (sample.WithoutTimer is null)
        {
            yield break;
        }

        var with = sample.Versions.Single(version => version.Version == ProtocolVersion.V15).Outcomes.CaughtUpShare;
        var without = sample.WithoutTimer.Outcomes.CaughtUpShare;
        if (without - with >= 2 * NotableShare)
        {
            yield return $"V1.5's timer cuts its catch-ups from {NumberText.Percent(without)} to {NumberText.Percent(with)}.";
        }
    }

    private static IEnumerable<string> Stranded(List<VersionRegions> drawn)
    {
        var shares = drawn.FindAll(version => version.Outcomes.NotRecoveredShare >= NotableShare)
            .ConvertAll(version => $"{NumberText.Percent(version.Outcomes.NotRecoveredShare)} under {version.Version.Label}");
        return shares.Count == 0 ? [] : [$"Not recovered: {DisplayText.Listed(shares)}."];
    }

    private static IEnumerable<string> StoppedWrites(RegionSample sample)
    {
        var share = sample.Main.ShareThat(trial => trial.WritesStopped);
        return share < NotableShare ? [] : [$"Writes stop in {NumberText.Percent(share)} of outages, which then miss little WAL."];
    }

    private static IEnumerable<string> NotDrawn(RegionSample sample, List<VersionRegions> drawn)
    {
        foreach (var version in sample.Versions.Except(drawn))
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
