using System.Xml.Linq;
using WalSweep.Tests.Analysis.Counting;

namespace WalSweep.Tests.Analysis.Charts;

public sealed class RecoveryFigureTests
{
    private const string _svg = "{http://www.w3.org/2000/svg}";

    [Theory]
    [InlineData(false, "recovery.svg")]
    [InlineData(true, "recovery-narrow.svg")]
    public void A_small_figure_matches_its_golden_file(bool isNarrow, string fileName) =>
        Golden.Check($"tests/Analysis/Drawing/Charts/golden/{fileName}", Drawn.Alone(isNarrow ? Content().Narrow() : Content()));

    [Theory]
    [InlineData("tr-TR")]
    [InlineData("ar-SA")]
    public void Bytes_do_not_depend_on_the_culture(string culture) =>
        Assert.Equal(Drawn.Alone(Content()), SweepSummaryTests.In(culture, () => Drawn.Alone(Content())));

    /// <summary>A report draws it once for its file, and again for the page.</summary>
    [Fact]
    public void Labels_stay_in_place_when_a_figure_is_drawn_again()
    {
        var figure = Content();
        string first = Drawn.Alone(figure);
        Assert.Contains("class=\"curvelabel", first, StringComparison.Ordinal);
        Assert.Equal(first, Drawn.Alone(figure));
    }

    [Fact]
    public void Each_version_has_a_group_with_its_curve_band_and_legend_entry()
    {
        var groups = Drawn.Parse(Drawn.ForPage(Content())).Descendants(_svg + "g")
            .Where(group => group.Attribute("data-versions") is not null)
            .GroupBy(group => (string)group.Attribute("data-versions")!, group => group.Elements()).ToList();
        Assert.Equal(["v1", "v1_5", "v2"], groups.Select(group => group.Key));
        foreach (var (i, group) in groups.Index())
        {
            // One for the curve, one for the legend.
            XElement[] elements = [.. group.SelectMany(one => one)];
            Assert.Equal(2, elements.Count(path => (string?)path.Attribute("class") == $"v{i}"));
            XElement[] areas = [.. elements.Where(path => (string?)path.Attribute("class") == $"v{i}band")];
            Assert.Equal(2, areas.Length);
            Assert.All(areas, area => Assert.EndsWith("Z", (string?)area.Attribute("d"), StringComparison.Ordinal));
            Assert.Contains(elements, text => text.Value.StartsWith($"{SyntheticSweep.Protocols[i].Label}: ", StringComparison.Ordinal));
        }
    }

    [Fact]
    public void The_curve_lines_up_with_the_ticks_of_both_axes()
    {
        // 1,000 recoveries, half of 1 s and half of 100 s. The curve is flat at 50 % in between, and nearly vertical at both ends.
        var content = RecoveryFigure.Of("", "",
            [new RecoveryCurve(ProtocolVersion.V2, Histogram([.. Enumerable.Repeat(1.0, 500), .. Enumerable.Repeat(100.0, 500)]))]);
        XElement svg = Drawn.Parse(Drawn.Alone(content));
        XElement curve = svg.Descendants(_svg + "path").First(path => (string?)path.Attribute("class") == "v2");
        double[][] points =
        [
            .. ((string)curve.Attribute("d")!)[1..].Split('L').Select(point =>
                point.Split(' ').Select(number => double.Parse(number, System.Globalization.CultureInfo.InvariantCulture)).ToArray()),
        ];
        double TickAt(string label, string coordinate) =>
            (double)svg.Descendants(_svg + "text").Single(text => text.Value == label).Attribute(coordinate)!;
        Assert.Equal(TickAt("100\u00a0%", "y") - 3.85, points[0][1], 0.02);
        Assert.Equal(TickAt("50\u00a0%", "y") - 3.85, points[^1][1], 0.02);
        double oneS = TickAt("1\u00a0s", "x");
        double tenS = TickAt("10\u00a0s", "x");

        // Slots of a histogram are up to 1/64 of their values wide.
        Assert.InRange(points[1][0], oneS, oneS + ((tenS - oneS) * Math.Log10(65.0 / 64)) + 0.02);
        Assert.InRange(points[^1][0], tenS + ((tenS - oneS) * (1 - Math.Log10(65.0 / 64))) - 0.02, tenS + (tenS - oneS) + 0.02);
    }

    [Fact]
    public void A_version_without_a_curve_gets_the_reason_instead()
    {
        var content = RecoveryFigure.Of(
            "", "",
            [
                new(ProtocolVersion.V1, Histogram(Enumerable.Range(1, 100).Select(i => (double)i))),
                new(ProtocolVersion.V15, Histogram([])), new(ProtocolVersion.V2, Histogram([5])),
                new(ProtocolVersion.V2WithoutReservation, Histogram(Enumerable.Repeat(5.0, 50))),
            ]);
        string description = content.Picture.Description;
        Assert.Contains("V1: 100 recoveries, median 50", description, StringComparison.Ordinal);
        Assert.Contains(" V1.5: no recovery.", description, StringComparison.Ordinal);
        Assert.Contains(" V2: 1 recovery, too few for a curve.", description, StringComparison.Ordinal);
        MessageAssert.InOrder(description, "V2 no reservation: 50 recoveries", "too alike", "median 5 s", "99 % within 5 s");
        XElement svg = Drawn.Parse(Drawn.Alone(content));
        Assert.DoesNotContain(svg.Descendants(_svg + "path"), path => (string?)path.Attribute("class") is "v1" or "v2" or "v3");
        Assert.Contains(svg.Descendants(_svg + "text"), text => text.Value == "V1.5: no recovery");
    }

    [Theory]
    [InlineData("</text><script>alert(1)</script>")]
    [InlineData("\" onmouseover=\"alert(1)")]
    [InlineData("]]><!-- \0 \u001b[31m \u202e")]
    public void Hostile_text_is_escaped_everywhere(string text)
    {
        var content = new Figure("hostile", text, Content().Picture) { Subtitle = text, Note = text };
        foreach (string svg in (string[])[Drawn.Alone(content), Drawn.ForPage(content)])
        {
            XElement root = Drawn.Parse(svg);
            Assert.DoesNotContain(root.DescendantsAndSelf(), element =>
                element.Name.LocalName is not ("svg" or "title" or "desc" or "style" or "pattern" or "path" or "rect" or "g" or "text"));
            Assert.DoesNotContain(root.DescendantsAndSelf().Attributes(), attribute =>
                attribute.Name.LocalName.StartsWith("on", StringComparison.OrdinalIgnoreCase));
        }
    }

    [Fact]
    public void Eight_versions_have_eight_different_dash_patterns()
    {
        string[] rules =
        [
            .. Enumerable.Range(0, 8).Select(i =>
                VersionTheme.Rules(isDark: false).Split('\n').Single(rule => rule.StartsWith($".ws .v{i}{{", StringComparison.Ordinal))),
        ];
        Assert.Equal(8, rules.Select(rule => rule[rule.IndexOf("stroke-dasharray", StringComparison.Ordinal)..]).Distinct().Count());
    }

    private static Figure Content()
    {
        SweepAccumulator accumulator = SyntheticSweep.Accumulate(400, 8, 6);
        return RecoveryFigure.Of("How long recovery takes", "synthetic",
            [.. SyntheticSweep.Protocols.Select((version, index) => new RecoveryCurve(version, accumulator.TotalsOf(index).RecoveryS))]);
    }

    private static LogHistogram Histogram(IEnumerable<double> values)
    {
        var histogram = new LogHistogram();
        foreach (double value in values)
        {
            histogram.Add(value);
        }

        return histogram;
    }
}
