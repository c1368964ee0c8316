using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>One of V2's boundaries: two charts, and below them the evidence.</summary>
internal static class BoundarySlide
{
    private const float _yAxisPx = 150;
    private const float _xAxisPx = 130;
    private const float _headingPx = 60;
    private const float _linePx = 1.35f * SlideTheme.TextSizePx;
    private const float _mainCurvePx = 2 * SlideTheme.CurvePx;

    private static readonly SlideText _bold = SlideTheme.Text with { IsBold = true };

    internal static string FileOf(BoundaryKind kind) => $"slide-boundary-{BoundaryVerdict.NameOf(kind).Replace('_', '-')}.png";

    /// <summary>Null if the sweep does not cross this boundary.</summary>
    internal static Slide? Of(SweepFindings findings, BoundaryKind kind)
    {
        if (BoundarySection.Rows(findings).FindAll(found => found.Kind == kind) is not [var row, .. var others])
        {
            return null;
        }

        var (charts, text) = (row.Charts, row.Text + string.Concat(others.Select(other => $" {other.Title}.")));
        return new Slide(row.Title, row.Origin, (canvas, box) =>
        {
            var lines = SlideTheme.Text.Wrap(DisplayText.Clean(text, 700), box.Width, 6);
            CurveName[] names =
                [.. row.Named.Select((curve, place) => new CurveName(curve.Label, "", curve.Style, place) { IsSolid = curve.IsMain })];
            var (widthPx, bottom) = ((box.Width - CurveNames.WidthPx(names)) / charts.Count, box.Bottom - (lines.Count * _linePx));
            var area = PixelRect.Zero;
            foreach (var (index, chart) in charts.Index())
            {
                var left = box.Left + (index * widthPx);
                area = new PixelRect(left + _yAxisPx, left + widthPx - 20, bottom - _xAxisPx, box.Top + _headingPx);
                _bold.Draw(canvas, chart.Y.Label, area.Left, area.Top - 18);
                DrawChart(canvas, chart, area);
            }

            CurveNames.Draw(canvas, area, names);
            foreach (var (index, line) in lines.Index())
            {
                SlideTheme.Text.Draw(canvas, line, box.Left, bottom + (index * _linePx) + SlideTheme.TextSizePx);
            }
        })
        { IsBlank = !row.IsOfLimit && findings.Limits is { Limits.Count: > 0 } };
    }

    private static void DrawChart(SKCanvas canvas, BoundaryChart chart, PixelRect area)
    {
        var plot = new SlidePlot(chart.X, chart.Y, area);
        (plot.Plot.Axes.Left.Label.Text, plot.Plot.Axes.Bottom.Label.Text) = ("", chart.X.Label);
        var ticks = chart.YTicks(area.Height, 1.6 * SlideTheme.TextSizePx);
        SlidePlot.SetTicks(plot.Plot.Axes.Left, ticks.Select(tick => (tick.AtPx / area.Height, tick.Label)));
        plot.Line([new(chart.X.FractionOf(1), 0), new(chart.X.FractionOf(1), 1)], SlideTheme.Ink, 4, LinePattern.Solid);
        foreach (var curve in chart.Curves)
        {
            var (style, isMain, points) = (curve.Style, curve.IsMain, curve.Points);
            var band = plot.Plot.Add.Polygon(
            [
                .. points.Select(point => plot.At(point.Ratio, point.Found.Interval.Low)),
                .. points.Reverse().Select(point => plot.At(point.Ratio, point.Found.Interval.High)),
            ]);
            (band.FillColor, band.LineWidth) = (SlideTheme.ColourOf(style).WithAlpha(curve.IsFaint ? 0 : 0.2), 0);
            var line = points.Select(point => plot.At(point.Ratio, point.Found.Value));
            var (widthPx, dashes) = isMain ? (_mainCurvePx, LinePattern.Solid) : (SlideTheme.CurvePx, SlideTheme.DashesOf(style));
            plot.Line(line, SlideTheme.ColourOf(style).WithAlpha(curve.IsFaint ? 0.45 : 1), widthPx, dashes);
        }

        plot.Draw(canvas);
        if (chart.Marked is { } limit)
        {
            var (x, text) = (area.Left + ((float)chart.X.FractionOf(limit) * area.Width), BoundaryVerdict.RatioText(limit));
            using var paint = Paint.NewDisposablePaint();
            new LineStyle(4, SlideTheme.Ink, LinePattern.Dotted).Render(canvas, new PixelLine(x, area.Top, x, area.Bottom), paint);
            (_bold with { HaloPx = 8 }).Draw(canvas, text, x - _bold.WidthPx(text) - 10, area.Top + (area.Height / 4));
        }
    }
}
