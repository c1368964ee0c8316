using ScottPlot;
using ScottPlot.Plottables;
using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Plotting;

namespace WalSweep.Slides;

/// <summary>A plot over two axes: a heat map for each version and panel, with one colour bar.</summary>
internal sealed class HeatPanels(PlotCounts counts, float textPx)
{
    /// <summary>A corner is named after an outcome if that has at least this share of its trials.</summary>
    private const double _clearShare = 0.8;

    /// <summary>Where a larger share is not recovered, another outcome's name would cover the squares.</summary>
    private const double _mostCoveredShare = 0.005;

    private readonly PlotPlan _plan = counts.Plan;
    private readonly IColormap _colours = PlotColours.ScaleOf(counts.Plan);
    private readonly PlotPanels _panels = new(counts.Plan.Across, counts.Plan.Up!.ChartAxis with { LabelSpacing = 1.5 }, textPx);

    /// <summary>Null for the blend of all outcomes, which has no colour bar.</summary>
    private readonly ChartAxis? _scale = counts.Plan.Measure == PlotMeasure.Outcome ? null : ValueScale.Of(counts);

    private bool NamesRegions => _plan is { Measure.IsOfRegions: true, Baseline: null };

    private Swatch Square => new(
        PlotColours.NotRecovered,
        StrandedSquare.LabelOf(hasSpecks: false) + (_plan.Baseline is null ? "" : ", under the plotted version"), Size: 0.6f);

    internal PlotPanels Build()
    {
        if (_scale is null)
        {
            Array.ForEach(PlotColours.Outcomes[..^1], one => _panels.Swatches.Add(one.Swatch));
            _panels.Swatches.Add(Square);
        }

        foreach (var (version, panel) in counts.Maps)
        {
            AddMap(version, panel);
        }

        if (_scale is not null)
        {
            AddColourBar(_scale);
        }

        return _panels;
    }

    private void AddMap(int version, int panel)
    {
        var plot = _panels.AddPanel(_plan, version, panel);
        AddCells(plot, version, panel);
        if (_plan.Measure.IsOfRegions)
        {
            AddSquares(plot, version, panel);
        }

        _panels.SetInfinityApart(plot, _plan);
        _panels.MarkRetention(plot, _plan, RetentionLine.Of(_plan, version, panel), "Dashed");
        if (NamesRegions)
        {
            NameRegion(plot, version, panel, PlotMeasure.CaughtUp, "catch-up", [(0, 0), (0, 1), (1, 0), (1, 1)]);
            NameRegion(plot, version, panel, PlotMeasure.Rebuilt, "rebuild", [(1, 1), (1, 0.5), (1, 0), (0, 1), (0, 0)]);
            NameRegion(plot, version, panel, PlotMeasure.NotRecovered, PlotMeasure.NotRecovered.Label, [(1, 1), (1, 0), (0, 1), (0, 0)]);
        }
    }

    private void AddCells(Plot plot, int version, int panel)
    {
        var shades = new double[counts.Height, counts.Width];
        var ownColours = new Color?[shades.Length];
        foreach (var (place, cell) in counts.CellsOf(version, panel).Index())
        {
            var (y, x) = Math.DivRem(place, counts.Width);
            ownColours[place] = OwnColourOf(cell);
            shades[y, x] = ownColours[place] is null ? Math.Clamp(_scale!.Axis.FractionOf(counts.Values.ValueOf(cell)), 0, 1) : 0;
        }

        var cells = new OverlappingCells(ownColours);
        plot.Add.Plottable(new Heatmap(shades) { ManualRange = new(0, 1), Colormap = _colours, RenderStrategy = cells });
    }

    /// <summary>Chooses and explains a colour that the colour bar lacks; null if the bar has the cell's colour.</summary>
    private Color? OwnColourOf(int cell)
    {
        if (counts.Values.TrialsIn(cell) == 0)
        {
            _panels.Notes.Add("White: no rows.");
            return Colors.White;
        }

        // The bar runs from one outcome to the other, so it would count the third as one of them.
        var hasThirdOutcome = NamesRegions && counts.Values.CountOf(PlotMeasure.NotRecovered, cell) > 0;
        if (_scale is null || hasThirdOutcome)
        {
            return PlotColours.Blend(counts, cell);
        }

        var (word, isNever) = (_plan.Measure.WordForInfinity, counts.Values.IsNever(cell));
        Swatch? swatch = counts.Values.ValueOf(cell) switch
        {
            _ when isNever && _plan.Measure.CauseOfInfinity is { } cause => new(PlotColours.NotRecovered, cause),
            _ when isNever => new(PlotStyles.Muted, word),
            double.NegativeInfinity => new(PlotColours.Grey, $"{word}, but only under {_plan.Baseline!.Version.Label}"),
            0 when _plan is { Measure.IsFailure: true, Baseline: null } => new(PlotColours.Zero, "exactly 0 %"),
            _ => null,
        };
        if (swatch is not null)
        {
            _panels.Swatches.Add(swatch);
        }

        return swatch?.Colour;
    }

    /// <summary>All squares are one shape, so that no seams show between them.</summary>
    private void AddSquares(Plot plot, int version, int panel)
    {
        var shares = counts.CellsOf(version, panel).Select(cell => counts.ShareOf(PlotMeasure.NotRecovered, [cell]));
        var marked = shares.Index().Where(one => StrandedSquare.IsDrawn(one.Item)).ToList();
        if (marked.Count == 0)
        {
            return;
        }

        _panels.Swatches.Add(Square);
        var (width, height) = ((double)counts.Width, (double)counts.Height);
        Painter.Add(plot, (pack, axes) =>
        {
            using var squares = new SKPathBuilder();
            foreach (var (place, share) in marked)
            {
                var (y, x) = Math.DivRem(place, counts.Width);
                SKRect cell = SKRectI.Round(axes.GetPixelRect(new(x / width, (x + 1) / width, y / height, (y + 1) / height)).ToSKRect());
                var corners = StrandedSquare.Outline(new(cell.Left, cell.Top, cell.Width, cell.Height), share);
                squares.AddPoly([.. corners.Select(corner => new SKPoint((float)corner.X, (float)corner.Y))]);
            }

            using var paint = new SKPaint { Color = PlotColours.NotRecovered.ToSKColor(), IsAntialias = true };
            using var path = squares.Detach();
            pack.Canvas.DrawPath(path, paint);
        });
    }

    /// <summary>Writes the name into the first place where the outcome clearly prevails.</summary>
    private void NameRegion(Plot plot, int version, int panel, PlotMeasure outcome, string name, (int Right, double Top)[] places)
    {
        var (width, height) = ((counts.Width + 2) / 3, (counts.Height + 5) / 6);
        foreach (var (right, top) in places)
        {
            var cells = from x in Enumerable.Range(right * (counts.Width - width), width)
                        from y in Enumerable.Range((int)(top * (counts.Height - height)), height)
                        select counts.CellAt(version, panel, x, y);
            double[] shares = [.. cells.Select(cell => counts.ShareOf(outcome, [cell])).Where(double.IsFinite)];
            var isMostlyFilled = 2 * shares.Length > width * height;
            var coversSquares = outcome != PlotMeasure.NotRecovered && counts.ShareOf(PlotMeasure.NotRecovered, cells) > _mostCoveredShare;
            if (isMostlyFilled && !coversSquares && shares.Average() >= _clearShare)
            {
                var hasWhiteCells = shares.Length < width * height;
                var isOnLight = outcome == PlotMeasure.Rebuilt || (outcome == PlotMeasure.CaughtUp && hasWhiteCells);
                var font = new SlideText(textPx, IsBold: true, isOnLight ? SlideTheme.Ink : SKColors.White);
                plot.Add.Plottable(new PlotLabel(name, new(right, top), font, right == 1 ? Anchor.End : Anchor.Start)
                {
                    OffsetX = (0.5f - right) * textPx,
                    OffsetY = float.Lerp(-0.6f, 1.25f, (float)top) * textPx,
                });
                return;
            }
        }
    }

    private void AddColourBar(ChartAxis scale)
    {
        var bar = _panels.Frame.Add.ColorBar(_panels.Plots[0].GetPlottables<Heatmap>().Single());
        (bar.Width, bar.Label, bar.Axis.TickGenerator) = (textPx, scale.Title, new PlotTicks(scale, hasLabels: true));
        PlotFonts.Apply(bar.LabelStyle, textPx, PlotStyles.Ink);
        PlotFonts.Apply(bar.Axis.TickLabelStyle, textPx, PlotStyles.Muted);
        bar.LabelStyle.OffsetX = textPx / 2;
        _panels.KeyPx = (3 * textPx) + PlotPanels.LabelsPx(scale, 30 * textPx, textPx);
    }

    /// <summary>Viewers of PDF and SVG blur a bitmap, so each run of equal cells in a row is a rectangle.</summary>
    private sealed class OverlappingCells(Color?[] ownColours) : Heatmap.IRenderStrategy
    {
        public void Render(RenderPack rp, Heatmap hm)
        {
            var (height, width) = ((double)hm.Intensities.GetLength(0), (double)hm.Intensities.GetLength(1));
            var range = hm.GetRange();
            SKColor ColourAt(int x, int y) =>
                (ownColours[(y * (int)width) + x] ?? hm.Colormap.GetColor(hm.Intensities[y, x], range)).ToSKColor();
            using var paint = new SKPaint();
            for (var y = 0; y < height; y++)
            {
                for (int start = 0, end = 1; end <= width; end++)
                {
                    if (end == width || ColourAt(end, y) != ColourAt(start, y))
                    {
                        var run = hm.Axes.GetPixelRect(new(start / width, end / width, y / height, (y + 1) / height)).ToSKRect();
                        (run.Right, run.Top) = (run.Right + Painter.OverlapPx, run.Top - Painter.OverlapPx);
                        paint.Color = ColourAt(start, y);
                        rp.Canvas.DrawRect(SKRectI.Round(run), paint);
                        start = end;
                    }
                }
            }
        }
    }
}
