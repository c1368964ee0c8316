using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// V2 recommended: V2 with three changes (docs/protocol.md). It keeps the old data beside a copy, and establishes each epoch. And it
/// copies only where that is faster than a replay, which is beyond the break-even gap:
/// (replay rate − write rate) × (plan delay + copy time). To vary it, implement <see cref="IVariantOfV2Recommended"/>.
/// </summary>
public readonly struct ProtocolV2Recommended : IProtocol
{
    /// <summary>Reservations keep all that matters, so this replaces retention_bytes.</summary>
    internal const double RetentionBytes = 64 << 20;

    /// <summary>A replay waits out a burst for this share of the copy time.</summary>
    private const double _patience = 0.25;

    /// <summary>Slowed writes resume at 7/8 of wal_slow_bytes, so a gap counts as slowing them from a little less.</summary>
    private const double _nearlySlowingShare = 0.75;

    /// <summary>Stretches the time to a deadline, so that rounding cannot decide whether it has passed.</summary>
    private const double _justAfter = 1.000001;

    /// <summary>The same design as a choice of each rule.</summary>
    internal static RuleSet List => RuleSet.Of(Behaviour.V2).With(Rule.Retention, Behaviour.BreakEven)
        .With(Rule.Convergence, Behaviour.BreakEven).With(Rule.RebuildGrant, Behaviour.LiveCopy)
        .With(Rule.Promotion, Behaviour.Established);

    /// <inheritdoc cref="ProtocolV2.CanAttemptCatchup"/>
    public static LaggingTreatment CanAttemptCatchup(in ContactView view) => ProtocolV2.CanAttemptCatchup(in view);

    /// <inheritdoc cref="ProtocolV2.DropsExcludedFromRequired"/>
    public static bool DropsExcludedFromRequired => ProtocolV2.DropsExcludedFromRequired;

    /// <summary>Hook 2: replays until the gap exceeds the break-even.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view)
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

    /// <summary>Hook 2: how soon a replay that waits out a burst passes the break-even, if the rates stay the same.</summary>
    internal static double CopiesInS(in ReplayView view)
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

    /// <inheritdoc cref="ProtocolV2.HoldsBeforePromotion"/>
    public static bool HoldsBeforePromotion => ProtocolV2.HoldsBeforePromotion;

    /// <summary>Hook 2: it decides again when a rate changes.</summary>
    public static bool JudgesByGain => true;

    /// <summary>Hook 2: it also decides again when a copy becomes possible.</summary>
    public static bool WatchesForCopy => true;

    /// <summary>Hook 2: and when commits stop or resume, or <see cref="CopiesInS"/> has passed.</summary>
    static bool IProtocol.ReplaysToBreakEven => true;

    /// <inheritdoc cref="ProtocolV2.RecoversInTurn"/>
    public static bool RecoversInTurn => ProtocolV2.RecoversInTurn;

    /// <inheritdoc cref="ProtocolV2.RecoverabilityPolicy"/>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static GapVerdict RecoverabilityPolicy(in GapView view) => ProtocolV2.RecoverabilityPolicy(in view);

    /// <inheritdoc cref="ProtocolV2.GrantsRebuild"/>
    public static RebuildVerdict GrantsRebuild(in RebuildView view) => ProtocolV2.GrantsRebuild(in view);

    /// <inheritdoc cref="ProtocolV2.StreamsByDefault"/>
    public static bool StreamsByDefault => ProtocolV2.StreamsByDefault;

    /// <summary>Hook 3: a copy needs no WAL, and destroys nothing until it has ended.</summary>
    static bool IProtocol.CopiesLive => true;

    /// <summary>Hook 3: only the device limits the WAL of a copy.</summary>
    public static bool LimitsRebuildReservations => false;

    /// <summary>Hook 3: the missed WAL is reserved as soon as a replica drops out.</summary>
    public static RetentionRule Retention => RetentionRule.ReservationsFromBreak;

    /// <summary>Hook 3: all that fits the device, but an absent replica never slows writes.</summary>
    public static double ReserveWhileAway(in AbsenceView view) => ProtocolV23.ReserveWhileAway(in view);

    /// <summary>
    /// Hook 3: beyond this gap, a copy is faster even if the writes stop. So the reservation ends there, once a copy could be
    /// ordered. The write rate is left out, because a low estimate of the replay would then leave nothing.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static double WorthKeepingEntries(in AbsenceView view)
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

    /// <summary>Hook 3: replicas keep the WAL that the primary keeps, so a new primary takes the reservations over.</summary>
    static bool IProtocol.ReservesToBreakEven => true;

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

    /// <summary>Hook 5: a new primary serves only once enough replicas have joined its epoch.</summary>
    public static bool EstablishesEpochs => true;

    /// <summary>Hook 5: promotes from the newest epoch that anybody reports, which has every acknowledged write.</summary>
    public static int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) =>
        ProtocolV2.PromoteFromNewestEpoch(reports, in view);

    /// <summary>
    /// <see cref="CopiesInS"/> for rules that may have another hook 2. A deadline ends a replay without asking the hook. So it applies only
    /// if their hook would decide as this one does, just after the deadline.
    /// </summary>
    internal static double ConfirmDeadline<TRules>(double inS, in ReplayView view, in TRules rules)
        where TRules : struct, IRules
    {
        if (inS == double.PositiveInfinity)
        {
            return inS;
        }

        // Under another hook, the gap may be past the break-even already.
        var laterS = _justAfter * Math.Max(0, inS);
        var grownEntries = (view.AdmittedRatePerS - view.ReplayRatePerS) * laterS;
        var later = view with { RemainderEntries = view.RemainderEntries + grownEntries, ElapsedS = view.ElapsedS + laterS };
        var goesOn = rules.CatchupConvergencePolicy(in later).Step != ReplayStep.Abort;
        return goesOn && CatchupConvergencePolicy(in later).Step == ReplayStep.Abort ? double.PositiveInfinity : inS;
    }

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
        // Only another design copies in place. That could overwrite the last replica of an acknowledged write.
        ref readonly var limits = ref view.Limits;
        var isUnsafe = view.CommitsHaveStopped && limits.RebuildTarget == RebuildTarget.InPlace;
        return view.IsReplayRateMeasured && view.CanCopyNow && view.CanFollowWrites && !view.AfterRebuild && !isUnsafe;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static double PatienceLeftS(in ReplayView view)
    {
        ref readonly var limits = ref view.Limits;
        return (_patience * limits.CopyS(view.CopyBytes, view.UsualRatePerS)) - view.ElapsedS;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static double BreakEvenEntries(in ReplayView view, double writesPerS)
    {
        ref readonly var limits = ref view.Limits;
        return limits.BreakEvenFactor * ProtocolV21.BreakEvenEntries(view.ReplayRatePerS, writesPerS, view.CopyBytes, in limits);
    }

    static double IProtocol.RetainedBytes(double configuredBytes) => RetentionBytes;
    static double IProtocol.WorthKeepingEntries(in AbsenceView view) => WorthKeepingEntries(in view);
    static double IProtocol.CopiesInS(in ReplayView view) => CopiesInS(in view);
}
