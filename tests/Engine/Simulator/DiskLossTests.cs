using WalSweep.Tests.Engine.Naive;

namespace WalSweep.Tests.Engine;

/// <summary>
/// Lost disks (spec/model.md §18). Expected values are calculated from <see cref="GoldenTrial.Base"/>: 10 writes per second, a latency
/// of 1 s, an fsync of 2 s, a lease of 10 s and a control-plane cycle every 50 s.
/// </summary>
[Sampled]
public class DiskLossTests
{
    private static readonly ScenarioParameters _pair = GoldenTrial.Base;
    private static readonly ScenarioParameters _quorumOfThree = _pair with { Replicas = 2, Durability = Durability.SyncQuorum };

    public static TheoryData<string> Versions => ["v1", "v1_5", "v2", "v2_1"];

    /// <summary>The volume is idle, so the replica misses nothing. It still needs all 600 bytes.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public void A_replica_that_lost_its_disk_gets_a_full_copy_even_if_it_missed_no_writes(string version)
    {
        var idle = _pair with { WriteRatePerS = 0, ChangedFraction = 1, SnapshotLagBytes = 0 };
        Fault restart = new(120, FaultKind.RestartSameAddress, 1);
        var lost = Run(version, idle, new(100, FaultKind.DiskLoss, 1), restart);
        Assert.Equal((Ending.Completed, 1, 600.0, false), (lost.Ended, lost.Rebuilds, lost.TransferredBytes, lost.NeedlessRebuild));
        Assert.Equal(0, Run(version, idle, new(100, FaultKind.Crash, 1), restart).Rebuilds);
    }

    /// <summary>The primary is back after 1 s, but empty. Its lease runs out at 110 s, and the next cycle is at 150 s.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public void A_primary_that_lost_its_disk_is_replaced_even_if_it_restarts_at_once(string version)
    {
        var outcome = Run(version, _quorumOfThree, new(100, FaultKind.DiskLoss), new(101, FaultKind.RestartSameAddress));
        Assert.Equal((Ending.Completed, 1, 50.0, 0.0), (outcome.Ended, outcome.Promotions, outcome.UnavailableS, outcome.LostEntries));
        Assert.Equal((1, RecoveryPath.Rebuild), (outcome.Rebuilds, outcome.Path));
    }

    /// <summary>
    /// The replica has 10·(50 − 1) = 490 entries and is never heard again. The primary acknowledged 10·(100 − 2) = 980, and
    /// from then to the horizon no node has them all.
    /// </summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public void Acknowledged_entries_that_are_on_no_remaining_disk_count_as_lost(string version)
    {
        Fault away = new(50, FaultKind.LinkDown, 1);
        var lost = Run(version, _pair, away, new(100, FaultKind.DiskLoss));
        Assert.Equal((Ending.Unavailable, 980.0 - 490, 900.0, false), (lost.Ended, lost.LostEntries, lost.ExposedS, lost.Explicit));
        var crashed = Run(version, _pair, away, new(100, FaultKind.Crash));
        Assert.Equal((0.0, 0.0), (crashed.LostEntries, crashed.ExposedS));
    }

    /// <summary>
    /// Node 2 stops at 490, and node 1 acknowledges up to 10·(100 − 4) = 960 before it loses its disk. If its report counted
    /// towards the quorum, V2 would promote node 2. V1.5 does that, and loses the difference.
    /// </summary>
    [Fact]
    public void A_node_that_lost_its_disk_does_not_count_towards_the_failover_quorum_of_V2()
    {
        Fault[] timeline =
        [
            new(50, FaultKind.LinkDown, 2), new(100, FaultKind.DiskLoss, 1), new(100, FaultKind.Crash),
            new(101, FaultKind.RestartSameAddress, 1), new(101, FaultKind.LinkUp, 2),
        ];
        var (v2, v15) = (Run("v2", _quorumOfThree, timeline), Run("v1_5", _quorumOfThree, timeline));
        Assert.Equal((Ending.Unavailable, 0, 0.0), (v2.Ended, v2.Promotions, v2.LostEntries));
        Assert.Equal((1, 960.0 - 490), (v15.Promotions, v15.LostEntries));
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public void A_node_can_be_promoted_again_once_it_is_rebuilt(string version)
    {
        Fault[] replaced = [new(100, FaultKind.DiskLoss, 1), new(101, FaultKind.RestartSameAddress, 1)];
        Assert.Equal(0, Run(version, _pair, [.. replaced, new(102, FaultKind.Crash)]).Promotions);
        Assert.Equal(1, Run(version, _pair, [.. replaced, new(500, FaultKind.Crash)]).Promotions);
    }

    /// <summary>V1 lets a replica that has everything stay with a primary that restarts. An empty one has nothing.</summary>
    [Fact]
    public void A_replica_that_lost_its_disk_does_not_stay_in_sync_after_the_primary_restarts()
    {
        static Fault[] Timeline(FaultKind loss) =>
        [
            new(100, FaultKind.Crash), new(103, loss, 1), new(104, FaultKind.RestartSameAddress, 1), new(105, FaultKind.RestartSameAddress),
        ];
        Assert.Equal(0, Run("v1", _pair, Timeline(FaultKind.Crash)).Rebuilds);
        Assert.Equal(1, Run("v1", _pair, Timeline(FaultKind.DiskLoss)).Rebuilds);
    }

    /// <summary>The primary probes the old address until 150 s, but that is not why the replica needs a rebuild.</summary>
    [Fact]
    public void A_stale_address_is_not_blamed_for_an_empty_disk()
    {
        var outcome = Run("v1_5", _pair, new(100, FaultKind.DiskLoss, 1), new(101, FaultKind.RestartNewAddress, 1));
        Assert.Equal((4.0, Cause.NotRetained), (outcome.StaleAddressRetries, outcome.Reason));
    }

    /// <summary>sync_all promises five copies, and four are left from the loss at 100 s until the horizon.</summary>
    [Fact]
    public void Losing_the_primary_disk_under_sync_all_counts_as_exposed_time()
    {
        var five = _pair with { Replicas = 4, Durability = Durability.SyncAll, HorizonS = 140 };
        Assert.Equal(40, Run("v2", five, new Fault(100, FaultKind.DiskLoss)).ExposedS);
    }

    [Fact]
    [Heavy]
    public void Invariants_hold_with_random_disk_losses_and_V2_never_serves_with_synchronous_writes_missing()
    {
        var (scenarios, random, state) = (new RandomFailovers(TestSample.Seed + 18), new Random(18), new TrialState());
        var (served, lost) = (0, 0);
        for (var index = 0; index < (TestSample.IsLong ? 500_000 : 10_000); index++)
        {
            var drawn = scenarios.Next();
            Fault Worsen(Fault fault) =>
                fault.Kind == FaultKind.Crash && random.Next(2) == 0 ? fault with { Kind = FaultKind.DiskLoss } : fault;
            var scenario = new TestScenario(drawn.Parameters, [.. drawn.Timeline.Select(Worsen)]);
            foreach (var version in index % 8 == 0 ? ProtocolVersion.All : ProtocolVersion.Generations)
            {
                var outcome = RandomSweepTests.Watch(scenario, version, ref state);
                RandomSweepTests.CheckOutcome(in outcome, in scenario.Parameters);
                Assert.True(double.IsFinite(outcome.LostEntries) && double.IsFinite(outcome.LeakedEntries), $"scenario {index}, {version}");
                if (version == ProtocolVersion.V2 && scenario.Parameters.Durability != Durability.BestEffort)
                {
                    Assert.True(outcome.LeakedEntries == 0 && (!state.Role.Serves || outcome.LostEntries == 0), $"scenario {index}");
                    served += state.Role.Serves && outcome.Promotions > 0 ? 1 : 0;
                    lost += outcome.LostEntries > 0 ? 1 : 0;
                }
            }
        }

        Assert.True(served > 100 && lost > 10, $"{served} serve after a promotion, {lost} lose entries");
    }

    [Fact]
    public void The_invariants_catch_a_failover_report_from_a_node_that_lost_its_disk()
    {
        var state = new TrialState();
        Simulation.Run(ProtocolVersion.V2, new Scenario(in _pair, [new(100, FaultKind.DiskLoss, 1)]), ref state);
        var violation = Assert.Throws<ModelViolationException>(
            () => default(InvariantObserver).OnPromotion(in state, [Hooks.Report.Of(1)], default, chosen: -1));
        MessageAssert.Names(violation.Message, "lost its disk", "failover");
    }

    private static Outcome Run(string version, ScenarioParameters parameters, params Fault[] timeline)
    {
        var state = new TrialState();
        Assert.Empty(new Scenario(in parameters, timeline).Validate());
        return RandomSweepTests.Watch(new TestScenario(parameters, timeline), ProtocolVersion.Find(version)!, ref state);
    }
}
