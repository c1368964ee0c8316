using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// V2.3 (docs/earlier-designs.md). Each member names the rule that it belongs to. An estimated rate may choose between a replay and a
/// copy, but neither depends on it to succeed: writes are paced by progress.
/// </summary>
public readonly struct ProtocolV23 : IProtocol
{
    private const double _writesPerReplayed = 0.5;

    // A catch-up with less work left than this, in seconds, does not wait out a burst.
    private const double _nearlyDoneS = 3;

    // How much of a hard limit on WAL is used, so that rounding or a short wait does not cross it.
    private const double _headroom = 0.875;

    // Slowed writes resume at 7/8 of the mark. Pacing must go on below that, or the two would alternate.
    private const double _nearlySlowingShare = 0.75;

    /// <summary><c>retention</c>: the missed WAL is worth most while the replica is away, so that is when the reservation begins.</summary>
    public static RetentionRule Retention => RetentionRule.ReservationsFromBreak;

    /// <summary><c>retention</c>: all that fits the device, but an absent replica never slows writes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static double ReserveWhileAway(in AbsenceView view)
    {
        ref readonly var limits = ref view.Limits;
        return _headroom * (limits.WalSlowBytes / limits.EntryBytes);
    }

    /// <summary><c>retention</c>: only the device limits the WAL of a copy.</summary>
    public static bool LimitsRebuildReservations => false;

    /// <summary><c>rebuild_retries</c>: what made the rebuilds fail may pass.</summary>
    public static bool GivesUpReplicas => false;

    /// <summary>
    /// <c>convergence</c>: replays unless a copy is faster and harmless, and paces writes that would keep the replica out.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) => Converge(in view, default(Compiled<ProtocolV23>));

    /// <inheritdoc cref="ProtocolV22.Converge"/>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static ConvergenceVerdict Converge<TRules>(in ReplayView view, in TRules rules)
        where TRules : struct, IRules
    {
        if (view.RemainderEntries <= view.BarrierEntries)
        {
            return new(ReplayStep.FinalBarrier);
        }

        ref readonly var limits = ref view.Limits;
        var (replayPerS, writesPerS) = (view.ReplayRatePerS, view.AdmittedRatePerS);
        var leastPerS = limits.MinWriteShare * view.OfferedRatePerS;
        var nearlySlows = view.RemainderEntries >= _nearlySlowingShare * (limits.WalSlowBytes / limits.EntryBytes);
        var paces = Outruns(view.OfferedRatePerS, replayPerS) && !Outruns(leastPerS, replayPerS) && view.CanFollowWrites
            && (nearlySlows || !WaitsOutBurst(in view));
        if (nearlySlows && !paces && view.OfferedRatePerS >= replayPerS && !view.IsNeeded)
        {
            // It cannot end, and its WAL would slow writes down for nothing.
            return new(ReplayStep.Abort, Cause.NotConverging);
        }

        // Pacing closes the gap as a faster replay would.
        var heldBackPerS = paces ? Branchless.Max(0, writesPerS - Branchless.Max(_writesPerReplayed * replayPerS, leastPerS)) : 0;
        var copies = view.RemainderEntries > ProtocolV21.BreakEvenEntries(replayPerS + heldBackPerS, writesPerS, view.CopyBytes, in limits)
            && !view.AfterRebuild && !view.IsNeeded && view.CanCopyNow && rules.GrantsRebuild(view.Rebuild).Granted;
        return copies ? new(ReplayStep.Abort, Cause.CopyingFaster)
            : new(ReplayStep.ChaseHead) { WritesPerReplayedEntry = paces ? _writesPerReplayed : 0 };
    }

    /// <summary><c>rebuild_grant</c>: grants a copy that writes are waiting for, and any other that can succeed.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static RebuildVerdict GrantsRebuild(in RebuildView view)
    {
        if (!view.BaseIsVersionCorrect)
        {
            return new(false, Cause.BaseRefused);
        }

        return view.WritesWait || (view.CanFollowWrites && (view.IsStreamed || (Fits(in view) && ReplayCanEnd(in view))))
            ? new(true, Cause.RebuildOrdered) { WriteBudgetEntries = _headroom * view.DeviceRoomEntries }
            : new(false, Cause.ReservationRefused);
    }

    /// <summary><c>convergence</c>: a catch-up goes on for as long as it is the faster way.</summary>
    public static bool JudgesByGain => true;

    /// <summary>
    /// <c>turns</c>: taking turns brings the first replica back much sooner than sharing the rates, and the last no later.
    /// </summary>
    public static bool RecoversInTurn => true;

    /// <summary>
    /// <c>turns</c>: writes may wait for a replica that missed a second, so it must not queue behind one that missed a day.
    /// </summary>
    public static bool ReplaysSmallestGapFirst => true;

    /// <summary><c>convergence</c>: a copy that had to wait may still be the faster way once it can start.</summary>
    public static bool WatchesForCopy => true;

    /// <summary><c>convergence</c>, <c>rebuild_grant</c>: who is needed changes as other replicas come and go.</summary>
    public static bool WatchesForNeed => true;

    /// <summary><c>convergence</c>, <c>rebuild_grant</c>: slower writes for a while are better than a replica that never returns.</summary>
    public static bool PacesWrites => true;

    /// <summary><c>rejoin</c>: every restarted process registers. If it cannot, the handshake checks its log just as well.</summary>
    public static RejoinRoute RestartRejoinPolicy(in RestartView view) => RejoinRoute.RegistrationOrProbe;

    private static bool Outruns(double writesPerS, double replayPerS) => writesPerS > ProtocolV22.OutrunningShare * replayPerS;

    /// <summary>A burst ends by itself, so a catch-up waits for that, unless it is nearly done.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool WaitsOutBurst(in ReplayView view) => !Outruns(view.UsualRatePerS, view.ReplayRatePerS) && !view.AfterRebuild
        && view.RemainderEntries >= _nearlyDoneS * view.ReplayRatePerS;

    /// <summary>Whether the writes that must be admitted during the copy fit the device.</summary>
    private static bool Fits(in RebuildView view) =>
        view.LeastRatePerS * view.CopyS < view.DeviceRoomEntries || view.OfferedRatePerS == 0;

    /// <summary>
    /// Whether the replay after the copy has the turn to itself and gains on the writes. Only if the usual writes are too fast does it
    /// count on pacing, because a burst ends by itself.
    /// </summary>
    private static bool ReplayCanEnd(in RebuildView view) => !view.OthersReplay && (view.OfferedRatePerS < view.ReplayRatePerS
        || (Outruns(view.UsualRatePerS, view.ReplayRatePerS) && !Outruns(view.LeastRatePerS, view.ReplayRatePerS)));

    // The rest is as in V2.
    static LaggingTreatment IProtocol.CanAttemptCatchup(in ContactView view) => ProtocolV2.CanAttemptCatchup(in view);
    static GapVerdict IProtocol.RecoverabilityPolicy(in GapView view) => ProtocolV2.RecoverabilityPolicy(in view);
    static bool IProtocol.DropsExcludedFromRequired => ProtocolV2.DropsExcludedFromRequired;
    static bool IProtocol.HoldsBeforePromotion => ProtocolV2.HoldsBeforePromotion;
    static RebuildOrders IProtocol.OrdersRebuilds => ProtocolV2.OrdersRebuilds;
    static bool IProtocol.StartsEpochOnRestart => ProtocolV2.StartsEpochOnRestart;
    static bool IProtocol.TruncatesDivergentTail => ProtocolV2.TruncatesDivergentTail;
    static bool IProtocol.ObeysWhoeverWrites => ProtocolV2.ObeysWhoeverWrites;
    static FencingRule IProtocol.Fencing => ProtocolV2.Fencing;
    static int IProtocol.PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) =>
        ProtocolV2.PromotionPolicy(reports, in view);
}
