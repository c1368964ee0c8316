using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>Rows that say up and down at one time. Each word is a minute and a state: "3d" is down at minute 3.</summary>
public sealed class SameTimeTests
{
    private const string _checks = "0u 1u 2u 2d 3u 3d 4u 5u 6u 7u 7d 8u 9d 9u 10u 11u";

    [Theory]
    [InlineData("0u 1u 2u 2d 3u 3d 4u 5u 6u 7u 7d 8u 9u 10u 11u", "120 60")]
    [InlineData("0u 5u 5d 16u 40d 47u 47d 90u", "660 3000")]
    public void The_last_row_of_a_time_decides_whichever_way_the_file_runs(string rows, string outagesS)
    {
        using var forwards = LogOf(rows.Split(' '));
        using var backwards = LogOf(Enumerable.Reverse(rows.Split(' ')));
        Assert.Equal([outagesS, outagesS], [forwards.Outages(), backwards.Outages()]);
    }

    [Fact]
    public void A_down_and_an_up_at_one_time_make_an_outage_of_no_length()
    {
        using var log = LogOf(_checks.Split(' '));
        Assert.Equal("120 60", log.Outages());
    }

    /// <summary>A spreadsheet's sort leaves rows with the same time as they were.</summary>
    [Fact]
    public void A_file_that_is_sorted_with_the_newest_first_needs_a_question_if_its_outages_would_vanish()
    {
        var rows = "0u 1u 2u 2d 3u 3d 4u 5u 6u 7u 7d 8u 9u 10u 11u 12d 13u".Split(' ');
        using var log = LogOf(rows.OrderByDescending(row => int.Parse(row[..^1], CultureInfo.InvariantCulture)));
        Assert.Equal("120 60 60", log.Question().Answers[0]);
    }

    [Fact]
    public void A_file_that_is_sorted_by_state_needs_a_question()
    {
        using var log = LogOf($"{_checks} 12d 13u".Split(' ').OrderBy(row => row[^1]));
        var (doubt, answers) = log.Question();
        MessageAssert.Names(doubt, "same time");
        Assert.Equal("120 60 60 60", answers[0]);
        Assert.Contains("60", answers);
    }

    [Fact]
    public void Events_that_alternate_only_if_two_are_swapped_need_a_question()
    {
        using var log = LogOf("0d 5d 5u 60u 200d 202u".Split(' '));
        Assert.Equal(["300 120", "3600 120"], log.Question().Answers.Distinct().Order(StringComparer.Ordinal));
    }

    [Fact]
    public void An_unknown_order_needs_no_question_if_another_outage_decides()
    {
        using var log = LogOf("20d 3u 2d 2u 0u 90u".Split(' '));
        Assert.Equal("60 4200", log.Outages());
    }

    private static SizedLog LogOf(IEnumerable<string> rows) => new("time,state\n" + string.Concat(rows.Select(row =>
        $"{At(60 * int.Parse(row[..^1], CultureInfo.InvariantCulture))},{(row[^1] == 'u' ? "up" : "down")}\n")));
}
