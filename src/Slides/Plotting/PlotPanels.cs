using ScottPlot;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Plotting;

namespace WalSweep.Slides;

/// <summary>The panels of a plot before they are laid out. All have the same axes.</summary>
internal sealed class PlotPanels(PlotBins across, ChartAxis y, float textPx)
{
    internal ChartAxis X { get; } = across.ChartAxis;

    /// <summary>The words along the horizontal axis; empty if it has numbers.</summary>
    internal string[] Words { get; } = across.Field.Names is null ? [] : [.. Enumerable.Range(0, across.Count).Select(across.TextOf)];

    internal ChartAxis Y => y;

    internal float TextPx => textPx;

    internal List<Plot> Plots { get; } = [];

    /// <summary>Lies behind the panels, and has the colour bar or the legend.</summary>
    internal Plot Frame { get; } = ChartPlot.Blank(textPx);

    /// <summary>The width of the colour bar or the legend.</summary>
    internal float KeyPx { get; set; }

    /// <summary>Sentences for the footer, which explain marks and colours.</summary>
    internal HashSet<string> Notes { get; } = [];

    internal HashSet<Swatch> Swatches { get; } = [];

    /// <summary>Adds an empty panel for one version.</summary>
    internal Plot AddPanel(PlotPlan plan, int version, int panel) =>
        AddPanel(PlotText.NameOf(plan, version) + (PlotText.Heading(plan, panel) is { } heading ? $", {heading}" : ""));

    internal Plot AddPanel(string heading)
    {
        var plot = ChartPlot.Of(X, Y, heading, textPx);
        Plots.Add(plot);
        return plot;
    }

    /// <summary>Draws a break before the bin for "never" or "none", which is not on the scale.</summary>
    internal void SetInfinityApart(Plot plot, PlotPlan plan)
    {
        LineStyle[] layers = [new(0.35f * textPx, PlotColours.Grey), new(0.2f * textPx, Colors.White)];
        foreach (var layer in layers)
        {
            if (plan.Across.EndsInInfinity)
            {
                plot.Add.VerticalLine(1 - (1.0 / plan.Across.Count)).LineStyle = layer;
            }

            if (plan.Up is { EndsInInfinity: true } up)
            {
                plot.Add.HorizontalLine(1 - (1.0 / up.Count)).LineStyle = layer;
            }
        }
    }

    /// <summary>The widest label that a vertical axis has at this length.</summary>
    internal static float LabelsPx(ChartAxis axis, float lengthPx, float textPx) => axis
        .TicksAlong(Math.Max(1, lengthPx / PlotStyles.ScaleOf(textPx)), isVertical: true)
        .Max(tick => (SlideTheme.Text with { SizePx = textPx }).WidthPx(tick.Label));

    /// <summary>A white line lies below the dashes, so that they show on dark cells.</summary>
    internal void MarkRetention(Plot plot, PlotPlan plan, List<PointPx> points, string name)
    {
        if (points.Count == 0)
        {
            return;
        }

        Coordinates[] line = [.. points.Select(point => new Coordinates(point.X, point.Y))];
        plot.Add.ScatterLine(line).LineStyle = new(textPx / 10, Colors.White.WithAlpha(0.7));
        plot.Add.ScatterLine(line).LineStyle = new(textPx / 10, PlotStyles.Ink) { Pattern = new([textPx / 2, textPx / 3], 0, name) };
        Notes.Add($"{name}: {RetentionLine.Label(plan)}.");
    }
}
