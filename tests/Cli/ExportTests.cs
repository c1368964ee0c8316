using System.Diagnostics;
using System.IO.Compression;
using System.Text.Json.Nodes;
using WalSweep.Tests.Readers.Generated;
using WalSweep.Tests.Sweep.Running;
using static System.FormattableString;

namespace WalSweep.Tests.Cli;

/// <summary>Small files in the forms of real exports. Each gives the right answer or, where it is ambiguous, offers it.</summary>
public sealed class ExportTests : IDisposable
{
    private const double _mi = 1 << 20, _gi = 1 << 30;

    private const string _server = """
        { "name": "one", "count": 1, "protocols": ["v2"], "server": { "volumes": 1, "bandwidth": "none" },
          "weather": { "outage": "30s" } }
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void The_iostat_column_wkB_per_s_is_read_as_kibibytes()
    {
        string file = Table("timestamp,wkB/s", 30, row => $"{At(60 * row)},{(row is >= 10 and < 20 ? 8000 : 3000)}");
        AssertSize(8000 * 1024.0 * 301, Writes(file, "5min", "--writes-are", "rate"));
    }

    [Fact]
    public void A_sar_block_is_512_bytes() =>
        AssertSizeOrOffer(40_000 * 512.0 * 1201, Writes(Sar(), "20min", "--writes-column", "bwrtn/s", "--writes-are", "rate"));

    [Fact]
    public void The_write_column_of_sar_is_found_among_the_others() => AssertSizeOrOffer(40_000 * 512.0 * 1201, Writes(Sar(), "20min"));

    [Fact]
    public void Megabits_are_not_megabytes() =>
        AssertSizeOrOffer(6400 * _mi, Postgres(Table("time,WAL (Mb/s)", 10, row => $"{At(60 * row)},160"), "5min"));

    [Fact]
    public void Daily_amounts_that_mostly_rise_are_not_taken_for_a_counter()
    {
        int[] amounts = [80, 82, 83, 81, 85, 86, 88, 90, 91, 93];
        AssertSizeOrOffer(97_568 * _mi, Postgres(Table("date,wal_gb", 10, row => $"2026-03-{14 + row},{amounts[row]}"), "1d"));
    }

    [Fact]
    public void A_Prometheus_increase_is_divided_by_its_window_not_by_the_step()
    {
        string file = Table("\"Time\",\"sum(increase(pg_stat_wal_bytes_total[1m]))\"", 20, row =>
            $"{At(300 * row)},{60_000_000 + (row % 2)}");
        AssertSize(320 * _mi, Postgres(file, "5min"));
    }

    [Fact]
    [Heavy]
    public void Two_instances_sampled_at_different_times_are_not_merged()
    {
        string file = Table("time,instance,wal MB/s", 20, row => $"{At(60 * row)},db-1,20\n{At((60 * row) + 7)},db-2,1");
        var reply = Postgres(file, "5min");

        Assert.True(reply.ExitCode == ExitCode.Usage, $"{reply}");
        Assert.Contains("db-1", string.Join(' ', AssertSizeOrOffer(6400 * _mi, reply).Arguments), StringComparison.Ordinal);
    }

    [Fact]
    public void A_memory_column_does_not_replace_dates_without_a_year()
    {
        string file = Table("time,mem_buff,disk_write_MB/s", 30, row =>
            $"{At(10 * row, "dd-MM HH:mm:ss")},{1_400_000_000 + (4096 * row * row)},{(row == 12 ? 200 : 10)}");
        AssertSizeOrOffer(2.34 * _gi, Writes(file, "1min", "--writes-column", "disk_write_MB/s"));
    }

    [Fact]
    public void A_counter_that_reads_zero_and_comes_back_has_not_restarted()
    {
        string file = Table("time,master_repl_offset", 20, row =>
            $"{At(60 * row)},{(row is 8 or 9 ? 0 : 50_000_000_000 + (60_000_000L * row))}");
        AssertSizeOrOffer(320 * _mi, Postgres(file, "5min"));
    }

    [Fact]
    public void The_repeated_hour_when_clocks_go_back_is_not_a_burst()
    {
        static string Local(int row) => Clock.Spell(new DateTime(2026, 10, 24, 16, 0, 0).AddMinutes((5 * row) - (row < 132 ? 0 : 60)), "s");
        string file = Table("Time,wal_bytes_total", 160, row => $"{Local(row).Replace('T', ' ')},{1_000_000_000 + (300_000_000L * row)}");
        AssertSizeOrOffer(320 * _mi, Postgres(file, "5min"));
    }

    [Fact]
    public void An_outage_ends_although_the_clocks_go_back() => AssertSizeOrOffer(1.12 * _gi, Outages(Save("""
        time,host,event
        2026-10-20 10:00:00,db-1,down
        2026-10-20 10:05:00,db-1,up
        2026-10-25 02:50:00,db-1,down
        2026-10-25 02:10:00,db-1,up
        2026-11-14 09:00:00,db-1,down
        2026-11-14 09:03:00,db-1,up
        """)));

    [Fact]
    public void An_alert_that_is_sent_twice_counts_once() => AssertOutages(2, 1.12 * _gi, Outages(Save("""
        time,host,event
        2026-03-14 10:00:00,db-1,firing
        2026-03-14 10:00:00,db-1,firing
        2026-03-14 10:00:40,db-1,resolved
        2026-03-25 11:00:00,db-1,firing
        2026-03-25 11:20:00,db-1,resolved
        """)));

    [Fact]
    public void Subtotals_are_not_outages() => AssertOutages(
        4, 1.12 * _gi, Outages(Save("host,downtime_min\ndb-1,5\ndb-1,20\ndb-1 Total,25\ndb-2,7\ndb-2,3\ndb-2 Total,10\nGrand Total,35\n")));

    [Fact]
    public void Etc_GMT_plus_5_is_five_hours_behind_UTC() =>
        AssertOutages(1, 574 * _mi, Outages(Save("host,start,end\ndb-1,2026-03-14 10:00:00 Etc/GMT+5,2026-03-14 15:10:00 UTC\n")));

    [Fact]
    public void Incidents_whose_latest_status_is_available_are_still_outages()
    {
        int[] minutes = [20, 240, 10, 60, 40];
        var incidents = minutes.Select((length, day) => new JsonObject
        {
            ["ref"] = $"inc-{day}",
            ["begin"] = At(86400 * day, "s") + "Z",
            ["end"] = At((86400 * day) + (60 * length), "s") + "Z",
            ["latest"] = new JsonObject { ["status"] = day == 2 ? "SERVICE_DISRUPTION" : "AVAILABLE" },
            ["status_impact"] = day is 1 or 4 ? "SERVICE_OUTAGE" : "SERVICE_DISRUPTION",
        });
        var reply = Size("--write-rate", "5MB/s", "--outages", Save(new JsonArray([.. incidents]).ToString(), "status.json"));

        // If there is a question, take the first suggestion.
        AssertOutages(5, 67.1 * _gi, Answers(reply)[0]);
    }

    [Fact]
    public void A_total_without_a_name_is_not_a_volume()
    {
        var answers = Answers(Server(Save("name,size_gb,writes_per_s\na,100,800\nb,50,100\n,150,900\n")));
        Assert.True(answers.Exists(answer => answer.Volumes is (2, 140 * _gi, _)), string.Join('\n', answers));
    }

    [Fact]
    public void A_volume_with_too_many_fields_is_refused_by_its_line()
    {
        var reply = Server(Save("name,size_gb,writes_per_s\na,100,800\nb,1,500,1200\nc,10,40\n"));
        Assert.True(reply.RefusesLine(3), $"{reply}");
    }

    [Fact]
    public void A_list_of_WAL_files_is_a_write_history()
    {
        // A segment fills every 10 s, but three a second for 20 s.
        static int FullAtS(int row) => row < 10 ? 10 * (row + 1) : row < 70 ? 101 + ((row - 10) / 3) : 10 * (row - 57);
        string file = Table("name,size,modification", 80, row => $"000000010000002B{row:X8},16777216,{At(FullAtS(row))}+00");
        var reply = Postgres(file, "30s", "--writes-column", "size", "--writes-are", "bytes");

        Assert.InRange(SizeIn(Done(reply)), 1072 * _mi, 1120 * _mi);
    }

    [Fact]
    public void A_tab_after_each_semicolon_is_part_of_the_separator()
    {
        const string Header = "Timestamp [ms];\tCPU cores;\tCPU usage [%];\tDisk read throughput [KB/s];\tDisk write throughput [KB/s]";
        string file = Table(Header, 20, row =>
            $"{1_772_442_000 + (300 * row)};\t4;\t{3 + row}.5;\t{row % 4}.5;\t{(row is >= 4 and < 8 ? 5000 : 1000)}.0");
        AssertSize(2.8 * _gi, Writes(file, "10min", "--writes-column", "5"));
    }

    [Fact]
    public void A_health_check_log_needs_no_header()
    {
        var checks = Enumerable.Range(0, 24)
            .Select(row => $"{At(300 * row, "yyyy-MM-dd HH:mm")}, {(row is 4 or 5 or 6 or 15 ? "failed" : "success")}\n");
        AssertOutages(2, 860 * _mi, Outages(Save(string.Concat(checks), "checks.log")));
    }

    [Fact]
    public void Durations_in_a_workbook_with_dates_from_1904_keep_their_length()
    {
        string rows = Row(2, "db-1", 330 / 86400.0, style: 2) + Row(3, "db-2", 1205 / 86400.0, style: 2);
        AssertOutages(2, 1.13 * _gi, Outages(Workbook("date1904='1'", "duration", rows)));
    }

    [Fact]
    public void A_serial_date_at_midnight_needs_no_fraction()
    {
        string file = Table("time,wal MB/s", 20, row => row == 10 ? "46096,1" : Invariant($"{46096 + ((row - 10) / 1440.0):F10},1"));
        AssertSize(320 * _mi, Postgres(file, "5min"));
    }

    [Fact]
    public void A_distant_empty_cell_does_not_slow_down_reading_a_workbook()
    {
        string rows = Row(2, "a", 30) + Row(3, "b", 90) + Row(4, "c", 45) + "<row r='1048576'><c r='AMJ1048576' s='1'/></row>";
        var clock = Stopwatch.StartNew();

        AssertOutages(3, 86.8 * _mi, Outages(Workbook("", "duration_s", rows)));

        // Visiting every cell takes over half a minute, and skipping them a few milliseconds.
        Assert.InRange(clock.Elapsed.TotalSeconds, 0, 15);
    }

    [Fact]
    public void Volumes_with_sizes_only_get_the_write_rate_of_the_config()
    {
        Save("NAME,CAPACITY\nvol-a,100Gi\nvol-b,50Gi\nvol-c,10Gi\n", "volumes.csv");
        const string Config = """
            { "name": "volumes", "count": 5, "protocols": ["v2"], "server": { "volumes": "volumes.csv", "bandwidth": "100MiB/s" },
              "parameters": { "write_rate": "1MB/s", "rebuild_tail": "streamed", "rebuild_rate": "100MiB/s", "catchup_rate": "100MiB/s" },
              "weather": { "outage": "10min" } }
            """;
        Assert.Contains("whole after 28 min", Done(Reply.To("server", Save(Config, "volumes.json"))).Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--write-rate 96MB/15min --retention 96MB", "--write-rate 384MB/h --retention 96MB")]
    [InlineData("--write-rate 30MBps --outage 1min", "--write-rate 30MB/s --outage 1min")]
    [InlineData("--system postgres --write-rate 20MB/s --retention 40Gi", "--system postgres --write-rate 20MB/s --retention 40GB")]
    public void Rates_and_sizes_are_read_as_other_tools_print_them(string typed, string same) =>
        Assert.Equal(Done(Size(same.Split(' '))).Output, Done(Size(typed.Split(' '))).Output);

    [Fact]
    public void A_column_that_may_name_hosts_needs_no_question_if_the_size_is_the_same()
    {
        string file = Save(
            "start,seconds,who\n2026-03-14 10:00:00,300,alpha\n2026-03-14 10:00:10,500,beta\n2026-03-16 10:00:00,70,gamma\n");
        AssertSize(480 * _mi, Outages(file, "--column", "seconds"));
    }

    private static string At(int seconds, string format = "yyyy-MM-dd HH:mm:ss") =>
        Clock.Spell(new DateTime(2026, 3, 2, 9, 0, 0).AddSeconds(seconds), format);

    private static Reply Size(params string[] options) => Reply.To(["size", "--json", .. options]);

    private static Reply Writes(string file, string outage, params string[] options) =>
        Size(["--writes", file, "--outage", outage, .. options]);

    private static Reply Postgres(string file, string outage, params string[] options) =>
        Writes(file, outage, ["--system", "postgres", .. options]);

    private static Reply Outages(string file, params string[] options) => Size(["--write-rate", "1MB/s", "--outages", file, .. options]);

    /// <summary>The command must succeed, and so must those that its warnings offer.</summary>
    private static Reply Done(Reply reply)
    {
        Assert.All(reply.Offers.Select(Reply.To).Prepend(reply), one => Assert.True(one.ExitCode == ExitCode.Done, $"{one}"));
        return reply;
    }

    /// <summary>The answer itself or, after a question, those of the commands that it offers.</summary>
    private static List<Reply> Answers(Reply reply) =>
        reply is { ExitCode: ExitCode.Usage, Offers: [_, ..] offers } ? offers.ConvertAll(offer => Done(Reply.To(offer))) : [Done(reply)];

    private static double SizeIn(Reply reply) => (double?)JsonNode.Parse(reply.Output)!["retention_bytes"] ?? double.NaN;

    /// <summary>3 % allows for a figure with two digits, and for KB read as KiB.</summary>
    private static bool HasSize(double bytes, Reply reply) => Math.Abs((SizeIn(reply) / bytes) - 1) <= 0.03;

    private static void AssertSize(double bytes, Reply reply) => Assert.True(HasSize(bytes, Done(reply)), $"expected {bytes:F0}\n{reply}");

    private static void AssertOutages(int count, double bytes, Reply reply)
    {
        AssertSize(bytes, reply);
        Assert.Equal(count, (int)JsonNode.Parse(reply.Output)!["outages"]!);
    }

    /// <summary>Returns the reply that has the size.</summary>
    private static Reply AssertSizeOrOffer(double bytes, Reply reply)
    {
        var answers = Answers(reply);
        var right = answers.Find(answer => HasSize(bytes, answer));
        Assert.True(right is not null, $"expected {bytes:F0}, found {string.Join(", ", answers.Select(SizeIn))}\n{reply}");
        return right;
    }

    private static string Text(string place, string text) => $"<c r='{place}' t='inlineStr'><is><t>{text}</t></is></c>";

    private static string Row(int row, string host, double value, int style = 0) =>
        Invariant($"<row r='{row}'>{Text($"A{row}", host)}<c r='B{row}' s='{style}'><v>{value}</v></c></row>");

    private Reply Server(string list) => Reply.To("server", Save(_server, "one.json"), "--set", $"server.volumes={list}");

    private string Save(string text, string name = "export.csv")
    {
        File.WriteAllText(_folder[name], text);
        return _folder[name];
    }

    private string Table(string header, int rows, Func<int, string> rowOf) =>
        Save(string.Join('\n', Enumerable.Range(0, rows).Select(rowOf).Prepend(header)) + "\n");

    /// <summary>What <c>sadf -d -- -b</c> prints.</summary>
    private string Sar() => Table("# hostname;interval;timestamp;tps;rtps;wtps;dtps;bread/s;bwrtn/s;bdscd/s", 12, row =>
        $"db-a;{600 + (row % 2)};{At(600 * row)} UTC;{50 + row}.10;{20 + row}.05;{30 + (row % 3)}.05;{row % 2}.00;{900 + (7 * row)}.00;"
        + $"{(row is >= 4 and <= 6 ? 40_000 : 20_000)}.00;{8 * (row % 2)}.00");

    /// <summary>One sheet with hosts and values. Style 1 is a date with a time, and style 2 is h:mm:ss.</summary>
    private string Workbook(string properties, string column, string rows)
    {
        const string Schemas = "http://schemas.openxmlformats.org", Main = $"xmlns='{Schemas}/spreadsheetml/2006/main'";
        const string Relations = $"{Schemas}/officeDocument/2006/relationships";
        (string Name, string Xml)[] parts =
        [
            ("xl/workbook.xml", $"<workbook {Main} xmlns:r='{Relations}'><workbookPr {properties}/>"
                + "<sheets><sheet name='Log' sheetId='1' r:id='log'/></sheets></workbook>"),
            ("xl/_rels/workbook.xml.rels", $"<Relationships xmlns='{Schemas}/package/2006/relationships'>"
                + $"<Relationship Id='styles' Type='{Relations}/styles' Target='styles.xml'/>"
                + $"<Relationship Id='log' Type='{Relations}/worksheet' Target='worksheets/log.xml'/></Relationships>"),
            ("xl/styles.xml",
                $"<styleSheet {Main}><cellXfs><xf numFmtId='0'/><xf numFmtId='22'/><xf numFmtId='21'/></cellXfs></styleSheet>"),
            ("xl/worksheets/log.xml",
                $"<worksheet {Main}><sheetData><row r='1'>{Text("A1", "host")}{Text("B1", column)}</row>{rows}</sheetData></worksheet>"),
        ];
        using var archive = ZipFile.Open(_folder["export.xlsx"], ZipArchiveMode.Create);
        foreach (var (name, xml) in parts)
        {
            using var entry = archive.CreateEntry(name).Open();
            entry.Write(Encoding.UTF8.GetBytes(xml));
        }

        return _folder["export.xlsx"];
    }
}
