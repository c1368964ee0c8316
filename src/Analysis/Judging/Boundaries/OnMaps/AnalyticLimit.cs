using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Boundaries;

/// <summary>
/// A limit between catch-up and rebuild, calculated from the settings: a horizontal map position for each vertical value.
/// </summary>
/// <param name="Label">A short label for the curve, such as "backlog = retention".</param>
/// <param name="Meaning">Why a replica beyond the limit does not catch up.</param>
/// <param name="XOf">The horizontal position for a vertical value; +∞ where the limit does not apply, NaN where it is not defined.</param>
/// <param name="RangeOver">
/// The limit's lowest and highest position over all scenarios between two vertical values. All scenarios left of this range are within
/// the limit, and all right of it are beyond.
/// </param>
internal sealed record AnalyticLimit(
    string Label, string Meaning, Func<double, double> XOf, Func<double, double, (double Low, double High)> RangeOver)
{
    /// <summary>How many limits there are.</summary>
    public static int KindCount => LimitFormula.All.Count;

    /// <summary>
    /// The limit's number, 0…<see cref="KindCount"/> − 1. It is the same in every map and sweep, so its dash pattern is too.
    /// </summary>
    public int Number { get; init; }

    /// <summary>The versions that it applies to.</summary>
    public IReadOnlyList<ProtocolVersion> Versions { get; init; } = [];

    /// <summary>
    /// Whether the position is the same in every scenario. If not, <see cref="XOf"/> uses the median of everything that
    /// varies.
    /// </summary>
    public bool IsExact { get; init; }

    /// <summary>The vertical value if the limit is a horizontal line, else NaN.</summary>
    public double LevelAt { get; init; } = double.NaN;

    /// <summary>Whether any part of the limit is on a map.</summary>
    internal bool IsOn(SweepMap map)
    {
        var xAxis = map.X.Axis;
        var yAxis = map.Y.Axis;
        if (!double.IsNaN(LevelAt))
        {
            return LevelAt > yAxis.Min && LevelAt < yAxis.Max;
        }

        for (var edge = 0; edge <= yAxis.CellCount; edge++)
        {
            var x = XOf(yAxis.EdgeAt(edge));
            if (x >= xAxis.Min && x <= xAxis.Max)
            {
                return true;
            }
        }

        return false;
    }
}
