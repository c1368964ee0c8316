using ScottPlot;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>Adds the band and the line of a series to a panel.</summary>
internal sealed class PlotLine(Plot plot, ChartAxis x, ChartAxis y, PlotStyles styles)
{
    private const float _dotPx = 5;

    /// <summary>A point without an interval interrupts the band.</summary>
    internal void AddBand(Series series)
    {
        List<(double X, double Top, double Bottom)> run = [];

        // A last point without an interval ends the last run.
        foreach (var point in series.Points.Append(new(0, 0)))
        {
            if (point.Band is var (low, high) && !double.IsNaN(low + high + point.Y))
            {
                var (bottom, top) = (At(point.X, low), At(point.X, high));
                run.Add((top.X, top.Y, bottom.Y));
                continue;
            }

            if (run.Count < 2)
            {
                var style = new LineStyle(_dotPx * styles.Scale, PlotStyles.Fill(VersionTheme.BandOf(series.Style)));
                run.ForEach(bar => plot.Add.Line(bar.X, bar.Bottom, bar.X, bar.Top).LineStyle = style);
            }
            else
            {
                var band = plot.Add.FillY(run);
                (band.FillColor, band.LineWidth) = (PlotStyles.Fill(VersionTheme.BandOf(series.Style)), 0);
            }

            run = [];
        }
    }

    /// <summary>A NaN interrupts the line. A point gets a dot if it is a listed value or has no neighbour.</summary>
    internal void AddLine(Series series, bool hasListedValues)
    {
        var points = Array.ConvertAll(series.Points.ToArray(), point => At(point.X, point.Y));
        var line = plot.Add.ScatterLine(points);
        (line.LineStyle, line.LegendText) = (styles.Line(series.LineStyle), DisplayText.Clean(series.Label));
        bool Has(int at) => at >= 0 && at < points.Length && !double.IsNaN(points[at].Y);
        bool IsAlone(int at) => !Has(at - 1) && !Has(at + 1);
        Coordinates[] dots = [.. points.Where((_, at) => Has(at) && (hasListedValues || IsAlone(at)))];
        if (dots.Length > 0)
        {
            Painter.ClearDashesAfter(plot, line);
            var sizePx = Math.Max(_dotPx * styles.Scale, 2 * line.LineWidth);
            plot.Add.Markers(dots, MarkerShape.FilledCircle, sizePx, line.LineColor);
        }
    }

    /// <summary>Values above or below the axis move onto the frame.</summary>
    private Coordinates At(double across, double up) => new(x.Axis.DrawnAt(across), Math.Clamp(y.Axis.DrawnAt(up), 0, 1));
}
