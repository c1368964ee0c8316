using ScottPlot;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Plotting;

namespace WalSweep.Slides;

/// <summary>A plot over one axis: a line for each version, with its 95 % band.</summary>
internal static class LinePanels
{
    /// <summary>Room above and below the scale, so that a line at 0 % or 100 % is not hidden by the frame.</summary>
    private const double _margin = 0.025;

    /// <summary>A legend with more names needs smaller type.</summary>
    private const int _mostLargeNames = 16;

    internal static PlotPanels Of(PlotCounts counts, float textPx)
    {
        var plan = counts.Plan;
        var panels = new PlotPanels(plan.Across, ValueScale.Of(counts), textPx);
        panels.Note("Shaded: 95 % interval.");
        foreach (var panel in counts.Panels)
        {
            Series[] lines = [.. counts.Versions.Select(version => LineOf(counts, panels, version, panel))];
            var plot = ChartPlot.Of(new Chart(panels.X, panels.Y, lines) { Heading = PlotText.Heading(plan, panel) ?? "" }, textPx);
            plot.Axes.SetLimitsY(-_margin, 1 + _margin);
            plot.HideLegend();
            MarkRepeatedStyles(plot, lines, textPx);
            panels.Plots.Add(plot);

            // Variants with different retentions would each need their own mark.
            var marks = counts.Versions.Select(version => RetentionLine.Of(plan, version, panel)).ToList();
            panels.MarkRetention(plot, marks.TrueForAll(marks[0].SequenceEqual) ? marks[0] : [], "Vertical line");
        }

        var legend = panels.Frame.ShowLegend(panels.Plots[0].Legend.GetItems(), Alignment.UpperLeft);
        (legend.Margin, legend.Padding, legend.InterItemPadding) = (new(0), new(0), new(textPx / 4));
        if (counts.Versions.Count > _mostLargeNames)
        {
            (legend.FontSize, legend.InterItemPadding) = (textPx * _mostLargeNames / counts.Versions.Count, new(0));
        }

        var font = SlideTheme.Text with { SizePx = legend.FontSize ?? textPx };
        panels.KeyPx = legend.SymbolWidth + legend.SymbolPadding + legend.ManualItems.Max(item => font.WidthPx(item.LabelText));
        return panels;
    }

    /// <summary>There are only eight styles, so a line that repeats one also gets markers.</summary>
    private static void MarkRepeatedStyles(Plot plot, Series[] lines, float textPx)
    {
        MarkerShape[] shapes = [MarkerShape.None, MarkerShape.OpenCircle, MarkerShape.Eks, MarkerShape.OpenSquare, MarkerShape.Cross];
        foreach (var (index, line) in plot.GetPlottables<ScottPlot.Plottables.Scatter>().Index())
        {
            var repeats = lines[..index].Count(earlier => earlier.Style == lines[index].Style);
            (line.MarkerShape, line.MarkerSize, line.MarkerColor) = (shapes[repeats % shapes.Length], 0.6f * textPx, line.LineColor);
            line.MarkerLineWidth = textPx / 10;
        }
    }

    private static Series LineOf(PlotCounts counts, PlotPanels panels, int version, int panel)
    {
        ChartPoint PointOf(int cell, int bin)
        {
            var (x, top) = (panels.X.Axis.ValueAt((bin + 0.5) / counts.Width), panels.Y.Axis.Max);
            if (counts.Values.TrialsIn(cell) == 0)
            {
                return new(x, double.NaN);
            }

            // With too few trials, an interval has an open end. A tooltip makes ChartShapes draw a dot.
            var (low, high) = counts.Values.IntervalOf(cell);
            return new(x, Math.Min(counts.Values.ValueOf(cell), top), new(double.MaxNumber(low, 0), double.MinNumber(high, top)))
            {
                Tooltip = counts.Plan.Across.Axis.HasListedValues ? counts.Plan.Across.TextOf(bin) : null,
            };
        }

        var drawn = counts.Plan.Versions[version];
        return new(drawn.Label, VersionTheme.IndexOf(drawn, counts.Plan.Versions), [.. counts.CellsOf(version, panel).Select(PointOf)]);
    }
}
