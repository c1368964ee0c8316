using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>Plots side by side, whose data areas have the same size however long their labels are.</summary>
internal sealed class PlotRow(List<Plot> plots, PlotStyles styles) : IDisposable
{
    private const float _gapPx = 24;

    internal List<Plot> Plots => plots;

    /// <summary>The data area of the last plot.</summary>
    internal PixelRect Last { get; private set; }

    /// <summary>A heading may reach into the gap after its plot.</summary>
    private float HeadingWidthPx => Last.Width + (styles.Scale * _gapPx / 2);

    public void Dispose() => plots.ForEach(plot => plot.Dispose());

    /// <summary>Fills a box with the plots and their axes. Headings go above the box.</summary>
    internal void Arrange(SKRect box, bool sharesY)
    {
        // An axis has some padding of its own, which goes into the margin.
        box.Left -= MathF.Round(4 * styles.Scale);
        using var paint = Paint.NewDisposablePaint();
        float Measure(IAxis axis, float lengthPx)
        {
            axis.RegenerateTicks(lengthPx, paint);
            return MathF.Ceiling(axis.Measure(paint));
        }

        var heightPx = MathF.Floor(box.Height - plots.Max(plot => Measure(plot.Axes.Bottom, box.Width / plots.Count)));
        var axesPx = new float[plots.Count];
        for (var index = 0; index < plots.Count; index++)
        {
            axesPx[index] = sharesY && index > 0 ? 0 : Measure(plots[index].Axes.Left, heightPx);
        }

        var (left, gapPx) = (box.Left, MathF.Round(styles.Scale * _gapPx));
        var widthPx = MathF.Floor((box.Width - axesPx.Sum() + gapPx) / plots.Count) - gapPx;
        for (var index = 0; index < plots.Count; index++)
        {
            Last = new(new Pixel(left + axesPx[index], MathF.Round(box.Top)), new PixelSize(widthPx, heightPx));
            plots[index].Layout.Fixed(Last);
            plots[index].Axes.Bottom.RegenerateTicks(widthPx, paint);
            left = Last.Right + gapPx;
        }
    }

    /// <summary>Unlike ScottPlot's title, a heading starts at the left and shrinks to fit.</summary>
    internal void AddHeading(Plot plot, string heading, SlideText font)
    {
        var (text, fitted) = font.Within(DisplayText.Clean(heading), HeadingWidthPx);
        plot.Add.Plottable(new PlotLabel(text, new(0, 1), fitted) { OffsetY = -7 * styles.Scale });
    }

    internal void Draw(SKCanvas canvas) => plots.ForEach(plot => ChartPlot.Draw(plot, canvas, new(Slide.WidthPx, Slide.HeightPx)));
}
