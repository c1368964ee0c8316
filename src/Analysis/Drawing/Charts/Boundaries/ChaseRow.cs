using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>How many replicas never recover when writes outrun the replay: a bar for each version.</summary>
internal static class ChaseRow
{
    internal const string Name = "chase";

    private const string _heading = "Never recovers";
    private const double _thickness = 0.36, _rowPx = 48;

    /// <summary>A bar lies this far below the middle of its row, to leave room for its label.</summary>
    private const double _lowered = 0.18;

    /// <summary>Null if every replica recovers.</summary>
    internal static BoundaryRow? Of(Chase chase)
    {
        ChasedVersion?[] wanted = [chase.Old, chase.Patched, chase.Own, chase.OnSharedLink];
        List<ChasedVersion> drawn = [.. wanted.OfType<ChasedVersion>()];
        if (drawn.TrueForAll(one => one.Stranded == 0))
        {
            return null;
        }

        double ShareOf(ChasedVersion one) => (double)one.Stranded / chase.Scenarios;
        string Text(ChasedVersion one) => one.Stranded == 0 ? "none" : NumberText.Percent(ShareOf(one));
        Series SeriesOf(ChasedVersion one)
        {
            var point =
                new ChartPoint(double.NaN, ShareOf(one), Proportion.Wilson(one.Stranded, chase.Scenarios)) { Scenarios = chase.Scenarios };
            return BoundaryChart.LookOf(one.Version.Origin, []) with { Label = one.Version.Label, Version = one.Version, Points = [point] };
        }

        var numbers = new BoundaryChart("not_recovered", _heading, AxisUnit.None, drawn.ConvertAll(SeriesOf));
        var title = $"When writes outrun catch-up, {chase.Old.Version.Label} never recovers in {Text(chase.Old)} of outages, "
            + $"and {chase.Own.Version.Label} in {Text(chase.Own)}";
        var chart = Draw(numbers, drawn.ConvertAll(one => $"{one.Version.Label}: {Text(one)}"));
        return new(Name, title, Caption(chase), [numbers], [chart])
        {
            Origin = $"The first {NumberText.Counted(chase.Scenarios, "scenario")} whose write rate exceeds the catch-up rate",
            PlotHeightPx = _rowPx * drawn.Count,
        };
    }

    private static string Caption(Chase chase)
    {
        var patched = chase.Patched is null
            ? ""
            : $"{chase.Patched.Version.Label} streams new writes during a rebuild, as any version can.";
        var shared = chase.OnSharedLink?.Stranded > chase.Own.Stranded ? " On a shared link, those writes slow the copy down." : "";
        return patched.Length == 0 ? "" : patched + shared;
    }

    private static Chart Draw(BoundaryChart numbers, List<string> labels)
    {
        var axis = new Axis("share", "share of these outages", AxisUnit.None, AxisScale.Linear, 0, 1, 1);
        static Bar BarOf(Series one, int row) =>
            new(row + _lowered, 0, one.Points[0].Y, VersionTheme.FillOf(one.Style)) { Thickness = _thickness, IsToScale = true };
        ChartLabel LabelOf(string text, int row) => new(0, labels.Count - row - _lowered - ((1 - _thickness) / 2), text, Anchor.Start);
        return new(ChartAxis.InQuarters(axis), ChartAxis.OfRows(labels.Count), [])
        {
            Heading = numbers.Heading,
            Bars = [.. numbers.Curves.Select(BarOf)],
            Labels = [.. labels.Select(LabelOf)],
        };
    }
}
