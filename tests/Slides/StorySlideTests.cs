using WalSweep.Analysis.Deciding;
using WalSweep.Tests.Analysis;
using WalSweep.Tests.Analysis.Reports;
using WalSweep.Tests.Sweep.Config;
using static WalSweep.Tests.Slides.ReviewTests;

namespace WalSweep.Tests.Slides;

/// <summary>A slide's title states what its picture shows, and the picture has only what an audience needs.</summary>
[Heavy]
public sealed class StorySlideTests
{
    private const int _scenarios = 1000;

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

    private static readonly ProtocolVersion _v15 = ProtocolVersion.V15, _v2 = ProtocolVersion.V2;

    [Fact]
    public void The_bars_of_the_outcomes_are_the_shares_of_the_trials()
    {
        var (report, simulated) = _rounds.Value;
        var bars = ((OutcomeBars)OutcomeSection.Of(report.Findings())!.Slide!.Picture).Bars.ToDictionary(bar => bar.Label);
        foreach (var version in new[] { _v15, _v2 })
        {
            var kinds = simulated.Trials.Where(trial => trial.Version == version)
                .Select(trial => OutcomeKinds.Of(trial.Outcome.Ended, trial.Outcome.Path, trial.Outcome.Explicit)).ToList();
            double ShareOf(OutcomeKind kind) => (double)kinds.Count(one => one == kind) / _scenarios;
            Assert.Equal(ShareOf(OutcomeKind.CaughtUp), bars[version.Label].NoRebuild, tolerance: 1e-9);
            Assert.Equal(ShareOf(OutcomeKind.NotRecovered), bars[version.Label].Harms[0], tolerance: 1e-9);
        }

        Assert.InRange(bars["V1.5"].Harms[0], 0.05, 0.3);
    }

    [Fact]
    public void The_title_of_the_outcomes_names_the_harm_that_V2_does()
    {
        static string TitleOf(Lazy<Swept> swept) => OutcomeSection.Of(swept.Value.Report.Findings())!.Heading;
        MessageAssert.Fits("V2 needs no rebuild in …, much like a patched V1.5; but it never strands a replica", TitleOf(_rounds));
        MessageAssert.Has("V2 … stalls writes in … of outages", TitleOf(_nvme));

        var held = ReportOf("boundaries", 2000, Parameter("rebuild_tail", "held")).Findings();
        var stranded = NumberText.RarePercent((double)held.TotalsOf(_v2).CountOf(OutcomeKind.NotRecovered) / held.Scenarios);
        MessageAssert.Has($"V2 never recovers in {stranded} of", OutcomeSection.Of(held)!.Heading);
    }

    [Fact]
    public void V1_5_leads_the_lost_writes_and_the_lag_limit_is_one_bar_with_its_cost_and_date()
    {
        var findings = ReportOf("regions", 3000).Findings();
        var test = SafetyTest.ConfigOf(findings.Config.With([ProtocolVersion.V15, Variant.V15WithLagLimit]));
        double Share(ProtocolVersion version, Func<FinishedTrial, bool> isHarmed) =>
            new VersionTrials(test, version, default).FinishRange(0, 3000).Average(trial => isHarmed(trial) ? 1 : 0);
        double Lost(ProtocolVersion version) => Share(version, trial => trial.Outcome.LostEntries > 0);
        var neverResume = NumberText.RarePercent(Share(Variant.V15WithLagLimit, trial => trial.HeldBackAtEnd == 1));

        var slide = LossSection.Of(findings)!.Slide!;

        Assert.Equal(
            [("V1.5", Lost(ProtocolVersion.V15)), ("V1.5 with a lag limit", Lost(Variant.V15WithLagLimit)), ("V2", 0)],
            ((HarmBars)slide.Picture).Bars.Skip(1).Select(bar => (bar.Label, bar.Share)));
        MessageAssert.Names(slide.Line, "2 April 2026", $"writes never resume in {neverResume}");
        MessageAssert.Fits($"V1.5 loses writes in {NumberText.RarePercent(Lost(ProtocolVersion.V15))} of failovers; …", slide.Title);
        Assert.EndsWith("V2 loses none, unless a disk dies", slide.Title, StringComparison.Ordinal);
    }

    [Fact]
    public void Lost_writes_under_best_effort_are_named_as_such() =>
        MessageAssert.Names(LossSection.Of(_wan.Value.Report.Findings())!.Slide!.Line, "Under best effort");

    [Fact]
    public void The_title_of_the_steps_quotes_the_two_versions_and_no_design_between_them()
    {
        var chart = _nvme.Value.Report.Findings().Steps!;
        var ofV2 = chart.Table.PlannedRows[^1][Measure.NeverResumes];
        Assert.True(chart.Table.PlannedRows.Max(row => row[Measure.NeverResumes]) > 2 * ofV2);
        MessageAssert.Names(chart.Title, $"Against V1.5, V2 raises permanent write stops* from none to {NumberText.Percent(ofV2)}");
    }

    [Fact]
    public void The_choices_say_what_to_build_only_if_the_answer_recommends_it()
    {
        MessageAssert.Fits("Build V2 with three changes: two for dead disks, one for speed", ChangesOf(_rounds.Value.Report).Title);
        var unsound = ChangesOf(_wan.Value.Report);
        Assert.Equal("Four changes to V2, not advised here", unsound.Title);
        MessageAssert.Names(unsound.Line, "can still lose acknowledged writes");
        CheckBrevity(_wan.Value.Report);
        CheckBrevity(_nvme.Value.Report);
    }

    [Fact]
    public void The_advised_retention_is_green_and_has_the_share_of_its_row()
    {
        var findings = _wan.Value.Report.Findings();
        var slide = RetentionSection.Of(findings)!.Slide!;
        var dots = ((CurvePicture)slide.Picture).Dots;
        var advised = Assert.Single(dots, dot => dot.IsGood);
        var row = findings.Deciding!.Rows.Single(one => one.Version == _v2 && one.Kind == RowRole.Settings);
        Assert.Contains(row.Changes, change => change.Parameter == VolumeParameters.RetentionBytes && change.Number == advised.X);
        Assert.Equal(row.Result.Shown(Measure.NoRebuild).Value, advised.Y);
        MessageAssert.Names(slide.Title, advised.Label.Split(": "));
        MessageAssert.Fits("8 GiB: today", dots.Single(dot => dot.X == 8L << 30).Label);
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
        var ofV2 = strandedOnSharedLink > 0 ? "recovers if its rebuild has its own link" : "aborts and rebuilds";
        Assert.Equal($"When writes outrun catch-up, V1.5 never recovers; V2 {ofV2}", slide.Title);
        var bars = ((HarmBars)slide.Picture).Bars.ToDictionary(bar => bar.Label, bar => bar.Share);
        Assert.Equal(["V1.5", "V1.5 patched, own link", "V2, own link", "V2, shared link"], bars.Keys);
        Assert.Equal(strandedOnSharedLink, bars["V2, shared link"]);
    }

    [Fact]
    public void A_curve_that_the_WAL_device_cuts_off_does_not_say_that_more_buys_little()
    {
        ConfigChange[] small = [Parameter("retention_bytes", "64MiB"), Parameter("wal_capacity_bytes", "4GiB")];
        MessageAssert.Names(RetentionSection.Of(ReportOf("my-cluster", 1000, small).Findings())!.Heading, "needs a larger WAL device");
    }

    [Fact]
    public void If_every_version_streams_the_title_of_the_chase_is_about_the_shared_link()
    {
        ConfigChange[] fast = [Parameter("write_rate", """{"log_uniform":["5k/s","100k/s"]}"""), Parameter("rebuild_tail", "streamed")];
        var title = ChaseSection.Of(ReportOf("my-cluster", 1000, fast).Findings())!.Heading;
        MessageAssert.Names(title, "only V2 on a shared link never recovers in");
    }

    [Fact]
    public void Without_V2_the_slides_are_about_the_newest_version() => MessageAssert.Names(
        OutcomeSection.Of(ReportOf("regions", 1000, ConfigChange.OfVersions("v1,v2_recommended")).Findings())!.Heading, "V2 recommended");

    private static ConfigChange Parameter(string key, string value) => new("--set", $"parameters.{key}", value);

    private static DeckSlide ChangesOf(SweepReport report) => ChangeSection.Of(report.Findings())!.Slide!;

    private static Swept Sweep(string members)
    {
        var config = Configs.Parse($$"""{ "name": "x", "count": {{_scenarios}}, "protocols": ["v1_5", "v2"], {{members}} }""");
        var simulated = new SimulatedFindings(config, _scenarios);
        return new(new(config, _scenarios, simulated.Findings.Counts), simulated);
    }

    private sealed record Swept(SweepReport Report, SimulatedFindings Simulated);
}
