using ScottPlot;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;
using Bar = WalSweep.Analysis.Charts.Bar;

namespace WalSweep.Slides;

/// <summary>Adds the bars, bands and lines of a chart to its plot.</summary>
internal sealed class ChartShapes(Plot plot, Chart chart, PlotStyles styles)
{
    private const double _shortestBar = 0.014;
    private const float _dotPx = 5, _notePx = 8.5f;

    internal void AddAll()
    {
        foreach (var (x, style) in chart.VerticalLines)
        {
            plot.Add.VerticalLine(chart.X.Axis.DrawnAt(x)).LineStyle = styles.Line(style);
        }

        foreach (var bar in chart.Bars)
        {
            AddBar(bar);
        }

        foreach (var series in chart.Series)
        {
            AddBand(series);
        }

        foreach (var series in chart.Series)
        {
            AddLine(series);
        }

        foreach (var label in chart.Labels)
        {
            plot.Add.Plottable(new PlotLabel(label.Text, At(label.X, label.Y), styles.Text(ChartLabel.Style), label.Anchor)
            {
                OffsetX = styles.Scale * (float)label.OffsetPx.X,
                OffsetY = styles.Scale * (float)label.OffsetPx.Y,
            });
        }
    }

    /// <summary>Values above or below the axis move onto the frame.</summary>
    private Coordinates At(double x, double y) => new(chart.X.Axis.DrawnAt(x), Math.Clamp(chart.Y.Axis.DrawnAt(y), 0, 1));

    /// <summary>A point without an interval interrupts the band.</summary>
    private void AddBand(Series series)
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
                var style = new LineStyle(_dotPx * styles.Scale, styles.Fill(VersionTheme.BandOf(series.Style)));
                run.ForEach(bar => plot.Add.Line(bar.X, bar.Bottom, bar.X, bar.Top).LineStyle = style);
            }
            else
            {
                var band = plot.Add.FillY(run);
                (band.FillColor, band.LineWidth) = (styles.Fill(VersionTheme.BandOf(series.Style)), 0);
            }

            run = [];
        }
    }

    /// <summary>A NaN interrupts the line. A point gets a dot if it has a tooltip or no neighbour.</summary>
    private void AddLine(Series series)
    {
        var points = Array.ConvertAll(series.Points.ToArray(), point => At(point.X, point.Y));
        var line = plot.Add.ScatterLine(points);
        (line.LineStyle, line.LegendText) = (styles.Line(series.LineStyle), DisplayText.Clean(series.Label));
        bool Has(int at) => at >= 0 && at < points.Length && !double.IsNaN(points[at].Y);
        bool IsAlone(int at) => !Has(at - 1) && !Has(at + 1);
        List<Coordinates> dots = [];
        for (var at = 0; at < points.Length; at++)
        {
            if (Has(at) && (series.Points[at].Tooltip is not null || IsAlone(at)))
            {
                dots.Add(points[at]);
            }
        }

        if (dots.Count > 0)
        {
            Painter.ClearDashesAfter(plot, line);
            var sizePx = Math.Max(_dotPx * styles.Scale, 2 * line.LineWidth);
            plot.Add.Markers(dots.ToArray(), MarkerShape.FilledCircle, sizePx, line.LineColor);
        }
    }

    private void AddBar(Bar bar)
    {
        var rows = chart.Y.Axis.Max;
        var (start, size) = (At(bar.From, rows - bar.Row - 0.5), bar.Thickness / rows);
        plot.Add.Bar(new ScottPlot.Bar
        {
            Orientation = Orientation.Horizontal,
            Position = start.Y,
            Size = size,
            ValueBase = start.X,
            Value = Math.Max(start.X + (bar.IsToScale ? 0 : _shortestBar), Math.Min(chart.X.Axis.DrawnAt(bar.To), 1)),
            FillColor = styles.Fill(bar.Style),
            LineWidth = 0,
        });
        if (bar.Band is var (low, high))
        {
            plot.Add.Line(At(low, 0).X, start.Y, At(high, 0).X, start.Y).LineStyle = styles.Line(Theme.BandStyle);
        }

        for (var line = 0; line < bar.Notes.Count; line++)
        {
            var (text, style) = bar.Notes[line];
            var (y, downPx) = line == 0 ? (start.Y + (size / 2), -3) : (start.Y - (size / 2), line * _notePx);
            plot.Add.Plottable(new PlotLabel(text, new(start.X, y), styles.Text(style)) { OffsetY = downPx * styles.Scale });
        }
    }
}
