using System.Xml.Linq;
using WalSweep.Tests.Analysis.Counting;
using WalSweep.Tests.Analysis.Knobs;

namespace WalSweep.Tests.Analysis.Charts;

/// <summary>The figures about settings: what each one costs, and which are efficient, alone and in pairs.</summary>
public sealed class KnobFigureTests
{
    private const string _svg = "{http://www.w3.org/2000/svg}";

    private static readonly KnobFigureContent _content = new(
        "knobs", "What each setting of a knob costs", "synthetic", SyntheticSettings.Versions, 1,
        KnobSettings.Of([SyntheticSettings.Pair()]));

    private static readonly FrontierFigureContent _efficient = Efficient(KnobPair.Of(SyntheticSettings.Pair(), 1));

    private static readonly PairsFigureContent _pairs =
        new("knobs-pairs", "Every two knobs", "synthetic", [_efficient.Panel, Efficient(KnobPair.Of(WithRoundsFrom(16), 1)).Panel]);

    [Theory]
    [InlineData(FigureShape.Wide, "")]
    [InlineData(FigureShape.Narrow, "-narrow")]
    internal void Small_figures_match_their_golden_files(FigureShape shape, string suffix)
    {
        Golden.Check($"tests/Analysis/Drawing/Charts/golden/knobs{suffix}.svg", Drawn.Alone(new KnobFigure(_content, shape)));
        Golden.Check($"tests/Analysis/Drawing/Charts/golden/frontier{suffix}.svg", Drawn.Alone(new FrontierFigure(_efficient, shape)));
        Golden.Check($"tests/Analysis/Drawing/Charts/golden/knobs-pairs{suffix}.svg", Drawn.Alone(new PairsFigure(_pairs, shape)));
    }

    /// <summary>The default setting is efficient in the first pair, but not in the second.</summary>
    [Theory]
    [InlineData(FigureShape.Wide)]
    [InlineData(FigureShape.Narrow)]
    internal void Each_pair_of_knobs_has_a_map_that_marks_efficient_settings_and_outlines_the_defaults(FigureShape shape)
    {
        var content = _pairs;
        var svg = Parse(Drawn.Alone(new PairsFigure(content, shape)));
        Assert.Equal(1 + content.Panels.Sum(panel => panel.Pair.Efficient.Count),
            svg.Descendants(_svg + "rect").Count(rect => IsOf(rect, "knob-dot")));
        Assert.Equal(1 + 2, svg.Descendants(_svg + "path").Count(path => IsOf(path, "knob-today")));
        Assert.Equal(["defaults efficient", "defaults beaten"], svg.Descendants(_svg + "text").Select(text => text.Value)
            .Where(text => text.StartsWith("defaults ", StringComparison.Ordinal)));

        // A mark lies in the middle of its cell.
        var cells = svg.Descendants(_svg + "g").First(group => (string?)group.Attribute("class") == "cells").Elements(_svg + "rect")
            .Where(rect => rect.Element(_svg + "title") is not null).ToList();
        Assert.Equal(12, cells.Count);
        (double X, double Y) Middle(XElement rect) => ((double)rect.Attribute("x")! + ((double)rect.Attribute("width")! / 2),
            (double)rect.Attribute("y")! + ((double)rect.Attribute("height")! / 2));
        var dots = svg.Descendants(_svg + "rect").Where(rect => IsOf(rect, "knob-dot")).Select(Middle).ToList();
        foreach (var (x, y) in content.Panels[0].Pair.Efficient)
        {
            var name = SettingWords.Setting(content.Panels[0].Pair, (x, y)).Replace(" and ", ", ", StringComparison.Ordinal);
            var (cellX, cellY) = Middle(cells.Single(cell => cell.Value.StartsWith(name + ":", StringComparison.Ordinal)));
            Assert.Contains(dots, dot => Math.Abs(dot.X - cellX) < 0.02 && Math.Abs(dot.Y - cellY) < 0.02);
        }
    }

    [Fact]
    public void A_pair_map_and_the_frontier_give_the_same_numbers_for_a_setting()
    {
        using var output = new MemoryStream();
        var grids = SvgWriter.WriteForPage(new PairsFigure(_pairs, FigureShape.Wide), output);
        using var other = new MemoryStream();
        var grid = Assert.Single(SvgWriter.WriteForPage(new FrontierFigure(_efficient, FigureShape.Wide), other));
        Assert.Equal(2, grids.Count);
        Assert.Equal(grid.ValuesAt(1, 2)!, grids[0].ValuesAt(1, 2)!);
        Assert.Equal(grid.Fields, grids[0].Fields);
    }

    /// <summary>The smallest share gets the lightest shade and the largest the darkest. Equal shares all get the darkest.</summary>
    [Fact]
    public void Shades_are_equal_steps_from_the_lowest_catch_up_share_to_the_highest()
    {
        SettingCosts Of(long caughtUp) => new(200, caughtUp, 0, 0, 0, 0, Interval.Unbounded, double.NaN, Interval.Unbounded);
        var counts = new SweepAccumulator(
            [new SweepMap("knobs-shades", MapQuantity.Parameter(SyntheticSettings.Rounds, new ParameterValue(0, double.NaN)),
                MapQuantity.Nothing())], 1, []);
        foreach (var (rounds, caughtUp) in ((double, int)[])[(8, 20), (16, 100), (32, 180)])
        {
            for (var trial = 0; trial < 200; trial++)
            {
                counts.Add([rounds], 0, Durability.SyncQuorum,
                    [new Outcome { Ended = Ending.Completed, Path = trial < caughtUp ? RecoveryPath.Catchup : RecoveryPath.Rebuild }]);
            }
        }

        var shades = new CaughtUpShades([KnobPair.Of(counts.Maps[0], 0)]);
        Assert.Equal((0.1, 0.9), (shades.Least, shades.Most));
        Assert.Equal([0, 0, 1, 4, 7, 7], new long[] { 20, 39, 41, 101, 179, 180 }.Select(caughtUp => shades.ShadeOf(Of(caughtUp))));
        Assert.Equal(CaughtUpShades.Count - 1, new CaughtUpShades([KnobPair.Of(SyntheticSettings.Pair(), 1)]).ShadeOf(Of(200)));
    }

    [Theory]
    [InlineData("tr-TR")]
    [InlineData("ar-SA")]
    public void Bytes_do_not_depend_on_the_culture(string culture)
    {
        foreach (var figure in Figures())
        {
            Assert.Equal(Drawn.Alone(figure), SweepSummaryTests.In(culture, () => Drawn.Alone(figure)));
        }
    }

    [Fact]
    public void Each_version_has_a_group_with_its_lines_and_its_legend_entry()
    {
        var groups = Parse(Drawn.ForPage(new KnobFigure(_content, FigureShape.Wide))).Descendants(_svg + "g")
            .Where(group => group.Attribute("data-versions") is not null)
            .GroupBy(group => (string)group.Attribute("data-versions")!, group => group.Elements()).ToList();
        Assert.Equal(["v1_5", "v2"], groups.Select(group => group.Key));
        foreach (var (index, group) in groups.Index())
        {
            // Two knobs with six costs each, plus the legend sample. The knobs belong to V2, so it is drawn bolder.
            XElement[] elements = [.. group.SelectMany(one => one)];
            Assert.Equal(13, elements.Count(path => (string?)path.Attribute("class") == (index == 0 ? "v1" : "v2 knob-main")));
            Assert.Equal(13, elements.Count(path => IsOf(path, $"v{index + 1}band")));
            Assert.Equal(6 * (4 + 3), elements.Count(element => element.Name == _svg + "rect"));
        }

        Assert.Contains(groups[1].SelectMany(one => one), rect =>
            rect.Value == "64\u00a0MiB – 256\u00a0MiB, V2: 25\u00a0% (24\u00a0% – 26\u00a0%), 4,800 scenarios");
    }

    [Fact]
    public void The_default_is_labelled_and_drawn_at_its_place_on_the_axis()
    {
        var svg = Parse(Drawn.Alone(new KnobFigure(_content, FigureShape.Wide)));
        Assert.Equal(["default 64\u00a0MiB", "default 32"],
            svg.Descendants(_svg + "text").Select(text => text.Value).Where(text => text.StartsWith("default ", StringComparison.Ordinal)));
        XElement[] lines = [.. svg.Descendants(_svg + "path").Where(path => IsOf(path, "curve"))];
        Assert.Equal((6 * 2) + 1, lines.Length);

        // 64 MiB is a quarter of the way from 16 MiB to 4 GiB.
        var frame = PointsOf(svg.Descendants(_svg + "path").First(path => IsOf(path, "frame")));
        Assert.Equal(frame[0].X + ((frame[1].X - frame[0].X) / 4), PointsOf(lines[0])[0].X, 0.02);
    }

    [Fact]
    public void A_default_out_of_range_and_too_few_scenarios_each_get_a_note()
    {
        var beyond = new Axis("max_rounds", "max rounds", AxisUnit.None, AxisScale.Logarithmic, 2, 16, 3);
        var knob = new KnobSettings(Knob.Of(beyond)!, [[default, default, default], [default, default, default]]);
        var svg = Parse(Drawn.Alone(new KnobFigure(_content with { Knobs = [knob] }, FigureShape.Wide)));
        Assert.Contains(svg.Descendants(_svg + "text"), text => text.Value == "default 32, not reached");
        Assert.Equal(6, svg.Descendants(_svg + "text").Count(text => text.Value == "too few scenarios"));
        Assert.Single(svg.Descendants(_svg + "path"), path => IsOf(path, "curve"));
        Assert.Contains("max rounds: too few scenarios.", new KnobFigure(_content with { Knobs = [knob] }, FigureShape.Wide).Description,
            StringComparison.Ordinal);
    }

    /// <summary>"Never" has no place on an axis. The neighbouring settings are still drawn.</summary>
    [Fact]
    public void A_median_of_never_is_written_out_instead_of_plotted()
    {
        SettingCosts Costs(double recoveryS) =>
            new(200, 100, 1, 1, 1, 1 << 20, new Interval(1 << 19, 1 << 21), recoveryS, new Interval(recoveryS / 2, recoveryS * 2));
        var rounds = new Axis("max_rounds", "max rounds", AxisUnit.None, AxisScale.Logarithmic, 8, 64, 3);
        KnobFigure Figure(double last) => new(
            _content with
            {
                Knobs = [new KnobSettings(Knob.Of(rounds)!, [[Costs(10), Costs(20), Costs(last)], [Costs(10), Costs(20), Costs(last)]])],
            }, FigureShape.Wide);
        int Points(KnobFigure figure) =>
            Parse(Drawn.Alone(figure)).Descendants(_svg + "rect").Count(rect => rect.Value.Contains("\u00a0s (", StringComparison.Ordinal));
        Assert.Equal((2 * 3, 2 * 2), (Points(Figure(40)), Points(Figure(double.PositiveInfinity))));
        Assert.DoesNotContain("∞", Drawn.Alone(Figure(double.PositiveInfinity)), StringComparison.Ordinal);
        Assert.DoesNotContain("Infinity", Drawn.Alone(Figure(double.PositiveInfinity)), StringComparison.Ordinal);
        Assert.Single(Parse(Drawn.Alone(Figure(double.PositiveInfinity))).Descendants(_svg + "text"), text => text.Value == "never");
        Assert.DoesNotContain(Parse(Drawn.Alone(Figure(40))).Descendants(_svg + "text"), text => text.Value == "never");
        Assert.Contains("recovery 10\u00a0s to never", Figure(double.PositiveInfinity).Description, StringComparison.Ordinal);
    }

    [Fact]
    public void Settings_are_plotted_at_their_costs_and_the_defaults_are_marked()
    {
        var content = _efficient;
        var svg = Parse(Drawn.Alone(new FrontierFigure(content, FigureShape.Wide)));
        XElement[] points =
            [.. svg.Descendants(_svg + "rect").Where(rect => rect.Element(_svg + "title") is not null && !IsOf(rect.Parent!, "cells"))];
        Assert.Equal(3 * content.Panel.Pair.Compared.Count, points.Length);
        Assert.Equal(3 * content.Panel.Pair.Efficient.Count, points.Count(point => IsOf(point, "knob-efficient")));

        // A map and three panels; a sample in the legend.
        Assert.Equal(5, svg.Descendants(_svg + "path").Count(path => IsOf(path, "knob-today")));
        Assert.Equal(5, svg.Descendants(_svg + "path").Count(path => IsOf(path, "knob-nearest")));
        Assert.Equal(3, svg.Descendants(_svg + "text").Count(text => text.Value == "defaults"));

        // The axis is logarithmic, so settings that pin 2, 4 and 8 units of WAL are evenly spaced.
        double Middle(string setting) => (double)points.First(point => point.Value.StartsWith(setting, StringComparison.Ordinal)).Attribute(
            "x")! + ((double)points.First(point => point.Value.StartsWith(setting, StringComparison.Ordinal)).Attribute("width")! / 2);
        var (two, four, eight) = (Middle("retention bytes 256\u00a0MiB – 1\u00a0GiB, max rounds 32 – 64"),
            Middle("retention bytes 16\u00a0MiB – 64\u00a0MiB, max rounds 32 – 64"),
            Middle("retention bytes 16\u00a0MiB – 64\u00a0MiB, max rounds 8 – 16"));
        Assert.Equal(eight - four, four - two, 0.02);
        Assert.Contains(svg.Descendants(_svg + "text"), text => text.Value == "defaults: retention bytes 64\u00a0MiB and max rounds 32");
        MessageAssert.InOrder(
            new FrontierFigure(content, FigureShape.Wide).Description, "retention bytes 64 MiB", "max rounds 32, efficient", "Nearest");
        MessageAssert.InOrder(
            new FrontierFigure(Efficient(KnobPair.Of(WithRoundsFrom(16), 1)), FigureShape.Wide).Description, "32, beaten", "beats");
    }

    /// <summary>In a page, the map carries the numbers, so the points need only their names.</summary>
    [Fact]
    public void The_numbers_of_a_setting_appear_only_once_in_a_page()
    {
        using var output = new MemoryStream();
        var grids = SvgWriter.WriteForPage(new FrontierFigure(_efficient, FigureShape.Narrow), output);
        var grid = Assert.Single(grids);
        Assert.Equal(
            ["1,600", "efficient", "192\u00a0MiB·s", "0\u00a0%", "13\u00a0%", "20\u00a0%", "0\u00a0%", "22\u00a0s"],
            grid.ValuesAt(1, 2)!);
        Assert.Equal(
            [
                "1,600", "efficient", "192\u00a0MiB·s", "0\u00a0% (0\u00a0% – 0.2\u00a0%)",
                "13\u00a0% (11\u00a0% – 14\u00a0%)", "20\u00a0% (18\u00a0% – 22\u00a0%)", "0\u00a0% (0\u00a0% – 0.2\u00a0%)",
                "22\u00a0s (20\u00a0s – 24\u00a0s)",
            ], grid.TooltipAt!(1, 2)!);
        var svg = Encoding.UTF8.GetString(output.ToArray());
        Assert.Contains("<title>retention bytes 64\u00a0MiB – 256\u00a0MiB and max rounds 32 – 64</title>", svg, StringComparison.Ordinal);
    }

    [Fact]
    public void The_note_on_a_setting_appears_in_all_of_its_tooltips()
    {
        var content = _efficient with
        {
            Panel = new SettingsPanel(SyntheticSettings.Versions[1], KnobPair.Of(SyntheticSettings.Pair(), 1), new CellNotes(
                _ => [new CellField("typical", "replay ", " v2", IsCommand: true)], (_, x, y) => [x == 0 ? "" : $"{(10 * x) + y}"])),
        };
        var alone = Parse(Drawn.Alone(new FrontierFigure(content, FigureShape.Wide)));
        Assert.Equal(1 + 3,
            alone.Descendants(_svg + "title").Count(title => title.Value.EndsWith("; typical: replay 12 v2", StringComparison.Ordinal)));
        Assert.DoesNotContain(alone.Descendants(_svg + "title"), title => title.Value.Contains("replay  v2", StringComparison.Ordinal));
        using var output = new MemoryStream();
        var grid = Assert.Single(SvgWriter.WriteForPage(new FrontierFigure(content, FigureShape.Wide), output));
        Assert.Equal(("typical", "12", ""), (grid.Fields[^1].Label, grid.ValuesAt(1, 2)![^1], grid.ValuesAt(0, 2)![^1]));
    }

    /// <summary>However far apart the values are, the outermost point and its marker stay inside the panel.</summary>
    [Theory]
    [InlineData(1, 2)]
    [InlineData(1, 1_000_000_000)]
    [InlineData(999, 1000)]
    public void Points_have_room_at_the_ends_of_their_axis(double least, double most)
    {
        SettingCosts Of(double pinned) => new(200, 0, 0, 0, 0, pinned, Interval.Unbounded, double.NaN, Interval.Unbounded);
        var axis = CostAxes.OfPoints(SettingCost.Pinned, [Of(least), Of(most)])!;
        Assert.InRange(axis.FractionOf(most), 0.5, 0.96);
        Assert.InRange(axis.FractionOf(least), axis.Scale == AxisScale.Linear ? 0 : 0.04, 1);
    }

    [Fact]
    public void Settings_without_recoveries_are_left_out_of_the_recovery_panel()
    {
        var svg = Parse(
            Drawn.Alone(new FrontierFigure(Efficient(KnobPair.Of(SyntheticSettings.WithoutRecoveries(), 0)), FigureShape.Wide)));
        Assert.Single(svg.Descendants(_svg + "text"), text => text.Value.StartsWith("no setting", StringComparison.Ordinal));
        Assert.DoesNotContain(svg.Descendants().Attributes(), attribute => attribute.Value.Contains("NaN", StringComparison.Ordinal));
    }

    [Fact]
    public void A_single_setting_gets_no_map_of_efficient_choices()
    {
        var pair = KnobPair.Of(SyntheticSettings.Single(), 1);
        var svg = Parse(Drawn.Alone(new FrontierFigure(Efficient(pair), FigureShape.Wide)));
        Assert.DoesNotContain(svg.Descendants(), element => element.Value.Contains("everything else", StringComparison.Ordinal));
        Assert.Equal(3, svg.Descendants(_svg + "g").Count(group => (string?)group.Attribute("class") == "panel"));
        Assert.Empty(SvgWriter.WriteForPage(new FrontierFigure(Efficient(pair), FigureShape.Wide), Stream.Null));
        Assert.Contains(
            "4 of 4 choices are efficient", new FrontierFigure(Efficient(pair), FigureShape.Wide).Description, StringComparison.Ordinal);
        Assert.Equal(3, Parse(Drawn.Alone(new FrontierFigure(Efficient(KnobPair.Of(SyntheticSettings.Pair(1), 1)), FigureShape.Wide)))
            .Descendants(_svg + "text").Count(text => text.Value == "too few scenarios"));
    }

    [Theory]
    [InlineData("</text><script>alert(1)</script>")]
    [InlineData("\" onmouseover=\"alert(1)")]
    [InlineData("]]><!-- \0 \u001b[31m \u202e")]
    public void Hostile_text_is_escaped_everywhere(string text)
    {
        IFigure[] figures =
        [
            new KnobFigure(_content with { Title = text, Subtitle = text }, FigureShape.Narrow),
            new FrontierFigure(_efficient with { Title = text, Subtitle = text }, FigureShape.Narrow),
            new PairsFigure(_pairs with { Title = text, Subtitle = text }, FigureShape.Narrow),
        ];
        foreach (var svg in figures.SelectMany(figure => new[] { Drawn.Alone(figure), Drawn.ForPage(figure) }))
        {
            var root = Parse(svg);
            Assert.DoesNotContain(root.DescendantsAndSelf(), element =>
                element.Name.LocalName is not ("svg" or "title" or "desc" or "style" or "pattern" or "path" or "rect" or "g" or "text"));
            Assert.DoesNotContain(root.DescendantsAndSelf().Attributes(), attribute =>
                attribute.Name.LocalName.StartsWith("on", StringComparison.OrdinalIgnoreCase));
        }
    }

    [Fact]
    public void Nothing_is_drawn_outside_the_picture()
    {
        foreach (var figure in Figures())
        {
            var all = Parse(Drawn.Alone(figure)).Descendants()
                .Where(element => element.Name == _svg + "rect" && element.Parent!.Name != _svg + "pattern").ToList();
            Assert.NotEmpty(all);
            Assert.All(all, rect => Assert.InRange((double)rect.Attribute("x")! + (double)rect.Attribute("width")!, 0, figure.WidthPx));
            Assert.All(all, rect => Assert.InRange((double)rect.Attribute("y")! + (double)rect.Attribute("height")!, 0, figure.HeightPx));
        }
    }

    private static FrontierFigureContent Efficient(KnobPair pair) =>
        new("frontier", "Efficient settings", "synthetic", new SettingsPanel(SyntheticSettings.Versions[1], pair));

    private static IEnumerable<IFigure> Figures() =>
        new[] { FigureShape.Wide, FigureShape.Narrow }.SelectMany(shape =>
            new IFigure[] { new KnobFigure(_content, shape), new FrontierFigure(_efficient, shape), new PairsFigure(_pairs, shape) });

    /// <summary>The same counts on a shifted axis, where the default of 32 is not efficient because more rounds cost less.</summary>
    private static MapCounts WithRoundsFrom(double least)
    {
        var rounds = new Axis("max_rounds", "max rounds", AxisUnit.None, AxisScale.Logarithmic, least, 8 * least, 3);
        return SyntheticSettings.Pair(rounds);
    }

    private static bool IsOf(XElement element, string style) =>
        ((string?)element.Attribute("class"))?.Contains(style, StringComparison.Ordinal) == true;

    private static (double X, double Y)[] PointsOf(XElement path) =>
        [
            .. ((string)path.Attribute("d")!)[1..].Split('L').Select(point => point.Split(' ')).Select(point =>
                (double.Parse(point[0], CultureInfo.InvariantCulture), double.Parse(point[1], CultureInfo.InvariantCulture))),
        ];

    private static XElement Parse(string svg) => RegionFigureTests.Parse(svg);
}
