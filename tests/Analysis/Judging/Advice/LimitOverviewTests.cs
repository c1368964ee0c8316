using WalSweep.Tests.Slides;

namespace WalSweep.Tests.Analysis.Advice;

/// <summary>The chart of all limits has the rows that matter in a sweep, under a title with their numbers.</summary>
[Heavy]
public sealed class LimitOverviewTests
{
    [Theory]
    [InlineData(
        "boundaries", "…V2's limits cut mean peak WAL (… → … GiB), mean write stall (… min → … s) and mean completed recovery (… → … min)")]
    [InlineData("regions", "Where they are hit, V2's limits cut mean peak WAL (… → …)")]
    public void The_title_gives_what_the_limits_save(string sweep, string title) =>
        MessageAssert.Fits(title, OverviewOf(sweep, count: 30_000).Summary.Title.Replace('\u00a0', ' '));

    [Fact]
    public void The_slide_draws_what_each_limit_saves_and_names_the_price()
    {
        var summary = OverviewOf("boundaries", count: 30_000).Summary;
        var slide = summary.Slide()!;
        var rows = ((LimitBars)slide.Picture).Rows;

        Assert.Equal(["peak WAL", "write stall", "peak WAL"], rows.Select(row => row.Pairs[0].Words));
        Assert.All(rows, row => Assert.Equal(2, row.Pairs.Count));
        var (wal, drawn) = (summary.Rows[0][Measure.WalKept], rows[0].Pairs[0]);
        Assert.Equal((wal.Without.Mean, wal.With.Mean), (drawn.Without!.Size, drawn.With!.Size));
        MessageAssert.Names(slide.Title, $"affects {NumberText.Percent(summary.Rows[0].AffectedShare)} of scenarios");
    }

    [Fact]
    public void A_limit_that_the_sweep_does_not_reach_keeps_its_row_and_says_so()
    {
        var summary = OverviewOf("regions").Summary;
        var slide = summary.Slide()!;
        var rows = ((LimitBars)slide.Picture).Rows;
        Assert.Equal(
            [("peak WAL", true), ("recovery", false)], rows[0].Pairs.Select(one => (one.Words, one.With!.Size < one.Without!.Size)));
        var traffic = summary.Rows[0][Measure.MeanSent];
        Assert.InRange(traffic.With.Mean / traffic.Without.Mean, 7, 10);
        MessageAssert.Fits($"and {traffic.With.Mean / traffic.Without.Mean:0.#} × traffic", rows[0].Pairs[1].Also);
        Assert.Equal(["rarely hit if capped", "rarely or never hit"], rows[1..].Select(row => row.Share));
        MessageAssert.Fits("V2's WAL cap affects … of outages. It cuts their mean peak WAL (…), but means slower recovery", slide.Title);
    }

    [Fact]
    public void A_single_budget_is_only_in_the_file_unless_it_matters()
    {
        var overview = OverviewOf("boundaries", count: 30_000);
        Assert.Equal(V2Limit.Groups, overview.Summary.Rows.Select(row => row.Limit));
        Assert.Contains(NumbersOf(overview), row => row.StartsWith("no_progress_rounds,", StringComparison.Ordinal));

        var tight = OverviewOf("boundaries", change: new("--set", "parameters.max_rounds", "2")).Summary;
        Assert.Contains(tight.Rows, row => row.Limit == V2Limit.Rounds);
        MessageAssert.Fits("set to …", tight.AdviceOn(V2Limit.Rounds));
    }

    [Fact]
    public void A_large_sample_gives_the_same_effects_on_any_number_of_threads()
    {
        var study = new LimitStudy(ConfigReader.Load(Golden.PathOf("configs/boundaries.json")).EndingAt(32_768), ProtocolVersion.V2);
        List<LimitEffect> EffectsOn(int threads) => InParallel.Within(threads, () => LimitEffects.For(study, new(), default));
        var effects = EffectsOn(threads: 1);
        Assert.All(effects, effect => Assert.Equal(32_768, effect.Studied));
        Assert.Equal(effects.SelectMany(effect => effect.Costs), EffectsOn(threads: 3).SelectMany(effect => effect.Costs));
    }

    [Fact]
    public void The_page_tells_costs_that_it_cannot_compare_from_those_without_a_clear_effect()
    {
        var overview = OverviewOf("boundaries", change: new("--set", "parameters.rebuild_tail", "held"));
        var traffic = overview.Table().Columns.Index().Single(column => column.Item.Heading == "mean data sent").Index;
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

    /// <summary>A replica must recover within the horizon. But a write stall is not cut short there.</summary>
    [Fact]
    public void A_write_stall_does_not_depend_on_the_horizon()
    {
        static PairedCost Stall(string horizon) => OverviewOf("boundaries", change: new("--set", "parameters.horizon", horizon))
            .Summary.Rows.Single(row => row.Limit == V2Limit.FullDevice)[Measure.MeanStall];
        Assert.Equal(Stall("30d").Without, Stall("35h").Without);
    }

    private static LimitOverview OverviewOf(string sweep, int count = 3000, ConfigChange? change = null) =>
        LimitOverview.Of(ReviewTests.ReportOf(sweep, count, change is null ? [] : [change]).Findings())!;

    /// <summary>The rows of limits.csv, without the advice.</summary>
    private static List<string> NumbersOf(LimitOverview overview)
    {
        const int Advice = 3;
        var lines = Encoding.UTF8.GetString(OutputFile.BytesOf(overview.File().WriteCsv)).TrimEnd().Split('\n').Skip(1);
        return [.. lines.Select(line => string.Join(',', line.Split(',').Where((_, column) => column != Advice)))];
    }
}
