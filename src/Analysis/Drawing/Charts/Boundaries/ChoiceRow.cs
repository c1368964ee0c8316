using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// "Replay or copy?": how often a replay is faster, how often each version chooses it, and how many rebuilds were needless.
/// </summary>
internal static class ChoiceRow
{
    internal const string Name = "replay_or_copy";

    private const int _leastScenarios = 30, _greyStyle = 5;
    private const double _often = 0.25, _most = 0.5;

    /// <summary>Null if the missed WAL hardly varies.</summary>
    internal static BoundaryRow? Of(ReplayOrCopy counts, ProtocolVersion main, IReadOnlyList<ProtocolVersion> sweep)
    {
        List<int> ranges = [.. Enumerable.Range(0, counts.Scenarios.Length).Where(range => counts.Scenarios[range] >= _leastScenarios)];
        if (ranges.Count < 3)
        {
            return null;
        }

        List<ChartPoint> Shares(int[] some) => ranges.ConvertAll(at => Share(ReplayOrCopy.Ratios[at], some[at], counts.Scenarios[at]));
        Series Look(ProtocolVersion version) =>
            BoundaryChart.LookOf(version, sweep) with { Emphasis = version == main ? Series.Main : null };
        var faster = new Series("grey area: a replay is faster", _greyStyle, Shares(counts.Faster)) { IsArea = true };
        var chosen = counts.Versions.OrderBy(one => one.Version != main)
            .Select(one => Look(one.Version) with { Points = Shares(one.Replays) });
        var replays = new BoundaryChart("replays", "Replicas that replay", AxisUnit.None, [faster, .. chosen]);
        var needless = new BoundaryChart(
            "needless_rebuilds", "Rebuilds that a replay would beat", AxisUnit.None,
            [
                .. from one in counts.Versions
                   where one.Rebuilds.Sum() >= _leastScenarios
                   select Look(one.Version) with { Points = [Share(double.NaN, one.Needless.Sum(), one.Rebuilds.Sum())] },
            ]);

        // The area under the first curve is shaded, so the others have no bands.
        var chart = replays.OverRatio("missed WAL ÷ size of the volume", isLinear: false);
        Series Shaded(Series curve, int index) =>
            curve with { Points = [.. curve.Points.Select(point => point with { Band = index == 0 ? new(0, point.Y) : null })] };
        chart = chart with { Series = [.. chart.Series.Select(Shaded)], VerticalLines = [] };
        var (own, even) = (needless.Curves.FirstOrDefault(curve => curve.Version == main)?.Points[0].Y, BreakEven(faster.Points));
        var share = own is null ? "" : $" A replay would have been faster in {NumberText.Percent(own.Value)} of {main.Label}'s rebuilds.";
        var (title, caption) = own >= _often
            ? ($"Given the WAL, a replay would beat {NumberText.Percent(own.Value)} of {main.Label}'s rebuilds",
                $"{Remedy(counts, main)}{even}.")
            : (even, $"The grey area is the share in which a replay is faster.{share}");
        return new(Name, title, caption, [replays, needless], needless.Curves.Count == 0 ? [chart] : [chart, Bars(needless)]);
    }

    /// <summary>A sentence and a space, if most rebuilds lack the WAL for a replay. Otherwise empty.</summary>
    private static string Remedy(ReplayOrCopy counts, ProtocolVersion main)
    {
        var own = counts.Versions.First(one => one.Version == main);
        var withoutWalShare = (double)counts.WithoutWal / own.Rebuilds.Sum();
        var savedShare = (double)counts.SavedByRetention / own.Needless.Sum();
        var remedy = savedShare > _most ? ", so the remedy is retention" : "";
        return withoutWalShare > _most
            ? $"{NumberText.Percent(withoutWalShare)} of {main.Label}'s rebuilds had no WAL left to replay{remedy}. "
            : "";
    }

    private static ChartPoint Share(double at, int count, int scenarios) =>
        new(at, (double)count / scenarios, Proportion.Wilson(count, scenarios)) { Scenarios = scenarios };

    /// <summary>Names the ratio at which the two ways come closest to breaking even.</summary>
    private static string BreakEven(IReadOnlyList<ChartPoint> faster)
    {
        // The ends have few scenarios, so it takes the cut that puts the most scenarios on their faster side.
        var lastWon =
            Enumerable.Range(0, faster.Count + 1).MaxBy(won => faster.Take(won).Sum(point => (point.Y - 0.5) * point.Scenarios)) - 1;
        if (lastWon < 0 || lastWon == faster.Count - 1)
        {
            return $"For the WAL that these replicas miss, a {(lastWon < 0 ? "copy" : "replay")} is usually faster";
        }

        var ratio = faster.Skip(lastWon).Take(2).MinBy(point => Math.Abs(point.Y - 0.5))!.X;
        return "A rebuild pays once the missed WAL " + ratio switch
        {
            1 => "is about as large as the volume",
            < 1 => $"is about {NumberText.ExactPercent(ratio)} of the volume",
            _ => $"is about {NumberText.Plain(ratio)} times the volume",
        };
    }

    private static Chart Bars(BoundaryChart shares)
    {
        var (rows, axis) = (shares.Curves.Count, new Axis("share", "share of its rebuilds", AxisUnit.None, AxisScale.Linear, 0, 1, 1));
        static string Text(Series one) => $"{one.Label}: {NumberText.Percent(one.Points[0].Y)}";
        static Bar BarOf(Series one, int row) =>
            new(row, 0, one.Points[0].Y, VersionTheme.FillOf(one.Style)) { Thickness = 0.24, Tooltip = Text(one) };
        return new(ChartAxis.InQuarters(axis), ChartAxis.OfRows(rows), [])
        {
            Heading = shares.Heading,
            Bars = [.. shares.Curves.Select(BarOf)],
            Labels = [.. shares.Curves.Select((one, row) => new ChartLabel(0, rows - row - 0.4, Text(one), Anchor.Start))],
        };
    }
}
