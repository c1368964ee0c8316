namespace WalSweep.Engine;

/// <summary>V2 in which replicas recover one at a time, as in V2.1.</summary>
internal readonly struct V2InTurn : IVariantOfV2
{
    static bool IProtocol.RecoversInTurn => ProtocolV21.RecoversInTurn;
}

/// <summary>V2 without rounds and budgets: a replay chases the head, as in V1.5, for as long as its reservation lasts.</summary>
internal readonly struct V2NoConvergenceBudget : IVariantOfV2
{
    static ConvergenceVerdict IProtocol.CatchupConvergencePolicy(in ReplayView view) => ProtocolV15.CatchupConvergencePolicy(in view);
}

/// <summary>
/// V2 without registration: a process that restarts at a new address is looked for at the old one, as in V1.5, until
/// the control plane hands out the new one.
/// </summary>
internal readonly struct V2NoExplicitReassignment : IVariantOfV2
{
    static RejoinRoute IProtocol.RestartRejoinPolicy(in RestartView view) => ProtocolV15.RestartRejoinPolicy(in view);
}

/// <summary>V2 without lineage-first promotion: a primary is chosen by epoch and durable entries alone, as in V1.5.</summary>
internal readonly struct V2NoLineagePromotion : IVariantOfV2
{
    static int IProtocol.PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) =>
        ProtocolV15.PromotionPolicy(reports, in view);
}

/// <summary>V2 without PromotionHold: a recovered replica counts as soon as its final barrier is back, as in V1.5.</summary>
internal readonly struct V2NoPromotionHold : IVariantOfV2
{
    static bool IProtocol.HoldsBeforePromotion => ProtocolV15.HoldsBeforePromotion;
}

/// <summary>
/// V2 without reservations: WAL is kept for every replica that is behind, as in V1.5, until it is too far behind or
/// silent for too long.
/// </summary>
internal readonly struct V2NoReservation : IVariantOfV2
{
    static RetentionRule IProtocol.Retention => ProtocolV15.Retention;

    // V2's other checks (history, payloads, base) stay, or this ablation would remove three rules at once. An unlimited reservation is
    // never refused.
    static GapVerdict IProtocol.RecoverabilityPolicy(in GapView view) =>
        ProtocolV2.RecoverabilityPolicy(view with { ReservationEntries = double.PositiveInfinity });

    static RebuildVerdict IProtocol.GrantsRebuild(in RebuildView view) =>
        ProtocolV2.GrantsRebuild(view with { ReservationEntries = double.PositiveInfinity });
}

/// <summary>
/// V2 on V1.5's control path: new addresses and rebuild orders wait for a control-plane cycle. It shows how much of V2's lead comes from
/// its rules, and how much from its faster orchestrator.
/// </summary>
internal readonly struct V2SharedControl : IProtocol
{
    static RejoinRoute IProtocol.RestartRejoinPolicy(in RestartView view) => ProtocolV15.RestartRejoinPolicy(in view);

    static RebuildOrders IProtocol.OrdersRebuilds => ProtocolV15.OrdersRebuilds;

    // The rest is as in V2. It is spelled out so that this version can be precompiled.
    static LaggingTreatment IProtocol.CanAttemptCatchup(in ContactView view) => ProtocolV2.CanAttemptCatchup(in view);
    static ConvergenceVerdict IProtocol.CatchupConvergencePolicy(in ReplayView view) => ProtocolV2.CatchupConvergencePolicy(in view);
    static GapVerdict IProtocol.RecoverabilityPolicy(in GapView view) => ProtocolV2.RecoverabilityPolicy(in view);
    static RebuildVerdict IProtocol.GrantsRebuild(in RebuildView view) => ProtocolV2.GrantsRebuild(in view);
    static bool IProtocol.DropsExcludedFromRequired => ProtocolV2.DropsExcludedFromRequired;
    static bool IProtocol.HoldsBeforePromotion => ProtocolV2.HoldsBeforePromotion;
    static RetentionRule IProtocol.Retention => ProtocolV2.Retention;
    static bool IProtocol.StartsEpochOnRestart => ProtocolV2.StartsEpochOnRestart;
    static bool IProtocol.TruncatesDivergentTail => ProtocolV2.TruncatesDivergentTail;
    static bool IProtocol.ObeysWhoeverWrites => ProtocolV2.ObeysWhoeverWrites;
    static FencingRule IProtocol.Fencing => ProtocolV2.Fencing;
    static int IProtocol.PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) =>
        ProtocolV2.PromotionPolicy(reports, in view);
    static bool IProtocol.JudgesByGain => ProtocolV2.JudgesByGain;
    static bool IProtocol.RecoversInTurn => ProtocolV2.RecoversInTurn;
    static bool IProtocol.WatchesForCopy => false;
    static bool IProtocol.WatchesForNeed => false;
    static bool IProtocol.ReplaysSmallestGapFirst => false;
    static bool IProtocol.LimitsRebuildReservations => true;
    static bool IProtocol.PacesWrites => false;
    static bool IProtocol.GivesUpReplicas => true;
    static double IProtocol.ReserveWhileAway(in AbsenceView view) => double.PositiveInfinity;
}
