using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Server;

/// <summary>One scenario with a bar for each volume, under the slowest schedule and under the best.</summary>
internal static class VolumesFigure
{
    /// <summary>More rows would be thinner than a pixel, so evenly spaced volumes stand for all.</summary>
    private const int _mostRows = 640;

    private static readonly (Activity Activity, string Name, string Style)[] _activities =
    [
        (Activity.Waiting, "waiting", TimelineTheme.StyleOf(ReplicaState.Lagging)),
        (Activity.CatchingUp, "catching up", VersionTheme.FillOf(3)),
        (Activity.Copying, "being copied", VersionTheme.FillOf(0)),
    ];

    internal static Figure Of(ServerStudy study)
    {
        var best = ServerStudy.BestOf(study.MainGroup);
        var number = Array.FindIndex(best.Nodes.Outcomes, outcome => outcome.WholeS == best.MedianS);
        var shown = new[] { ServerStudy.WorstOf(study.MainGroup), best }.DistinctBy(result => result.Name)
            .Select(result => (Result: result, Trial: study.Replay(result, number))).ToList();
        var backS = shown[0].Trial.Scenario.BackS;
        var lastS = shown.SelectMany(one => one.Trial.Volumes).SelectMany(ChangesOf).Select(step => step.AtS - backS).Append(1).Max();
        var rows = Math.Clamp(shown[0].Trial.Volumes.Length, 1, _mostRows);
        var time = new Axis("time", "time since the server came back", AxisUnit.Seconds, AxisScale.Linear, 0, 1.03 * lastS, 1);
        var which = rows < shown[0].Trial.Volumes.Length ? $"{NumberText.Count(rows)} of the volumes" : "volumes";
        var volumes = ChartAxis.OfRows(rows) with { Title = $"{which}, in the order of their turns" };
        var rowPx = Math.Clamp(5.0 * rows, 160, 640) / rows;
        var charts = shown.ConvertAll(one => new BarPicture(
            new(new(time), volumes) { Heading = Heading(one.Result, number) }, rowPx, [.. BarsOf(one.Trial.Volumes, backS)]));
        var picture = new PictureRow(charts, new(_activities.Select(one => LegendItem.OfArea(one.Name, one.Style))));
        return new("server-volumes", $"How the volumes come back under {ServerText.NameOf(study, study.MainGroup[0])}", picture)
        {
            Subtitle =
                $"{ServerText.Origin(study)}.{ServerAssumptions.LostDisk(study.Config)} This is the median scenario of the best choice.",
        };
    }

    private static string Heading(ServerResult result, int number) => double.IsFinite(result.Nodes.Outcomes[number].WholeS)
        ? $"{result.Name}: whole after {NumberText.Duration(result.Nodes.Outcomes[number].WholeS)}"
        : $"{result.Name}: never whole";

    /// <summary>The steps at which a volume begins another activity.</summary>
    private static IEnumerable<VolumeStep> ChangesOf(VolumeTrial volume)
    {
        var steps = volume.Steps!;
        Activity Before(int at) => at == 0 ? Activity.Waiting : steps[at - 1].Use.Activity;
        return steps.Where((step, at) => step.AtS <= volume.HorizonS && step.Use.Activity != Before(at));
    }

    private static IEnumerable<Bar> BarsOf(VolumeTrial[] volumes, double backS)
    {
        var inOrder = volumes.OrderBy(one => one.TurnS).ThenBy(one => one.WholeS).ToList();
        var rows = Math.Min(inOrder.Count, _mostRows);
        for (var row = 0; row < rows; row++)
        {
            List<VolumeStep> changes = [new(backS, default), .. ChangesOf(inOrder[(int)((row + 1L) * inOrder.Count / rows) - 1])];

            // Draw waiting first, so that it does not cover a catch-up of a few milliseconds.
            foreach (var (activity, _, style) in _activities)
            {
                foreach (var (at, step) in changes.Index().Where(change => change.Item.Use.Activity == activity))
                {
                    yield return new(row, step.AtS - backS, at + 1 < changes.Count ? changes[at + 1].AtS - backS : double.MaxValue, style);
                }
            }
        }
    }
}
