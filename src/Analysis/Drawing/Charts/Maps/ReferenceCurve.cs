using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>A calculated curve on a map of simulated outcomes.</summary>
/// <param name="Label">A short label, such as "backlog = retention".</param>
/// <param name="Meaning">One line that says what is beyond the curve; the tooltip of the curve.</param>
/// <param name="Points">Its points in order, in the units of the axes. Parts outside the axes are not drawn.</param>
internal sealed record ReferenceCurve(string Label, string Meaning, IReadOnlyList<(double X, double Y)> Points)
{
    private const int _segmentCount = 96;

    /// <summary>
    /// The dash pattern of <see cref="Theme"/>, from 0. Each curve has its own, because a curve may have no room for a
    /// label.
    /// </summary>
    public int Dashes { get; init; }

    /// <summary>The indexes of the panels that show it; null for all.</summary>
    public IReadOnlyList<int>? Panels { get; init; }

    /// <summary>The curve x = f(y). It has a gap where f is not finite.</summary>
    public static ReferenceCurve ForInverse(string label, string meaning, Axis y, Func<double, double> f)
    {
        List<(double X, double Y)> points = [];
        foreach (var (value, drawnAt) in y.CurveValues(_segmentCount))
        {
            var x = f(value);
            points.Add((double.IsFinite(x) ? x : double.NaN, drawnAt));
        }

        return new ReferenceCurve(label, meaning, points);
    }

    /// <summary>A horizontal line.</summary>
    public static ReferenceCurve Level(string label, string meaning, Axis x, double y) =>
        new(label, meaning, [.. x.CurveValues(1).Select(at => (at.DrawnAt, y))]);

    internal bool IsOver(int panelIndex) => Panels is null || Panels.Contains(panelIndex);
}
