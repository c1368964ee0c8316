using WalSweep.Tests.Engine.Naive;

namespace WalSweep.Tests.Engine;

/// <summary>
/// Changes of the rebuild rate (spec/model.md §9). Expected values are calculated from <see cref="GoldenTrial.Base"/>: 600 bytes at 20
/// per second. The link is down from 100 s to 112 s, which leaves a backlog of 130 entries. V2 orders a rebuild at 125 s.
/// </summary>
public sealed class RebuildRateTests
{
    private static readonly ScenarioParameters _held = GoldenTrial.Base with { RetentionBytes = 150, CatchupRatePerS = 25 };

    /// <summary>Nothing is left to replay, so a rebuild takes the copy and a barrier of 4 s.</summary>
    private static readonly ScenarioParameters _streamed = _held with { RebuildTail = RebuildTail.Streamed };

    /// <summary>Refuses a copy of 30 s, which needs 100 + 10·30 entries.</summary>
    private static readonly ScenarioParameters _refusing = _held with { RebuildReservationBytes = 300 };

    /// <summary>At 140 s, 300 bytes are copied and 300 are left.</summary>
    [Theory]
    [InlineData(140, 10, 15 + 30)]
    [InlineData(140, 20, 15 + 15)]
    [InlineData(140, 60, 15 + 5)]
    [InlineData(120, 10, 60)]
    public void The_rest_of_a_copy_runs_at_the_new_rate(double atS, double bytesPerS, double copyS)
    {
        var outcome = Run(_streamed, Rate(atS, bytesPerS));
        Assert.Equal((copyS + 4, 600.0), (outcome.RebuildTimeS, outcome.TransferredBytes));
    }

    /// <summary>
    /// Asked again at 125 + 3·15 = 170 s, when 100 + 10·15 entries fit. The copy ends at 185 s, and rounds of 250 and 100 entries take
    /// 14 s. The barrier takes 4 s and the hold 5 s.
    /// </summary>
    [Fact]
    public void A_higher_rate_gets_a_refused_rebuild_granted()
    {
        var outcome = Run(_refusing, Rate(160, 40));
        Assert.Equal((Ending.Completed, 1, 185 + 14 + 4 + 5 - 112.0), (outcome.Ended, outcome.Rebuilds, outcome.RecoveryS));
    }

    /// <summary>The fault is one more event, and so is another refusal.</summary>
    [Theory]
    [InlineData(10, 1)]
    [InlineData(20, 1)]
    [InlineData(25, 2)]
    public void Only_a_higher_rate_retries_a_refused_rebuild(double bytesPerS, int moreEvents)
    {
        var outcome = Run(_refusing, Rate(160, bytesPerS));
        Assert.Equal((0, Run(_refusing).Events + moreEvents), (outcome.Rebuilds, outcome.Events));
    }

    /// <summary>
    /// V2.1 decides at 159 s, with a gap of 600 entries. It copies if that exceeds 100 + 30·(6 + copy time): 1,180 at first, and 310 at
    /// the new rate. At 160 s the gap is still 580, but nobody asks.
    /// </summary>
    [Theory]
    [InlineData(150, 1)]
    [InlineData(160, 0)]
    public void V21_decides_with_the_current_rebuild_rate_and_does_not_reconsider_when_it_changes(double atS, int rebuilds)
    {
        var scenario = new TestScenario(GoldenTrial.Base, [.. GoldenTrial.LinkOutage(147), Rate(atS, 600)]);
        Assert.Equal(rebuilds, scenario.Run(ProtocolVersion.Find("v2_1")!).Rebuilds);
    }

    /// <summary>The backlog is not retained, so the best recovery is a copy and a round trip.</summary>
    [Theory]
    [InlineData(500, 60, 10 + 4)]
    [InlineData(112, 10, 30 + 4)]
    public void The_best_recovery_copies_at_the_highest_rate(double atS, double bytesPerS, double bestS) =>
        Assert.Equal(bestS, Run(_streamed with { RetentionBytes = 100 }, Rate(atS, bytesPerS)).BestRecoveryS);

    /// <summary>A catch-up gains 25 − 10 entries per second. It beats a copy of 10 s, but not one of 5 s.</summary>
    [Theory]
    [InlineData(60, true)]
    [InlineData(120, false)]
    public void A_needless_rebuild_is_judged_by_the_highest_rate(double bytesPerS, bool isNeedless) =>
        Assert.Equal(isNeedless, Run(_streamed, Rate(500, bytesPerS)).NeedlessRebuild);

    private static Fault Rate(double atS, double bytesPerS) => new(atS, FaultKind.RebuildRate, Value: bytesPerS);

    private static Outcome Run(ScenarioParameters p, params Fault[] changes) =>
        new TestScenario(p, [.. GoldenTrial.LinkOutage(112), .. changes]).Run(ProtocolVersion.V2);
}
