using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// V2.2: V2.1 with its boundaries moved. WAL is reserved from the break on, for as long as a replay would beat a copy. Where a replica
/// could not come back otherwise, fewer writes are admitted, but at least <see cref="ScenarioParameters.MinWriteShare"/> of them.
/// </summary>
public readonly struct ProtocolV22 : IProtocol
{
    /// <summary>Writes above this share of the replay rate leave a replay too little to gain.</summary>
    internal const double OutrunningShare = 0.9;

    // Paced writes get this share of the replay rate.
    private const double _pacedShare = 0.5;

    // A burst is paced only for a replay that has less than this much work left, in seconds.
    private const double _nearlyDoneS = 3;

    // How much of a hard limit on WAL is used, so that rounding or a short wait does not cross it.
    private const double _headroom = 0.875;

    /// <summary>Hook 2: as V2.1, but it paces writes that would keep the replica out, and chooses only a copy that can start.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) => Converge(in view, default(Compiled<ProtocolV22>));

    /// <summary>Hook 2 beside any rules, which say whether a copy would be granted.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static ConvergenceVerdict Converge<TRules>(in ReplayView view, in TRules rules)
        where TRules : struct, IRules
    {
        ref readonly var limits = ref view.Limits;
        var replayPerS = view.ReplayRatePerS;

        // A replica that cannot follow the writes would drop out again, so pacing for it is wasted.
        var paces = Outruns(view.AdmittedRatePerS, replayPerS) && view.CanFollowWrites
            && (Outruns(view.UsualRatePerS, replayPerS) || view.RemainderEntries < _nearlyDoneS * replayPerS);
        var limitPerS = paces ? WriteLimitPerS(view.OfferedRatePerS, replayPerS, in limits) : 0;

        // Pacing closes the gap as a faster replay would.
        var heldBackPerS = HeldBackPerS(view.AdmittedRatePerS, limitPerS);
        var verdict = ProtocolV21.CatchupConvergencePolicy(view with { ReplayRatePerS = replayPerS + heldBackPerS });
        var waitsInVain = verdict.Step == ReplayStep.Abort && !(view.CanCopyNow && rules.GrantsRebuild(view.Rebuild).Granted);
        return (waitsInVain ? new(ReplayStep.ChaseHead) : verdict) with { WriteLimitPerS = limitPerS };
    }

    /// <inheritdoc cref="ProtocolV21.JudgesByGain"/>
    public static bool JudgesByGain => true;

    /// <inheritdoc cref="ProtocolV21.RecoversInTurn"/>
    public static bool RecoversInTurn => true;

    /// <summary>Hook 2: a copy that had to wait may still be the faster way once it can start.</summary>
    public static bool WatchesForCopy => true;

    /// <summary>Hooks 2 and 3: slower writes for a while are better than a replica that never returns.</summary>
    public static bool PacesWrites => true;

    /// <summary>
    /// Hook 3: if the WAL of a copy would not fit, admits as many writes as do fit. Refuses if those are too few, or in vain.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static RebuildVerdict GrantsRebuild(in RebuildView view)
    {
        if (!view.BaseIsVersionCorrect)
        {
            return new(false, Cause.BaseRefused);
        }

        if (view.OfferedRatePerS <= view.FittingRatePerS)
        {
            return new(true, Cause.RebuildOrdered);
        }

        return view.FittingRatePerS > view.LeastRatePerS && !view.OutlastsReservation
            ? new(true, Cause.RebuildOrdered) { WriteLimitPerS = _headroom * view.FittingRatePerS }
            : new(false, Cause.ReservationRefused);
    }

    /// <summary>Hook 3: the missed WAL is worth most while the replica is away, so that is when the reservation begins.</summary>
    public static RetentionRule Retention => RetentionRule.ReservationsFromBreak;

    /// <summary>
    /// Hook 3: the largest gap that hook 2 would replay at the usual write rate. It stays below the mark that slows writes.
    /// </summary>
    /// <remarks>Nobody knows yet how many blocks will change, so it compares with a copy of the whole volume.</remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static double ReserveWhileAway(in AbsenceView view)
    {
        ref readonly var limits = ref view.Limits;
        var (usualPerS, replayPerS) = (view.UsualRatePerS, view.ReplayRatePerS);
        var heldBackPerS = Outruns(usualPerS, replayPerS) ? HeldBackPerS(usualPerS, WriteLimitPerS(usualPerS, replayPerS, in limits)) : 0;
        var breakEvenEntries = ProtocolV21.BreakEvenEntries(replayPerS + heldBackPerS, usualPerS, limits.VolumeBytes, in limits);
        var slowEntries = _headroom * (limits.WalSlowBytes / limits.EntryBytes);
        return breakEvenEntries < slowEntries ? breakEvenEntries : slowEntries;
    }

    /// <summary>Hook 3: what made the rebuilds fail, such as a long burst, may pass.</summary>
    public static bool GivesUpReplicas => false;

    /// <summary>Hook 4: every restarted process registers. If it cannot, the handshake checks its log just as well.</summary>
    public static RejoinRoute RestartRejoinPolicy(in RestartView view) => RejoinRoute.RegistrationOrProbe;

    private static bool Outruns(double writesPerS, double replayPerS) => writesPerS > OutrunningShare * replayPerS;

    private static double HeldBackPerS(double writesPerS, double limitPerS) => limitPerS > 0 ? writesPerS - limitPerS : 0;

    /// <summary>
    /// Half the replay rate, or the least share of the writes if that is more. 0 if that share would still outrun the replay.
    /// </summary>
    private static double WriteLimitPerS(double offeredPerS, double replayPerS, in ScenarioParameters limits)
    {
        var limitPerS = Branchless.Max(_pacedShare * replayPerS, limits.MinWriteShare * offeredPerS);
        return Outruns(limitPerS, replayPerS) ? 0 : limitPerS;
    }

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
