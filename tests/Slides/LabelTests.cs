using System.Text.RegularExpressions;
using System.Xml.Linq;
using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Analysis.Studies;

namespace WalSweep.Tests.Slides;

/// <summary>The text of slides and figures: it can be read, and the picture has the versions that its title names.</summary>
public sealed class LabelTests
{
    /// <summary>With WALSWEEP_MAPS set to a folder, the slides are saved there as a PDF.</summary>
    [Theory]
    [NightlyData("fleet", 12_000)]
    [InlineData("bursty", 3000)]
    [NightlyData("retention", 3000)]
    [NightlyData("failover", 1000)]
    [NightlyData("ablations", 1000)]
    [Heavy]
    [Sampled]
    public void Every_slide_and_figure_has_legible_labels_and_the_versions_of_its_title(string name, int count)
    {
        var config = ConfigReader.LoadChanged(ShippedConfigs.PathOf(name), [new("--count", "count", $"{count}")]);
        var report = TestReport.Of(config, count, new SimulatedFindings(config, count).Findings.Counts);
        var slides = ReviewTests.SlidesOf(report);
        if (Environment.GetEnvironmentVariable("WALSWEEP_MAPS") is { } folder)
        {
            File.WriteAllBytes(Path.Combine(folder, $"{name}.pdf"), Slide.ToPdf(name, slides));
        }

        var figures = report.Page().Sections.SelectMany(section => section.AllFigures).SelectMany(figure => figure.Shapes).ToList();
        Assert.InRange(slides.Count, 2, 100);
        Assert.InRange(figures.Count, 6, 1000);
        string[] faults =
        [
            .. slides.SelectMany(slide => FaultsOf(slide, config).Select(fault => $"{slide.Title}: {fault}")),
            .. figures.SelectMany(figure => FaultsOf(figure, config).Select(fault => $"{figure.Name}: {fault}")),
        ];
        Assert.True(faults.Length == 0, string.Join('\n', faults));
    }

    [Fact]
    public void The_check_finds_each_kind_of_fault()
    {
        var slide = new Slide("V1.5 beats V2", "V2 is named only here", (canvas, _) =>
        {
            SlideTheme.Text.Draw(canvas, "V1.5", 500, 500);
            SlideTheme.Text.Draw(canvas, "V2.3", 540, 520);
            SlideTheme.Text.Draw(canvas, "edge", 1848, 500);
            SlideTheme.Text.Draw(canvas, "beyond", -300, 500);
            SlideTheme.Text.Draw(canvas, "long…", 900, 500);
        });
        Assert.Equal(
            [
                "'V2.3' overlaps 'V1.5'", "'edge' leaves the picture", "'long…' is cut short", "'beyond' is not on the page",
                "V2 is only in the title",
            ],
            FaultsOf(slide, ConfigReader.Load(ShippedConfigs.PathOf("bursty"))));
    }

    [Fact]
    public void Text_with_a_halo_is_in_the_PDF_once_and_has_its_size()
    {
        var slide = new Slide("Title", "", (canvas, _) => (SlideTheme.Text with { HaloPx = 8 }).Draw(canvas, "caught up", 500, 500));
        var labels = DrawnLabel.Of(slide);
        Assert.Equal(["Title", "caught up"], labels.Select(label => label.Text));
        Assert.Equal(SlideTheme.TextSizePx, labels[1].SizePx, tolerance: 1);
        Assert.Equal(500 + SlideTheme.Text.WidthPx("caught up"), labels[1].To.X, tolerance: 2);
    }

    /// <summary>Billions of scenarios give tiny shares, whose long labels push the axis's title to the left.</summary>
    [Fact]
    public void The_title_of_an_axis_with_long_labels_stays_on_the_slide()
    {
        const string Label = "0.0000001 %";
        var axis = new Axis("share", "still recovering", AxisUnit.None, AxisScale.Linear, 0, 1, 1);
        var chart = new CurvePicture(new(new(axis), new(axis) { OwnTicks = [(0.5, Label)] }), []);
        var labels = DrawnLabel.Of(Slide.Of("Title", "", chart));
        Assert.Empty(DrawnLabel.Faults(labels, Slide.WidthPx, Slide.HeightPx));
        Assert.InRange(labels.SelectMany(label => label.Corners).Min(corner => corner.X), Slide.MarginPx / 2, Slide.MarginPx);
    }

    [Theory]
    [InlineData(0.02, 0.05)]
    [InlineData(0.05, 0.02)]
    [InlineData(0.5, 0.5)]
    public void The_labels_of_two_dots_on_a_flat_curve_stay_apart(double first, double second)
    {
        var axis = new ChartAxis(new("share", "share", AxisUnit.None, AxisScale.Linear, 0, 1, 1));
        var curve = new CurvePicture(new(axis, axis) { IsLarge = true }, [new("", 0, [new(0.05, first), new(0.1, second)])])
        {
            Dots = [new(0.05, first, "64 MiB"), new(0.1, second, "16 GiB")],
        };
        var labels = DrawnLabel.Of(ReportSlides.Of(new("curve", "Title", curve, "")));
        Assert.Equal(2, labels.Count(label => label.Text.EndsWith("iB", StringComparison.Ordinal)));
        Assert.Empty(DrawnLabel.Faults(labels, Slide.WidthPx, Slide.HeightPx));
    }

    [Theory]
    [InlineData("map-12MiB.svg")]
    [InlineData("map-64MiB.svg")]
    public void No_mark_covers_a_label_on_the_maps_of_real_servers(string name)
    {
        var svg = XElement.Load(Golden.PathOf($"results/real/{name}"));
        var labels = DrawnLabel.Of(svg);
        var marks = svg.Elements().Where(one => one.Name.LocalName == "path" && (string?)one.Attribute("stroke") == "#000")
            .Select(one => DrawnLabel.NumbersIn((string)one.Attribute("d")!)).Select(at => BoxPx.Around(new(at[0], at[1]), 12))
            .Select(box => (PointPx[])[new(box.X, box.Y), new(box.Right, box.Y), new(box.Right, box.Bottom), new(box.X, box.Bottom)])
            .ToList();
        Assert.InRange(marks.Count, 16, 100);
        Assert.DoesNotContain(labels, label => marks.Exists(mark => DrawnLabel.Overlap(label.Corners, mark)));
        Assert.Empty(DrawnLabel.Faults(labels, (double)svg.Attribute("width")!, (double)svg.Attribute("height")!));
    }

    private static IEnumerable<string> FaultsOf(Slide slide, SweepConfig config)
    {
        // The title comes first and has the largest type. The footer follows it.
        var labels = DrawnLabel.Of(slide);
        var title = labels.TakeWhile(label => label.SizePx == labels[0].SizePx && label.From.X == labels[0].From.X).ToList();
        var picture = labels.Skip(title.Count + (slide.Origin.Length > 0 ? 1 : 0));

        // A PDF leaves out text that lies wholly beyond the page. At half the size, it is there.
        var shrunk = DrawnLabel.Of(slide with
        {
            Body = (canvas, box) =>
            {
                canvas.Scale(0.5f, 0.5f, Slide.WidthPx / 2, Slide.HeightPx / 2);
                slide.Body(canvas, box);
            },
        });
        var onPage = string.Concat(labels.Select(label => label.Text));
        return
        [
            .. DrawnLabel.Faults(labels, Slide.WidthPx, Slide.HeightPx),
            .. shrunk.Where(label => !onPage.Contains(label.Text, StringComparison.Ordinal))
                .Select(label => $"'{label.Text}' is not on the page"),

            // A sentence that mentions a version does not show it.
            .. VersionFaults(slide.Title, picture.Where(label => label.Text.Split(' ').Length <= 10), config),
        ];
    }

    private static IEnumerable<string> FaultsOf(Figure figure, SweepConfig config)
    {
        var labels = DrawnLabel.Of(XElement.Parse(Drawn.Alone(figure)));
        var picture = labels.Where(label => label.Style is not ("title" or "subtitle"));
        return Drawn.Faults(figure).Concat(VersionFaults(figure.Title, picture, config));
    }

    private static IEnumerable<string> VersionFaults(string title, IEnumerable<DrawnLabel> picture, SweepConfig config)
    {
        var names = config.Protocols.Union(ProtocolVersion.All).Select(version => version.Label).OrderByDescending(label => label.Length);
        var name = new Regex($@"(?<![\w.])({string.Join('|', names.Select(Regex.Escape))})(?!\w|\.\d)");
        IEnumerable<string> VersionsIn(string text) => name.Matches(text.Replace('\u00a0', ' ')).Select(match => match.Value);
        var texts = picture.Select(label => label.Text).ToList();

        // In a table, a name may take two lines.
        var shown = texts.Concat(texts.Zip(texts.Skip(1), (line, next) => $"{line} {next}"));

        // A picture of a single version needs no label for it.
        var compared = VersionsIn(title).Distinct().Count() > 1 ? VersionsIn(title) : [];
        return compared.Except(shown.SelectMany(VersionsIn)).Select(version => $"{version} is only in the title");
    }
}
