namespace WalSweep.Engine;

/// <summary>A protocol that decides like V2 recommended, except where it implements a member itself.</summary>
/// <remarks>
/// Every variant streams live writes during a copy, and keeps the old data beside it. Unless it changes <see cref="IProtocol.Retention"/>,
/// it also ignores <see cref="ScenarioParameters.RetentionBytes"/>, and ends an absent replica's reservation at the break-even gap.
/// </remarks>
public interface IVariantOfV2Recommended : IProtocol
{
    /// <inheritdoc cref="ProtocolV2Recommended.CanAttemptCatchup"/>
    static LaggingTreatment IProtocol.CanAttemptCatchup(in ContactView view) => ProtocolV2Recommended.CanAttemptCatchup(in view);

    /// <inheritdoc cref="ProtocolV2Recommended.DropsExcludedFromRequired"/>
    static bool IProtocol.DropsExcludedFromRequired => ProtocolV2Recommended.DropsExcludedFromRequired;

    /// <inheritdoc cref="ProtocolV2Recommended.CatchupConvergencePolicy"/>
    static ConvergenceVerdict IProtocol.CatchupConvergencePolicy(in ReplayView view) =>
        ProtocolV2Recommended.CatchupConvergencePolicy(in view);

    /// <inheritdoc cref="ProtocolV2Recommended.HoldsBeforePromotion"/>
    static bool IProtocol.HoldsBeforePromotion => ProtocolV2Recommended.HoldsBeforePromotion;

    /// <inheritdoc cref="ProtocolV2Recommended.JudgesByGain"/>
    static bool IProtocol.JudgesByGain => ProtocolV2Recommended.JudgesByGain;

    /// <inheritdoc cref="ProtocolV2Recommended.RecoversInTurn"/>
    static bool IProtocol.RecoversInTurn => ProtocolV2Recommended.RecoversInTurn;

    /// <inheritdoc cref="ProtocolV2Recommended.RecoverabilityPolicy"/>
    static GapVerdict IProtocol.RecoverabilityPolicy(in GapView view) => ProtocolV2Recommended.RecoverabilityPolicy(in view);

    /// <inheritdoc cref="ProtocolV2Recommended.GrantsRebuild"/>
    static RebuildVerdict IProtocol.GrantsRebuild(in RebuildView view) => ProtocolV2Recommended.GrantsRebuild(in view);

    /// <inheritdoc cref="ProtocolV2Recommended.StreamsByDefault"/>
    static bool IProtocol.StreamsByDefault => ProtocolV2Recommended.StreamsByDefault;

    /// <inheritdoc cref="ProtocolV2Recommended.Retention"/>
    static RetentionRule IProtocol.Retention => ProtocolV2Recommended.Retention;

    /// <inheritdoc cref="ProtocolV2Recommended.RestartRejoinPolicy"/>
    static RejoinRoute IProtocol.RestartRejoinPolicy(in RestartView view) => ProtocolV2Recommended.RestartRejoinPolicy(in view);

    /// <inheritdoc cref="ProtocolV2Recommended.OrdersRebuilds"/>
    static RebuildOrders IProtocol.OrdersRebuilds => ProtocolV2Recommended.OrdersRebuilds;

    /// <inheritdoc cref="ProtocolV2Recommended.StartsEpochOnRestart"/>
    static bool IProtocol.StartsEpochOnRestart => ProtocolV2Recommended.StartsEpochOnRestart;

    /// <inheritdoc cref="ProtocolV2Recommended.TruncatesDivergentTail"/>
    static bool IProtocol.TruncatesDivergentTail => ProtocolV2Recommended.TruncatesDivergentTail;

    /// <inheritdoc cref="ProtocolV2Recommended.ObeysWhoeverWrites"/>
    static bool IProtocol.ObeysWhoeverWrites => ProtocolV2Recommended.ObeysWhoeverWrites;

    /// <inheritdoc cref="ProtocolV2Recommended.Fencing"/>
    static FencingRule IProtocol.Fencing => ProtocolV2Recommended.Fencing;

    /// <inheritdoc cref="ProtocolV2Recommended.PromotionPolicy"/>
    static int IProtocol.PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) =>
        ProtocolV2Recommended.PromotionPolicy(reports, in view);

    /// <inheritdoc cref="ProtocolV2Recommended.WatchesForCopy"/>
    static bool IProtocol.WatchesForCopy => ProtocolV2Recommended.WatchesForCopy;

    /// <inheritdoc cref="ProtocolV2Recommended.LimitsRebuildReservations"/>
    static bool IProtocol.LimitsRebuildReservations => ProtocolV2Recommended.LimitsRebuildReservations;

    /// <inheritdoc cref="ProtocolV2Recommended.ReserveWhileAway"/>
    static double IProtocol.ReserveWhileAway(in AbsenceView view) => ProtocolV2Recommended.ReserveWhileAway(in view);

    /// <inheritdoc cref="ProtocolV2Recommended.EstablishesEpochs"/>
    static bool IProtocol.EstablishesEpochs => ProtocolV2Recommended.EstablishesEpochs;

    // Another program cannot name these, so every variant has them.
    static bool IProtocol.ReservesToBreakEven => true;
    static bool IProtocol.ReplaysToBreakEven => true;
    static bool IProtocol.CopiesLive => true;
    static double IProtocol.RetainedBytes(double configuredBytes) => ProtocolV2Recommended.RetentionBytes;
    static double IProtocol.WorthKeepingEntries(in AbsenceView view) => ProtocolV2Recommended.WorthKeepingEntries(in view);
    static double IProtocol.CopiesInS(in ReplayView view) => ProtocolV2Recommended.CopiesInS(in view);
}
