namespace WalSweep.Tests.Analysis.Trials;

public sealed class OutcomeKindTests
{
    [Theory]
    [InlineData(RecoveryPath.NoGap, true, OutcomeKind.CaughtUp)]
    [InlineData(RecoveryPath.NoGap, false, OutcomeKind.CaughtUp)]
    [InlineData(RecoveryPath.Catchup, true, OutcomeKind.CaughtUp)]
    [InlineData(RecoveryPath.Catchup, false, OutcomeKind.CaughtUp)]
    [InlineData(RecoveryPath.Rebuild, true, OutcomeKind.RebuiltByDecision)]
    [InlineData(RecoveryPath.Rebuild, false, OutcomeKind.RebuiltByAccident)]
    [InlineData(RecoveryPath.CatchupThenRebuild, true, OutcomeKind.RebuiltByDecision)]
    [InlineData(RecoveryPath.CatchupThenRebuild, false, OutcomeKind.RebuiltByAccident)]
    [InlineData(RecoveryPath.None, true, OutcomeKind.NotRecovered)]
    internal void The_outcome_of_a_completed_trial_follows_from_its_path_and_whether_it_was_explicit(
        RecoveryPath path, bool isExplicit, OutcomeKind kind) =>
        Assert.Equal(kind, OutcomeKinds.Of(Ending.Completed, path, isExplicit));

    [Fact]
    public void A_trial_that_does_not_complete_counts_as_not_recovered()
    {
        foreach (Ending ended in Enum.GetValues<Ending>().Where(ended => ended != Ending.Completed))
        {
            Assert.All(Enum.GetValues<RecoveryPath>(), path =>
                Assert.Equal(OutcomeKind.NotRecovered, OutcomeKinds.Of(ended, path, isExplicit: true)));
        }
    }
}
