using WalSweep.Analysis.Charts;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// For each version, the share of first recoveries that last longer than a given time, with its band. Both axes are logarithmic, so
/// that rare long recoveries get as much room as usual ones.
/// </summary>
internal static class RecoveryFigure
{
    internal static Figure Of(string title, string origin, IReadOnlyList<RecoveryCurve> curves)
    {
        var chart = RecoveryCurve.ChartOf(curves);
        LegendItem ItemOf(RecoveryCurve curve, int index) => curve.Points.Count > 0
            ? chart!.Curves[index].InLegend(curve.Brief)
            : LegendItem.Note(curve.Entry) with { Version = curve.Protocol.Name };
        var entries = string.Concat(curves.Select(curve => $" {curve.Entry}."));
        var picture = new PictureRow(chart is null ? [] : [chart], new(curves.Select(ItemOf)))
        {
            Description = $"The share of replicas that are still recovering, over time.{entries}",
        };
        return new("recovery", title, picture)
        {
            Subtitle = origin,
            Note = "Shaded: 95 % interval. A curve levels off at the share that never recovers.",
        };
    }
}
