namespace WalSweep.Tests.Engine.Inputs;

/// <summary>The break-even gap and the retention that follows it, against simulated replays and copies.</summary>
public sealed class BreakEvenGapTests
{
    private const double _whole = double.PositiveInfinity;

    /// <summary>The gaps that are tried lie this far to each side of the formula's.</summary>
    private const double _near = 0.02;

    /// <summary>The plan delay and the snapshot lag are large, so that each term of the formula shows.</summary>
    private static readonly ScenarioParameters _cluster = new()
    {
        WriteRatePerS = 10_000,
        CatchupRatePerS = 25_000,
        VolumeBytes = 100 * Units.GiB,
        RebuildRateBytesPerS = 200 * Units.MiB,
        PlanDelayS = 200,
        CheckpointWindowBytes = 4 * Units.GiB,
        SnapshotLagBytes = 4 * Units.GiB,
        WalCapacityBytes = Units.TiB,
        RetentionTimeS = double.PositiveInfinity,
        ReservationTtlS = double.PositiveInfinity,
        ReservationBytes = double.PositiveInfinity,
        RebuildReservationBytes = double.PositiveInfinity,
        HorizonS = Units.Day,
    };

    /// <summary>With a changed fraction, writes are slow, because the formula omits the blocks that change during the plan delay.</summary>
    [Theory]
    [InlineData(RebuildTail.Auto, _whole, 10_000, 25_000)]
    [InlineData(RebuildTail.Shared, _whole, 10_000, 25_000)]
    [InlineData(RebuildTail.Held, _whole, 10_000, 25_000)]
    [InlineData(RebuildTail.Rolling, _whole, 10_000, 25_000)]
    [InlineData(RebuildTail.Streamed, 0.5, 1_000, 25_000)]
    [InlineData(RebuildTail.Streamed, 1, 10_000, 100_000)]
    [InlineData(RebuildTail.Shared, 0.5, 1_000, 25_000)]
    [InlineData(RebuildTail.Held, 0.5, 1_000, 25_000)]
    public void A_replay_is_faster_just_below_the_gap_and_slower_just_above_it(
        RebuildTail tail, double changedFraction, double writesPerS, double replayPerS)
    {
        var cluster = _cluster with
        {
            RebuildTail = tail,
            ChangedFraction = changedFraction,
            WriteRatePerS = writesPerS,
            CatchupRatePerS = replayPerS,
        };
        var (replaying, copying) = (cluster with { RetentionBytes = Units.TiB }, cluster with { RetentionBytes = 4 * Units.GiB });
        var gapBytes = BreakEvenGap.BytesOf(in cluster);
        double ReplayLeadS(double missedBytes)
        {
            var (replay, copy) = (Run(ProtocolVersion.V2, replaying, missedBytes), Run(ProtocolVersion.V2, copying, missedBytes));
            Assert.Equal((0, 1), (replay.Rebuilds, copy.Rebuilds));
            return copy.RecoveryS - replay.RecoveryS;
        }

        Assert.InRange(ReplayLeadS((1 - _near) * gapBytes), 0, double.MaxValue);
        Assert.InRange(ReplayLeadS((1 + _near) * gapBytes), double.MinValue, 0);
    }

    [Theory]
    [InlineData("v2")]
    [InlineData("v1_5")]
    public void An_auto_retention_replays_up_to_the_gap_and_rebuilds_beyond_it(string name)
    {
        var version = ProtocolVersion.All.Single(one => one.Name == name);
        var cluster = _cluster with { RetentionBytes = RetentionOf(_cluster) };
        var gapBytes = BreakEvenGap.BytesOf(in _cluster);

        Assert.Equal(0, Run(version, cluster, (1 - _near) * gapBytes).Rebuilds);
        Assert.Equal(1, Run(version, cluster, (1 + _near) * gapBytes).Rebuilds);
    }

    [Fact]
    public void The_retention_is_at_most_seven_eighths_of_the_device()
    {
        Assert.Equal(14 * Units.GiB, RetentionOf(_cluster with { WalCapacityBytes = 16 * Units.GiB }));
        Assert.Equal(896 * Units.GiB, RetentionOf(_cluster with { RebuildTail = RebuildTail.Shared, RebuildRateBytesPerS = Units.MiB }));
    }

    [Fact]
    public void The_retention_is_at_least_the_checkpoint_window()
    {
        Assert.Equal(4 * Units.GiB, RetentionOf(_cluster with { CatchupRatePerS = _cluster.WriteRatePerS / 2 }));
        Assert.Equal(4 * Units.GiB, RetentionOf(_cluster with { WalCapacityBytes = 4 * Units.GiB }));
    }

    [Fact]
    public void A_wrong_estimate_gives_the_retention_of_a_cluster_that_has_the_believed_rates()
    {
        var believed = _cluster with { CatchupRatePerS = 50_000, RebuildRateBytesPerS = 400 * Units.MiB };

        Assert.Equal(RetentionOf(believed), RetentionOf(_cluster with { RateEstimate = 2 }));
        Assert.NotEqual(RetentionOf(believed), RetentionOf(_cluster));
    }

    [Fact]
    public void A_multiple_of_a_tiny_copy_is_still_a_valid_reservation_ttl()
    {
        var cluster = _cluster with { VolumeBytes = Units.MiB };

        AutoRule.ReservationOfCopies(ClusterUnit.LeastTimes).Compute(ref cluster, default);

        Assert.Equal(RecoveryParameters.ReservationTtl.Min, cluster.ReservationTtlS);
    }

    private static double RetentionOf(ScenarioParameters cluster)
    {
        AutoRule.Retention.Compute(ref cluster, default);
        return cluster.RetentionBytes;
    }

    private static Outcome Run(ProtocolVersion version, ScenarioParameters cluster, double missedBytes)
    {
        var outageS = missedBytes / (cluster.WriteRatePerS * cluster.EntryBytes);
        Fault[] faults = [new(1, FaultKind.LinkDown, 1), new(1 + outageS, FaultKind.LinkUp, 1)];
        var state = default(TrialState);
        return Simulation.Run(version, new Scenario(in cluster, faults), ref state);
    }
}
