using WalSweep.Tests.Analysis.Counting;

namespace WalSweep.Tests.Analysis.Pairs;

/// <summary>Which changes between two versions matter.</summary>
public sealed class ChangesTests
{
    private const double Never = double.PositiveInfinity;

    [Theory]
    [InlineData(100, 111.9, false, false)]
    [InlineData(100, 112.1, false, true)]
    [InlineData(112.1, 100, true, false)]
    [InlineData(0, 2, false, false)]
    [InlineData(1e6, Never, false, true)]
    [InlineData(Never, 1e6, true, false)]
    [InlineData(Never, Never, false, false)]
    public void A_recovery_differs_clearly_beyond_a_tenth_plus_two_seconds(double firstS, double secondS, bool isSooner, bool isLater) =>
        Assert.Equal((isSooner, isLater), (Margins.IsLonger(firstS, secondS), Margins.IsLonger(secondS, firstS)));

    [Fact]
    public void A_trial_that_needed_no_recovery_is_not_mistaken_for_one_that_never_recovers()
    {
        var batch = new TrialBatch(protocolCount: 2, variedCount: 0);
        batch.SetTrial(0, new() { Ended = Ending.Completed, RecoveryS = double.NaN });
        batch.SetTrial(1, new() { Ended = Ending.Stalled, RecoveryS = double.NaN });
        batch.AddScenario([], firstOutageS: 0, Durability.SyncQuorum);
        var counts = new VerdictCounts(protocolCount: 2);
        counts.Add(batch);

        Assert.Equal((0, 1), (counts.LaterOf(0, rival: 1), counts.LaterOf(1, rival: 0)));
    }
}
