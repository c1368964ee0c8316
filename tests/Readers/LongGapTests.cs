using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>Time without samples is no evidence of a low rate, but flat samples are.</summary>
public sealed class LongGapTests : IDisposable
{
    private const int DayS = 86_400;

    private readonly SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("00000003.history", 41)]
    [InlineData("000000030000000100000001.00000028.backup", 340)]
    [InlineData("000000030000000100000001", 16 << 20)]
    public void An_old_file_does_not_stretch_a_listing(string name, int size) => AssertTooShort(Table(
        $"name,size,modification\n{name},{size},{At(-9 * DayS)}", 30, row => $"0000000300000007{row:X8},16777216,{At(row * 8)}"));

    [Theory]
    [InlineData("wal_mb_per_s")]
    [InlineData("sum_mb")]
    [InlineData("wal_mb_total")]
    public void Old_rows_do_not_stretch_a_history(string name) =>
        AssertTooShort(Table($"time,{name}\n{At(-9 * DayS)},90\n{At(-4 * DayS)},80", 30, row => $"{At(row * 8)},{Value(name, row)}"));

    [Fact]
    public void Short_recordings_of_rates_on_many_days_can_be_joined()
    {
        string history = Table("time,wal_mb_per_s", 200, row => $"{At((row / 20 * DayS) + (row % 20 * 15))},2");
        AssertGives(3602e6, Confirmed(_files.Writes(history), ":21:", "--writes-gaps skip"));
        AssertGives(600e6, _files.Writes(history, "--outage 1800s --writes-gaps idle"));
    }

    [Fact]
    public void Short_recordings_of_amounts_can_be_joined_too() => AssertGives(3602e6, Confirmed(_files.Writes(
        Table("time,wal_mb", 200, row => $"{At((row / 20 * DayS) + (row % 20 * 15))},30"), "--outage 1800s --writes-are bytes")));

    [Fact]
    public void A_counter_that_keeps_rising_covers_its_gap() => AssertGives(
        3602e6, _files.Writes(Table($"time,wal_mb_total\n{At(1)},2", 20, row => $"{At(DayS + (row * 20))},{2 * (DayS + (row * 20))}")));

    [Theory]
    [InlineData(0)]
    [InlineData(56)]
    public void Flat_positions_between_segment_switches_need_no_question(int bytesEach)
    {
        string history =
            Table("time,lsn", 1440, row => $"{1767083000 + (row * 5)},0/{0x3000148 + ((row / 60) << 24) + (row * bytesEach):X}");
        var reply = _files.Writes(history, "--outage 1700s");
        AssertGives(6 << 24, reply);
    }

    private static int Value(string name, int row) => 100 + (30 * (name == "wal_mb_total" ? row : row % 2));

    private void AssertTooShort(string history) => Assert.Contains("too short", _files.Writes(history).Errors, StringComparison.Ordinal);
}
