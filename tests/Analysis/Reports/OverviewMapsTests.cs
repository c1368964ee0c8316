using System.Xml.Linq;
using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>The overview maps of a sweep in which one link fails and nothing else happens, so that the retention alone decides.</summary>
public sealed class OverviewMapsTests
{
    private const string Choice = """{ "choice": ["64MiB", "256MiB", "1GiB"] }""";
    private const int Count = 12_000;

    private static readonly SweepFindings _findings = new SimulatedFindings(ConfigOf(Choice), Count).Findings;

    [Fact]
    public void The_first_map_has_a_scale_and_each_label_names_the_band_that_it_is_in()
    {
        var figure = RegionSection.FromCounts(_findings).Figures[0].Wide;
        MessageAssert.InOrder(figure.Title, "longer the outage", "V2 catches up");
        var drawn = XDocument.Parse(Drawn.Alone(figure)).Descendants().ToLookup(element => (string?)element.Attribute("class") ?? "");
        var labels = ((MapRowFigure)figure).Layout.Pictures.SelectMany(picture => picture.Value.Labels).ToList();
        Assert.InRange(labels.DistinctBy(label => label.Text).Count(), 2, 6);
        Assert.All(labels, label => Assert.Equal(ShareScale.CaughtUp.Looks[label.Kind].Label, label.Text));
        Assert.Contains(drawn["detail"], text => text.Value == "share caught up:");
    }

    [Fact]
    public void Five_versions_fit_one_low_row_and_the_title_claims_only_what_the_map_shows()
    {
        var config = Configs.Parse("""
            {
              "name": "band", "count": 2000, "protocols": ["v1", "v1_5", "v2", "v2_shared_control", "v2_1", "v2_2"],
              "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "catchup_rate": "20k/s" },
              "weather": { "outage": { "log_uniform": ["1s", "1d"] } }
            }
            """);
        var findings = new SimulatedFindings(config, 2000).Findings;
        var content = OverviewMaps.Of(findings, findings.Counts.Maps[0], "regions", ShareScale.CaughtUp);
        var figure = new MapRowFigure(content, FigureShape.Wide);
        Assert.Equal(["V1", "V1.5", "V2", "V2.1", "V2.2"], content.Panels.Select(map => map.Heading));
        Assert.Equal("The longer the outage, the less often V2 catches up", figure.Title);
        Assert.InRange(figure.HeightPx, 300, 360);
        Assert.Equal("regions-not-recovered", RegionSection.FromCounts(findings).Figures[1].Wide.Name);
    }

    [Fact]
    public void The_fine_cells_match_the_outcomes_of_their_scenarios()
    {
        var (config, fine) = (_findings.Config, _findings.Counts.Find<FineMaps>()!);
        var (source, timeline, state) = (config.CreateSource(), new Fault[ScenarioSource.TimelineCapacity], new TrialState());
        var (varied, trials) = (new double[source.VariedCount], new List<(double OutageS, double Rate, double Bytes, Fate Fate)>());
        for (var index = 0; index < Count; index++)
        {
            var faults = source.Draw(index, out var drawn, timeline, varied, out var weather);
            var outcome = Simulation.Run(ProtocolVersion.V2, new Scenario(in drawn, timeline.AsSpan(0, faults)), ref state);
            trials.Add(
                (weather.FirstOutageS, drawn.WriteRatePerS, drawn.RetentionBytes, Fates.Of(outcome.Ended, outcome.Path, outcome.Explicit)));
        }

        Assert.Equal(
            (96, 72, 48, 36),
            (fine.First!.X.CellCount, fine.First.Y.CellCount, fine.ByRetention!.X.CellCount, fine.ByRetention.Y.CellCount));
        foreach (var counts in (OutcomeLayers[])[fine.First, fine.ByRetention])
        {
            var cells = trials.CountBy(trial => (
                Layer: counts == fine.First ? 0 : fine.RetentionAxis!.CellOf(trial.Bytes), X: counts.X.CellOf(trial.OutageS),
                    Y: counts.Y.CellOf(trial.Rate), trial.Fate));
            Assert.All(cells, cell => Assert.Equal(cell.Value, counts.CellAt(cell.Key.Layer, 2, cell.Key.X, cell.Key.Y)[cell.Key.Fate]));
        }

        Assert.Equal(_findings.Summary.Protocols[1].Fates, fine.First.TotalOf(0, 1));
    }

    [Theory]
    [InlineData(100_000, 24, 18)]
    [InlineData(200_000, 48, 36)]
    [InlineData(3_400_000_000, 96, 72)]
    public void More_scenarios_give_smaller_cells(long scenarios, int columns, int rows)
    {
        var regions = OverviewMaps.SharesOf(_findings with { Scenarios = scenarios }, _findings.Counts.Maps[0], 2);
        Assert.Equal((columns, rows), (regions.X.CellCount, regions.Y.CellCount));
        Assert.Equal(_findings.Summary.Protocols[2].Fates, regions.Within(0, 1, 0, 1));
    }

    [Fact]
    [Heavy]
    public void Catch_ups_end_where_the_missed_WAL_reaches_each_retention()
    {
        var content = OverviewMaps.ByRetention(_findings)!;
        Assert.Equal(
            ["64 MiB", "256 MiB", "1 GiB"], content.Panels.Select(map => map.Heading.Replace('\u00a0', ' ')));
        foreach (var (map, entries) in content.Panels.Zip((double[])[1 << 14, 1 << 16, 1 << 18]))
        {
            var (x, y) = (content.X.FractionOf(entries / 1000), content.Y.FractionOf(1000));
            Assert.Equal((5, 0), (map.Outlines.KindAt(x - 0.1, y), map.Outlines.KindAt(x + 0.1, y)));
        }

        Assert.Contains(
            ReportSlides.Draw(new SweepReport(_findings.Config, Count, _findings.Counts)), slide => slide.Name == "slide-retention.png");
    }

    [Fact]
    public void The_titles_of_the_slides_quote_the_shares_that_they_draw()
    {
        var shares = _findings.Settings!.Varied[0].Fates[2].Select(bar => NumberText.Percent((double)bar.CaughtUp / bar.Total)).ToList();
        MessageAssert.InOrder(SettingSlide.Of(_findings)!.Title, "64 MiB to 1 GiB", $"rises from {shares[0]} to {shares[^1]} under V2");
        var times = new SimulatedFindings(ConfigOf(Choice), 2000);
        var late = times.Trials.Where(trial => trial.Version == ProtocolVersion.V2 && !double.IsNaN(trial.Outcome.RecoveryS))
            .Average(trial => trial.Outcome.RecoveryS > 60 ? 1.0 : 0);
        MessageAssert.InOrder(RecoverySlide.Of(times.Findings)!.Title, $"After 1 min, {NumberText.Percent(late)} of", "under V2");
    }

    [Fact]
    public void A_range_of_retentions_is_shown_as_five_narrow_ranges()
    {
        var content =
            OverviewMaps.ByRetention(new SimulatedFindings(ConfigOf("""{ "log_uniform": ["4MiB", "4GiB"] }"""), 24_000).Findings)!;
        Assert.Equal(
            ["8–16 MiB", "32–64 MiB", "128–256 MiB", "512 MiB–1 GiB", "2–4 GiB"],
            content.Panels.Select(map => map.Heading.Replace('\u00a0', ' ')));
    }

    [Fact]
    public void The_folder_of_an_earlier_release_still_gets_an_overview_map()
    {
        var findings = new SimulatedFindings(ConfigOf(Choice).CountedAs("counts 9, 3 maps 0"), 600).Findings;
        Assert.Equal(
            ["regions", "regions-detail", "regions-retention"],
            RegionSection.FromCounts(findings).Figures.Select(figure => figure.Wide.Name));
    }

    [Fact]
    public void A_cell_in_which_most_never_recover_has_no_median()
    {
        var config = Configs.Parse("""
            {
              "name": "slow", "count": 300, "protocols": ["v2"], "weather": { "outage": { "uniform": ["10s", "1min"] } },
              "parameters": { "write_rate": { "uniform": ["1k/s", "2k/s"] }, "catchup_rate": { "of": "write_rate", "times": 0.5 } }
            }
            """);
        var findings = new SimulatedFindings(config, 300).Findings;
        Assert.Equal(300, findings.Summary.Protocols[0].Fates.NotRecovered);

        // The section itself draws nothing, because every scenario has the same outcome.
        Assert.Empty(RegionSection.FromCounts(findings).Figures);
        var figure = MapFigures.OverviewAndDetailed(findings, RegionSection.FirstMap(findings)!, "regions").First();
        var grid = SvgWriter.WriteForPage(figure.Wide, Stream.Null)[0];
        var median = grid.Fields.ToList().FindIndex(field => field.Label == "median recovery");
        Assert.Equal(
            ["never"], new PlotArea(default, grid.X, grid.Y).Cells.Select(cell => grid.ValuesAt(cell.X, cell.Y)?[median]).OfType<string>()
                .Distinct());
    }

    [Fact]
    public void A_page_that_is_too_large_leaves_the_notes_of_folded_figures_to_their_files()
    {
        string PageWith(int letters) => PageWriter.Write(new ReportPage("t", "", "", [], [], [RegionSection.FromCounts(_findings) with
        {
            Paragraphs = [.. Enumerable.Repeat(new string('a', 1000), letters / 1000)],
        }]));
        var small = PageWith(0);
        var large = PageWith(PageWriter.MostBytes - Encoding.UTF8.GetByteCount(small) + 1000);
        Assert.InRange(Encoding.UTF8.GetByteCount(large), 0, PageWriter.MostBytes);
        Assert.Equal((3, 2), (small.Split("application/json").Length, large.Split("application/json").Length));
        Assert.Contains("open <a href=\"regions-retention.svg\">", large, StringComparison.Ordinal);

        // If that is not enough, the figure itself goes.
        var full = PageWith(PageWriter.MostBytes);
        Assert.Contains("too large for the page:</span>\n<a href=\"regions-retention.svg\">", full, StringComparison.Ordinal);
        Assert.DoesNotContain("id=\"regions-retention-figure\"", full, StringComparison.Ordinal);
    }

    private static SweepConfig ConfigOf(string retention) => Configs.Parse($$"""
        {
          "name": "calm", "count": {{Count}}, "protocols": ["v1", "v1_5", "v2"],
          "parameters": { "write_rate": { "log_uniform": ["500/s", "20k/s"] }, "retention_bytes": {{retention}} },
          "weather": { "outage": { "log_uniform": ["1s", "1h"] } }
        }
        """);
}
