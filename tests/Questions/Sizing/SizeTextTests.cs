namespace WalSweep.Tests.Questions.Sizing;

public sealed class SizeTextTests
{
    /// <summary>Who follows the answer keeps no less than it takes.</summary>
    [Theory]
    [InlineData(2_023_255_829, true, "2.03 GB")]
    [InlineData(2_023_255_829, false, "1.89 GiB")]
    [InlineData(830_000_000, false, "792 MiB")]
    [InlineData(2_030_000_000, true, "2.03 GB")]
    [InlineData(999_100_000, true, "1000 MB")]
    [InlineData(1_050 * 1048576.0, false, "1.03 GiB")]
    [InlineData(4096, false, "4 KiB")]
    public void Sizes_are_rounded_up_to_three_digits(double bytes, bool isDecimal, string expected)
    {
        Assert.Equal(expected, SizeText.RoundedUp(bytes, isDecimal).Replace('\u00a0', ' '));
        Assert.InRange(SizeText.RoundedUpBytes(bytes, isDecimal), bytes, 1.01 * bytes);
    }

    /// <summary>Who typed 1.9GiB reads that again, and not its bytes.</summary>
    [Theory]
    [InlineData(1.9 * 1073741824, "1.9GiB")]
    [InlineData(10_590_618, "10.1MiB")]
    [InlineData(2_030_000_000, "2.03GB")]
    [InlineData(2_023_255_829, "2023255829B")]
    public void Sizes_in_a_config_use_the_printed_form_when_it_is_exact(double bytes, string expected) =>
        Assert.Equal(expected, SizeText.InConfig(bytes));

    [Theory]
    [InlineData(0, "0 s")]
    [InlineData(1e-6, "1 µs")]
    [InlineData(0.05799, "57.9 ms")]
    [InlineData(0.29, "290 ms")]
    [InlineData(0.9999, "999 ms")]
    [InlineData(1.299, "1.29 s")]
    [InlineData(59.99, "59.9 s")]
    [InlineData(60, "1 min")]
    [InlineData(120.9, "2 min")]
    [InlineData(200.9, "200 s")]
    [InlineData(4066, "1.12 h")]
    [InlineData(86_399, "23.9 h")]
    [InlineData(1e12, "11574074 d")]
    public void Times_are_rounded_down(double seconds, string expected) =>
        Assert.Equal(expected, SizeText.Duration(seconds).Replace('\u00a0', ' '));

    /// <summary>0.99²⁹⁸ is a little more than 5 %, 0.99²⁹⁹ a little less.</summary>
    [Theory]
    [InlineData(0.99, 299)]
    [InlineData(0.95, 59)]
    [InlineData(0.5, 5)]
    public void A_higher_target_needs_more_logged_outages(double share, int expected) =>
        Assert.Equal(expected, LogAnswer.OutagesFor(share));
}
