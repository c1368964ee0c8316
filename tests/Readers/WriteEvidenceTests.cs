using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.Questions.Sizing.SizeCalls;

namespace WalSweep.Tests.Readers;

/// <summary>Write histories whose data speak against the first reading. Unless a test says otherwise, 1 MB/s is written.</summary>
public sealed class WriteEvidenceTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("1000 1001 1002 1003 9004 1005 1006 1007")]
    [InlineData("1000 1001 1002 5003 5004 5005 1006 1007")]
    [InlineData("1002 1003 1004 1003.9 1004.9 1005.9 1006.9")]
    public void A_counter_that_leaps_or_steps_back_keeps_its_rate(string minutesOfWrites)
    {
        var values = minutesOfWrites.Split(' ').Select(text => $"{60_000_000 * decimal.Parse(text, CultureInfo.InvariantCulture):0}");
        Assert.InRange(Bytes("--outage 5min --writes", ByMinute("time,wal_bytes_total", values)), 300e6, 302e6);
    }

    /// <summary>Between the restarts, 6 MB/s are written for three minutes.</summary>
    [Fact]
    public void A_counter_that_restarts_twice_keeps_the_rows_in_between()
    {
        int[] megabytes = [9000, 9060, 9120, 20, 80, 440, 800, 1160, 1220, 22, 82, 142];
        var path = ByMinute("time,wal_bytes_total", megabytes.Select(value => $"{value}000000"));
        Assert.InRange(Bytes("--outage 2min --writes", path), 720e6, 730e6);
    }

    [Fact]
    public void A_counter_that_a_spreadsheet_has_rounded_is_refused()
    {
        var path = ByMinute("time,wal_bytes_total", ["1.20001E+14", "1.20001E+14", "1.20002E+14", "1.20003E+14"]);
        Assert.Contains("1.20001E+14", Refusal("--outage 1min --writes", path), StringComparison.Ordinal);
    }

    [Fact]
    public void The_total_of_a_day_is_not_written_at_midnight()
    {
        var path = ByMinute("time,wal_MB", ["60", "60", "60", "60"], "2026-03-14,240");
        Assert.InRange(Bytes("--outage 2min --writes-are bytes --writes", path), 120e6, 122e6);
    }

    /// <summary>One minute at 200,000 blocks a second, and the other four at 2,000.</summary>
    [Fact]
    public void The_rates_of_sysstat_end_at_their_time()
    {
        File.WriteAllText(_folder["sar.csv"], "timestamp;bwrtn/s\n" + string.Concat(
            ((int[])[10, 20, 21, 31, 41]).Select(minute => $"2026-03-14 00:{minute}:00;{(minute == 21 ? 200_000 : 2000)}\n")));
        Assert.Equal(1, Bytes("--outage 5min --writes", _folder["sar.csv"]) / (512 * ((60 * 200_000.0) + (240 * 2000))), 0.01);
    }

    [Theory]
    [InlineData("8*rate(wal_bytes_total[5m])", "8000000", "--writes-unit bit/s")]
    [InlineData("rate(wal_bytes_total[5m])/1024/1024", "1", "--writes-unit MiB/s")]
    [InlineData("rate(pg_stat_wal_records_total[5m])", "20000", "--writes-unit 128B/s")]
    public void A_name_that_hints_at_another_unit_is_asked_about(string name, string value, string offer) => Assert.Contains(
        offer, Refusal("--outage 1min --writes", ByMinute($"time,{name}", [value, value, value])), StringComparison.Ordinal);

    [Fact]
    public void A_column_of_measurements_does_not_name_series()
    {
        var path = ByMinute("time,Disk read MB/s,Disk write MB/s", Enumerable.Range(0, 12).Select(row => $"{row % 4},1"));
        Assert.Equal(12 * 60, (double)JsonOf("--outage 1min --writes", path)["writes"]!["span_s"]!);
    }

    private string ByMinute(string header, IEnumerable<string> cells, params string[] lastLines)
    {
        var rows = cells.Select((cell, minute) => $"2026-03-14 00:{minute:00}:00,{cell}");
        File.WriteAllLines(_folder["writes.csv"], [header, .. rows, .. lastLines]);
        return _folder["writes.csv"];
    }
}
