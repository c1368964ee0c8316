namespace WalSweep.Engine;

/// <summary>
/// A protocol that decides like V2, except where it implements a member itself. So a variant of V2 has only the rules
/// that differ.
/// </summary>
public interface IVariantOfV2 : IProtocol
{
    /// <inheritdoc cref="ProtocolV2.CanAttemptCatchup"/>
    static LaggingTreatment IProtocol.CanAttemptCatchup(in ContactView view) => ProtocolV2.CanAttemptCatchup(in view);

    /// <inheritdoc cref="ProtocolV2.DropsExcludedFromRequired"/>
    static bool IProtocol.DropsExcludedFromRequired => ProtocolV2.DropsExcludedFromRequired;

    /// <inheritdoc cref="ProtocolV2.CatchupConvergencePolicy"/>
    static ConvergenceVerdict IProtocol.CatchupConvergencePolicy(in ReplayView view) => ProtocolV2.CatchupConvergencePolicy(in view);

    /// <inheritdoc cref="ProtocolV2.HoldsBeforePromotion"/>
    static bool IProtocol.HoldsBeforePromotion => ProtocolV2.HoldsBeforePromotion;

    /// <inheritdoc cref="ProtocolV2.JudgesByGain"/>
    static bool IProtocol.JudgesByGain => ProtocolV2.JudgesByGain;

    /// <inheritdoc cref="ProtocolV2.RecoversInTurn"/>
    static bool IProtocol.RecoversInTurn => ProtocolV2.RecoversInTurn;

    /// <inheritdoc cref="ProtocolV2.RecoverabilityPolicy"/>
    static GapVerdict IProtocol.RecoverabilityPolicy(in GapView view) => ProtocolV2.RecoverabilityPolicy(in view);

    /// <inheritdoc cref="ProtocolV2.GrantsRebuild"/>
    static RebuildVerdict IProtocol.GrantsRebuild(in RebuildView view) => ProtocolV2.GrantsRebuild(in view);

    /// <inheritdoc cref="ProtocolV2.StreamsByDefault"/>
    static bool IProtocol.StreamsByDefault => ProtocolV2.StreamsByDefault;

    /// <inheritdoc cref="ProtocolV2.Retention"/>
    static RetentionRule IProtocol.Retention => ProtocolV2.Retention;

    /// <inheritdoc cref="ProtocolV2.RestartRejoinPolicy"/>
    static RejoinRoute IProtocol.RestartRejoinPolicy(in RestartView view) => ProtocolV2.RestartRejoinPolicy(in view);

    /// <inheritdoc cref="ProtocolV2.OrdersRebuilds"/>
    static RebuildOrders IProtocol.OrdersRebuilds => ProtocolV2.OrdersRebuilds;

    /// <inheritdoc cref="ProtocolV2.StartsEpochOnRestart"/>
    static bool IProtocol.StartsEpochOnRestart => ProtocolV2.StartsEpochOnRestart;

    /// <inheritdoc cref="ProtocolV2.TruncatesDivergentTail"/>
    static bool IProtocol.TruncatesDivergentTail => ProtocolV2.TruncatesDivergentTail;

    /// <inheritdoc cref="ProtocolV2.ObeysWhoeverWrites"/>
    static bool IProtocol.ObeysWhoeverWrites => ProtocolV2.ObeysWhoeverWrites;

    /// <inheritdoc cref="ProtocolV2.Fencing"/>
    static FencingRule IProtocol.Fencing => ProtocolV2.Fencing;

    /// <inheritdoc cref="ProtocolV2.PromotionPolicy"/>
    static int IProtocol.PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) =>
        ProtocolV2.PromotionPolicy(reports, in view);
}
