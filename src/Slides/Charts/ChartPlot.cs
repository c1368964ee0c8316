using ScottPlot;
using ScottPlot.AxisPanels;
using ScottPlot.Rendering.RenderActions;
using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;
using Palette = WalSweep.Analysis.Charts.Palette;

namespace WalSweep.Slides;

/// <summary>
/// Builds ScottPlot plots in our style. ScottPlot's axes are linear, so both run from 0 to 1, and a value is at <c>Axis.DrawnAt</c>.
/// </summary>
internal static class ChartPlot
{
    /// <summary>An empty plot without a grid. <paramref name="textPx"/> is the size of tick labels, and all other sizes follow.</summary>
    internal static Plot Blank(float textPx)
    {
        var (plot, scale) = (new Plot(), PlotStyles.ScaleOf(textPx));
        var frame = Color.FromHex(Palette.Frame(isDark: false));
        foreach (var axis in plot.Axes.GetAxes())
        {
            PlotFonts.Apply(axis.Label, 1.03f * textPx, PlotStyles.Ink);
            PlotFonts.Apply(axis.TickLabelStyle, textPx, PlotStyles.Muted);
            (axis.FrameLineStyle.Color, axis.FrameLineStyle.Width) = (frame, MathF.Round(scale));
            axis.FrameLineStyle.StrokeCap = SKStrokeCap.Square;
            axis.MajorTickStyle = new() { Color = frame, Width = MathF.Round(scale), Length = 4 * scale };
            axis.MinorTickStyle = new() { Color = Colors.Transparent, Length = 4 * scale };
        }

        // ScottPlot's gaps do not grow with the text, and it leaves no room for the tick marks of a vertical axis.
        var (left, bottom) = ((AxisBase)plot.Axes.Left, (AxisBase)plot.Axes.Bottom);
        left.PaddingBetweenTickAndAxisLabels = left.EmptyLabelPadding = new(3 + (4 * scale));
        bottom.PaddingBetweenTickAndAxisLabels = new(2.5f * scale);
        (left.TickLabelStyle.OffsetX, bottom.TickLabelStyle.OffsetY) = (-scale, 1.5f * scale);
        plot.Axes.Right.MinimumSize = textPx;
        plot.Axes.Top.MinimumSize = plot.Axes.Top.MaximumSize = 0.5f * textPx;
        PlotFonts.Apply(plot.Axes.Title.Label, scale * (float)TextStyle.Detail.SizePx, PlotStyles.Ink, isBold: true);
        (plot.Grid.IsVisible, plot.Grid.MajorLineColor) = (false, Color.FromSKColor(SlideTheme.GridLine));
        plot.Grid.MajorLineWidth = MathF.Round(scale);

        var legend = plot.Legend;
        (legend.FontName, legend.FontSize, legend.FontColor) = (PlotFonts.Name, textPx, PlotStyles.Ink);
        (legend.OutlineWidth, legend.ShadowColor, legend.TightHorizontalWrapping) = (0, Colors.Transparent, true);
        (legend.SymbolWidth, legend.SymbolPadding, legend.InterItemPadding) = (22 * scale, 5 * scale, new(14 * scale, scale));
        plot.RenderManager.RenderStarting += (_, pack) => pack.Paint.SKFont.Hinting = SKFontHinting.None;
        DrawOnlyOnce(plot.RenderManager.RenderActions);
        return plot;
    }

    /// <summary>An empty plot with our axes.</summary>
    internal static Plot Of(ChartAxis x, ChartAxis y, string heading, float textPx)
    {
        var plot = Blank(textPx);
        plot.Axes.SetLimits(0, 1, 0, 1);
        plot.Axes.Bottom.TickGenerator = new PlotTicks(x);
        plot.Axes.Left.TickGenerator = new PlotTicks(y);
        SetText(plot.Axes.Bottom.Label, x.Title);
        SetText(plot.Axes.Left.Label, y.Title);
        SetText(plot.Axes.Title.Label, heading);
        return plot;
    }

    private static void SetText(LabelStyle label, string text)
    {
        label.Text = DisplayText.Clean(text);
        PlotFonts.Cover(label, label.Text);
    }

    /// <summary>ScottPlot renders a new plot twice, so a PDF or an SVG would have every word twice. The first pass only lays out.</summary>
    private static void DrawOnlyOnce(List<IRenderAction> actions)
    {
        for (var index = actions.FindIndex(action => action is RenderDataBackground); index < actions.Count; index++)
        {
            actions[index] = new AfterFirstPass(actions[index]);
        }
    }

    private sealed class AfterFirstPass(IRenderAction action) : IRenderAction
    {
        public void Render(RenderPack rp)
        {
            if (rp.Plot.LastRender.Count > 0)
            {
                action.Render(rp);
            }
        }
    }
}
