using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Charts;

/// <summary>A point in the units of the axes. One with a tooltip gets a dot.</summary>
internal sealed record ChartPoint(double X, double Y, Interval? Band = null, string? Tooltip = null);

/// <summary>A curve from left to right, with a band if all its points have one. <c>Style</c> is the index of its colour.</summary>
internal sealed record Series(string Label, int Style, IReadOnlyList<ChartPoint> Points)
{
    /// <summary>Wide and solid, so that it stays visible under an identical curve.</summary>
    internal const string Main = "main-curve";

    /// <summary>Points closer than this are left out. The tables have them all.</summary>
    private const double _finestPx = 1.2;

    private const double _dotPx = 5;

    /// <summary>A page hides the series together with this version; null for none.</summary>
    internal ProtocolVersion? Version { get; init; }

    /// <summary>A second style for the line, such as <see cref="Main"/>.</summary>
    internal string? Emphasis { get; init; }

    internal string LineStyle => $"{VersionTheme.StyleOf(Style)} {Emphasis}".TrimEnd();

    internal static string StyleRules(bool isDark) =>
        $"{VersionTheme.Rules(isDark)}.ws path.{Main}{{stroke-dasharray:none;stroke-width:4.5px}}\n";

    internal List<PointPx> LineIn(PlotArea area) => LineIn(area, XsIn(area), point => point.Y);

    internal void Draw(ICanvas canvas, PlotArea area, PointPx? nameAt = null)
    {
        canvas.BeginGroup("version", Version?.Name);
        var xsPx = XsIn(area);
        if (LineIn(area, xsPx, point => point.Y) is { Count: > 0 } line)
        {
            if (Points.All(point => point.Band is { } band && !double.IsNaN(band.Low + band.High)))
            {
                var lows = Polyline.Thinned(LineIn(area, xsPx, point => point.Band!.Value.Low), _finestPx);
                var highs = Polyline.Thinned(LineIn(area, xsPx, point => point.Band!.Value.High), _finestPx);
                Array.Reverse(highs);
                canvas.Area([.. lows, .. highs], VersionTheme.BandOf(Style));
            }

            canvas.Line(Polyline.Thinned(line, _finestPx), LineStyle);
        }

        foreach (var point in Points.Where(point => point.Tooltip is not null))
        {
            PointPx At(double y) => new(area.XOf(point.X), area.YOf(Math.Clamp(y, area.Y.Min, area.Y.Max)));
            canvas.Rectangle(BoxPx.Around(At(point.Y), Emphasis == Main ? 2 * _dotPx : _dotPx), VersionTheme.FillOf(Style), point.Tooltip);
        }

        if (nameAt is { } at)
        {
            canvas.Text(at, Label, VersionTheme.LabelOf(Style));
        }

        canvas.EndGroup();
    }

    /// <summary>The x of each point in pixels. Logarithms are slow, so the line and its band share the result.</summary>
    private double[] XsIn(PlotArea area) => Array.ConvertAll(Points.ToArray(), point => area.XOf(point.X));

    /// <summary>The line is cut off at the sides. Values above or below the area move onto its frame.</summary>
    private List<PointPx> LineIn(PlotArea area, double[] xsPx, Func<ChartPoint, double> yOf)
    {
        var points = new PointPx[Points.Count];
        for (var at = 0; at < points.Length; at++)
        {
            points[at] = new(xsPx[at], area.YOf(Math.Clamp(yOf(Points[at]), area.Y.Min, area.Y.Max)));
        }

        List<PointPx> line = [];
        area.ClipPixels(points).ForEach(line.AddRange);
        return line;
    }
}
