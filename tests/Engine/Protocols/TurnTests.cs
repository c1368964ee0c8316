namespace WalSweep.Tests.Engine;

/// <summary>Possible weak spots of V2.1: several replicas at once, and a permanent overload.</summary>
public class TurnTests
{
    /// <summary>Node 1 cannot keep up for an hour, and node 2 loses its link for 2 s. Writes need one of the two.</summary>
    [Fact]
    public void A_slow_replica_does_not_keep_a_fast_one_waiting()
    {
        var scenario = new TestScenario(
            new ScenarioParameters { Durability = Durability.SyncQuorum },
            [
                new(1, FaultKind.SlowStart, 1, 200), new(5, FaultKind.LinkDown, 2), new(7, FaultKind.LinkUp, 2),
                new(3600, FaultKind.SlowEnd, 1),
            ]);
        Assert.InRange(scenario.Run(ProtocolVersion.V21).BlockedS, 0, scenario.Run(ProtocolVersion.V2).BlockedS);
    }

    /// <summary>A replica's gap grows while it waits. By its turn, a copy is faster than a replay.</summary>
    [Fact]
    public void Replay_or_copy_is_decided_again_when_a_waiting_replica_gets_its_turn()
    {
        var parameters = new ScenarioParameters
        {
            Replicas = 4,
            Durability = Durability.BestEffort,
            WriteRatePerS = 2000,
            CatchupRatePerS = 10_000,
            RetentionBytes = 8e9,
            ReservationBytes = 64e9,
        };
        Fault[] timeline =
        [
            .. Enumerable.Range(1, 4).Select(node => new Fault(1, FaultKind.LinkDown, node)),
            .. Enumerable.Range(1, 4).Select(node => new Fault(250, FaultKind.LinkUp, node)),
        ];
        var outcome = new TestScenario(parameters, timeline).Run(ProtocolVersion.V21);
        Assert.True(outcome.Rebuilds > 0 && outcome.Aborts > 0, OutcomeText.Of(outcome));
        Assert.True(outcome.WorstRecoveryS < new TestScenario(parameters, timeline).Run(ProtocolVersion.V2InTurn).WorstRecoveryS,
            OutcomeText.Of(outcome));
    }

    [Fact]
    public void With_held_copies_a_permanent_overload_ends_in_an_explicit_failure_under_V2_and_V21()
    {
        var scenario = new TestScenario(
            new() { Replicas = 1, Durability = Durability.BestEffort, WriteRatePerS = 6000, RebuildTail = RebuildTail.Held },
            [new(1, FaultKind.LinkDown, 1), new(3, FaultKind.LinkUp, 1)]);
        var (v2, v21) = (scenario.Run(ProtocolVersion.V2), scenario.Run(ProtocolVersion.V21));
        Assert.Equal((Ending.Failed, Cause.RebuildAttempts, true), (v2.Ended, v2.Reason, v2.Explicit));
        Assert.Equal((Ending.Failed, Cause.RebuildAttempts, true), (v21.Ended, v21.Reason, v21.Explicit));
    }
}
