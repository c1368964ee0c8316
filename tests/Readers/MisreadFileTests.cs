using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>Files that once got a wrong size. Most histories have a row every 5 min: 0.8 MB/s, with 6 MB/s for 45 min.</summary>
public sealed class MisreadFileTests : IDisposable
{
    private const double _burstBytes = 10_806e6, _gi = 1 << 30;

    private readonly SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public void Every_row_counts_when_a_counter_restarts_twice()
    {
        static double Counter(int row) => row switch
        {
            < 6 => 70e9 + BytesBefore(row),
            < 24 => 90e6 + BytesBefore(row) - BytesBefore(6),
            _ => 100e6 + BytesBefore(row) - BytesBefore(24),
        };
        AssertGives(_burstBytes, _files.Writes(History("wal_bytes_total", row => $"{Counter(row)}")));
    }

    [Fact]
    public void An_up_row_of_one_port_does_not_end_the_outage_of_another()
    {
        static string Status(int row) => row % 2 == 0 && row / 2 is >= 3 and < 13 ? "down" : "up";
        string log = Table(
            "time,host,port,status", 32, row => $"{At((row / 2 * 60) + (row % 2 * 5))},cache1,{7001 + (row % 2)},{Status(row)}");
        AssertGivesOrOffers(1202e6, _files.Outages(log));
    }

    [Fact]
    public void Writes_host_keeps_the_series_apart()
    {
        string history = Table(
            "time,host,write_MB/s", 30, row => $"{At(row * 300)},alpha,{Rate(row) / 1e6}\n{At((row * 300) + 20)},beta,0.01");
        AssertGivesOrOffers(_burstBytes, _files.Writes(history, "--outage 1800s --writes-host host"));
    }

    [Fact]
    public void Each_write_rate_has_the_unit_of_its_row() =>
        AssertGives(_burstBytes, _files.Writes(History("write_rate,unit", row => $"{(IsBusy(row) ? "6.0,MB/s" : "800.0,kB/s")}")));

    [Fact]
    public void Each_duration_has_the_unit_of_its_row() =>
        AssertGives(14_402e6, _files.Outages("host,duration,unit\na,45,seconds\nb,2,hours\nc,12,minutes\n"));

    [Fact]
    public void The_gcache_holds_replicated_and_received_bytes()
    {
        string history = History(
            "wsrep_replicated_bytes,wsrep_received_bytes",
            row => $"{30e9 + (0.49 * BytesBefore(row)):0},{30e9 + (0.51 * BytesBefore(row)):0}");
        AssertGivesOrOffers(13_003.2e6, _files.Writes(history, "--outage 1800s --system galera"));
    }

    [Fact]
    public void Reads_are_not_silently_taken_for_writes()
    {
        var reply = _files.Writes(History("read_bytes_per_s", row => $"{Rate(row) / 20}"));
        Assert.Equal(ExitCode.Usage, reply.ExitCode);
    }

    [Fact]
    public void A_compressed_file_is_a_whole_segment()
    {
        string archive = Table(
            "name,size,modification", 40, row => $"0000000100000002{row:X8}.gz,{2_100_000 + (row * 37 % 100 * 1000)},{At(row * 60)}");
        AssertGivesOrOffers(555_186_039, _files.Writes(archive, "--outage 1800s --system postgres"));
    }

    [Fact]
    public void An_hourly_rate_is_per_hour() =>
        AssertGivesOrOffers(_burstBytes, _files.Writes(History("hourly_rate_mb", row => $"{Rate(row) * 3600 / 1e6:0.0}")));

    [Fact]
    public void The_kbps_of_Redis_may_be_kibibytes() =>
        AssertGivesOrOffers(67_461_120, Size("--system redis --write-rate 900kbps --outage 60s"));

    [Fact]
    public void The_duration_of_a_check_is_not_an_outage()
    {
        string log = Table(
            "time,error,duration_ms", 24,
            row => $"{At(row * 60)},{(row is >= 5 and < 15 ? "connection refused" : "")},{100 + (row * 7 % 13)}");
        AssertGivesOrOffers(1202e6, _files.Outages(log));
    }

    [Fact]
    public void A_row_without_a_duration_lasts_from_its_start_to_its_end()
    {
        int[] lengths = [120, 5400, 300, 60, 240];
        string Duration(int row) => row == 1 ? "" : $"{lengths[row]}";
        string log = Table(
            "host,start,end,duration_s", 5, row => $"n{row % 2},{At(row * 86400)},{At((row * 86400) + lengths[row])},{Duration(row)}");
        AssertGives(10_802e6, _files.Outages(log));
    }

    [Fact]
    public void A_rate_that_is_stored_on_change_may_last_until_the_next_row()
    {
        int[] steps = [.. Enumerable.Range(0, 12), .. Enumerable.Range(20, 10)];
        double Megabytes(int step) => IsBusy(step) ? 6 : 0.8 + (step % 3 * 0.01);
        string history = Table("time,write_MB/s", steps.Length, row => $"{At(steps[row] * 300)},{Megabytes(steps[row]):0.0#}");
        AssertGivesOrOffers(_burstBytes, _files.Writes(history));
    }

    [Fact]
    public void Snapshots_and_their_total_are_not_volumes()
    {
        (string Name, int Size, int Used)[] rows =
            [("mail@monday", 40, 11), ("mail@tuesday", 40, 1), ("mail", 40, 2), ("wiki", 25, 9), ("<TOTAL>", 65, 23)];
        string list = Table(
            "NAME          PROVISIONED  USED", rows.Length, row => $"{rows[row].Name,-19}{rows[row].Size} GiB{rows[row].Used,4} GiB");
        Assert.Contains(WithOffers(_files.Volumes(list, name: "images.txt")), answer => answer.Volumes is (2, 65 * _gi, _));
    }

    [Fact]
    public void Provisioned_IOPS_are_not_a_write_rate()
    {
        int[] sizes = [100, 20, 45];
        string list = Table("VolumeId,Size (GiB),VolumeType,Iops,Throughput", 3, row => $"v{row + 1},{sizes[row]},gp3,3000,125");

        // The note may leave out the config's rate, which is 3 MB/s in all.
        var answers = WithOffers(_files.Volumes(list));
        Assert.Contains(answers, answer => answer.Volumes is (3, 165 * _gi, double.NaN or (> 2.85e6 and < 3.15e6)));
    }

    [Fact]
    public void A_PostgreSQL_retention_of_minus_one_is_unlimited() =>
        AssertGives(7931e6, Size("--system postgres --write-rate 2MB/s --outage 1h --retention -1"));

    [Fact]
    public void An_archived_count_is_a_running_count_of_segments()
    {
        string history = History("archived_count", row => $"{900 + (int)(BytesBefore(row) / (16 << 20))}");
        AssertGivesOrOffers(11_913e6, _files.Writes(history, "--outage 1800s --system postgres"));
    }

    [Fact]
    public void A_row_of_sysstat_covers_the_interval_before_its_time()
    {
        const int LongRow = 50;
        static FormattableString Row(int row)
        {
            var (intervalS, written) = row == LongRow ? (3600, 51200) : (600, 1024 + (row % 3));
            string time = At((row * 600) + (row >= LongRow ? 3000 : 0));
            return $"db;{intervalS};{time} UTC;sda;1.00;0.00;{written}.00;0.00;1.00;0.00;0.10;1.00";
        }

        string history = Table("# hostname;interval;timestamp;DEV;tps;rkB/s;wkB/s;dkB/s;areq-sz;aqu-sz;await;%util", 100, Row);
        AssertGives(188_743_680_000, _files.Writes(history, "--outage 1h"));
    }

    [Fact]
    public void A_step_of_the_last_digit_is_not_a_burst()
    {
        string history = Table("time,wal_bytes_total", 300, row => $"{At(row * 60)},{2 + (row * 120e-6):0.00} TB");
        AssertGivesOrOffers(602e6, _files.Writes(history, "--outage 5min"));
    }

    [Fact]
    public void A_flag_beside_a_start_and_an_end_is_not_a_state()
    {
        int[] minutes = [6, 50, 12];
        string log = Table(
            "node,Fault Started,Fault Fixed,Repeat Event", 3,
            row => $"n{1 + (row % 2)},{At(row * 90000)[..^3]},{At((row * 90000) + (minutes[row] * 60))[..^3]},No");
        AssertGivesOrOffers(6002e6, _files.Outages(log));
    }

    private static bool IsBusy(int row) => row is >= 11 and < 20;

    private static double Rate(int row) => IsBusy(row) ? 6e6 : 8e5;

    private static double BytesBefore(int row) => Enumerable.Range(0, row).Sum(Rate) * 300;

    private static string History(string columns, Func<int, FormattableString> cellsOf) =>
        Table($"time,{columns}", 30, row => $"{At(row * 300)},{cellsOf(row)}");
}
