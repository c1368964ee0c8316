using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Server;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>Time until all volumes are in sync: a column per version, a bar per schedule.</summary>
internal static class ServerSlide
{
    private const int _mostColumns = 4;
    private const int _mostRows = 5;
    private const float _marginsPx = 100, _highestRowPx = 150;

    private static readonly string _styles = $$"""
        .ws .plain{fill:{{Palette.Frame(isDark: false)}}}
        .ws .small{font-size:9.3px}
        .ws .smaller{font-size:8px}
        """;

    public static byte[] Draw(ServerStudy study)
    {
        var main = study.MainGroup;
        var groups = study.MainLinkGroups;
        var fastest = groups.MinBy(group => ServerStudy.BestOf(group).MedianS);

        // If there are too many versions, the oldest are left out.
        groups = [.. groups.Intersect(groups.OrderBy(group => group[0] == main[0] || group == fastest).TakeLast(_mostColumns))];
        var shown = groups.Select(ServerStudy.BestOf).Append(ServerStudy.WorstOf(main)).Concat(main.OrderBy(result => result.MedianS))
            .Select(result => result.Name).Distinct().Take(_mostRows);
        var names = main.Select(result => result.Name).Intersect(shown).ToList();
        var longestS = groups.SelectMany(group => group).Select(result => result.MedianS).Where(double.IsFinite).Append(1e-3).Max();
        var (lostDisk, reserves) = (ServerAssumptions.LostDisk(study.Config), ServerText.ReservesMore(groups.Select(group => group[0])));
        var origin = lostDisk.Length > 0 ? $"Bars: median time. Green: recommended.{lostDisk}{reserves}"
            : reserves.Length > 0
                ? $"Median time to bring {NumberText.Counted(study.VolumeCount, "volume")} in sync. Green: recommended.{reserves}"
            : $"Median time until every volume is in sync, and how many of {study.VolumeCount} are copied. "
                + "Green: within 5 % of the fastest, and degraded for the shortest time.";
        var time = new ChartAxis(new Axis("time", "", AxisUnit.Seconds, AxisScale.Linear, 0, longestS, 1)) { LabelOf = null };
        var charts = groups.ConvertAll(group => new Chart(time, ChartAxis.OfNames("", Enumerable.Reverse(names)), [])
        {
            Heading = ServerText.NameOf(study, group[0]),
            HasGrid = false,
            Bars = [.. names.Select((name, row) => BarOf(group.First(one => one.Name == name), row, ServerStudy.BestOf(group)))],
        });
        var columns = new SlideCharts(charts) { SharesY = true, StyleRules = _styles, Finish = (row, _) => HideFrames(row) };
        var heightPx = _marginsPx + (names.Count * _highestRowPx);
        return new Slide(ServerText.Title(study), origin, (canvas, box) =>
            columns.Draw(canvas, box with { Bottom = Math.Min(box.Bottom, box.Top + heightPx) })).ToPng();
    }

    /// <summary>Each bar has its value above it, so frames and ticks would only be in the way.</summary>
    private static void HideFrames(PlotRow row)
    {
        foreach (var axis in row.Plots.SelectMany(plot => plot.Axes.GetAxes()))
        {
            axis.FrameLineStyle.Color = axis.MajorTickStyle.Color = ScottPlot.Colors.Transparent;
        }
    }

    private static Bar BarOf(ServerResult result, int row, ServerResult best)
    {
        var (barStyle, textStyle) = result switch
        {
            { MedianS: double.PositiveInfinity } => (VersionTheme.FillOf(0), "small"),
            _ when result.Name == best.Name => (VersionTheme.FillOf(2), "strong small"),
            _ => ("plain", "small"),
        };
        return new(row, 0, result.MedianS, barStyle)
        {
            Thickness = 0.2,
            Notes =
            [
                ($"{NumberText.DurationOrNever(result.MedianS)}, {ServerText.Volumes(result.Copied)} copied", textStyle),
                ($"degraded for {NumberText.Duration(result.DegradedS)}", "smaller"),
                (result.BlockedS > 0 ? $"writes held back {NumberText.Duration(result.BlockedS)}" : "", "smaller"),
            ],
        };
    }
}
