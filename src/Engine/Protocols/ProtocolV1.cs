using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// V1: a replica that acknowledges late once is excluded. Writes go on without it, and the control plane rebuilds it at
/// one of its cycles.
/// </summary>
internal readonly struct ProtocolV1 : IProtocol
{
    /// <summary>Excludes the replica without asking how large its gap is.</summary>
    public static LaggingTreatment CanAttemptCatchup(in ContactView view) => LaggingTreatment.Exclude;

    /// <inheritdoc/>
    public static bool DropsExcludedFromRequired => true;

    /// <summary>After a rebuild, the replay chases the head until it meets it.</summary>
    public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) =>
        new(view.RemainderEntries <= view.BarrierEntries ? ReplayStep.FinalBarrier : ReplayStep.ChaseHead);

    /// <inheritdoc/>
    public static bool HoldsBeforePromotion => false;

    /// <summary>Any gap means a rebuild.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static GapVerdict RecoverabilityPolicy(in GapView view) => new(view.GapEntries <= 0, Cause.DegradedExcluded);

    /// <summary>A rebuild keeps the WAL that it needs without asking, up to the size of the WAL device.</summary>
    public static RebuildVerdict GrantsRebuild(in RebuildView view) => new(true, Cause.RebuildOrdered);

    /// <inheritdoc/>
    public static RetentionRule Retention => RetentionRule.CheckpointOnly;

    /// <summary>The order that brings a replica back carries its address.</summary>
    public static RejoinRoute RestartRejoinPolicy(in RestartView view) => RejoinRoute.AlreadyKnown;

    /// <inheritdoc/>
    public static RebuildOrders OrdersRebuilds => RebuildOrders.ControlPlaneCycle;

    /// <summary>The primary goes on in its old epoch.</summary>
    public static bool StartsEpochOnRestart => false;

    /// <summary>A replica keeps what it has, whoever wrote it.</summary>
    public static bool TruncatesDivergentTail => false;

    /// <inheritdoc/>
    public static bool ObeysWhoeverWrites => true;

    /// <inheritdoc/>
    public static FencingRule Fencing => FencingRule.None;

    /// <summary>Chooses the highest LSN that anybody has received.</summary>
    public static int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view)
    {
        var best = -1;
        for (var index = 0; index < reports.Length; index++)
        {
            if (best < 0 || reports[index].ApparentLsn > reports[best].ApparentLsn)
            {
                best = index;
            }
        }

        return best;
    }
}
