using System.Xml.Linq;
using WalSweep.Tests.Analysis.Counting;

namespace WalSweep.Tests.Analysis.Charts;

public sealed class DifferenceFigureTests
{
    private const string _svg = "{http://www.w3.org/2000/svg}";

    [Theory]
    [InlineData(FigureShape.Wide, "differences.svg")]
    [InlineData(FigureShape.Narrow, "differences-narrow.svg")]
    internal void A_small_figure_matches_its_golden_file(FigureShape shape, string fileName) =>
        Golden.Check($"tests/Analysis/Drawing/Charts/golden/{fileName}", Draw(Content(4000), shape));

    [Theory]
    [InlineData("ar-SA")]
    [InlineData("de-DE")]
    public void Bytes_do_not_depend_on_the_culture(string culture) =>
        Assert.Equal(Draw(Content(400)), SweepSummaryTests.In(culture, () => Draw(Content(400))));

    [Fact]
    public void Every_pair_of_outcomes_maps_to_the_expected_change()
    {
        // Rows are the first version's outcome (caught up, by decision, by accident, not recovered). Columns are the second's.
        string[] expected = ["=IIW", "C=WW", "CB=W", "CBB="];
        const string letters = "CBIW=";
        Assert.All(
            OutcomeKinds.All,
            first =>
                Assert.All(
                    OutcomeKinds.All,
                    second => Assert.Equal(
                        letters.IndexOf(expected[(int)first][(int)second], StringComparison.Ordinal),
                            (int)OutcomeChanges.Of(first, second))));
        Assert.Equal([true, true, false, false], OutcomeChanges.Changes.Select(OutcomeChanges.IsBetter));
        Assert.Equal([false, false, true, true], OutcomeChanges.Changes.Select(OutcomeChanges.IsWorse));
        Assert.False(OutcomeChanges.IsBetter(OutcomeChange.Unchanged) || OutcomeChanges.IsWorse(OutcomeChange.Unchanged));
    }

    /// <summary>Each case gives the counts of five kinds of change, then the change shown and its count.</summary>
    [Theory]
    [InlineData(0, 0, 0, 0, 9, OutcomeChange.Unchanged, 0)]
    [InlineData(5, 0, 0, 0, 9, OutcomeChange.Unchanged, 0)]
    [InlineData(6, 0, 0, 0, 9, OutcomeChange.CatchesUp, 6)]
    [InlineData(3, 3, 0, 0, 0, OutcomeChange.CatchesUp, 6)]
    [InlineData(3, 4, 0, 0, 0, OutcomeChange.RebuildsBetter, 7)]
    [InlineData(0, 0, 4, 3, 0, OutcomeChange.RebuildsInstead, 7)]
    [InlineData(0, 0, 1, 8, 0, OutcomeChange.FaresWorse, 9)]
    [InlineData(40, 40, 60, 0, 5, OutcomeChange.Unchanged, 0)]
    [InlineData(40, 45, 50, 0, 5, OutcomeChange.RebuildsBetter, 85)]
    [InlineData(0, 0, 99_999, 0, 900_001, OutcomeChange.Unchanged, 0)]
    [InlineData(0, 0, 100_000, 0, 900_000, OutcomeChange.RebuildsInstead, 100_000)]
    internal void A_cell_shows_its_main_change_only_if_the_lead_is_significant_and_at_least_a_tenth(
        long up, long decided, long instead, long worse, long same, OutcomeChange leading, long inDirection)
    {
        var cell = new ChangeCounts((first, second) => (first, second) switch
        {
            (OutcomeKind.NotRecovered, OutcomeKind.CaughtUp) => up,
            (OutcomeKind.RebuiltByAccident, OutcomeKind.RebuiltByDecision) => decided,
            (OutcomeKind.CaughtUp, OutcomeKind.RebuiltByDecision) => instead,
            (OutcomeKind.RebuiltByDecision, OutcomeKind.RebuiltByAccident) => worse,
            (OutcomeKind.CaughtUp, OutcomeKind.CaughtUp) => same,
            _ => 0,
        });
        Assert.Equal((leading, inDirection, up + decided + instead + worse + same), (cell.Leading, cell.InDirection, cell.Total));
    }

    [Theory]
    [InlineData(1, 100, 0)]
    [InlineData(24, 100, 0)]
    [InlineData(1, 4, 1)]
    [InlineData(1, 2, 2)]
    [InlineData(74, 100, 2)]
    [InlineData(3, 4, 3)]
    [InlineData(4, 4, 3)]
    public void Shades_begin_at_25_50_and_75_percent(long count, long total, int shade) =>
        Assert.Equal(shade, DifferenceTheme.ShadeOf(count, total));

    [Fact]
    public void The_colour_shade_and_counts_of_every_cell_match_a_recount()
    {
        XElement[] panels = [.. Panels(Draw(Content(4000)))];
        Assert.Equal(2, panels.Length);
        for (int first = 0; first < 2; first++)
        {
            var cells = Recount(4000, first);
            XElement[] drawn = [.. MapOf(panels[first]).Elements(_svg + "rect")];
            Assert.Equal("nodata", (string?)drawn[0].Attribute("class"));
            Assert.Equal(cells.Count, drawn.Length - 1);
            double width = (double)drawn[0].Attribute("width")! / 8, height = (double)drawn[0].Attribute("height")! / 6;
            foreach (XElement cell in drawn.Skip(1))
            {
                int x = (int)Math.Round(((double)cell.Attribute("x")! - (double)drawn[0].Attribute("x")!) / width);
                int y = 5 - (int)Math.Round(((double)cell.Attribute("y")! - (double)drawn[0].Attribute("y")!) / height);
                var pairs = cells[(x, y)];
                Assert.Equal(StyleOf(pairs), (string?)cell.Attribute("class"));
                Assert.Contains($": scenarios: {pairs.Count}; ", cell.Value, StringComparison.Ordinal);
            }
        }

        Assert.True(panels.SelectMany(panel => MapOf(panel).Elements(_svg + "rect").Select(cell => (string?)cell.Attribute("class")))
            .Distinct().Count() >= 6);
    }

    [Fact]
    public void A_page_gets_the_numbers_of_each_cell_and_panels_tagged_with_both_versions()
    {
        using var output = new MemoryStream();
        var grids = SvgWriter.WriteForPage(new DifferenceFigure(Content(4000), FigureShape.Wide), output);
        string svg = Encoding.UTF8.GetString(output.ToArray());
        Assert.Equal(["v1 v2", "v1_5 v2"], Panels(svg).Select(panel => (string?)panel.Attribute("data-versions")));
        Assert.Equal(["V2 against V1", "V2 against V1.5"], grids.Select(grid => grid.Name));
        for (int first = 0; first < 2; first++)
        {
            var cells = Recount(4000, first);
            for (int x = 0; x < 8; x++)
            {
                for (int y = 0; y < 6; y++)
                {
                    var values = grids[first].ValuesAt(x, y);
                    Assert.Equal(cells.TryGetValue((x, y), out var pairs), values is not null);
                    Assert.True(values is null || values.Count == grids[first].Fields.Count);
                    Assert.True(values is null || values[0] == $"{pairs!.Count}");
                    Assert.True(values is null || values.Skip(1).SequenceEqual(Enum.GetValues<OutcomeChange>().Select(ShareOf)));
                    string ShareOf(OutcomeChange change) =>
                        NumberText.Percent(
                            (double)pairs!.Count(pair => OutcomeChanges.Of(pair.First, pair.Second) == change) / pairs!.Count);
                }
            }
        }
    }

    [Fact]
    public void A_figure_has_a_default_title_and_names_its_data_source()
    {
        DifferenceFigureContent content = Content(400);
        const string Title = "V2 against V1 and V1.5: what changes, by outage and write rate";
        XElement svg = RegionFigureTests.Parse(Draw(content with { Title = "" }));
        Assert.Equal([Title, "synthetic, seed 1"], svg.Elements(_svg + "text").Take(2).Select(text => text.Value));
        Assert.Equal(Title, svg.Element(_svg + "title")!.Value);
        Assert.Equal("A synthetic sweep", new DifferenceFigure(content, FigureShape.Wide).Title);
        var ablation = content.Pairs[0] with { First = ProtocolVersion.V2WithoutReservation };
        Assert.Equal(
            "What each rule of V2 changes, by outage and write rate", DifferenceFigure.TitleOf(content with { Pairs = [ablation] }));
    }

    [Theory]
    [InlineData(6, 0, 9, OutcomeChange.CatchesUp)]
    [InlineData(5, 0, 9, OutcomeChange.Unchanged)]
    [InlineData(5, 4, 4, OutcomeChange.CatchesUp)]
    [InlineData(4, 5, 4, OutcomeChange.RebuildsInstead)]
    internal void The_typical_change_of_a_cell_is_the_one_shown_or_else_the_most_frequent(
        long up, long instead, long same, OutcomeChange expected)
    {
        var cell = new ChangeCounts((first, second) => (first, second) switch
        {
            (OutcomeKind.NotRecovered, OutcomeKind.CaughtUp) => up,
            (OutcomeKind.CaughtUp, OutcomeKind.RebuiltByDecision) => instead,
            (OutcomeKind.CaughtUp, OutcomeKind.CaughtUp) => same,
            _ => 0,
        });
        Assert.Equal(expected, cell.Typical);
    }

    [Fact]
    public void Regions_are_labelled_with_the_names_of_changes()
    {
        XElement[] panels = [.. Panels(Draw(Content(40_000)))];
        string[] names =
        [
            .. panels.SelectMany(panel =>
                panel.Elements(_svg + "text").Where(text => (string?)text.Attribute("class") == "region").Select(text => text.Value)),
        ];
        Assert.Contains("recovers better", names);
        Assert.All(
            names,
            name => Assert.Contains((string[])[.. OutcomeChanges.Changes.Select(OutcomeChanges.Label), "little net change"], label =>
                label.Contains(name, StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("<script>alert(1)</script>")]
    [InlineData("</style></svg><svg onload='alert(1)'>]]>")]
    [InlineData("a\0b\u001b\u202e\" onmouseover=\"x")]
    public void Hostile_text_is_escaped(string text)
    {
        XElement svg = RegionFigureTests.Parse(Draw(Content(400) with { Title = text, Subtitle = text }));
        Assert.DoesNotContain(svg.DescendantsAndSelf(), element => element.Name.LocalName == "script");
        Assert.Single(svg.DescendantsAndSelf(), element => element.Name.LocalName == "svg");
        Assert.DoesNotContain(
            svg.DescendantsAndSelf().Attributes(), attribute => attribute.Name.LocalName.StartsWith("on", StringComparison.Ordinal));
    }

    [Fact]
    public void A_long_pair_name_is_wrapped_so_that_the_heading_fits()
    {
        DifferenceFigureContent content = Content(400);
        var ablation = ProtocolVersion.Find("v2_no_explicit_reassignment")!;
        content = content with { Pairs = [content.Pairs[0] with { First = ablation }, .. content.Pairs.Skip(1)] };
        var lines = Panels(Draw(content, FigureShape.Narrow)).First().Elements(_svg + "text")
            .Where(text => (string?)text.Attribute("class") == "headline").Select(text => text.Value).ToList();
        Assert.Matches("^V2 against V2 no reassignment: .* better", string.Join(' ', lines));
        Assert.All(lines, one => Assert.InRange(DisplayText.WidthPx(one, Theme.HeadlineSizePx * DisplayText.BoldFactor), 0, 420 - 66 - 16));
    }

    [Fact]
    public void Without_data_everything_is_hatched()
    {
        XElement[] panels = [.. Panels(Draw(Content(0)))];
        Assert.All(panels, panel => Assert.Single(MapOf(panel).Elements(_svg + "rect")));
        Assert.All(panels, panel =>
            Assert.DoesNotContain(panel.Elements(_svg + "text"), text => text.Value.Contains("NaN", StringComparison.Ordinal)));
    }

    [Fact]
    public void Changes_and_outcomes_share_no_colour()
    {
        foreach (bool isDark in (bool[])[false, true])
        {
            string[] changes = [.. OutcomeChanges.Changes.Select(change => ColourOf(DifferenceTheme.Rules(isDark), $"d{(int)change}3"))];
            string[] kinds = [.. OutcomeKinds.All.Select(kind => ColourOf(Theme.PageRules(isDark), $"f{(int)kind}3"))];
            Assert.Equal(8, changes.Concat(kinds).Distinct().Count());
        }
    }

    internal static DifferenceFigureContent Content(int scenarios)
    {
        var x = SyntheticSweep.Outage(8);
        var y = SyntheticSweep.WriteRate(6);
        var map = new SweepMap("synthetic", MapQuantity.FirstOutage(x), MapQuantity.Parameter(y, new ParameterValue(0, double.NaN)));
        var counts = new SweepAccumulator([map], 3, [new(0, 2), new(1, 2)]);
        for (int scenario = 0; scenario < scenarios; scenario++)
        {
            counts.Add([.. Enumerable.Range(0, 3).Select(protocol => SyntheticSweep.Row(scenario, protocol))]);
        }

        DifferencePair[] pairs =
        [
            .. Enumerable.Range(0, 2)
                .Select(pair => new DifferencePair(
                    SyntheticSweep.Protocols[pair], SyntheticSweep.Protocols[2], new ChangeCounts(counts.CountsOf(pair).OutcomesOf), pair)),
        ];
        return new DifferenceFigureContent("differences", "A synthetic sweep", "synthetic, seed 1", counts.Maps[0], pairs);
    }

    internal static string Draw(DifferenceFigureContent content, FigureShape shape = FigureShape.Wide) =>
        Drawn.Alone(new DifferenceFigure(content, shape));

    /// <summary>The pairs of outcomes in each non-empty cell, counted from the rows.</summary>
    private static Dictionary<(int X, int Y), List<(OutcomeKind First, OutcomeKind Second)>> Recount(int scenarios, int first)
    {
        var (x, y) = (SyntheticSweep.Outage(8), SyntheticSweep.WriteRate(6));
        return Enumerable.Range(0, scenarios)
            .Select(scenario => (First: SyntheticSweep.Row(scenario, first), Second: SyntheticSweep.Row(scenario, 2)))
            .GroupBy(rows => (x.CellOf(rows.Second.X), y.CellOf(rows.Second.Y)))
            .ToDictionary(
                group => group.Key, group =>
                    group.Select(rows => (OutcomeOf(rows.First.Outcome), OutcomeOf(rows.Second.Outcome))).ToList());
    }

    private static OutcomeKind OutcomeOf(Outcome outcome) => OutcomeKinds.Of(outcome.Ended, outcome.Path, outcome.Explicit);

    private static bool IsBetter((OutcomeKind First, OutcomeKind Second) pair) => (int)pair.Second < (int)pair.First;

    private static bool IsWorse((OutcomeKind First, OutcomeKind Second) pair) => (int)pair.Second > (int)pair.First;

    private static string StyleOf(List<(OutcomeKind First, OutcomeKind Second)> pairs)
    {
        int better = pairs.Count(IsBetter), worse = pairs.Count(IsWorse);
        if (McNemar.PValue(better, worse) >= 0.05 || 10 * Math.Abs(better - worse) < pairs.Count)
        {
            return "dn";
        }

        int up = pairs.Count(pair => pair.First != OutcomeKind.CaughtUp && pair.Second == OutcomeKind.CaughtUp);
        int instead = pairs.Count(pair => pair.First == OutcomeKind.CaughtUp
            && (pair.Second is OutcomeKind.RebuiltByDecision or OutcomeKind.RebuiltByAccident));
        int change = better > worse ? (up >= better - up ? 0 : 1) : instead >= worse - instead ? 2 : 3;
        double share = (double)Math.Abs(better - worse) / pairs.Count;
        return $"d{change}{(share < 0.25 ? 0 : share < 0.5 ? 1 : share < 0.75 ? 2 : 3)}";
    }

    private static string ColourOf(string rules, string style) =>
        rules.Split('\n').Single(rule => rule.StartsWith($".ws .{style}{{", StringComparison.Ordinal)).Split("fill:")[1];

    private static IEnumerable<XElement> Panels(string svg) =>
        RegionFigureTests.Parse(svg).Elements(_svg + "g").Where(group => (string?)group.Attribute("class") == "panel");

    private static XElement MapOf(XElement panel) =>
        panel.Elements(_svg + "g").Single(group => (string?)group.Elements().FirstOrDefault()?.Attribute("class") == "nodata");
}
