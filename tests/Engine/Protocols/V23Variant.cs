namespace WalSweep.Tests.Engine;

/// <summary>The parts of V2.3's rules that can be left out one at a time (docs/earlier-designs.md).</summary>
public enum V23Rule
{
    KeepWal,
    CopyIfFaster,
    SmallestGapFirst,
    SpareNeededReplicas,
    PaceCopies,
    PaceReplays,
    CopyOnlyIfItCanSucceed,
    GrantCopyThatWritesWaitFor,
    ProbeOldAddress,
}

/// <summary>V2.3 without one of its rules. It uses public members only, as a protocol of another program would.</summary>
internal readonly struct V23Variant : IVariantOfV2
{
    private static readonly ProtocolVersion _version = ProtocolVersion.Create<V23Variant>("v2_3_variant", "V2.3 variant");

    public static bool StreamsByDefault => false;

    [field: ThreadStatic]
    private static V23Rule LeftOut { get; set; }

    static bool IProtocol.JudgesByGain => ProtocolV23.JudgesByGain;

    static bool IProtocol.RecoversInTurn => ProtocolV23.RecoversInTurn;

    static bool IProtocol.ReplaysSmallestGapFirst => LeftOut != V23Rule.SmallestGapFirst;

    static bool IProtocol.WatchesForCopy => ProtocolV23.WatchesForCopy;

    static bool IProtocol.WatchesForNeed => ProtocolV23.WatchesForNeed;

    static bool IProtocol.PacesWrites => ProtocolV23.PacesWrites;

    static RetentionRule IProtocol.Retention => ProtocolV23.Retention;

    static bool IProtocol.LimitsRebuildReservations => LeftOut == V23Rule.KeepWal;

    static bool IProtocol.GivesUpReplicas => LeftOut == V23Rule.KeepWal;

    /// <summary>The version, on this thread and until the next call.</summary>
    public static ProtocolVersion Without(V23Rule rule)
    {
        LeftOut = rule;
        return _version;
    }

    static ConvergenceVerdict IProtocol.CatchupConvergencePolicy(in ReplayView view) => ProtocolV23.CatchupConvergencePolicy(LeftOut switch
    {
        V23Rule.CopyIfFaster => view with { CanCopyNow = false },
        V23Rule.SpareNeededReplicas => view with { IsNeeded = false },
        _ => view,
    }) is var verdict && LeftOut == V23Rule.PaceReplays ? verdict with { WritesPerReplayedEntry = 0 } : verdict;

    static RebuildVerdict IProtocol.GrantsRebuild(in RebuildView view) => LeftOut switch
    {
        V23Rule.PaceCopies => ProtocolV23.GrantsRebuild(in view) with { WriteBudgetEntries = 0 },
        V23Rule.CopyOnlyIfItCanSucceed => ProtocolV23.GrantsRebuild(view with { WritesWait = true }),
        V23Rule.GrantCopyThatWritesWaitFor => ProtocolV23.GrantsRebuild(view with { WritesWait = false }),
        _ => ProtocolV23.GrantsRebuild(in view),
    };

    static double IProtocol.ReserveWhileAway(in AbsenceView view) => LeftOut == V23Rule.KeepWal ? 0 : ProtocolV23.ReserveWhileAway(in view);

    static RejoinRoute IProtocol.RestartRejoinPolicy(in RestartView view) =>
        LeftOut == V23Rule.ProbeOldAddress ? ProtocolV2.RestartRejoinPolicy(in view) : ProtocolV23.RestartRejoinPolicy(in view);
}
