namespace WalSweep.Tests.Analysis.Reports;

// What the answer must not leave out.
public sealed partial class OpeningTests
{
    /// <summary>V1.5 keeps 64 MiB. A gain in every scenario is large, and one in a tenth of them is small.</summary>
    [Theory]
    [InlineData(1_000, 16_384, "build V2: it recovers faster", "but keeps more WAL (mean peak 16 GiB vs 64 MiB)")]
    [InlineData(100, 16_384, "A trade-off: V2", "but keeps more WAL")]
    [InlineData(100, 512, "build V2:", "but keeps more WAL (mean peak 512 MiB vs 64 MiB)")]
    [InlineData(100, 70, "build V2:", "no clear downside")]
    [InlineData(0, 512, "build V1.5: it keeps less WAL than V2")]
    public void Extra_WAL_is_a_price_that_weighs_less_than_time(int sooner, double keptMiB, params string[] facts) =>
        MessageAssert.InOrder(
            Answer(["v1_5", "v2"], index =>
            [
                Taking(index < sooner ? 30 : 5) with { WalPeakBytes = 64 << 20 }, Taking(5) with { WalPeakBytes = keptMiB * (1 << 20) },
            ]),
            facts);

    /// <summary>The runner-up differs only in keeping still more WAL.</summary>
    [Fact]
    public void A_price_in_WAL_stands_beside_the_gain_that_it_buys() => MessageAssert.InOrder(
        Answer(["v1_5", "v2", "v2_3"], _ =>
        [
            Taking(30) with { WalPeakBytes = 64 << 20 }, Taking(5) with { WalPeakBytes = 1 << 30 },
            Taking(5) with { WalPeakBytes = 1 << 28 },
        ]),
        "Build V2.3: it recovers faster than V1.5", "but keeps more WAL");

    /// <summary>The runner-up is as safe as the winner, so safety does not decide.</summary>
    [Fact]
    public void Lost_writes_come_first_and_lesser_prices_in_the_next_sentence()
    {
        var lines = Answer(["v1_5", "v2", "v2_3"], index =>
        [
            Taking(30) with { LostEntries = index < 50 ? 1 : 0 }, Taking(30), Taking(5) with { BlockedS = 3, WalPeakBytes = 1 << 30 },
        ]).Split('\n');
        MessageAssert.InOrder(
            lines[0], "Build V2.3: it loses acknowledged writes less often than V1.5", "none seen vs 5.0 % under sync_quorum",
            "recovers faster than V2");
        Assert.InRange(lines[0].Length, 100, 220);
        MessageAssert.InOrder(lines[1], "V2.3", "keeps more WAL");
    }

    /// <summary>V2 is sooner in 45 % and later in 42 %, which alone is no clear difference.</summary>
    [Fact]
    public void A_shorter_median_does_not_hide_many_later_recoveries() => MessageAssert.InOrder(
        Answer(["v1_5", "v2"], index => index switch
        {
            < 450 => [Taking(100), Taking(20)],
            < 870 => [Taking(10), Taking(20)],
            _ => [Taking(100), Taking(100)],
        }).Split('\n')[0],
        "V2: it has a shorter median recovery time", "20.1 s vs 1.67 min",
        "but recovers clearly later in 42 % of the scenarios (sooner in 45 %)");

    /// <summary>V2 is far sooner in 45 %, and 3 s later in the 11 % around the median.</summary>
    [Fact]
    public void Sooner_recoveries_do_not_hide_a_longer_median() => MessageAssert.InOrder(
        Answer(["v1_5", "v2"], index => index switch
        {
            < 440 => [Taking(1), Taking(1)],
            < 550 => [Taking(1), Taking(4)],
            _ => [Taking(60), Taking(50)],
        }).Split('\n')[0],
        "V2: it recovers clearly sooner than V1.5 in 45 %", "but has a longer median recovery time");
}
