using WalSweep.Tests.Engine;

namespace WalSweep.Tests.Analysis.Trials;

/// <summary>
/// Worked examples. Entries have one byte, so all sizes are in entries. The link breaks at 10 s, with the replica at 9,000 after a
/// latency of 1 s. At 110 s it is back, 101,000 entries behind. One barrier is 2,000 entries and takes 2 s.
/// </summary>
public sealed class RecoveryLimitTests
{
    private const double Never = double.PositiveInfinity;

    private static readonly Fault[] _outage = [new(10, FaultKind.LinkDown, 1), new(110, FaultKind.LinkUp, 1)];

    private static readonly ScenarioParameters _cluster = new()
    {
        EntryBytes = 1,
        WriteRatePerS = 1000,
        CatchupRatePerS = 2000,
        LatencyS = 1,
        FsyncS = 0,
        BarrierTimeoutS = 5,
        InflightEntries = 100_000,
        CheckpointWindowBytes = 5000,
        SnapshotLagBytes = 5000,
        WalCapacityBytes = 1e6,
        VolumeBytes = 200,
        RebuildRateBytesPerS = 1,
    };

    [Fact]
    public void A_catch_up_takes_the_gap_divided_by_the_gain_plus_one_barrier() => AssertLimit(99 + 2, _cluster);

    [Fact]
    public void Retention_and_the_control_plane_do_not_matter() => AssertLimit(
        99 + 2,
        _cluster with
        {
            RetentionBytes = 1,
            ReservationBytes = 0,
            ControlCycleS = 1000,
            PlanDelayS = 1000,
            LeaseRenewal = LeaseRenewal.Assumed,
        },
        new(10, FaultKind.ControlPlaneDown), new(5000, FaultKind.ControlPlaneUp));

    [Fact]
    public void A_crash_also_loses_what_was_not_yet_durable()
    {
        // The replica is at 8,000, and one barrier is 3,000 entries and takes 3 s.
        var limit = LimitOf(_cluster with { FsyncS = 1 }, [new(10, FaultKind.Crash, 1), new(110, FaultKind.RestartNewAddress, 1)]);
        Assert.Equal(new RecoveryLimit(99 + 3, 0), limit);
    }

    /// <summary>After 20 s of copying, the replica is 25,000 entries behind.</summary>
    [Fact]
    public void A_copy_wins_if_it_is_faster() => AssertLimit(20 + 23 + 2, _cluster with { VolumeBytes = 20 });

    /// <summary>After 60 s of copying, the replica is 65,000 entries behind.</summary>
    [Theory]
    [InlineData(101_000, 99 + 2)]
    [InlineData(100_000, 60 + 63 + 2)]
    [InlineData(64_000, Never)]
    public void The_WAL_must_fit_the_device(double capacity, double expectedS) =>
        AssertLimit(expectedS, _cluster with { VolumeBytes = 60, WalCapacityBytes = capacity });

    [Theory]
    [InlineData(1000, 99 + 2)]
    [InlineData(999, 60 + 63 + 2)]
    public void The_slowdown_threshold_counts_only_if_it_slows_writes(double slowRatePerS, double expectedS) =>
        AssertLimit(expectedS, _cluster with { VolumeBytes = 60, WalSlowBytes = 70_000, WalSlowRatePerS = slowRatePerS });

    [Fact]
    public void A_streamed_copy_needs_neither_WAL_nor_replay() =>
        AssertLimit(200 + 2, _cluster with { RebuildTail = RebuildTail.Streamed, WalCapacityBytes = 5000, CatchupRatePerS = 500 });

    /// <summary>The usual writes leave 500 of the link, so a copy takes 200 s. Other writes last for 20 s.</summary>
    [Theory]
    [InlineData(120, 1000, 200)]
    [InlineData(120, 0, 200 - 40)]
    [InlineData(250, 3000, 200 + 80)]
    [InlineData(120, 3000, 30 + 200)]
    public void A_copy_on_a_shared_link_follows_the_writes_or_starts_after_a_burst(double fromS, double ratePerS, double copiedS) =>
        AssertLimit(
            copiedS + 2,
            _cluster with { RebuildTail = RebuildTail.Shared, CatchupRatePerS = 500, VolumeBytes = 100_000, RebuildRateBytesPerS = 1500 },
            new(fromS, FaultKind.WriteRate, Value: ratePerS), new(fromS + 20, FaultKind.WriteRate, Value: 1000));

    [Fact]
    public void Only_changed_blocks_are_copied() =>
        AssertLimit(10.1 + 13.1 + 2, _cluster with { ChangedFraction = 0.1, VolumeBytes = 1e9, RebuildRateBytesPerS = 1000 });

    [Fact]
    public void Recovery_is_impossible_if_replay_is_no_faster_than_writes() => AssertLimit(Never, _cluster with { CatchupRatePerS = 1000 });

    [Theory]
    [InlineData(211, 99 + 2)]
    [InlineData(210, Never)]
    public void The_recovery_must_end_by_the_horizon(double horizonS, double expectedS) =>
        AssertLimit(expectedS, _cluster with { HorizonS = horizonS });

    /// <summary>The gap shrinks to 91,000, grows to 111,000 during the burst, and then shrinks again.</summary>
    [Theory]
    [InlineData(111_000, 10 + 10 + 109 + 2)]
    [InlineData(110_000, Never)]
    public void A_burst_during_the_catch_up_must_fit_too(double capacity, double expectedS) => AssertLimit(
        expectedS, _cluster with { WalCapacityBytes = capacity }, new(120, FaultKind.WriteRate, Value: 4000),
        new(130, FaultKind.WriteRate, Value: 1000));

    /// <summary>
    /// The burst ends at 200 s. A copy of 20 s that starts x s earlier leaves 25,000 + 4,000·x entries to replay, which takes 4·x s
    /// longer. So it starts at 200 s.
    /// </summary>
    [Fact]
    public void A_copy_waits_for_the_end_of_a_burst() => AssertLimit(
        90 + 20 + 23 + 2, _cluster with { VolumeBytes = 20 }, new(100, FaultKind.WriteRate, Value: 5000),
        new(200, FaultKind.WriteRate, Value: 1000));

    /// <summary>Here an earlier start is better, but the 25,000 + 500·x entries fit only up to x = 10.</summary>
    [Fact]
    public void A_copy_starts_as_soon_as_its_WAL_fits() => AssertLimit(
        80 + 20 + 28 + 2, _cluster with { VolumeBytes = 20, WalCapacityBytes = 29_999 }, new(100, FaultKind.WriteRate, Value: 1500),
        new(200, FaultKind.WriteRate, Value: 1000));

    /// <summary>The message sent at 8 s is overdue at 13 s, when the replica is 4,000 entries behind.</summary>
    [Fact]
    public void The_time_before_a_short_outage_is_noticed_does_not_count() =>
        Assert.Equal(new RecoveryLimit(2 + 2, 2), LimitOf(_cluster, [new(10, FaultKind.LinkDown, 1), new(11, FaultKind.LinkUp, 1)]));

    [Theory]
    [InlineData(Durability.SyncAll, 2, false)]
    [InlineData(Durability.SyncQuorum, 1, false)]
    [InlineData(Durability.SyncQuorum, 2, true)]
    [InlineData(Durability.BestEffort, 1, true)]
    public void There_is_no_limit_where_the_outage_itself_blocks_writes(Durability mode, int replicas, bool hasLimit) =>
        Assert.Equal(hasLimit, LimitOf(_cluster with { Durability = mode, Replicas = replicas }, _outage) is not null);

    [Fact]
    public void Anything_but_a_single_replica_outage_has_no_limit()
    {
        Fault[][] timelines =
        [
            [],
            [_outage[0]],
            [.. _outage.Select(fault => fault with { Node = 0 })],
            [.. _outage, new(200, FaultKind.LinkDown, 1), new(210, FaultKind.LinkUp, 1)],
            [.. _outage, new(200, FaultKind.SpikeStart, 2, 1), new(210, FaultKind.SpikeEnd, 2)],
            [new(10, FaultKind.DiskLoss, 1), new(110, FaultKind.RestartSameAddress, 1)],
        ];
        Assert.All(timelines, timeline => Assert.Null(LimitOf(_cluster, timeline)));
    }

    [Theory]
    [InlineData(112, 100, false)]
    [InlineData(112.1, 100, true)]
    [InlineData(2, 0, false)]
    [InlineData(Never, 1e9, true)]
    [InlineData(Never, Never, false)]
    public void Clearly_longer_means_over_10_percent_plus_2_seconds(double timeS, double thanS, bool expected) =>
        Assert.Equal(expected, Margins.IsLonger(timeS, thanS));

    private static RecoveryLimit? LimitOf(ScenarioParameters parameters, Fault[] timeline)
    {
        var scenario = new TestScenario(parameters, [.. timeline.OrderBy(fault => fault.TimeS)]).Scenario;
        Assert.Empty(scenario.Validate());
        return RecoveryLimit.Of(scenario);
    }

    private static void AssertLimit(double expectedS, ScenarioParameters parameters, params Fault[] others) =>
        Assert.Equal(expectedS, LimitOf(parameters, [.. _outage, .. others])!.Value.LagS, precision: 9);
}
