using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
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
    public void The_first_slide_has_the_headline_and_the_rows_of_the_answer()
    {
        var (report, simulated) = _rounds.Value;
        var stranded =
            simulated.Trials.Where(trial => trial.Version == _v15).Average(trial => trial.Outcome.Ended == Ending.Completed ? 0 : 1);
        var slide = StorySlides.Answer(report)!;
        Assert.Equal($"V1.5 never recovers in {NumberText.RarePercent(stranded)} of outages, and V2 in none.", slide.Title);

        var deciding = report.Findings().Deciding!;
        var advice = DecidingSection.Table(deciding, [deciding.Advice!]);
        MessageAssert.Names(
            TextOf(slide), Packed(string.Concat(advice.ShownColumns().Select(column => advice.Rows[0].Cells[column].Text))));
        MessageAssert.Names(slide.Caption, "under V2 unless a disk dies");
    }

    [Fact]
    public void The_first_slide_says_if_the_mode_stops_writes() =>
        MessageAssert.Names(StorySlides.Answer(_nvme.Value.Report)!.Caption, "stalls writes for the whole outage");

    [Fact]
    public void The_title_about_a_single_version_has_numbers() => MessageAssert.Fits(
        "V2 catches up in … of outages, and stalls writes for over a minute in …%.",
        StorySlides.Answer(ReportOf("regions", 500, new ConfigChange("--set", "protocols", $"[\"{_v2.Name}\"]")))!.Title);

    [Fact]
    public void The_slides_with_V1_5s_lost_writes_have_its_share_as_built()
    {
        var findings = ReportOf("regions", 3000).Findings();
        var losses = findings.LossesOfV15!;
        var (asBuilt, ours) = (LossesOfV15.ShareText(losses.AsBuilt), LossesOfV15.ShareText(losses.WithoutGates));
        MessageAssert.InOrder(
            StorySlides.Loss(findings.Safety.Loss!).Caption, "as SeaweedFS built it", "never resume", LossesOfV15.Gates, ours);

        var steps = StorySlides.Steps(findings.Steps!);
        MessageAssert.InOrder(steps.Caption, "As SeaweedFS built it", asBuilt, "never resume", LossesOfV15.Gates);
        Assert.DoesNotContain("lost writes", steps.Title, StringComparison.Ordinal);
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
        MessageAssert.Names(onSlide, Packed("major steps only"), Packed("stream during a copy"), Packed("strict failover = V2"));
        foreach (var minor in (string[])["faster restarts", "median write pause"])
        {
            Assert.Contains(Packed(minor), onPage, StringComparison.Ordinal);
            Assert.DoesNotContain(Packed(minor), onSlide, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void The_choices_say_what_to_build_only_if_the_answer_recommends_it()
    {
        Assert.Equal("Build V2 recommended: V2 with three changes.", ChangesOf(_rounds.Value.Report).Title);

        var unsound = ChangesOf(_wan.Value.Report);
        Assert.Equal("Four changes that we would make to V2.", unsound.Title);
        MessageAssert.Names(unsound.Caption, "can still lose acknowledged writes");
    }

    private static TableContent ChangesOf(SweepReport report) => (TableContent)ChangeSection.Of(report.Findings())!.Slides[0];

    private static string TextOf(Slide slide) => PagesOf(Slide.ToPdf("", [slide]))[0];

    private static Swept Sweep(string members)
    {
        var config = Configs.Parse($$"""{ "name": "x", "count": {{_scenarios}}, "protocols": ["v1_5", "v2"], {{members}} }""");
        var simulated = new SimulatedFindings(config, _scenarios);
        return new(new(config, _scenarios, simulated.Findings.Counts), simulated);
    }

    private sealed record Swept(SweepReport Report, SimulatedFindings Simulated);
}
