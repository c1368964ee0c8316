using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Studies;

/// <summary>The recovery times of one version.</summary>
/// <param name="Protocol">The version.</param>
/// <param name="RecoveryS">The times of first recoveries, in seconds.</param>
internal sealed record RecoveryCurve(ProtocolVersion Protocol, LogHistogram RecoveryS)
{
    /// <summary>The time axis begins at the earliest 1 % quantile of any version. Before that, all curves are flat.</summary>
    private const int _firstPerMille = 10;

    /// <summary>The share that takes longer, by time in seconds.</summary>
    public SurvivalCurve Times { get; } = SurvivalCurve.Of(RecoveryS);

    /// <summary>Ranks the recovery times among all scenarios. By default every replica recovers.</summary>
    internal AllRecoveries All { get; private init; } = new(RecoveryS.Count, 0, RecoveryS.Count);

    /// <summary>The curve over all scenarios, including those that never recover, with a point for each of <see cref="Times"/>.</summary>
    internal IReadOnlyList<SurvivalPoint> Points => field ??= All.NotRecovered == 0 ? Times.Points :
    [
        .. from point in Times.Points
           let beyond = All.StillRecovering(point.Beyond)
           select new SurvivalPoint(point.At, beyond, (double)beyond / All.Count, Proportion.Of(beyond, All.Count)),
    ];

    /// <summary>The item of the legend, of which three fit on a line.</summary>
    internal string Brief => $"{Protocol.Label}: median {TimeOf(500)}{(All.NotRecovered > 0 ? $", {NeverShare} never" : "")}";

    /// <summary>The curve in words: how long recoveries take, and how many never end.</summary>
    internal string Entry
    {
        get
        {
            var count = RecoveryS.Count;
            var recoveries = count == 0 ? "no recovery" : count == 1 ? "1 recovery" : $"{NumberText.Count(count)} recoveries";
            var counted = $"{Protocol.Label}: {recoveries}{(All.NotRecovered > 0 ? $", {NeverShare} never recover" : "")}";
            var times =
                $"median {TimeOf(500)}{(All.Quantile(990, RecoveryS) < double.PositiveInfinity ? $", 99 % within {TimeOf(990)}" : "")}";
            return count == 0 ? counted
                : Points.Count > 0 ? $"{counted}, {times}"
                : count <= SurvivalCurve.FewestBeyond ? $"{counted}, too few for a curve"
                : $"{counted}, too alike for a curve: {times}";
        }
    }

    /// <summary>The share of all scenarios that never recover, as in the tables.</summary>
    internal string NeverShare => NumberText.Percent((double)All.NotRecovered / All.Trials);

    internal static RecoveryCurve Of(ProtocolVersion version, ProtocolTotals totals) =>
        new(version, totals.RecoveryS) { All = totals.AllRecoveries };

    /// <summary>A quantile over all scenarios, in words.</summary>
    internal string TimeOf(int perMille) => NumberText.DurationOrNever(All.Quantile(perMille, RecoveryS));

    /// <summary>The points to draw. Replicas that never recover keep the curve flat until <paramref name="endS"/>.</summary>
    internal IReadOnlyList<SurvivalPoint> PointsUpTo(double endS) =>
        All.NotRecovered >= SurvivalCurve.FewestBeyond && Points is [.., var last] ? [.. Points, last with { At = endS }] : Points;

    /// <summary>A series for each curve, over axes with round ends; null if there is nothing to draw.</summary>
    internal static CurvePicture? ChartOf(IReadOnlyList<RecoveryCurve> curves)
    {
        RecoveryCurve[] drawn = [.. curves.Where(curve => curve.Points.Count > 0)];
        if (drawn.Length == 0)
        {
            return null;
        }

        var from = RoundNumber.AtMost(Math.Max(LogHistogram.Lowest, drawn.Min(curve => curve.RecoveryS.Quantile(_firstPerMille))));
        var to = 1 / RoundNumber.AtMost(1 / drawn.Max(curve => curve.Points[^1].At));
        var lowest = RoundNumber.AtMost(drawn.Min(curve => curve.Points.Min(point => point.Band.Low)));

        // If all recoveries take the same time, both ends would be the same.
        to = Math.Max(to, 2 * from);
        var time = new Axis("recovery_s", "time since the replica was back", AxisUnit.Seconds, AxisScale.Logarithmic, from, to, 1);
        var share = new Axis("share_beyond", "still recovering", AxisUnit.None, AxisScale.Logarithmic, Math.Min(lowest, 0.5), 1, 1);
        Series SeriesOf(RecoveryCurve curve) => new(
            curve.Protocol.Label, VersionTheme.IndexOf(curve.Protocol, curves.Select(one => one.Protocol)),
            [.. curve.PointsUpTo(to).Select(point => new ChartPoint(point.At, point.Share, point.Band))])
        { Version = curve.Protocol };
        var panel = new Panel(new(time), ChartAxis.InPercent(share)) { HasGrid = true };
        return new(panel, [.. curves.Select(SeriesOf)]) { NamesCurves = true };
    }
}
