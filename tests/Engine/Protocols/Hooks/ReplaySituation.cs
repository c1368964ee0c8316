namespace WalSweep.Tests.Engine.Hooks;

/// <summary>
/// A replay as hook 2 may meet it. Unless set, it is a first session, within all budgets, with more than one barrier to replay, and faster
/// than clients write.
/// </summary>
internal sealed record ReplaySituation(string Name)
{
    private static readonly ScenarioParameters _limits =
        new() { MaxRounds = 8, NoProgressRounds = 2, MaxSessions = 3, MaxCatchupEntries = 10_000, MaxCatchupTimeS = 10 };

    /// <summary>
    /// The snapshot lies 1,024 entries back. An order takes 1 s and the copy 51.2 s, in which 1,000 entries a second are replayed.
    /// </summary>
    private const double _replayedWhileCopied = 53_224;

    private int EarlierSessions { get; init; }

    private int Rounds { get; init; }

    private int Fruitless { get; init; }

    private double Remainder { get; init; } = 1000;

    private double Replayed { get; init; }

    private double ElapsedS { get; init; }

    private double WritesPerS { get; init; } = 500;

    private double UsualPerS { get; init; } = 500;

    private bool CanFollowWrites { get; init; } = true;

    private bool CanCopyNow { get; init; } = true;

    private bool IsNeeded { get; init; }

    private bool CommitsHaveStopped { get; init; }

    private bool IsEstimate { get; init; }

    private bool OthersReplay { get; init; }

    private double SlowsFromEntries { get; init; } = double.PositiveInfinity;

    public static IReadOnlyList<ReplaySituation> All { get; } =
    [
        new("starts with a backlog"),
        new("starts with one barrier or less to replay") { Remainder = 64 },
        new("starts with a backlog; one session is left in the budget") { EarlierSessions = 2 },
        new("starts with a backlog; no session is left in the budget") { EarlierSessions = 3 },
        new("starts with one barrier or less to replay; no session is left in the budget") { EarlierSessions = 3, Remainder = 64 },
        new("after a round, the backlog is smaller") { Rounds = 1, Replayed = 2000, ElapsedS = 2 },
        new("after a round, one barrier remains") { Rounds = 1, Replayed = 2000, ElapsedS = 2, Remainder = 64 },
        new("after one round, the backlog is no smaller") { Rounds = 1, Fruitless = 1 },
        new("after two rounds, the backlog is no smaller; clients write as fast as the replay")
        {
            Rounds = 2, Fruitless = 2, WritesPerS = 1000,
        },
        new("after two rounds, the backlog is no smaller; clients write slower than the replay") { Rounds = 2, Fruitless = 2 },
        new("after two rounds, the backlog is no smaller, but within one barrier") { Rounds = 2, Fruitless = 2, Remainder = 64 },
        new("no round is left in the budget") { Rounds = 8 },
        new("the next round just fits the budget of entries") { Rounds = 1, Replayed = 9000 },
        new("the next round would exceed the budget of entries") { Rounds = 1, Replayed = 9001 },
        new("the next round just fits the budget of time") { Rounds = 1, ElapsedS = 9 },
        new("the next round would exceed the budget of time") { Rounds = 1, ElapsedS = 9.5 },
        new("the backlog is what could be replayed while the volume is copied") { Remainder = _replayedWhileCopied },
        new("the backlog is larger") { Remainder = _replayedWhileCopied + 1 },
        new("the backlog is larger; clients write as fast as the replay") { Remainder = _replayedWhileCopied + 1, WritesPerS = 1000 },
        new("the backlog is larger; no copy can start") { Remainder = _replayedWhileCopied + 1, CanCopyNow = false },
        new("the backlog is larger; the replica is needed") { Remainder = _replayedWhileCopied + 1, IsNeeded = true },
        new("the backlog is larger; another replica replays") { Remainder = _replayedWhileCopied + 1, OthersReplay = true },
        new("the backlog is larger; commits have stopped") { Remainder = _replayedWhileCopied + 1, CommitsHaveStopped = true },
        new("the backlog is larger; the replay rate is an estimate") { Remainder = _replayedWhileCopied + 1, IsEstimate = true },
        new("the backlog is the break-even of a streamed copy") { Remainder = 26_100 },
        new("the backlog is one entry more") { Remainder = 26_101 },
        new("clients write as fast as the replay, after a quarter of the copy time") { WritesPerS = 1000, ElapsedS = 12.8 },
        new("clients always write at 90 % of the replay rate") { Remainder = 5000, WritesPerS = 900, UsualPerS = 900 },
        new("clients always write faster than that") { Remainder = 5000, WritesPerS = 901, UsualPerS = 901 },
        new("the same; the replica cannot follow them") { Remainder = 5000, WritesPerS = 901, UsualPerS = 901, CanFollowWrites = false },
        new("a burst of twice the replay rate, with 3 s of work left") { Remainder = 3000, WritesPerS = 2000 },
        new("a burst of twice the replay rate, with less work left") { Remainder = 2999, WritesPerS = 2000 },
        new("a burst of three times the replay rate, with less work left") { Remainder = 2999, WritesPerS = 3000 },
        new("a burst of four times the replay rate, with less work left") { Remainder = 2999, WritesPerS = 4000 },
        new("a burst of twice the replay rate, at 3/4 of wal_slow_bytes") { Remainder = 6000, WritesPerS = 2000, SlowsFromEntries = 8000 },
        new("a burst of four times the replay rate, at 3/4 of wal_slow_bytes")
        {
            Remainder = 6000, WritesPerS = 4000, SlowsFromEntries = 8000,
        },
        new("the same; the replica is needed") { Remainder = 6000, WritesPerS = 4000, SlowsFromEntries = 8000, IsNeeded = true },
    ];

    public string Ask(VersionHooks version, bool afterRebuild)
    {
        var limits = version.Overrule(_limits with { WalSlowBytes = SlowsFromEntries * _limits.EntryBytes });
        var view = new ReplayView(in limits)
        {
            AfterRebuild = afterRebuild,
            EarlierSessions = EarlierSessions,
            Rounds = Rounds,
            FruitlessRounds = Fruitless,
            RemainderEntries = Remainder,
            BarrierEntries = 64,
            NextRoundEntries = Remainder,
            ReplayedEntries = Replayed,
            ElapsedS = ElapsedS,
            AdmittedRatePerS = WritesPerS,
            OfferedRatePerS = WritesPerS,
            UsualRatePerS = UsualPerS,
            CanFollowWrites = CanFollowWrites,
            CanCopyNow = CanCopyNow,
            IsNeeded = IsNeeded || CommitsHaveStopped,
            CommitsHaveStopped = CommitsHaveStopped,
            IsReplayRateMeasured = !IsEstimate,
            OthersReplay = OthersReplay,
            ReplayRatePerS = 1000,
        };
        return version.Replay(in view);
    }
}
