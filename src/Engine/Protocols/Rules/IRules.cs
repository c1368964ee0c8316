using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// What the simulator asks of a protocol. The members are those of <see cref="IProtocol"/>, but of an instance, so that the answers can be
/// either constants of a type (<see cref="Compiled{TProtocol}"/>) or data (<see cref="MixedRules"/>).
/// </summary>
internal interface IRules
{
    bool DropsExcludedFromRequired { get; }

    bool HoldsBeforePromotion { get; }

    bool JudgesByGain { get; }

    bool RecoversInTurn { get; }

    bool ReplaysSmallestGapFirst { get; }

    bool WatchesForCopy { get; }

    bool WatchesForNeed { get; }

    bool PacesWrites { get; }

    bool StreamsByDefault { get; }

    RetentionRule Retention { get; }

    bool LimitsRebuildReservations { get; }

    bool GivesUpReplicas { get; }

    RebuildOrders OrdersRebuilds { get; }

    bool StartsEpochOnRestart { get; }

    bool TruncatesDivergentTail { get; }

    bool ObeysWhoeverWrites { get; }

    FencingRule Fencing { get; }

    /// <summary>Whether hook 5 needs the LSN of the primary's last heartbeat.</summary>
    bool ReadsHeartbeats { get; }

    bool EstablishesEpochs { get; }

    /// <summary>Whether a primary that restarts without its disk stays primary, unless it has been replaced.</summary>
    bool ResumesEmpty { get; }

    /// <summary>Whether a version that pins WAL also keeps the retention while nobody needs it. Its pins then have no timer.</summary>
    bool AlwaysKeepsRetention { get; }

    /// <summary>Whether reservations outlast a promotion, and end at <see cref="WorthKeepingEntries"/>.</summary>
    bool ReservesToBreakEven { get; }

    /// <summary>Whether a replay is asked again when commits stop or resume, and aborts after <see cref="CopiesInS"/>.</summary>
    bool ReplaysToBreakEven { get; }

    /// <summary>Whether a copy is streamed and written beside the old data, whatever the settings say.</summary>
    bool CopiesLive { get; }

    LaggingTreatment CanAttemptCatchup(in ContactView view);

    ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view);

    GapVerdict RecoverabilityPolicy(in GapView view);

    RebuildVerdict GrantsRebuild(in RebuildView view);

    double ReserveWhileAway(in AbsenceView view);

    /// <summary>The retention to use, given the config's. Asked only with <see cref="ReservesToBreakEven"/>.</summary>
    double RetainedBytes(double configuredBytes);

    /// <summary>The gap at which an absent replica's reservation ends, if a copy can be ordered.</summary>
    double WorthKeepingEntries(in AbsenceView view);

    /// <summary>How soon a replay gives way to a copy, if no rate changes.</summary>
    double CopiesInS(in ReplayView view);

    RejoinRoute RestartRejoinPolicy(in RestartView view);

    int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view);
}

/// <summary>A protocol whose answers are compiled into the simulator. It has no fields, and each member is inlined.</summary>
internal readonly struct Compiled<TProtocol> : IRules
    where TProtocol : struct, IProtocol
{
    public bool DropsExcludedFromRequired => TProtocol.DropsExcludedFromRequired;

    public bool HoldsBeforePromotion => TProtocol.HoldsBeforePromotion;

    public bool JudgesByGain => TProtocol.JudgesByGain;

    public bool RecoversInTurn => TProtocol.RecoversInTurn;

    public bool ReplaysSmallestGapFirst => TProtocol.ReplaysSmallestGapFirst;

    public bool WatchesForCopy => TProtocol.WatchesForCopy;

    public bool WatchesForNeed => TProtocol.WatchesForNeed;

    public bool PacesWrites => TProtocol.PacesWrites;

    public bool StreamsByDefault => TProtocol.StreamsByDefault;

    public RetentionRule Retention => TProtocol.Retention;

    public bool LimitsRebuildReservations => TProtocol.LimitsRebuildReservations;

    public bool GivesUpReplicas => TProtocol.GivesUpReplicas;

    public RebuildOrders OrdersRebuilds => TProtocol.OrdersRebuilds;

    public bool StartsEpochOnRestart => TProtocol.StartsEpochOnRestart;

    public bool TruncatesDivergentTail => TProtocol.TruncatesDivergentTail;

    public bool ObeysWhoeverWrites => TProtocol.ObeysWhoeverWrites;

    public FencingRule Fencing => TProtocol.Fencing;

    public bool ReadsHeartbeats => false;

    public bool EstablishesEpochs => TProtocol.EstablishesEpochs;

    public bool ResumesEmpty => false;

    public bool AlwaysKeepsRetention => false;

    /// <summary>A variant with another retention has no reservation that could end at the break-even.</summary>
    public bool ReservesToBreakEven
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TProtocol.ReservesToBreakEven && TProtocol.Retention == RetentionRule.ReservationsFromBreak;
    }

    /// <summary>A replay that is not judged by gain is never asked again.</summary>
    public bool ReplaysToBreakEven
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TProtocol.ReplaysToBreakEven && TProtocol.JudgesByGain;
    }

    public bool CopiesLive => TProtocol.CopiesLive;

    public double RetainedBytes(double configuredBytes) => TProtocol.RetainedBytes(configuredBytes);

    public double WorthKeepingEntries(in AbsenceView view) => TProtocol.WorthKeepingEntries(in view);

    public double CopiesInS(in ReplayView view) => ProtocolV2Recommended.ConfirmDeadline(TProtocol.CopiesInS(in view), in view, in this);

    public LaggingTreatment CanAttemptCatchup(in ContactView view) => TProtocol.CanAttemptCatchup(in view);

    public ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) => TProtocol.CatchupConvergencePolicy(in view);

    public GapVerdict RecoverabilityPolicy(in GapView view) => TProtocol.RecoverabilityPolicy(in view);

    public RebuildVerdict GrantsRebuild(in RebuildView view) => TProtocol.GrantsRebuild(in view);

    public double ReserveWhileAway(in AbsenceView view) => TProtocol.ReserveWhileAway(in view);

    public RejoinRoute RestartRejoinPolicy(in RestartView view) => TProtocol.RestartRejoinPolicy(in view);

    public int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) => TProtocol.PromotionPolicy(reports, in view);
}
