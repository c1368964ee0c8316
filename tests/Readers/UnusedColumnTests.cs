using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>A column or a word that could change the answer is used or offered. One that belongs to something else is left alone.</summary>
public sealed class UnusedColumnTests : IDisposable
{
    /// <summary>An outage of 1,800 s and its reconnect, at 6 MB/s.</summary>
    private const double _bytes = 10_806e6;

    private readonly SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("host,downtime_s,ping,unit\na,450,12,ms\nb,20,15,ms\n")]
    [InlineData("host,duration_s,business_unit\na,450,HR\nb,20,HR\nc,30,IT\n")]
    [InlineData("host,duration,unit\na,7.5,Minute(s)\nb,20,Second(s)\n")]
    public void A_duration_takes_only_the_unit_that_is_meant_for_it(string log) => AssertGives(902e6, _files.Outages(log));

    [Theory]
    [InlineData("wal_rate_mb_h", "21600")]
    [InlineData("WAL rate (MB an hour)", "21600")]
    [InlineData("rate(wal_bytes_total[5m])", "6000000")]
    [InlineData("db:wal_bytes:rate5m", "6000000")]
    [InlineData("measure,write_rate", "kB/s,6000")]
    public void A_clear_period_or_unit_is_used(string header, string cells) => AssertGives(_bytes, _files.Writes(Steady(header, cells)));

    [Theory]
    [InlineData("hourly_avg_write_rate_mb", "6")]
    [InlineData("wal_rate_mb_min", "360")]
    [InlineData("write_rate_mb,per", "360,minute")]
    [InlineData("wal_gb_last_24h", "518.4")]
    [InlineData("sum_mb,sample_s", "60,10")]
    [InlineData("wal_mb_per_s,binlog_mb_per_s", "3.05,2.95")]
    public void A_possible_period_or_sum_is_offered(string header, string cells) =>
        AssertGivesOrOffers(_bytes, _files.Writes(Steady(header, cells)));

    [Fact]
    public void Short_samples_of_sysstat_last_until_the_next_row() =>
        AssertGives(_bytes, _files.Writes(Steady("interval,wkB/s", "5,5859")));

    [Theory]
    [InlineData("bytes_sent_per_s", "6000000")]
    [InlineData("MetricName,MB/s", "ReadThroughput,6")]
    public void Values_that_may_not_be_writes_need_consent(string header, string cells) =>
        AssertGives(_bytes, Confirmed(_files.Writes(Steady(header, cells)), "does not seem to have writes"));

    [Fact]
    public void A_sum_that_lacks_a_part_is_refused()
    {
        var reply = _files.Writes(Steady("a_mb,b_mb", "900,"), "--outage 1800s --writes-column a_mb+b_mb --writes-are bytes");
        Assert.True(reply.RefusesLine(2), $"{reply}");
    }

    [Theory]
    [InlineData("type", "")]
    [InlineData("port", "--host host")]
    public void Two_series_of_checks_on_one_host_are_offered_apart(string column, string options)
    {
        static string Status(int row) => row % 2 == 0 && row / 2 is >= 3 and < 13 ? "down" : "up";
        string log = Table(
            $"time,host,{column},status", 32, row => $"{At((row / 2 * 60) + (row % 2 * 5))},h,{15 + (row % 2)},{Status(row)}");
        AssertGivesOrOffers(1202e6, _files.Outages(log, options));
    }

    [Theory]
    [InlineData("name,size,type\npv1,100GiB,disk\npv2,300GiB,partition\n", null, 2)]
    [InlineData("name,size,type\nsda,100GiB,disk\nsda1,60GiB,part\nsdb,300GiB,disk\n", null, 2)]
    [InlineData("name,size,type\nsda,100GiB,disk\nsda1,60GiB,part\nsdb,300GiB,disk\n", """{ "type": "part" }""", 1)]
    [InlineData("name,size,snapshot\na,100GiB,false\na-old,100GiB,true\nb,7GiB,false\n", null, 2)]
    [InlineData("LV,LSize,Attr\ndata,40GiB,Vwi-aotz--\nold,40GiB,Vwi---tz-k\n", null, 1)]
    public void Only_rows_that_belong_to_a_listed_volume_are_left_out(string list, string? where, int count) =>
        Assert.Equal(count, _files.Volumes(list, where).Volumes.Count);

    private static string Steady(string header, string cells) => Table($"time,{header}", 30, row => $"{At(row * 300)},{cells}");
}
