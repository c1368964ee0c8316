using ScottPlot;
using ScottPlot.AxisPanels;
using ScottPlot.TickGenerators;
using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>A plot over two of our axes. ScottPlot sees both as 0 to 1, so scales and ticks match the page.</summary>
internal sealed class SlidePlot
{
    private const float _framePx = 3;
    private const float _maxOverhangPx = 36;

    private readonly PixelRect _box;

    /// <summary>Ticks and axis titles are drawn outside <paramref name="box"/>.</summary>
    internal SlidePlot(Axis x, Axis y, PixelRect box, bool hasYLabels = true)
    {
        (X, Y, _box) = (x, y, box);
        Plot.Axes.SetLimits(0, 1, 0, 1);
        Plot.Axes.Remove(Plot.Axes.Top);
        Plot.Axes.Remove(Plot.Axes.Right);
        Plot.FigureBackground.Color = Colors.Transparent;
        Plot.RenderManager.ClearCanvasBeforeEachRender = false;
        Plot.Grid.MajorLineColor = SlideTheme.GridLine;
        Plot.Grid.MajorLineWidth = _framePx;
        Plot.DataBorder = new LineStyle { Width = _framePx, Color = SlideTheme.Rule };
        Style(Plot.Axes.Bottom,
            [.. Ticks.Choose(x, box.Width, SlideTheme.TextSizePx, isVertical: false)
                .Select(tick => Overhangs(tick, box.Width) ? tick with { Label = "" } : tick)], box.Width, x);
        Style(Plot.Axes.Left, Ticks.Choose(y, box.Height, 1.6 * SlideTheme.TextSizePx, isVertical: true), box.Height, y);
        (Plot.Axes.Left.TickLabelStyle.IsVisible, Plot.Axes.Left.Label.IsVisible) = (hasYLabels, hasYLabels);
    }

    internal Plot Plot { get; } = new();

    internal Axis X { get; }

    internal Axis Y { get; }

    /// <summary>The room that a vertical axis needs for these labels and its title.</summary>
    internal static float YAxisPx(IEnumerable<string> labels) => labels.Max(SlideTheme.Text.WidthPx) + 80;

    internal static void SetTicks(IAxis axis, IEnumerable<(double Fraction, string Label)> ticks) =>
        axis.TickGenerator = new NumericManual([.. ticks.Select(tick => ScottPlot.Tick.Major(tick.Fraction, tick.Label))]);

    /// <summary>Converts data values to ScottPlot's coordinates.</summary>
    internal Coordinates At(double x, double y) => new(X.FractionOf(x), Y.FractionOf(y));

    internal void Line(IEnumerable<Coordinates> points, Color colour, float widthPx, LinePattern dashes)
    {
        var line = Plot.Add.ScatterLine(points.ToArray(), colour);
        (line.LineWidth, line.LinePattern) = (widthPx, dashes);
    }

    /// <summary>Adds a label on a white background.</summary>
    internal void Text(string text, Coordinates at, Alignment alignment, Color colour, bool isBold = false)
    {
        var label = Plot.Add.Text(text, at);
        (label.Alignment, label.LabelFontColor, label.LabelBold, label.LabelFontSize) = (alignment, colour, isBold, SlideTheme.TextSizePx);
        label.LabelBackgroundColor = Colors.White.WithAlpha(0.85);
    }

    internal void Draw(SKCanvas canvas)
    {
        // ScottPlot renders a new plot twice, first to measure its labels. On our canvas both passes would show.
        var all = new PixelRect(0, Slide.WidthPx, Slide.HeightPx, 0);
        Plot.Layout.Fixed(_box);
        using var nothing = new SKNoDrawCanvas(Slide.WidthPx, Slide.HeightPx);
        Plot.Render(nothing, all);
        Plot.Render(canvas, all);
    }

    /// <summary>Whether a label could touch the next plot's.</summary>
    private static bool Overhangs(Analysis.Charts.Tick tick, float widthPx) =>
        Math.Max(-tick.AtPx, tick.AtPx - widthPx) + (SlideTheme.Text.WidthPx(tick.Label) / 2) > _maxOverhangPx;

    private static void Style(IAxis axis, IReadOnlyList<Analysis.Charts.Tick> ticks, double lengthPx, Axis ours)
    {
        SetTicks(axis, ticks.Select(tick => (tick.AtPx / lengthPx, tick.Label)));
        axis.TickLabelStyle.FontSize = SlideTheme.TextSizePx;
        axis.TickLabelStyle.ForeColor = SlideTheme.Muted;
        axis.MajorTickStyle.Color = SlideTheme.Rule;
        axis.MajorTickStyle.Width = _framePx;
        axis.MajorTickStyle.Length = 12;
        axis.FrameLineStyle.Width = 0;
        axis.Label.Text = AxisText.Title(ours);
        ((AxisBase)axis).PaddingBetweenTickAndAxisLabels = new PixelPadding(18, 3);
        axis.Label.FontSize = SlideTheme.TextSizePx;
        axis.Label.ForeColor = SlideTheme.Ink;
        axis.Label.Bold = false;
    }
}

/// <summary>Plots side by side that share a vertical axis, with headings and a legend.</summary>
internal readonly struct PanelRow(PixelRect box, int count)
{
    private const float _headingPx = 64;
    private const float _xAxisPx = 170;
    private const float _yAxisPx = 170;
    private const float _gapPx = 48;

    private static readonly SlideText _name = new(SlideTheme.HeadingSizePx, true, SlideTheme.Skia(SlideTheme.Ink));

    internal SKPoint Legend => new(box.Left + _yAxisPx, box.Bottom - 50);

    /// <summary>A plot's data area.</summary>
    internal PixelRect AreaOf(int panel)
    {
        var widthPx = (box.Width - _yAxisPx - ((count - 1) * _gapPx)) / count;
        var left = box.Left + _yAxisPx + (panel * (widthPx + _gapPx));
        return new PixelRect(left, left + widthPx, box.Bottom - _xAxisPx, box.Top + _headingPx);
    }

    /// <summary>Draws the name, in smaller type or truncated if it does not fit.</summary>
    internal void DrawHeading(SKCanvas canvas, int panel, string name)
    {
        var area = AreaOf(panel);
        var font = _name.ShrunkTo(name, area.Width, leastSizePx: 26);
        font.Draw(canvas, font.Fitting(name, area.Width), area.Left, area.Top - 18);
    }
}

/// <summary>Names and line samples to the right of a plot, each at the height where its curve ends.</summary>
internal static class CurveNames
{
    private const float _samplePx = 56;

    /// <summary>Longer names are truncated.</summary>
    private const float _mostPx = 560;
    private const float _gapPx = 16;
    private const float _stepPx = 1.2f * SlideTheme.HeadingSizePx;
    private const float _detailStepPx = 1.2f * SlideTheme.TextSizePx;

    internal static float WidthPx(IReadOnlyList<CurveName> names) =>
        (2 * _gapPx) + _samplePx
        + names.Max(name => Shown(name).Select(TextOf(name).WidthPx).Append(DetailOf(name).WidthPx(name.Detail)).Max());

    /// <summary>Names that would overlap move down, or up from the bottom.</summary>
    internal static void Draw(SKCanvas canvas, PixelRect plot, IReadOnlyList<CurveName> names)
    {
        using var paint = Paint.NewDisposablePaint();
        var free = plot.Top - (_stepPx / 2);
        var needed = names.Sum(HeightPx);
        foreach (var name in names.OrderBy(name => name.AtPx).ThenBy(name => name.Version))
        {
            var top = Math.Max(free, Math.Min(name.AtPx - (_stepPx / 2), plot.Bottom - needed));
            var middle = top + (_stepPx / 2);
            var dashes = name.IsSolid ? LinePattern.Solid : SlideTheme.DashesOf(name.Version);
            new LineStyle(SlideTheme.CurvePx, SlideTheme.ColourOf(name.Version), dashes)
                .Render(canvas, new PixelLine(plot.Right + _gapPx, middle, plot.Right + _gapPx + _samplePx, middle), paint);
            var left = plot.Right + (2 * _gapPx) + _samplePx;
            var baseline = middle + (0.36f * SlideTheme.HeadingSizePx) - _stepPx;
            foreach (var line in Shown(name))
            {
                TextOf(name).Draw(canvas, line, left, baseline += _stepPx);
            }

            DetailOf(name).Draw(canvas, name.Detail, left, baseline + _detailStepPx);
            free = top + HeightPx(name);
            needed -= HeightPx(name);
        }
    }

    private static float HeightPx(CurveName name) => ((1 + name.Twins.Count) * _stepPx) + (name.Detail.Length > 0 ? _detailStepPx : 0);

    private static IEnumerable<string> Shown(CurveName name) =>
        name.Twins.Prepend(name.Name).Select(line => TextOf(name).Fitting(DisplayText.Clean(line), _mostPx));

    private static SlideText TextOf(CurveName name) =>
        new(SlideTheme.HeadingSizePx, true, SlideTheme.Skia(SlideTheme.ColourOf(name.Version)));

    private static SlideText DetailOf(CurveName name) => TextOf(name) with { SizePx = SlideTheme.TextSizePx, IsBold = false };
}

/// <summary>A curve's label. Detail goes below the name and may be empty; AtPx is the height where the curve ends.</summary>
internal readonly record struct CurveName(string Name, string Detail, int Version, float AtPx)
{
    /// <summary>Overrides the version's dashes.</summary>
    internal bool IsSolid { get; init; }

    /// <summary>The names of other versions that have the same curve.</summary>
    internal IReadOnlyList<string> Twins { get; init; } = [];
}
