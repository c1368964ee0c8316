using System.Xml.Linq;
using SkiaSharp;

namespace WalSweep.Tests.Slides;

/// <summary>Charts and maps as ScottPlot draws them.</summary>
public sealed class ChartPlotTests
{
    private const string _label = "<b>V2 & co</b>";

    private static readonly Axis _outage = new("outage_s", "outage", AxisUnit.Seconds, AxisScale.Logarithmic, 1, 3600, 1);
    private static readonly Axis _share = new("share", "caught up", AxisUnit.None, AxisScale.Linear, 0, 1, 1);

    [Fact]
    public void A_saved_plot_has_each_label_once_as_text_in_the_embedded_font()
    {
        using var plot = PlotOf(16, new(1, 0.2), new(3600, 0.8));
        var texts = XElement.Parse(plot.GetSvgXml(800, 500)).Descendants().Where(one => one.Name.LocalName == "text").ToList();
        Assert.All([_label, "Heading", "caught up"], label => Assert.Single(texts, text => text.Value.Trim() == label));
        Assert.All(texts, text => Assert.StartsWith("Inter", (string?)text.Attribute("font-family"), StringComparison.Ordinal));
    }

    [Fact]
    public void Ticks_follow_the_size_of_the_picture()
    {
        using var plot = PlotOf(16);
        List<ScottPlot.Tick> TicksAt(int widthPx)
        {
            plot.GetSvgXml(widthPx, 300);
            return [.. plot.Axes.Bottom.TickGenerator.Ticks.Where(tick => tick.Label.Length > 0)];
        }

        Assert.InRange(TicksAt(260).Count, 1, TicksAt(1200).Count - 1);
        Assert.Equal(0.5, TicksAt(1200).Single(tick => ReviewTests.Packed(tick.Label) == "1min").Position, tolerance: 1e-6);
    }

    [Fact]
    public void A_missing_value_interrupts_the_line_and_a_lone_point_is_visible()
    {
        using var plot = PlotOf(22, new(1, 0.6, new(0.5, 0.7)), new(4, 0.6, new(0.5, 0.7)), new(15, double.NaN), new(60, 0.6));
        using var picture = SKBitmap.Decode(plot.GetImageBytes(800, 500, ScottPlot.ImageFormat.Png));
        SKColor At(double outageS, double share) => ColourAt(plot, picture, _outage.DrawnAt(outageS), share);
        var line = SKColor.Parse(VersionTheme.ColourOf(0, isDark: false));
        Assert.Equal([line, SKColors.White, line, SKColors.White], [At(2, 0.6), At(15, 0.6), At(60, 0.6), At(2, 0.75)]);
        Assert.NotEqual(SKColors.White, At(2, 0.65));
    }

    [Fact]
    public void Nested_regions_keep_their_colours()
    {
        static int KindAt(double x, double y) => (int)(10 * Math.Max(Math.Abs(x - 0.5), Math.Abs(y - 0.5))) % 3;
        List<RegionLook> looks = [.. ClusterLooks.OfChoices.Select(look => look with { Names = [] })];
        using var canvas = new PlotCanvas(scale: 1);
        new TracedMap(Outlines.Trace(128, KindAt), looks, [], new(0, 0, 400, 400)).Draw(canvas);
        using var picture = SKBitmap.Decode(Slide.ToPng(new(400, 400), target => canvas.Render(target, new(400, 400))));
        Assert.All(
            [0.05, 0.15, 0.25, 0.35, 0.5],
            x => Assert.Equal(SKColor.Parse(looks[KindAt(x, 0.5)].Colour), picture.GetPixel((int)(400 * x), 200)));
    }

    /// <summary>A viewer smooths the edges of each shape, so the page would shine through between cells that only touch.</summary>
    [Fact]
    public void In_a_PDF_every_border_between_cells_lies_inside_a_filled_shape()
    {
        var area = new PlotArea(new(100, 100, 300, 300), _outage.CutEvenly(3), _share.CutEvenly(3));
        using var canvas = new PlotCanvas(scale: 1);
        canvas.Cells(area, (x, y) => (x + y) % 2 == 0 ? OutcomeColours.CaughtUp : OutcomeColours.Rebuilt);
        var pdf = Slide.ToPdf("", new(500, 500), [page => canvas.Render(page, new(500, 500))]);
        using var document = UglyToad.PdfPig.PdfDocument.Open(pdf);
        var shapes = document.GetPage(1).Paths.Where(path => path.IsFilled && path.FillColor?.ToRGBValues() is (_, > 0.3 and < 0.9, _))
            .Select(path => path.GetBoundingRectangle()!.Value).ToList();
        Assert.Equal(9, shapes.Count);
        var inner = shapes.FindAll(shape => shape.Left > shapes[0].Left && shape.Bottom > shapes[0].Bottom);
        Assert.Equal(4, inner.Count);
        Assert.All(inner, cell => Assert.Contains(shapes, under =>
            under.Left + 1 < cell.Left && cell.Left + 1 < under.Right && under.Bottom + 1 < cell.Bottom && cell.Bottom + 1 < under.Top));
    }

    [Fact]
    public void A_slide_has_the_same_bytes_when_several_threads_draw_it()
    {
        var series = new Series(_label, 0, [new(1, 0.2), new(3600, 0.8)]);
        var chart = new CurvePicture(new(new(_outage), new(_share)), [series]);
        var slide = Slide.Of("Title", "", new PictureRow([chart, chart], new(series.InLegend(_label), LegendItem.Note("很长"))));
        var files = new byte[4][];
        Parallel.For(0, files.Length, index => files[index] = [.. slide.ToPng(), .. Slide.ToPdf("", [slide])]);
        Assert.All(files, file => Assert.Equal(files[0], file));
        Assert.Single(DrawnLabel.Of(slide), label => label.Text == _label);
    }

    private static ScottPlot.Plot PlotOf(float textPx, params ChartPoint[] points)
    {
        var (x, y) = (new ChartAxis(_outage), ChartAxis.InQuarters(_share));
        var plot = ChartPlot.Of(x, y, "Heading", textPx);
        var shapes = new PlotLine(plot, x, y, new(textPx));
        shapes.AddBand(new(_label, 0, points));
        shapes.AddLine(new(_label, 0, points), hasListedValues: false);
        return plot;
    }

    private static SKColor ColourAt(ScottPlot.Plot plot, SKBitmap picture, double x, double y)
    {
        var at = plot.GetPixel(new(x, y));
        return picture.GetPixel((int)at.X, (int)at.Y);
    }
}
