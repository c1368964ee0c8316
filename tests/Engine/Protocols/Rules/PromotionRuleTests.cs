namespace WalSweep.Tests.Engine.Rules;

/// <summary>The rules that no version has (spec/model.md §23).</summary>
public sealed class PromotionRuleTests
{
    private static readonly ProtocolVersion _lagLimit = With(Behaviour.V15, Behaviour.LagLimit);
    private static readonly ProtocolVersion _established = With(Behaviour.V23, Behaviour.Established);

    /// <summary>The primary loses its link, and node 1 loses its disk just after its promotion at 20 s.</summary>
    private static readonly Fault[] _successorDies =
        [new(1, FaultKind.LinkDown), new(20.0015, FaultKind.DiskLoss, Node: 1), new(61, FaultKind.LinkUp)];

    /// <summary>The standby stops at 10 s with about 1,000 entries. The last heartbeat before the loss is at 0, 25 or 125 s.</summary>
    [Theory]
    [InlineData(130, 100, 0)]
    [InlineData(130, 11_490, 0)]
    [InlineData(130, 11_510, 1)]
    [InlineData(130, double.PositiveInfinity, 1)]
    [InlineData(24, 0, 1)]
    [InlineData(25, 0, 1)]
    [InlineData(26, 100, 0)]
    public void A_stale_standby_is_promoted_only_within_the_limit_of_the_last_heartbeat(double lossS, double limit, int promotions)
    {
        Fault[] timeline = [new(10, FaultKind.Crash, 1), new(lossS, FaultKind.DiskLoss), new(200, FaultKind.RestartSameAddress, 1)];
        var outcome = Run(_lagLimit, timeline, p => p with
        {
            Replicas = 1,
            Durability = Durability.BestEffort,
            WriteRatePerS = 100,
            LagLimitEntries = limit,
        });
        Assert.Equal(promotions, outcome.Promotions);
        Assert.Equal(100 * (lossS - 10), outcome.LostEntries, tolerance: 2);
    }

    /// <summary>The last heartbeat that arrives is at 0 s, so the control plane does not know how stale the standby is.</summary>
    [Fact]
    public void A_control_plane_that_is_down_hears_no_heartbeat()
    {
        Fault[] timeline =
        [
            new(5, FaultKind.ControlPlaneDown), new(10, FaultKind.Crash, 1), new(130, FaultKind.DiskLoss),
            new(150, FaultKind.ControlPlaneUp), new(200, FaultKind.RestartSameAddress, 1),
        ];
        var outcome = Run(_lagLimit, timeline, p => p with { Replicas = 1, Durability = Durability.BestEffort, WriteRatePerS = 100 });
        Assert.Equal(1, outcome.Promotions);
    }

    /// <summary>Node 1 never served, so node 2 has every write. But it has not joined node 1's epoch.</summary>
    [Fact]
    public void Under_lag_and_epoch_nobody_follows_a_primary_that_no_replica_has_joined()
    {
        static ScenarioParameters Quorum(ScenarioParameters p) =>
            p with { Durability = Durability.SyncQuorum, LagLimitEntries = double.PositiveInfinity };
        var strict = Run(With(Behaviour.V15, Behaviour.LagAndEpoch), _successorDies, Quorum);
        Assert.Equal((1, Ending.Unavailable, 2), (strict.Promotions, strict.Ended, Run(_lagLimit, _successorDies, Quorum).Promotions));
    }

    /// <summary>As in redis/redis#1297. The lease ends 10 s after the loss, and 6,000 writes were acknowledged before it.</summary>
    [Theory]
    [InlineData(62, 0, 6000)]
    [InlineData(90, 1, 0)]
    public void Under_even_empty_a_primary_that_is_back_within_its_lease_empties_its_replicas(double restartS, int promotions, double lost)
    {
        var version = ProtocolVersion.Mix("mix", "Mix", RuleSet.Of(Behaviour.V15).With(Rule.EpochOnRestart, Behaviour.EvenEmpty));
        Fault[] timeline = [new(60, FaultKind.DiskLoss), new(restartS, FaultKind.RestartSameAddress)];
        var outcome = Run(version, timeline, p => p with { Durability = Durability.BestEffort, WriteRatePerS = 100 });
        Assert.Equal((Ending.Completed, promotions, 2 - promotions), (outcome.Ended, outcome.Promotions, outcome.Rebuilds));
        Assert.Equal(lost, outcome.LostEntries, tolerance: 2);
        Assert.Equal(0, outcome.LeakedEntries);
    }

    [Fact]
    public void A_replica_that_is_being_rebuilt_is_not_promoted_whatever_the_limit()
    {
        Fault[] timeline = [new(0, FaultKind.StartsNeedingRebuild, 1), new(30, FaultKind.DiskLoss)];
        static ScenarioParameters Slow(ScenarioParameters p) =>
            p with { Replicas = 1, Durability = Durability.BestEffort, VolumeBytes = 1e12, LagLimitEntries = double.PositiveInfinity };
        Assert.Equal((1, 0), (Run(ProtocolVersion.V15, timeline, Slow).Promotions, Run(_lagLimit, timeline, Slow).Promotions));
    }

    [Fact]
    public void An_epoch_that_nobody_joined_does_not_block_the_next_promotion()
    {
        var (stuck, mended) = (Run(ProtocolVersion.V23, _successorDies), Run(_established, _successorDies));
        Assert.Equal((1, 2), (stuck.Promotions, mended.Promotions));
        Assert.Equal((0, 0), (mended.LostEntries, mended.LeakedEntries));
    }

    [Theory]
    [InlineData(Durability.SyncQuorum, true)]
    [InlineData(Durability.SyncAll, true)]
    [InlineData(Durability.BestEffort, false)]
    public void A_new_primary_serves_only_once_enough_replicas_have_joined(Durability mode, bool waits)
    {
        Fault[] timeline = [new(1, FaultKind.Crash), new(100, FaultKind.RestartSameAddress)];
        double UnavailableS(ProtocolVersion version) => Run(version, timeline, p => p with { Durability = mode }).UnavailableS;
        var waitS = UnavailableS(_established) - UnavailableS(ProtocolVersion.V23);
        Assert.InRange(waitS, !waits ? 0 : mode == Durability.SyncAll ? 80 : 0.001, !waits ? 0 : mode == Durability.SyncAll ? 85 : 0.1);
    }

    private static ProtocolVersion With(string version, string promotion) =>
        RandomMixes.Version(RuleSet.Of(version).With(Rule.Promotion, promotion));

    private static Outcome Run(ProtocolVersion version, Fault[] timeline, Func<ScenarioParameters, ScenarioParameters>? change = null)
    {
        var parameters = ScenarioParameters.For(timeline, change ?? (p => p));
        return Simulation.Run(version, new Scenario(in parameters, timeline));
    }
}
