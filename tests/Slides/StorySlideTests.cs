using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Verdicts;
using WalSweep.Tests.Analysis.Reports;
using WalSweep.Tests.Sweep.Config;
using static WalSweep.Tests.Slides.ReviewTests;

namespace WalSweep.Tests.Slides;

/// <summary>A slide's title states what its picture shows, and the picture has only what an audience needs.</summary>
[Heavy]
public sealed class StorySlideTests
{
    private const int _scenarios = 1000;

    /// <summary>Writes often outrun the replay. V2 gives those replicas up, and V1.5 recovers some of them slowly.</summary>
    private static readonly Lazy<Swept> _rounds = new(() => Sweep("""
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
          "wal_capacity_bytes": "64GiB", "retention_bytes": "4GiB"
        },
        "weather": { "outage": { "log_uniform": ["200ms", "30min"] }, "restart_probability": 0.7, "address_change_probability": 0.2 }
        """));

    private static readonly Lazy<Swept> _wan = new(() => Sweep("""
        "durability": "best_effort", "weather": { "outage": { "log_uniform": ["1s", "6h"] } },
        "parameters": {
          "replicas": 1, "write_rate": { "log_uniform": ["1MiB/s", "40MiB/s"] }, "catchup_rate": "60MiB/s", "latency": "40ms",
          "volume_bytes": "500GiB", "rebuild_rate": "60MiB/s", "wal_capacity_bytes": "200GiB", "retention_bytes": "8GiB"
        }
        """));

    private static readonly ProtocolVersion _v15 = ProtocolVersion.V15, _v2 = ProtocolVersion.V2;

    [Fact]
    public void Lost_writes_in_the_safety_test_lead_the_first_slide_and_the_steps_quote_the_same_shares()
    {
        var report = _wan.Value.Report;
        string Lost(ProtocolVersion version) => NumberText.Percent(VersionMeasure.Of(report.Findings(), Measure.LostInTest, version).Value);
        var slide = StorySlides.Answer(report)!;
        Assert.Equal(
            $"If the primary fails during an outage, V1.5 loses writes in {Lost(_v15)} of scenarios, and V2 in {Lost(_v2)}.", slide.Title);
        MessageAssert.Names(TextOf(slide), Packed($"fails too {Lost(_v15)} {Lost(_v2)}"), Packed("every version can lose"));
        var steps = StorySlides.Steps(report.Findings().Steps!);
        MessageAssert.Names(steps.Title, $"from {Lost(_v15)} to {Lost(_v2)}, mostly through strict failover");
    }

    [Fact]
    public void Without_losses_the_first_slide_leads_with_the_replicas_that_recover()
    {
        var (report, simulated) = _rounds.Value;
        string Recovered(ProtocolVersion version) => NumberText.Percent(
            simulated.Trials.Where(trial => trial.Version == version).Average(trial => trial.Outcome.Ended == Ending.Completed ? 1 : 0));
        var slide = StorySlides.Answer(report)!;
        Assert.Equal($"V1.5 recovers its replicas in {Recovered(_v15)} of scenarios, and V2 in {Recovered(_v2)}.", slide.Title);
        MessageAssert.Names(slide.Caption, "V2 recommended keeps the WAL");
        Assert.DoesNotContain(ShortAnswer.NoLimitReached, slide.Caption, StringComparison.Ordinal);
    }

    /// <summary>No study can lift a retention that the device is a multiple of.</summary>
    [Fact]
    public void A_limit_that_cannot_be_lifted_still_counts_as_reached()
    {
        var swept = Sweep("""
            "parameters": { "write_rate": "1k/s", "retention_bytes": "256MiB",
              "wal_capacity_bytes": { "of": "retention_bytes", "times": 40 } },
            "weather": { "outage": { "log_uniform": ["1s", "10min"] } }
            """);
        Assert.DoesNotContain(ShortAnswer.NoLimitReached, StorySlides.Answer(swept.Report)!.Caption, StringComparison.Ordinal);
    }

    [Fact]
    public void Stuck_writes_lead_before_catch_ups_and_the_slide_says_that_no_limit_is_reached()
    {
        var slide = StorySlides.Answer(_nvme.Value.Report)!;
        MessageAssert.InOrder(slide.Title, "If the primary fails during an outage, V2 leaves writes stuck in", "and V1.5 in none");
        MessageAssert.Names(slide.Caption, ShortAnswer.NoLimitReached, "stops writes for the whole outage");
        Assert.DoesNotContain("best_effort", slide.Caption, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("v2", "V2 catches up in … of scenarios, and recovers its replicas in …%.")]
    [InlineData("v1_5", "If the primary fails during an outage, V1.5 loses writes in …% of scenarios.")]
    public void The_title_about_a_single_version_has_numbers(string version, string title)
    {
        ConfigChange[] changes = [new("--set", "protocols", $"[\"{version}\"]"), new("--set", "parameters.retention_bytes", "1GiB")];
        MessageAssert.Fits(title, StorySlides.Answer(ReportOf("regions", 500, changes))!.Title);
    }

    [Fact]
    public void The_means_where_both_recover_are_those_of_the_trials()
    {
        var (report, simulated) = _rounds.Value;
        IEnumerable<double> TimesOf(ProtocolVersion version) =>
            simulated.Trials.Where(trial => trial.Version == version).Select(trial => trial.Outcome.RecoveryS);
        var both = TimesOf(_v15).Zip(TimesOf(_v2)).Where(times => double.IsFinite(times.First + times.Second)).ToList();
        var means = report.Answer().CommonMeans!;
        Assert.Equal(1, means.RivalS / both.Average(times => times.First), tolerance: 0.01);
        Assert.Equal(1, means.SubjectS / both.Average(times => times.Second), tolerance: 0.01);

        var row = $"where both recover {Measure.Mean.Text(means.RivalS)} {Measure.Mean.Text(means.SubjectS)} Peak WAL";
        MessageAssert.Names(TextOf(StorySlides.Answer(report)!), Packed(row));
        Assert.Contains(means.Sentence, report.Answer().Notes);
    }

    /// <summary>V2 abandons a few replicas, but most of its lead comes from catching up.</summary>
    [Fact]
    public void Those_means_are_left_out_if_they_hardly_change_the_gap()
    {
        var report = Sweep("""
            "parameters": {
              "write_rate": { "log_uniform": ["0.5MB/s", "20MB/s"] }, "entry_bytes": "64KiB", "catchup_rate": "100MB/s",
              "volume_bytes": "16TiB", "rebuild_rate": "120MB/s", "wal_capacity_bytes": "2TiB", "retention_bytes": "100GiB"
            },
            "weather": { "outage": { "log_uniform": ["10min", "24h"] } }
            """).Report;
        Assert.True(report.Findings().TotalsOf(_v2).CountOf(OutcomeKind.NotRecovered) > 0);
        Assert.Null(report.Answer().CommonMeans);
    }

    [Fact]
    public void The_first_slide_colours_gains_and_prices()
    {
        var table = ShortTableOf(_rounds.Value.Report);
        (bool IsGain, bool IsPrice) MarksOf(int row, string column)
        {
            var cell = table.Rows[row].Cells[table.Columns.ToList().FindIndex(one => one.Name == column)];
            return (cell.IsGain, cell.IsBroken);
        }

        Assert.Equal([(false, false), (false, true), (true, false)], Enumerable.Range(0, 3).Select(row => MarksOf(row, "recovered")));

        // V2's mean is lower only because it abandons the slow replicas.
        Assert.Equal((false, false), MarksOf(1, Measure.Mean.Name));
    }

    [Fact]
    public void The_first_slide_has_no_row_that_flatters_a_version_for_losing_writes()
    {
        static List<string> Shown(ReportTable table) => [.. table.ShownColumns().Select(column => table.Columns[column].Name)];
        var report = ReportOf("boundaries", 2000);
        string[] flattering = ["finds_primary", Measure.StuckInTest.Name];
        Assert.Empty(flattering.Except(Shown(report.Answer().Table!)));
        Assert.Equal(
            ["protocol", "safe", "test_losses", "recovered", "caught_up", "blocked_long", "recovery_s_mean", "wal_peak_bytes_mean"],
            Shown(ShortTableOf(report)).Except(["common_mean"]));

        // Here V1.5 loses no write, so stuck writes are a price of V2.
        Assert.Contains(Measure.StuckInTest.Name, Shown(ShortTableOf(_nvme.Value.Report)));
    }

    [Fact]
    public void The_title_of_the_steps_quotes_the_two_versions_and_no_design_between_them()
    {
        var chart = _nvme.Value.Report.Findings().Steps!;
        var ofV2 = chart.Table.PlannedRows[^1][TrialMeasures.NeverResumes];
        Assert.True(chart.Table.PlannedRows.Max(row => row[TrialMeasures.NeverResumes]) > 2 * ofV2);
        MessageAssert.Names(chart.Title, $"Against V1.5, V2 raises permanent write stops* from none to {NumberText.Percent(ofV2)}");
        MessageAssert.Names(TextOf(StorySlides.Steps(chart)), Packed("writes never resume"));
    }

    [Fact]
    public void The_slide_of_the_steps_leaves_minor_steps_and_measures_to_the_page()
    {
        var report = _rounds.Value.Report;
        var onSlide = TextOf(StorySlides.Steps(report.Findings().Steps!));
        var onPage = Packed(StepSection.Of(report.Findings())!.Figures[0].Wide.Description);
        MessageAssert.Names(onSlide, Packed("major steps only"), Packed("abort slow replays"), Packed("strict failover = V2"));
        foreach (var minor in (string[])["faster restarts", "median write pause"])
        {
            Assert.Contains(Packed(minor), onPage, StringComparison.Ordinal);
            Assert.DoesNotContain(Packed(minor), onSlide, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void The_choices_say_what_to_build_only_if_the_answer_recommends_it()
    {
        Assert.Equal("Build V2 recommended: V2 with these four choices.", ChangesOf(_rounds.Value.Report).Title);

        var unsound = ChangesOf(_wan.Value.Report);
        Assert.Equal(ChangeSection.Subject, unsound.Title);
        MessageAssert.Names(unsound.Caption, "can still lose acknowledged writes");
    }

    private static TableContent ChangesOf(SweepReport report) => (TableContent)ChangeSection.Of(report.Findings())!.Slides[0];

    private static ReportTable ShortTableOf(SweepReport report) => new ShortTable(report.Findings(), report.Answer()).Build(title: "");

    private static string TextOf(Slide slide) => PagesOf(Slide.ToPdf("", [slide]))[0];

    private static Swept Sweep(string members)
    {
        var config = Configs.Parse($$"""{ "name": "x", "count": {{_scenarios}}, "protocols": ["v1_5", "v2"], {{members}} }""");
        var simulated = new SimulatedFindings(config, _scenarios);
        return new(new(config, _scenarios, simulated.Findings.Counts), simulated);
    }

    private sealed record Swept(SweepReport Report, SimulatedFindings Simulated);
}
