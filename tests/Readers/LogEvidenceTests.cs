namespace WalSweep.Tests.Readers;

/// <summary>The rows of an outage log are checked against its reading, and each is accounted for.</summary>
public sealed class LogEvidenceTests
{
    private const string Day = "2026-03-02 ", Autumn = "2026-10-25 ", Spring = "2026-03-29 ";

    [Theory]
    [InlineData("host,downtime_min\ndb-1,5\ndb-1,20\ndb-1 Total,25\ndb-2,7\ndb-2,3\ndb-2 Total,10\nGrand Total,35", "300 1200 420 180")]
    [InlineData("host,mins\nRazem a,25\na,5\na,20\nRazem b,7\nb,7", "300 1200 420")]
    [InlineData("host,mins\na,5\na Yht.,5\nb,7\nb Yht.,7", "300 420")]
    [InlineData("host,day,mins\na,2026-03-02,5\nb,2026-03-03,5\nc,2026-03-04,10", "300 300 600")]
    [InlineData("host,mins\na,5\na,20\na Razem,25\nb,7\nb Razem,7\nRazem,32", "300 1200 420")]
    [InlineData("host,mins\n,12\na,5\nb,7", "300 420")]
    [InlineData("host,mins\na,33\nb,33\nc,33\n,100", "1980 1980 1980")]
    [InlineData("host,day,mins\na,2026-03-02,5\nb,2026-03-03,7\nRazem,,12", "300 420")]
    [InlineData("""[{"host": "a", "mins": 5}, {"host": "b", "mins": 7}, {"host": null, "mins": 12}]""", "300 420")]
    [InlineData("host,mins\na,5\nb,5\nc,10", "300 300 600")]
    [InlineData("host,note,mins\na,disk,5\nb,disk,5\nc,,10", "300 300 600")]
    [InlineData("cause,mins\ndisk,5\ndisk full,5", "300 300")]
    [InlineData("time,host,event\n@10:00,a,firing\n@10:00,a,firing\n@10:01,a,resolved\n@20:00,a,firing\n@20:20,a,resolved", "60 1200")]
    [InlineData("time,event\n@10:00,down\n@10:05,up\n#02:50,down\n#02:10,up\n#09:00,down\n#09:03,up", "300 1200 180")]
    [InlineData("time,event\n#09:03,up\n#09:00,down\n#02:10,up\n#02:50,down\n@10:05,up\n@10:00,down", "300 1200 180")]
    [InlineData("time,event\n#02:50,down\n#02:50,down\n#02:10,up\n#09:00,down\n#09:03,up", "1200 180")]
    [InlineData("start,end\n#02:50,#02:10\n@10:00,@10:05", "1200 300")]
    [InlineData("start,end,mins\n~01:50,~03:10,20", "1200")]
    [InlineData("start,end\n~01:50 UTC,~03:10 UTC", "4800")]
    [InlineData("@10:00, success\n@10:05, failed\n@10:10, failed\n@10:15, success", "600")]
    [InlineData("2026-03-02,10:00:00,down\n2026-03-02,10:05:00,up", "300")]
    [InlineData("@10:00,@10:20\n@11:00,@11:05", "1200 300")]
    public void Where_one_meaning_is_left_it_is_taken_without_a_question(string csv, string expected)
    {
        using var log = Log(csv);
        Assert.Equal(expected, log.Outages());
    }

    [Theory]
    [InlineData("host,mins\na,5\nb,7\nRazem,12\nc,2\nd,2\nRazem,4", "300 420 720 120 120 240", "300 420 120 120")]
    [InlineData("host,mins\na,50\n,60\n,106", "3000 3600 6360", "3000 3600")]
    [InlineData("start,end\n~01:50,~03:10", "4800", "1200")]
    [InlineData("time,event\n#01:50,down\n#03:10,up", "4800", "8400")]
    [InlineData("time,event\n@10:00,firing\n@10:00,firing\n@10:01,resolved\n@20:00,firing\n@20:20,resolved\n@20:20,resolved",
        "37200", "60 1200")]
    [InlineData("time,event\n@10:00:00,firing\n@10:00:02,firing\n@10:01,resolved\n@20:00,firing\n@20:20,resolved\n@20:21,resolved",
        "37260", "60 1200")]
    public void Two_plausible_readings_make_a_question(string csv, string one, string other)
    {
        using var log = Log(csv);
        Assert.Equal([one, other], log.Question().Answers);
    }

    [Fact]
    public void Rows_without_times_that_repeat_count_unless_they_are_skipped()
    {
        using var log = Log("id,mins\n1,2\n2,9\n2,9\n3,4");
        Assert.Equal("120 540 540 240", log.Outages());
        Assert.Equal("120 540 240", log.Outages("--repeats skip"));
        Assert.Equal(4, SizedLog.Decide(log.Path, new()).Question!.Problem.LineNumber);
    }

    [Fact]
    public void A_subtotal_is_found_although_a_filter_drops_some_of_its_parts()
    {
        using var log = Log("host,mins\na,1\na,20\na Total,21\nb,7\nb,3\nb Total,10");
        Assert.Equal("1200 420 180", log.Outages("--where 'mins>2'"));
    }

    [Fact]
    public void The_latest_state_of_an_incident_does_not_drop_it()
    {
        using var log = new SizedLog(
            """
            [{"begin": "2026-03-02T09:00:00Z", "end": "2026-03-02T09:20:00Z", "latest": {"status": "AVAILABLE"}},
             {"begin": "2026-03-03T09:00:00Z", "end": "2026-03-03T09:10:00Z", "latest": {"status": "SERVICE_OUTAGE"}}]
            """, "status.json");
        Assert.Equal(["1200 600", "600"], log.Question().Answers);
    }

    [Fact]
    public void A_column_that_may_name_the_host_needs_no_question_if_the_answers_agree()
    {
        using var log = Log("start,seconds,who\n@10:00:00,300,alpha\n@10:00:10,500,beta\n@12:00:00,70,gamma");
        Assert.Equal("510 70", log.Outages("--column seconds"));
        Assert.DoesNotContain("who", log.Size("--column seconds").Errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("time,state,created\nW10-1 10:00:00,down,@10:00\nW10-1 10:30:00,up,@10:01", "expected a time such as")]
    [InlineData("started,created,ended\nW10-1 10:00:00,@10:10,@10:20", "expected two times such as")]
    public void A_time_column_that_cannot_be_parsed_is_not_replaced(string csv, string cause)
    {
        using var log = Log(csv);
        var (exitCode, _, errors) = log.Size();
        Assert.Equal(ExitCode.Usage, exitCode);
        Assert.Contains(cause, errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("downtime_24h")]
    [InlineData("duration (100ms)")]
    [InlineData("duration (ticks)")]
    public void A_name_with_an_unknown_unit_has_none(string name)
    {
        using var log = Log($"{name}\n5");
        Assert.Contains("has no unit", log.Size().Errors, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_row_of_a_list_is_accounted_for_and_keeps_its_lines()
    {
        using var log =
            Log("host,start,end\na,@10:00,@10:20\nb,@10:00,@10:01\na,@10:20,@10:30\nhost,start,end\na,@12:00,\na,@13:00,@13:01");
        var read = SizedLog.Read(log.Path, new() { Where = [new("host", "=", "a")], Ongoing = ColumnChoice.Skip });
        Assert.Equal(
            [
                "An outage lasts from \"start\" to \"end\".",
                "Used 3 of 6 rows.",
                "2 rows with the same \"host\" touch or overlap, and are joined into 1 outage.",
                "Line 3 is left out: the filter wants \"host\" = \"a\".",
                "Line 5 is left out: the header is repeated.",
                "Line 6 is left out: a time is missing.",
            ],
            read.Notes);
        Assert.Equal(["lines 2 to 4", "line 7"], Enumerable.Range(0, 2).Select(read.LinesOf));
    }

    [Fact]
    public void Every_event_is_accounted_for_and_the_deciding_lines_are_named()
    {
        using var log = Log("time,host,state\n@12:01,a,up\n@12:00,a,down\n@11:00,b,down\n@10:30,a,up\n@10:10,a,\n@10:00,a,down");
        var notes = log.Size("--where host=a --unread skip").Errors;
        Assert.Contains("Used 4 of 6 rows.\nLine 4 is left out: the filter wants", notes, StringComparison.Ordinal);
        Assert.Contains("Line 6 is left out: no state.", notes, StringComparison.Ordinal);
        Assert.Contains("in lines 5 to 7 decides the size", notes, StringComparison.Ordinal);
    }

    /// <summary>@ is an ordinary day. The clocks of Berlin go back on # and forward on ~.</summary>
    private static SizedLog Log(string csv) =>
        new(new StringBuilder(csv).Replace("@", Day).Replace("#", Autumn).Replace("~", Spring).ToString());
}
