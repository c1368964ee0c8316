using static WalSweep.Tests.Engine.Naive.GoldenTrial;

namespace WalSweep.Tests.Engine.Naive;

/// <summary>Trials with a calculated outcome: which WAL is kept, and where the head stops.</summary>
internal static class GoldenWal
{
    public static IEnumerable<GoldenTrial> All => [HeadRunsOn, UncommittedKept, HeadStopsAtCapacity, Forgotten, Rolling, RefusedByOffered];

    /// <summary>
    /// Here a second stands for half a millisecond: 1,000 writes a second, and links down from 1 s to 2.1 s and from 2.4 s to 10 s.
    /// The commit freezes at head(1,989) = 994, so the head stops at 2,018 (4,036). Node 1 (position 999) is Lagging at 2,994:
    /// probe 4,994, handshake 5,005, 955 ÷ 2.5 = 382 s, InSync 5,398. That raises the commit to 2,018, and the head runs on to
    /// 3,042 (7,446). Node 2 misses what is sent from 5,398 on, so it is Lagging at 6,403: probe 20,403, handshake 20,414, 960 ÷
    /// 2.5 = 384 s, InSync 20,809. One replica is always missing from 2,000 on, so writes are blocked for 9.4 s. Best: 382 + 11.
    /// </summary>
    private static GoldenTrial HeadRunsOn => new(
        "blocked head runs on V15",
        ProtocolVersion.V15,
        Base with
        {
            Replicas = 2,
            Durability = Durability.SyncAll,
            WriteRatePerS = 0.5,
            CatchupRatePerS = 2.5,
            FsyncS = 9,
            BarrierIntervalS = 2000,
            BarrierTimeoutS = 1005,
            BarrierEntries = 64,
            InflightEntries = 1024,
            CheckpointWindowBytes = 1024,
            RetentionBytes = 16_384,
            RetentionTimeS = 600_000,
            ReconnectIntervalS = 2000,
            ControlCycleS = 20_000,
            VolumeBytes = 1_000_000,
            HorizonS = 30_000,
        },
        [
            new(2000, FaultKind.LinkDown, 1), new(4200, FaultKind.LinkUp, 1), new(4800, FaultKind.LinkDown, 2),
            new(20_000, FaultKind.LinkUp, 2),
        ],
        Quiet with
        {
            Path = RecoveryPath.Catchup,
            BacklogEntries = 1019,
            RecoveryS = 5398 - 4200,
            HoldS = 0,
            WorstRecoveryS = 1198,
            BestRecoveryS = 393,
            Catchups = 2,
            Reconnects = 2,
            Events = 16,
            CatchupTimeS = 393 + 395,
            BlockedS = 20_809 - 2000,
            WalPeakBytes = 1024,
            TransferredBytes = 955 + 960,
            EndS = 20_809,
        });

    /// <summary>
    /// The head may run further (1,030) than the window reaches back (500). It stops at 960 + 1,030 = 1,990 (199). From 146 on
    /// the frozen commit holds the tail at 960, so the replica finds its WAL: up 300, probe 305, handshake 309, 1,000 ÷ 20 = 50
    /// s, barrier 363, InSync 368. Pinned: 400 all the time, from 146 up to 530 more in 53 s (14,045), which stay for 169 s.
    /// Best: (1,000 − 20) ÷ 20 + 4.
    /// </summary>
    private static GoldenTrial UncommittedKept => new(
        "uncommitted WAL is kept V2",
        ProtocolVersion.V2,
        Base with
        {
            Durability = Durability.SyncQuorum,
            InflightEntries = 1030,
            RetentionBytes = 500,
            CatchupRatePerS = 20,
            VolumeBytes = 2000,
        },
        LinkOutage(300),
        Quiet with
        {
            Path = RecoveryPath.Catchup,
            BacklogEntries = 1000,
            RecoveryS = 368 - 300,
            HoldS = 5,
            WorstRecoveryS = 68,
            BestRecoveryS = 53,
            Catchups = 1,
            Reconnects = 1,
            Events = 9,
            CatchupTimeS = 363 - 309,
            BlockedS = 368 - 100,
            WalPeakBytes = 1030,
            WalPinnedByteS = (400 * 368) + 14_045 + (530 * 169),
            TransferredBytes = 1000,
            EndS = 368,
        });

    /// <summary>
    /// A device of 150 stops the head at 960 + 150 (111), long before inflight_entries. Probe 122, handshake 126, 120 ÷ 10 = 12
    /// s, barrier 142, InSync 147. Best: 100 ÷ 10 + 4.
    /// </summary>
    private static GoldenTrial HeadStopsAtCapacity => new(
        "head stops at capacity V2",
        ProtocolVersion.V2,
        Base with
        {
            Durability = Durability.SyncQuorum,
            InflightEntries = 400,
            WalCapacityBytes = 150,
            ReconnectIntervalS = 17,
            CatchupRatePerS = 10,
        },
        LinkOutage(117),
        Quiet with
        {
            Path = RecoveryPath.Catchup,
            BacklogEntries = 120,
            RecoveryS = 147 - 117,
            HoldS = 5,
            WorstRecoveryS = 30,
            BestRecoveryS = 14,
            Catchups = 1,
            Reconnects = 1,
            Events = 9,
            CatchupTimeS = 142 - 126,
            BlockedS = 147 - 100,
            WalPeakBytes = 150,
            WalPinnedByteS = 50 * 147,
            TransferredBytes = 120,
            EndS = 147,
        });

    /// <summary>
    /// Nobody misses the replica that crashed at 100 (970), until its pin fills a device of 5,000 (597). Restart 697, probe 705,
    /// handshake 709: the pin moves at 30, so writes go on, 4,960 ÷ 20 = 248 s, barrier 961. Pinned: from 107 up to 4,900 in 490
    /// s, 112 s of it, down in 245 s. Best is a copy: 30 s, the head moves from 709 on, so 280 are missing, 12 s, + 4.
    /// </summary>
    private static GoldenTrial Forgotten => new(
        "forgotten replica V15",
        ProtocolVersion.V15,
        Base with { RetentionBytes = 1_000_000, RetentionTimeS = double.PositiveInfinity, WalCapacityBytes = 5000 },
        [new(100, FaultKind.Crash, 1), new(697, FaultKind.RestartSameAddress, 1)],
        Quiet with
        {
            Path = RecoveryPath.Catchup,
            Explicit = false,
            BacklogEntries = 5000,
            RecoveryS = 961 - 697,
            HoldS = 0,
            WorstRecoveryS = 264,
            BestRecoveryS = 46,
            Catchups = 1,
            Reconnects = 1,
            Events = 8,
            CatchupTimeS = 961 - 709,
            BlockedS = 709 - 597,
            WalPeakBytes = 5000,
            WalPinnedByteS = (4900 * 490 / 2) + (4900 * 112) + (4900 * 245 / 2),
            TransferredBytes = 30 * 248,
            EndS = 961,
        });

    /// <summary>
    /// The log reaches 250 back, but 300 are written during a copy. So the copies ordered at 150 and 200 lose their pin at 165
    /// and 215 and are useless at 180 and 230.
    /// Writes stop at 240. The copy ordered at 250 has 100 to replay: (100 − 20) ÷ 40 = 2 s, barrier 286. Pinned: up to 150 in 15
    /// s, twice. Best: 120 ÷ 30 + 4.
    /// </summary>
    private static GoldenTrial Rolling => new(
        "rolling tail V1",
        ProtocolVersion.V1,
        Base with { RebuildTail = RebuildTail.Rolling, RetentionBytes = 250, CatchupRatePerS = 40 },
        [.. LinkOutage(115), new(240, FaultKind.WriteRate, 0, 0)],
        Quiet with
        {
            Path = RecoveryPath.Rebuild,
            Reason = Cause.DegradedExcluded,
            Explicit = false,
            NeedlessRebuild = true,
            BacklogEntries = 160,
            RecoveryS = 286 - 115,
            HoldS = 0,
            WorstRecoveryS = 171,
            BestRecoveryS = 8,
            Rebuilds = 3,
            Aborts = 2,
            Events = 14,
            RebuildTimeS = 30 + 30 + 36,
            WalPeakBytes = 250,
            WalPinnedByteS = 2 * 1125,
            TransferredBytes = (3 * 600) + 80,
            EndS = 286,
        });

    /// <summary>
    /// The head stands at 1,060 from 106 on. Handshake 119: 70 are more than 69, so a rebuild is needed. The order at 125 is
    /// refused, since clients offer 10/s whatever is admitted: 60 + 10·30 > 300. They offer 5/s from 160 on: ordered 125 + 3·15 =
    /// 170 (210 ≤ 300), copied 200, 60 ÷ 10 = 6 s, barrier 210, InSync 215. Exposed: while the disk is invalid. Best: 50 ÷ 10 +
    /// 4.
    /// </summary>
    private static GoldenTrial RefusedByOffered => new(
        "order refused by what is offered V2",
        ProtocolVersion.V2,
        Base with
        {
            Durability = Durability.SyncQuorum,
            RetentionBytes = 150,
            SnapshotLagBytes = 60,
            CatchupRatePerS = 10,
            MaxCatchupEntries = 69,
            RebuildReservationBytes = 300,
        },
        [.. LinkOutage(112), new(160, FaultKind.WriteRate, 0, 5)],
        Quiet with
        {
            Path = RecoveryPath.Rebuild,
            Reason = Cause.BudgetEntries,
            NeedlessRebuild = true,
            BacklogEntries = 70,
            RecoveryS = 215 - 112,
            HoldS = 5,
            WorstRecoveryS = 103,
            BestRecoveryS = 9,
            Rebuilds = 1,
            Reconnects = 1,
            Events = 13,
            RebuildTimeS = 210 - 170,
            BlockedS = 215 - 100,
            ExposedS = 30,
            WalPeakBytes = 150,
            WalPinnedByteS = 50 * 215,
            TransferredBytes = 600 + 60,
            EndS = 215,
        });
}
