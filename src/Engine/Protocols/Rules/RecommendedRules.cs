using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// V2 recommended: V2 with four choices (docs/protocol.md). It streams live writes during a copy, keeps the old data beside the copy, and
/// establishes each epoch. And it copies only where that is faster than a replay, which is beyond the break-even gap:
/// (replay rate − write rate) × (plan delay + copy time). Each member names its rule.
/// </summary>
internal readonly struct RecommendedRules : IRules
{
    /// <summary><c>retention</c>: reservations keep all that matters, so this replaces retention_bytes.</summary>
    public const double RetentionBytes = 64 << 20;

    /// <summary>A replay waits out a burst for this share of the copy time.</summary>
    private const double _patience = 0.25;

    /// <summary>Slowed writes resume at 7/8 of wal_slow_bytes, so a gap counts as slowing them from a little less.</summary>
    private const double _nearlySlowingShare = 0.75;

    public static RuleSet List => RuleSet.Of(Behaviour.V2).With(Rule.Retention, Behaviour.BreakEven)
        .With(Rule.Convergence, Behaviour.BreakEven).With(Rule.RebuildGrant, Behaviour.LiveCopy)
        .With(Rule.Promotion, Behaviour.Established);

    /// <summary><c>retention</c>: the missed WAL is reserved as soon as a replica drops out.</summary>
    public RetentionRule Retention => RetentionRule.ReservationsFromBreak;

    /// <summary><c>retention</c>: all that fits the device, but an absent replica never slows writes.</summary>
    public double ReserveWhileAway(in AbsenceView view) => ProtocolV23.ReserveWhileAway(in view);

    /// <summary>
    /// <c>retention</c>: beyond this gap, a copy is faster even if the writes stop. So the reservation ends there, once a copy could be
    /// ordered. The write rate is left out, because a low estimate of the replay would then leave nothing.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static double WorthKeepingEntries(in AbsenceView view)
    {
        ref readonly var limits = ref view.Limits;
        if (limits.SharesLink)
        {
            // Writes slow this copy down too, so the break-even can be larger with them than without.
            var untilCopiedS = limits.PlanDelayS + limits.CopyS(limits.VolumeBytes, view.UsualRatePerS);
            return limits.BreakEvenFactor * (view.ReplayRatePerS * untilCopiedS);
        }

        return limits.BreakEvenFactor * ProtocolV21.BreakEvenEntries(view.ReplayRatePerS, 0, limits.VolumeBytes, in limits);
    }

    /// <summary><c>retention</c>: replicas keep the WAL that the primary keeps, so a new primary takes the reservations over.</summary>
    public bool ReservesToBreakEven => true;

    /// <summary><c>convergence</c>: replays until the gap exceeds the break-even.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view)
    {
        if (view.RemainderEntries <= view.BarrierEntries)
        {
            return new(ReplayStep.FinalBarrier);
        }

        ref readonly var limits = ref view.Limits;
        var slowsWrites = view.RemainderEntries * limits.EntryBytes >= _nearlySlowingShare * limits.WalSlowBytes;
        if (slowsWrites && view.OfferedRatePerS >= view.ReplayRatePerS && !view.CommitsHaveStopped && view.IsReplayRateMeasured)
        {
            return new(ReplayStep.Abort, Cause.NotConverging);
        }

        var copies = view.RemainderEntries > BreakEvenEntries(in view, ExpectedWritesPerS(in view)) && MayCopy(in view);
        return copies ? new(ReplayStep.Abort, Cause.CopyingFaster) : new(ReplayStep.ChaseHead);
    }

    /// <summary><c>convergence</c>: how soon a replay that waits out a burst passes the break-even, if the rates stay the same.</summary>
    public static double CopiesInS(in ReplayView view)
    {
        var leftS = PatienceLeftS(in view);
        if (leftS <= 0 || view.CommitsHaveStopped || view.AdmittedRatePerS <= view.UsualRatePerS || !MayCopy(in view))
        {
            return double.PositiveInfinity;
        }

        var growsPerS = view.AdmittedRatePerS - view.ReplayRatePerS;
        var roomEntries = BreakEvenEntries(in view, view.UsualRatePerS) - view.RemainderEntries;
        if (growsPerS > 0 && growsPerS * leftS > roomEntries)
        {
            return roomEntries / growsPerS;
        }

        var laterEntries = view.RemainderEntries + (growsPerS * leftS);
        return laterEntries > BreakEvenEntries(in view, view.AdmittedRatePerS) ? leftS : double.PositiveInfinity;
    }

    /// <summary><c>convergence</c>: it decides again when a rate changes.</summary>
    public bool JudgesByGain => true;

    /// <summary><c>convergence</c>: and when a copy becomes possible.</summary>
    public bool WatchesForCopy => true;

    /// <summary><c>convergence</c>: and when commits stop or resume, or <see cref="CopiesInS"/> has passed.</summary>
    public bool ReplaysToBreakEven => true;

    /// <summary><c>rebuild_grant</c>: a copy needs no WAL, and destroys nothing until it has ended.</summary>
    public bool CopiesLive => true;

    /// <summary><c>promotion</c>: a new primary serves only once enough replicas have joined its epoch.</summary>
    public bool EstablishesEpochs => true;

    /// <summary><c>promotion</c>: so the newest epoch that anybody reports has every acknowledged write.</summary>
    public int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) =>
        ProtocolV2.PromoteFromNewestEpoch(reports, in view);

    /// <summary>Zero while commits have stopped. At first, a higher rate than usual is taken for a burst.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static double ExpectedWritesPerS(in ReplayView view)
    {
        if (view.CommitsHaveStopped)
        {
            return 0;
        }

        var waitsOutBurst = view.AdmittedRatePerS > view.UsualRatePerS && PatienceLeftS(in view) > 0;
        return waitsOutBurst ? view.UsualRatePerS : view.AdmittedRatePerS;
    }

    /// <summary>An estimated replay rate can be low. A replica that cannot follow live writes would drop out again.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool MayCopy(in ReplayView view)
    {
        // Only a mix of rules copies in place. That could overwrite the last replica of an acknowledged write.
        ref readonly var limits = ref view.Limits;
        var isUnsafe = view.CommitsHaveStopped && limits.RebuildTarget == RebuildTarget.InPlace;
        return view.IsReplayRateMeasured && view.CanCopyNow && view.CanFollowWrites && !view.AfterRebuild && !isUnsafe;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static double PatienceLeftS(in ReplayView view)
    {
        ref readonly var limits = ref view.Limits;
        return (_patience * limits.CopyS(view.CopyBytes, view.UsualRatePerS)) - view.ElapsedS;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static double BreakEvenEntries(in ReplayView view, double writesPerS)
    {
        ref readonly var limits = ref view.Limits;
        return limits.BreakEvenFactor * ProtocolV21.BreakEvenEntries(view.ReplayRatePerS, writesPerS, view.CopyBytes, in limits);
    }

    double IRules.RetainedBytes(double configuredBytes) => RetentionBytes;
    double IRules.WorthKeepingEntries(in AbsenceView view) => WorthKeepingEntries(in view);
    double IRules.CopiesInS(in ReplayView view) => CopiesInS(in view);

    // The rest is as in V2, except that only the device limits the WAL of a copy that is not live.
    bool IRules.LimitsRebuildReservations => false;
    bool IRules.DropsExcludedFromRequired => ProtocolV2.DropsExcludedFromRequired;
    bool IRules.HoldsBeforePromotion => ProtocolV2.HoldsBeforePromotion;
    bool IRules.RecoversInTurn => ProtocolV2.RecoversInTurn;
    bool IRules.ReplaysSmallestGapFirst => false;
    bool IRules.WatchesForNeed => false;
    bool IRules.PacesWrites => false;
    bool IRules.GivesUpReplicas => true;
    bool IRules.ReadsHeartbeats => false;
    bool IRules.ResumesEmpty => false;
    RebuildOrders IRules.OrdersRebuilds => ProtocolV2.OrdersRebuilds;
    bool IRules.StartsEpochOnRestart => ProtocolV2.StartsEpochOnRestart;
    bool IRules.TruncatesDivergentTail => ProtocolV2.TruncatesDivergentTail;
    bool IRules.ObeysWhoeverWrites => ProtocolV2.ObeysWhoeverWrites;
    FencingRule IRules.Fencing => ProtocolV2.Fencing;
    LaggingTreatment IRules.CanAttemptCatchup(in ContactView view) => ProtocolV2.CanAttemptCatchup(in view);
    GapVerdict IRules.RecoverabilityPolicy(in GapView view) => ProtocolV2.RecoverabilityPolicy(in view);
    RebuildVerdict IRules.GrantsRebuild(in RebuildView view) => ProtocolV2.GrantsRebuild(in view);
    RejoinRoute IRules.RestartRejoinPolicy(in RestartView view) => ProtocolV2.RestartRejoinPolicy(in view);
}
