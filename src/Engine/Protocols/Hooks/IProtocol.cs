namespace WalSweep.Engine;

/// <summary>
/// A protocol version: five pure decisions (hooks), then the details of each. The simulator applies the
/// decisions; it knows no version by name. All members are static, so that
/// <see cref="Simulator{TRules, TScope, TObserver}"/> is compiled for each version with the decisions inlined.
/// </summary>
/// <remarks>
/// Another program's protocol is a struct that implements this interface. One that changes a few rules of V2 states only those
/// (<see cref="IVariantOfV2"/>, <see cref="IVariantOfV2Recommended"/>). A hook sees only what a real node could know, so the rates of a
/// replay and a copy are estimates at first (<see cref="ScenarioParameters.RateEstimate"/>).
/// </remarks>
public interface IProtocol
{
    /// <summary>Hook 1: what to do with a replica that is out of sync and not being recovered.</summary>
    static abstract LaggingTreatment CanAttemptCatchup(in ContactView view);

    /// <summary>Hook 2: how a replay goes on. Asked before the first round and after each round.</summary>
    static abstract ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view);

    /// <summary>Hook 3: whether replay can close a replica's gap. Asked once a handshake or an order reveals its position.</summary>
    static abstract GapVerdict RecoverabilityPolicy(in GapView view);

    /// <summary>Hook 4: how a restarted process becomes known to those who recover it.</summary>
    static abstract RejoinRoute RestartRejoinPolicy(in RestartView view);

    /// <summary>Hook 5: the index of the report whose node becomes primary; −1 for none. Only running nodes that answer report.</summary>
    static abstract int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view);

    // Details of hook 1: a replica that is out of sync.

    /// <summary>Whether <see cref="Durability.SyncAll"/> silently stops waiting for an excluded replica.</summary>
    static abstract bool DropsExcludedFromRequired { get; }

    // Details of hook 2: how a replay goes on.

    /// <summary>Whether a recovered replica must keep up in PromotionHold before it counts.</summary>
    static abstract bool HoldsBeforePromotion { get; }

    /// <summary>
    /// Whether a replay is judged by how it gains on the head. If so, hook 2 is asked again at every rate change, and a
    /// reservation's clock runs only while the replay gains nothing.
    /// </summary>
    static virtual bool JudgesByGain => false;

    /// <summary>Whether replicas recover one at a time; otherwise they share the rates.</summary>
    static virtual bool RecoversInTurn => false;

    /// <summary>Whether the turn to replay goes to the replica with the smallest gap; otherwise to the one that came first.</summary>
    static virtual bool ReplaysSmallestGapFirst => false;

    /// <summary>Whether a replay that is judged by gain is also asked again when <see cref="ReplayView.CanCopyNow"/> changes.</summary>
    static virtual bool WatchesForCopy => false;

    /// <summary>
    /// Whether such a replay is asked again when <see cref="ReplayView.IsNeeded"/> changes, and a refused rebuild after any other event.
    /// </summary>
    static virtual bool WatchesForNeed => false;

    /// <summary>
    /// Whether hooks 2 and 3 may limit writes. Such a limit never admits less than
    /// <see cref="ScenarioParameters.MinWriteShare"/> of the offered writes.
    /// </summary>
    static virtual bool PacesWrites => false;

    // Details of hook 3: gaps, rebuilds and the WAL that they need.

    /// <summary>Whether a rebuild may begin and keep the WAL that it needs. Asked before the copy starts.</summary>
    static abstract RebuildVerdict GrantsRebuild(in RebuildView view);

    /// <summary>
    /// Whether <see cref="RebuildTail.Auto"/> streams live writes to the replica during a copy. Otherwise the primary holds them, and
    /// replays them afterwards.
    /// </summary>
    static virtual bool StreamsByDefault => false;

    /// <summary>What keeps WAL for recovery.</summary>
    static abstract RetentionRule Retention { get; }

    /// <summary>
    /// How many entries a replica without a session may fall behind before its reservation ends. Asked under
    /// <see cref="RetentionRule.ReservationsFromBreak"/>, whenever a stream or a catch-up breaks. The device is always a limit.
    /// </summary>
    static virtual double ReserveWhileAway(in AbsenceView view) => double.PositiveInfinity;

    /// <summary>Whether rebuild_reservation_bytes and rebuild_reservation_ttl apply; otherwise only the device is a limit.</summary>
    static virtual bool LimitsRebuildReservations => true;

    /// <summary>Whether a replica is given up after its last rebuild attempt; otherwise it is retried after the backoff.</summary>
    static virtual bool GivesUpReplicas => true;

    // Details of hook 4: restarts and rejoining.

    /// <summary>Who orders rebuilds.</summary>
    static abstract RebuildOrders OrdersRebuilds { get; }

    /// <summary>Whether a primary that restarts in place starts a new epoch, so that no LSN means two things.</summary>
    static abstract bool StartsEpochOnRestart { get; }

    /// <summary>Whether a replica that rejoins drops the entries that its primary does not have.</summary>
    static abstract bool TruncatesDivergentTail { get; }

    /// <summary>
    /// Whether an in-sync replica follows a new primary at once, without a check of its log. A replica that is behind the new
    /// primary must still rejoin.
    /// </summary>
    static abstract bool ObeysWhoeverWrites { get; }

    // Details of hook 5: choosing a primary.

    /// <summary>What stops a primary that has lost its lease.</summary>
    static abstract FencingRule Fencing { get; }

    /// <summary>
    /// Whether a new primary waits to serve until as many replicas have joined its epoch as a write needs. Together with
    /// <see cref="ProtocolV2.PromoteFromNewestEpoch"/> as hook 5, that is the promotion rule <c>established</c>.
    /// </summary>
    static virtual bool EstablishesEpochs => false;

    // What only V2 recommended and its variants decide.

    /// <inheritdoc cref="IRules.ReservesToBreakEven"/>
    internal static virtual bool ReservesToBreakEven => false;

    /// <inheritdoc cref="IRules.ReplaysToBreakEven"/>
    internal static virtual bool ReplaysToBreakEven => false;

    /// <inheritdoc cref="IRules.CopiesLive"/>
    internal static virtual bool CopiesLive => false;

    /// <inheritdoc cref="IRules.RetainedBytes"/>
    internal static virtual double RetainedBytes(double configuredBytes) => configuredBytes;

    /// <inheritdoc cref="IRules.WorthKeepingEntries"/>
    internal static virtual double WorthKeepingEntries(in AbsenceView view) => double.PositiveInfinity;

    /// <inheritdoc cref="IRules.CopiesInS"/>
    internal static virtual double CopiesInS(in ReplayView view) => double.PositiveInfinity;
}
