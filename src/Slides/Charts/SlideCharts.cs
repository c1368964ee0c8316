using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>Charts side by side on a slide, with their legends.</summary>
internal sealed record SlideCharts(params IReadOnlyList<Chart> Charts)
{
    private const float _scale = 3, _samplePx = 20, _nameGapPx = 15, _nameStepPx = 47, _longestNamePx = 560;

    /// <summary>The names to the right of the charts, from the top.</summary>
    internal IReadOnlyList<CurveName> Names { get; init; } = [];

    /// <summary>The legend below the charts.</summary>
    internal IReadOnlyList<(string Label, string Style)> Legend { get; init; } = [];

    /// <summary>Whether only the first chart has labels on its vertical axis.</summary>
    internal bool SharesY { get; init; }

    /// <summary>CSS that only these charts need.</summary>
    internal string StyleRules { get; init; } = "";

    /// <summary>Changes the plots once they have their size.</summary>
    internal Action<PlotRow, PlotStyles>? Finish { get; init; }

    internal void Draw(SKCanvas canvas, SKRect box)
    {
        var styles = PlotStyles.AtScale(_scale, StyleRules);
        var legend = new SlideLegend(styles, box.Width, samplePx: 18);
        foreach (var (label, style) in Legend)
        {
            legend.Add(label, style);
        }

        using var row = new PlotRow([.. Charts.Select(chart => ChartPlot.Of(chart with { Heading = "" }, styles))], styles);
        var (topPx, bottom) = (Charts[0].Heading.Length > 0 ? 60 : 12, box.Bottom - legend.HeightPx);
        var namesPx = 0f;
        foreach (var line in Names.SelectMany(name => name.Lines))
        {
            var textPx = styles.Text(line.Style).WidthPx(DisplayText.Clean(line.Text));
            namesPx = Math.Max(namesPx, Math.Min(textPx + 2, _longestNamePx) + (_scale * _samplePx) + (2 * _nameGapPx));
        }

        row.Arrange(new(box.Left, box.Top + topPx, box.Right - namesPx, bottom - 12), SharesY);
        foreach (var (plot, chart) in row.Plots.Zip(Charts))
        {
            plot.HideLegend();
            row.AddHeading(plot, chart.Heading, styles.Text("strong"));
            if (SharesY && plot != row.Plots[0])
            {
                ChartPlot.SetAxes(plot, chart.X, chart.Y, hasYLabels: false);
            }
        }

        Finish?.Invoke(row, styles);
        row.Draw(canvas);
        DrawNames(canvas, styles, row.Last, namesPx - _nameGapPx);
        legend.Draw(canvas, box.Left, bottom);
    }

    /// <summary>Each name is where its curve ends. Names that would overlap move down, or up from the bottom.</summary>
    private void DrawNames(SKCanvas canvas, PlotStyles styles, PixelRect area, float widthPx)
    {
        var (y, neededPx) = (area.Top, Names.Sum(name => name.Lines.Count) * _nameStepPx);
        foreach (var name in Names)
        {
            var legend = new SlideLegend(styles, widthPx, _samplePx, Orientation.Vertical);
            foreach (var (line, (text, style)) in name.Lines.Index())
            {
                legend.Add(text, line == 0 ? name.Series.LineStyle : "", $"{style} {VersionTheme.FillOf(name.Series.Style)}");
            }

            var endPx = area.Height * (name.At is { } at ? (float)Charts[^1].Y.Axis.DrawnAt(at) : 1);
            y = Math.Max(y, area.Bottom - Math.Max(endPx, neededPx));
            legend.Draw(canvas, area.Right + _nameGapPx, y - (_nameStepPx / 2));
            y += name.Lines.Count * _nameStepPx;
            neededPx -= name.Lines.Count * _nameStepPx;
        }
    }
}

/// <summary>A curve's label. <c>Detail</c> goes below the name; <c>At</c> is the value where the curve ends, or null for the top.</summary>
internal sealed record CurveName(Series Series, string Detail = "", double? At = null)
{
    internal List<NameLine> Lines =>
        [new(Series.Label, "strong"), .. Detail.Length > 0 ? new NameLine[] { new(Detail, "note") } : []];
}

internal sealed record NameLine(string Text, string Style);
