using System.Xml.Linq;
using WalSweep.Analysis.Regions;
using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Analysis.Reports;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Regions;

/// <summary>The report's first picture: the map of regions, or the cliff in its place.</summary>
public sealed class RegionChartTests
{
    private const string _fiveRetentions = """ "retention_bytes": { "choice": ["64MiB", "256MiB", "1GiB", "2GiB", "4GiB"] } """;
    private const string _outages = """{ "log_uniform": ["5s", "1h"] }""";
    private const string _rule = "if outage × write rate fits the retention";

    [Theory]
    [InlineData("""{ "log_uniform": ["1min", "1h"] }""", 7.75)]
    [InlineData("""{ "choice": { "values": ["2min", "none"], "weights": [1, 3] } }""", 2)]
    public void The_timer_is_that_of_the_typical_cluster_if_it_has_one(string timer, double minutes)
    {
        var config = Configs.Parse($$"""
            { "name": "timed", "count": 100, "parameters": { "retention_time": {{timer}} }, "weather": { "outage": "20min" } }
            """);
        var terms = FormulaTerms.Draw(config.CreateSource(), 100);
        Assert.Equal(60 * minutes, VersionRegions.Simulate(config, ProtocolVersion.V15, terms, new(), default).TimerS);
    }

    [Fact]
    [Heavy]
    public void The_cells_and_the_score_agree_with_the_stored_rows()
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(ExitCode.Done, "run", "boundaries", "--count", "4k", "--set", "rows=all", "--set", "seed=77", "--out", folder.Path);
        var rows = StoredRows.Of(folder.Path).ToLookup(row => row["protocol"]);
        static double BytesPerS(Row row) => 4096 * row.Number(VolumeParameters.WriteRate.Column);
        static double Ratio(Row row) =>
            row.Number("outage_s") * BytesPerS(row) / Math.Min(row.Number("retention_bytes"), row.Number("wal_capacity_bytes"));

        var config = SweepFolder.ReadLocked(new ResultsLayout(folder.Path))!;
        var findings = new SimulatedFindings(config, 4000).Findings.WithMaps();
        var panels = FirstMap.Of(findings, findings.RegionSample, [ProtocolVersion.V15, ProtocolVersion.V2])!.Panels;
        Assert.Equal(6 + 6, panels.Count);
        foreach (var (version, cells, retention) in panels)
        {
            var byCell = rows[version.Name].Where(row => row.Number("retention_bytes") == retention!.FromBytes).ToLookup(
                row => (cells.X.CellOf(row.Number("outage_s")), cells.Y.CellOf(row.Number(VolumeParameters.WriteRate.Column))));
            Assert.All(PlotArea.CellsOf(cells.X, cells.Y), at => AssertCounts(cells[at.Item1, at.Item2], byCell[at]));
        }

        var points = CliffCurve.OverAllRetentions(findings.RegionSample!.Main).Points;
        Assert.InRange(points.Count, 10, 200);
        Assert.All(
            points, point => AssertCounts(point.Outcomes, rows["v2"].Where(row => Ratio(row) >= point.From && Ratio(row) <= point.To)));

        static string CaughtUp(IEnumerable<Row> some) => NumberText.Percent(some.Average(row => OutcomeOf(row) == "caught_up" ? 1.0 : 0));
        double[] drawnBytes = [64 << 20, 1 << 30, 48L << 30];
        var byFit = rows["v2"].Where(row => drawnBytes.Contains(row.Number("retention_bytes"))).ToLookup(row => Ratio(row) <= 1);
        string[] expected =
        [
            $"V2 catches up in {CaughtUp(byFit[true])} {_rule}, and in {CaughtUp(byFit[false])} if not",
            $"V2, retention 1 GiB {CaughtUp(rows["v2"].Where(row => row.Number("retention_bytes") == 1 << 30))} catch up",
        ];
        var slide = Slides.ReviewTests.PagesOf(File.ReadAllBytes(folder["report/review.pdf"]))[4];
        MessageAssert.Names(slide, [.. expected.Select(Slides.ReviewTests.Packed)]);
        Assert.Equal(6, slide.Split(Slides.ReviewTests.Packed("% catch up")).Length - 1);
    }

    [Fact]
    public void Each_version_has_a_panel_for_three_retentions_with_the_formula_and_the_timer()
    {
        var figures = FiguresOf(_fiveRetentions);
        Assert.Equal(["regions"], figures.Select(figure => figure.Name));
        MessageAssert.Fits($"V2 catches up in … {_rule}, and in … if not", figures[0].Title);
        MessageAssert.InOrder(figures[0].Description, "V1.5, retention 64 MiB", "V1.5, retention 1 GiB", "V2, retention 4 GiB");
        MessageAssert.InOrder(TextOf(figures[0]), "V1 always rebuilds", "catches up", "rebuilds", "V1.5 drops WAL after 5 min");

        // The legend has one of each line. At 64 MiB, the WAL is gone before the timer ends.
        var shapes = ShapesOf(figures[0]);
        Assert.Equal((1 + 6, 1 + 2), (shapes["formula-line"].Count(), shapes["formula-line timer-line"].Count()));
        Assert.Empty(shapes[StrandedSquare.Style]);
    }

    [Fact]
    public void The_cliff_replaces_the_map_if_only_the_write_rate_varies()
    {
        var figure = Assert.Single(FiguresOf("\"replicas\": 2", outage: "\"1min\""));
        Assert.Equal("regions", Assert.IsType<CliffFigure>(figure).Name);
    }

    [Theory]
    [InlineData(""" "retention_bytes": "64MiB", "checkpoint_window": "1GiB" """)]
    [InlineData(""" "retention_bytes": "16GiB", "wal_capacity_bytes": "1GiB", "volume_bytes": "1GiB" """)]
    public void The_line_follows_the_WAL_that_is_really_kept(string parameters)
    {
        var findings = FindingsOf(parameters, "\"v2\"", _outages);
        var sample = RegionSample.Simulate(findings.Config, [ProtocolVersion.V2], ProtocolVersion.V2, new(), default);
        var panel = Assert.Single(FirstMap.Of(findings, sample, [ProtocolVersion.V2])!.Panels);
        Assert.Equal(256, panel.Edge!.OutageSAt(1024));
        Assert.InRange(FormulaScore.Of(sample!.Main.Trials).RightShare, 0.97, 1);
        MessageAssert.InOrder(PanelText.Heading(panel), "(keeps 1 GiB)");
    }

    /// <summary>The checkpoint window outlasts the timer, and a full device slows the writes. The legend has one of each line.</summary>
    [Theory]
    [InlineData(""" "checkpoint_window": "1GiB", "retention_bytes": { "choice": ["64MiB", "1GiB"] } """, 1 + 2)]
    [InlineData(""" "wal_capacity_bytes": "256MiB", "retention_bytes": { "choice": ["64MiB", "1GiB"] } """, 1 + 1)]
    public void V1_5_gets_no_line_where_it_has_no_edge(string parameters, int lines)
    {
        var shapes = ShapesOf(FiguresOf(parameters, "\"v1_5\"")[0]);
        Assert.Equal((lines, 0), (shapes["formula-line"].Count(), shapes["formula-line timer-line"].Count()));
    }

    [Fact]
    public void A_version_that_reserves_WAL_at_once_gets_one_panel_without_a_line()
    {
        var figure = FiguresOf(_fiveRetentions, """ "v2", "v2_amended" """)[0];
        MessageAssert.Names(figure.Description, "V2 amended, all retentions");
        Assert.Equal(1 + 3, ShapesOf(figure)["formula-line"].Count());
    }

    [Fact]
    public void A_third_version_with_an_edge_gets_its_retentions_from_the_sample_and_the_map_says_so() => MessageAssert.InOrder(
        TextOf(FiguresOf(_fiveRetentions, """ "v1_5", "v2", { "name": "own", "of": "v2", "parameters": { "max_rounds": 64 } } """)[0]),
        "own, retention 4 GiB", "Only the first 1,500 for own");

    [Fact]
    public void A_rare_retention_does_not_displace_the_commonest() => MessageAssert.InOrder(
        FiguresOf(""" "retention_bytes": { "choice": { "values": ["8MiB", "64MiB", "1GiB", "4GiB"], "weights": [1, 1, 90, 1] } } """)[0]
            .Description,
        "V2, retention 1 GiB");

    [Fact]
    public void A_sample_draws_the_map_if_the_entry_size_varies() => MessageAssert.Names(
        TextOf(FiguresOf(""" "entry_bytes": { "choice": ["1KiB", "16KiB"] } """)[0]), _rule, "MiB/s", "a sample, the first 1,500");

    [Fact]
    public void Where_writes_stop_the_map_says_so_and_does_not_state_the_rule() => Assert.All(FiguresOf("\"replicas\": 1"), figure =>
    {
        Assert.DoesNotMatch("(fits|exceeds) the retention", figure.Title);
        MessageAssert.Names(TextOf(figure), "Writes are blocked during");
    });

    [Fact]
    public void A_sweep_that_never_exceeds_the_retention_does_not_prove_the_rule() => Assert.DoesNotContain(
        _rule, FiguresOf(""" "retention_bytes": "1TiB", "wal_capacity_bytes": "2TiB" """)[0].Title, StringComparison.Ordinal);

    [Fact]
    public void Replicas_that_do_not_recover_show_even_where_most_catch_up()
    {
        const string Rates = """ "catchup_rate": { "choice": ["100/s", "200k/s", "300k/s"] }, "rebuild_tail": "held" """;
        var cells = FirstMap.Of(FindingsOf(Rates, "\"v2\"", _outages), sample: null, [ProtocolVersion.V2])!.Panels[0].Cells;
        var squares = new RegionPicture(cells, new(0, 0, 1, 1), OutcomeKind.CaughtUp).Stranded().ConvertAll(Polyline.BoxAround);
        Assert.InRange(squares.Sum(square => square.Width * square.Height), 0.28, 0.38);

        // The legend has one shape, and each version another.
        var figures = FiguresOf(Rates);
        Assert.Equal(1 + 3, ShapesOf(figures[0])[StrandedSquare.Style].Count());
        MessageAssert.Names(TextOf(FiguresOf(Rates, outage: "\"1min\"")[0]), "not recover");
    }

    [Fact]
    public void A_variant_with_its_own_retention_gets_one_panel() => Assert.Equal(
        2,
        FiguresOf(_fiveRetentions, """ "v2", { "name": "big", "of": "v2", "parameters": { "retention_bytes": "8GiB" } } """)[0]
            .Description.Split("big, retention 8").Length);

    [Fact]
    public void A_title_about_V1_5_names_its_timer() =>
        MessageAssert.InOrder(FiguresOf(_fiveRetentions, "\"v1_5\"")[0].Title, _rule, "and its timer lasts");

    /// <summary>Most outages exceed the retention, so the formula is right in over 90 % although the fastest writes strand all.</summary>
    [Fact]
    public void No_title_gives_the_formula_if_many_that_fit_do_not_catch_up()
    {
        var findings = FindingsOf(""" "catchup_rate": "5k/s", "retention_bytes": "256MiB", "rebuild_tail": "held" """, "\"v2\"", _outages);
        var score = FormulaScore.Of(findings.RegionSample!.Main.Trials);
        Assert.InRange(score.RightShare, 0.9, 1);
        Assert.InRange(score.Fitting.ShareOf(OutcomeKind.CaughtUp), 0.5, 0.9);
        var stranded = NumberText.Percent(findings.Summary.Protocols[0].ShareOf(OutcomeKind.NotRecovered));
        MessageAssert.Fits($"…and does not recover in {stranded}", RegionCharts.Of(findings).ForPage!.Text.Title);
    }

    [Theory]
    [InlineData(90, 0, true)]
    [InlineData(89, 0, false)]
    [InlineData(100, 111, false)]
    public void The_formula_holds_if_nine_in_ten_of_those_that_fit_catch_up_and_few_others(int of100Fitting, int of1000Others, bool holds)
    {
        static OutcomeCounts Outcomes(int caughtUp, int all) => new(caughtUp, all - caughtUp, 0, 0);
        Assert.Equal(holds, new FormulaScore(Outcomes(of100Fitting, 100), Outcomes(of1000Others, 1000)).Holds);
    }

    [Fact]
    public void A_timer_that_lies_off_the_axis_is_named_and_its_version_gets_no_line()
    {
        const string Parameters = """ "retention_bytes": "8GiB", "volume_bytes": "1GiB" """;
        var figure = FiguresOf(Parameters, """ "v1_5", "v2" """, """{ "log_uniform": ["10min", "3h"] }""")[0];
        MessageAssert.InOrder(TextOf(figure), "Every outage outlasts V1.5's 5 min timer", "V1.5 drops WAL after 5 min");
        Assert.DoesNotContain("formula is right", TextOf(figure), StringComparison.Ordinal);
        Assert.Equal(1 + 1, ShapesOf(figure)["formula-line"].Count());
    }

    /// <summary>V2's reservation ends the long replays, so the formula does not hold for it either.</summary>
    [Fact]
    public void Without_the_formula_the_title_has_a_wide_gap_to_V1_5()
    {
        const string Parameters = """ "retention_bytes": "1TiB", "wal_capacity_bytes": "2TiB", "volume_bytes": "1GiB" """;
        var figure = FiguresOf(Parameters, """ "v1_5", "v2" """, """{ "log_uniform": ["10min", "3h"] }""")[0];
        MessageAssert.InOrder(figure.Title, "V2 catches up in", "of these scenarios, and V1.5 in 0 %");
    }

    /// <summary>Writes wait for the only replica, so it misses nothing. V1 still rebuilds, but it has no panel.</summary>
    [Theory]
    [InlineData(_outages, true)]
    [InlineData("\"1min\"", true)]
    [InlineData(_outages, false)]
    public void A_picture_in_one_colour_gets_no_slide(string outage, bool writesWait)
    {
        var parameters = $""" "replicas": {(writesWait ? 1 : 2)}, "retention_time": "none", "catchup_rate": "1M/s" """;
        Assert.Equal(writesWait, RegionSection.Of(FindingsOf(parameters, """ "v1", "v1_5", "v2" """, outage)).Slides.Count == 0);
    }

    private static string OutcomeOf(Row row) => (row["ended"], row["path"]) switch
    {
        (not "completed", _) => "not_recovered",
        (_, "catchup" or "no_gap") => "caught_up",
        _ => "rebuilt",
    };

    private static void AssertCounts(OutcomeCounts cell, IEnumerable<Row> rows)
    {
        var outcomes = rows.ToLookup(OutcomeOf);
        Assert.Equal(
            (outcomes["caught_up"].Count(), outcomes["rebuilt"].Count(), outcomes["not_recovered"].Count()),
            (cell.CaughtUp, cell.Rebuilt, cell.NotRecovered));
    }

    private static ILookup<string, XElement> ShapesOf(IFigure figure) =>
        XDocument.Parse(Drawn.Alone(figure)).Descendants().ToLookup(element => (string?)element.Attribute("class") ?? "");

    private static string TextOf(IFigure figure) => string.Join(
        ' ', XDocument.Parse(Drawn.Alone(figure)).Descendants().Where(one => one.Name.LocalName == "text").Select(one => one.Value));

    private static List<IFigure> FiguresOf(string parameters, string versions = """ "v1", "v1_5", "v2" """, string outage = _outages) =>
        [.. RegionSection.Of(FindingsOf(parameters, versions, outage)).Figures.Select(one => one.Wide)];

    private static SweepFindings FindingsOf(string parameters, string versions, string outage)
    {
        var config = Configs.Parse($$"""
            {
              "name": "calm", "count": 1500, "protocols": [{{versions}}], "weather": { "outage": {{outage}} },
              "parameters": { "write_rate": { "log_uniform": ["500/s", "20k/s"] }, {{parameters}} }
            }
            """);
        return new SimulatedFindings(config, 1500).Findings.WithMaps();
    }
}
