using WalSweep.Tests.Engine.Naive;

namespace WalSweep.Tests.Engine;

/// <summary>
/// blocked_s counts every second in which clients offer writes and the primary cannot commit them (spec/model.md §3). The volume
/// writes 2 entries a second, so it never fills inflight_entries.
/// </summary>
public sealed class StallTests
{
    private const double _toleranceS = 1e-9;

    private static readonly Fault[] _outage = [new(10, FaultKind.LinkDown, 1), new(310.25, FaultKind.LinkUp, 1)];

    /// <summary>The replica counts again once it is in sync, which ends the trial.</summary>
    [Theory]
    [InlineData("v1_5", Durability.SyncAll, 1)]
    [InlineData("v2", Durability.SyncAll, 2)]
    [InlineData("v2", Durability.SyncQuorum, 1)]
    [InlineData("v2_recommended", Durability.SyncAll, 1)]
    public void A_quiet_volume_stalls_from_the_break_until_the_replica_is_in_sync(string name, Durability durability, int replicas)
    {
        var outcome = Run(name, _outage, p => p with { Durability = durability, Replicas = replicas, RetentionTimeS = 600 });

        Assert.Equal(RecoveryPath.Catchup, outcome.Path);
        Assert.Equal(300.25 + outcome.RecoveryS, outcome.BlockedS, _toleranceS);
    }

    [Theory]
    [InlineData(Durability.BestEffort, 1)]
    [InlineData(Durability.SyncQuorum, 2)]
    public void Nothing_stalls_while_the_other_nodes_are_enough(Durability durability, int replicas) =>
        Assert.Equal(0, Run("v2", _outage, p => p with { Durability = durability, Replicas = replicas }).BlockedS);

    /// <summary>The first unanswered message was sent one round trip before the break: 0.25 + 0 + 0.25 s.</summary>
    [Fact]
    public void V1_stalls_until_it_excludes_the_replica() =>
        Assert.Equal(4 - 0.5, Run("v1", _outage, p => p with { LatencyS = 0.25, FsyncS = 0, BarrierTimeoutS = 4 }).BlockedS, _toleranceS);

    [Fact]
    public void Time_in_which_clients_offer_nothing_is_no_stall()
    {
        Fault[] pause = [_outage[0], new(50, FaultKind.WriteRate, 0, 0), _outage[1]];

        Assert.Equal(50 - 10, Run("v2", pause).BlockedS, _toleranceS);
        Assert.Equal(0, Run("v2", _outage, p => p with { WriteRatePerS = 0 }).BlockedS);
    }

    /// <summary>The barrier timeout is 4 s. The last spike ends before its first slow message is answered, so the replica stays.</summary>
    [Theory]
    [InlineData(1.5, 60, 0)]
    [InlineData(3, 2, 2)]
    public void A_spike_stalls_writes_only_while_an_acknowledgement_is_bound_to_be_overdue(double extraS, double lengthS, double stallS)
    {
        Fault[] spike = [new(10, FaultKind.SpikeStart, 1, extraS), new(10 + lengthS, FaultKind.SpikeEnd, 1)];

        var outcome = Run("v2", spike, p => p with { BarrierTimeoutS = 4 });

        Assert.Equal(RecoveryPath.NoGap, outcome.Path);
        Assert.Equal(stallS, outcome.BlockedS, _toleranceS);
    }

    /// <summary>The primary crashes 40 s into the outage, and nobody can replace it.</summary>
    [Fact]
    public void Time_without_a_primary_counts_only_once()
    {
        var outcome = Run("v2", [_outage[0], new(50, FaultKind.Crash, 0)], p => p with { HorizonS = 200 });

        Assert.Equal((40.0, 150.0), (outcome.BlockedS, outcome.UnavailableS));
    }

    [Fact]
    public void The_correction_changes_only_blocked_s_and_never_lowers_it()
    {
        var (scenarios, raised) = (new RandomFailovers(170), 0);
        for (var index = 0; index < 600; index++)
        {
            var (scenario, version) = (scenarios.Next(), ProtocolVersion.Generations[index % 3]);
            var before = new TestScenario(scenario.Parameters with { HasUncorrectedStall = true }, scenario.Timeline).Run(version);
            var after = scenario.Run(version);

            Assert.InRange(after.BlockedS, before.BlockedS, after.EndS - after.UnavailableS + 1e-6);
            Assert.True(NaiveAgreementTests.AreEqual(in before, after with { BlockedS = before.BlockedS }));
            raised += after.BlockedS > before.BlockedS ? 1 : 0;
        }

        Assert.InRange(raised, 60, 600);
    }

    private static Outcome Run(string name, Fault[] timeline, Func<ScenarioParameters, ScenarioParameters>? change = null)
    {
        var parameters = ScenarioParameters.For(timeline, defaults =>
        {
            var quiet = defaults with { Replicas = 1, Durability = Durability.SyncAll, WriteRatePerS = 2 };
            return change is null ? quiet : change(quiet);
        });
        return new TestScenario(in parameters, timeline).Run(ProtocolVersion.Find(name)!);
    }
}
