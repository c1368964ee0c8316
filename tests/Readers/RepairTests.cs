using WalSweep.Tests.Readers.Generated;
using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>A doubt that moves the answer by more than 5 % is a question. A smaller one is not.</summary>
public sealed class RepairTests : IDisposable
{
    private readonly SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public void A_gap_after_the_peak_is_idle_or_keeps_its_rate() =>
        AssertBothReadings(_files.Writes(RatesWithGap(afterRow: 30), "--outage 10min"), 601e6 + 300e6, 3606e6);

    [Fact]
    public void A_gap_far_from_the_peak_needs_no_question() =>
        AssertGives(901e6, _files.Writes(RatesWithGap(afterRow: 5), "--outage 10min"));

    [Fact]
    public void A_gap_in_the_checks_of_an_outage_is_down_or_up() => AssertBothReadings(_files.Outages(ChecksWithGap(6)), 4202e6, 362e6);

    [Fact]
    public void A_gap_in_the_checks_that_is_shorter_than_the_longest_outage_needs_no_question()
    {
        static string Status(int row) => row is (>= 3 and < 63) or (>= 70 and < 74) ? "down" : "up";
        string log = Table("time,status", 90, row => $"{At(60 * (row + (row >= 72 ? 10 : 0)))},{Status(row)}");
        AssertGives(7202e6, _files.Outages(log));
    }

    [Fact]
    public void A_counter_that_jumps_and_comes_back_is_read_without_the_jump_unless_the_option_keeps_it()
    {
        AssertGives(301e6, _files.Writes(CounterWithJump(5000e6, burstBytes: 0), "--outage 5min"));
        AssertGives(7021e6, _files.Writes(CounterWithJump(5000e6, burstBytes: 0), "--outage 5min --writes-jumps keep"));
    }

    [Fact]
    public void A_leap_from_zero_is_a_first_reading_or_a_burst() => AssertBothReadings(
        _files.Writes(Table("time,wal_mb_total", 40, row => $"{At(row * 60)},{(row < 3 ? 0 : 50_000 + (60 * row))}"), "--outage 5min"),
        301e6, 50_421e6);

    [Fact]
    public void A_jump_that_is_smaller_than_the_peak_needs_no_question() =>
        AssertGives(9301e6, _files.Writes(CounterWithJump(500e6, burstBytes: 9000e6), "--outage 5min"));

    [Fact]
    public void The_steps_of_a_rounded_counter_are_spread_unless_the_option_keeps_them()
    {
        AssertGives(602e6, _files.Writes(RoundedCounter("0.00"), "--outage 5min"));
        AssertGives(10e9, _files.Writes(RoundedCounter("0.00"), "--outage 5min --writes-rounding keep"));
    }

    [Fact]
    public void Rounding_that_is_small_beside_the_size_needs_no_question() =>
        AssertGives(14_402e6, _files.Writes(RoundedCounter("0.0000"), "--outage 2h"));

    [Fact]
    public void An_outage_without_an_end_is_kept_or_skipped() => AssertBothReadings(_files.Outages(Log($"c,{At(3000)},")), 1202e6, 8402e6);

    [Fact]
    public void A_short_outage_without_an_end_needs_no_question() => AssertGives(1202e6, _files.Outages(Log($"c,{At(7080)},")));

    [Fact]
    public void A_row_that_ends_before_it_starts_is_skipped_or_swapped() =>
        AssertBothReadings(_files.Outages(Log($"c,{At(6000)},{At(1000)}")), 1202e6, 10_002e6);

    [Fact]
    public void A_short_row_that_ends_before_it_starts_needs_no_question() =>
        AssertGives(1202e6, _files.Outages(Log($"c,{At(3100)},{At(3000)}"), "--zone UTC"));

    [Fact]
    public void A_row_that_sums_up_the_others_is_skipped_or_kept() =>
        AssertBothReadings(_files.Outages("host,duration_s\na,130\nb,610\nc,275\nall,1015\n"), 1222e6, 2032e6);

    [Theory]
    [InlineData("Total")]
    [InlineData("")]
    public void A_sum_that_is_named_total_or_has_no_name_is_skipped_unless_the_option_keeps_it(string name)
    {
        var text = $"host,duration_s\na,130\nb,610\nc,275\n{name},1015\n";
        AssertGives(1222e6, _files.Outages(text));
        AssertGives(2032e6, _files.Outages(text, "--totals keep"));
    }

    [Fact]
    public void A_total_that_is_close_to_the_longest_outage_needs_no_question() =>
        AssertGives(12_202e6, _files.Outages("host,duration_s\na,13\nb,6100\nc,27\n,6140\n"));

    private static void AssertBothReadings(Reply reply, double oneBytes, double otherBytes)
    {
        Assert.Equal(ExitCode.Usage, reply.ExitCode);
        AssertGivesOrOffers(oneBytes, reply);
        AssertGivesOrOffers(otherBytes, reply);
    }

    /// <summary>A row a minute at about 1 MB/s, with 6 MB/s in row 30. The gap lasts 15 min.</summary>
    private static string RatesWithGap(int afterRow) =>
        Table("time,write_MB/s", 60, row => $"{At(60 * (row + (row > afterRow ? 15 : 0)))},{(row == 30 ? 6 : 1 + (row % 3 * 0.001))}");

    /// <summary>Five failed checks, a minute apart. Half an hour is missing after the third.</summary>
    private static string ChecksWithGap(int firstDown) => Table(
        "time,status", 40,
        row => $"{At(60 * (row + (row > firstDown + 2 ? 30 : 0)))},{(row >= firstDown && row < firstDown + 5 ? "down" : "up")}");

    /// <summary>1 MB/s, with a jump in rows 10 to 12 and a burst before row 30.</summary>
    private static string CounterWithJump(double jumpBytes, double burstBytes)
    {
        double Counter(int row) => 1e9 + (row * 60e6) + (row is >= 10 and <= 12 ? jumpBytes : 0) + (row >= 30 ? burstBytes : 0);
        return Table("time,wal_bytes_total", 40, row => $"{At(row * 60)},{Counter(row):0}");
    }

    /// <summary>2 MB/s, shown in TB.</summary>
    private static string RoundedCounter(string format) => Table(
        "time,wal_bytes_total", 300, row => $"{At(row * 60)},{(2 + (row * 120e-6)).ToString(format, CultureInfo.InvariantCulture)} TB");

    /// <summary>The longest whole outage lasts 600 s, and the log ends after 7,200 s.</summary>
    private static string Log(string oddRow) =>
        $"host,start,end\na,{At(0)},{At(120)}\nb,{At(900)},{At(1500)}\n{oddRow}\nb,{At(6500)},{At(6700)}\na,{At(7100)},{At(7200)}\n";
}
