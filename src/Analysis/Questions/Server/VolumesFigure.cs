using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Timeline;

namespace WalSweep.Analysis.Server;

/// <summary>One scenario with a bar for each volume, under the slowest schedule and under the best.</summary>
internal sealed class VolumesFigure : Figure
{
    private static readonly (Activity Activity, string Name, string Style)[] _activities =
    [
        (Activity.Waiting, "waiting", TimelineTheme.StyleOf(ReplicaState.Lagging)),
        (Activity.CatchingUp, "catching up", VersionTheme.FillOf(3)),
        (Activity.Copying, "being copied", VersionTheme.FillOf(0)),
    ];

    public VolumesFigure(ServerStudy study)
        : base("server-volumes", $"How the volumes come back under {ServerText.NameOf(study, study.MainGroup[0])}",
            $"{ServerText.Origin(study)}.{ServerAssumptions.LostDisk(study.Config)} This is the median scenario of the best choice.",
            FigureShape.Wide)
    {
        var best = ServerStudy.BestOf(study.MainGroup);
        var number = Array.FindIndex(best.Outcomes, outcome => outcome.WholeS == best.MedianS);
        var shown = new[] { ServerStudy.WorstOf(study.MainGroup), best }.DistinctBy(result => result.Name)
            .Select(result => (Result: result, Trial: study.Replay(result, number))).ToList();
        var backS = shown[0].Trial.Scenario.Back.TimeS;
        var lastS = shown.SelectMany(one => one.Trial.Volumes).SelectMany(volume => volume.Steps!).Select(step => step.AtS - backS)
            .Append(1).Max();
        var time = new Axis("time", "time since the server came back", AxisUnit.Seconds, AxisScale.Linear, 0, 1.03 * lastS, 1);
        var rows = new PanelRows(shown.Count, shown.Count, TopPx, WidthPx)
        {
            AbovePx = 24,
            PlotHeightPx = Math.Clamp(5 * study.VolumeCount, 160, 640),
        };
        var volumes = new Axis("volume", "volumes, in the order of their turns", AxisUnit.None, AxisScale.Linear, 0, study.VolumeCount, 1);
        var charts = shown.Select(one => new Chart(new(time), new(volumes) { LabelOf = null }, [])
        {
            Heading = Heading(one.Result, number),
            HasGrid = false,
            Bars = [.. BarsOf(one.Trial.Volumes, backS)],
        });
        var panels = charts.Select((chart, index) => chart.PanelIn(rows[index]) with { YTitlePx = 16, HasYLabels = index == 0 });
        Description = string.Join("; ", shown.Select(one => Heading(one.Result, number)));
        Show(panels, rows.BottomPx, [[.. _activities.Select(one => LegendItem.OfArea(one.Name, one.Style))]]);
    }

    public override string Description { get; }

    public override string StyleRules(bool isDark) => TimelineTheme.Rules(isDark) + VersionTheme.Rules(isDark);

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
