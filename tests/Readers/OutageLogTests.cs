using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Readers;

/// <summary>Outage logs as monitoring tools and spreadsheets save them.</summary>
public sealed class OutageLogTests
{
    [Theory]
    [InlineData("host,duration_s\na,5\nb,1.5\n", "", "5 1.5")]
    [InlineData("host,Duration (in mins.)\na,5\nb,12\n", "", "300 720")]
    [InlineData("host,DurationMs\na,500\n", "", "0.5")]
    [InlineData("host,duration_ns\na,2500000000\n", "", "2.5")]
    [InlineData("host,duration\na,5\n", "unit=min", "300")]
    [InlineData("seconds\n12\n340.5\n", "", "12 340.5")]
    [InlineData("min_duration,duration\n1 s,2 s\n", "column=duration", "2")]
    [InlineData("50,95\n1 s,2 s\n", "column=95", "2")]
    [InlineData("1 s,2 s\n3 s,4 s\n", "column=2", "2 4")]
    public void The_unit_comes_from_the_option_or_the_column_name(string csv, string choice, string expected) =>
        Assert.Equal(
            expected, string.Join(' ', Read(csv, choice).Values.Select(seconds => seconds.ToString(CultureInfo.InvariantCulture))));

    [Theory]
    [InlineData("330", 330)]
    [InlineData("330 s", 330)]
    [InlineData("5m", 300)]
    [InlineData("1.5h", 5400)]
    [InlineData("3m 50s", 230)]
    [InlineData("3m50s", 230)]
    [InlineData("\"0 hrs, 5 mins\"", 300)]
    [InlineData("1 hour and 5 minutes", 3900)]
    [InlineData("2 Std. 5 Min.", 7500)]
    [InlineData("00:05:30", 330)]
    [InlineData("00:05:30.250", 330.25)]
    [InlineData("26:00:00", 93600)]
    [InlineData("5:30", 330)]
    [InlineData("\"1 day, 2:03:04\"", 93784)]
    [InlineData("1.02:03:04", 93784)]
    [InlineData("PT5M30S", 330)]
    [InlineData("P1DT2H", 93600)]
    [InlineData("250ms", 0.25)]
    [InlineData("1M 2d 3h", 2775600)]
    public void Durations_are_read_as_people_write_them(string cell, double expected) =>
        Assert.Equal([expected, 1], Read($"duration\n{cell}\n0:00:01\n", "unit=s").Values);

    [Theory]
    [InlineData("2026-01-05T10:00:00Z", "2026-01-05T10:05:30Z")]
    [InlineData("2026-01-05T10:00:00+01:00", "2026-01-05T09:05:30Z")]
    [InlineData("2026-01-05 10:00:00", "2026-01-05 10:05:30")]
    [InlineData("2026-01-05 10:00:00 UTC", "2026-01-05 10:05:30 UTC")]
    [InlineData("05.01.2026 10:00:00", "05.01.2026 10:05:30")]
    [InlineData("1/5/2026 10:00:00 AM", "1/5/2026 10:05:30 AM")]
    [InlineData("\"Jan 5, 2026 11:58:00 PM\"", "\"Jan 6, 2026 12:03:30 AM\"")]
    [InlineData("31/12/2026 23:58:00", "01/01/2027 00:03:30")]
    [InlineData("12/31/2026 23:58:00", "1/1/2027 00:03:30")]
    [InlineData("20260105100000", "20260105100530")]
    [InlineData("1767607200", "1767607530")]
    [InlineData("1767607200000", "1767607530000")]
    public void An_outage_can_last_from_one_column_to_another(string start, string end) =>
        Assert.Equal([330], Read($"host,Started At,Ended At\na,{start},{end}\n").Values);

    [Theory]
    [InlineData("\uFEFFAusfälle 2026;;\r\nDatum;Host;Dauer (s)\r\n05.01.2026;a;41,5\r\n12.01.2026;b;1.205,5\r\n;;\r\nSumme;;1.247,0\r\n")]
    [InlineData("host\tseconds\na\t41.5\nb\t1,205.5\n")]
    [InlineData("host|seconds\na|41.5\nb|1205.5\n")]
    [InlineData("seconds\n41,5\n1205,5\n")]
    [InlineData("host,seconds\na,\"41,5\"\nb,\"1.205,5\"\n")]
    [InlineData("host;seconds\na;41,5\nb;1 205,5\n")]
    [InlineData("host;seconds\na;41.5\nb;1'205.5\n")]
    [InlineData("sep=;\nhost;seconds\na;41,5\nb;1205,5\n")]
    [InlineData("Exported by someone\n\nhost, Seconds ,note\na, 41.5 ,\"two\nlines, and \"\"quotes\"\"\"\nb,1205.5,\n\n")]
    [InlineData("host,seconds\na,41.5\nb,1205.5\n,1247\n")]
    [InlineData("host,seconds\ra,41.5\rb,1205.5\r")]
    public void Tables_are_read_as_spreadsheets_save_them(string csv) => Assert.Equal([41.5, 1205.5], Read(csv).Values);

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public void A_byte_order_mark_gives_the_encoding(string name)
    {
        var encoding = Encoding.GetEncoding(name);
        var text = encoding.GetBytes("Gerät;Länge (s)\nä;41,5\n");
        Assert.Equal([41.5], Read([.. encoding.GetPreamble(), .. text], "column=länge (S)").Values);
    }

    /// <summary>The column is the one whose name says most, and a severity is no average.</summary>
    [Theory]
    [InlineData("ts,latency_s,duration_s\n1,3,5\n", "duration_s")]
    [InlineData("id,created_on,resolved_on,seconds_to_ack,seconds_to_close\n1,2026-01-05T10:00:00Z,2026-01-05T10:00:05Z,1,9\n",
        "created_on and resolved_on")]
    [InlineData("id,created_on,resolved_on,seconds_to_ack\n1,2026-01-05T10:00:00Z,2026-01-05T10:00:05Z,1\n", "created_on and resolved_on")]
    [InlineData("id,created_on,minutes_to_close,seconds_to_ack,resolved_on\n1,2026-01-05T10:00:00Z,9,1,2026-01-05T10:00:05Z\n",
        "created_on and resolved_on")]
    [InlineData("instance,startsAt,endsAt\na,2026-01-05T10:00:00Z,2026-01-05T10:00:05Z\nb,2026-01-05T10:00:00Z,0001-01-01T00:00:00Z\n",
        "startsAt and endsAt")]
    [InlineData("id,burst_duration_s,outage_s\n1,3,5\n", "outage_s")]
    [InlineData("id,check duration,downtime\n1,3,5\n", "downtime")]
    [InlineData("id,count,seconds\n1,3,5\n", "seconds")]
    [InlineData("id,how long\na,5 s\n", "how long")]
    [InlineData("Severity,Host,Duration\nAverage,a,5s\n", "Duration")]
    [InlineData("Severity,Duration\nHigh,5s\nAverage,5.0\n", "Duration")]
    public void The_duration_column_is_found_without_an_option(string csv, string expected)
    {
        var read = Read(csv, "unit=s");
        Assert.Equal([5], read.Values);
        Assert.Equal(expected, read.Column);
    }

    /// <summary>Without anything beside the numbers, the last one may well be as long as those before together.</summary>
    [Theory]
    [InlineData("host,seconds\n,5\n,7\n,12\n")]
    [InlineData("seconds\n5\n7\n12\n")]
    [InlineData("host,seconds\na,5\nb,7\nc,12\n")]
    public void An_outage_that_equals_the_sum_of_the_others_is_kept(string csv) => Assert.Equal([5, 7, 12], Read(csv).Values);

    /// <summary>A config that is made of it reads the same.</summary>
    [Theory]
    [InlineData("a,start,end,duration\nx,2026-01-05 10:00,2026-01-05 10:05,5\n", "", "duration", "min")]
    [InlineData("a,start,end\nx,2026-01-05 10:00,2026-01-05 10:05\n", "", "start to end", "")]
    [InlineData("mins,mins\n1,5\n", "column=2", "2", "min")]
    public void The_reported_columns_give_the_same_outages_as_options(string csv, string choice, string columns, string unit)
    {
        var read = Read(csv, choice);
        Assert.Equal([300], read.Values);
        Assert.Equal((columns, unit), (read.Choice.Column ?? $"{read.Choice.Start} to {read.Choice.End}", read.Choice.Unit ?? ""));
    }

    [Fact]
    public void Only_rows_with_the_wanted_text_count()
    {
        const string csv = "host,Event,mins\na,Up,12912\na,Down,5\nb,Down,7\nc,DOWN,9\n";
        Assert.Equal([300, 420, 540], Read(csv, "where Event=Down").Values);
        Assert.Equal([300, 540], Read(csv, "where event=down", "where host=a", "where host=c").Values);
    }

    [Fact]
    public void The_notes_name_the_column_and_the_skipped_rows()
    {
        var read =
            Read("id,start,end,duration\n1,2026-01-05 10:00:00,2026-01-05 10:00:31,31.4\n2,2026-01-05 13:00:00,,\n"
                + "3,2026-01-05 12:00:00,2026-01-05 12:01:02,62\nTotal,,,93.4\n", "ongoing=skip");
        Assert.Equal([31.4, 62], read.Values);
        Assert.Equal(("duration", "s"), (read.Column, read.Choice.Unit));
        Assert.Equal([new ObservedValue("\"31.4\"", 31.4), new ObservedValue("\"62\"", 62)], read.First);
        Assert.Equal(
            [
                "\"duration\" has no unit; it is read as s, which agrees with \"start\" and \"end\".",
                "The durations are those of column \"duration\".",
                "Used 2 of 4 rows.",
                "Line 3 is left out: no value.",
                "Line 5 is left out: a total of other rows.",
            ],
            read.Notes);
    }

    [Theory]
    [InlineData("Event,mins\nDown,5\n", "where Event=Dwon", " no row has \"Event\" = \"Dwon\"; found \"Down\"")]
    [InlineData(
        "HOST_NAME, TOTAL_TIME_UP, PERCENT_TOTAL_TIME_UP, TIME_DOWN\n\"a\", 2039937, 99.746%, 290\n", "",
        "1: this is a report of availability: its rows are totals of a host or a day, not single outages; "
            + "export the single events or alerts instead")]
    [InlineData("host;seconds\na;1.5\nb;2,5\n", "",
        "3: seconds: \"2,5\" and \"1.5\" in line 2 have different decimal marks; write all with a point")]
    [InlineData("host,seconds\na,1,5\n", "",
        "2: expected 2 fields like the other rows, found 3; put quotes around a number or a text that has a comma")]
    [InlineData("host,seconds\n5\" disk,5\nb,6\n7\" disk,8\n", "",
        "2: a quote opens in this line and does not close at the end of its field; write two quotes (\"\") for one within a field")]
    [InlineData(
        "id,since,length\na,1767607200,about 5 minutes\n", "",
        "1: cannot tell which column has the duration; the columns are \"id\", \"since\", \"length\"")]
    [InlineData("duration\n<1m\n5m\n", "", "2: duration: expected a duration such as 330, 5m or 00:05:30, found \"<1m\"")]
    [InlineData("duration\n-5\n5\n", "unit=s", "2: duration: expected a duration such as 330, 5m or 00:05:30, found \"-5\"")]
    [InlineData("duration\n5m\n1m 2d 3h\n", "", "3: duration: expected a duration such as 330, 5m or 00:05:30, found \"1m 2d 3h\"")]
    [InlineData("seconds\n5\nx\n", "", "3: seconds: expected a duration such as 330, 5m or 00:05:30, found \"x\"")]
    public void An_unclear_log_is_refused_with_advice(string csv, string choice, string expected)
    {
        var refusal = Assert.Throws<ConfigException>(() => Read(csv, choice));
        Assert.EndsWith($"log.csv:{expected}", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_number_with_decimals_or_thousands_is_offered_as_both()
    {
        using var log = new SizedLog("host;seconds\na;1.205\n");
        Assert.Equal(["1.205", "1205"], log.Question().Answers);
    }

    [Fact]
    public void A_file_that_is_too_large_is_refused_unread()
    {
        using var folder = new TemporaryFolder();
        using (var file = File.Create(folder["log.csv"]))
        {
            file.SetLength(1L << 40);
        }

        var refusal = Assert.Throws<ConfigException>(() => SizedLog.Read(folder["log.csv"], new()));
        Assert.EndsWith("log.csv: expected at most 512 MiB, found a larger file", refusal.Message, StringComparison.Ordinal);
    }

    private static ObservedValues Read(string csv, params string[] choice) => Read(Encoding.UTF8.GetBytes(csv), choice);

    /// <summary>Reads a log with options such as "column=duration" and "where Event=Down".</summary>
    private static ObservedValues Read(byte[] csv, params string[] choice)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllBytes(folder["log.csv"], csv);
        string? Option(string name) =>
            choice.FirstOrDefault(option => option.StartsWith(name + "=", StringComparison.Ordinal))?[(name.Length + 1)..];
        var where = choice.Where(option => option.StartsWith("where ", StringComparison.Ordinal)).Select(option => option[6..].Split('='))
            .Select(pair => new RowFilter(pair[0], "=", pair[1]));
        var columns = new ColumnChoice { Column = Option("column"), Unit = Option("unit"), Start = Option("start"), End = Option("end") };
        return SizedLog.Read(folder["log.csv"], columns with { Ongoing = Option("ongoing"), Where = [.. where] });
    }
}
