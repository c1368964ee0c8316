namespace WalSweep.Tests.Engine.Naive;

/// <summary>The naive simulator's safety facts that no column shows.</summary>
public sealed class NaiveSafetyTests
{
    [Fact]
    public void A_lease_prevents_two_primaries()
    {
        Fault[] timeline = [new(100, FaultKind.IsolationStart, 0)];

        Assert.True(Run(ProtocolVersion.V15, timeline).HadTwoPrimaries);
        Assert.False(Run(ProtocolVersion.V2, timeline).HadTwoPrimaries);
    }

    [Theory]
    [InlineData(FaultKind.DiskLoss, true)]
    [InlineData(FaultKind.Crash, false)]
    public void Payloads_are_lost_if_only_a_hollow_log_is_left(FaultKind ofPrimary, bool isLost)
    {
        Fault[] timeline =
        [
            new(100, FaultKind.LinkDown, 1), new(130, FaultKind.PayloadLoss, 0), new(140, FaultKind.LinkUp, 1),
            new(300, FaultKind.IsolationStart, 1), new(310, ofPrimary, 0),
        ];

        var result = Run(ProtocolVersion.V15, timeline);

        Assert.Equal(0, result.Outcome?.LostEntries);
        Assert.Equal(isLost, result.LostPayloads);
    }

    private static NaiveResult Run(ProtocolVersion version, Fault[] timeline)
    {
        var p = GoldenTrial.Base with { ExtentFraction = 0.5, CatchupRatePerS = 20 };
        var result = NaiveSimulator.Run(p, timeline, version, new Grid(1));
        Assert.Null(result.OffGrid);
        return result;
    }
}
