using System.Xml.Linq;
using SkiaSharp;
using UglyToad.PdfPig;
using WalSweep.Analysis.Plotting;
using WalSweep.Tests.Analysis.Plotting;
using WalSweep.Tests.Sweep.Results;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

public sealed class PlotVerbTests(PlottedSweep sweep) : IClassFixture<PlottedSweep>, IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("--across wrte_rate", "Did you mean write_rate?")]
    [InlineData("--by retention", "Did you mean retention_bytes?")]
    [InlineData("--up volume_bytes", "volume_bytes is fixed at 10GiB", "run a new sweep", "varies outage, write_rate")]
    [InlineData("--across plan_delay", "Use control_cycle")]
    [InlineData("--across outage --up outage_s", "already an axis")]
    [InlineData("--by protocol", "--protocols")]
    [InlineData("--show recovery_p95", "Did you mean recovery_p99?")]
    [InlineData("--where outage", "quotes")]
    [InlineData("--where outage<60", "a duration")]
    [InlineData("--where max_rounds=1,000", "a whole number")]
    [InlineData("--where 1s<outage<1min", "Repeat --where")]
    [InlineData("--where path=rebuilt", "Did you mean rebuild?")]
    [InlineData("--where retention_bytes=1GB", "no row has retention_bytes = 1GB", "64 MiB or 1 GiB or 4 GiB")]
    [InlineData("--where retention_bytes!=1GB", "is never 1GB", "1 GiB")]
    [InlineData("--where outage>2h", "no row has outage > 2h", "outage runs from")]
    [InlineData("--protocols v2_3", "v1, v1_5, v2 and roomy")]
    [InlineData("--minus v2_3", "--minus", "v1, v1_5, v2 and roomy")]
    [InlineData("--protocols v2 --minus v2", "two different versions")]
    [InlineData("--minus v2 --show outcome", "Show caught_up")]
    [InlineData("--bins 257", "--bins", "2 to 256")]
    [InlineData("--bins 64x1", "2 to 256")]
    [InlineData("--bins 64x", "96x64")]
    [InlineData("--bins 8x8x8", "one or two numbers")]
    [InlineData("--bins 8x8 --across outage", "add --up")]
    [InlineData("--bins 256 --show recovery_p99", "786,432 cells", "32,768", "fewer bins")]
    [InlineData("--bins 256 --minus v2", "524,288")]
    [InlineData("--size 100000x900", "8000x8000")]
    [InlineData("--out map.jpg", ".png, .svg or .pdf")]
    public void A_mistake_is_refused_with_its_remedy(string options, params string[] facts)
    {
        MessageAssert.Names(TestCli.Expect(ExitCode.Usage, ["plot", sweep.Root, .. options.Split(' ')]).Errors, facts);
        Assert.False(File.Exists(Path.Combine(sweep.Root, "plot.png")));
    }

    [Fact]
    public void Each_format_has_the_size_and_the_words_asked_for()
    {
        const string Title = "<b>Tom & Jörg</b>";
        Array.ForEach(["a.PNG", "a.svg", "a.pdf"], file => Plot(file, "--across", "outage", "--size", "800x500", "--title", Title));

        Assert.Equal(new SKSizeI(800, 500), SKBitmap.DecodeBounds(_folder["a.PNG"]).Size);
        using var pdf = PdfDocument.Open(_folder["a.pdf"]);
        foreach (var text in new[] { pdf.GetPage(1).Text, XDocument.Load(_folder["a.svg"]).Root!.Value })
        {
            MessageAssert.Names(text, Title, "V1.5", "caught up", "Sweep plotted: 36,000 rows.");
        }
    }

    [Fact]
    [Heavy]
    public void The_thread_count_changes_no_byte()
    {
        RunTwoParts("--no-report");
        foreach (var threads in new[] { "1", "3" })
        {
            TestCli.Expect(ExitCode.Done, "plot", _folder["out"], "--show", "blocked_mean", "--threads", threads,
                "--out", _folder[$"{threads}.svg"], "--csv", _folder[$"{threads}.csv"]);
        }

        Assert.Equal(File.ReadAllText(_folder["1.csv"]), File.ReadAllText(_folder["3.csv"]));
        Assert.Equal(File.ReadAllText(_folder["1.svg"]), File.ReadAllText(_folder["3.svg"]));
    }

    /// <summary>An address changes only in a restart, so the top left cell is empty.</summary>
    [Theory]
    [InlineData("caught_up", "path=catchup", "ended=completed", OutcomeColours.CaughtUp)]
    [InlineData("caught_up", "outage>1s", "ended!=completed", OutcomeColours.Harm)]
    [InlineData("recovery_p99", "outage>1s", "ended!=completed", OutcomeColours.Harm)]
    public void Cells_have_the_colour_of_their_value_and_empty_ones_are_white(string show, string filter, string ending, string colour)
    {
        var figure = SweepPlot.Draw(sweep.Root, new()
        {
            Across = "restarted",
            Up = "address_changed",
            Show = show,
            Where = [filter, ending, "primary_lost=false"],
            Protocols = ["v2"],
        });
        using var picture = SKBitmap.Decode(new PlotFigure(figure, new(1600, 900), "").ToFile(".png"));
        SKColor At(double x, double y)
        {
            var pixel = figure.Subplots.GetPlot(1).GetPixel(new(x, y));
            return picture.GetPixel((int)pixel.X, (int)pixel.Y);
        }

        Assert.Equal(SKColors.White, At(0.45, 0.55));
        Assert.All([At(0.45, 0.45), At(0.55, 0.45), At(0.55, 0.55)], found => Assert.Equal(SKColor.Parse(colour), found));
    }

    [Fact]
    public void Categories_have_a_dot_for_each_counted_share_and_no_line()
    {
        var request = new PlotRequest { Across = "restarted", Protocols = ["v1_5"] };
        var line = SweepPlot.Draw(sweep.Root, request).Subplots.GetPlot(1).GetPlottables<ScottPlot.Plottables.Scatter>().Single();
        var values = sweep.Count(request).Values;
        var dots = line.Data.GetScatterPoints().Where(point => !double.IsNaN(point.Y));
        Assert.Equal([new(0.25, values.ValueOf(0)), new(0.75, values.ValueOf(1))], dots);
        Assert.Equal(0, line.LineWidth);
    }

    [Theory]
    [InlineData("--show", "recovery_distribution", "recovery.svg")]
    [InlineData("--up", "cdf", "recovery.svg")]
    [InlineData("--across", "boundary", "limits.svg")]
    public void An_error_names_the_chart_that_the_report_has(string option, string name, string file)
    {
        StoredFolder.CopyFiles(sweep.Root, _folder["out"]);
        var chart = Path.Combine(Directory.CreateDirectory(_folder["out/report"]).FullName, file);
        File.WriteAllText(chart, "");
        MessageAssert.Names(TestCli.Expect(ExitCode.Usage, "plot", _folder["out"], option, name).Errors, "The report shows", chart);
    }

    [Fact]
    public void A_damaged_part_is_named_with_its_remedy()
    {
        StoredFolder.CopyFiles(sweep.Root, _folder["out"]);
        var part = new ResultsLayout(_folder["out"]).RowsPath(0);
        var bytes = File.ReadAllBytes(part);
        bytes[100] ^= 1;
        File.WriteAllBytes(part, bytes);
        MessageAssert.Names(TestCli.Expect(ExitCode.Unequal, "plot", _folder["out"]).Errors, "part-00000", "Remove it");
    }

    [Fact]
    public void The_default_file_replaces_an_earlier_plot_but_keeps_a_users_picture()
    {
        StoredFolder.CopyFiles(sweep.Root, _folder["out"]);
        File.WriteAllText(_folder["out/plot.png"], "mine");
        MessageAssert.Names(TestCli.Expect(ExitCode.Done, "plot", _folder["out"]).Errors, "plot.png.kept-1");
        TestCli.Expect(ExitCode.Done, "plot", _folder["out"], "--title", "Another");
        Assert.Equal(["mine"], Directory.GetFiles(_folder["out"], "*.kept-*").Select(File.ReadAllText));
    }

    [Fact]
    public void One_shard_is_plotted_as_unfinished_and_a_folder_without_rows_is_refused()
    {
        RunTwoParts("--shard", "1/2");
        MessageAssert.Names(TestCli.Expect(ExitCode.Incomplete, "plot", _folder["out"]).Output, "(unfinished): 4,464 rows");
        Assert.True(File.Exists(_folder["out/plot.png"]));

        Directory.Delete(_folder["out/rows"], recursive: true);
        MessageAssert.Names(TestCli.Expect(ExitCode.Usage, "plot", _folder["out"]).Errors, "no rows", "Resume it with");
    }

    [Fact]
    [Heavy]
    public void The_folders_of_every_release_are_plotted()
    {
        var locks = Directory.GetFiles(StoredFolder.PathOf(""), "config.lock.json", SearchOption.AllDirectories);
        Assert.NotEmpty(locks);
        Assert.All(locks.Select(file => Path.GetDirectoryName(file)!), root =>
        {
            var audit = StoredSweep.Find(new ResultsLayout(root)).Audit;
            var exitCode = audit.IsComplete ? ExitCode.Done : ExitCode.Incomplete;

            // The folder "stall" has no default axis, because nothing in it varies.
            TestCli.Expect(Path.GetFileName(root) == "stall" ? ExitCode.Usage : exitCode, "plot", root, "--out", _folder["a.png"]);
            var (output, _) = TestCli.Expect(exitCode, "plot", root, "--across", "path", "--out", _folder["a.png"]);
            MessageAssert.Names(output, $"{NumberText.Count(audit.FinishedRows)} rows.");
        });
    }

    [Fact]
    [Nightly]
    public void A_figure_of_the_report_warns_if_it_cannot_use_an_axis()
    {
        string ErrorsOf(string figure) =>
            TestCli.Expect(ExitCode.Done, "report", sweep.Root, "--figure", figure, "--up", "volume_bytes").Errors;

        MessageAssert.Names(ErrorsOf("regions"), "warning", "ignores", " plot ");
        Assert.Empty(ErrorsOf("cluster-map"));
    }

    private void RunTwoParts(params string[] options) =>
        TestCli.Expect(ExitCode.Done, ["run", "regions", "--protocols", "v2", "--count", "70000", "--out", _folder["out"], .. options]);

    private void Plot(string file, params string[] options) =>
        TestCli.Expect(ExitCode.Done, ["plot", sweep.Root, "--out", _folder[file], .. options]);
}
