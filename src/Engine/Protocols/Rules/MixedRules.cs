using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// The answers of a <see cref="RuleSet"/>, as data (spec/model.md §22). The simulator is compiled once for all mixes. Each answer comes
/// from the <see cref="Choice"/> of its rule, so no behaviour is written twice.
/// </summary>
internal readonly struct MixedRules : IRules
{
    private readonly HookSource _recoverability, _retention, _rebuildGrant, _convergence, _promotion;
    private readonly LaggingTreatment _ifSilent, _ifAnswering;
    private readonly RejoinRoute _atOldAddress, _atNewAddress;
    private readonly bool _rebuildsDivergent;

    public MixedRules(RuleSet rules)
        : this(rules.ChoiceOf)
    {
    }

    public MixedRules(Func<Rule, Choice> choiceOf)
    {
        IRules Of(Rule rule) => choiceOf(rule).Details;
        var (lagging, retention, grant, convergence) = (Of(Rule.Lagging), Of(Rule.Retention), Of(Rule.RebuildGrant), Of(Rule.Convergence));
        _recoverability = choiceOf(Rule.Recoverability).Source;
        _retention = choiceOf(Rule.Retention).Source;
        _rebuildGrant = choiceOf(Rule.RebuildGrant).Source;
        _convergence = choiceOf(Rule.Convergence).Source;
        _promotion = choiceOf(Rule.Promotion).Source;
        _ifSilent = choiceOf(Rule.Lagging).CanAttemptCatchup(new(Answers: false));
        _ifAnswering = choiceOf(Rule.Lagging).CanAttemptCatchup(new(Answers: true));
        _atOldAddress = choiceOf(Rule.Rejoin).RestartRejoinPolicy(new(NewAddress: false));
        _atNewAddress = choiceOf(Rule.Rejoin).RestartRejoinPolicy(new(NewAddress: true));
        _rebuildsDivergent = Of(Rule.Truncation) is Compiled<ProtocolV15>;
        DropsExcludedFromRequired = lagging.DropsExcludedFromRequired;
        (Retention, LimitsRebuildReservations) = (retention.Retention, retention.LimitsRebuildReservations);
        GivesUpReplicas = Of(Rule.RebuildRetries).GivesUpReplicas;
        OrdersRebuilds = Of(Rule.RebuildOrders).OrdersRebuilds;
        ResumesEmpty = choiceOf(Rule.EpochOnRestart).ResumesEmpty;
        StartsEpochOnRestart = !ResumesEmpty && Of(Rule.EpochOnRestart).StartsEpochOnRestart;
        (TruncatesDivergentTail, ObeysWhoeverWrites) = (Of(Rule.Truncation).TruncatesDivergentTail, Of(Rule.Truncation).ObeysWhoeverWrites);
        (JudgesByGain, WatchesForCopy) = (convergence.JudgesByGain, convergence.WatchesForCopy);
        (PacesWrites, WatchesForNeed) = (convergence.PacesWrites || grant.PacesWrites, convergence.WatchesForNeed || grant.WatchesForNeed);
        (RecoversInTurn, ReplaysSmallestGapFirst) = (Of(Rule.Turns).RecoversInTurn, Of(Rule.Turns).ReplaysSmallestGapFirst);
        HoldsBeforePromotion = Of(Rule.PromotionHold).HoldsBeforePromotion;
        Fencing = Of(Rule.Fencing).Fencing;
        (ReadsHeartbeats, EstablishesEpochs) = (choiceOf(Rule.Promotion).ReadsHeartbeats, Of(Rule.Promotion).EstablishesEpochs);
        (ReservesToBreakEven, ReplaysToBreakEven) = (retention.ReservesToBreakEven, convergence.ReplaysToBreakEven);
        AlwaysKeepsRetention = choiceOf(Rule.Retention).AlwaysKeepsRetention;
        StreamsByDefault = grant.StreamsByDefault || choiceOf(Rule.RebuildGrant).StreamsByDefault;
        CopiesLive = grant.CopiesLive;
    }

    public bool DropsExcludedFromRequired { get; }

    public bool HoldsBeforePromotion { get; }

    public bool JudgesByGain { get; }

    public bool RecoversInTurn { get; }

    public bool ReplaysSmallestGapFirst { get; }

    public bool WatchesForCopy { get; }

    public bool WatchesForNeed { get; }

    public bool PacesWrites { get; }

    public bool StreamsByDefault { get; }

    public RetentionRule Retention { get; }

    public bool LimitsRebuildReservations { get; }

    public bool GivesUpReplicas { get; }

    public RebuildOrders OrdersRebuilds { get; }

    public bool StartsEpochOnRestart { get; }

    public bool ResumesEmpty { get; }

    public bool AlwaysKeepsRetention { get; }

    public bool TruncatesDivergentTail { get; }

    public bool ObeysWhoeverWrites { get; }

    public FencingRule Fencing { get; }

    public bool ReadsHeartbeats { get; }

    public bool EstablishesEpochs { get; }

    public bool ReservesToBreakEven { get; }

    public bool ReplaysToBreakEven { get; }

    public bool CopiesLive { get; }

    /// <summary>Without reservations, no check can find one too small.</summary>
    private bool Reserves => Retention >= RetentionRule.WindowAndReservations;

    /// <summary>Whether a copy has a reservation with a size and a time.</summary>
    private bool LimitsCopies => Reserves && LimitsRebuildReservations;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public LaggingTreatment CanAttemptCatchup(in ContactView view) => view.Answers ? _ifAnswering : _ifSilent;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public RejoinRoute RestartRejoinPolicy(in RestartView view) => view.NewAddress ? _atNewAddress : _atOldAddress;

    // The last arm of each switch can answer for any choice. The others let the compiler inline the hooks of the versions.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) => _convergence switch
    {
        HookSource.V1 => ProtocolV1.CatchupConvergencePolicy(in view),
        HookSource.V2 => ProtocolV2.CatchupConvergencePolicy(in view),
        HookSource.V21 => ProtocolV21.CatchupConvergencePolicy(in view),
        HookSource.V22 => ProtocolV22.Converge(in view, in this),
        HookSource.V23 => ProtocolV23.Converge(in view, in this),
        HookSource.V2Recommended => ProtocolV2Recommended.CatchupConvergencePolicy(in view),
        _ => AskChoice(_convergence, view),
    };

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public GapVerdict RecoverabilityPolicy(in GapView view) => _recoverability switch
    {
        _ when _rebuildsDivergent && view.DivergentEntries > 0 => new(false, Cause.Divergent),
        HookSource.V1 => ProtocolV1.RecoverabilityPolicy(in view),
        HookSource.V15 => ProtocolV15.RecoverabilityPolicy(view with { DivergentEntries = 0 }),
        HookSource.V2 => ProtocolV2.RecoverabilityPolicy(Reserves ? view : view with { ReservationEntries = double.PositiveInfinity }),
        _ => AskChoice(view),
    };

    public RebuildVerdict GrantsRebuild(in RebuildView view) => _rebuildGrant switch
    {
        HookSource.V1 => ProtocolV1.GrantsRebuild(in view),
        HookSource.V2 or HookSource.V21 or HookSource.V2Recommended =>
            ProtocolV2.GrantsRebuild(LimitsCopies ? view : WithoutReservationLimits(in view)),
        HookSource.V22 => ProtocolV22.GrantsRebuild(LimitsCopies ? view : WithoutReservationLimits(in view)),
        HookSource.V23 => ProtocolV23.GrantsRebuild(in view),
        _ => Choice.Of(_rebuildGrant).GrantsRebuild(LimitsCopies ? view : WithoutReservationLimits(in view)),
    };

    public double ReserveWhileAway(in AbsenceView view) => _retention switch
    {
        HookSource.V22 => ProtocolV22.ReserveWhileAway(in view),
        HookSource.V23 or HookSource.V2Recommended => ProtocolV23.ReserveWhileAway(in view),
        _ => Choice.Of(_retention).ReserveWhileAway(in view),
    };

    public double RetainedBytes(double configuredBytes) => ReservesToBreakEven ? ProtocolV2Recommended.RetentionBytes : configuredBytes;

    public double WorthKeepingEntries(in AbsenceView view) =>
        ReservesToBreakEven ? ProtocolV2Recommended.WorthKeepingEntries(in view) : double.PositiveInfinity;

    public double CopiesInS(in ReplayView view)
    {
        var inS = ReplaysToBreakEven ? ProtocolV2Recommended.CopiesInS(in view) : double.PositiveInfinity;
        return _convergence == HookSource.V2Recommended ? inS : ProtocolV2Recommended.ConfirmDeadline(inS, in view, in this);
    }

    public int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) => _promotion switch
    {
        HookSource.V1 => ProtocolV1.PromotionPolicy(reports, in view),
        HookSource.V15 => ProtocolV15.PromotionPolicy(reports, in view),
        HookSource.V2 => ProtocolV2.PromotionPolicy(reports, in view),
        HookSource.V2Recommended => ProtocolV2Recommended.PromotionPolicy(reports, in view),
        _ => Choice.Of(_promotion).PromotionPolicy(reports, in view),
    };

    /// <summary>It takes a copy of the view, so that the inlined hooks can keep theirs in registers.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static ConvergenceVerdict AskChoice(HookSource source, ReplayView view) => Choice.Of(source).CatchupConvergencePolicy(in view);

    /// <summary>Other rules decide about a divergent tail, and whether there are reservations.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private GapVerdict AskChoice(GapView view)
    {
        var reservationEntries = Reserves ? view.ReservationEntries : double.PositiveInfinity;
        return Choice.Of(_recoverability).RecoverabilityPolicy(view with { DivergentEntries = 0, ReservationEntries = reservationEntries });
    }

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
