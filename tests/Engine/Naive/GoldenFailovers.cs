using static WalSweep.Tests.Engine.Naive.GoldenTrial;

namespace WalSweep.Tests.Engine.Naive;

/// <summary>
/// Trials with a calculated outcome: primaries that crash, restart, or are replaced. The lease lasts 10 s, and the control plane acts
/// every 50 s.
/// </summary>
internal static class GoldenFailovers
{
    private static readonly Fault[] _crash = [new(100, FaultKind.Crash, 0)];
    private static readonly Fault[] _restart = [.. _crash, new(103, FaultKind.RestartSameAddress, 0)];
    private static readonly Fault[] _isolation = [new(100, FaultKind.IsolationStart, 0), new(170, FaultKind.IsolationEnd, 0)];

    public static IEnumerable<GoldenTrial> All =>
        [CrashUnderQuorum, BestEffortLoss, Zombie, Divergent, ReplacedPrimary, OwnOutage, RestartTruncates, RestartLeaks];

    /// <summary>
    /// Crash at 100: both replicas received 990, the commit stands at 960. Lost since 100, lease over 110, so node 1 is promoted
    /// at 150, S = 990. Node 2: handshake 154 (head 1,030, gap 40, one barrier), barrier 158, hold over 163. Nothing commits
    /// before, so the head blocks at 960 + 100, at 157. Node 0, whose episode began first, never comes back. Its disk (980) and
    /// the primary's hold what is committed. The window under V2 is 1,000.
    /// </summary>
    private static GoldenTrial CrashUnderQuorum => new(
        "crash and promotion under quorum V2",
        ProtocolVersion.V2,
        Base with { Replicas = 2, Durability = Durability.SyncQuorum },
        _crash,
        Quiet with
        {
            Ended = Ending.Stalled,
            Path = RecoveryPath.None,
            Reason = Cause.Horizon,
            Explicit = false,
            WorstRecoveryS = 163 - 150,
            Promotions = 1,
            UnavailableS = 50,
            Catchups = 1,
            Reconnects = 1,
            Events = 6,
            CatchupTimeS = 4,
            BlockedS = 163 - 150,
            WalPeakBytes = 1000,
            WalPinnedByteS = 900 * 1000,
            EndS = 1000,
        });

    /// <summary>
    /// Latency 3 s and fsync 1 s: at the crash 990 are acknowledged and the replica has received 970. It goes on from there: 10·(3 − 1) are
    /// lost.
    /// </summary>
    private static GoldenTrial BestEffortLoss => new(
        "loss under best effort V15",
        ProtocolVersion.V15,
        Base with { LatencyS = 3, FsyncS = 1 },
        _crash,
        Quiet with
        {
            Ended = Ending.Stalled,
            Path = RecoveryPath.None,
            Reason = Cause.Horizon,
            Explicit = false,
            LostEntries = 20,
            Promotions = 1,
            UnavailableS = 50,
            Events = 2,
            WalPeakBytes = 100,
            EndS = 1000,
        });

    /// <summary>
    /// Node 0 is not heard from 100 to 170. At 150 node 1 goes on from 1,490 (received at 149), node 0 from 1,500, at 5 entries a
    /// second each. Node 2 stays in sync and follows both: node 0 commits head(166) = 1,580, of which 90 are lost, and node 2 has
    /// from it up to head(169) = 1,595, of which 105 leak. Node 0 is excluded at 150, heard 170 at 1,600 (head 1,590: no
    /// backlog), ordered 200 (head 1,890, base 1,790), copied 230 (head 2,190, gap 400), 360 ÷ 20 = 18 s, barrier 252.
    /// Pinned beyond 100: up to 300 from 200 to 230 (4,500), down in 15 s (2,250).
    /// </summary>
    private static GoldenTrial Zombie =>
        new("zombie V1", ProtocolVersion.V1, Base with { Replicas = 2, Durability = Durability.SyncQuorum }, _isolation, Quiet with
        {
            Path = RecoveryPath.Rebuild,
            Reason = Cause.DegradedExcluded,
            Explicit = false,
            NeedlessRebuild = true,
            BacklogEntries = 0,
            RecoveryS = 252 - 170,
            HoldS = 0,
            WorstRecoveryS = 82,
            BestRecoveryS = 4,
            LostEntries = 90,
            LeakedEntries = 105,
            Promotions = 1,
            Rebuilds = 1,
            Events = 7,
            RebuildTimeS = 52,
            WalPeakBytes = 400,
            WalPinnedByteS = 6750,
            TransferredBytes = 600 + 540,
            EndS = 252,
        });

    /// <summary>
    /// The same with one replica under best effort and V1.5: node 0 acknowledges up to head(168) = 1,590, so 100 are lost. Probe
    /// 170, handshake 174: its entries beyond 1,490 are of another epoch. Order 200, and on as above; what was divergent is gone.
    /// </summary>
    private static GoldenTrial Divergent => new("divergent V15", ProtocolVersion.V15, Base, _isolation, Quiet with
    {
        Path = RecoveryPath.Rebuild,
        Reason = Cause.Divergent,
        Explicit = false,
        NeedlessRebuild = true,
        BacklogEntries = 0,
        RecoveryS = 252 - 170,
        HoldS = 0,
        WorstRecoveryS = 82,
        BestRecoveryS = 4,
        LostEntries = 100,
        Promotions = 1,
        Rebuilds = 1,
        Reconnects = 1,
        Events = 9,
        RebuildTimeS = 52,
        WalPeakBytes = 400,
        WalPinnedByteS = 6750,
        TransferredBytes = 600 + 540,
        EndS = 252,
    });

    /// <summary>
    /// As <see cref="Divergent"/>, but node 0 loses its link. So node 1 is Lagging from 105 on, and is promoted at 150 with the
    /// 990 that it has. The first recovery is that of node 0, which caused it all: 600 of the 1,590 that it acknowledged are
    /// lost. Pinned before: from 109 up to 410 at 150 (8,405).
    /// </summary>
    private static GoldenTrial ReplacedPrimary => new(
        "replaced primary comes first V15",
        ProtocolVersion.V15,
        Base,
        [new(100, FaultKind.LinkDown, 0), new(170, FaultKind.LinkUp, 0)],
        Divergent.Expected with
        {
            LostEntries = 600,
            Events = 10,
            WalPeakBytes = 510,
            WalPinnedByteS = 6750 + 8405,
        });

    /// <summary>
    /// Node 1 loses its link at 98, before the primary is lost at 100. So its recovery stays the first, although it is Lagging
    /// only from 103 on. Node 2 is promoted at 150 and goes on from 1,490 at 5/s. Node 1 is up at 160: 1,540 − 970 are missing.
    /// Probe 163, handshake 167: gone. Node 0 is heard at 170, its tail is divergent at 174, and both are ordered at 200 (base
    /// 1,790). They share everything: copied 260, 660 ÷ 20 = 33 s, barriers 297. Lost: 1,590 − 1,490. Pinned: from 107 up to 430
    /// at 150, from 200 up to 600 at 260, down in 30 s. Best: 570 − 55·10 = 20, which is one barrier at 5/s, + 4.
    /// </summary>
    private static GoldenTrial OwnOutage => new(
        "own outage comes first V15",
        ProtocolVersion.V15,
        Base with { Replicas = 2, CatchupRatePerS = 60 },
        [new(98, FaultKind.LinkDown, 1), _isolation[0], new(160, FaultKind.LinkUp, 1), _isolation[1]],
        Quiet with
        {
            Path = RecoveryPath.Rebuild,
            Reason = Cause.NotRetained,
            Explicit = false,
            NeedlessRebuild = true,
            BacklogEntries = 570,
            RecoveryS = 297 - 160,
            HoldS = 0,
            WorstRecoveryS = 137,
            BestRecoveryS = 14,
            LostEntries = 100,
            Promotions = 1,
            Rebuilds = 2,
            Reconnects = 2,
            Events = 18,
            RebuildTimeS = 2 * (297 - 200),
            WalPeakBytes = 700,
            WalPinnedByteS = 9245 + 18_000 + 9000,
            TransferredBytes = 2 * (600 + 990),
            EndS = 297,
        });

    /// <summary>
    /// Crash 100, restart 103: the primary has 980, the replica received 990. V2 resumes at 105 in a new epoch; handshake 109
    /// truncates to 980: gap 40, one barrier; barrier 113, hold over 118. Nothing acknowledged was beyond 980.
    /// </summary>
    private static GoldenTrial RestartTruncates => new("restart in place truncates V2", ProtocolVersion.V2, Base, _restart, Quiet with
    {
        Path = RecoveryPath.Catchup,
        BacklogEntries = 0,
        RecoveryS = 118 - 105,
        HoldS = 5,
        WorstRecoveryS = 13,
        BestRecoveryS = 4,
        UnavailableS = 5,
        Catchups = 1,
        Reconnects = 1,
        Events = 6,
        CatchupTimeS = 4,
        WalPeakBytes = 1000,
        WalPinnedByteS = 900 * 118,
        EndS = 118,
    });

    /// <summary>V1 goes on at 103 and asks nothing: the replica stays in sync and keeps 981 to 990 of before the crash.</summary>
    private static GoldenTrial RestartLeaks => new("restart in place leaks V1", ProtocolVersion.V1, Base, _restart, Quiet with
    {
        Explicit = false,
        LeakedEntries = 10,
        UnavailableS = 3,
        Events = 2,
        WalPeakBytes = 100,
        EndS = 103,
    });
}
