namespace WalSweep.Tests.Engine;

/// <summary>Held WAL never exceeds the size of the device.</summary>
public class WalDeviceTests
{
    /// <summary>
    /// When the link breaks, 100 entries are in flight, and the device holds 800. A crash 5 ms later loses the entries that were not
    /// yet durable (10 ms), so 1,100 are missing.
    /// </summary>
    [Fact]
    public void A_hold_is_dropped_when_a_crash_makes_it_larger_than_the_WAL_device()
    {
        var p = new ScenarioParameters
        {
            Replicas = 1,
            Durability = Durability.BestEffort,
            WriteRatePerS = 100_000,
            CatchupRatePerS = 1e6,
            VolumeBytes = 1e6,
            LatencyS = 0.001,
            FsyncS = 0.010,
            InflightEntries = 1e6,
            CheckpointWindowBytes = 256 * 4096,
            SnapshotLagBytes = 256 * 4096,
            WalCapacityBytes = 800 * 4096,
        };
        Fault[] timeline =
        [
            new(1, FaultKind.LinkDown, 1), new(1.005, FaultKind.Crash, 1), new(2, FaultKind.LinkUp, 1),
            new(2, FaultKind.RestartSameAddress, 1),
        ];
        var observer = default(InvariantObserver);
        observer.Reset();
        var state = new TrialState();
        var outcome = Simulation.Run(ProtocolVersion.V15, new Scenario(in p, timeline), ref state, ref observer);
        Assert.Equal(Cause.NotRetained, outcome.Reason);
        Assert.InRange(outcome.WalPeakBytes, 0, p.WalCapacityBytes + p.EntryBytes);
    }

    /// <summary>
    /// At 1,000 writes per second, 3 entries are in flight when acknowledgements pause, so 500 fill the device 0.497 s later. They drain
    /// in one round trip of 2.003 s. Until the spike ends, 1023/1024 of the device is admitted per round trip. That also holds for the
    /// stored rows of releases whose peak did not count those writes.
    /// </summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Writes_in_flight_stop_when_they_fill_the_device_and_then_go_on_at_a_rate_that_fits(bool hasUncorrectedPeak)
    {
        var spike = Spike(entries: 500);
        var scenario = new TestScenario(spike.Parameters with { HasUncorrectedPeak = hasUncorrectedPeak }, [.. spike.Timeline]);
        var outcome = scenario.Run(ProtocolVersion.V2);
        var limitedS = 11 - (1.001 + 0.497 + 2.003);
        Assert.Equal(2.003 + (limitedS * (1 - (1023.0 / 1024 * 500 / 2.003 / 1000))), outcome.BlockedS, tolerance: 1e-9);
    }

    [Theory]
    [InlineData(2002, true)]
    [InlineData(2004, false)]
    public void Writes_are_held_back_only_if_a_round_trip_of_them_exceeds_the_device(int entries, bool isHeldBack) =>
        Assert.Equal(isHeldBack, Spike(entries).Run(ProtocolVersion.V2).BlockedS > 0);

    /// <summary>A round trip in the spike takes 2.003 s, at 1,000 writes per second.</summary>
    [Theory]
    [InlineData(500, 500)]
    [InlineData(100_000, 2003)]
    public void The_peak_counts_the_writes_in_flight(int entries, double peakEntries) =>
        Assert.Equal(peakEntries, Spike(entries).Run(ProtocolVersion.V15).WalPeakBytes / 4096, tolerance: 1e-6);

    /// <summary>An acknowledgement that is sent as the spike ends takes until 2.5 s, and covers no write of the spike.</summary>
    [Fact]
    public void A_short_spike_holds_up_the_writes_of_its_length_and_one_delay()
    {
        Fault[] timeline = [new(1, FaultKind.SpikeStart, 1, 1), new(1.5, FaultKind.SpikeEnd, 1), new(9, FaultKind.BaseNewerStart)];
        var outcome = new TestScenario(Spike(entries: 100_000).Parameters, timeline).Run(ProtocolVersion.V15);
        Assert.Equal(1501, outcome.WalPeakBytes / 4096, tolerance: 1e-6);
    }

    /// <summary>A quorum needs only the faster replica, and best effort waits for neither.</summary>
    [Theory]
    [InlineData(Durability.SyncQuorum, 3)]
    [InlineData(Durability.BestEffort, 1)]
    public void A_spike_that_no_write_waits_for_fills_nothing(Durability durability, double peakEntries)
    {
        var spike = Spike(entries: 100_000);
        var scenario = new TestScenario(spike.Parameters with { Durability = durability }, [.. spike.Timeline]);
        Assert.Equal(peakEntries, scenario.Run(ProtocolVersion.V15).WalPeakBytes / 4096, tolerance: 1e-6);
    }

    [Fact]
    public void Usual_writes_that_exceed_the_device_are_limited_from_the_start()
    {
        Fault[] timeline = [new(10, FaultKind.BaseNewerStart)];
        var outcome = new TestScenario(Spike(entries: 2).Parameters, timeline).Run(ProtocolVersion.V2);
        Assert.Equal(10 * (1 - (1023.0 / 1024 * 2 / 3)), outcome.BlockedS, tolerance: 1e-9);
    }

    /// <summary>
    /// Of 1,000 writes per second, 666 fit the device while commits wait for a replica. V1 excludes those that start lagging. With none
    /// left to wait for, all 1,000 are admitted, so a replay of 800 per second would never end.
    /// </summary>
    [Theory]
    [InlineData(1, 800, true)]
    [InlineData(2, 800, false)]
    [InlineData(2, 1200, true)]
    public void A_rebuild_at_the_start_is_needless_only_if_a_replay_outruns_the_writes(int lagging, double replayPerS, bool isNeedless)
    {
        var p = Spike(entries: 2).Parameters with { Replicas = 2, CatchupRatePerS = replayPerS, RebuildTail = RebuildTail.Streamed };
        Fault[] timeline = [.. Enumerable.Range(1, lagging).Select(node => new Fault(0, FaultKind.StartsLagging, node, 2))];
        var outcome = new TestScenario(p, timeline).Run(ProtocolVersion.V1);
        Assert.Equal((RecoveryPath.Rebuild, isNeedless), (outcome.Path, outcome.NeedlessRebuild));
    }

    /// <summary>
    /// A replaced primary takes writes until its device is full, or until 1,024 are in flight. Each entry that it did not take adds one to
    /// its backlog. Its successor retains too little WAL to fill any of these devices.
    /// </summary>
    [Theory]
    [InlineData(500, 524)]
    [InlineData(1023, 1)]
    [InlineData(1025, 0)]
    public void A_stale_primary_takes_no_more_writes_than_its_device_holds(int entries, int notTaken)
    {
        static double Backlog(int entries) => new TestScenario(
            new ScenarioParameters
            {
                StaleClientShare = 0.5,
                CheckpointWindowBytes = 100 * 4096,
                SnapshotLagBytes = 100 * 4096,
                RetentionBytes = 100 * 4096,
                WalCapacityBytes = entries * 4096,
            },
            [new(1, FaultKind.IsolationStart, 0), new(600, FaultKind.IsolationEnd, 0)]).Run(ProtocolVersion.V15).BacklogEntries;
        Assert.Equal(notTaken, Backlog(entries) - Backlog(100_000));
    }

    private static TestScenario Spike(int entries) => new(
        new ScenarioParameters
        {
            Durability = Durability.SyncAll,
            FsyncS = 0.001,
            BarrierTimeoutS = 5,
            CheckpointWindowBytes = 4096,
            SnapshotLagBytes = 4096,
            WalCapacityBytes = entries * 4096,
        },
        [new(1, FaultKind.SpikeStart, 1, 1), new(11, FaultKind.SpikeEnd, 1)]);
}
