using WalSweep.Tests.Analysis.Counting;

namespace WalSweep.Tests.Analysis.Text;

public sealed class NumberTextTests
{
    [Theory]
    [InlineData(0, "0 s")]
    [InlineData(double.NaN, "–")]
    [InlineData(1.5e-6, "1.5 µs")]
    [InlineData(0.01, "10 ms")]
    [InlineData(0.0123456, "12.3 ms")]
    [InlineData(0.9996, "1 s")]
    [InlineData(59.9, "59.9 s")]
    [InlineData(59.99, "1 min")]
    [InlineData(62.4, "62 s")]
    [InlineData(120, "2 min")]
    [InlineData(137, "137 s")]
    [InlineData(179.7, "3 min")]
    [InlineData(309, "5.2 min")]
    [InlineData(622, "10 min")]
    [InlineData(3590, "1 h")]
    [InlineData(-309, "-5.2 min")]
    [InlineData(3600, "1 h")]
    [InlineData(86400 * 2.5, "2.5 d")]
    [InlineData(86400 * 12345.0, "12345 d")]
    public void Durations_are_shown_with_few_digits_in_a_fitting_unit(double seconds, string expected) =>
        Assert.Equal(expected, Plain(NumberText.Duration(seconds)));

    [Theory]
    [InlineData(0, "0 %")]
    [InlineData(1e-9, "<0.1 %")]
    [InlineData(0.00149, "0.1 %")]
    [InlineData(0.0949, "9.5 %")]
    [InlineData(0.0996, "10 %")]
    [InlineData(0.714, "71 %")]
    [InlineData(0.9949, "99 %")]
    [InlineData(0.996, "99.6 %")]
    [InlineData(0.9995, ">99.9 %")]
    [InlineData(1, "100 %")]
    [InlineData(double.NaN, "–")]
    public void A_share_is_never_rounded_to_0_or_100_percent(double share, string expected) =>
        Assert.Equal(expected, Plain(NumberText.Percent(share)));

    [Theory]
    [InlineData(0, "0 %")]
    [InlineData(1.117e-5, "0.0011 %")]
    [InlineData(9.96e-5, "0.010 %")]
    [InlineData(9.97e-4, "0.10 %")]
    [InlineData(0.0149, "1.5 %")]
    [InlineData(0.714, "71 %")]
    [InlineData(1.04e-6, "0.00010 %")]
    [InlineData(9.2e-7, "9.2E-5 %")]
    [InlineData(3.69e-11, "3.7E-9 %")]
    [InlineData(double.NaN, "–")]
    public void Rare_shares_keep_two_significant_digits(double share, string expected) =>
        Assert.Equal(expected, Plain(NumberText.RarePercent(share)));

    /// <summary>Percentage points, not percent: from 20 % to 32 % is +12 pp.</summary>
    [Theory]
    [InlineData(0, "0 pp")]
    [InlineData(0.12, "+12 pp")]
    [InlineData(-0.031, "−3.1 pp")]
    [InlineData(0.0004, "<+0.1 pp")]
    [InlineData(-0.0004, ">−0.1 pp")]
    [InlineData(0.9997, ">+99.9 pp")]
    [InlineData(-0.9997, "<−99.9 pp")]
    [InlineData(-1, "−100 pp")]
    [InlineData(double.NaN, "–")]
    public void Differences_of_shares_are_in_percentage_points(double share, string expected) =>
        Assert.Equal(expected, Plain(NumberText.Difference(share)));

    [Theory]
    [InlineData(0, "0 s", "0 s")]
    [InlineData(9.54e-7, "<1 µs", "<+1 µs")]
    [InlineData(1e-6, "1 µs", "+1 µs")]
    [InlineData(1.5, "1.5 s", "+1.5 s")]
    [InlineData(double.NaN, "–", "–")]
    public void Counted_durations_below_a_microsecond_are_shown_as_a_bound(double seconds, string duration, string difference)
    {
        Assert.Equal(duration, Plain(NumberText.CountedDuration(seconds)));
        Assert.Equal(difference, Plain(NumberText.DurationDifference(seconds)));
        Assert.Equal(difference.Replace('+', '−').Replace('<', '>'), Plain(NumberText.DurationDifference(-seconds)));
    }

    [Theory]
    [InlineData(0, "0/s")]
    [InlineData(100, "100/s")]
    [InlineData(1234, "1.23k/s")]
    [InlineData(200_000, "200k/s")]
    [InlineData(0.05, "0.05/s")]
    public void Rates_are_shown_per_second_with_a_decimal_prefix(double perSecond, string expected) =>
        Assert.Equal(expected, NumberText.Rate(perSecond));

    [Theory]
    [InlineData(0, "0 B")]
    [InlineData(512, "512 B")]
    [InlineData(1536, "1.5 KiB")]
    [InlineData(64 << 20, "64 MiB")]
    [InlineData(16L << 30, "16 GiB")]
    public void Sizes_are_shown_in_binary_units(double bytes, string expected) => Assert.Equal(expected, Plain(NumberText.Bytes(bytes)));

    [Theory]
    [InlineData("tr-TR")]
    [InlineData("de-DE")]
    public void Numbers_do_not_depend_on_the_culture(string culture) =>
        Assert.Equal("1.5 h 12,345 9.5 %",
            SweepSummaryTests.In(
                culture, () => Plain($"{NumberText.Duration(5400)} {NumberText.Count(12345)} {NumberText.Percent(0.095)}")));

    [Theory]
    [InlineData(13.2, "14 s")]
    [InlineData(60, "1 min")]
    [InlineData(7500, "2.1 h")]
    [InlineData(273_600, "3.2 d")]
    [InlineData(double.NaN, "?")]
    [InlineData(1e300, "?")]
    public void Waiting_times_are_whole_seconds_in_the_usual_form(double seconds, string expected) =>
        Assert.Equal(expected, Plain(NumberText.TimeLeft(seconds)));

    [Theory]
    [InlineData(0, "0 threads")]
    [InlineData(1, "1 thread")]
    [InlineData(1024, "1,024 threads")]
    public void A_noun_is_plural_unless_the_count_is_one(long count, string expected) =>
        Assert.Equal(expected, NumberText.Counted(count, "thread"));

    private static string Plain(string text) => text.Replace('\u00a0', ' ');
}
