namespace WalSweep.Tests.Engine;

/// <summary>The rules that V2.2 adds to V2.1 (spec/model.md §19).</summary>
public enum V22Rule
{
    ReserveFromBreak,
    PaceCopies,
    PaceUsualWrites,
    PaceBursts,
    CopyOnlyIfItCanStart,
    ProbeOldAddress,
    NeverGiveUp,
}

/// <summary>V2.2 without one of its rules. It uses public members only, as a protocol of another program would.</summary>
internal readonly struct V22Variant : IVariantOfV2
{
    private static readonly ProtocolVersion _version = ProtocolVersion.Create<V22Variant>("v2_2_variant", "V2.2 variant");

    public static bool StreamsByDefault => false;

    [field: ThreadStatic]
    private static V22Rule LeftOut { get; set; }

    static bool IProtocol.JudgesByGain => ProtocolV22.JudgesByGain;

    static bool IProtocol.RecoversInTurn => ProtocolV22.RecoversInTurn;

    static bool IProtocol.WatchesForCopy => ProtocolV22.WatchesForCopy;

    static bool IProtocol.PacesWrites => ProtocolV22.PacesWrites;

    static RetentionRule IProtocol.Retention => ProtocolV22.Retention;

    static bool IProtocol.GivesUpReplicas => LeftOut == V22Rule.NeverGiveUp;

    /// <summary>The version, on this thread and until the next call.</summary>
    public static ProtocolVersion Without(V22Rule rule)
    {
        LeftOut = rule;
        return _version;
    }

    static ConvergenceVerdict IProtocol.CatchupConvergencePolicy(in ReplayView view) => ProtocolV22.CatchupConvergencePolicy(LeftOut switch
    {
        V22Rule.PaceUsualWrites => view with { UsualRatePerS = 0 },
        V22Rule.PaceBursts => view with { CanFollowWrites = view.CanFollowWrites && view.UsualRatePerS > 0.9 * view.ReplayRatePerS },
        V22Rule.CopyOnlyIfItCanStart => view with { CanCopyNow = true },
        _ => view,
    });

    static RebuildVerdict IProtocol.GrantsRebuild(in RebuildView view) =>
        LeftOut == V22Rule.PaceCopies ? ProtocolV2.GrantsRebuild(in view) : ProtocolV22.GrantsRebuild(in view);

    static double IProtocol.ReserveWhileAway(in AbsenceView view) =>
        LeftOut == V22Rule.ReserveFromBreak ? 0 : ProtocolV22.ReserveWhileAway(in view);

    static RejoinRoute IProtocol.RestartRejoinPolicy(in RestartView view) =>
        LeftOut == V22Rule.ProbeOldAddress ? ProtocolV2.RestartRejoinPolicy(in view) : ProtocolV22.RestartRejoinPolicy(in view);
}
