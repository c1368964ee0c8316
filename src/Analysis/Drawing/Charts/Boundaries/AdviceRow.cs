using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Charts;

/// <summary>The values for a V2 that keeps fixed limits, and what they do together.</summary>
internal static class AdviceRow
{
    internal const string Name = "advice";

    private const int _greyStyle = 5, _mostCharts = 3;
    private const double _thickness = 0.3, _roomFactor = 1.1;

    /// <summary>The most important first.</summary>
    private static readonly List<Measure> _gains =
    [
        .. Measure.OfSafety, Measure.NotRecovered, Measure.CaughtUp, Measure.Mean, Measure.Blocked, Measure.WithoutWrites,
        Measure.Tail, Measure.WalKept,
    ];

    /// <summary>They fill the charts that the gains leave free.</summary>
    private static readonly List<Measure> _usual = [Measure.CaughtUp, Measure.Mean, Measure.WalKept, Measure.NotRecovered];

    /// <summary>Null if no change is advised.</summary>
    internal static BoundaryRow? Of(LimitStudy study)
    {
        if (study is not { Effect: { } effect, SettingChanges: var changes })
        {
            return null;
        }

        var (now, advised) = (effect.Before, effect.After);

        // A time must not stand without the replicas that it leaves out.
        var strands = now.Strands || advised.Strands;
        var needed = _gains.Where(measure => now.IsWorseThan(advised, measure) || (strands && measure == Measure.NotRecovered));
        var lessSafe = effect.Prices.Intersect(Measure.OfSafety);
        var shown = lessSafe.Union(needed).Union(_usual).Where(measure => double.IsFinite(now[measure] + advised[measure]))
            .Take(_mostCharts).ToList();
        string FromTo(Measure measure) => $"from {measure.Text(now[measure])} to {measure.Text(advised[measure])}";
        var gain = LimitText.Changes(now, advised, shown.Except(lessSafe).Take(1));
        var title = $"If {study.Version.Label} keeps fixed limits, {LimitText.Instruction(changes)}: {gain}";
        var together = changes.Count > 1 ? "The bars show these changes together. " : "";
        var costs = $"On average, the peak WAL goes {FromTo(Measure.WalKept)}, and the data sent {FromTo(Measure.Sent)}.";
        var baseline = MixedChoices.BaselineOf(study.Config, study.Version);
        return new(Name, title, together + costs, [], [.. shown.Select(measure => Draw(study.Version, [now, advised], measure, strands))])
        { Origin = $"{baseline} in {NumberText.Counted(now.Scenarios, "scenario")} that had no part in choosing the values" };
    }

    private static Chart Draw(ProtocolVersion version, ExperimentResult[] points, Measure measure, bool strands)
    {
        string[] names = [$"{version.Label} now", "as advised"];
        int[] styles = [_greyStyle, VersionTheme.IndexOf(ProtocolVersion.V2, [])];
        List<Bar> bars = [];
        List<ChartLabel> labels = [];
        foreach (var (row, name) in names.Index())
        {
            var value = points[row][measure];
            bars.Add(new(row, 0, measure.Shown(value), VersionTheme.FillOf(styles[row])) { Thickness = _thickness, IsToScale = true });
            labels.Add(new(0, names.Length - row - ((1 - _thickness) / 2), $"{name}: {measure.Text(value)}", Anchor.Start));
        }

        var longest = bars.Max(bar => bar.To);
        var axis = new Axis("value", measure.Heading, AxisUnit.None, AxisScale.Linear, 0, longest > 0 ? _roomFactor * longest : 1, 1);
        return new(new(axis) { Title = "", LabelOf = null }, ChartAxis.OfRows(names.Length), [])
        { Heading = BoundaryChart.HeadingOf(measure, strands), HasGrid = false, Bars = bars, Labels = labels };
    }
}
