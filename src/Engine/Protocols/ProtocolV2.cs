using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// V2: a rule decides between catch-up and rebuild. A gap is checked, reserved and closed in bounded rounds; otherwise
/// the replica is rebuilt for a stated reason. It counts again only after it has stayed in sync for a while. A primary
/// is promoted by lineage.
/// </summary>
public readonly struct ProtocolV2 : IProtocol
{
    /// <summary>Hook 1: only a registered process that answers may catch up.</summary>
    public static LaggingTreatment CanAttemptCatchup(in ContactView view) =>
        view.Answers ? LaggingTreatment.Attempt : LaggingTreatment.Wait;

    /// <summary>Hook 1: every replica stays required, so writes block until all are back.</summary>
    public static bool DropsExcludedFromRequired => false;

    /// <summary>Hook 2: rounds with fixed targets, each begun only if the budgets allow it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view)
    {
        ref readonly var limits = ref view.Limits;
        if (view.Rounds == 0 && !view.AfterRebuild && view.EarlierSessions >= limits.MaxSessions)
        {
            return new(ReplayStep.Abort, Cause.BudgetSessions);
        }

        if (view.RemainderEntries <= view.BarrierEntries)
        {
            return new(ReplayStep.FinalBarrier);
        }

        if (view.Rounds >= limits.MaxRounds)
        {
            return new(ReplayStep.Abort, Cause.BudgetRounds);
        }

        if (view.FruitlessRounds >= limits.NoProgressRounds)
        {
            return new(ReplayStep.Abort, view.AdmittedRatePerS >= view.ReplayRatePerS ? Cause.NotConverging : Cause.NoProgress);
        }

        if (view.ReplayedEntries + view.NextRoundEntries > limits.MaxCatchupEntries)
        {
            return new(ReplayStep.Abort, Cause.BudgetEntries);
        }

        return view.NextRoundEntries > (limits.MaxCatchupTimeS - view.ElapsedS) * view.ReplayRatePerS
            ? new(ReplayStep.Abort, Cause.BudgetTime)
            : new(ReplayStep.Round);
    }

    /// <summary>Hook 2: a recovered replica waits in PromotionHold, so that a flapping one does not count toward durability.</summary>
    public static bool HoldsBeforePromotion => true;

    /// <summary>Hook 2: a replay is judged by its rounds and budgets.</summary>
    public static bool JudgesByGain => false;

    /// <summary>Hook 2: replicas that recover at the same time share the rates.</summary>
    public static bool RecoversInTurn => false;

    /// <summary>Hook 3: the whole gap is there with every payload, and what it needs beyond the window fits a reservation.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static GapVerdict RecoverabilityPolicy(in GapView view) =>
        !view.HistoryKept ? new(false, Cause.NotRetained)
        : !view.PayloadsResolvable ? new(false, Cause.PayloadLost)
        : new(view.BeyondWindowEntries <= view.ReservationEntries, Cause.ReservationRefused);

    /// <summary>Hook 3: the base is what it claims to be, and the WAL needed by the end of the copy fits a rebuild reservation.</summary>
    public static RebuildVerdict GrantsRebuild(in RebuildView view) =>
        !view.BaseIsVersionCorrect ? new(false, Cause.BaseRefused)
        : new(view.TailEntries <= view.ReservationEntries, Cause.ReservationRefused);

    /// <summary>
    /// Hook 3: live writes go to the replica beside the copy, as in SeaweedFS's rebuild session. So a rebuild ends even if writes outrun
    /// the replay.
    /// </summary>
    public static bool StreamsByDefault => true;

    /// <summary>
    /// Hook 3: a bounded window for all, and more by reservations. They end by time, by size or when the device is
    /// full, and each end is a stated reason.
    /// </summary>
    public static RetentionRule Retention => RetentionRule.WindowAndReservations;

    /// <summary>Hook 4: an address does not identify a process, so every restarted process registers.</summary>
    public static RejoinRoute RestartRejoinPolicy(in RestartView view) => RejoinRoute.Registration;

    /// <summary>Hook 4: an orchestrator, after its planning delay, not at the next cycle of the control plane.</summary>
    public static RebuildOrders OrdersRebuilds => RebuildOrders.Orchestrator;

    /// <summary>Hook 4: no LSN may mean two things, so writes after a crash get a new epoch.</summary>
    public static bool StartsEpochOnRestart => true;

    /// <summary>Hook 4: truncates back to the last entry shared with the primary.</summary>
    public static bool TruncatesDivergentTail => true;

    /// <summary>Hook 4: every replica joins a new epoch by a handshake, which reveals its log.</summary>
    public static bool ObeysWhoeverWrites => false;

    /// <summary>Hook 5: the primary stops by itself, before the control plane may replace it.</summary>
    public static FencingRule Fencing => FencingRule.AtLeaseExpiry;

    /// <summary>
    /// Hook 5: the most complete of the nodes that were in sync in the lost primary's epoch, are in an eligible state, and have everything
    /// that may have been committed.
    /// </summary>
    /// <remarks>
    /// The newest epoch among the reports would not be enough. If nobody of the lost primary's epoch reports, an older
    /// node could bring back entries that this epoch had excluded. The price is that no primary serves until a node of
    /// that epoch is back.
    /// Under sync_quorum the reports must intersect every majority, or nobody knows what was committed. Under sync_all
    /// every replica had to acknowledge, and under best_effort none had to, so one report is enough.
    /// </remarks>
    public static int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view)
    {
        var reportsNeeded = view.Durability == Durability.SyncQuorum ? view.Nodes - (view.Nodes / 2) : 1;
        if (reports.Length < reportsNeeded)
        {
            return -1;
        }

        var committed = double.NegativeInfinity;
        foreach (ref readonly var report in reports)
        {
            committed = Branchless.Max(committed, report.Epoch == view.Epoch ? report.PossiblyCommittedLsn : committed);
        }

        var best = -1;
        for (var index = 0; index < reports.Length; index++)
        {
            ref readonly var report = ref reports[index];
            var isUsable = report.State is not (ReplicaState.NeedsRebuild or ReplicaState.Rebuilding or ReplicaState.Failed)
                || (view.RebuildsBeside && report.HasValidDisk);
            var eligible = report.Epoch == view.Epoch && report.RecoverablePrefixLsn >= committed && isUsable;
            if (eligible && (best < 0 || report.RecoverablePrefixLsn > reports[best].RecoverablePrefixLsn))
            {
                best = index;
            }
        }

        return best;
    }

    /// <summary>
    /// Hook 5 of the rule <c>established</c>: V2's choice, but by the newest epoch among the reports, like the last normal view of
    /// Viewstamped Replication. It is safe only with <see cref="IProtocol.EstablishesEpochs"/>.
    /// </summary>
    /// <remarks>
    /// A primary serves only after as many replicas have joined its epoch as a write needs. So enough reports include the last epoch that
    /// served, or a later one. A later one has no writes of its own, and its nodes got their logs from a primary that had them all.
    /// </remarks>
    public static int PromoteFromNewestEpoch(ReadOnlySpan<CandidateReport> reports, in PromotionView view)
    {
        // Under best_effort a primary serves alone, so an epoch that nobody reports may have served.
        var newest = view.Durability == Durability.BestEffort ? view.Epoch : 0;
        foreach (ref readonly var report in reports)
        {
            newest = Math.Max(newest, report.Epoch);
        }

        return PromotionPolicy(reports, view with { Epoch = newest });
    }
}
