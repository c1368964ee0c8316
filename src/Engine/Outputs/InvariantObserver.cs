namespace WalSweep.Engine;

/// <summary>
/// Checks the simulator's invariants after every event. A violation is a bug and stops the run. Always on in tests, but optional in runs
/// because it slows every event. Allocates only on a violation.
/// </summary>
internal partial struct InvariantObserver : ITrialObserver
{
    private double _lastTimeS;
    private double _lastHead;
    private double _lastCommitted;
    private int _setBacks;
    private int _lastTerms;
    private int _lastPrimary;
    private double _droppedLsn;
    private double _sendableBytes;
    private double _sendsBytesPerS;

    /// <summary>Starts over; to be called before each trial.</summary>
    public void Reset()
    {
        _lastTimeS = 0;
        _lastHead = 0;
        _lastCommitted = double.NegativeInfinity;
        _setBacks = 0;
        _lastTerms = 1;
        (_droppedLsn, _sendableBytes, _sendsBytesPerS, _lastPrimary) = (double.NegativeInfinity, 0, 0, 0);
    }

    /// <inheritdoc/>
    public static bool IsWatching => true;

    /// <inheritdoc/>
    public void OnTransition(in TrialState state, int node, ReplicaState from, ReplicaState to, Cause cause) => _setBacks++;

    /// <inheritdoc/>
    public readonly void OnDecision(in TrialState state, int node, Cause cause)
    {
    }

    /// <inheritdoc/>
    public readonly void OnContact(in TrialState state, int node, ContactView view, LaggingTreatment treatment)
    {
    }

    /// <inheritdoc/>
    public readonly void OnReplay(in TrialState state, int node, in ReplayView view, ConvergenceVerdict verdict)
    {
    }

    /// <inheritdoc/>
    public readonly void OnGap(in TrialState state, int node, in GapView view, GapVerdict verdict)
    {
    }

    /// <inheritdoc/>
    public readonly void OnRebuild(in TrialState state, int node, in RebuildView view, RebuildVerdict verdict)
    {
    }

    /// <inheritdoc/>
    public readonly void OnAbsence(in TrialState state, int node, in AbsenceView view, double reservedEntries)
    {
    }

    /// <inheritdoc/>
    public readonly void OnRestart(in TrialState state, int node, RestartView view, RejoinRoute route)
    {
    }

    /// <inheritdoc/>
    public readonly void OnTruncation(in TrialState state, int node, double droppedEntries)
    {
    }

    /// <inheritdoc/>
    public readonly void OnEnd(in TrialState state)
    {
    }

    /// <inheritdoc/>
    public readonly void OnPromotion(in TrialState state, ReadOnlySpan<CandidateReport> reports, in PromotionView view, int chosen)
    {
        var check = new Check(in state, EventKind.Failover, state.Primary);
        foreach (ref readonly var report in reports)
        {
            check.Require(!state.ReplicaOf(report.Node).Blank, "a node that lost its disk reports in a failover", report.Node);
        }
    }

    /// <inheritdoc/>
    public void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault)
    {
        var check = new Check(in state, kind, node);
        _setBacks += kind == EventKind.Fault ? 1 : 0;
        check.Require(state.NowS >= _lastTimeS, "time went back");
        var sameTerm = state.TermCount == _lastTerms;
        check.Require(!sameTerm || state.HeadEntries >= _lastHead - check.SlackEntries, "the head went back");
        check.Require(!sameTerm || state.Commit.Lsn >= _lastCommitted
            || fault.Kind is FaultKind.StartsLagging or FaultKind.StartsNeedingRebuild, "the commit went back");
        check.Require(state.Commit.Lsn <= state.HeadEntries, "more is committed than written");
        check.Require(!state.Commit.BlocksWrites || state.HeadEntries <= state.Commit.Lsn + parameters.InflightEntries + check.SlackEntries
            || state.AdmittedPerS == 0, "writes go on while blocked");
        check.Require(state.AdmittedPerS >= 0 && state.AdmittedPerS <= state.OfferedPerS, "more is admitted than offered");
        CheckWal(in check, in state, in parameters);
        CheckPacing(in check, in state, in parameters);
        CheckPrimary(in check, in state);
        CheckCounts(in check, in state);
        for (var number = 0; number <= state.ReplicaCount; number++)
        {
            CheckReplica(in check, in state, number);
        }

        CheckUncommittedFits(in check, in state);
        CheckReplaysKeptWal(in check, in state);
        CheckBytesSent(in check, in state);
        _lastTimeS = state.NowS;
        _lastHead = state.HeadEntries;
        _lastCommitted = state.Commit.Lsn;
        _lastTerms = state.TermCount;
    }

    private readonly void CheckWal(in Check check, in TrialState state, in ScenarioParameters parameters)
    {
        var tail = state.TailEntries;
        var capacity = parameters.WalCapacityBytes / parameters.EntryBytes;
        check.Require(tail <= state.HeadEntries, "the tail passed the head");

        // With syncs, a trial begins with the WAL in flight pinned, even if that is more than the device holds.
        var inFlight = parameters.SyncIntervalS > 0 ? (parameters.WriteRatePerS * (parameters.LatencyS + parameters.FsyncS)) + 1 : 0;
        var mostKept = Math.Max(Math.Max(capacity, inFlight), state.AlwaysKept);

        // A fault or a transition rounds a position down, by less than one entry each time. The head cannot go back, so
        // a full device then keeps that much more.
        check.Require(state.HeadEntries - tail <= mostKept + _setBacks + check.SlackEntries, "more WAL is kept than the device holds");
        for (var number = 0; number <= state.ReplicaCount; number++)
        {
            ref readonly var replica = ref state.ReplicaOf(number);

            // Whole entries are kept, so a pin that is rounded down within the entry at the tail has lost nothing.
            check.Require(!replica.Pinned || replica.Position.At(state.NowS) >= Math.Floor(tail) - check.SlackEntries,
                "a pinned entry was dropped", number);
        }

        check.Require(state.Commit.Advances || state.TermCount > 1
            || Math.Floor(tail) <= Math.Max(state.Commit.Lsn, state.HeadEntries - capacity), "uncommitted WAL was dropped");
    }

    private static void CheckPacing(in Check check, in TrialState state, in ScenarioParameters parameters)
    {
        check.Require(state.AdmittedPerS == state.OfferedPerS || state.Commit.BlocksWrites || state.Full || state.Slowed || state.IsPaced
            || (state.InFlight.IsWatched && state.InFlight.IsLimited), "writes are held back without a reason");
        check.Require(!state.IsPaced || state.AdmittedPerS >= parameters.MinWriteShare * state.OfferedPerS,
            "pacing admits less than min_write_share");
        for (var number = 0; number <= state.ReplicaCount; number++)
        {
            var isAtWork = state.ReplicaOf(number).Stage is SessionStage.Chase or SessionStage.Round or SessionStage.Copy;
            check.Require(isAtWork || (state.PacingNodes >> number & 1) == 0, "writes are paced for an idle or absent replica", number);
            if ((state.PacingNodes >> number & 1) != 0 && state.AdmittedPerS > parameters.MinWriteShare * state.OfferedPerS)
            {
                CheckWriteLimit(in check, in state, number);
            }
        }
    }

    /// <summary>Only min_write_share may override a limit or a budget.</summary>
    private static void CheckWriteLimit(in Check check, in TrialState state, int number)
    {
        ref readonly var replica = ref state.ReplicaOf(number);
        var isCopied = replica.Stage == SessionStage.Copy;
        var waitsForItsTurn = !isCopied && replica.Position.RatePerS == 0;
        check.Require(waitsForItsTurn || state.AdmittedPerS <= replica.WriteLimitPerS, "writes exceed a write limit", number);
        if (isCopied)
        {
            // No rate changes between events, so a copy that passes this after each of them ends within its budget.
            // What writes leave of a shared link is a difference, which is no more precise than the link's rate.
            const double RoundingShare = 1e-12;
            var slackBytesPerS = state.Parameters.SharesLink ? RoundingShare * state.Parameters.LinkBytesPerS : 0;
            var leftS = (replica.CopyBytes - replica.Copied.At(state.NowS)) / (replica.Copied.RatePerS + slackBytesPerS);
            var budgetEntries = Math.Max(0, replica.BudgetEndsLsn - state.HeadEntries);
            check.Require(state.AdmittedPerS * leftS <= budgetEntries + check.SlackEntries, "writes run ahead of a copy's budget", number);
        }
    }

    private static void CheckPrimary(in Check check, in TrialState state)
    {
        ref readonly var primary = ref state.ReplicaOf(state.Primary);
        check.Require(
            primary.State == ReplicaState.Primary && !primary.Live && !primary.Pinned, "the primary is somebody's replica", state.Primary);
        check.Require(!state.Role.Serves || !primary.Is(Hindrances.ProcessDown), "a primary serves that is not there", state.Primary);
        check.Require(!state.Role.Serves || !primary.Blank, "a primary serves without its disk", state.Primary);
        check.Require(!state.Role.Serves || !state.Role.EpochIsNew, "a primary serves before its epoch is established", state.Primary);
        check.Require(state.Role.Serves || state.AdmittedPerS == 0, "writes go on without a primary that serves");
        check.Require(!state.IsStalePrimary(state.Primary), "the primary is taken for one that was replaced", state.Primary);
    }

    private static void CheckCounts(in Check check, in TrialState state)
    {
        int inSync = 0, liveInSync = 0, live = 0, pinned = 0, replaying = 0, copying = 0, failed = 0;
        for (var number = 0; number <= state.ReplicaCount; number++)
        {
            ref readonly var replica = ref state.ReplicaOf(number);
            inSync += replica.State == ReplicaState.InSync ? 1 : 0;
            liveInSync += replica.State == ReplicaState.InSync && replica.Live ? 1 : 0;
            live += replica.Live && !replica.IsHollow ? 1 : 0;
            pinned |= replica.Pinned ? 1 << number : 0;
            replaying += replica.Stage is SessionStage.Chase or SessionStage.Round ? 1 : 0;
            copying += replica.Stage == SessionStage.Copy ? 1 : 0;
            failed += replica.State == ReplicaState.Failed ? 1 : 0;
        }

        var agrees = inSync == state.InSync && liveInSync == state.LiveInSync && live == state.Live
            && pinned == (state.Wal.Pins & ~(1 << Replicas.Commit))
            && replaying == state.Replaying && copying == state.Copying && failed == state.FailedReplicas;
        check.Require(agrees, "the counts of replicas do not agree with the replicas");
    }

    private static void CheckReplica(in Check check, in TrialState state, int number)
    {
        ref readonly var replica = ref state.ReplicaOf(number);
        var dueAtS = state.DueTimes[number].AtS;
        var position = replica.Position.At(state.NowS);
        check.Require(dueAtS >= state.NowS, "something is due in the past", number);
        check.Require(!replica.Live || replica.Present, "a stream goes to a node that is not there", number);
        check.Require(replica.Live || state.TermCount > 1 || position <= state.HeadEntries + check.SlackEntries,
            "a replica is ahead of the head", number);
        check.Require(replica.Live || replica.State != ReplicaState.InSync || replica.AcknowledgedLsn <= position,
            "more is acknowledged than there is", number);
        check.Require(replica.Stage == SessionStage.None || replica.Present, "a session goes on with a node that is not there", number);
        check.Require(replica.State != ReplicaState.InSync || replica.Live || replica.Is(Hindrances.PrimaryGone)
            || dueAtS < double.PositiveInfinity, "a broken stream will never be noticed", number);
        check.Require(!replica.Live || replica.State is ReplicaState.InSync or ReplicaState.PromotionHold,
            "a stream goes to a replica that is not in sync", number);
        var takesEntries = replica.Live || replica.Stage is SessionStage.Chase or SessionStage.Round or SessionStage.FinalBarrier;
        check.Require(replica.DiskValid || !takesEntries, "entries go to a node without a valid disk", number);
        var fits = replica.State switch
        {
            ReplicaState.InSync or ReplicaState.PromotionHold or ReplicaState.NeedsRebuild or ReplicaState.Degraded or ReplicaState.Failed
                or ReplicaState.Primary => replica.Stage == SessionStage.None,
            ReplicaState.Lagging => replica.Stage is SessionStage.None or SessionStage.Handshake,
            ReplicaState.Rebuilding => replica.Stage == SessionStage.Copy,
            _ => replica.Stage is SessionStage.Chase or SessionStage.Round or SessionStage.FinalBarrier,
        };
        check.Require(fits, "the session does not fit the state", number);
    }

    /// <summary>The event after which the rules are checked, for the message.</summary>
    private readonly ref struct Check(ref readonly TrialState state, EventKind kind, int node)
    {
        // Rounding of positions and of rate × time can make two positions that meet overshoot each other.
        private const double _roundingOfPosition = 1.0 / (1L << 48);

        private readonly ref readonly TrialState _state = ref state;

        /// <summary>
        /// Half an entry, since whole entries count. At the highest rates, years from the start, a double no longer
        /// resolves half an entry.
        /// </summary>
        public double SlackEntries { get; } =
            0.5 + (_roundingOfPosition * (Math.Abs(state.HeadEntries) + (state.OfferedPerS * state.NowS)));

        public void Require(bool holds, string rule, int replica = -1)
        {
            if (!holds)
            {
                var whose = replica >= 0 ? FormattableString.Invariant($" (node {replica})") : "";
                throw new ModelViolationException(string.Create(
                        CultureInfo.InvariantCulture,
                        $"{rule}{whose}: after {kind} of node {node} at {_state.NowS} s, head {_state.HeadEntries}, tail "
                            + $"{_state.TailEntries}, committed {_state.Commit.Lsn}"));
            }
        }
    }
}
