using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>Charts side by side on a slide. They are laid out in the page's pixels, and enlarged.</summary>
internal sealed record SlideCharts(params IReadOnlyList<Chart> Charts)
{
    private const float _scale = 3;
    private const double _xAxisPx = 45, _gapPx = 24, _samplePx = 20, _nameStepPx = 15, _longestNamePx = 187;

    /// <summary>Smaller than on the page, because the charts are narrower.</summary>
    private const string _axisTitles = ".ws .axis{font-size:11.3px}\n";

    private static readonly SlideText _name = SlideTheme.Text with { SizePx = _scale * (float)Theme.DetailSizePx, IsBold = true };

    /// <summary>The names to the right of the charts, from the top.</summary>
    internal IReadOnlyList<CurveName> Names { get; init; } = [];

    /// <summary>The legend below the charts.</summary>
    internal IReadOnlyList<LegendItem> Legend { get; init; } = [];

    /// <summary>Whether only the first chart has labels on its vertical axis.</summary>
    internal bool SharesY { get; init; }

    /// <summary>CSS that only these charts need.</summary>
    internal string StyleRules { get; init; } = "";

    internal void Draw(SKCanvas slide, SKRect box)
    {
        using var canvas = new SkiaCanvas(slide, Series.StyleRules(isDark: false) + _axisTitles + StyleRules, box.Location, _scale);
        var legend = new Legend([Legend], box.Width / _scale);
        var topPx = Charts[0].Heading.Length > 0 ? 20 : 4;
        var belowPx = Charts[0].X is { Title: "", LabelOf: null } ? 0 : _xAxisPx;
        var heightPx = Math.Floor((box.Height / _scale) - topPx - belowPx - legend.HeightPx);
        List<double> axesPx = [.. Charts.Select((chart, index) => SharesY && index > 0 ? 0 : WidthPx(chart.Y, heightPx))];
        var namesPx = Names.Select(WidthPx).DefaultIfEmpty(0).Max();
        var widthPx = Math.Floor(((box.Width / _scale) - namesPx - axesPx.Sum() + _gapPx) / Charts.Count) - _gapPx;
        var plot = new BoxPx(-_gapPx - widthPx, topPx, widthPx, heightPx);
        foreach (var (chart, axisPx) in Charts.Zip(axesPx))
        {
            plot = plot with { X = plot.Right + _gapPx + axisPx };
            (chart.PanelIn(plot) with { Heading = "", HasYLabels = axisPx > 0, YTitlePx = axisPx - 9 }).Draw(canvas);
            canvas.TextWithin(new(plot.X, plot.Y - 7), chart.Heading, "strong", widthPx + (_gapPx / 2));
        }

        DrawNames(canvas, new(plot, Charts[^1].X.Axis, Charts[^1].Y.Axis));
        legend.Draw(canvas, plot.Bottom + belowPx);
    }

    /// <summary>The room that a vertical axis needs for its labels and title.</summary>
    private static double WidthPx(ChartAxis y, double heightPx) => (y.Title.Length > 0 ? 25 : 8)
        + Math.Ceiling(y.TicksAlong(heightPx, isVertical: true).Max(tick => SlideTheme.Text.WidthPx(tick.Label)) / _scale);

    private static double WidthPx(CurveName name) =>
        _samplePx + 10 + Math.Min(_longestNamePx, name.Lines.Max(line => _name.WidthPx(DisplayText.Clean(line.Text))) / _scale);

    /// <summary>Names that would overlap move down, or up from the bottom.</summary>
    private void DrawNames(SkiaCanvas canvas, PlotArea area)
    {
        var (left, y) = (area.Box.Right + 5, area.Box.Y);
        var neededPx = Names.Sum(name => name.Lines.Count) * _nameStepPx;
        foreach (var name in Names)
        {
            y = Math.Max(y, Math.Min(area.YOf(name.At ?? area.Y.Max), area.Box.Bottom - neededPx));
            canvas.Line([new(left, y), new(left + _samplePx, y)], name.Series.LineStyle);
            foreach (var (text, style) in name.Lines)
            {
                var colour = VersionTheme.FillOf(name.Series.Style);
                canvas.TextWithin(new(left + _samplePx + 5, y + 4), text, $"{style} {colour}", _longestNamePx);
                y += _nameStepPx;
                neededPx -= _nameStepPx;
            }
        }
    }
}

/// <summary>A curve's label. <c>Detail</c> goes below the name; <c>At</c> is the value where the curve ends, or null for the top.</summary>
internal sealed record CurveName(Series Series, string Detail = "", double? At = null)
{
    /// <summary>The names of all versions that have this curve.</summary>
    internal IReadOnlyList<string> Labels { get; init; } = [Series.Label];

    internal List<(string Text, string Style)> Lines =>
        [.. Labels.Select(label => (label, "strong")), .. Detail.Length > 0 ? new[] { (Detail, "note") } : []];
}
