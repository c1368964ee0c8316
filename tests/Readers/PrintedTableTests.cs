namespace WalSweep.Tests.Readers;

/// <summary>Tables as command-line tools print them.</summary>
public sealed class PrintedTableTests
{
    private const string Sadf = """
        db;-1;2026-03-02 08:00:00 UTC;LINUX-RESTART	(2 CPU)
        # hostname;interval;timestamp;CPU;%user
        db;600;2026-03-02 09:00:00 UTC;-1;98.00
        # hostname;interval;timestamp;tps;bwrtn/s
        db;600;2026-03-02 09:00:00 UTC;1.00;8.00
        db;-1;2026-03-02 09:05:00 UTC;LINUX-RESTART	(2 CPU)
        db;-1;2026-03-02 09:06:00 UTC;COM a note
        # hostname;interval;timestamp;CPU;%user
        db;600;2026-03-02 09:20:00 UTC;-1;97.00
        # hostname;interval;timestamp;tps;bwrtn/s
        db;600;2026-03-02 09:20:00 UTC;2.00;16.00
        """;

    [Theory]
    [InlineData(
        """
        NAME     STATUS    CAPACITY   ACCESS MODES   AGE
        data-0   Bound     20Gi       RWO            5d
        data-1   Pending                             3h2m
        """,
        "NAME|STATUS|CAPACITY|ACCESS MODES|AGE\ndata-0|Bound|20Gi|RWO|5d\ndata-1|Pending|||3h2m")]
    [InlineData(
        "NAME   ACCESS MODES   SIZE\na      RWO,ROX        1Gi\nb      RWO,ROX        2Gi",
        "NAME|ACCESS MODES|SIZE\na|RWO,ROX|1Gi\nb|RWO,ROX|2Gi")]
    [InlineData(
        """
          LV   VG  Attr       LSize   Pool Origin Data%  Meta%
          root vg0 -wi-ao---- <10.00g
          thin vg0 Vwi-a-tz--   2.00t pool        12.50
        """,
        "LV|VG|Attr|LSize|Pool|Origin|Data%|Meta%\nroot|vg0|-wi-ao----|<10.00g||||\nthin|vg0|Vwi-a-tz--|2.00t|pool||12.50|")]
    [InlineData(
        " name |  size\n------+-------\n a    | 16 MB\n b    |\n(2 rows)\n", "name|size\na|16 MB\nb|")]
    [InlineData(" duration\n----------\n 00:05:00\n(1 row)\n", "duration\n00:05:00")]
    [InlineData("name size\n---- ----\na      16\n(1 row)\n", "name|size\na|16")]
    [InlineData(
        "START TIME           DOWN FOR  HOST\n2026-03-02 09:00:00  1h 5m     db 1",
        "START TIME|DOWN FOR|HOST\n2026-03-02 09:00:00|1h 5m|db 1")]
    [InlineData(
        "host               start                 end\ndb-1 2026-03-02 09:00:00 2026-03-02 09:20:00",
        "host|start|end\ndb-1|2026-03-02 09:00:00|2026-03-02 09:20:00")]
    [InlineData("id duration\n12 00:05:00\n13 00:07:00", "id|duration\n12|00:05:00\n13|00:07:00")]
    [InlineData("host wal MB\ndb-1 500\ndb-2 700", "host|wal MB\ndb-1|500\ndb-2|700")]
    [InlineData("host  wal rate\ndb-1  100 MB/s", "host|wal rate\ndb-1|100 MB/s")]
    [InlineData("down time\n1000 ms\n2000 ms", "down time\n1000 ms\n2000 ms")]
    [InlineData("time;\tKB/s\n1772442000;\t4.5", "time|KB/s\n1772442000|4.5")]
    [InlineData("host\tnote\na\tslow,\nb,\tfast", "host|note\na|slow,\nb,|fast")]
    public void Each_cell_is_read_whole_under_its_name(string text, string expected)
    {
        using var log = new SizedLog(text);
        Assert.Equal(expected, CellsOf(log));
    }

    [Theory]
    [InlineData("HOST  DOWN\ndb-1  5m\ndatabase-2  7m", 0)]
    [InlineData("HOST  UP DOWN\ndb-1  1h 5m", 0)]
    [InlineData("HOST  DOWN\ndb-1  5m\n", 300)]
    public void Columns_that_could_be_split_in_another_way_are_refused(string text, int rowsBeforeALongName)
    {
        var more = rowsBeforeALongName == 0 ? "" : string.Concat(Enumerable.Repeat("db-1  5m\n", rowsBeforeALongName)) + "database-2  7m";
        using var log = new SizedLog(text + more);
        var refusal = Assert.Throws<LogException>(() => CellsOf(log));
        Assert.StartsWith("cannot tell where the columns end", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Of_sadf_only_the_samples_of_one_activity_are_rows()
    {
        using var log = new SizedLog(Sadf);
        const string Expected = "hostname|interval|timestamp|tps|bwrtn/s\n"
            + "db|600|2026-03-02 09:00:00 UTC|1.00|8.00\ndb|600|2026-03-02 09:20:00 UTC|2.00|16.00";
        Assert.Equal(Expected, CellsOf(log, "bwrtn/s"));
        Assert.Equal(Expected, CellsOf(log, "# hostname", "tps"));
        Assert.Equal(Expected, CellsOf(log));
        Assert.Equal("hostname|interval|timestamp|CPU|%user", CellsOf(log, "CPU").Split('\n')[0]);
    }

    [Theory]
    [InlineData(
        """
        {"timestamp":"03/14/26 08:59:00","disk":[{"disk_device":"a","wkB/s":900}]},
        {"timestamp":"03/14/26 09:00:00","avg-cpu":{"user":1},"disk":[{"disk_device":"a","wkB/s":1.5},{"disk_device":"b","wkB/s":2}]},
        {"timestamp":"03/14/26 09:01:00","avg-cpu":{"user":1},"disk":[{"disk_device":"a","wkB/s":3}]}
        """,
        "nodename|timestamp|disk_device|wkB/s\ndb|03/14/26 08:59:00|a|\n"
            + "db|03/14/26 09:00:00|a|1.5\ndb|03/14/26 09:00:00|b|2\ndb|03/14/26 09:01:00|a|3")]
    [InlineData(
        """{},{"timestamp":{"date":"2026-03-02","time":"09:00:00"},"io":{"tps":9},"disk":[{"disk-device":"a","wkB":4}]}""",
        "nodename|date|time|disk-device|wkB/s\ndb|2026-03-02|09:00:00|a|4")]
    [InlineData(
        """{"timestamp":{"date":"2026-03-02","time":"09:00:00"},"io":{"tps":9,"io-writes":{"bwrtn":8},"io-discard":{"bdscd":0}}}""",
        "nodename|date|time|tps|bwrtn/s|bdscd/s\ndb|2026-03-02|09:00:00|9|8|0")]
    public void The_JSON_of_sysstat_has_a_row_for_each_disk_and_time(string statistics, string expected)
    {
        var host = $$$"""{"nodename":"db","date":"03/01/26","statistics":[{{{statistics}}}],"restarts":[{"boot":{"time":"08:00:00"}}]}""";
        using var log = new SizedLog($$$"""{"sysstat":{"hosts":[{{{host}}}]}}""", "iostat.json");
        Assert.Equal(expected, CellsOf(log));
    }

    [Theory]
    [InlineData("2026-03-14 10:00:00 Etc/GMT+5,2026-03-14 15:10:00 UTC", "600")]
    [InlineData("2026-03-14 10:00:00 Etc/GMT-10,2026-03-14 00:10:00 UTC", "600")]
    [InlineData("46095.9375,46096\n46097,46097.0625", "5400 5400")]
    [InlineData("28-02 23:50:00,29-02 00:10:00", "1200")]
    [InlineData("03/31 23:50,04/01 00:10", "1200")]
    [InlineData("31-Mar 23:50:00,01-Apr 00:10:00", "1200")]
    public void Zones_by_offset_whole_serial_days_and_dates_without_a_year_are_times(string rows, string expected)
    {
        using var log = new SizedLog($"start,end\n{rows}");
        Assert.Equal(expected, log.Outages());
    }

    [Fact]
    public void A_date_without_a_year_is_printed_without_one()
    {
        Assert.True(TimeText.TryParse("02-03 09:00:00", isDayFirst: false, out var time));
        Assert.Equal("3 Feb 09:00:00", TimeText.Spell(time, hasNoDate: false));
    }

    /// <summary>The header and the rows, with bars between the cells.</summary>
    internal static string CellsOf(SizedLog log, params string[] names)
    {
        List<string[]> lines = [];
        var doubt = TableFile.Read<bool>(log.Path, new() { Host = names }, table =>
        {
            lines = [table.Header];
            foreach (var row in table.Open([.. table.Columns]))
            {
                lines.Add([.. Enumerable.Range(0, row.Count).Select(column => row[column].ToString())]);
            }

            return true;
        }).Doubt;
        return doubt?.Problem.Message ?? string.Join('\n', lines.Select(cells => string.Join('|', cells)));
    }
}
