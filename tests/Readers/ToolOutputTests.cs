using WalSweep.Tests.Readers.Generated;
using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>What loggers, monitors and storage tools really write. At 2 MB/s, an outage of 4 min needs 482 MB.</summary>
public sealed class ToolOutputTests : IDisposable
{
    private const double _fourMinutes = 482e6;

    private readonly SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("--")]
    [InlineData("*")]
    [InlineData("")]
    public void A_marker_of_the_logger_is_no_host(string host)
    {
        var log = Table("time,target,status", 90, row => $"{At(60 * row)},gateway,{(IsDown(row) ? "LOSS" : "ok")}");
        var reply = _files.Outages($"{log}{At(30)},{host},STOPPED\n{At(5000)},{host},STOPPED\n");
        AssertGives(_fourMinutes, reply);
        Assert.Contains("Lines 92, 93 are left out: a marker without a host.", reply.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public void A_failed_check_without_a_host_is_no_marker()
    {
        var reply = _files.Outages(Table("time,ip,status", 90, row => $"{At(60 * row)},{(IsDown(row) ? "" : "10.0.0.7")},{StateOf(row)}"));
        Assert.DoesNotContain("marker", reply.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public void A_second_header_with_more_columns_keeps_the_rows_before_it() => AssertGives(_fourMinutes, _files.Outages(
        Table("time,status", 50, row => $"{At(60 * row)},{StateOf(row)}")
        + Table("time,status,rtt", 70, row => $"{At(60 * (50 + row))},up,3")));

    [Fact]
    public void A_decimal_comma_before_a_unit_is_no_new_column() =>
        Assert.True(_files.Outages("host,duration\na,300\nb,200\nc,1,5 h\n", "--unit s").RefusesLine(4));

    [Fact]
    public void Larger_segments_than_assumed_are_noticed()
    {
        var reply = _files.Writes(Table("at,last_archived_wal", 60, row => $"{At(60 * row)},00000001{3 * row / 64:X8}{3 * row % 64:X8}"));
        Assert.Contains("the segments are larger than 16MiB", reply.Errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(7)]
    [InlineData(250)]
    public void New_columns_that_cannot_be_a_moved_cell_are_ignored(int from) => AssertGives(
        _fourMinutes, _files.Outages(Table("time,status", 300, row => $"{At(60 * row)},{StateOf(row)}{(row < from ? "" : ",12")}")));

    /// <summary>The same rows could have a decimal comma.</summary>
    [Fact]
    public void New_columns_that_could_be_part_of_a_number_are_asked_about() => AssertFirstOffer(
        3602e6, _files.Writes(Table("time,write_bytes_per_s", 90, row => $"{At(60 * row)},2000000{(row < 30 ? "" : ",17")}")));

    [Fact]
    public void Stray_commas_among_sound_rows_are_refused_without_an_offer()
    {
        var reply = _files.Writes(Table("time,write_mb_per_s", 90, row => $"{At(60 * row)},2{(row % 4 == 3 ? ",5" : "")}"));
        Assert.True(reply.RefusesLine(5) && reply.Offers is [], $"{reply}");
    }

    [Fact]
    public void The_writes_are_found_among_thousands_of_counters()
    {
        string[] counters = ["Thread Count", "Private Bytes", "Working Set", "% Processor Time"];
        var names = Enumerable.Range(0, 1500).Select(at => $@",""\\DB\Process(w3wp_with_a_long_name#{at})\{counters[at % 4]}""");
        var header = $@"""(PDH-CSV 4.0) (UTC)(0)""{string.Concat(names)},""\\DB\PhysicalDisk(_Total)\Disk Write Bytes/sec""";
        string Others(int row) => string.Concat(Enumerable.Range(row, 1500).Select(at => $",\"{at % 7}\""));
        var history = Table(header, 12, row => $"\"05/19/2026 10:{row:00}:00.000\"{Others(row)},\"2000000\"");
        AssertGives(602e6, _files.Writes(history, "--outage 5min"));
    }

    [Fact]
    public void Negative_writes_count_by_their_size()
    {
        static string History(string header) => Table(header, 60, row => $"{At(60 * (59 - row))},{row},{(row == 3 ? 0 : -2000)}");
        AssertGives(3688e6, _files.Writes(History("time,read_KiB/s,write_KiB/s")));
        Assert.Contains("KiB/s", _files.Writes(History("time,reads,writes")).Offers[0]);
    }

    /// <summary>Some names have only digits, and some look like a number with an exponent.</summary>
    [Theory]
    [InlineData(16, 256)]
    [InlineData(64, 64)]
    public void Names_of_segments_are_positions_in_the_WAL(int megabytes, int perFile)
    {
        string Name(int segment) => segment == 230 ? "00000002.history" : $"00000001{segment / perFile:X8}{segment % perFile:X8}";
        var history = Table("at,last_archived_wal", 60, row => $"{At(60 * row)},{Name(200 + (3 * row))}");
        var reply = _files.Writes(history, $"--outage 1800s --system postgres --segment-size {megabytes}MB");
        AssertGives(1.1 * 1805 * 3 * (megabytes << 20) / 60, reply);
    }

    [Theory]
    [InlineData("time,kafka_topic_partition_current_offset", "", "messages")]
    [InlineData("time,topic,offset", ",orders", "messages")]
    [InlineData("time,log_end_offset", "", "messages")]
    [InlineData("time,rows_total", "", "rows")]
    public void A_counter_of_messages_needs_their_size(string header, string label, string counted)
    {
        var reply = _files.Writes(Table(header, 60, row => $"{At(60 * row)}{label},{7_000_000 + (400_000 * row)}"));
        Assert.Equal(ExitCode.Usage, reply.ExitCode);
        Assert.Contains($"counts {counted}, not bytes", reply.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public void The_writes_of_dstat_are_rates() =>
        AssertGives(3602e6, _files.Writes(Table("time,usr,read,writ", 60, row => $"{At(60 * row)},{row % 9},900,{2_000_000 + (row % 7)}")));

    [Fact]
    public void Network_bytes_do_not_compete_with_writes() => AssertGives(3602e6, _files.Writes(
        Table("time,bytes_recv_per_sec,write_bytes_per_sec,bytes_sent_per_sec", 60, row => $"{At(60 * row)},9000,2000000,40000")));

    [Fact]
    public void A_listing_from_ls_names_a_command_whose_output_is_read()
    {
        var refusal = _files.Writes("total 32768\n-rw------- 1 postgres postgres 16777216 May 19 02:00 000000010000000000000001\n");
        Assert.Contains(@"(echo name,size,modified; find . -type f -printf '%f,%s,%T@\n')", refusal.Errors, StringComparison.Ordinal);
        var listing = Table("name,size,modified", 60, row => $"binlog.{row:000000},120000000,{1779156000 + (60 * row)}.1234567890");
        AssertGives(3602e6, _files.Writes(listing));
    }

    [Theory]
    [InlineData("Zone,VolumeId,SnapshotId,Size (GiB)\neu-1a,vol-1,snap-7,50\neu-1a,vol-2,,30\neu-1a,vol-3,snap-7,9\n", "3 volumes, 89 GiB")]
    [InlineData("volume,node,size\nmail,a,40Gi\nmail,b,40Gi\nwiki,a,7Gi\nwiki,b,7Gi\n", "2 volumes, 47 GiB")]
    [InlineData("volume,node,size\nmail,a,40Gi\nwiki,b,7Gi\n", "2 volumes, 47 GiB")]
    [InlineData("| Resource | MinorNr | Allocated |\n|===|\n| mail | 1000 | 12 GiB |\n| wiki | 1001 | 5 GiB |\n", "2 volumes, 17 GiB")]
    [InlineData("namespace,name,node,size\nprod,a,n1,9Gi\nprod,b,n2,9Gi\nprod,c,n3,9Gi\n", "3 volumes, 27 GiB")]
    [InlineData("id,name,snapshot,size\nv1,mail,,40Gi\nv2,mail,monday,40Gi\nv3,wiki,,7Gi\n", "2 volumes, 47 GiB")]
    [InlineData("name,size\ndata,500GiB\ndata/logs,20GiB\n", "2 volumes, 520 GiB")]
    [InlineData("NAME,USED\ntank,90GiB\ntank/db,90GiB\ntank/db/wal,10GiB\n", "2 volumes, 90 GiB")]
    [InlineData("name,size\nboot,100KiB\ndata,9GiB\n", "2 volumes, 9 GiB")]
    public void A_list_of_volumes_needs_no_question(string list, string sum)
    {
        var reply = _files.Volumes(list);
        Assert.True(reply.ExitCode == ExitCode.Done && reply.Errors.Contains($".csv: {sum}", StringComparison.Ordinal), $"{reply}");
    }

    [Theory]
    [InlineData("NAME    USED  AVAIL  REFER\npool     70G   1.6T    96K\npool/a   60G   1.6T    45G\npool/b   10G   1.6T    10G\n", 70)]
    [InlineData("volume,node,size\nmail,a,40Gi\nmail,b,40Gi\nwiki,b,7Gi\nwiki,c,7Gi\n", 47)]
    public void The_first_offer_for_a_list_is_the_right_one(string list, double gibibytes)
    {
        var reply = _files.Volumes(list);
        var (count, bytes, _) = WithOffers(reply)[1].Volumes;
        Assert.Equal((ExitCode.Usage, 2, gibibytes * (1 << 30)), (reply.ExitCode, count, bytes));
        Assert.DoesNotContain("AVAIL", reply.Errors, StringComparison.Ordinal);
    }

    private static bool IsDown(int row) => row is >= 40 and < 44;

    private static string StateOf(int row) => IsDown(row) ? "down" : "up";

    private static void AssertFirstOffer(double bytes, Reply reply)
    {
        Assert.Equal(ExitCode.Usage, reply.ExitCode);
        AssertGives(bytes, WithOffers(reply)[1]);
    }
}
