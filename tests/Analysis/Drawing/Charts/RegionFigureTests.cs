using System.Numerics;
using System.Xml;
using System.Xml.Linq;
using WalSweep.Tests.Analysis.Counting;

namespace WalSweep.Tests.Analysis.Charts;

public sealed class RegionFigureTests
{
    private const string _svg = "{http://www.w3.org/2000/svg}";

    [Theory]
    [InlineData(FigureShape.Wide, "regions.svg")]
    [InlineData(FigureShape.Narrow, "regions-narrow.svg")]
    internal void A_small_figure_matches_its_golden_file(FigureShape shape, string fileName) =>
        Golden.Check($"tests/Analysis/Drawing/Charts/golden/{fileName}", Draw(Content(SyntheticSweep.Accumulate(400, 8, 6)), shape));

    [Theory]
    [InlineData("tr-TR")]
    [InlineData("de-DE")]
    [InlineData("ar-SA")]
    public void Bytes_do_not_depend_on_the_culture(string culture)
    {
        RegionFigureContent content = Content(SyntheticSweep.Accumulate(400, 8, 6));
        Assert.Equal(Draw(content), SweepSummaryTests.In(culture, () => Draw(content)));
    }

    [Fact]
    public void A_figure_stays_under_450_kB_even_with_a_fine_grid()
    {
        string svg = Draw(Content(SyntheticSweep.Accumulate(20_000)));
        Assert.InRange(Encoding.UTF8.GetByteCount(svg), 1, 400_000);
        string fine = Draw(Content(SyntheticSweep.Accumulate(20_000, 60, 40)));
        Assert.InRange(Encoding.UTF8.GetByteCount(fine), 1, 450_000);
    }

    [Fact]
    public void Every_cell_with_scenarios_is_drawn_in_its_place_with_its_colour_and_counts()
    {
        SweepAccumulator accumulator = SyntheticSweep.Accumulate(400, 8, 6);
        XElement[] panels = [.. Panels(Draw(Content(accumulator)))];
        Assert.Equal(3, panels.Length);
        for (int p = 0; p < 3; p++)
        {
            XElement[] cells = [.. MapOf(panels[p]).Elements(_svg + "rect")];
            double[] lefts = [.. cells.Skip(1).Select(cell => (double)cell.Attribute("x")!).Distinct().Order()];
            double[] tops = [.. cells.Skip(1).Select(cell => (double)cell.Attribute("y")!).Distinct().OrderDescending()];
            Assert.Equal((8, 6), (lefts.Length, tops.Length));
            Assert.Equal("nodata", (string?)cells[0].Attribute("class"));
            var drawn = cells.Skip(1).ToDictionary(
                cell => (Array.IndexOf(lefts, (double)cell.Attribute("x")!), Array.IndexOf(tops, (double)cell.Attribute("y")!)));
            for (int xIndex = 0; xIndex < 8; xIndex++)
            {
                for (int yIndex = 0; yIndex < 6; yIndex++)
                {
                    OutcomeCounts counts = accumulator.Maps[0].Kinds.CellAt(p, xIndex, yIndex);
                    Assert.Equal(counts.Total > 0, drawn.TryGetValue((xIndex, yIndex), out XElement? cell));
                    if (cell is not null)
                    {
                        Assert.Equal(StyleOf(counts), (string?)cell.Attribute("class"));
                        Assert.Contains($": scenarios: {counts.Total}; ", cell.Value, StringComparison.Ordinal);
                    }
                }
            }
        }
    }

    /// <summary>
    /// If chance decides which of two outcomes is more frequent, the cell gets both colours. Otherwise neighbours would differ by
    /// chance alone.
    /// </summary>
    [Fact]
    public void A_cell_with_two_mixed_outcomes_has_both_colours()
    {
        SweepAccumulator accumulator = SyntheticSweep.Accumulate(4000, 8, 6);
        string svg = Draw(Content(accumulator));
        XElement[] panels = [.. Panels(svg)];
        int mixed = 0;
        for (int p = 0; p < 3; p++)
        {
            BoxPx map = BoxOf(MapOf(panels[p]).Elements(_svg + "rect").First());
            var halves = new List<(string Style, string Path)>();
            for (int cell = 0; cell < 8 * 6; cell++)
            {
                OutcomeCounts counts = accumulator.Maps[0].Kinds.CellAt(p, cell % 8, cell / 8);
                if (counts.Total > 0 && StylesOf(counts) is [_, var other])
                {
                    var box = new BoxPx(map.X + (map.Width * (cell % 8) / 8), map.Bottom - (map.Height * ((cell / 8) + 1) / 6),
                        map.Width / 8, map.Height / 6);
                    halves.Add((other,
                        FormattableString.Invariant(
                            $"M{box.X:0.##} {box.Bottom:0.##}L{box.Right:0.##} {box.Y:0.##}L{box.Right:0.##} {box.Bottom:0.##}Z")));
                }
            }

            Assert.Equal(
                halves,
                panels[p].Elements(_svg + "path")
                    .Where(path => ((string)path.Attribute("class")!).StartsWith('f') && path.Attribute("d")!.Value.EndsWith('Z'))
                    .Select(path => ((string)path.Attribute("class")!, (string)path.Attribute("d")!)));
            mixed += halves.Count;
        }

        Assert.InRange(mixed, 10, 3 * 8 * 6 / 2);
        Assert.Contains(Parse(svg).Elements(_svg + "g").Single(group => (string?)group.Attribute("class") == "legend")
            .Descendants(_svg + "text"), text => text.Value == "mixed");
    }

    [Fact]
    public void Merging_neighbours_in_a_fine_grid_keeps_the_colour_of_every_cell()
    {
        SweepAccumulator accumulator = SyntheticSweep.Accumulate(20_000, 60, 40);
        XElement[] panels = [.. Panels(Draw(Content(accumulator)))];
        for (int p = 0; p < 3; p++)
        {
            XElement[] rects = [.. MapOf(panels[p]).Elements(_svg + "rect")];
            Assert.All(rects, rect => Assert.Empty(rect.Elements()));
            BoxPx[] boxes = [.. rects.Select(BoxOf)];
            BoxPx map = boxes[0];
            for (int xIndex = 0; xIndex < 60; xIndex++)
            {
                for (int yIndex = 0; yIndex < 40; yIndex++)
                {
                    double x = map.X + (map.Width * (xIndex + 0.5) / 60);
                    double y = map.Bottom - (map.Height * (yIndex + 0.5) / 40);
                    OutcomeCounts counts = accumulator.Maps[0].Kinds.CellAt(p, xIndex, yIndex);
                    XElement top = rects[Array.FindLastIndex(boxes, box => box.Overlaps(new BoxPx(x - 0.01, y - 0.01, 0.02, 0.02)))];
                    Assert.Equal(counts.Total == 0 ? "nodata" : StyleOf(counts), (string?)top.Attribute("class"));
                }
            }
        }
    }

    [Fact]
    public void Headline_numbers_match_the_summary()
    {
        SweepAccumulator accumulator = SyntheticSweep.Accumulate(1000, 8, 6);
        SweepSummary summary = accumulator.Summarize(SyntheticSweep.Protocols, hasFailover: false);
        XElement[] panels = [.. Panels(Draw(Content(accumulator)))];
        for (int p = 0; p < 3; p++)
        {
            var kinds = summary.Protocols[p].Outcomes;
            Assert.Equal($"{SyntheticSweep.Protocols[p].Label}: {NumberText.Percent(kinds.CaughtUp / 1000.0)} caught up",
                panels[p].Elements(_svg + "text").First().Value);

            // The bar above the map has the other shares.
            XElement[] bar = [.. panels[p].Elements(_svg + "g").First().Elements(_svg + "rect")];
            Assert.Equal(OutcomeKinds.All.Where(kind => kinds[kind] > 0)
                .Select(kind => $"{kinds[kind]} of 1,000 {OutcomeKinds.Label(kind)}"),
                bar.Select(part => part.Value.Replace("1,000 of", "1000 of", StringComparison.Ordinal)));
            double whole = bar.Sum(part => (double)part.Attribute("width")!);
            Assert.All(bar.Zip(OutcomeKinds.All.Where(kind => kinds[kind] > 0)), part =>
                Assert.Equal(kinds[part.Second] / 1000.0, (double)part.First.Attribute("width")! / whole, 3));
        }
    }

    [Fact]
    public void A_region_is_labelled_with_its_own_outcome()
    {
        SweepAccumulator accumulator = SyntheticSweep.Accumulate(20_000);
        XElement[] panels = [.. Panels(Draw(Content(accumulator)))];
        for (int p = 0; p < 3; p++)
        {
            XElement[] cells = [.. MapOf(panels[p]).Elements(_svg + "rect").Skip(1)];
            XElement[] names = [.. panels[p].Elements(_svg + "text").Where(text => (string?)text.Attribute("class") == "region")];
            Assert.Contains(names, name => name.Value == "caught up");
            foreach (XElement name in names)
            {
                string[] styles =
                [
                    .. Enum.GetValues<OutcomeKind>().Where(kind => OutcomeKinds.Label(kind).Contains(name.Value, StringComparison.Ordinal))
                        .Select(kind => $"f{(int)kind}"),
                ];
                double halfWidth = DisplayText.WidthPx(name.Value, 11.5) / 2;
                var box = new BoxPx((double)name.Attribute("x")! - halfWidth, (double)name.Attribute("y")! - 9, 2 * halfWidth, 11);
                XElement[] under = [.. cells.Where(cell => BoxOf(cell).Overlaps(box))];
                Assert.NotEmpty(under);
                Assert.All(
                    under,
                    cell => Assert.True(name.Value == "mixed"
                        ? IsMixed(panels[p], BoxOf(cell))
                        : styles.Contains(((string)cell.Attribute("class")!)[..2]) && !IsMixed(panels[p], BoxOf(cell))));
            }
        }
    }

    [Theory]
    [InlineData("v2_no_promotion_hold", 1)]
    [InlineData("v2_no_reservation", 2)]
    public void A_long_version_name_gets_a_line_of_its_own(string name, int lines)
    {
        SweepAccumulator accumulator = SyntheticSweep.Accumulate(10, 2, 2);
        var version = ProtocolVersion.Find(name)!;
        RegionFigureContent content =
            Content(accumulator) with { Summary = accumulator.Summarize([version, version, version], hasFailover: false) };
        Assert.All(Panels(Draw(content)), panel =>
        {
            var heading = panel.Elements(_svg + "text").Where(text => (string?)text.Attribute("class") == "headline").ToList();
            Assert.Matches($"^{version.Label}: .* caught up$", string.Join(' ', heading.Select(line => line.Value)));
            Assert.Equal(lines, heading.Count);
        });
    }

    [Fact]
    public void An_empty_map_of_one_version_shows_no_cells_and_no_share()
    {
        var empty = SyntheticSweep.Accumulator(SyntheticSweep.Outage(), SyntheticSweep.WriteRate(), 1);
        var content =
            new RegionFigureContent("empty", "", "", empty.Maps[0].Kinds, empty.Summarize([ProtocolVersion.V2], hasFailover: false), []);
        XElement panel = Assert.Single(Panels(Draw(content)));
        Assert.Single(MapOf(panel).Elements(_svg + "rect"));
        Assert.Contains(panel.Elements(_svg + "text"), text => text.Value == "V2: – caught up");
    }

    [Fact]
    public void A_figure_has_a_default_title_and_names_its_data_source()
    {
        RegionFigureContent content = Content(SyntheticSweep.Accumulate(10, 2, 2));
        XElement svg = Parse(Draw(content with { Title = "" }));
        const string Title = "Catch up or rebuild, by outage and write rate";
        Assert.Equal([Title, "synthetic, seed 1"], svg.Elements(_svg + "text").Take(2).Select(text => text.Value));
        Assert.Equal(Title, svg.Element(_svg + "title")!.Value);
        Assert.Equal("Where catch-up ends and rebuild begins", new RegionFigure(content, FigureShape.Wide).Title);
    }

    /// <summary>The legend has what a reader needs first: colours, limits and marks. The rest is in the guide.</summary>
    [Fact]
    public void The_legend_of_a_full_map_has_three_lines()
    {
        SweepAccumulator accumulator = SyntheticSweep.Accumulate(20_000);
        RegionFigureContent content = Content(accumulator) with
        {
            Bands = [.. Enumerable.Range(0, 3).Select(protocol => MapBoundary.BandOf(accumulator.Maps[0].Kinds, protocol))],
        };
        XElement legend = Parse(Draw(content)).Elements(_svg + "g").Single(group => (string?)group.Attribute("class") == "legend");
        string[][] lines =
        [
            .. legend.Descendants(_svg + "text").GroupBy(text => (double)text.Attribute("y")!)
                .Select(line => line.Select(text => text.Value).ToArray()),
        ];
        Assert.Equal(3, lines.Length);
        Assert.Equal([.. OutcomeKinds.All.Select(OutcomeKinds.Label), "stronger colour: larger share", "mixed"], lines[0]);
        Assert.Equal(["w·T = R"], lines[1]);
        Assert.Equal("most caught up to here, with its 95 % interval", lines[2][0].Replace('\u00a0', ' '));
        Assert.Equal(StrandedSquare.Label, lines[2][^1]);
    }

    /// <summary>Uses three kinds of catch-up limit, and both a rising and a falling curve.</summary>
    [Theory, Heavy]
    [InlineData(FigureShape.Wide)]
    [InlineData(FigureShape.Narrow)]
    internal void Curve_labels_do_not_overlap_bars_or_curves(FigureShape shape)
    {
        SweepAccumulator accumulator = SyntheticSweep.Accumulate(20_000);
        CellKinds kinds = accumulator.Maps[0].Kinds;
        ReferenceCurve rising = new(
            "T ∝ w", "a line that rises", [.. Enumerable.Range(0, 97).Select(i => (kinds.X.ValueAt(i / 96.0), kinds.Y.ValueAt(i / 96.0)))]);
        RegionFigureContent content =
            Content(accumulator) with { Bands = [.. Enumerable.Range(0, 3).Select(protocol => MapBoundary.BandOf(kinds, protocol))] };
        content = content with { Curves = [.. content.Curves, rising] };
        XElement[] panels = [.. Panels(Draw(content, shape))];
        Assert.Contains(panels, panel => Bars(panel).Any());
        foreach (XElement panel in panels)
        {
            XElement[] labels = [.. panel.Elements(_svg + "text").Where(text => (string?)text.Attribute("class") == "curvelabel limit")];
            Assert.Equal(2, labels.Length);
            BoxPx[] lines =
            [
                .. Bars(panel)
                    .Concat(panel.Elements(_svg + "path").Where(path =>
                        ((string)path.Attribute("class")!).StartsWith("curve", StringComparison.Ordinal))).SelectMany(Segments),
            ];
            Assert.All(labels, label => Assert.DoesNotContain(lines, line => line.Overlaps(TextBox(label))));
        }

        static IEnumerable<XElement> Bars(XElement panel) =>
            panel.Elements(_svg + "g").Where(group => (string?)group.Attribute("class") == "boundary").Elements();

        static BoxPx TextBox(XElement text)
        {
            double width = DisplayText.WidthPx(text.Value, 11.5);
            double x = (double)text.Attribute("x")! - ((string?)text.Attribute("text-anchor") == "end" ? width : 0);
            return new BoxPx(x, (double)text.Attribute("y")! - 9, width, 11);
        }

        // Approximates a slanted line with many small boxes.
        static IEnumerable<BoxPx> Segments(XElement path)
        {
            double[][] points =
            [
                .. ((string)path.Attribute("d")!)[1..].Split('L')
                    .Select(point => point.Split(' ').Select(number => double.Parse(number, CultureInfo.InvariantCulture)).ToArray()),
            ];
            return from ends in points.Zip(points.Skip(1))
                   from step in Enumerable.Range(0, 101)
                   select new BoxPx(
                       ends.First[0] + ((ends.Second[0] - ends.First[0]) * step / 100) - 0.5,
                       ends.First[1] + ((ends.Second[1] - ends.First[1]) * step / 100) - 0.5, 1, 1);
        }
    }

    [Theory]
    [InlineData(FigureShape.Wide)]
    [InlineData(FigureShape.Narrow)]
    internal void Row_labels_do_not_overlap_the_axis_title(FigureShape shape)
    {
        var retention = new Axis("retention_bytes", "retention bytes", AxisUnit.Bytes, AxisScale.Logarithmic, 1 << 22, 1L << 32, 18);
        var accumulator = SyntheticSweep.Accumulator(SyntheticSweep.Outage(), retention, 1);
        XElement rows =
            Parse(Draw(new RegionFigureContent(
                "rows", "", "", accumulator.Maps[0].Kinds, accumulator.Summarize([ProtocolVersion.V2], hasFailover: false), []), shape))
                .Elements(_svg + "g").Single(group => (string?)group.Attribute("class") == "rows");
        XElement[] labels = [.. rows.Elements(_svg + "text").Where(text => (string?)text.Attribute("class") == "tick")];
        Assert.Contains(labels, label => label.Value == "256\u00a0MiB");
        string turned =
            (string)rows.Elements(_svg + "text").Single(text => (string?)text.Attribute("class") == "axis").Attribute("transform")!;
        double baseline =
            double.Parse(turned["translate(".Length..turned.IndexOf(' ', StringComparison.Ordinal)], CultureInfo.InvariantCulture);
        const double DescentPx = 4;
        Assert.All(
            labels,
            label => Assert.True(
                (double)label.Attribute("x")! - DisplayText.WidthPx(label.Value, Theme.NoteSizePx) > baseline + DescentPx, label.Value));
    }

    [Fact]
    public void A_summary_with_the_wrong_number_of_protocols_is_rejected()
    {
        RegionFigureContent content = Content(SyntheticSweep.Accumulate(1, 8, 6)) with { Summary = new SweepSummary([]) };
        ArgumentException error = Assert.Throws<ArgumentException>(() => new RegionFigure(content, FigureShape.Wide));
        MessageAssert.InOrder(error.Message, "3 protocols", "0");
    }

    internal static RegionFigureContent Content(SweepAccumulator accumulator) => new(
        "regions",
        "Where catch-up ends and rebuild begins",
        "synthetic, seed 1",
        accumulator.Maps[0].Kinds,
        accumulator.Summarize(SyntheticSweep.Protocols, hasFailover: false),
        [
            SyntheticSweep.Product(
                "w·T = R", "above it more is written than the WAL retains", accumulator.Maps[0].Kinds.X, SyntheticSweep.RetentionEntries),
        ]);

    internal static string Draw(RegionFigureContent content, FigureShape shape = FigureShape.Wide) =>
        Drawn.Alone(new RegionFigure(content, shape));

    internal static XElement Parse(string svg)
    {
        using var reader = XmlReader.Create(new StringReader(svg), new XmlReaderSettings { DtdProcessing = DtdProcessing.Prohibit });
        return XElement.Load(reader);
    }

    private static IEnumerable<XElement> Panels(string svg) =>
        Parse(svg).Elements(_svg + "g").Where(group => (string?)group.Attribute("class") == "panel");

    /// <summary>A panel has two groups of cells, the bar and the map. The map starts with the background for empty cells.</summary>
    private static XElement MapOf(XElement panel) =>
        panel.Elements(_svg + "g").Single(group => (string?)group.Elements().FirstOrDefault()?.Attribute("class") == "nodata");

    private static BoxPx BoxOf(XElement rect) => new(
        (double)rect.Attribute("x")!, (double)rect.Attribute("y")!, (double)rect.Attribute("width")!, (double)rect.Attribute("height")!);

    /// <summary>Whether half of the cell is covered by another colour.</summary>
    private static bool IsMixed(XElement panel, BoxPx cell) =>
        panel.Elements(_svg + "path").Where(path => ((string)path.Attribute("class")!)[0] == 'f').Any(path =>
        {
            double[] from =
            [
                .. ((string)path.Attribute("d")!)[1..].Split('L')[0].Split(' ')
                    .Select(number => double.Parse(number, CultureInfo.InvariantCulture)),
            ];
            return Math.Abs(from[0] - cell.X) < 0.02 && Math.Abs(from[1] - cell.Bottom) < 0.02;
        });

    private static string StyleOf(OutcomeCounts counts) => StylesOf(counts)[0];

    /// <summary>The style of a cell, or two styles in outcome order if its two most frequent outcomes may be equally likely.</summary>
    private static string[] StylesOf(OutcomeCounts counts)
    {
        OutcomeKind[] byCount = [.. Enum.GetValues<OutcomeKind>().OrderByDescending(kind => counts[kind])];
        var (most, second) = (counts[byCount[0]], counts[byCount[1]]);
        bool isMixed = counts.Total >= 10 && second > 0 && CoinPValue(most, second) >= 0.05;
        double share = isMixed ? (most + second) / 2.0 / counts.Total : (double)most / counts.Total;
        int shade = counts.Total < 10 || share < 0.5 ? 0 : share < 0.75 ? 1 : share < 0.95 ? 2 : 3;
        return [.. byCount.Take(isMixed ? 2 : 1).Order().Select(kind => $"f{(int)kind}{shade}")];
    }

    /// <summary>The two-sided p-value for a fair coin, from a sum of binomial coefficients.</summary>
    private static double CoinPValue(long more, long fewer)
    {
        var (term, sum, tosses) = (BigInteger.One, BigInteger.Zero, more + fewer);
        for (long heads = 0; heads <= fewer; heads++)
        {
            sum += term;
            term = term * (tosses - heads) / (heads + 1);
        }
        return Math.Min(1, Math.Exp(Math.Log(2) + BigInteger.Log(sum) - (tosses * Math.Log(2))));
    }
}
