using UglyToad.PdfPig;
using WalSweep.Analysis.Verdicts;
using WalSweep.Tests.Slides;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Advice;

/// <summary>The chart of all limits has the rows that a sweep reaches, under a title that agrees with their verdicts.</summary>
[Heavy]
public sealed class LimitOverviewTests
{
    /// <summary>Writes come close to the catch-up rate, so replays need far more than 32 rounds.</summary>
    private const string _slowReplay = """
        { "name": "rounds", "count": 3000, "protocols": ["v2"],
          "parameters": { "replicas": 2, "write_rate": { "uniform": ["20k/s", "200k/s"] }, "entry_bytes": "4KiB", "catchup_rate": "150k/s",
            "volume_bytes": "100GiB", "rebuild_rate": "2GB/s", "wal_capacity_bytes": "64GiB", "retention_bytes": "8GiB" },
          "weather": { "outage": { "uniform": ["1s", "120s"] } } }
        """;

    [Theory]
    [InlineData("boundaries", "Keep V2's limits, but change the retention and round limit")]
    [InlineData("regions", "Set V2's retention to … GiB")]
    [InlineData("disks", "Remove V2's progress check, and raise the round limit to …")]
    public void The_title_names_the_limits_that_the_verdicts_would_change(string sweep, string title) =>
        MessageAssert.Fits(title, OverviewOf(sweep).Summary.Title.Replace('\u00a0', ' '));

    [Fact]
    public void The_title_does_not_blame_a_limit_that_is_kept()
    {
        var overview = OverviewOf("failover");
        Assert.Equal("keep", overview.Summary.Rows.Single(row => row.Finding.Limit == V2Limit.Rounds).Verdict);
        Assert.DoesNotContain("round limit", overview.Summary.Title, StringComparison.Ordinal);
        MessageAssert.Names(string.Join(' ', overview.Notes), "With new hardware", "leases survive");
    }

    [Fact]
    public void A_long_sweep_gives_one_scenario_in_100_on_any_number_of_threads()
    {
        var study = ReviewTests.ReportOf("boundaries", 3000).Findings().LimitStudy!;
        List<LimitEffect> EffectsOn(int threads) =>
            InParallel.Within(threads, () => LimitEffects.For(study, swept: 2_500_000, new(), default));
        var effects = EffectsOn(threads: 1);
        Assert.All(effects, effect => Assert.Equal(25_000, effect.Studied));
        Assert.Equal(effects.SelectMany(effect => effect.Costs), EffectsOn(threads: 3).SelectMany(effect => effect.Costs));
        Assert.Equal(LimitEffects.TrialsFor(swept: 200_000_000), LimitEffects.TrialsFor(swept: 1_000_000_000_000));

        // The reservation time affects about 0.1 %.
        var summary = new LimitSummary(study, study.Findings, effects);
        Assert.DoesNotContain(summary.Rows, row => row.Finding.Limit == V2Limit.Expiry);
        MessageAssert.Has("Rarely reached here: the reservation time", string.Join(' ', summary.Notes));
    }

    [Fact]
    public void The_page_tells_costs_that_it_cannot_compare_from_those_without_a_clear_effect()
    {
        var overview = OverviewOf("boundaries");
        var traffic = overview.Table().Columns.Index().Single(column => column.Item.Heading == "data sent").Index;
        var ofRetention = overview.Table().Rows[0].Cells[traffic];
        Assert.True(ofRetention is { Text: "not comparable", Baseline: null });
        MessageAssert.Names(string.Join(' ', overview.Notes), "the two sides refuse different copies");
    }

    [Fact]
    public void No_chart_draws_a_mean_that_a_few_scenarios_decide()
    {
        var findings = ReviewTests.ReportOf("boundaries", 3000).Findings();
        var (overview, costs) = (LimitOverview.Of(findings)!, findings.LimitEffects.SelectMany(effect => effect.Costs));
        var unsteady = costs.Where(cost => cost is { IsUnsteady: true, Impact: Impact.Better or Impact.Worse }).ToList();
        Assert.NotEmpty(unsteady);
        var drawn = overview.Table().Rows.SelectMany(row => row.Cells).Where(cell => cell.Baseline is not null).Select(cell => cell.Value);
        Assert.Empty(drawn.Intersect(unsteady.Select(cost => cost.With.Mean)));
        using var pdf = PdfDocument.Open(Slide.ToPdf("", [LimitsSlide.Of(overview.Summary)]));
        Assert.Matches("less ?traffic", pdf.GetPage(1).Text);
    }

    [Fact]
    public void A_device_that_V2_never_fills_gets_no_row() =>
        Assert.Equal(["retention_bytes"], NumbersOf(OverviewOf("regions")).Select(row => row.Split(',')[0]));

    [Fact]
    public void In_a_terminal_the_table_has_each_cost_with_and_without_the_limit()
    {
        var lines = TableText.Aligned(OverviewOf("regions").File()).ToList();
        MessageAssert.Names(string.Join('\n', lines), "advice", "peak WAL without it");
        Assert.Matches(@"^retention_bytes .*\sGiB\s+\S+\sGiB", lines[^1]);
    }

    [Fact]
    public void Neither_rows_nor_numbers_depend_on_the_horizon()
    {
        static List<string> Numbers(string horizon) => NumbersOf(OverviewOf("boundaries", new("--set", "parameters.horizon", horizon)));
        var rows = Numbers("35h");
        Assert.Contains(rows, row => row.StartsWith("no_progress_rounds,", StringComparison.Ordinal));
        Assert.Equal(rows, Numbers("30d"));
    }

    [Fact]
    public void The_page_has_no_second_number_for_a_cost_in_the_chart()
    {
        var remarks = string.Join(' ', BoundarySection.Of(ReviewTests.ReportOf("boundaries", 5000).Findings()).Remarks);
        MessageAssert.Names(remarks, "progress check", "It decides");
        Assert.DoesNotContain("data sent", remarks, StringComparison.Ordinal);
    }

    private static LimitOverview OverviewOf(string sweep, ConfigChange? change = null) =>
        LimitOverview.Of(ReviewTests.ReportOf(sweep, 3000, change is null ? [] : [change]).Findings())!;

    /// <summary>The rows of limits.csv, without the advice.</summary>
    private static List<string> NumbersOf(LimitOverview overview)
    {
        const int Advice = 3;
        var lines = Encoding.UTF8.GetString(OutputFile.BytesOf(overview.File().WriteCsv)).TrimEnd().Split('\n').Skip(1);
        return [.. lines.Select(line => string.Join(',', line.Split(',').Where((_, column) => column != Advice)))];
    }
}
