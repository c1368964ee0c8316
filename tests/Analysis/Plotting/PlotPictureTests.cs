using System.Diagnostics;
using System.Xml.Linq;
using ScottPlot.Plottables;
using SkiaSharp;
using WalSweep.Analysis.Plotting;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Plotting;

[Heavy]
public sealed class PlotPictureTests(PlottedSweep sweep, FaultSweep faults)
    : IClassFixture<PlottedSweep>, IClassFixture<FaultSweep>, IDisposable
{
    private static readonly SKColor _red = SKColor.Parse(OutcomeColours.Harm);

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("caught_up", "durability", 1)]
    [InlineData("first_rebuilt", "durability", 1)]
    [InlineData("outcome", "durability", 1)]
    [InlineData("outcome", null, 0.8)]
    public void The_red_area_is_the_share_not_recovered(string show, string? up, double filled)
    {
        var counts = sweep.Count(new() { Across = "restarted", Up = up, Show = show, Protocols = ["v2"] });
        var figure = PlotFigure.Of(counts, null);
        using var picture = SKBitmap.Decode(figure.ToFile(".png"));
        var panel = figure.Multiplot.Subplots.GetPlot(1).LastRender.DataRect;
        var redShare = picture.Pixels.Count(pixel => pixel == _red) / (panel.Width * panel.Height * filled);
        var shares = counts.AllCellsOf(0).Select(cell => counts.ShareOf(PlotMeasure.NotRecovered, [cell]));
        var expected = shares.Average(share => up is null || StrandedSquare.IsDrawn(share) ? share : 0);
        Assert.InRange(redShare / expected, 0.95, 1.05);
    }

    [Theory]
    [InlineData("--show first_rebuilt", "area: share that never recovers")]
    [InlineData("--across outage", "share that never recovers")]
    [InlineData("--across outage --minus v1_5", "Never recovers: ")]
    [InlineData("--across burst_factor", "Only scenarios with a burst.")]
    [InlineData("--across burst_factor --by burst", "12,000 rows.")]
    [InlineData("--across outage_gap --where outages<3", "Only scenarios with a second outage.")]
    [InlineData("--across missed_over_retention", "missed WAL = retention")]
    [InlineData("--across write_rate", "10k/s")]
    [InlineData("--up write_bytes", "missed WAL = retention")]
    [InlineData("--up write_bytes", "大容量 WAL, retention")]
    [InlineData("--across outage", "大容量 WAL")]
    public void The_picture_explains_what_it_shows(string options, string words) =>
        MessageAssert.Names(string.Join(' ', TextsOf(options.Split(' '))), words);

    [Theory]
    [InlineData("복구 시간")]
    [InlineData("وقت الاسترداد V2")]
    public void An_SVG_keeps_a_title_in_any_script(string title) => Assert.Contains(title, TextsOf("--title", title));

    [Fact]
    public void An_empty_cell_in_a_corner_does_not_remove_its_label()
    {
        string[] filters = ["ended=completed", "path=catchup", "outage>0", "missed_wal>280KiB"];
        var counts = sweep.Count(new() { Across = "outage", Up = "write_rate", Where = filters, Protocols = ["roomy"] });
        var label = PlotFigure.Of(counts, null).Multiplot.Subplots.GetPlot(1).GetPlottables<PlotLabel>().Single();
        Assert.Equal(0, counts.Values.TrialsIn(0));
        Assert.Equal(new(0, 0), label.Location);
    }

    [Fact]
    public void A_space_between_Arabic_and_Latin_words_goes_with_the_Latin_one() =>
        Assert.Equal(SlideTheme.Text.WidthPx("سعة") + SlideTheme.Text.WidthPx(" WAL"), SlideTheme.Text.WidthPx("سعة WAL"), 0.01);

    [Fact]
    public void No_line_reaches_never()
    {
        var counts = sweep.Count(new() { Across = "write_over_catchup", Show = "recovery_median", Protocols = ["v2"] });
        var line = PlotFigure.Of(counts, null).Multiplot.Subplots.GetPlot(1).GetPlottables<Scatter>().Single();
        var isNever = counts.AllCellsOf(0).Select(counts.Values.IsNever).ToList();
        Assert.Contains(true, isNever);
        Assert.Equal(isNever, line.Data.GetScatterPoints().Select(point => double.IsNaN(point.Y)));
    }

    [Theory]
    [InlineData("caught_up")]
    [InlineData("recovery_p99")]
    public void Skia_prints_nothing_while_it_writes_an_SVG(string show)
    {
        var run = Cli.Walsweep.Run("plot", sweep.Root, "--across", "retention_bytes", "--show", show, "--out", _folder["a.svg"]);
        Assert.Equal($"wrote {_folder["a.svg"]}\n", run.Errors);
    }

    [Fact]
    public void A_picture_that_Skia_cannot_allocate_gives_a_message()
    {
        using var errors = new StringWriter();
        var streams = new Streams(TextWriter.Null, errors, false, false, 120, NoColour: true);
        Assert.Null(PlotVerb.Draw(sweep.Count(new()), new PlotSize(int.MaxValue, 900), ".png", streams));
        MessageAssert.Names(errors.ToString(), "not enough memory", "--size");
    }

    [Fact]
    public void A_missing_Skia_gives_a_message_and_exit_code_3()
    {
        // Native libraries are in a subfolder, which this copy lacks.
        foreach (var file in Directory.GetFiles(AppContext.BaseDirectory))
        {
            File.Copy(file, _folder[Path.GetFileName(file)]);
        }

        string[] words = ["exec", _folder["walsweep.dll"], "plot", sweep.Root, "--out", _folder["a.png"]];
        using var run = Process.Start(new ProcessStartInfo("dotnet", words) { RedirectStandardError = true })!;
        MessageAssert.Names(run.StandardError.ReadToEnd(), "Skia did not load");
        run.WaitForExit();
        Assert.Equal(ExitCode.Incomplete, run.ExitCode);
    }

    [Fact]
    public void A_square_lies_in_the_lower_right_corner_unless_it_would_be_a_speck()
    {
        var counts = sweep.Count(new() { Across = "write_over_catchup", Up = "restarted", Bins = "8", Protocols = ["v2"] });
        var figure = PlotFigure.Of(counts, null);
        using var picture = SKBitmap.Decode(figure.ToFile(".png"));
        var corners = Enumerable.Range(1, 8).Select(edge => figure.Multiplot.Subplots.GetPlot(1).GetPixel(new(edge / 8.0, 0)));
        var expected = Enumerable.Range(0, 8).Select(cell => StrandedSquare.IsDrawn(counts.ShareOf(PlotMeasure.NotRecovered, [cell])));
        Assert.Contains(true, expected);
        Assert.Equal(expected, corners.Select(at => picture.GetPixel((int)at.X - 4, (int)at.Y - 4) == _red));
    }

    [Fact]
    public void Rows_of_tiny_cells_overlap_so_that_a_viewer_shows_no_seams()
    {
        TextsOf("--across", "outage", "--up", "write_rate", "--protocols", "v2", "--bins", "2x256", "--size", "400x300");
        var cells = XDocument.Load(_folder["a.svg"]).Descendants().Where(one => one.Name.LocalName == "rect")
            .GroupBy(rect => rect.Parent).MaxBy(group => group.Count())!;
        var rows = cells.Select(rect => (Top: (float)rect.Attribute("y")!, Height: (float)rect.Attribute("height")!)).ToList();
        Assert.InRange(rows.Count, 256, 512);
        Assert.All(rows.Zip(rows.Skip(1)), pair => Assert.True(pair.Second.Top + pair.Second.Height > pair.First.Top));
    }

    private List<string> TextsOf(params string[] options)
    {
        TestCli.Expect(ExitCode.Done, ["plot", faults.Root, "--out", _folder["a.svg"], .. options]);
        return [.. XDocument.Load(_folder["a.svg"]).Descendants().Where(one => one.Name.LocalName == "text").Select(text => text.Value)];
    }
}
