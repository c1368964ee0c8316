using System.Xml.Linq;
using WalSweep.Analysis.Regions;
using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>The slide on where catch-up ends.</summary>
public sealed class RegionSlideTests
{
    private const string _fiveRetentions = """ "retention_bytes": { "choice": ["64MiB", "256MiB", "1GiB", "2GiB", "4GiB"] } """;
    private const string _outages = """{ "log_uniform": ["5s", "1h"] }""";
    private const string _rule = "catches up while outage × write rate fits";

    [Theory]
    [InlineData("""{ "log_uniform": ["1min", "1h"] }""", 7.75)]
    [InlineData("""{ "choice": { "values": ["2min", "none"], "weights": [1, 3] } }""", 2)]
    public void The_timer_is_that_of_the_typical_cluster_if_it_has_one(string timer, double minutes)
    {
        var config = Configs.Parse($$"""
            { "name": "timed", "count": 100, "parameters": { "retention_time": {{timer}} }, "weather": { "outage": "20min" } }
            """);
        var terms = FormulaTerms.Draw(config, version: null, 100);
        Assert.Equal(60 * minutes, VersionRegions.Simulate(config, ProtocolVersion.V15, terms, new(), default).TimerS);
    }

    [Fact]
    [Heavy]
    public void The_cells_and_their_colours_agree_with_the_stored_rows()
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(
            ExitCode.Done, "run", "boundaries", "--count", "12k", "--set", "rows=all", "--set", "seed=77", "--protocols", "v2",
            "--no-report", "--out", folder.Path);
        var findings = new SimulatedFindings(SweepFolder.ReadLocked(new ResultsLayout(folder.Path))!, 12_000).Findings.WithMaps();
        var cells = FirstMap.Of(findings)!.Panel.Cells;
        var map = (OutcomeMap)RegionSection.Of(findings)!.Slide!.Picture;
        var byCell = StoredRows.Of(folder.Path).Where(row => row.Number("retention_bytes") == 1 << 30).ToLookup(
            row => (cells.X.CellOf(row.Number("outage_s")), cells.Y.CellOf(row.Number(VolumeParameters.WriteRate.Column))));
        Assert.All(PlotArea.CellsOf(cells.X, cells.Y), at => AssertCounts(cells[at.X, at.Y], byCell[at]));
        Assert.All(byCell, cell => Assert.Equal(
            2 * cell.Count(row => OutcomeOf(row) == "caught_up") > cell.Count() ? OutcomeRegion.CatchesUp : OutcomeRegion.Rebuilds,
            map.RegionAt(cell.Key.Item1, cell.Key.Item2)));
    }

    [Fact]
    public void The_map_has_the_middle_retention_with_the_formula_and_the_timer_labelled()
    {
        var section = SectionOf(_fiveRetentions)!;
        MessageAssert.Fits($"V2 {_rule} its retained WAL (here 1 GiB)", section.Heading);
        Assert.All(section.Picture!.Shapes, figure =>
            MessageAssert.Names(TextOf(figure), "catches up", "rebuilds", "1 GiB missed", "V1.5 stops here"));
    }

    [Fact]
    public void A_config_with_other_axes_gets_the_two_that_decide()
    {
        const string Parameters = """
            "latency": { "uniform": ["1ms", "2ms"] }, "catchup_rate": { "log_uniform": ["1k/s", "50k/s"] }, "retention_bytes": "16GiB"
            """;
        var map = MapOf(SectionOf(Parameters, outage: "\"1min\"")!);
        Assert.Equal(("write rate", "catchup rate"), (map.X.Label, map.Y.Label));
    }

    [Theory]
    [InlineData(""" "retention_bytes": "64MiB", "checkpoint_window": "1GiB" """)]
    [InlineData(""" "retention_bytes": "16GiB", "wal_capacity_bytes": "1GiB", "volume_bytes": "1GiB" """)]
    public void The_line_follows_the_WAL_that_is_really_kept(string parameters)
    {
        var findings = FindingsOf(parameters, "\"v2\"", _outages);
        var panel = FirstMap.Of(findings)!.Panel;
        Assert.Equal(256, panel.Edge!.OutageSAt(1024));
        Assert.InRange(FormulaScore.Of(panel.Sampled).RightShare, 0.97, 1);
        MessageAssert.Names(RegionSection.Of(findings)!.Heading, "its retained WAL (here 1 GiB)");
    }

    [Fact]
    public void A_rare_retention_does_not_displace_the_commonest() => MessageAssert.Names(
        SectionOf(""" "retention_bytes": { "choice": { "values": ["8MiB", "64MiB", "1GiB", "4GiB"], "weights": [1, 1, 90, 1] } } """)!
            .Heading,
        "(here 1 GiB)");

    [Fact]
    public void A_sample_draws_the_map_if_the_entry_size_varies()
    {
        var section = SectionOf(""" "entry_bytes": { "choice": ["1KiB", "16KiB"] } """)!;
        var shown = $"{section.Heading} {TextOf(section.Picture!.Wide)} {section.Remarks[0]}";
        MessageAssert.Names(shown, _rule, "MiB/s", "1,500 scenarios of a sample");
    }

    [Theory]
    [InlineData(20, false)]
    [InlineData(21, true)]
    public void Where_over_one_in_five_never_recover_is_a_third_region(int of100, bool isThird) => Assert.Equal(
        isThird ? OutcomeRegion.NeverRecovers : OutcomeRegion.CatchesUp, OutcomeRegions.Of(new(100 - of100, 0, 0, of100)));

    [Fact]
    public void A_title_about_V1_5_names_its_timer() =>
        MessageAssert.InOrder(SectionOf(_fiveRetentions, "\"v1_5\"")!.Heading, _rule, "and its timer lasts");

    /// <summary>Most outages exceed the retention, so the formula is right in over 90 % although the fastest writes strand all.</summary>
    [Fact]
    public void No_title_gives_the_formula_if_many_that_fit_do_not_catch_up()
    {
        var findings = FindingsOf(""" "catchup_rate": "5k/s", "retention_bytes": "256MiB", "rebuild_tail": "held" """, "\"v2\"", _outages);
        var score = FormulaScore.Of(findings.RegionSample!.Main.Trials);
        Assert.InRange(score.RightShare, 0.9, 1);
        Assert.InRange(score.Fitting.ShareOf(OutcomeKind.CaughtUp), 0.5, 0.9);
        var section = RegionSection.Of(findings)!;
        MessageAssert.Fits("V2 never recovers in 0 % if the write rate is up to …, and in 100 % from … on", section.Heading);
        Assert.Contains(OutcomeRegion.NeverRecovers, MapOf(section).Regions);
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

    /// <summary>Writes wait for the only replica, so it misses nothing. V1 still rebuilds, but the map is of V2.</summary>
    [Theory]
    [InlineData(_outages, true)]
    [InlineData("\"1min\"", true)]
    [InlineData(_outages, false)]
    public void A_picture_in_one_colour_gets_no_slide(string outage, bool writesWait)
    {
        var parameters = $""" "replicas": {(writesWait ? 1 : 2)}, "retention_time": "none", "catchup_rate": "1M/s" """;
        Assert.Equal(writesWait, SectionOf(parameters, outage: outage) is null);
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

    private static string TextOf(Figure figure) => string.Join(
        ' ', XDocument.Parse(Drawn.Alone(figure)).Descendants().Where(one => one.Name.LocalName == "text").Select(one => one.Value));

    private static OutcomeMap MapOf(ReportSection section) => (OutcomeMap)section.Slide!.Picture;

    private static ReportSection? SectionOf(string parameters, string versions = """ "v1", "v1_5", "v2" """, string outage = _outages) =>
        RegionSection.Of(FindingsOf(parameters, versions, outage));

    private static SweepFindings FindingsOf(string parameters, string versions, string outage)
    {
        var config = Configs.Parse($$"""
            {
              "name": "calm", "count": 1500, "protocols": [{{versions}}], "weather": { "outage": {{outage}} },
              "parameters": { "write_rate": { "log_uniform": ["500/s", "20k/s"] }, {{parameters}} }
            }
            """);
        return new SimulatedFindings(config, 1500).Findings.WithMaps().WithCluster();
    }
}
