using WalSweep.Tests.Analysis;
using WalSweep.Tests.Analysis.Studies;
using WalSweep.Tests.Sweep.Config;
using static WalSweep.Tests.Slides.ReviewTests;

namespace WalSweep.Tests.Slides;

/// <summary>A slide's title states what its picture shows, and the picture has only what an audience needs.</summary>
[Heavy]
public sealed class StorySlideTests
{
    private const int _scenarios = 1000, _ofBoundaries = 4096;

    /// <summary>Writes often outrun the replay. V2 rebuilds those replicas, and V1.5 strands many.</summary>
    private static readonly Lazy<Swept> _rounds = new(() => Sweep("""
        "sampling": "random",
        "parameters": {
          "write_rate": { "uniform": ["20k/s", "170k/s"] }, "catchup_rate": "150k/s", "volume_bytes": "100GiB", "rebuild_rate": "2GB/s",
          "wal_capacity_bytes": "64GiB", "retention_bytes": { "log_uniform": ["1GiB", "32GiB"] }
        },
        "weather": { "outage": { "uniform": ["1s", "120s"] }, "restart_probability": 0.7 }
        """));

    /// <summary>Writes stop during an outage, so no backlog grows.</summary>
    private static readonly Lazy<Swept> _nvme = new(() => Sweep("""
        "durability": "sync_all",
        "parameters": {
          "replicas": 1, "write_rate": { "log_uniform": ["2k/s", "100k/s"] }, "catchup_rate": "1500MiB/s", "latency": "30us",
          "fsync": "30us", "volume_bytes": { "log_uniform": ["100GiB", "2TiB"] }, "rebuild_rate": "2GiB/s",
          "wal_capacity_bytes": "64GiB", "retention_bytes": "4GiB", "rebuild_tail": "held"
        },
        "weather": { "outage": { "log_uniform": ["200ms", "30min"] }, "restart_probability": 0.7, "address_change_probability": 0.2 }
        """));

    private static readonly Lazy<Swept> _wan = new(() => Sweep("""
        "durability": "best_effort", "weather": { "outage": { "log_uniform": ["1s", "6h"] } },
        "parameters": {
          "replicas": 1, "write_rate": { "log_uniform": ["1MiB/s", "40MiB/s"] }, "catchup_rate": "60MiB/s", "latency": "40ms",
          "volume_bytes": "500GiB", "rebuild_rate": "60MiB/s", "wal_capacity_bytes": "200GiB", "retention_bytes": "8GiB",
          "rebuild_tail": "held"
        }
        """));

    private static readonly Lazy<SweepFindings> _failover = new(() => ReportOf("failover", 4096).Findings);

    private static readonly Lazy<SweepFindings> _boundaries = new(() => ReportOf("boundaries", _ofBoundaries).Findings);

    private static readonly ProtocolVersion _v15 = ProtocolVersion.V15, _v2 = ProtocolVersion.V2;

    [Fact]
    public void The_scorecard_has_the_shares_of_the_trials()
    {
        var (report, simulated) = _rounds.Value;
        var card = new Scorecard(report.Findings).Rows.ToDictionary(row => row.Name);
        foreach (var version in new[] { _v15, _v2 })
        {
            var outcomes = simulated.Trials.Where(trial => trial.Version == version).Select(trial => trial.Outcome).ToList();
            double ShareOf(Func<Outcome, bool> has) => (double)outcomes.Count(has) / _scenarios;
            Assert.Equal(ShareOf(one => one.Rebuilds > 0 || one.Ended != Ending.Completed), card["no_rebuild"].Of(version).Value, 9);
            Assert.Equal(ShareOf(one => one.Ended != Ending.Completed), card["not_recovered"].Of(version).Value, 9);
            Assert.Equal(outcomes.Max(one => one.WalPeakBytes), card["peak_wal"].Of(version).Value);
        }

        Assert.InRange(card["not_recovered"].Of(_v15).Value, 0.05, 0.3);
    }

    [Fact]
    public void The_scorecard_has_the_same_rows_whoever_wins_but_a_shared_link_only_if_a_version_streams()
    {
        static IEnumerable<string> RowsOf(SweepFindings findings) => new Scorecard(findings).Rows.Select(row => row.Name);
        string[] all =
        [
            "no_rebuild", "not_recovered", "not_recovered_shared", "write_stall", "peak_wal", "write_stall_control_outage",
            "no_rebuild_restart", "lost_writes", "leaks", "unavailable_s_mean", "without_writes_s_mean", "safe",
        ];
        Assert.All([_rounds, _nvme, _wan], swept => Assert.Equal(all, RowsOf(swept.Value.Report.Findings)));
        Assert.Equal(all.Except(["not_recovered_shared"]), RowsOf(ReportOf("regions", 300, ConfigChange.OfVersions("v1,v1_5")).Findings));
    }

    /// <summary>The rows that no other table has are held against sweeps that a user would write for them.</summary>
    [Fact]
    public void The_scorecard_of_boundaries_shows_the_costs_of_V2_beside_its_gains()
    {
        var findings = _boundaries.Value;
        var card = new Scorecard(findings).Rows.ToDictionary(row => row.Name);
        double Share(ProtocolVersion version, Func<Outcome, bool> has, params ConfigChange[] changes)
        {
            var config = ConfigReader.LoadChanged(ShippedConfigs.PathOf("boundaries"), changes);
            var trials = new VersionTrials(config, version, default).FinishRange(0, _ofBoundaries);
            return trials.Average(trial => has(trial.Outcome) ? 1 : 0);
        }

        ConfigChange restart = new("--set", "weather", """{ "outages": 0, "primary_losses": 1, "primary_loss": "1min" }""");
        foreach (var version in new[] { _v15, _v2, ProtocolVersion.V2Recommended })
        {
            Assert.Equal(Share(version, one => one.Rebuilds > 0, restart), card["no_rebuild_restart"].Of(version).Value, tolerance: 0.002);
        }

        var stranded = Share(_v2, one => one.Ended != Ending.Completed, Parameter("rebuild_tail", "shared"));
        Assert.Equal(stranded, card["not_recovered_shared"].Of(_v2).Value, 9);

        var section = OutcomeSection.Of(findings)!;
        var table = (ScoreTable)section.Slide!.Picture;
        string Ranks(string label) => string.Join(' ', table.Lines.Last(line => line.Label == label).Cells.Select(cell => cell.Rank));
        Assert.Equal(["V1", "V1.5", "V1.5 patched", "V2", "V2 recommended"], table.Columns);
        Assert.Equal("Worst Between Best Best Best", Ranks("loses writes"));
        Assert.Equal(["found", "found", "not found", "found", "not found"], table.Lines[^1].Cells.Select(cell => cell.Text));
        MessageAssert.Fits(
            "Against V1.5, V2 cuts lost writes from 3.… % of failovers to none unless a disk dies. "
                + "Mean downtime rises for reads (… s → … min), and falls for writes (… → … min)",
            section.Heading);
        Assert.Equal("Every version has the config's settings.", section.Slide.Line);
        var shared = table.Lines.Single(line => line.Label == "the same on a shared link").Cells;
        var chase = string.Join(' ', ChaseSection.Of(findings)!.Remarks);
        MessageAssert.Has($"other replicas too: {shared[3].Text} of all under V2, against {shared[1].Text} under V1.5.", chase);
        MessageAssert.Has("V1.5 leaves writes stuck in … of all scenarios.", chase);
        Assert.Equal("Worst Worst Between Between Best", Ranks("Primary restarts: no rebuild"));

        // V1.5 strands 1.2 % and V2 1.0 %. That gap is not clear, but only one of them is the worst.
        Assert.Equal("Worst Worst Between Between Best", Ranks("the same on a shared link"));
        Assert.Equal("Worst Best Best Best Best", Ranks("stalls writes over a minute"));
    }

    /// <summary>The first row has peaks of WAL in GiB, and the others shares of stranded replicas in percent.</summary>
    [Theory]
    [InlineData(49, 846, 1021, true)]
    [InlineData(0.5, 1.0, 1.2, false)]
    [InlineData(0.001, 20, 50, false)]
    public void A_number_shares_the_cross_if_the_best_is_far_from_both(double best, double number, double worst, bool isNear) =>
        Assert.Equal(isNear, worst <= number * Scorecard.NearTimes([best, number, worst]));

    /// <summary>No control plane fails in this config. V1.5 ignores its lease, and every version with a safe failover obeys it.</summary>
    [Fact]
    public void The_scorecard_shows_who_stalls_while_the_control_plane_is_down()
    {
        var table = (ScoreTable)OutcomeSection.Of(_rounds.Value.Report.Findings)!.Slide!.Picture;
        var cells = table.Lines.Single(line => line.Label == "Control plane down: stalls").Cells;
        Assert.Equal(["V1.5", "V1.5 patched", "V2", "V2 recommended"], table.Columns);
        Assert.Equal([new("none", Rank.Best), .. Enumerable.Repeat(new ScoreCell("100\u00a0%", Rank.Worst), 3)], cells);
    }

    [Fact]
    public void The_next_step_has_the_mean_peak_of_WAL_that_falls_beside_the_worst()
    {
        var row = ((WordTable)ChangeSection.Of(_boundaries.Value)!.Slide!.Picture).Rows[0];
        MessageAssert.Fits("mean peak WAL 6… → … GiB", row[1]);
        MessageAssert.Fits("worst peak still … GiB", row[2]);
    }

    [Fact]
    [Nightly]
    public void The_scorecard_says_that_it_omits_best_effort() =>
        MessageAssert.Has("the last five rows omit best effort", OutcomeSection.Of(_failover.Value)!.Slide!.Line);

    /// <summary>A copy at 20 MiB/s never ends on a link that also carries 30 MiB/s of writes.</summary>
    [Fact]
    public void A_shared_link_can_be_the_main_cost_and_a_tie_is_no_gain()
    {
        var findings = Sweep("""
            "weather": { "outage": { "log_uniform": ["5s", "1h"] } },
            "parameters": {
              "write_rate": "30MiB/s", "catchup_rate": "200MiB/s", "volume_bytes": "400GiB", "wal_capacity_bytes": "128GiB",
              "retention_bytes": "4GiB", "rebuild_rate": { "log_uniform": ["20MiB/s", "500MiB/s"] }
            }
            """).Report.Findings;
        MessageAssert.Has("but raises stranded replicas on a shared link from none to", OutcomeSection.Of(findings)!.Heading);
        var row = ((WordTable)ChangeSection.Of(findings)!.Slide!.Picture).Rows[0];
        MessageAssert.Fits("Keep WAL only while needed|mean peak WAL …|…", string.Join('|', row));
    }

    /// <summary>Here a few failovers wait very long for a second replica, so the median would hide most of the cost.</summary>
    [Fact]
    [Nightly]
    public void The_cost_of_confirming_a_new_primary_is_the_mean()
    {
        var findings = _failover.Value;
        var ofTunedV2 = findings.NextStep!.OfDeadDisks.Before.TextOf(Measure.WithoutPrimary);
        var cost = ((WordTable)ChangeSection.Of(findings)!.Slide!.Picture).Rows[^1][2];
        MessageAssert.Fits($"mean failover time {ofTunedV2} → … min", cost);
    }

    [Fact]
    public void The_questions_take_five_of_many_versions_and_a_label_of_ones_own_gets_no_apostrophe()
    {
        const string Versions = """
            ["v1", "v1_5", "v1_5_built", "v2_amended", { "name": "ours", "label": "Ours", "of": "v2", "parameters": { "max_rounds": 99 } }]
            """;
        var report = ReportOf("regions", 1000, new ConfigChange("--set", "protocols", Versions));
        var section = QuestionSection.Of(report.Findings)!;
        var (onSlide, onPage) = ((ScoreTable)section.Slide!.Picture, (ScoreTable)section.Picture!.File.Picture);
        Assert.Equal((5, 6), (onSlide.Columns.Count, onPage.Columns.Count));
        Assert.Subset(onSlide.Columns.ToHashSet(), new HashSet<string> { "V1.5", "V1.5 patched", "Ours" });
        Assert.DoesNotMatch("Ours's|Build Ours with", PageWriter.Write(report.Page()).Replace("&#39;", "'", StringComparison.Ordinal));
    }

    [Fact]
    public void V1_5_leads_the_lost_writes_and_the_lag_limit_is_one_bar_with_its_cost_and_date()
    {
        var findings = ReportOf("regions", 3000).Findings;
        var test = SafetyTestConfig.Of(findings.Config.With([ProtocolVersion.V15, Variant.V15WithLagLimit]));
        double Share(ProtocolVersion version, Func<FinishedTrial, bool> isHarmed) =>
            new VersionTrials(test, version, default).FinishRange(0, 3000).Average(trial => isHarmed(trial) ? 1 : 0);
        double Lost(ProtocolVersion version) => Share(version, trial => trial.Outcome.LostEntries > 0);
        var neverResume = NumberText.RarePercent(Share(Variant.V15WithLagLimit, trial => trial.HeldBackAtEnd == 1));

        var section = LossSection.Of(findings);
        var slide = section.Slide!;

        Assert.Equal(
            [("V1.5", Lost(_v15)), ("V1.5 with a lag limit", Lost(Variant.V15WithLagLimit)), ("V1.5 patched", 0), ("V2", 0)],
            ((HarmBars)slide.Picture).Bars.Skip(1).Select(bar => (bar.Label, bar.Share)));
        MessageAssert.Names(string.Join(' ', section.Remarks), "2 April 2026", $"writes never resume in {neverResume}");
        var ofV15 = NumberText.RarePercent(Lost(_v15));
        MessageAssert.Fits($"V1.5 loses writes in {ofV15} of 3,000 failovers soon after a replica drops out; …", slide.Title);
        Assert.EndsWith("V2 loses none, unless a disk dies", slide.Title, StringComparison.Ordinal);
    }

    [Fact]
    public void Lost_writes_under_best_effort_are_named_as_such() =>
        MessageAssert.Names(LossSection.Of(_wan.Value.Report.Findings).Slide!.Line, "Under best effort");

    [Fact]
    public void Losses_that_the_bars_leave_out_get_their_share_in_the_line()
    {
        var trials = new SimulatedFindings(_failover.Value.Config, 4096).Trials;
        var ofBestEffort = trials.Where(trial => trial.Version == _v2 && trial.Mode == Durability.BestEffort);
        var lost = NumberText.Percent(ofBestEffort.Average(trial => trial.Outcome.LostEntries > 0 ? 1 : 0));
        MessageAssert.Names(LossSection.Of(_failover.Value).Slide!.Line, $"Best effort is left out; there V2 loses writes in {lost}.");
    }

    [Fact]
    public void The_title_of_the_steps_quotes_the_two_versions_and_no_design_between_them()
    {
        var findings = _nvme.Value.Report.Findings;
        var chart = findings.Get(new StepStudy(findings))!;
        var ofV2 = chart.Table.PlannedRows[^1][Measure.NeverResumes];
        Assert.True(chart.Table.PlannedRows.Max(row => row[Measure.NeverResumes]) > 2 * ofV2);
        MessageAssert.Names(chart.Title, $"Against V1.5, V2 raises permanent write stops* from none to {NumberText.Percent(ofV2)}");
    }

    [Fact]
    public void V2_recommended_is_the_next_step_only_if_the_answer_recommends_it()
    {
        MessageAssert.Fits("A later step, “V2 recommended”, needs no tuning…", ChangesOf(_rounds.Value.Report).Title);
        var unsound = ChangesOf(_wan.Value.Report);
        Assert.Equal("V2 recommended is not advised here", unsound.Title);
        MessageAssert.Names(unsound.Line, "can still lose acknowledged writes");
        CheckBrevity(_wan.Value.Report);
        CheckBrevity(_nvme.Value.Report);
    }

    /// <summary>The writes reach 780 MiB/s. A link of 2 GB/s has room for them and the copy, and one of 600 MB/s has not.</summary>
    [Theory]
    [InlineData("2GB/s", 0)]
    [InlineData("600MB/s", 1)]
    public void The_chase_shows_what_streaming_and_bandwidth_are_worth(string link, double strandedOnSharedLink)
    {
        var config = Configs.With($$"""
            "protocols": ["v1_5", "v2"], "weather": { "outage": { "uniform": ["1s", "20s"] } },
            "parameters": {
              "write_rate": { "uniform": ["20k/s", "200k/s"] }, "catchup_rate": "150k/s", "rebuild_rate": "{{link}}",
              "wal_capacity_bytes": "64GiB", "retention_bytes": "32GiB"
            }
            """).EndingAt(2000);
        var slide = ChaseSection.Of(new SimulatedFindings(config, 2000).Findings.WithLimits())!.Slide!;
        var ofV2 = strandedOnSharedLink > 0
            ? "recovers given a separate link, but fails in 100\u00a0% on a shared one"
            : "rebuilds instead";
        Assert.Equal($"When writes outrun catch-up, V1.5 never recovers; V2 {ofV2}", slide.Title);
        var bars = ((HarmBars)slide.Picture).Bars.ToDictionary(bar => bar.Label, bar => bar.Share);
        MessageAssert.Has("Writes outrun catch-up in 28 % of outages; all but V1.5 stream new writes during a rebuild.", slide.Line);
        Assert.Equal(["V1.5", "V1.5 patched, own link", "V2, own link", "V2, shared link"], bars.Keys);
        Assert.Equal(strandedOnSharedLink, bars["V2, shared link"]);
    }

    [Fact]
    public void The_map_of_a_sweep_with_several_durability_modes_draws_one_and_names_it()
    {
        var findings = _failover.Value;
        var drawn = new ScenarioBuffer(findings.Config.CreateSource());
        Assert.Equal(4, findings.RegionMap!.Panels.Count());
        foreach (var panel in findings.RegionMap!.Panels)
        {
            Assert.All(panel.Sampled, one => Assert.Equal(Durability.SyncQuorum, drawn.Draw(one.Trial.Scenario).Parameters.Durability));
            Assert.Equal(panel.Sampled.Count, panel.Cells.Inside.Total);
        }

        MessageAssert.Names(RegionSection.Of(findings)!.Slide!.Line, "Under sync_quorum, ");
    }

    /// <summary>At 19.5 MiB/s, a replay of two minutes covers an outage of six. So the retention decides only up to that.</summary>
    [Fact]
    public void The_line_of_the_retention_ends_where_another_limit_cuts_a_corner_off()
    {
        var map = ReportOf("my-cluster", 16_384, Parameter("reservation_ttl", "2min")).Findings.RegionMap!;
        Assert.InRange(map.OnSlide.Of(ProtocolVersion.V2).Along("missed WAL = retention").Max(at => at.X), 240, 600);
    }

    [Fact]
    public void If_every_version_streams_the_title_of_the_chase_is_about_the_shared_link()
    {
        ConfigChange[] fast = [Parameter("write_rate", """{"log_uniform":["5k/s","100k/s"]}"""), Parameter("rebuild_tail", "streamed")];
        var title = ChaseSection.Of(ReportOf("my-cluster", 1000, fast).Findings)!.Heading;
        MessageAssert.Names(title, "only V2 on a shared link never recovers in");
    }

    [Fact]
    public void Without_V2_the_slides_are_about_the_newest_version() => MessageAssert.Names(
        OutcomeSection.Of(ReportOf("regions", 1000, ConfigChange.OfVersions("v1,v2_recommended")).Findings)!.Heading, "V2 recommended");

    private static ConfigChange Parameter(string key, string value) => new("--set", $"parameters.{key}", value);

    private static DeckSlide ChangesOf(SweepReport report) => ChangeSection.Of(report.Findings)!.Slide!;

    private static Swept Sweep(string members)
    {
        var config = Configs.Parse($$"""{ "name": "x", "count": {{_scenarios}}, "protocols": ["v1_5", "v2"], {{members}} }""");
        var simulated = new SimulatedFindings(config, _scenarios);
        return new(new(config, _scenarios, simulated.Findings.Counts, Lab.OfReport(null, default)), simulated);
    }

    private sealed record Swept(SweepReport Report, SimulatedFindings Simulated);
}
