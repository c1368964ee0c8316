namespace WalSweep.Engine;

/// <summary>
/// V2 amended, a mix that is compiled into the simulator. It has no behaviour of its own: each answer comes from the version that
/// <see cref="List"/> names for its rule. MixTests holds it to the outcomes of that list, to the last bit.
/// </summary>
internal readonly struct AmendedRules : IRules
{
    /// <summary>V2 with one changed rule for each place where it does harm (docs/earlier-designs.md).</summary>
    public static RuleSet List => RuleSet.Of(Behaviour.V2)
        .With(Rule.Retention, Behaviour.V23).With(Rule.Convergence, Behaviour.V23).With(Rule.RebuildGrant, Behaviour.V23)
        .With(Rule.RebuildRetries, Behaviour.V23).With(Rule.Promotion, Behaviour.Established);

    // retention
    public RetentionRule Retention => ProtocolV23.Retention;

    public bool LimitsRebuildReservations => ProtocolV23.LimitsRebuildReservations;

    public double ReserveWhileAway(in AbsenceView view) => ProtocolV23.ReserveWhileAway(in view);

    // convergence and rebuild_grant
    public bool JudgesByGain => ProtocolV23.JudgesByGain;

    public bool WatchesForCopy => ProtocolV23.WatchesForCopy;

    public bool WatchesForNeed => ProtocolV23.WatchesForNeed;

    public bool PacesWrites => ProtocolV23.PacesWrites;

    public ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) => ProtocolV23.CatchupConvergencePolicy(in view);

    public RebuildVerdict GrantsRebuild(in RebuildView view) => ProtocolV23.GrantsRebuild(in view);

    public bool StreamsByDefault => default(Compiled<ProtocolV23>).StreamsByDefault;

    // rebuild_retries
    public bool GivesUpReplicas => ProtocolV23.GivesUpReplicas;

    // promotion
    public bool EstablishesEpochs => true;

    public int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) =>
        ProtocolV2.PromoteFromNewestEpoch(reports, in view);

    // All other rules are V2's.
    public bool DropsExcludedFromRequired => ProtocolV2.DropsExcludedFromRequired;

    public bool HoldsBeforePromotion => ProtocolV2.HoldsBeforePromotion;

    public bool RecoversInTurn => ProtocolV2.RecoversInTurn;

    public RebuildOrders OrdersRebuilds => ProtocolV2.OrdersRebuilds;

    public bool StartsEpochOnRestart => ProtocolV2.StartsEpochOnRestart;

    public bool TruncatesDivergentTail => ProtocolV2.TruncatesDivergentTail;

    public bool ObeysWhoeverWrites => ProtocolV2.ObeysWhoeverWrites;

    public FencingRule Fencing => ProtocolV2.Fencing;

    public LaggingTreatment CanAttemptCatchup(in ContactView view) => ProtocolV2.CanAttemptCatchup(in view);

    public GapVerdict RecoverabilityPolicy(in GapView view) => ProtocolV2.RecoverabilityPolicy(in view);

    public RejoinRoute RestartRejoinPolicy(in RestartView view) => ProtocolV2.RestartRejoinPolicy(in view);

    public bool ReplaysSmallestGapFirst => default(Compiled<ProtocolV2>).ReplaysSmallestGapFirst;

    public bool ReadsHeartbeats => default(Compiled<ProtocolV2>).ReadsHeartbeats;

    public bool ResumesEmpty => default(Compiled<ProtocolV2>).ResumesEmpty;

    public bool AlwaysKeepsRetention => false;

    public bool ReservesToBreakEven => false;

    public bool ReplaysToBreakEven => false;

    public bool CopiesLive => false;

    public double RetainedBytes(double configuredBytes) => configuredBytes;

    public double WorthKeepingEntries(in AbsenceView view) => double.PositiveInfinity;

    public double CopiesInS(in ReplayView view) => double.PositiveInfinity;
}
