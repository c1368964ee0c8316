using ScottPlot;
using SkiaSharp;
using LegendItem = ScottPlot.LegendItem;

namespace WalSweep.Slides;

/// <summary>A ScottPlot legend that belongs to a whole slide, and so is drawn outside its plots.</summary>
internal sealed class SlideLegend
{
    private readonly Legend _legend;
    private readonly PlotStyles _styles;
    private readonly PixelSize _room;

    /// <summary><paramref name="samplePx"/> is the width of the samples, in the page's pixels.</summary>
    internal SlideLegend(PlotStyles styles, float widthPx, float samplePx, Orientation orientation = Orientation.Horizontal)
    {
        (_styles, _room, _legend) = (styles, new(widthPx, Slide.HeightPx), ChartPlot.Blank(styles.TextPx).Legend);
        (_legend.FontSize, _legend.FontColor, _legend.BackgroundColor) = (null, null, Colors.Transparent);
        (_legend.Orientation, _legend.Padding, _legend.SymbolWidth) = (orientation, new(0), samplePx * styles.Scale);
    }

    internal float HeightPx
    {
        get
        {
            using var paint = Paint.NewDisposablePaint();
            return _legend.ManualItems.Count == 0 ? 0 : _legend.GetLayout(_room, paint).LegendRect.Height + (4 * _styles.Scale);
        }
    }

    /// <summary>The sample is an area or a line, as its style says. An empty style has none.</summary>
    internal void Add(string label, string sampleStyle, string textStyle = "detail")
    {
        var roomPx = _room.Width - _legend.SymbolWidth - _legend.SymbolPadding;
        var (text, font) = _styles.Text(textStyle).Within(Analysis.Text.DisplayText.Clean(label), roomPx);
        var item = new LegendItem { LabelText = text, LineStyle = _styles.Line(sampleStyle), FillColor = _styles.Fill(sampleStyle) };
        (item.OutlineColor, item.OutlineWidth) = (_styles.Line("frame").Color, item.FillColor.A > 0 ? 2 : 0);
        PlotFonts.Apply(item.LabelStyle, font.SizePx, Color.FromSKColor(font.Colour), font.IsBold);

        // ScottPlot neither mixes fonts nor joins letters, so Draw writes other scripts itself.
        item.LabelStyle.IsVisible = SlideFonts.Of(font.IsBold).ContainsGlyphs(text);
        _legend.ManualItems.Add(item);
    }

    internal void Draw(SKCanvas canvas, float left, float top)
    {
        using var paint = Paint.NewDisposablePaint();
        paint.SKFont.Hinting = SKFontHinting.None;
        _legend.Render(canvas, paint, new(new Pixel(left, top), _room), Alignment.UpperLeft);
        foreach (var item in _legend.ManualItems.Where(item => !item.LabelStyle.IsVisible))
        {
            var box = _legend.GetLayout(_room, paint).LabelRects[_legend.ManualItems.IndexOf(item)];
            var font = new SlideText(item.LabelFontSize, item.LabelBold, item.LabelFontColor.ToSKColor());
            font.Draw(canvas, item.LabelText, left + box.Left, top + box.VerticalCenter + (0.3f * font.SizePx));
        }
    }
}
