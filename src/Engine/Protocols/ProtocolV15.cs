using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// V1.5: WAL is kept for a replica that is behind. A background loop reconnects to its last known address, and a
/// catch-up chases the head for as long as the WAL is there.
/// </summary>
internal readonly struct ProtocolV15 : IProtocol
{
    /// <summary>A replica that answers at its last known address may catch up.</summary>
    public static LaggingTreatment CanAttemptCatchup(in ContactView view) =>
        view.Answers ? LaggingTreatment.Attempt : LaggingTreatment.Wait;

    /// <inheritdoc/>
    public static bool DropsExcludedFromRequired => false;

    /// <summary>Chases the head and never gives up by itself.</summary>
    public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) =>
        new(view.RemainderEntries <= view.BarrierEntries ? ReplayStep.FinalBarrier : ReplayStep.ChaseHead);

    /// <inheritdoc/>
    public static bool HoldsBeforePromotion => false;

    /// <summary>
    /// The WAL is there at this moment, and continues what the replica has. Nothing keeps it there, and nobody checks
    /// the payloads.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static GapVerdict RecoverabilityPolicy(in GapView view) =>
        view.DivergentEntries > 0 ? new(false, Cause.Divergent) : new(view.HistoryKept, Cause.NotRetained);

    /// <summary>A rebuild keeps the WAL that it needs without asking, up to the size of the WAL device.</summary>
    public static RebuildVerdict GrantsRebuild(in RebuildView view) => new(true, Cause.RebuildOrdered);

    /// <inheritdoc/>
    public static RetentionRule Retention => RetentionRule.Holds;

    /// <summary>The old address is retried in vain until the control plane hands out the new one.</summary>
    public static RejoinRoute RestartRejoinPolicy(in RestartView view) =>
        view.NewAddress ? RejoinRoute.AddressRefresh : RejoinRoute.AlreadyKnown;

    /// <inheritdoc/>
    public static RebuildOrders OrdersRebuilds => RebuildOrders.ControlPlaneCycle;

    /// <summary>The primary keeps its epoch.</summary>
    public static bool StartsEpochOnRestart => false;

    /// <summary>A divergent tail leads to a rebuild if the epochs show it, and stays if they do not.</summary>
    public static bool TruncatesDivergentTail => false;

    /// <inheritdoc/>
    public static bool ObeysWhoeverWrites => false;

    /// <inheritdoc/>
    public static FencingRule Fencing => FencingRule.AtReplicas;

    /// <summary>Chooses the highest epoch, and within it the most durable entries.</summary>
    public static int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view)
    {
        var best = -1;
        for (var index = 0; index < reports.Length; index++)
        {
            if (best < 0
                || (reports[index].Epoch, reports[index].DurableLsn).CompareTo((reports[best].Epoch, reports[best].DurableLsn)) > 0)
            {
                best = index;
            }
        }

        return best;
    }
}
