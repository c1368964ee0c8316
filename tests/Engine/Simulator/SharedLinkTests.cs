namespace WalSweep.Tests.Engine;

/// <summary>A copy that shares its link with the live stream (spec/model.md §26).</summary>
public sealed class SharedLinkTests
{
    private const double _entryBytes = 4096;

    /// <summary>The calculations leave out round trips.</summary>
    private const double _toleranceS = 0.03;

    /// <summary>In entries per second: writes take 1,000 of a link of 2,500. So a copy takes 100 s, or 60 s without writes.</summary>
    private static readonly ScenarioParameters _cluster = new()
    {
        VolumeBytes = 150_000 * _entryBytes,
        RebuildRateBytesPerS = 2_500 * _entryBytes,
        RebuildTail = RebuildTail.Shared,
        RegistrationDelayS = 0,
        PlanDelayS = 0,
    };

    [Theory]
    [InlineData(Durability.SyncQuorum, 100)]
    [InlineData(Durability.SyncAll, 60)]
    public void Only_admitted_writes_slow_a_copy(Durability durability, double copyS)
    {
        var outcome = Run(_cluster with { Durability = durability }, NewDisk(1));

        Assert.Equal(copyS, outcome.RebuildTimeS, _toleranceS);
        Assert.Equal(copyS, outcome.BestRecoveryS, _toleranceS);
    }

    [Fact]
    public void A_primary_that_waits_for_its_only_replica_copies_at_the_full_rate()
    {
        var outcome = Run(_cluster with { Replicas = 1, WriteRatePerS = 3_000 }, NewDisk(0));

        Assert.Equal(Ending.Completed, outcome.Ended);
        Assert.Equal(60, outcome.RebuildTimeS, _toleranceS);
    }

    /// <summary>The other rate begins 10 s into the copy, and lasts for 30 s. The best copy starts after a large burst.</summary>
    [Theory]
    [InlineData(0, 100 - 20, 100 - 20)]
    [InlineData(2_500, 100 + 30, 100 + 30)]
    [InlineData(4_000, 100 + 60, 40 + 100)]
    public void Every_write_during_a_copy_crosses_the_link(double ratePerS, double copyS, double bestS)
    {
        var outcome = Run(_cluster, [.. NewDisk(1), Writes(20, ratePerS), Writes(50, 1_000)]);

        Assert.Equal(copyS, outcome.RebuildTimeS, _toleranceS);
        Assert.Equal(bestS, outcome.BestRecoveryS, _toleranceS);
        Assert.Equal(_cluster.VolumeBytes, outcome.TransferredBytes);
    }

    [Fact]
    public void A_copy_that_is_set_back_has_still_sent_its_bytes()
    {
        var outcome = Run(_cluster, [.. NewDisk(1), Writes(60, 4_000)]);

        Assert.Equal((Ending.Stalled, double.NaN), (outcome.Ended, outcome.BestRecoveryS));
        Assert.Equal(0.5, outcome.TransferredBytes / _cluster.VolumeBytes, precision: 3);
    }

    [Fact]
    public void A_copy_ends_even_if_a_burst_begins_at_that_moment()
    {
        var outcome = Run(_cluster with { LatencyS = 1.0 / 64, FsyncS = 0 }, [.. NewDisk(1), Writes(110 + (1.0 / 32), 4_000)]);

        Assert.Equal(100 + (1.0 / 32), outcome.RebuildTimeS);
    }

    /// <summary>Two copies get 250 each, and three get nothing.</summary>
    [Fact]
    public void Each_copy_has_its_own_stream_of_writes()
    {
        var p = _cluster with { Replicas = 3, Durability = Durability.BestEffort };
        Fault[] three = [.. NewDisk(1), .. NewDisk(2), .. NewDisk(3)];

        Assert.Equal(2 * 600, Run(p, [.. NewDisk(1), .. NewDisk(2)]).RebuildTimeS, _toleranceS);
        Assert.Equal(Ending.Stalled, Run(p, three).Ended);
        Assert.Equal(3 * 100, Run(p, three, ProtocolVersion.V23).RebuildTimeS, _toleranceS);
    }

    /// <summary>Once the writes have stopped, the break-even is 5,000 × 60.</summary>
    [Theory]
    [InlineData(300, RecoveryPath.Catchup)]
    [InlineData(302, RecoveryPath.Rebuild)]
    public void Replay_and_copy_are_compared_at_the_same_write_rate(double idleFromS, RecoveryPath faster)
    {
        Fault[] timeline = [.. Away(1, backS: 400), Writes(idleFromS, 0)];
        var alwaysCopied = Run(_cluster with { RetentionBytes = 2e9 }, timeline, ProtocolVersion.V1);

        Assert.Equal(faster, Run(_cluster, timeline).Path);
        Assert.Equal(faster == RecoveryPath.Catchup, alwaysCopied.NeedlessRebuild);
    }

    /// <summary>The burst outruns the replay too. After it, the gap is below the break-even of 4,000 × 100.</summary>
    [Theory]
    [InlineData("v2_1")]
    [InlineData("v2_3")]
    [InlineData("v2_recommended")]
    public void No_replay_is_given_up_for_a_copy_that_cannot_advance(string version)
    {
        Fault[] timeline = [.. Away(1, backS: 50), Writes(49, 6_000), Writes(90, 1_000)];

        var outcome = Run(_cluster with { RetentionBytes = 2e9 }, timeline, ProtocolVersion.Find(version));

        Assert.Equal((Ending.Completed, RecoveryPath.Catchup), (outcome.Ended, outcome.Path));
    }

    /// <summary>The replay falls behind, but the link carries only one stream. Each copy takes 150 s.</summary>
    [Fact]
    public void A_replay_goes_on_until_the_link_has_room_for_its_copy()
    {
        var p = _cluster with { Replicas = 4, WriteRatePerS = 1_500, CatchupRatePerS = 1_000 };

        Assert.Equal(2 * 150, Run(p, [.. NewDisk(1), .. Away(2, backS: 20)]).RebuildTimeS, _toleranceS);
    }

    /// <summary>The slower link has no room for a second copy, until the first copy is cut off.</summary>
    [Fact]
    public void A_replay_goes_on_if_the_link_loses_and_regains_its_room_at_one_moment()
    {
        var p = _cluster with { Replicas = 4, CatchupRatePerS = 2_000, RetentionBytes = 2e9 };
        Fault[] before = [.. NewDisk(1), .. Away(2, backS: 60), new(70, FaultKind.RebuildRate, Value: 1_500 * _entryBytes)];
        double ReplayS(double cutOffS) => Run(p, [.. before, new(cutOffS, FaultKind.LinkDown, 1)]).CatchupTimeS;

        Assert.Equal(59, ReplayS(cutOffS: 70.001), tolerance: 2);
        Assert.Equal(59, ReplayS(cutOffS: 70), tolerance: 2);
    }

    /// <summary>The times are those of pg_basebackup -X stream, for 24 MiB over a link of 2 MiB/s.</summary>
    [Theory]
    [InlineData(0.3, 18)]
    [InlineData(0.5, 26)]
    [InlineData(0.7, 48)]
    public void A_copy_takes_about_as_long_as_on_a_real_server(double load, double measuredS) =>
        Assert.InRange(measuredS / Copy(load).RecoveryS, 1, 1.21);

    [Fact]
    public void A_copy_never_ends_if_writes_fill_the_link() => Assert.NotEqual(Ending.Completed, Copy(load: 1.2).Ended);

    /// <summary>Rows of Release 10 and earlier were simulated like this.</summary>
    [Fact]
    public void Without_the_correction_it_equals_a_streamed_copy_at_the_rate_that_is_left()
    {
        var scenarios = new RandomScenarios(62);
        foreach (var drawn in Enumerable.Range(0, 300).Select(_ => scenarios.Next()))
        {
            var p = drawn.Parameters with { HasUncorrectedLink = true };
            var writes = p.WriteRatePerS * p.EntryBytes;
            TestScenario With(RebuildTail tail, Func<double, double> rate) => new(
                p with { RebuildTail = tail, RebuildRateBytesPerS = rate(p.RebuildRateBytesPerS) },
                [.. drawn.Timeline.Select(one => one.Kind == FaultKind.RebuildRate ? one with { Value = rate(one.Value) } : one)]);
            var shared = With(RebuildTail.Shared, rate => rate + writes);
            var streamed = With(RebuildTail.Streamed, rate => rate + writes - writes);
            Assert.All(ProtocolVersion.All, version => Assert.Equal(streamed.Run(version), shared.Run(version)));
        }
    }

    /// <summary>The copy starts one round trip after 10 s.</summary>
    private static Fault[] NewDisk(int node) => [new(1, FaultKind.DiskLoss, node), new(10, FaultKind.RestartSameAddress, node)];

    private static Fault[] Away(int node, double backS) => [new(1, FaultKind.LinkDown, node), new(backS, FaultKind.LinkUp, node)];

    private static Fault Writes(double fromS, double perS) => new(fromS, FaultKind.WriteRate, Value: perS);

    private static Outcome Run(ScenarioParameters p, Fault[] faults, ProtocolVersion? version = null) =>
        new TestScenario(p, [.. faults.OrderBy(fault => fault.TimeS)]).Run(version ?? ProtocolVersion.V2Recommended);

    private static Outcome Copy(double load)
    {
        Fault[] outage = [new(1, FaultKind.LinkDown, Node: 1), new(6, FaultKind.LinkUp, Node: 1)];
        var cluster = ScenarioParameters.For(outage, p => p with
        {
            WriteRatePerS = load * 512,
            VolumeBytes = 24 << 20,
            RebuildRateBytesPerS = 2 << 20,
            RebuildTail = RebuildTail.Shared,
            ControlCycleS = 0.01,
            HeartbeatDelayS = 0,
        });
        return new TestScenario(cluster, outage).Run(ProtocolVersion.V1);
    }
}
