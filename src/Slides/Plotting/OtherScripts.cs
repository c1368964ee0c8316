using ScottPlot;

namespace WalSweep.Slides;

/// <summary>ScottPlot neither mixes fonts nor joins letters, so we draw headings and legends ourselves if Inter lacks a letter.</summary>
internal static class OtherScripts
{
    internal static void TakeOver(PlotPanels panels)
    {
        if (panels.Plots.Exists(plot => !SlideFonts.Covers(plot.Axes.Title.Label.Text)))
        {
            panels.Plots.ForEach(TakeOverHeading);
        }

        if (panels.Frame.Legend.ManualItems.Exists(item => !SlideFonts.Covers(item.LabelText)))
        {
            TakeOverLegend(panels.Frame);
        }
    }

    private static void TakeOverHeading(Plot plot)
    {
        var label = plot.Axes.Title.Label;
        label.IsVisible = false;
        Painter.Add(plot, (pack, _) =>
        {
            var font = PlotGrid.FontOf(label);
            var left = pack.DataRect.HorizontalCenter - (font.WidthPx(label.Text) / 2);
            pack.CanvasState.DisableClipping();
            font.Draw(pack.Canvas, label.Text, left, pack.DataRect.Top - (0.75f * font.SizePx));
        });
    }

    private static void TakeOverLegend(Plot frame)
    {
        var legend = frame.Legend;
        legend.BackgroundColor = Colors.Transparent;
        legend.ManualItems.ForEach(item => item.LabelStyle.IsVisible = false);
        Painter.Add(frame, (pack, _) =>
        {
            var font = SlideTheme.Text with { SizePx = legend.FontSize ?? SlideTheme.TextSizePx };
            var area = pack.DataRect;
            pack.CanvasState.DisableClipping();
            foreach (var (item, box) in legend.ManualItems.Zip(legend.GetLayout(area.Size, pack.Paint).LabelRects))
            {
                font.Draw(pack.Canvas, item.LabelText, area.Left + box.Left, area.Top + box.VerticalCenter + (0.3f * font.SizePx));
            }
        });
    }
}
