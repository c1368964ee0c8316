using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;

namespace WalSweep.Questions.Server;

/// <summary>One scenario with a bar for each volume, under the slowest schedule and under the best.</summary>
internal static class VolumesFigure
{
    private static readonly (Activity Activity, string Name, string Style)[] _activities =
    [
        (Activity.Waiting, "waiting", TimelineTheme.StyleOf(ReplicaState.Lagging)),
        (Activity.CatchingUp, "catching up", VersionTheme.FillOf(3)),
        (Activity.Copying, "being copied", VersionTheme.FillOf(0)),
    ];

    internal static Figure Of(ServerStudy study)
    {
        var best = ServerStudy.BestOf(study.MainGroup);
        var number = Array.FindIndex(best.Outcomes, outcome => outcome.WholeS == best.MedianS);
        var shown = new[] { ServerStudy.WorstOf(study.MainGroup), best }.DistinctBy(result => result.Name)
            .Select(result => (Result: result, Trial: study.Replay(result, number))).ToList();
        var backS = shown[0].Trial.Scenario.Back.TimeS;
        var lastS = shown.SelectMany(one => one.Trial.Volumes).SelectMany(volume => volume.Steps!).Select(step => step.AtS - backS)
            .Append(1).Max();
        var time = new Axis("time", "time since the server came back", AxisUnit.Seconds, AxisScale.Linear, 0, 1.03 * lastS, 1);
        var volumes = ChartAxis.OfRows(study.VolumeCount) with { Title = "volumes, in the order of their turns" };
        var rowPx = Math.Clamp(5.0 * study.VolumeCount, 160, 640) / study.VolumeCount;
        var charts = shown.ConvertAll(one => new BarPicture(
            new(new(time), volumes) { Heading = Heading(one.Result, number) }, rowPx, [.. BarsOf(one.Trial.Volumes, backS)]));
        var picture = new PictureRow(charts, new(_activities.Select(one => LegendItem.OfArea(one.Name, one.Style))));
        return new("server-volumes", $"How the volumes come back under {ServerText.NameOf(study, study.MainGroup[0])}", picture)
        {
            Subtitle =
                $"{ServerText.Origin(study)}.{ServerAssumptions.LostDisk(study.Config)} This is the median scenario of the best choice.",
        };
    }

    private static string Heading(ServerResult result, int number) => double.IsFinite(result.Outcomes[number].WholeS)
        ? $"{result.Name}: whole after {NumberText.Duration(result.Outcomes[number].WholeS)}"
        : $"{result.Name}: never whole";

    private static IEnumerable<Bar> BarsOf(Volume[] volumes, double backS)
    {
        foreach (var (row, volume) in volumes.OrderBy(one => one.TurnS).ThenBy(one => one.WholeS).Index())
        {
            VolumeStep[] steps = [new(backS, Activity.Waiting, 0), .. volume.Steps!];
            var changes = steps.Where((step, at) => at == 0 || step.Activity != steps[at - 1].Activity).ToList();

            // Draw waiting first, so that it does not cover a catch-up of a few milliseconds.
            foreach (var (activity, _, style) in _activities)
            {
                foreach (var (at, step) in changes.Index().Where(change => change.Item.Activity == activity))
                {
                    yield return new(row, step.AtS - backS, at + 1 < changes.Count ? changes[at + 1].AtS - backS : double.MaxValue, style);
                }
            }
        }
    }
}
