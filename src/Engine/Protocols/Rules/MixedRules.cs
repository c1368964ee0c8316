using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// The answers of a <see cref="RuleSet"/>, as data (docs/model.md §22). The simulator is compiled once for all mixes. Each answer comes
/// from the version that its rule names, so no behaviour is written twice.
/// </summary>
internal readonly struct MixedRules : IRules
{
    /// <summary>By <see cref="Behaviour"/>.</summary>
    private static readonly IRules[] _versions =
    [
        new Compiled<ProtocolV1>(), new Compiled<ProtocolV15>(), new Compiled<ProtocolV2>(), new Compiled<ProtocolV21>(),
        new Compiled<ProtocolV22>(), new Compiled<ProtocolV23>(),
    ];

    private readonly Behaviour _recoverability, _retention, _rebuildGrant, _convergence, _promotion;
    private readonly LaggingTreatment _ifSilent, _ifAnswering;
    private readonly RejoinRoute _atOldAddress, _atNewAddress;
    private readonly bool _rebuildsDivergent;

    public MixedRules(RuleSet rules)
    {
        IRules Of(Rule rule) => rules[rule] >= Behaviour.BreakEven ? new RecommendedRules() : _versions[(int)rules[rule]];
        var (lagging, retention, grant, convergence) = (Of(Rule.Lagging), Of(Rule.Retention), Of(Rule.RebuildGrant), Of(Rule.Convergence));
        (_recoverability, _retention, _rebuildGrant) = (rules[Rule.Recoverability], rules[Rule.Retention], rules[Rule.RebuildGrant]);
        (_convergence, _promotion) = (rules[Rule.Convergence], rules[Rule.Promotion]);
        (_ifSilent, _ifAnswering) = (lagging.CanAttemptCatchup(new(Answers: false)), lagging.CanAttemptCatchup(new(Answers: true)));
        _atOldAddress = Of(Rule.Rejoin).RestartRejoinPolicy(new(NewAddress: false));
        _atNewAddress = Of(Rule.Rejoin).RestartRejoinPolicy(new(NewAddress: true));
        _rebuildsDivergent = rules[Rule.Truncation] == Behaviour.V15;
        DropsExcludedFromRequired = lagging.DropsExcludedFromRequired;
        (Retention, LimitsRebuildReservations) = (retention.Retention, retention.LimitsRebuildReservations);
        GivesUpReplicas = Of(Rule.RebuildRetries).GivesUpReplicas;
        OrdersRebuilds = Of(Rule.RebuildOrders).OrdersRebuilds;
        ResumesEmpty = rules[Rule.EpochOnRestart] == Behaviour.EvenEmpty;
        StartsEpochOnRestart = !ResumesEmpty && Of(Rule.EpochOnRestart).StartsEpochOnRestart;
        (TruncatesDivergentTail, ObeysWhoeverWrites) = (Of(Rule.Truncation).TruncatesDivergentTail, Of(Rule.Truncation).ObeysWhoeverWrites);
        (JudgesByGain, WatchesForCopy) = (convergence.JudgesByGain, convergence.WatchesForCopy);
        (PacesWrites, WatchesForNeed) = (convergence.PacesWrites || grant.PacesWrites, convergence.WatchesForNeed || grant.WatchesForNeed);
        (RecoversInTurn, ReplaysSmallestGapFirst) = (Of(Rule.Turns).RecoversInTurn, Of(Rule.Turns).ReplaysSmallestGapFirst);
        HoldsBeforePromotion = Of(Rule.PromotionHold).HoldsBeforePromotion;
        Fencing = Of(Rule.Fencing).Fencing;
        (ReadsHeartbeats, EstablishesEpochs) = (rules.LimitsLag, _promotion == Behaviour.Established);
    }

    public bool DropsExcludedFromRequired { get; }

    public bool HoldsBeforePromotion { get; }

    public bool JudgesByGain { get; }

    public bool RecoversInTurn { get; }

    public bool ReplaysSmallestGapFirst { get; }

    public bool WatchesForCopy { get; }

    public bool WatchesForNeed { get; }

    public bool PacesWrites { get; }

    public RetentionRule Retention { get; }

    public bool LimitsRebuildReservations { get; }

    public bool GivesUpReplicas { get; }

    public RebuildOrders OrdersRebuilds { get; }

    public bool StartsEpochOnRestart { get; }

    public bool ResumesEmpty { get; }

    public bool TruncatesDivergentTail { get; }

    public bool ObeysWhoeverWrites { get; }

    public FencingRule Fencing { get; }

    public bool ReadsHeartbeats { get; }

    public bool EstablishesEpochs { get; }

    public bool ReservesToBreakEven => _retention == Behaviour.BreakEven;

    public bool ReplaysToBreakEven => _convergence == Behaviour.BreakEven;

    public bool CopiesLive => _rebuildGrant == Behaviour.LiveCopy;

    /// <summary>Without reservations, no check can find one too small.</summary>
    private bool Reserves => Retention >= RetentionRule.WindowAndReservations;

    /// <summary>Whether a copy has a reservation with a size and a time.</summary>
    private bool LimitsCopies => Reserves && LimitsRebuildReservations;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public LaggingTreatment CanAttemptCatchup(in ContactView view) => view.Answers ? _ifAnswering : _ifSilent;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public RejoinRoute RestartRejoinPolicy(in RestartView view) => view.NewAddress ? _atNewAddress : _atOldAddress;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) => _convergence switch
    {
        Behaviour.V1 => ProtocolV1.CatchupConvergencePolicy(in view),
        Behaviour.V2 => ProtocolV2.CatchupConvergencePolicy(in view),
        Behaviour.V21 => ProtocolV21.CatchupConvergencePolicy(in view),
        Behaviour.V22 => ProtocolV22.Converge(in view, in this),
        Behaviour.BreakEven => default(RecommendedRules).CatchupConvergencePolicy(in view),
        _ => ProtocolV23.Converge(in view, in this),
    };

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public GapVerdict RecoverabilityPolicy(in GapView view) => _recoverability switch
    {
        _ when _rebuildsDivergent && view.DivergentEntries > 0 => new(false, Cause.Divergent),
        Behaviour.V1 => ProtocolV1.RecoverabilityPolicy(in view),
        Behaviour.V15 => ProtocolV15.RecoverabilityPolicy(view with { DivergentEntries = 0 }),
        _ => ProtocolV2.RecoverabilityPolicy(Reserves ? view : view with { ReservationEntries = double.PositiveInfinity }),
    };

    public RebuildVerdict GrantsRebuild(in RebuildView view) => _rebuildGrant switch
    {
        Behaviour.V1 => ProtocolV1.GrantsRebuild(in view),
        Behaviour.V2 or Behaviour.LiveCopy => ProtocolV2.GrantsRebuild(LimitsCopies ? view : WithoutReservationLimits(in view)),
        Behaviour.V22 => ProtocolV22.GrantsRebuild(LimitsCopies ? view : WithoutReservationLimits(in view)),
        _ => ProtocolV23.GrantsRebuild(in view),
    };

    public double ReserveWhileAway(in AbsenceView view) =>
        _retention == Behaviour.V22 ? ProtocolV22.ReserveWhileAway(in view) : ProtocolV23.ReserveWhileAway(in view);

    public double RetainedBytes(double configuredBytes) => ReservesToBreakEven ? RecommendedRules.RetentionBytes : configuredBytes;

    public double WorthKeepingEntries(in AbsenceView view) =>
        ReservesToBreakEven ? RecommendedRules.WorthKeepingEntries(in view) : double.PositiveInfinity;

    public double CopiesInS(in ReplayView view) => ReplaysToBreakEven ? RecommendedRules.CopiesInS(in view) : double.PositiveInfinity;

    public int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) => _promotion switch
    {
        Behaviour.V1 => ProtocolV1.PromotionPolicy(reports, in view),
        Behaviour.V15 => ProtocolV15.PromotionPolicy(reports, in view),
        Behaviour.V2 => ProtocolV2.PromotionPolicy(reports, in view),
        Behaviour.LagLimit => Promotions.WithinLagLimit(reports, in view),
        Behaviour.LagAndEpoch => Promotions.WithinLagLimitOfEpoch(reports, in view),
        _ => ProtocolV2.PromoteFromNewestEpoch(reports, in view),
    };

    /// <summary>The view of a copy whose WAL only has to fit the device.</summary>
    private static RebuildView WithoutReservationLimits(in RebuildView view)
    {
        var fittingPerS = view.DeviceRoomEntries / view.CopyS;
        return view with
        {
            ReservationEntries = double.PositiveInfinity,
            FittingRatePerS = view.IsStreamed || double.IsNaN(fittingPerS) ? double.PositiveInfinity : fittingPerS,
            OutlastsReservation = false,
        };
    }
}
