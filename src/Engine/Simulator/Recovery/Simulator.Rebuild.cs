using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §8: rebuilds, from the verdict that one is needed to the end of its copy.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    /// <summary>Whether live WAL is streamed to a replica during its copy, instead of being kept.</summary>
    private bool StreamsBesideCopy
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Rules.CopiesLive || _s.Parameters.RebuildTail == RebuildTail.Streamed;
    }

    private bool CanCopyNow
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => !_s.ControlPlaneDown & !_s.BaseNewer & (!Rules.RecoversInTurn | (_s.Copying == 0))
            & (!SharesLink || AnotherCopyWouldAdvance());
    }

    private void RequireRebuild(int node, ref Replica replica, Cause cause)
    {
        Unpin(node, ref replica);
        Enter(node, ref replica, ReplicaState.NeedsRebuild, cause);
        replica.NotBeforeS = _s.NowS + PlanningS;
        NoteRebuildCause(node, cause);
    }

    /// <summary>The delay from a verdict to the earliest order.</summary>
    private double PlanningS
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Rules.OrdersRebuilds == RebuildOrders.Orchestrator ? _s.Parameters.PlanDelayS : 0;
    }

    /// <summary>Sets the earliest order of a replica that has just become Lagging or Degraded.</summary>
    /// <remarks>In every version the condition is a constant, so the compiler drops it.</remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void PlanOrder(ref Replica replica) => replica.NotBeforeS =
        Rules.OrdersRebuilds == RebuildOrders.Orchestrator && MayExclude && replica.State == ReplicaState.Degraded
            ? _s.NowS + PlanningS
            : _s.NowS;

    private readonly bool MayExclude
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get =>
            Rules.CanAttemptCatchup(new ContactView(Answers: true)) == LaggingTreatment.Exclude
            || Rules.CanAttemptCatchup(new ContactView(Answers: false)) == LaggingTreatment.Exclude;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void OrderRebuild(int node, ref Replica replica)
    {
        replica.Known = true;
        if (replica.State == ReplicaState.Degraded && !IsBlank(in replica)
            && JudgeGap(node, ViewGap(in replica, divergentEntries: 0)).Recoverable)
        {
            Readmit(node, ref replica);
            return;
        }

        replica.CopyBytes = _s.Parameters.CopyBytesAfter(_s.HeadEntries - replica.MissesFromLsn);
        var view = RebuildView.Of(in Beliefs, _s.OfferedPerS, replica.CopyBytes, !_s.BaseNewer) with
        {
            ReplayRatePerS = BelievedPerS(ReplayPerS(in replica)),
            CanFollowWrites = CanFollowWrites(in replica),
            WritesWait = !Committing && ReadyWithoutCopy() < RequiredAcknowledgements,
            OthersReplay = OthersReplay(in replica),
        };
        var verdict = Rules.GrantsRebuild(in view);
        CheckWriteLimit(nameof(IProtocol.GrantsRebuild), verdict.WriteLimitPerS, verdict.WriteBudgetEntries);
        if (TObserver.IsWatching)
        {
            _observer.OnRebuild(in _s, node, in view, verdict);
        }

        if (!verdict.Granted)
        {
            if (verdict.Cause > Causes.Last)
            {
                ThrowUndefined(nameof(IProtocol.GrantsRebuild), nameof(Cause), (int)verdict.Cause);
            }

            _s.HasRefusedRebuild = _s.HasJustRefused = true;
            replica.RefusedAtS = _s.NowS;
            replica.NotBeforeS = double.PositiveInfinity;
            Note(node, verdict.Cause);
            return;
        }

        BeginCopy(node, ref replica);
        PaceCopy(node, ref replica, verdict);
    }

    /// <summary>How many reachable replicas are in sync, or on their way there without a further copy.</summary>
    private int ReadyWithoutCopy()
    {
        var ready = 0;
        for (var node = FirstNode; node <= LastNode; node++)
        {
            ref readonly var replica = ref ReplicaAt(node);
            ready += replica.Reachable && replica.State is ReplicaState.InSync or ReplicaState.Lagging or ReplicaState.CatchingUp
                or ReplicaState.CatchUpAfterRebuild or ReplicaState.PromotionHold ? 1 : 0;
        }

        return ready;
    }

    /// <summary>An excluded replica comes back without a copy. If it has entries to replay or check, it needs a handshake.</summary>
    private void Readmit(int node, ref Replica replica)
    {
        replica.RefusedAtS = double.NaN;
        var checksTail = Rules.TruncatesDivergentTail || !Rules.ObeysWhoeverWrites;
        if (Math.Floor(_s.HeadEntries) > replica.Position.Value || (checksTail && IsLaterTerm))
        {
            Enter(node, ref replica, ReplicaState.Lagging, Cause.GapRecoverable);
            BeginHandshake(ref replica);
            return;
        }

        BeginSession(ref replica);
        replica.HollowSinceLsn = replica.PinExpiresS = double.PositiveInfinity;
        Enter(node, ref replica, ReplicaState.CatchingUp, Cause.NothingMissed);
        BeginFinalBarrier(node, ref replica);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void BeginCopy(int node, ref Replica replica)
    {
        _s.Outcome.Rebuilds++;
        _s.FirstRebuilt |= IsFirstRecovery(node);
        BreakWithStalePrimaries(node, isOwnCrash: false);
        if ((PinsWal || ReservesFromBreak) && replica.State == ReplicaState.Degraded)
        {
            // The old pin is for the position that the copy replaces.
            Unpin(node, ref replica);
        }

        if (TracksOldData && RebuildsBeside)
        {
            KeepOldData(node, ref replica);
        }

        Enter(node, ref replica, ReplicaState.Rebuilding, Cause.RebuildOrdered);
        replica.RefusedAtS = double.NaN;
        KeptWal.Place(ref replica, Math.Floor(_s.HeadEntries - _s.SnapshotLagEntries), _s.NowS);
        if (IsLaterTerm && !StreamsBesideCopy && !_s.Parameters.IsUncorrected)
        {
            // A new term can begin with less WAL than snapshot_lag, and no replay could follow an older base.
            KeptWal.Place(ref replica, Branchless.Max(replica.Position.Value, Math.Floor(TailEntries)), _s.NowS);
        }

        replica.SessionStart = replica.Position.Value;
        replica.HollowSinceLsn = double.PositiveInfinity;
        replica.CopiesNewerBase = _s.BaseNewer;
        InvalidateDisk(node, ref replica);
        if (!StreamsBesideCopy)
        {
            Pin(node, ref replica);
        }

        if (!StreamsBesideCopy || !_s.Parameters.HasUncorrectedDeadline)
        {
            replica.PinExpiresS =
                Reserves && Rules.LimitsRebuildReservations ? _s.NowS + _s.Parameters.RebuildReservationTtlS : double.PositiveInfinity;
        }

        if (SharesLink)
        {
            _s.SharedCopies.Begin(node);
        }

        replica.Copied = Motion.Still(0, _s.NowS);
        replica.Stage = SessionStage.Copy;
        _s.Copying++;
        Touch(Rules.RecoversInTurn ? AllReplicas : 0);
        ShareCopy();
    }

    /// <summary>A faster copy needs less WAL, so one that was refused may be granted now.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ChangeRebuildRate(double linkBytesPerS)
    {
        var bytesPerS = ScenarioParameters.LeftForCopies(linkBytesPerS, _s.SharedBytesPerS);
        if (_s.HasRefusedRebuild && bytesPerS > _s.Parameters.RebuildRateBytesPerS)
        {
            AskAllAgain();
        }

        _s.Parameters.RebuildRateBytesPerS = bytesPerS;
        _s.Parameters.LinkBytesPerS = linkBytesPerS;
        UpdateBeliefs();
        ShareCopy();
    }

    /// <summary>Gives every copy its share of the rebuild rate.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void ShareCopy()
    {
        if (SharesLink)
        {
            ShareLink();
            return;
        }

        var rate = ShareOf(_s.Parameters.RebuildRateBytesPerS, _s.Copying);
        for (var node = FirstNode; node <= LastNode; node++)
        {
            ref var replica = ref ReplicaAt(node);
            if (replica.Stage == SessionStage.Copy)
            {
                replica.Copied.ChangeRate(_s.NowS, rate);
                ForgetPace(ref replica);
                Touch(Only(node));
            }
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void EndCopy(int node, ref Replica replica)
    {
        replica.Copied = Motion.Still(replica.CopyBytes, _s.NowS);
        if (replica.CopiesNewerBase)
        {
            Abort(node, ref replica, Cause.BaseFoundNewer);
            return;
        }

        if (!replica.Pinned && !StreamsBesideCopy && replica.Position.Value < Math.Floor(TailEntries))
        {
            // The log has rolled on beyond the base (RebuildTail.Rolling).
            Abort(node, ref replica, Cause.HistoryLostMidway);
            return;
        }

        EndStage(node, ref replica);
        Enter(node, ref replica, ReplicaState.CatchUpAfterRebuild, Cause.CopyComplete);
        TakeBase(node, ref replica);
        BeginSession(ref replica);
        if (Rules.JudgesByGain || ReservesFromBreak)
        {
            LimitStalls(ref replica);
        }

        if (StreamsBesideCopy)
        {
            KeptWal.Place(ref replica, Branchless.Max(replica.Position.Value, _s.HeadEntries - BarrierEntriesOf(in replica)), _s.NowS);
            BeginFinalBarrier(node, ref replica);
            return;
        }

        TakeStep(node, ref replica, Judge(node, in replica, replica.Position.Value));
    }

    /// <summary>An aborted rebuild counts as an attempt, and shows the rates at which it ran.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void AbortRebuild(int node, ref Replica replica, Cause cause)
    {
        LearnRates(ofReplay: replica.State == ReplicaState.CatchUpAfterRebuild, ofCopy: true);
        replica.Attempts++;
        if (replica.Attempts < _s.Parameters.RebuildAttempts)
        {
            LoseRebuild(node, ref replica, cause, _s.NowS + PlanningS);
            return;
        }

        if (!Rules.GivesUpReplicas)
        {
            LoseRebuild(node, ref replica, cause, _s.NowS + _s.Parameters.RebuildBackoffS);
            return;
        }

        Note(node, cause);
        EndRebuild(node, ref replica);
        Enter(node, ref replica, ReplicaState.Failed, Cause.RebuildAttempts);
        _s.FailedReplicas++;
    }

    private void LoseRebuild(int node, ref Replica replica, Cause cause, double notBeforeS)
    {
        EndRebuild(node, ref replica);
        Enter(node, ref replica, ReplicaState.NeedsRebuild, cause);
        replica.NotBeforeS = notBeforeS;
    }

    /// <summary>A rebuild that did not succeed leaves the old data if that was kept. Otherwise the node only claims its base.</summary>
    private void EndRebuild(int node, ref Replica replica)
    {
        EndStage(node, ref replica);
        Unpin(node, ref replica);
        if (HasOldData(in replica))
        {
            ReturnToOldData(node, ref replica);
            return;
        }

        KeptWal.Place(ref replica, replica.SessionStart, _s.NowS);
        InvalidateDisk(node, ref replica);
    }
}
