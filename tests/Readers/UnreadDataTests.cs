using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>Whatever a reader leaves out, it names. If that may be data, the user must agree first.</summary>
public sealed class UnreadDataTests : IDisposable
{
    private const string _resolved = """[{ "start": "2026-03-02 10:00:00", "end": "2026-03-02 10:10:00" }]""";
    private const string _asRates = "--outage 1800s --writes-are rate --writes-unit MB/s";

    private readonly SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("node,downtime\nx,9s\ny,10min\nz,2h\0\0\0", 4)]
    [InlineData("node,downtime\nx,9s\nz,\0\0w,5s\r\ny,10min\n", 3)]
    [InlineData("downtime\n9s\n\0\0\0\0\n10min\n", 3)]
    [InlineData("NODE  DOWNTIME\nx     9s\n\0\0\0\ny     10min\n", 3)]
    public void A_line_with_NUL_bytes_is_skipped_only_on_request(string log, int line)
    {
        AssertGives(1202e6, Confirmed(_files.Outages(log), $":{line}:", "NUL bytes", "--unread skip"));
        Assert.Empty(_files.Outages(log, "--unread refuse").Offers);
    }

    [Theory]
    [InlineData("w,fan\0,7s", true)]
    [InlineData("Exported on 2026-05-19", false)]
    [InlineData("# 2 rows", false)]
    [InlineData("3 rows selected.\nConfidential\nPage 1 of 1", false)]
    [InlineData("w,fan,", true)]
    [InlineData("x,fa", true)]
    [InlineData("db-9 fan 2 h", true)]
    [InlineData("at=1 took=7\nat=2 took=8\nat=3 took=9", true)]
    [InlineData("fan for 7 s\nfan for 8 s\nfan for 9 s", true)]
    [InlineData("\0\0\0\0", true)]
    public void Missing_data_need_consent_but_notes_do_not(string line, bool areMissing)
    {
        var reply = _files.Outages($"node,cause,downtime\nx,link,9s\nz,power,10min\ny,link,1min\n{line}\n");
        AssertGives(1202e6, areMissing ? Confirmed(reply, ":5:", "--unread skip") : reply);
    }

    [Theory]
    [InlineData("node  downtime\na     2h\nb     3h\nc     4h\nnode  cause  downtime\nx     link   9s\ny     link   10min")]
    [InlineData("server;took\na;2h\nb;3h\nc;4h\nnode,cause,downtime\nw,fan,5s\nx,link,9s\ny,link,1min\nz,link,10min")]
    [InlineData("NODE  DOWNTIME\nnas   2h\n\nNODE  CAUSE  DOWNTIME\nx     link   9s\ny     link   10min\nz     fan    1min")]
    [InlineData("Unplanned\nserver,hours\nnas,2\n\nPlanned\nnode,cause,downtime\nx,link,9s\ny,link,1min\nz,link,10min")]
    [InlineData("""[{ "time": 1700000000, "seconds": 5, "outages": { "a": { "took": 200 }, "b": { "took": 400 } } }]""")]
    [InlineData("""[{ "date": "2026-06-30", "mttr_s": 400, "events": [{ "duration_s": 100 }, { "duration_s": 700 }] }]""")]
    [InlineData("┌──┐\n│ node │ downtime │\n│ x │ 9s │\n│ y │ 1min │\n└──┘\nz  2h")]
    public void No_second_table_is_dropped_silently(string log)
    {
        var reply = _files.Outages(log);
        Assert.True(reply.ExitCode == ExitCode.Usage, $"{reply}");
    }

    [Fact]
    public void Another_table_of_the_same_width_above_the_header_is_refused()
    {
        var list = Table("node,start,seconds", 10, row => $"db-{row},{At(9000 * row)},30");
        var reply = _files.Outages($"server,cause,hours\nnas,fan,2\npg-1,fan,3\netcd,fan,4\n\n{list}");
        Assert.True(reply.RefusesLine(2), $"{reply}");
    }

    [Fact]
    public void A_later_header_with_another_unit_is_refused_whatever_the_time_is_called()
    {
        var outages = _files.Outages(Table("node,start,seconds", 5, row => $"x,{At(9000 * row)},30")
            + Table("node,start,hours", 1, row => $"y,{At(9000 * row)},2"));
        var writes = _files.Writes(Table("Date,write kB/s", 40, row => $"{At(60 * row)},900")
            + Table("Date,write MB/s", 40, row => $"{At(60 * (40 + row))},7"));

        Assert.True(outages.RefusesLine(7), $"{outages}");
        Assert.True(writes.RefusesLine(42), $"{writes}");
    }

    [Theory]
    [InlineData("########")]
    [InlineData("#REF!")]
    public void A_row_whose_time_is_a_spreadsheet_error_counts_as_missing(string time)
    {
        var reply = _files.Writes(Table("time,wal MB/s", 60, row => $"{(row == 20 ? time : At(60 * row))},{(row == 20 ? 90 : 2)}"));
        Assert.True(reply.RefusesLine(22), $"{reply}");
    }

    [Theory]
    [InlineData("node;seconds\nx;9\ny;600\nz;60\n\nAcme Ltd., 2026")]
    [InlineData("Acme Ltd., 2026\nOutages of May, 2026\nnode;seconds\nx;9\ny;600\nz;60")]
    public void A_note_with_a_comma_and_a_year_is_no_row_with_another_separator(string log) => AssertGives(1202e6, _files.Outages(log));

    [Theory]
    [InlineData("node;seconds\nx;9\ny;600\nz;60\n\nAcme, 2026", 6)]
    [InlineData("node,start,seconds\nx,2026-06-01 10:00:00,9\ny,2026-06-02 10:00:00,600\nnode,start,note\nz,2026-07-01 10:00:00,", 5)]
    public void A_last_line_that_may_be_a_note_needs_consent(string log, int line)
    {
        var reply = _files.Outages(log);
        AssertGives(1202e6, Confirmed(reply, $":{line}:"));
    }

    [Theory]
    [InlineData("node;seconds\nx;9\ny;600\nz;60\nx, 7200")]
    [InlineData("start,node,seconds\n2026-06-01 09:00,x,9\n2026-06-01 10:00,y,60\nstart,host,seconds\n2026-06-01 12:00,x,7200")]
    public void A_filter_does_not_hide_an_unread_row(string log)
    {
        var reply = _files.Outages(log, "--where node=x");
        Assert.True(reply.RefusesLine(4) || reply.RefusesLine(5), $"{reply}");
    }

    [Fact]
    public void A_later_header_with_another_unit_is_refused_even_if_its_first_row_has_no_value()
    {
        var reply = _files.Outages(Table("node,start,seconds", 5, row => $"x,{At(9000 * row)},30")
            + Table("node,start,hours", 2, row => $"y,{At(9000 * row)},{(row == 0 ? "" : "2")}"));
        Assert.True(reply.RefusesLine(7), $"{reply}");
    }

    [Theory]
    [InlineData("start", "steps", """[{ "name": "stop", "seconds": 200 }, { "name": "boot", "seconds": 400 }]""")]
    [InlineData("date", "steps", """[{ "name": "stop", "duration_s": 200 }, { "name": "boot", "duration_s": 400 }]""")]
    [InlineData("start", "calls", """[{ "duration_ms": 20 }, { "duration_ms": 30 }]""")]
    [InlineData("start", "incidents", "[17, 18]")]
    [InlineData("start", "outage", """{ "cause": { "id": 1 }, "team": { "id": 2 } }""")]
    [InlineData("time", "timeline", """[{ "at": 1700000000, "is": "down" }, { "at": 1700000600, "is": "up" }]""")]
    public void An_outage_with_a_start_is_never_refused_for_what_it_lists(string time, string name, string list) =>
        AssertGives(1202e6, _files.Outages($$"""[{ "{{time}}": 1700000000, "seconds": 600, "{{name}}": {{list}} }]"""));

    [Fact]
    public void A_summary_with_the_time_of_its_last_update_is_no_outage()
    {
        var reply = _files.Outages("""[{ "updated": 1700000000, "mean_seconds": 60, "past": [{ "seconds": 900 }, { "seconds": 9 }] }]""");
        MessageAssert.Names(reply.Errors, "the list \"past\"", "nested lists are not read");
    }

    [Theory]
    [InlineData("related_incidents", "[17, 18]")]
    [InlineData("updates", """[{ "at": 1700000000, "is": "down" }, { "at": 1700000600, "is": "up" }]""")]
    public void An_outage_with_a_start_may_list_other_things(string name, string list)
    {
        var reply = _files.Outages($$"""[{ "start": 1700000000, "seconds": 600, "{{name}}": {{list}} }]""");
        AssertGives(1202e6, reply);
    }

    /// <summary>The line is that of the first row with the rarer separator.</summary>
    [Theory]
    [InlineData(1, 40, 2, "tabs")]
    [InlineData(70, 400, 2, "tabs")]
    [InlineData(40, 1, 43, "commas")]
    [InlineData(250, 900, 253, "commas")]
    public void Rows_with_another_separator_are_refused(int withTabs, int withCommas, int line, string separator)
    {
        var reply = _files.Writes(Table("time\twal MB/s", withTabs, row => $"{At(60 * row)}\t7")
            + Table("time,wal MB/s", withCommas, row => $"{At(60 * (withTabs + row))},2"));
        Assert.True(reply.RefusesLine(line), $"{reply}");
        MessageAssert.Names(reply.Errors, separator, "one separator");
    }

    [Theory]
    [InlineData("gaps", """[{ "from": 1700000000, "to": 1700000200 }, { "from": 1700009000, "to": 1700009400 }]""")]
    [InlineData("gaps", """[{ "seconds": 200 }, { "seconds": 400 }]""")]
    [InlineData("gaps", "[[1700000000, 1700000060]]")]
    [InlineData("outages", "[200, 400]")]
    [InlineData("outages", """{ "a": { "took": 200 }, "b": { "took": 400 } }""")]
    [InlineData("log", """[{ "at": 1700000000, "is": "down" }, { "at": 1700000200, "is": "up" }]""")]
    public void A_sum_beside_a_list_of_outages_is_read_only_on_request(string name, string list)
    {
        var log = $$"""[{ "host": "a", "seconds": 5 }, { "host": "b", "{{name}}": {{list}}, "seconds": 600 }]""";
        var reply = _files.Outages(log);
        Assert.Equal(ExitCode.Usage, reply.ExitCode);
        MessageAssert.Names(reply.Errors, $"the list \"{name}\"", "--unread skip");
        AssertGives(1202e6, _files.Outages(log, "--column seconds"));
    }

    [Theory]
    [InlineData("2026-05-19 0")]
    [InlineData("2026-05-19 04:30:00,")]
    public void A_row_that_NUL_bytes_cut_short_is_named(string row)
    {
        var reply = _files.Writes(Table("time,wal_mb_per_s", 30, at => $"{At(at * 300)},6") + row + "\0\0");
        AssertGives(10_806e6, Confirmed(reply, ":32:", "--writes-unread skip"));
    }

    [Fact]
    public void A_counter_that_NUL_bytes_cut_short_does_not_restart()
    {
        var history = Table("time,wal_mb_total", 30, row => $"{At(row * 300)},{5000 + (row * 1800)}") + $"{At(9000)},59\0\0";
        var reply = Confirmed(_files.Writes(history), ":32:");
        AssertGives(10_806e6, reply);
        Assert.DoesNotContain("restarts", reply.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public void The_same_counter_without_NUL_bytes_does_restart()
    {
        var reply = _files.Writes(Table("time,wal_mb_total", 30, row => $"{At(row * 300)},{5000 + (row * 1800)}") + $"{At(9000)},59");
        AssertGives(10_806e6, reply);
        MessageAssert.Names(reply.Errors, "The counter restarts once.");
    }

    [Theory]
    [InlineData("""{ "db7": { "start": "2026-03-01 10:00:00" } }""", true)]
    [InlineData("""{ "db7": "2026-03-01 10:00:00" }""", true)]
    [InlineData("""[{ "start": "2026-03-01 10:00:00" }]""", true)]
    [InlineData("""[{ "start": "2026-03-01 10:00:00", "end": null }]""", true)]
    [InlineData("""["db7"]""", true)]
    [InlineData("[]", false)]
    [InlineData("{}", false)]
    public void An_unread_part_of_a_JSON_file_is_named(string firing, bool isNamed)
    {
        var reply = _files.Outages($$"""{ "firing": {{firing}}, "resolved": {{_resolved}} }""");
        AssertGivesOrOffers(1202e6, reply);
        Assert.True(isNamed == reply.Errors.Contains("\"firing", StringComparison.Ordinal), $"{reply}");
    }

    [Theory]
    [InlineData("""[{ "seconds": 9000 }]""", true)]
    [InlineData("[[], 9000]", true)]
    [InlineData("[]", false)]
    public void A_list_within_a_JSON_record_is_named(string relapses, bool isNamed)
    {
        var reply = _files.Outages($$"""[{ "seconds": 5 }, { "relapses": {{relapses}}, "seconds": 600 }]""");
        reply = relapses.Contains("seconds", StringComparison.Ordinal) ? Confirmed(reply, "\"relapses\"") : reply;
        AssertGives(1202e6, reply);
        Assert.True(isNamed == reply.Errors.Contains("not read: \"relapses\"", StringComparison.Ordinal), $"{reply}");
    }

    [Theory]
    [InlineData("""{ "Timestamps": [1700000000, 1700000900, 1700001800], "Values": [6, 6, 6, 900] }""")]
    [InlineData("""{ "Timestamps": [1700000000, 1700000900, 1700001800, 1700002700], "Values": [6, 6, 6] }""")]
    public void A_series_whose_times_and_values_do_not_pair_up_is_refused(string series)
    {
        var reply = _files.Writes($"[{series}]", _asRates);
        Assert.Equal(ExitCode.Usage, reply.ExitCode);
        MessageAssert.Names(reply.Errors, "lacks its time or its number");
    }

    /// <summary>The rate rises from 1 MB/s to 6 MB/s at sample 20, so a reader that stops at an earlier null gives too little.</summary>
    [Theory]
    [InlineData("Values", 0, "no value")]
    [InlineData("Values", 9, "no value")]
    [InlineData("Values", 29, "no value")]
    [InlineData("Timestamps", 9, "no time")]
    [InlineData("Timestamps", 29, "no time")]
    [InlineData("values", 9, "no time")]
    [InlineData("values", 29, "no time")]
    public void A_null_in_a_JSON_series_is_left_out_and_named(string key, int nullAt, string reason)
    {
        static string TimeOf(int sample) => $"{1_700_000_000 + (300 * sample)}";
        static string RateOf(int sample) => sample < 20 ? "1" : "6";
        string List(string name, Func<int, string> itemOf)
        {
            var items = Enumerable.Range(0, 30).Select(sample => name == key && sample == nullAt ? "null" : itemOf(sample));
            return $"\"{name}\": [{string.Join(", ", items)}]";
        }

        var members = key == "values"
            ? "\"metric\": {}, " + List("values", sample => $"[{TimeOf(sample)}, \"{RateOf(sample)}\"]")
            : List("Timestamps", TimeOf) + ", " + List("Values", RateOf);
        // A value without its time may be the peak. A sample without its value is only a gap.
        var reply = _files.Writes($"[{{ {members} }}]", _asRates);
        reply = key == "Timestamps" ? Confirmed(reply) : reply;
        AssertGives(10_806e6, reply);
        MessageAssert.Names(reply.Errors, $"One row in line 1 is left out: {reason}");
    }

    [Fact]
    public void A_null_among_health_checks_hides_no_later_outage()
    {
        var checks = Enumerable.Range(0, 60).Select(at => $"[{1_700_000_000 + (60 * at)}, \"{(at is >= 40 and < 50 ? 0 : 1)}\"]").ToList();
        checks[5] = "null";
        var reply = _files.Outages($$"""[{ "metric": { "__name__": "up" }, "values": [{{string.Join(", ", checks)}}] }]""");
        AssertGives(1202e6, reply);
        MessageAssert.Names(reply.Errors, "One row in line 1 is left out");
    }

    [Theory]
    [InlineData("""[{ "Code": "ArithmeticError" }]""", true)]
    [InlineData("[]", false)]
    public void A_list_after_the_samples_of_a_series_is_named(string messages, bool isNamed)
    {
        var reply = _files.Writes(
            $$"""[{ "Timestamps": [1700000000, 1700000900, 1700001800], "Values": [6, 6, 6], "Id": "a", "Messages": {{messages}} }]""",
            _asRates);
        AssertGives(10_806e6, reply);
        Assert.True(isNamed == reply.Errors.Contains("not read: \"Messages\".", StringComparison.Ordinal), $"{reply}");
    }

    [Theory]
    [InlineData("time,inlet,cpu_c", "\"inlet\" are, or whether they are writes at all")]
    [InlineData("time,inlet,outlet", "if any (\"inlet\", \"outlet\")")]
    [InlineData("time,written,cpu_c", "\"written\" are.")]
    public void A_question_says_when_no_column_is_named_as_writes(string header, string question)
    {
        var reply = _files.Writes(Table(header, 30, row => $"{At(row * 300)},{21.5 + (row % 4)},{48.5 + (row % 7)}"));
        Assert.Equal(ExitCode.Usage, reply.ExitCode);
        Assert.Contains(question, reply.Errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("time,cpu,written,SSD Temperature", "without numbers: \"written\"")]
    [InlineData("time,busy %,written,inlet °C", "with numbers: \"busy %\", \"inlet °C\"")]
    [InlineData("", "with numbers: \"2\", \"4\"")]
    public void Without_a_clear_column_of_writes_the_columns_are_listed(string header, string list)
    {
        var reply = _files.Writes(Table(header, 30, row => $"{At(row * 300)},{row % 7},off,{35 + (row % 4)}"));
        Assert.Equal(ExitCode.Usage, reply.ExitCode);
        Assert.Empty(reply.Offers);
        MessageAssert.Names(reply.Errors, "--writes-column", list);
    }
}
