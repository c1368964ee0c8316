using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// V2.1: catch up unless the backlog exceeds what could be replayed during a copy of the volume. This is checked again at every rate
/// change. Replicas recover one at a time. Everything else is as in V2.
/// </summary>
internal readonly struct ProtocolV21 : IProtocol
{
    /// <inheritdoc cref="ProtocolV2.CanAttemptCatchup"/>
    public static LaggingTreatment CanAttemptCatchup(in ContactView view) => ProtocolV2.CanAttemptCatchup(in view);

    /// <inheritdoc cref="ProtocolV2.DropsExcludedFromRequired"/>
    public static bool DropsExcludedFromRequired => ProtocolV2.DropsExcludedFromRequired;

    /// <summary>Hook 2: copies the volume only if that is faster, whatever the write rate.</summary>
    /// <remarks>
    /// A copy that begins now starts its replay at the snapshot, plan delay and copy time later. Until then a catch-up
    /// replays at its own rate. Both chase the same head from there on, so the write rate cancels out.
    /// </remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view)
    {
        if (view.RemainderEntries <= view.BarrierEntries)
        {
            return new(ReplayStep.FinalBarrier);
        }

        // While writes outrun the replay, they would outrun it after a copy too. So the burst is waited out.
        ref readonly var limits = ref view.Limits;
        if (limits.RebuildTail != RebuildTail.Streamed && view.AdmittedRatePerS >= view.ReplayRatePerS)
        {
            return new(ReplayStep.ChaseHead);
        }

        return view.RemainderEntries > BreakEvenEntries(view.ReplayRatePerS, view.AdmittedRatePerS, view.CopyBytes, in limits)
            ? new(ReplayStep.Abort, Cause.CopyingFaster)
            : new(ReplayStep.ChaseHead);
    }

    /// <summary>The gap at which a replay and a copy end together. After a streamed copy, nothing is left to replay.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static double BreakEvenEntries(double replayPerS, double writesPerS, double copyBytes, in ScenarioParameters limits)
    {
        var untilCopiedS = limits.PlanDelayS + limits.CopyS(copyBytes, writesPerS);
        if (limits.SharesLink && untilCopiedS == double.PositiveInfinity)
        {
            // A copy that cannot advance never wins, not even against a replay that falls behind.
            return double.PositiveInfinity;
        }

        return limits.RebuildTail == RebuildTail.Streamed
            ? (replayPerS - writesPerS) * untilCopiedS
            : (limits.SnapshotLagBytes / limits.EntryBytes) + (replayPerS * untilCopiedS);
    }

    /// <inheritdoc cref="ProtocolV2.HoldsBeforePromotion"/>
    public static bool HoldsBeforePromotion => ProtocolV2.HoldsBeforePromotion;

    /// <summary>
    /// Hook 2: a catch-up may go on while it gains on the head. Only time without gain is limited, which ends a catch-up under permanent
    /// overload.
    /// </summary>
    public static bool JudgesByGain => true;

    /// <summary>Hook 2: taking turns brings the first replica back much sooner than sharing the rates, and the last no later.</summary>
    public static bool RecoversInTurn => true;

    /// <inheritdoc cref="ProtocolV2.RecoverabilityPolicy"/>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static GapVerdict RecoverabilityPolicy(in GapView view) => ProtocolV2.RecoverabilityPolicy(in view);

    /// <inheritdoc cref="ProtocolV2.GrantsRebuild"/>
    public static RebuildVerdict GrantsRebuild(in RebuildView view) => ProtocolV2.GrantsRebuild(in view);

    /// <inheritdoc cref="ProtocolV2.Retention"/>
    public static RetentionRule Retention => ProtocolV2.Retention;

    /// <inheritdoc cref="ProtocolV2.RestartRejoinPolicy"/>
    public static RejoinRoute RestartRejoinPolicy(in RestartView view) => ProtocolV2.RestartRejoinPolicy(in view);

    /// <inheritdoc cref="ProtocolV2.OrdersRebuilds"/>
    public static RebuildOrders OrdersRebuilds => ProtocolV2.OrdersRebuilds;

    /// <inheritdoc cref="ProtocolV2.StartsEpochOnRestart"/>
    public static bool StartsEpochOnRestart => ProtocolV2.StartsEpochOnRestart;

    /// <inheritdoc cref="ProtocolV2.TruncatesDivergentTail"/>
    public static bool TruncatesDivergentTail => ProtocolV2.TruncatesDivergentTail;

    /// <inheritdoc cref="ProtocolV2.ObeysWhoeverWrites"/>
    public static bool ObeysWhoeverWrites => ProtocolV2.ObeysWhoeverWrites;

    /// <inheritdoc cref="ProtocolV2.Fencing"/>
    public static FencingRule Fencing => ProtocolV2.Fencing;

    /// <inheritdoc cref="ProtocolV2.PromotionPolicy"/>
    public static int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) =>
        ProtocolV2.PromotionPolicy(reports, in view);
}
