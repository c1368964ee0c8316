using ScottPlot;
using ScottPlot.Colormaps;
using ScottPlot.Plottables;
using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Plotting;
using Palette = WalSweep.Analysis.Charts.Palette;

namespace WalSweep.Slides;

/// <summary>A plot over two axes: a heat map for each version and panel, with one colour bar.</summary>
internal sealed class HeatPanels
{
    /// <summary>A corner is named after an outcome if that has at least this share of its trials.</summary>
    private const double _clearShare = 0.8;

    /// <summary>The shades of the colour bar run from 0 to 1. ScottPlot refuses ∞, and a map that has only NaN.</summary>
    private const double _neverShade = 2, _emptyShade = -1;

    private static readonly Color _rebuild = Color.FromHex(Palette.PaleYellow), _catchup = Color.FromHex(Palette.Blue);

    private readonly PlotCounts _counts;
    private readonly ChartAxis _scale;
    private readonly IColormap _colours;
    private readonly PlotPanels _panels;

    private HeatPanels(PlotCounts counts, float textPx)
    {
        (_counts, _scale, _colours) = (counts, ValueScale.Of(counts), ColoursOf(counts.Plan.Measure));
        _panels = new(counts.Plan.Across, counts.Plan.Up!.ChartAxis with { LabelSpacing = 1.5 }, textPx);
        _panels.Plots.AddRange(counts.Maps.Select(map => MapOf(map.Version, map.Panel)));
        AddColourBar();
    }

    private bool ShowsRegions => _counts.Plan.Measure is { Field: null, IsFailure: false };

    internal static PlotPanels Of(PlotCounts counts, float textPx) => new HeatPanels(counts, textPx)._panels;

    /// <summary>No scale has white, which is for empty cells.</summary>
    private static IColormap ColoursOf(PlotMeasure measure) => measure switch
    {
        { Field: not null } => new Viridis(),
        _ when measure == PlotMeasure.CaughtUp => new CustomInterpolated([_rebuild, _catchup]),
        _ when measure == PlotMeasure.Rebuilt => new CustomInterpolated([_catchup, _rebuild]),
        _ => new FailureColours(),
    };

    private Plot MapOf(int version, int panel)
    {
        var (plan, plot) = (_counts.Plan, ChartPlot.Blank(_panels.TextPx));
        ChartPlot.SetAxes(plot, _panels.X, _panels.Y);
        ChartPlot.SetHeading(plot, plan.Versions[version].Label + (PlotText.Heading(plan, panel) is { } heading ? $", {heading}" : ""));
        AddCells(plot, version, panel);
        _panels.MarkRetention(plot, RetentionLine.Of(plan, version, panel), "Dashed");
        if (ShowsRegions)
        {
            NameRegion(plot, version, panel, PlotMeasure.CaughtUp, "catch-up", [(0, 0), (0, 1), (1, 0), (1, 1)]);
            NameRegion(plot, version, panel, PlotMeasure.Rebuilt, "rebuild", [(1, 1), (1, 0), (0, 1), (0, 0)]);
            NameRegion(plot, version, panel, PlotMeasure.NotRecovered, "no recovery", [(1, 1), (1, 0), (0, 1), (0, 0)]);
        }

        return plot;
    }

    private void AddCells(Plot plot, int version, int panel)
    {
        var shades = new double[_counts.Height, _counts.Width];
        foreach (var (place, cell) in _counts.CellsOf(version, panel).Index())
        {
            var (y, x) = Math.DivRem(place, _counts.Width);
            (shades[y, x], var note) = ShadeOf(cell);
            if (note is not null)
            {
                _panels.Note(note);
            }
        }

        plot.Add.Plottable(new Heatmap(shades) { ManualRange = new(0, 1), Colormap = _colours, RenderStrategy = new OverlappingCells() });
    }

    /// <summary>The note explains a colour that the colour bar lacks.</summary>
    private (double Shade, string? Note) ShadeOf(int cell) => _counts.Values.ValueOf(cell) switch
    {
        double.NaN => (_emptyShade, "White: no rows."),
        double.PositiveInfinity => (_neverShade, $"Orange: {_counts.Plan.Measure.Field!.WordForInfinity}."),
        0 when _counts.Plan.Measure.IsFailure => (0, "Blue: 0 %."),
        _ when ShowsRegions && _counts.ShareOf(PlotMeasure.NotRecovered, [cell]) > 0.5 => (_neverShade, "Orange: mostly not recovered."),
        var value => (Math.Clamp(_scale.Axis.FractionOf(value), 0, 1), null),
    };

    /// <summary>Writes the name into the first corner where the outcome clearly prevails.</summary>
    private void NameRegion(Plot plot, int version, int panel, PlotMeasure outcome, string name, (int Right, int Top)[] corners)
    {
        var (width, height, textPx) = ((_counts.Width + 2) / 3, (_counts.Height + 5) / 6, _panels.TextPx);
        foreach (var (right, top) in corners)
        {
            var cells = from x in Enumerable.Range(right * (_counts.Width - width), width)
                        from y in Enumerable.Range(top * (_counts.Height - height), height)
                        select _counts.CellAt(version, panel, x, y);
            if (cells.Average(cell => _counts.ShareOf(outcome, [cell])) >= _clearShare)
            {
                var font = new SlideText(textPx, IsBold: true, outcome == PlotMeasure.Rebuilt ? SlideTheme.Ink : SKColors.White);
                plot.Add.Plottable(new PlotLabel(name, new(right, top), font, right == 1 ? Anchor.End : Anchor.Start)
                {
                    OffsetX = (0.5f - right) * textPx,
                    OffsetY = (top == 1 ? 1.25f : -0.6f) * textPx,
                });
                return;
            }
        }
    }

    private void AddColourBar()
    {
        var textPx = _panels.TextPx;
        var bar = _panels.Frame.Add.ColorBar(_panels.Plots[0].GetPlottables<Heatmap>().Single());
        (bar.Width, bar.Label, bar.Axis.TickGenerator) = (textPx, _scale.Title, new PlotTicks(_scale, hasLabels: true));
        PlotFonts.Apply(bar.LabelStyle, textPx, PlotStyles.Ink);
        PlotFonts.Apply(bar.Axis.TickLabelStyle, textPx, PlotStyles.Muted);
        bar.LabelStyle.OffsetX = textPx / 2;
        _panels.KeyPx = (3 * textPx) + PlotPanels.LabelsPx(_scale, 30 * textPx, textPx);
    }

    /// <summary>Zero has a colour of its own, so that a single failure in a cell shows.</summary>
    private sealed class FailureColours : IColormap
    {
        private readonly CustomInterpolated _some = new(Color.FromHex([Palette.PaleYellow, Palette.Vermillion, Palette.DarkVermillion]));

        public string Name => "failures";

        public Color GetColor(double position) => position > 0 ? _some.GetColor(position) : Color.FromHex(Palette.PaleBlue);
    }

    /// <summary>Viewers of PDF and SVG blur a bitmap, and show seams between rectangles that only touch.</summary>
    private sealed class OverlappingCells : Heatmap.IRenderStrategy
    {
        public void Render(RenderPack rp, Heatmap hm)
        {
            var (height, width) = ((double)hm.Intensities.GetLength(0), (double)hm.Intensities.GetLength(1));
            using var paint = new SKPaint();
            for (var y = 0; y < height; y++)
            {
                for (var x = 0; x < width; x++)
                {
                    paint.Color = hm.Intensities[y, x] switch
                    {
                        _emptyShade => SKColors.White,
                        _neverShade => SKColor.Parse(Palette.Vermillion),
                        var shade => hm.Colormap.GetColor(shade, hm.GetRange()).ToSKColor(),
                    };
                    var cell = hm.Axes.GetPixelRect(new(x / width, (x + 1.5) / width, y / height, (y + 1.5) / height));
                    rp.Canvas.DrawRect(SKRectI.Round(cell.ToSKRect()), paint);
                }
            }
        }
    }
}
