using ScottPlot;

namespace WalSweep.Slides;

/// <summary>Lays out a plot at any size: the title on top, equal panels in a grid, the key to their right, and the footer below.</summary>
internal sealed class PlotGrid : IMultiplotLayout
{
    private readonly PlotPanels _panels;
    private readonly int _columns;
    private readonly Caption _title, _footer;
    private Pixel _swatchesAt;

    internal PlotGrid(PlotPanels panels, int columns, string title, string footer)
    {
        (_panels, _columns) = (panels, columns);
        _title = new(title, 1.8f * panels.TextPx, PlotStyles.Ink, isBold: true);
        _footer = new(footer, 0.95f * panels.TextPx, PlotStyles.Muted, isBold: false);
        panels.Frame.PlottableList.AddRange([_title, _footer]);
        Painter.Add(panels.Frame, (pack, _) => DrawSwatches(pack));
        panels.Frame.Axes.SetLimits(0, 1, 0, 1);
        foreach (var axis in panels.Frame.Axes.GetAxes())
        {
            (axis.IsVisible, axis.MinimumSize) = (false, 0);
        }

        foreach (var (index, plot) in panels.Plots.Index())
        {
            plot.FigureBackground.Color = Colors.Transparent;
            plot.Axes.Left.TickGenerator = new PlotTicks(panels.Y, hasLabels: index % columns == 0);
            plot.Axes.Left.Label.IsVisible = index % columns == 0;
            plot.Axes.Bottom.Label.IsVisible = index + columns >= panels.Plots.Count;
        }
    }

    public PixelRect[] GetSubplotRectangles(SubplotCollection subplots, PixelRect figureRect)
    {
        var plots = subplots.GetPlots()[1..];
        var (em, rows) = (plots[0].Axes.Left.TickLabelStyle.FontSize, (plots.Length + _columns - 1) / _columns);
        var page = figureRect.Contract(new PixelPadding(2 * em, em));
        var top = _title.Place(page, isAtTop: true) + (0.5f * em);
        _swatchesAt = new(page.Left, top + (0.5f * em));
        top += _panels.Swatches.Count > 0 ? 1.3f * em : 0;
        var bottom = _footer.Place(page, isAtTop: false) - (2 * em);
        var (abovePx, belowPx, gapPx) = (plots[0].Axes.Title.Label.Text.Length > 0 ? 2.4f * em : em, 1.9f * em, 2 * em);
        var heightPx = Math.Max(em, ((bottom - top) / rows) - abovePx - belowPx);
        var left = page.Left + (2 * em) + PlotPanels.LabelsPx(_panels.Y, heightPx, em);
        var keyLeft = page.Right - _panels.KeyPx;
        var widthPx = Math.Max(em, ((keyLeft - left) / _columns) - gapPx);
        var wordsPx = SlantWords(plots, widthPx, mostPx: heightPx / 2);
        (heightPx, belowPx) = (heightPx - wordsPx, belowPx + wordsPx);
        foreach (var (index, plot) in plots.Index())
        {
            var x = MathF.Round(left + (index % _columns * (widthPx + gapPx)));
            var y = MathF.Round(top + abovePx + (index / _columns * (abovePx + heightPx + belowPx)));
            plot.Layout.Fixed(new PixelRect(x, x + MathF.Round(widthPx), y + MathF.Round(heightPx), y));
        }

        Shrink([.. plots.Select(plot => plot.Axes.Title.Label)], widthPx + em);
        Shrink([.. plots.Select(plot => plot.Axes.Left.Label)], heightPx + abovePx);

        // ScottPlot draws a legend inside this area, and a colour bar to its right.
        var keyRight = _panels.Frame.Legend.ManualItems.Count > 0 ? figureRect.Right : keyLeft;
        _panels.Frame.Layout.Fixed(new PixelRect(keyLeft - 1, keyRight, bottom - belowPx, top + abovePx));
        return [.. Enumerable.Repeat(figureRect, subplots.Count)];
    }

    private void DrawSwatches(RenderPack pack)
    {
        var (em, x, y) = (_panels.TextPx, _swatchesAt.X, _swatchesAt.Y);
        var font = SlideTheme.Text with { SizePx = em };
        pack.CanvasState.DisableClipping();
        foreach (var (colour, label, size) in _panels.Swatches)
        {
            Painter.Fill(pack.Canvas, Painter.Around(new(x + (em / 2), y), size * em, size * em), colour);
            font.Draw(pack.Canvas, Analysis.Text.DisplayText.Clean(label), x + (1.4f * em), y + (0.35f * em));
            x += font.WidthPx(label) + (3 * em);
        }
    }

    /// <summary>Unlike a number, a word cannot be guessed from its neighbours, so none is left out. Returns the extra height.</summary>
    private float SlantWords(Plot[] plots, float widthPx, float mostPx)
    {
        var (words, font) = (_panels.Words, FontOf(plots[0].Axes.Bottom.TickLabelStyle));
        if (_panels.X.TicksAlong(widthPx / PlotStyles.ScaleOf(_panels.TextPx), isVertical: false).Count >= words.Length)
        {
            return 0;
        }

        var neededPx = 0.9f * words.Max(font.WidthPx);
        var scale = Math.Min(1, Math.Min(mostPx / neededPx, widthPx / words.Length / (1.3f * font.SizePx)));
        foreach (var axis in plots.Select(plot => plot.Axes.Bottom))
        {
            axis.SetTicks([.. words.Select((_, bin) => (bin + 0.5) / words.Length)], words);
            (axis.TickLabelStyle.Rotation, axis.TickLabelStyle.Alignment) = (-60, Alignment.MiddleRight);
            (axis.TickLabelStyle.FontSize, axis.Label.OffsetY) = (scale * font.SizePx, scale * neededPx);
        }

        return scale * neededPx;
    }

    /// <summary>Makes labels smaller, all alike, until the longest fits.</summary>
    private static void Shrink(LabelStyle[] labels, float mostPx)
    {
        var longestPx = labels.Max(label => FontOf(label).WidthPx(label.Text));
        Array.ForEach(labels, label => label.FontSize *= Math.Min(1, mostPx / longestPx));
    }

    internal static SlideText FontOf(LabelStyle label) => new(label.FontSize, label.Bold, label.ForeColor.ToSKColor());

    /// <summary>A text that wraps to the width of the figure.</summary>
    private sealed class Caption : ScottPlot.Plottables.Text
    {
        private const int _mostLines = 5;

        private List<string> _lines = [];
        private Pixel _corner;

        internal Caption(string text, float sizePx, Color colour, bool isBold)
        {
            LabelText = text;
            PlotFonts.Apply(LabelStyle, sizePx, colour, isBold);
        }

        private float LinePx => 1.25f * LabelFontSize;

        /// <summary>Puts it at the top or the bottom of the page, and returns where the rest of the page begins.</summary>
        internal float Place(PixelRect page, bool isAtTop)
        {
            _lines = IsVisible && LabelText.Length > 0 ? FontOf(LabelStyle).Wrap(LabelText, page.Width, _mostLines) : [];
            var heightPx = _lines.Count * LinePx;
            _corner = new(page.Left, isAtTop ? page.Top : page.Bottom - heightPx);
            return isAtTop ? page.Top + heightPx : _corner.Y;
        }

        public override void Render(RenderPack rp)
        {
            rp.CanvasState.DisableClipping();
            foreach (var (index, line) in _lines.Index())
            {
                FontOf(LabelStyle).Draw(rp.Canvas, line, _corner.X, _corner.Y + LabelFontSize + (index * LinePx));
            }
        }
    }
}
