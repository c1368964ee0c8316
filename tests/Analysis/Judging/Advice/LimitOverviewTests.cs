using WalSweep.Tests.Slides;

namespace WalSweep.Tests.Analysis.Advice;

/// <summary>The chart of all limits has the rows that a sweep reaches, under a title that agrees with their verdicts.</summary>
[Heavy]
public sealed class LimitOverviewTests
{
    [Theory]
    [InlineData("my-cluster", "too low")]
    [InlineData("disks", "progress check should go")]
    public void The_title_names_the_limits_that_the_verdicts_would_change(string sweep, string finding) =>
        MessageAssert.Names(OverviewOf(sweep).Title, finding);

    [Fact]
    public void The_title_does_not_blame_a_limit_that_is_kept()
    {
        var overview = OverviewOf("failover");
        Assert.Contains(overview.Table().Rows, row => row.Cells[^1].Text == "keep 32");
        Assert.DoesNotContain("round limit", overview.Title, StringComparison.Ordinal);
        MessageAssert.Names(string.Join(' ', overview.Notes), "The verdicts assume", "leases survive");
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
        var remarks = string.Join(' ', BoundarySection.Build(ReviewTests.ReportOf("boundaries", 5000).Findings()).Remarks);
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
