using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>The share of replicas still recovering over time, for each version. A line marks the time that the title is about.</summary>
internal static class RecoverySlide
{
    /// <summary>More names do not fit beside the plot.</summary>
    private const int _mostVersions = 8, _mostCurves = 6;

    private static readonly double[] _roundTimesS = [0.001, 0.01, 0.1, 1, 10, 60, 600, 3600, 36_000];

    /// <summary>Null if too few replicas recover.</summary>
    internal static Slide? Of(SweepFindings findings)
    {
        var versions = findings.Config.Protocols;
        List<RecoveryCurve> all =
        [
            .. FineMaps.OnOverviews(findings.Config).Select(index => RecoveryCurve.Of(versions[index], findings.Counts.TotalsOf(index)))
                .Where(curve => curve.Times.Points.Count > 0),
        ];
        if (all.Count == 0)
        {
            return null;
        }

        var newest = OverviewMaps.NewestOf(all.Select(curve => curve.Protocol));
        var subject = all.First(curve => curve.Protocol == newest);
        var kept = all.OrderBy(curve => curve != subject).ThenBy(curve => !ProtocolVersion.All.Contains(curve.Protocol))
            .Take(_mostVersions).ToList();
        List<List<RecoveryCurve>> groups =
        [
            .. kept.GroupBy(curve => kept.Find(other => other.Points.SequenceEqual(curve.Points))).Take(_mostCurves)
                .Select(same => same.ToList()).OrderBy(same => all.IndexOf(same[0])),
        ];
        var chart = RecoveryCurve.ChartOf(groups.ConvertAll(same => same[0]))!;
        var markS = MarkedTimeS(subject, chart.X.Axis);
        var title = $"After {NumberText.Duration(markS)}, {NumberText.Percent(ShareAt(subject, markS))} of the replicas have not "
            + $"recovered under {subject.Protocol.Label}";

        CurveName NameOf(List<RecoveryCurve> same) => new(chart.Series[groups.IndexOf(same)], Detail(same[0], markS))
        {
            Labels = same.ConvertAll(curve => curve.Protocol.Label),
        };

        // The names are in the order in which their curves cross the line.
        var names = groups.OrderByDescending(same => ShareAt(same[0], markS)).Select(NameOf);

        // Headroom above 100 % for the line's width.
        var share = chart.Y.Axis;
        var up = chart.Y with { Axis = new Axis(share.Column, share.Label, share.Unit, share.Scale, share.Min, 1.3, 1) };
        var charts = new SlideCharts(chart with { Y = up, VerticalLines = [(markS, "edge")] }) { Names = [.. names] };
        return new Slide(title, MapFigures.Subtitle(findings), charts.Draw);
    }

    /// <summary>The first round time on the curve by which three quarters have recovered, or else the last.</summary>
    private static double MarkedTimeS(RecoveryCurve curve, Axis time)
    {
        var endS = curve.PointsUpTo(time.Max)[^1].At;
        var markS = endS;
        foreach (var timeS in Array.FindAll(_roundTimesS, timeS => timeS > time.Min && timeS < endS))
        {
            markS = timeS;
            if (ShareAt(curve, timeS) <= 0.25)
            {
                break;
            }
        }

        return markS;
    }

    private static double ShareAt(RecoveryCurve curve, double timeS)
    {
        long beyond = 0;
        foreach (var slot in curve.RecoveryS.Walk())
        {
            beyond += (slot.Start + slot.End) / 2 > timeS ? slot.Count : 0;
        }

        return (double)curve.All.StillRecovering(beyond) / curve.All.Count;
    }

    private static string Detail(RecoveryCurve curve, double timeS) =>
        $"{NumberText.Percent(ShareAt(curve, timeS))} at {NumberText.Duration(timeS)}"
        + (curve.All.NotRecovered == 0 ? "" : $", {curve.NeverShare} never end");
}
