using System.Text.RegularExpressions;
using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Slides;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.Analysis.Studies.RegionMaps;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The report's map: its panels, its rows and its words.</summary>
public sealed class RegionSlideTests
{
    private const string _fiveRetentions = """ "retention_bytes": { "choice": ["64MiB", "256MiB", "1GiB", "2GiB", "4GiB"] } """;
    private const string _modes = """ "durability": { "choice": ["best_effort", "sync_quorum", "sync_all"] }, """;

    [Theory]
    [Heavy]
    [Sampled]
    [InlineData("boundaries", 3)]
    [NightlyData("failover", 1)]
    public void The_cells_of_every_panel_agree_with_the_stored_rows(string name, int rowCount)
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(
            ExitCode.Done, "run", name, "--count", "12k", "--set", "rows=all", "--set", "seed=77", "--no-report", "--out", folder.Path);
        var (sweep, counted) = StoredSweep.Count(new(folder.Path), new(TextWriter.Null, TextWriter.Null, false, false, 80, true), default);
        var report = new SweepReport(sweep.Config, counted.Scenarios, counted.Counts, new(default));
        var map = FirstMap.OfSweep(report.Findings, sample: null)!;
        Assert.Equal((MapSource.Counts, rowCount, 4 * rowCount), (map.Source, map.Rows.Count, map.Panels.Count()));
        var stored = StoredRows.Of(folder.Path).Where(row => row.GetValueOrDefault("durability", "sync_quorum") == "sync_quorum").ToList();
        foreach (var (retention, panels) in map.Rows)
        {
            foreach (var (version, cells) in panels)
            {
                var byCell = stored.Where(row => row["protocol"] == version.Name)
                    .Where(row => rowCount == 1 || row.Number("retention_bytes") == retention!.ToBytes)
                    .ToLookup(row => (cells.X.CellOf(row.Number("outage_s")), cells.Y.CellOf(row.Number("write_rate_per_s"))));
                Assert.All(PlotArea.CellsOf(cells.X, cells.Y), at => AssertCounts(cells[at.X, at.Y], byCell[at]));
            }
        }
    }

    [Fact]
    public void The_page_has_three_retentions_and_the_slide_the_one_where_the_versions_differ_most()
    {
        var section = RegionSection.Of(FindingsOf(_fiveRetentions))!;
        MessageAssert.InOrder(TextOf(section.Picture!.Wide), "With 4 GiB", "V1", "V1.5", "V2", "With 1 GiB", "With 64 MiB");
        Assert.Equal(4L << 30, Assert.Single(((OutcomeMap)section.Slide!.Picture).Rows).Retention!.ToBytes);

        // V2 recommended ignores the retention, so V2 is farthest from it with the least.
        var map = FindingsOf(_fiveRetentions, """ "v2", "v2_recommended" """).RegionMap!;
        Assert.Equal(64 << 20, map.OnSlide.Retention!.ToBytes);
    }

    /// <summary>
    /// The axes span 8.88 and 5.97 natural logarithms. The 11.2 % of the writes above 200 MiB/s never catch up. Below them, V2 loses a
    /// triangle with sides of 4.48, which is 18.9 %. V1.5 keeps the 64.2 % of the outages up to 5 min, less a triangle of 1.6 %.
    /// </summary>
    [Fact]
    public void The_title_has_the_shares_that_the_areas_give()
    {
        var title = RegionSection.Of(Proposal)!.Heading;
        MessageAssert.Fits("With 16 GiB of retention, V2 catches up in … % of outages, and V1.5 in … %; V1.5 never recovers in … %", title);
        var shares = Regex.Matches(title, @"(\d+)\s%").Select(share => double.Parse(share.Groups[1].Value, CultureInfo.InvariantCulture));
        Assert.Equal([69.9, 55.4, 11.2], shares, (expected, shown) => Math.Abs(expected - shown) < 1.5);
    }

    /// <summary>With the title's retention, a patched V1.5 catches up wherever the missed WAL fits, as V2 does.</summary>
    [Fact]
    [Heavy]
    public void A_remark_gives_the_patched_share_on_the_terms_of_the_title()
    {
        var remarks = RegionSection.Of(Proposal.WithRows())!.Remarks;
        var line = remarks.Single(remark => remark.Contains("patched", StringComparison.Ordinal));
        MessageAssert.Fits("A patched V1.5 (streaming, no WAL timer) catches up in about … % here. Overall, it …", line);
        Assert.InRange(int.Parse(Regex.Match(line, @"about (\d+)").Groups[1].Value, CultureInfo.InvariantCulture), 67, 72);
    }

    [Fact]
    public void Each_edge_is_named_once_and_each_region_is_labelled()
    {
        var section = RegionSection.Of(Proposal)!;
        foreach (var text in section.Picture!.Shapes.Append(section.Slide!.Figure).Select(TextOf))
        {
            string[] edges = ["missed WAL = retention", "WAL kept 5 min", "writes = replay rate"];
            Assert.All(edges, edge => Assert.Equal(1, Regex.Count(text, edge)));
            MessageAssert.Names(text, "catches up", "rebuilds", "never recovers");
        }
    }

    [Theory]
    [InlineData(_fiveRetentions + """, "catchup_rate": "8k/s" """, ThreeVersions + """, "v2_recommended" """, Outages)]
    [InlineData(""" "retention_bytes": { "log_uniform": ["8MiB", "8GiB"] }, "catchup_rate": "15k/s" """, ThreeVersions, Outages)]
    [InlineData(""" "retention_bytes": "2GiB", "catchup_rate": "3k/s" """, "\"v1_5\"", """{ "log_uniform": ["100ms", "1d"] }""")]
    [InlineData(""" "retention_bytes": "4GiB" """, ThreeVersions, """{ "choice": ["10s", "2min", "4min", "10min", "1h"] }""")]
    public void No_labels_overlap_on_the_page_on_a_phone_or_on_the_slide(string parameters, string versions, string outage)
    {
        foreach (var findings in (SweepFindings[])[Proposal, FindingsOf(parameters, versions, outage)])
        {
            var section = RegionSection.Of(findings)!;
            Assert.Empty(section.Picture!.Shapes.Append(section.Picture.File).SelectMany(Drawn.Faults));
            Assert.Empty(DrawnLabel.Faults(DrawnLabel.Of(ReportSlides.Of(section.Slide!)), Slide.WidthPx, Slide.HeightPx));
        }
    }

    [Fact]
    public void The_panels_fill_the_room_of_a_slide()
    {
        var room = new Room(0, 0, 750, 280);
        var (layout, _, legends) = ((OutcomeMap)RegionSection.Of(Proposal)!.Slide!.Picture).ToPicture().Fit(room);
        Assert.InRange(layout.BottomPx + legends.Sum(legend => legend.HeightAt(room.Width)), 279, 280);
        Assert.InRange(layout.Maps[^1].Box.Right, 745, 750);
    }

    [Fact]
    public void Of_many_versions_the_three_generations_and_V2_recommended_get_a_panel() => Assert.Equal(
        ["V1", "V1.5", "V2", "V2 recommended"],
        FindingsOf(_fiveRetentions, """ "v2_amended", "v2_recommended", "v2_3", "v2", "v1_5", "v1" """).RegionMap!.OnSlide.Panels
            .Select(panel => panel.Version.Label));

    [Theory]
    [InlineData(_fiveRetentions)]
    [InlineData(""" "retention_bytes": "1GiB" """)]
    public void Of_several_durability_modes_every_panel_has_only_one(string retention)
    {
        var findings = FindingsOf(retention, more: _modes);
        var (map, drawn) = (findings.RegionMap!, new ScenarioBuffer(findings.Config.CreateSource()));
        var ofMode = Enumerable.Range(0, 3000).Select(scenario => drawn.Draw(scenario).Parameters)
            .Where(one => one.Durability == Durability.SyncQuorum).CountBy(one => one.RetentionBytes).ToDictionary();
        Assert.Equal((MapSource.Counts, Durability.SyncQuorum), (map.Source, map.Mode));
        Assert.All(map.Rows, row => Assert.All(row.Panels, panel => Assert.Equal(ofMode[row.Retention!.ToBytes], panel.Cells.All.Total)));
        MessageAssert.Names(RegionSection.Of(findings)!.Slide!.Line, "Under sync_quorum, ");
    }

    [Fact]
    public void A_variant_with_its_own_retention_gets_the_same_scenarios_as_the_others()
    {
        const string Versions = """ { "name": "roomy", "of": "v2", "parameters": { "retention_bytes": "1GiB" } }, "v1_5" """;
        var map = FindingsOf(_fiveRetentions, Versions).RegionMap!;
        Assert.Equal(3, map.Rows.Count);
        static IEnumerable<long> TotalsOf(RegionPanel panel) => panel.Cells.Each.Select(cell => cell.Total);
        Assert.All(map.Rows, row => Assert.Equal(TotalsOf(row.Panels[0]), TotalsOf(row.Panels[1])));
    }

    /// <summary>Releases 3 to 15 counted V1.5 and V2 by retention, and V1 only in large cells.</summary>
    [Theory]
    [InlineData(_fiveRetentions, "V1.5 V2", true)]
    [InlineData(""" "retention_bytes": "1GiB" """, "V1 V1.5 V2", false)]
    public void An_older_folder_draws_what_it_counted(string retention, string versions, bool lacksPanel)
    {
        var today = FindingsOf(retention);
        var config = today.Config;
        Dictionary<string, IBatchCounts?> blocks = new() { ["fine_maps"] = new FineMaps(config) };
        var counts = new SweepAccumulator(new MapPlan(config).Maps, config.Protocols.Count, ProtocolPair.Of(config.Protocols), blocks);
        counts.AddSaved(today.Counts.Save());
        var older = SimulatedFindings.In(counts, config, 3000, hasFailover: false).WithMaps();
        var map = older.RegionMap!;
        Assert.Equal((MapSource.Counts, versions), (map.Source, string.Join(' ', map.OnSlide.Panels.Select(panel => panel.Version.Label))));
        Assert.Equal(today.RegionMap!.OnSlide.Of(ProtocolVersion.V2).Cells.Each, map.OnSlide.Of(ProtocolVersion.V2).Cells.Each);
        Assert.Equal(lacksPanel, RegionSection.Of(older)!.Remarks.Any(one => one.Contains("did not count V1 ", StringComparison.Ordinal)));
    }

    /// <summary>At the highest retention, the few large cells of this sweep all catch up.</summary>
    [Fact]
    public void The_slide_shows_a_row_in_which_catch_up_ends()
    {
        var config = ConfigReader.Load(Golden.PathOf("configs/boundaries.json")).With([ProtocolVersion.V2]).EndingAt(300);
        var map = new SimulatedFindings(config, 300).Findings.WithMaps().RegionMap!;
        Assert.Single(map.Rows[0].Panels[0].Regions);
        Assert.Equal(2, map.OnSlide.Panels[0].Regions.Count);
    }

    [Fact]
    public void A_sweep_in_which_only_the_outage_varies_gets_each_version_on_one_cluster()
    {
        var config = Configs.Parse($$"""
            { "name": "one", "count": 500, "parameters": { "write_rate": "5k/s" }, "weather": { "outage": {{Outages}} } }
            """);
        var findings = new SimulatedFindings(config, 500).Findings.WithMaps();
        Assert.Equal((MapSource.Cluster, config.Protocols.Count), (findings.RegionMap!.Source, findings.RegionMap!.Panels.Count()));
        var section = RegionSection.Of(findings)!;
        MessageAssert.Names(section.Slide!.Line, "Only the white line is this config");
        MessageAssert.Names(string.Join(' ', TerminalMap.Lines(findings, 120, hasColour: false)), "what if", "19.5 MiB/s");
        Assert.Empty(section.Picture!.Shapes.SelectMany(Drawn.Faults));
    }

    [Fact]
    public void A_rare_retention_gets_no_row() => Assert.Equal(
        1 << 30,
        FindingsOf(""" "retention_bytes": { "choice": { "values": ["8MiB", "64MiB", "1GiB", "4GiB"], "weights": [1, 1, 90, 1] } } """)
            .RegionMap!.Rows.Single().Retention!.ToBytes);

    [Fact]
    public void A_sample_draws_the_map_if_the_entry_size_varies()
    {
        var section = RegionSection.Of(FindingsOf(""" "entry_bytes": { "choice": ["1KiB", "16KiB"] } """))!;
        var shown = $"{TextOf(section.Picture!.Wide)} {section.Remarks[0]}";
        MessageAssert.Names(shown, "missed WAL = retention", "MiB/s", "3,000 scenarios of a sample");
    }

    [Theory]
    [InlineData(20, false)]
    [InlineData(21, true)]
    public void Where_over_one_in_five_never_recover_is_a_third_region(int of100, bool isThird) => Assert.Equal(
        isThird ? OutcomeRegion.NeverRecovers : OutcomeRegion.CatchesUp, OutcomeRegions.Of(new(100 - of100, 0, 0, of100)));

    /// <summary>Writes wait for the only replica, so it misses nothing. V1 still rebuilds, but everywhere.</summary>
    [Theory]
    [InlineData(Outages, true)]
    [InlineData("\"1min\"", true)]
    [InlineData(Outages, false)]
    public void A_picture_whose_panels_each_have_one_colour_gets_no_slide(string outage, bool writesWait)
    {
        var parameters = $""" "replicas": {(writesWait ? 1 : 2)}, "retention_time": "none", "catchup_rate": "1M/s" """;
        Assert.Equal(writesWait, RegionSection.Of(FindingsOf(parameters, outage: outage)) is null);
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
}
