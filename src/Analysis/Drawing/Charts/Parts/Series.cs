using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Charts;

/// <summary>A point in the units of the axes. One with a tooltip gets a dot.</summary>
internal readonly record struct ChartPoint(double X, double Y, Interval? Band = null, string? Tooltip = null)
{
    /// <summary>How many it stands for, if a file lists that.</summary>
    internal long Scenarios { get; init; }
}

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

    /// <summary>Whether each point has its interval as a vertical line, in place of a band.</summary>
    internal bool HasErrorBars { get; init; }

    internal string LineStyle => $"{VersionTheme.StyleOf(Style)} {Emphasis}".TrimEnd();

    internal static string StyleRules(bool isDark) =>
        $"{VersionTheme.Rules(isDark)}.ws path.{Main}{{stroke-dasharray:none;stroke-width:4.5px}}\n";

    internal List<PointPx> LineIn(PlotArea area) => LineIn(area, point => point.Y);

    internal void Draw(ICanvas canvas, PlotArea area, PointPx? nameAt = null)
    {
        canvas.BeginGroup("version", Version?.Name);
        if (LineIn(area) is { Count: > 0 } line)
        {
            if (!HasErrorBars && Points.All(point => point.Band is { } band && !double.IsNaN(band.Low + band.High)))
            {
                var lows = Polyline.Thinned(LineIn(area, point => point.Band!.Value.Low), _finestPx);
                var highs = Polyline.Thinned(LineIn(area, point => point.Band!.Value.High), _finestPx);
                canvas.Area([.. lows, .. Enumerable.Reverse(highs)], VersionTheme.BandOf(Style));
            }

            canvas.Line(Polyline.Thinned(line, _finestPx), LineStyle);
        }

        foreach (var point in Points.Where(point => point.Tooltip is not null))
        {
            PointPx At(double y) => new(area.XOf(point.X), area.YOf(Math.Clamp(y, area.Y.Min, area.Y.Max)));
            if (HasErrorBars && point.Band is var (low, high) && !double.IsNaN(low + high))
            {
                canvas.Line([At(low), At(high)], Theme.BandStyle);
            }

            canvas.Rectangle(BoxPx.Around(At(point.Y), Emphasis == Main ? 2 * _dotPx : _dotPx), VersionTheme.FillOf(Style), point.Tooltip);
        }

        if (nameAt is { } at)
        {
            canvas.Text(at, Label, VersionTheme.LabelOf(Style));
        }

        canvas.EndGroup();
    }

    /// <summary>The line is cut off at the sides. Values above or below the area move onto its frame.</summary>
    private List<PointPx> LineIn(PlotArea area, Func<ChartPoint, double> yOf) =>
        [.. area.Clip([.. Points.Select(point => (point.X, Math.Clamp(yOf(point), area.Y.Min, area.Y.Max)))]).SelectMany(part => part)];
}
