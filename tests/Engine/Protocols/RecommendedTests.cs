namespace WalSweep.Tests.Engine;

/// <summary>
/// Calculated scenarios for each rule of V2 recommended (spec/model.md §25). Clients write 1,000 entries a second, and 5,000 are
/// replayed. A copy is ordered after 1 s and takes 100 s. So the break-even is 404,000 entries, or 505,000 without writes. A replica
/// whose link is down from 1 s to t ends its handshake at t + 0.5 s, with a gap of 1,000 × (t − 0.5).
/// </summary>
public sealed class RecommendedTests
{
    private const double _entryBytes = 4096;

    /// <summary>The calculations leave out round trips and the final barrier.</summary>
    private const double _toleranceS = 0.03, _toleranceEntries = 10;

    /// <summary>Writes go on while the control plane is down, so that a gap can grow while no copy may start.</summary>
    private static readonly ScenarioParameters _cluster =
        new() { VolumeBytes = 200_000 * _entryBytes, RebuildRateBytesPerS = 2_000 * _entryBytes, LeaseRenewal = LeaseRenewal.Assumed };

    [Theory]
    [InlineData(0.5, 202)]
    [InlineData(1, 404)]
    [InlineData(2, 808)]
    public void It_replays_up_to_the_break_even_and_copies_beyond_it(double factor, double backS)
    {
        var p = _cluster with { BreakEvenFactor = factor };
        var (within, beyond) = (Run(p, Away(backS)), Run(p, Away(backS + 1)));

        Assert.Equal(RecoveryPath.Catchup, within.Path);
        Assert.Equal((backS - 0.5) / 4, within.CatchupTimeS, _toleranceS);
        Assert.Equal((RecoveryPath.Rebuild, Cause.CopyingFaster), (beyond.Path, beyond.Reason));
        Assert.Equal(100, beyond.RebuildTimeS, _toleranceS);
    }

    [Theory]
    [InlineData(1, 505_000)]
    [InlineData(2, 1_010_000)]
    public void A_reservation_ends_where_a_copy_would_be_faster_even_without_writes(double factor, double peakEntries)
    {
        var outcome = Run(_cluster with { BreakEvenFactor = factor, RetentionBytes = 8L << 30 }, Away(1500));

        Assert.Equal(Cause.NotRetained, outcome.Reason);
        Assert.Equal(peakEntries, outcome.WalPeakBytes / _entryBytes, _toleranceEntries);
    }

    /// <summary>After 1 s of replay the gap is 296,500. It then grows by 10,000 a second, and reaches 404,000 after 10.75 s.</summary>
    [Fact]
    public void A_replay_is_given_up_when_its_gap_grows_to_the_break_even()
    {
        Fault[] burst = [.. Away(301), Writes(302.5, 15_000)];

        AssertAbortsAfter(11.75, Cause.CopyingFaster, Run(_cluster, burst));
        Assert.Equal(RecoveryPath.Catchup, Run(_cluster, [.. burst, Writes(313, 1_000)]).Path);
    }

    [Fact]
    public void Writes_that_rise_to_the_replay_rate_are_waited_out_for_a_quarter_of_the_copy_time()
    {
        Fault[] rise = [.. Away(101), Writes(102.5, 5_000)];

        AssertAbortsAfter(25, Cause.CopyingFaster, Run(_cluster, rise));
        Assert.Equal(RecoveryPath.Catchup, Run(_cluster, [.. rise, Writes(126, 1_000)]).Path);
    }

    /// <summary>After 26 s the gap is 196,500. The break-even is 202,000 at 3,000 writes a second, and 191,900 at 3,100.</summary>
    [Fact]
    public void After_a_quarter_of_the_copy_time_the_current_write_rate_decides()
    {
        Assert.Equal(RecoveryPath.Catchup, Run(_cluster, [.. Away(301), Writes(327.5, 3_000)]).Path);
        AssertAbortsAfter(26, Cause.CopyingFaster, Run(_cluster, [.. Away(301), Writes(327.5, 3_100)]));
    }

    /// <summary>
    /// Commits stop at 1 s, and the head at 2.02 s. Both replicas start at 3.5 s, and replay 958 entries at 400 a second. The hold then
    /// takes 1 s. At the usual write rate, the break-even would be negative.
    /// </summary>
    [Fact]
    public void A_replay_goes_on_while_commits_wait_but_not_just_because_no_replica_is_in_sync()
    {
        var p = _cluster with { CatchupRatePerS = 800 };
        Fault[] bothAway = [.. Away(3), .. Away(3, node: 2)];
        var waiting = Run(p, bothAway);

        Assert.Equal(0, waiting.Rebuilds);
        Assert.Equal(3.5 + (958.0 / 400) + 1 - 1, waiting.BlockedS, _toleranceS);
        Assert.Equal(2, Run(p with { Durability = Durability.BestEffort }, bothAway).Rebuilds);
    }

    /// <summary>Node 2 leaves at 800 s. Node 1 could replay its 800,000 entries in 160 s, but a copy takes 101 s.</summary>
    [Fact]
    public void A_replica_that_commits_wait_for_is_copied_if_that_is_faster_and_destroys_nothing()
    {
        Fault[] control = [new(2, FaultKind.ControlPlaneDown), new(805, FaultKind.ControlPlaneUp)];
        Fault[] timeline = [.. Away(801), .. control, new(800, FaultKind.LinkDown, 2), new(2_000, FaultKind.LinkUp, 2)];
        var inPlace = ProtocolVersion.Mix("mix", "Mix", ProtocolV2Recommended.List.With(Rule.RebuildGrant, Behaviour.V2));

        AssertAbortsAfter(3.5, Cause.CopyingFaster, Run(_cluster, timeline));
        Assert.Equal(RecoveryPath.Catchup, ScenarioOf(_cluster, timeline).Run(inPlace).Path);
    }

    /// <summary>At its slow rate, only 10,100 entries would be worth keeping.</summary>
    [Fact]
    public void A_replica_that_was_slow_when_it_left_keeps_its_WAL()
    {
        Fault[] slow = [new(0.9, FaultKind.SlowStart, 1, 100), new(60, FaultKind.SlowEnd, 1)];

        Assert.Equal(RecoveryPath.Catchup, Run(_cluster, [.. slow, .. Away(120)]).Path);
    }

    /// <summary>Node 2 is back before writes block, so no rate changes when commits resume.</summary>
    [Fact]
    public void A_replay_beyond_the_break_even_is_given_up_when_commits_resume()
    {
        Fault[] timeline = [.. Away(481), new(480, FaultKind.LinkDown, 2), new(482, FaultKind.LinkUp, 2)];
        var outcome = Run(_cluster with { InflightEntries = 100_000 }, timeline);

        Assert.Equal((RecoveryPath.CatchupThenRebuild, Cause.CopyingFaster, 1), (outcome.Path, outcome.Reason, outcome.Rebuilds));
    }

    /// <summary>From 2.5 s to 62.5 s, the gap grows from 1,500 to 31,500. It then shrinks by 4,000 a second.</summary>
    [Fact]
    public void A_replica_that_cannot_follow_live_writes_is_not_copied()
    {
        var outcome = Run(_cluster, [new(1, FaultKind.SlowStart, 1, 500), new(62.5, FaultKind.SlowEnd, 1)]);

        Assert.Equal(RecoveryPath.Catchup, outcome.Path);
        Assert.Equal(60 + (31_500.0 / 4_000), outcome.CatchupTimeS, _toleranceS);
    }

    /// <summary>After 1 s of replay the gap is 96,500, and grows by 10,000 a second. That is already over 3/4 of 128,000.</summary>
    [Theory]
    [InlineData(128_000, 1)]
    [InlineData(200_000, 11.35)]
    public void A_replay_is_given_up_before_the_store_throttles_writes(double slowEntries, double afterS)
    {
        var outcome = Run(_cluster with { WalSlowBytes = slowEntries * _entryBytes }, [.. Away(101), Writes(102.5, 15_000)]);

        AssertAbortsAfter(afterS, Cause.NotConverging, outcome);
        Assert.Equal(0, outcome.BlockedS);
    }

    /// <summary>No primary serves from 55 s to 70 s. Node 4 has missed 54 s of writes before that, and 80.5 s after it.</summary>
    [Fact]
    public void Reservations_outlast_a_promotion_and_the_old_primary_gets_one()
    {
        var p = _cluster with { Replicas = 4, PromotionHoldS = 0 };
        Fault[] timeline = [.. Away(150, node: 4), new(55, FaultKind.Crash), new(190, FaultKind.RestartSameAddress)];
        var outcome = Run(p, timeline);

        Assert.Equal((Ending.Completed, 1, 0), (outcome.Ended, outcome.Promotions, outcome.Rebuilds));
        Assert.Equal(134_500, outcome.WalPeakBytes / _entryBytes, _toleranceEntries);
        Assert.Equal(2, ScenarioOf(p, timeline).Run(ProtocolVersion.V23).Rebuilds);
    }

    /// <summary>The old primary writes 1,024 entries beyond its commit at 5 s. The new term starts without them, at 20 s.</summary>
    [Fact]
    public void An_absent_node_keeps_its_log_until_its_handshake_and_is_pinned_where_the_logs_agree()
    {
        var (p, state) = (_cluster with { PromotionHoldS = 0 }, new TrialState());
        Fault[] timeline = [new(5, FaultKind.LinkDown), new(100, FaultKind.LinkUp)];
        var before = Simulation.Run(ProtocolVersion.V2Recommended, ScenarioOf(p with { HorizonS = 90 }, timeline).Scenario, ref state);
        var after = Run(p, timeline);

        Assert.Equal(6_024, state.ContentOf(0).LastLsn, _toleranceEntries);
        Assert.Equal(70_000, before.WalPeakBytes / _entryBytes, _toleranceEntries);
        Assert.Equal((Ending.Completed, 0, 0, 0), (after.Ended, after.Rebuilds, after.LostEntries, after.LeakedEntries));
    }

    /// <summary>Node 1 is copied from 11 s on. Once promoted, it has none of the WAL that node 4 missed before that.</summary>
    [Fact]
    public void A_new_primary_reserves_no_WAL_from_before_its_own_copy()
    {
        Fault[] lostDisk = [new(9, FaultKind.DiskLoss, 1), new(10, FaultKind.RestartSameAddress, 1)];
        Fault[] failover = [new(155, FaultKind.Crash), new(180, FaultKind.RestartSameAddress)];
        var outcome = Run(_cluster with { Replicas = 4 }, [.. Away(200, node: 4), .. lostDisk, .. failover]);

        Assert.Equal((1, RecoveryPath.Rebuild, Cause.NotRetained), (outcome.Promotions, outcome.Path, outcome.Reason));
    }

    [Theory]
    [InlineData(FaultKind.ControlPlaneDown, FaultKind.ControlPlaneUp)]
    [InlineData(FaultKind.BaseNewerStart, FaultKind.BaseNewerEnd)]
    public void WAL_is_kept_and_replayed_beyond_the_break_even_until_a_copy_can_start(FaultKind start, FaultKind end)
    {
        Outcome Until(double endS) => Run(_cluster, [.. Away(801), new(2, start), new(endS, end)]);

        Assert.Equal(699_000, Until(700).WalPeakBytes / _entryBytes, _toleranceEntries);
        AssertAbortsAfter(10, Cause.CopyingFaster, Until(811.5));
        Assert.Equal(800_500.0 / 4_000, Until(2_000).CatchupTimeS, _toleranceS);
    }

    /// <summary>Both replays are taken to run at 500 entries a second, which makes the break-even negative.</summary>
    [Fact]
    public void A_replay_is_measured_for_a_second_before_it_is_given_up()
    {
        Assert.Equal(100_500.0 / 4_000, Run(_cluster with { RateEstimate = 0.1 }, Away(101)).CatchupTimeS, _toleranceS);
        AssertAbortsAfter(1, Cause.CopyingFaster, Run(_cluster with { RateEstimate = 0.625, CatchupRatePerS = 800 }, Away(61)));
    }

    /// <summary>Live writes take half of the link. So the copy takes 200 s, and the break-even is 4,000 × 201.</summary>
    [Fact]
    public void A_shared_link_slows_the_copy_and_raises_the_break_even()
    {
        var p = _cluster with { RebuildTail = RebuildTail.Shared };

        Assert.Equal(RecoveryPath.Catchup, Run(p, Away(804)).Path);
        Assert.Equal(200, Run(p, Away(805)).RebuildTimeS, _toleranceS);
    }

    private static Fault[] Away(double backS, int node = 1) => [new(1, FaultKind.LinkDown, node), new(backS, FaultKind.LinkUp, node)];

    private static Fault Writes(double fromS, double perS) => new(fromS, FaultKind.WriteRate, Value: perS);

    private static TestScenario ScenarioOf(ScenarioParameters p, Fault[] faults) => new(p, [.. faults.OrderBy(fault => fault.TimeS)]);

    private static Outcome Run(ScenarioParameters p, Fault[] faults) => ScenarioOf(p, faults).Run(ProtocolVersion.V2Recommended);

    private static void AssertAbortsAfter(double replayS, Cause cause, Outcome outcome)
    {
        Assert.Equal((Ending.Completed, RecoveryPath.CatchupThenRebuild, cause), (outcome.Ended, outcome.Path, outcome.Reason));
        Assert.Equal(replayS, outcome.CatchupTimeS, _toleranceS);
    }
}
