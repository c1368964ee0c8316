using WalSweep.Tests.Readers.Generated;
using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>If two plausible readings differ by more than 5 %, <c>size</c> prints no size, but a command for each.</summary>
public sealed class DoubtTests : IDisposable
{
    private const string _log = "--system postgres --write-rate 10MB/s --outages", _history = "--system postgres --outage 200s --writes";

    private readonly SizeFiles _files = new();

    private static string ChecksWithGap => Table("time,up", 40, row => $"{At((60 * row) + (row < 20 ? 0 : 7200))},{(row == 5 ? 0 : 1)}");

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("2026-03-02 10:00:00,", "has no end", "906752MB")]
    [InlineData("2026-03-02 10:00:00,0001-01-01 00:00:00", "has no end", "906752MB")]
    [InlineData("2026-03-02 12:00:00,2026-03-02 10:00:00", "ends before it starts", "75584MB")]
    public void An_odd_row_is_left_out_or_repaired(string row, string doubt, string size) => AssertAsks(
        _log, $"start,end\n2026-03-01 10:00:00,2026-03-01 10:00:30\n{row}\n2026-03-03 10:00:00,2026-03-03 10:00:30\n",
        $":3: this outage {doubt}", "368MB", size);

    [Theory]
    [InlineData("start,end\n2026-03-01 10:00:00,2026-03-01 10:00:30\n2026-03-02 10:00:00,\n", ":3:")]
    [InlineData("time,state\n2026-03-01 10:00:00,down\n2026-03-01 10:00:30,up\n2026-03-02 10:00:00,down\n", ":4:")]
    public void An_outage_that_begins_where_the_log_ends_has_no_known_length(string log, string line)
    {
        AssertAsks(_log, log, $"{line} this outage has no end", "368MB");
        var kept = Run($"--ongoing keep {_log}", log);
        Assert.Equal((ExitCode.Usage, ""), (kept.ExitCode, kept.Output));
        MessageAssert.Names(kept.Errors, line, "Add its end to the file");
    }

    [Fact]
    public void Checks_that_end_in_an_outage_ask_only_if_it_decides_the_size()
    {
        static string Checks(int downFrom) => Table("time,up", 40, row => $"{At(60 * row)},{(row == 5 || row >= downFrom ? 0 : 1)}");
        AssertAsks(_log, Checks(downFrom: 30), ":32: this outage has no end", "6352MB", "688MB");
        AssertSize("688MB", Run(_log, Checks(downFrom: 39)));
    }

    [Fact]
    public void A_gap_in_the_checks_is_uptime_or_downtime()
    {
        AssertAsks(_log, ChecksWithGap, ":22: there are no checks", "688MB", "75584MB");
        var afterFailure = Table("time,up", 40, row => $"{At((60 * row) + (row < 20 ? 0 : 82_800))},{(row == 19 ? 0 : 1)}");
        AssertAsks(_log, afterFailure, ":22: there are no checks", "869296MB", "688MB");
    }

    [Fact]
    public void Gaps_of_both_kinds_may_also_keep_the_last_state()
    {
        var checks = Table("time,up", 40, row => $"{At((60 * row) + (row < 10 ? 0 : 600) + (row < 30 ? 0 : 7200))},{(row == 9 ? 0 : 1)}");
        using var log = new SizedLog(checks);
        Assert.Equal(["660", "660 7200", "60"], log.Question().Answers);
    }

    [Fact]
    public void The_clocks_may_have_changed() =>
        AssertAsks(_log, "start,end\n2026-10-25 01:55:00,2026-10-25 03:05:00\n", ":2: the times have no zone", "44128MB", "81888MB");

    [Fact]
    public void A_degraded_host_may_be_down()
    {
        const string Slower = "--system postgres --write-rate 1MB/s --outages", Doubt = "whether \"degraded\" in column \"status\"";
        const string Json = """[{ "status": "down", "duration_s": 600 }, { "status": "degraded", "duration_s": 172800 }]""";
        AssertAsks(Slower, Json, Doubt, "640MB", "181280MB");

        // The month of degraded service joins the longest outage.
        var bridge = $"service,status,start,end\nb,down,{At(0)},{At(900)}\nb,down,{At(9000)},{At(9300)}\n"
            + $"a,down,{At(90_000)},{At(176_400)}\na,degraded,{At(170_000)},{At(2_900_000)}\n";
        AssertAsks(Slower, bridge, Doubt, "90656MB", "2947824MB");
    }

    /// <summary>No size covers two years. And at this rate, 30 s and 40 s both fit the least size that PostgreSQL is advised.</summary>
    [Fact]
    public void Readings_with_the_same_size_are_no_question()
    {
        AssertSize("368MB", Run(_log, "host,start,end\na,2024-03-01 10:00:00,\nb,2026-03-03 10:00:00,2026-03-03 10:00:30\n"));
        AssertSize("128MB", Run("--system postgres --write-rate 1MB/s --outages", "status,duration_s\ndown,30\ndegraded,40\n"));
    }

    [Fact]
    public void Data_that_seem_wrong_get_no_command_that_is_said_to_fit()
    {
        MessageAssert.Names(Run(_log, "host,mean_duration_s\na,30\nb,40\n").Errors, "Run a command only if its reading is right:");
        MessageAssert.Names(Run(_log, ChecksWithGap).Errors, "Run the command that fits:");
    }

    [Fact]
    public void The_median_of_two_outages_lies_between_them() =>
        Assert.Matches(@"the median lasts 40\ss, and the longest 50\ss", Run(_log, "duration_s\n30\n50\n").Output);

    [Fact]
    public void Small_rates_without_a_unit_may_be_kilobytes() => AssertAsks(
        _history, Table("time,write_rate", 30, row => $"{At(10 * row)},17900"), "\"write_rate\" has numbers without", "128MB", "3856MB");

    [Fact]
    public void A_gap_in_the_samples_is_idle_or_keeps_its_rate() => AssertAsks(
        _history, Table("time,write_MB/s", 36, row => $"{At((row / 12 * 300) + (row % 12 * 10))},20"), ":13:", "2624MB", "4304MB");

    [Fact]
    public void Failures_every_six_hours_may_be_outages_or_retries() => AssertAsks(
        $"--gaps up {_log}", Table("time,state", 15, row => $"{At((row / 3 * 21_600) + (row % 3 * 10))},down"), "retries", "368MB",
        "1133232MB");

    [Fact]
    public void Values_that_seem_to_be_something_else_need_consent()
    {
        var archive = Table("name,size,modification", 30, row => $"mysql-bin.{row:000000}.gz,10000000,{At(10 * row)}");
        AssertAsks(_history, archive, "compressed", "224MB");
        var memory = Table("time,memory_used_bytes", 30, row => $"{At(10 * row)},{100e9 + (3e6 * row)}");
        AssertAsks(_history, memory, "does not seem to have writes", "128MB");
        AssertAsks(_log, Table("time,duration_ms", 40, row => $"{At(60 * row)},{20 + (row % 7)}"), "seem to be checks", "128MB");
        AssertAsks(_log, "host,mean_duration_s\na,30\nb,40\n", "seems to sum up", "480MB");
    }

    [Theory]
    [InlineData("duration_s\n30\n\0\0\0\0\0\0\n40\n", ":3: this line has NUL bytes")]
    [InlineData("host,duration_s\na,30\nb\nc,40\n", ":3: this row is incomplete")]
    public void A_damaged_row_could_be_the_longest_outage(string log, string cause) => AssertAsks(_log, log, cause, "480MB");

    [Fact]
    public void A_short_row_could_be_the_peak_but_an_empty_value_is_a_gap()
    {
        string History(string end) => Table("time,write_MB/s", 60, row => $"{At(10 * row)}{(row == 3 ? end : ",20")}");
        AssertAsks(_history, History(""), ":5: this row is incomplete", "4304MB");
        AssertSize("4304MB", Run(_history, History(",")));
    }

    [Fact]
    public void A_fence_or_a_line_of_empty_units_is_no_damaged_row()
    {
        AssertSize("480MB", Run(_log, "```\nhost,duration_s\ndb-1,30\ndb-2,40\n```\n"));
        AssertSize("4304MB", Run(_history, Table("time,write_MB/s\n,-", 60, row => $"{At(10 * row)},20")));
    }

    [Theory]
    [InlineData("start,end\n2026-03-03T08:00:00Z,2026-03-03 10:00:30")]
    [InlineData("start,end\n2026-03-03 10:00:00,2026-03-03T10:00:30Z")]
    [InlineData("start,end\n1772524800,2026-03-03 10:00:30")]
    [InlineData("time,event\n2026-03-03T08:00:00+00:00,down\n2026-03-03 10:00:30,up")]
    public void A_zone_applies_only_to_times_that_lack_one(string text)
    {
        using var log = new SizedLog(text);
        Assert.Equal("3630", log.Outages("--zone Europe/Berlin"));
        Assert.Contains("has no time zone", log.Question().Doubt, StringComparison.Ordinal);
    }

    [Fact]
    public void A_history_may_mix_zones_too()
    {
        var history = Table(
            "time,write_MB/s", 30, row => $"{(row < 15 ? $"{At(10 * row)}Z" : At((10 * row) + 7200))},20");
        AssertSize("4304MB", Run($"--writes-zone Europe/Berlin {_history}", history));
        Confirmed(Run(_history, history), ":17:", "has no time zone");
    }

    [Fact]
    public void The_writes_in_docker_stats_are_the_second_half_of_block_io()
    {
        static FormattableString Rows(int row) => $"""
            {At(10 * row)},a1b2,db,4.{row % 9}0%,210MiB / 8GiB,{20 + row}MB / 9MB,12MB / {100 + (10 * row)}MB,40
            {At(10 * row)},c3d4,web,1.{row % 9}0%,80MiB / 8GiB,{5 + row}MB / 7MB,3MB / 1MB,6
            """;
        var reply = Run("--outage 60s --writes", Table("timestamp,container_id,name,cpu_perc,mem_usage,net_io,block_io,pids", 13, Rows));
        Assert.All(reply.Offers, offer => Assert.Contains("block_io", offer));
        var answer = Confirmed(reply, "second half of column \"block_io\"", "--writes-column block_io", "name=db");
        Assert.All([reply.Errors, answer.Output], text => Assert.Matches(@"\b58\.3\sMiB", text));
    }

    [Fact]
    public void An_offer_names_its_column()
    {
        var reply = _files.Writes(Table("time,jobs", 30, row => $"{At(300 * row)},{40 + (row % 3)}"));
        Assert.NotEmpty(reply.Offers);
        Assert.All(reply.Offers, offer => Assert.Contains("jobs", offer));
        Assert.Equal(reply.Offers.Count, reply.Errors.Split("(column \"jobs\")").Length - 1);
    }

    [Fact]
    public void A_date_in_an_unknown_order_is_quoted_as_typed()
    {
        var reply = Run("--outage 5min --writes", Table("time,MB/s", 12, row => $"3/2/2026 10:{5 * row:00}:00,{(row == 2 ? 90 : 9)}"));
        Assert.Matches(@"3/2/2026\s10:10:00", reply.Output);
        Assert.DoesNotContain("2026-0", reply.Output + reply.Errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Gerät;Durée (s)\nZürich;30\nKöln;40\n", "", null)]
    [InlineData("host;duration\na;30 s\nb;40 µs\n", "", "Line 3 is not UTF-8")]
    [InlineData("host;duration (µs)\na;30\nb;40\n", "", "Line 1 is not UTF-8")]
    [InlineData("site;seconds\nBern;30\nKöln;40\n", "--where site=Köln ", ":3: this line is not UTF-8")]
    [InlineData("site;seconds\nBern;30\nKöln;40\n", "--where site!=Köln ", ":3: this line is not UTF-8")]
    public void A_Windows_file_is_read_unless_its_letters_matter(string text, string options, string? cause)
    {
        using var log = new SizedLog(Encoding.Latin1.GetBytes(text), "log.csv");
        if (cause is null)
        {
            Assert.Equal("30 40", log.Outages());
            return;
        }

        MessageAssert.Names(log.Refusal(options), cause, "save the file as UTF-8");
    }

    [Fact]
    public void UTF16_without_a_byte_order_mark_is_refused()
    {
        using var log = new SizedLog(Encoding.Unicode.GetBytes("seconds\n30\n"), "log.csv");
        MessageAssert.Names(log.Refusal(), ":1:", "save the file as UTF-8");
    }

    [Fact]
    public void A_config_follows_the_same_rule()
    {
        _files.Save(ChecksWithGap, "gap.csv");
        string Config(string keys) => _files.Save(
            $$"""{ "name": "gap", "count": 9, "weather": { "outage": { "empirical": { "file": "gap.csv"{{keys}} } } } }""", "gap.json");
        var reply = Reply.To("size", Config(""));
        Assert.Equal((ExitCode.Usage, ""), (reply.ExitCode, reply.Output));
        MessageAssert.Names(reply.Errors, "gap.csv:22", "\"gaps\": \"up\"", "\"gaps\": \"down\"");
        ConfigReader.Load(Config(", \"gaps\": \"down\""));
    }

    /// <summary>The row without an end changes the mean outage, which a sweep needs, but not the longest.</summary>
    [Fact]
    public void A_saved_config_asks_nothing_that_size_did_not()
    {
        using var log = new SizedLog($"host,start,end\na,{At(0)},{At(600)}\nb,{At(950)},\nc,{At(900)},{At(1000)}\n");
        Assert.Equal("600 100", log.Outages());
    }

    private static void AssertSize(string size, Reply reply) =>
        Assert.True(reply.Output.Contains($"wal_keep_size = {size}", StringComparison.Ordinal), $"expected {size}:\n{reply}");

    /// <summary>Each offer shows its size, and its command gives it. <c>--json</c> asks the same.</summary>
    private void AssertAsks(string options, string text, string doubt, params string[] sizes)
    {
        var reply = Run(options, text);
        Assert.True(reply is { ExitCode: ExitCode.Usage, Output: "" } && reply.Offers.Count == sizes.Length, $"{reply}");
        MessageAssert.InOrder(reply.Errors, [doubt, .. sizes.Select(size => $": {size}")]);
        foreach (var (size, offer) in sizes.Zip(reply.Offers))
        {
            AssertSize(size, Reply.To(offer));
        }

        var json = Run($"--json {options}", text);
        Assert.Equal((ExitCode.Usage, ""), (json.ExitCode, json.Output));
        Assert.Equal(reply.Errors, json.Errors.Replace(" --json", "", StringComparison.Ordinal));
    }

    private Reply Run(string options, string text) => Reply.To(["size", .. options.Split(' '), _files.Save(text)]);
}
