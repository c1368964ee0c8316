using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Plotting;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>The outcomes over one axis: a column of three shares for each bin, and a panel for each version.</summary>
internal static class StackPanels
{
    /// <summary>The part of a bin that stays free on each side, if the bins are single values.</summary>
    private const double _gap = 0.1;

    /// <summary>The least height of the share not recovered, or the frame would hide it.</summary>
    private const double _thinnest = 0.008;

    internal static PlotPanels Of(PlotCounts counts, float textPx)
    {
        var plan = counts.Plan;
        var shares = new Axis(plan.Measure.Name, plan.Measure.Label, AxisUnit.None, AxisScale.Linear, 0, 1, 1);
        var panels = new PlotPanels(plan.Across, ChartAxis.InQuarters(shares), textPx);
        Array.ForEach(PlotColours.Outcomes, one => panels.Swatches.Add(one.Swatch));
        foreach (var (version, panel) in counts.Maps)
        {
            var plot = panels.AddPanel(plan, version, panel);
            Painter.Add(plot, (pack, axes) => DrawColumns(pack.Canvas, axes, counts, counts.CellsOf(version, panel)));
            panels.SetInfinityApart(plot, plan);
            panels.MarkRetention(plot, plan, RetentionLine.Of(plan, version, panel), "Dashed");
        }

        return panels;
    }

    private static void DrawColumns(SKCanvas canvas, IAxes axes, PlotCounts counts, IEnumerable<int> cells)
    {
        var gap = counts.Plan.Across.Axis.HasListedValues ? _gap : 0;
        foreach (var (bin, cell) in cells.Index().Where(one => counts.Values.TrialsIn(one.Item) > 0))
        {
            void Fill(double bottom, double top, Color colour)
            {
                var box = axes.GetPixelRect(new((bin + gap) / counts.Width, (bin + 1 - gap) / counts.Width, bottom, top)).ToSKRect();
                (box.Right, box.Top) = (box.Right + Painter.OverlapPx, box.Top - Painter.OverlapPx);
                Painter.Fill(canvas, SKRectI.Round(box), colour);
            }

            var caughtUp = counts.ShareOf(PlotMeasure.CaughtUp, [cell]);
            var notRecovered = counts.ShareOf(PlotMeasure.NotRecovered, [cell]);
            Fill(0, caughtUp, PlotColours.CaughtUp);
            Fill(caughtUp, 1 - notRecovered, PlotColours.Rebuilt);
            if (notRecovered > 0)
            {
                Fill(1 - Math.Max(notRecovered, _thinnest), 1, PlotColours.NotRecovered);
            }
        }
    }
}
