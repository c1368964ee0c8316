namespace WalSweep.Tests.Analysis.Studies;

// What the answer must not leave out.
public sealed partial class OpeningTests
{
    /// <summary>V1.5 keeps 64 MiB. A gain in every scenario is large, and one in a tenth of them is small.</summary>
    [Theory]
    [InlineData(1_000, 16_384, "V2 over V1.5 for recovery_s_median, at the price of wal_peak_bytes_mean")]
    [InlineData(100, 16_384, "V2 over V1.5 for clearly_later, at the price of wal_peak_bytes_mean")]
    [InlineData(100, 512, "V2 over V1.5 for clearly_later, at the price of wal_peak_bytes_mean")]
    [InlineData(100, 70, "V2 over V1.5 for clearly_later")]
    [InlineData(0, 512, "V1.5 over V2 for wal_peak_bytes_mean")]
    public void Extra_WAL_is_a_price_that_weighs_less_than_time(int sooner, double keptMiB, string decision) => Assert.Equal(
        decision,
        Decision(["v1_5", "v2"], index =>
            [Taking(index < sooner ? 30 : 5) with { WalPeakBytes = 64 << 20 }, Taking(5) with { WalPeakBytes = keptMiB * (1 << 20) }]));

    /// <summary>V2 is far sooner in 45 %, and 3 s later in the 11 % around the median.</summary>
    [Fact]
    public void A_longer_median_does_not_outweigh_far_more_sooner_recoveries() => Assert.Equal(
        "V2 over V1.5 for clearly_later, at the price of recovery_s_median",
        Decision(["v1_5", "v2"], index => index switch
        {
            < 440 => [Taking(1), Taking(1)],
            < 550 => [Taking(1), Taking(4)],
            _ => [Taking(60), Taking(50)],
        }));
}
