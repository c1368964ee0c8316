using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Charts;

/// <summary>A point in the units of the axes.</summary>
internal sealed record ChartPoint(double X, double Y, Interval? Band = null);

/// <summary>A curve from left to right, with a band if all its points have one. <c>Style</c> is the index of its colour.</summary>
internal sealed record Series(string Label, int Style, IReadOnlyList<ChartPoint> Points)
{
    /// <summary>How far the line may stray from its points.</summary>
    private const double _finestPx = 0.15;

    /// <summary>A page hides the series together with this version; null for none.</summary>
    internal ProtocolVersion? Version { get; init; }

    internal string LineStyle { get; init; } = VersionTheme.StyleOf(Style);

    private bool HasBand => Points.All(point => point.Band is { } band && !double.IsNaN(band.Low + band.High));

    internal LegendItem InLegend(string text) => new(text, LegendItem.LineWidthPx, DrawSample) { Version = Version?.Name };

    /// <summary>Returns the line, which is empty if it lies outside the area.</summary>
    internal List<PointPx> Draw(ICanvas canvas, PlotArea area)
    {
        var line = LineIn(area, point => point.Y);
        if (line.Count == 0)
        {
            return line;
        }

        canvas.BeginGroup("version", Version?.Name);
        if (HasBand)
        {
            var highs = Enumerable.Reverse(LineIn(area, point => point.Band!.Value.High));
            canvas.Area([.. LineIn(area, point => point.Band!.Value.Low), .. highs], VersionTheme.BandOf(Style));
        }

        canvas.Line([.. line], LineStyle);
        canvas.EndGroup();
        return line;
    }

    private void DrawSample(ICanvas canvas, BoxPx sample)
    {
        if (HasBand)
        {
            canvas.Area([.. sample.Corners], VersionTheme.BandOf(Style));
        }

        canvas.LevelLine(sample.X, sample.Right, sample.Middle.Y, LineStyle);
    }

    /// <summary>The line is cut off at the sides. Values above or below the area move onto its frame.</summary>
    private List<PointPx> LineIn(PlotArea area, Func<ChartPoint, double> yOf)
    {
        var parts = area.Clip([.. Points.Select(point => (point.X, Math.Clamp(yOf(point), area.Y.Min, area.Y.Max)))]);
        return Polyline.Simplified([.. parts.SelectMany(part => part)], _finestPx);
    }
}
