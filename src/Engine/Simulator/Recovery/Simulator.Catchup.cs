using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §8: handshake, replay, final barrier, and the return to InSync.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    private void BeginHandshake(ref Replica replica)
    {
        replica.Stage = SessionStage.Handshake;
        replica.WaitEndsS = _s.NowS + RoundTripS(in replica);
    }

    /// <summary>The round trip of a barrier sent now.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double RoundTripS(in Replica replica) => !HasSpikes ? _s.RoundTripS
        : ScenarioParameters.RoundTripS(_s.Parameters.LatencyS + replica.ExtraAtS(_s.NowS), _s.Parameters.FsyncS);

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void EndHandshake(int node, ref Replica replica)
    {
        EndWait(ref replica);
        _s.Outcome.Reconnects++;
        var divergentEntries = IsLaterTerm ? MeetDivergentTail(node, ref replica) : 0;
        var gap = ViewGap(in replica, divergentEntries);
        var verdict = JudgeGap(node, in gap);
        if (!verdict.Recoverable)
        {
            // The history was still kept when the replica came back, and ran out while probes went to its old address.
            var lostToStaleAddress = verdict.Cause == Cause.NotRetained && !IsBlank(in replica)
                && replica.StaleRetries > 0 && replica.GapWhenReachable <= _s.KeepEntries;
            RequireRebuild(node, ref replica, lostToStaleAddress ? Cause.StaleAddress : verdict.Cause);
            return;
        }

        if (!gap.HistoryKept)
        {
            // The protocol did not check, so the replay fails at its first entry.
            RequireRebuild(node, ref replica, Cause.HistoryLostMidway);
            return;
        }

        BeginSession(ref replica);
        var step = Judge(node, in replica, replica.Position.Value);
        if (step.Step == ReplayStep.Abort)
        {
            RequireRebuild(node, ref replica, AbortCauseOf(step));
            return;
        }

        ExpectHollow(ref replica);
        replica.Sessions++;
        Enter(node, ref replica, ReplicaState.CatchingUp, Cause.GapRecoverable);
        if (Rules.Retention != RetentionRule.CheckpointOnly)
        {
            Pin(node, ref replica);
            replica.PinExpiresS = Reserves ? _s.NowS + ReplayTtlS : double.PositiveInfinity;
            if (Rules.JudgesByGain)
            {
                LimitStalls(ref replica);
            }
        }

        if (gap.GapEntries > 0)
        {
            _s.Outcome.Catchups++;
            _s.FirstCaughtUp |= IsFirstRecovery(node) && !_s.FirstRebuilt;
        }

        TakeStep(node, ref replica, step);
    }

    private void BeginSession(ref Replica replica)
    {
        replica.SessionSinceS = _s.NowS;
        replica.SessionStart = replica.Position.Value;
        replica.Rounds = 0;
        replica.FruitlessRounds = 0;
    }

    // Inlined, so that the verdict stays in registers.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void TakeStep(int node, ref Replica replica, ConvergenceVerdict verdict)
    {
        PaceReplay(node, ref replica, verdict);
        TakeStep(node, ref replica, verdict.Step, verdict.Cause);
    }

    private void TakeStep(int node, ref Replica replica, ReplayStep step, Cause cause)
    {
        switch (step)
        {
            case ReplayStep.ChaseHead:
                // After a round no rate changes, so nothing else would replace the event that ended the round.
                Touch(Only(node));
                JoinReplay(ref replica, SessionStage.Chase);
                break;
            case ReplayStep.Round:
                SetTarget(ref replica, replica.Position.At(_s.NowS), _s.HeadEntries);
                JoinReplay(ref replica, SessionStage.Round);
                break;
            case ReplayStep.FinalBarrier:
                BeginFinalBarrier(node, ref replica);
                break;
            default:
                Abort(node, ref replica, AbortCauseOf(new(step, cause)));
                break;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool IsReplaying(in Replica replica) => replica.Stage is SessionStage.Chase or SessionStage.Round;

    /// <summary>Ends a handshake or a final barrier, which moved nothing.</summary>
    private static void EndWait(ref Replica replica) => replica.Stage = SessionStage.None;

    /// <summary>Ends the present stage; a replay or a copy stops where it is.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void EndStage(int node, ref Replica replica)
    {
        var stage = replica.Stage;
        replica.Stage = SessionStage.None;
        Pace(node, ref replica, 0);
        if (stage is SessionStage.Chase or SessionStage.Round)
        {
            _s.Wal.Move<TScope>(in _s, ref replica, replica.Position.At(_s.NowS));
            _s.Outcome.TransferredBytes += (replica.Position.Value - replica.SessionStart) * _s.Parameters.EntryBytes;
            _s.Replaying--;
            _s.VolumeDirty = true;
            if (RatesAreShared && _s.Replaying != 0)
            {
                ShareReplay();
            }
        }
        else if (SharesLink && stage == SessionStage.Copy)
        {
            LeaveLink(node, in replica);
        }
        else if (stage == SessionStage.Copy)
        {
            _s.Outcome.TransferredBytes += replica.Copied.At(_s.NowS);
            _s.Copying--;
            Touch(Rules.RecoversInTurn ? AllReplicas : 0);
            if (RatesAreShared && _s.Copying != 0)
            {
                ShareCopy();
            }
        }
    }

    /// <summary>When the present stage ends. A handshake and a final barrier were timed when they began.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double EndOfStageS(in Replica replica)
    {
        if (replica.Stage == SessionStage.Round)
        {
            return MustAskAgain(in replica) ? _s.NowS : EndOfRoundS(in replica, replica.Target);
        }

        if (replica.Stage == SessionStage.Chase)
        {
            var ahead = _s.HeadEntries - replica.Position.At(_s.NowS) - BarrierEntriesOf(in replica);
            var closingPerS = replica.Position.RatePerS - HeadRatePerS;
            var endS = ahead <= 0 || MustAskAgain(in replica) ? _s.NowS : closingPerS > 0 ? _s.NowS + (ahead / closingPerS)
                : double.PositiveInfinity;
            return Rules.ReplaysToBreakEven ? Branchless.Min(endS, replica.GivesUpAtS) : endS;
        }

        return replica.Stage == SessionStage.Copy
            ? Branchless.Max(_s.NowS, replica.Copied.ReachesAtS(replica.CopyBytes))
            : replica.WaitEndsS;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double EndOfRoundS(in Replica replica, double target)
    {
        // Another replica's turn may begin just as this one reaches its target.
        var isThere = Rules.RecoversInTurn && replica.Position.At(_s.NowS) >= target;
        return isThere ? _s.NowS : Branchless.Max(_s.NowS, replica.Position.ReachesAtS(target));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ReachTarget(int node, ref Replica replica)
    {
        if (MustAskAgain(in replica))
        {
            AskAgain(node, ref replica);
            return;
        }

        if (Rules.ReplaysToBreakEven && _s.NowS >= replica.GivesUpAtS)
        {
            GiveUpAtDeadline(node, ref replica);
            return;
        }

        if (replica.Stage == SessionStage.Chase)
        {
            var target = _s.HeadEntries - BarrierEntriesOf(in replica);
            KeptWal.Arrive(ref replica, Branchless.Max(target, replica.Position.At(_s.NowS)), _s.NowS);
            BeginFinalBarrier(node, ref replica);
            return;
        }

        EndRounds(node, ref replica);
    }

    /// <summary>
    /// Ends a round, and the following ones while nothing else is due. Half of V2's events are round ends, and this keeps them out of the
    /// event loop.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void EndRounds(int node, ref Replica replica)
    {
        var undisturbedUntilS = Branchless.Min(replica.Interrupt.AtS, OthersDueS(node));
        var (position, head) = (replica.Target, _s.HeadEntries);
        double endS;
        do
        {
            KeptWal.Arrive(ref replica, position, _s.NowS);
            replica.Rounds++;
            var shrank = head - position < replica.RoundEntries;
            replica.FruitlessRounds = shrank ? 0 : replica.FruitlessRounds + 1;
            var verdict = Judge(node, in replica, position);
            if (verdict.Step != ReplayStep.Round)
            {
                TakeStep(node, ref replica, verdict);
                return;
            }

            PaceReplay(node, ref replica, verdict);
            position = SetTarget(ref replica, position, head);
            endS = EndOfRoundS(in replica, position);
        }
        while (endS < undisturbedUntilS && TryBeginEvent(endS, out head));

        DueOf(node) = Due.Earlier(new(endS, EventOrder.DataRank(EventKind.TargetReached, node)), replica.Interrupt);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly double SetTarget(ref Replica replica, double position, double head)
    {
        // A protocol that is asked in the middle of a replay can be less than one entry behind the head.
        var target = Rules.JudgesByGain ? Branchless.Max(Math.Floor(head), position) : Math.Floor(head);
        replica.Target = target;
        replica.RoundEntries = target - position;
        return target;
    }

    /// <summary>The remainder that the live stream carries at a rate of the head.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double BarrierEntries(double headPerS) => Branchless.Max(_s.Parameters.BarrierEntries, headPerS * _s.RoundTripS);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void BeginFinalBarrier(int node, ref Replica replica)
    {
        EndStage(node, ref replica);
        ForgetSpike(ref replica);
        replica.Stage = SessionStage.FinalBarrier;
        replica.PinExpiresS = Rules.JudgesByGain ? double.PositiveInfinity : replica.PinExpiresS;
        var roundTripS = RoundTripS(in replica);
        replica.BarrierFails = roundTripS > _s.Parameters.BarrierTimeoutS;
        replica.WaitEndsS = _s.NowS + Branchless.Min(roundTripS, _s.Parameters.BarrierTimeoutS);
        Touch(Only(node));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void EndFinalBarrier(int node, ref Replica replica)
    {
        if (replica.BarrierFails)
        {
            CutSession(node, ref replica);
            return;
        }

        EndWait(ref replica);
        Unpin(node, ref replica);
        CloseHollow(ref replica);
        replica.Epoch = _s.Epoch;
        SetLive(node, ref replica, live: true);
        ExpectNothing(ref replica);
        if (SyncsAtTimes)
        {
            PinSynced(node, ref replica);
        }

        replica.SessionEndedS = _s.NowS;
        replica.HoldSinceS = _s.NowS;
        if (Rules.HoldsBeforePromotion && _s.Parameters.PromotionHoldS > 0)
        {
            Enter(node, ref replica, ReplicaState.PromotionHold, Cause.BarrierAcknowledged);
            replica.HoldOverAtS = _s.NowS + _s.Parameters.PromotionHoldS;
        }
        else
        {
            EnterInSync(node, ref replica);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void EnterInSync(int node, ref Replica replica)
    {
        replica.HoldOverAtS = double.PositiveInfinity;
        Enter(node, ref replica, ReplicaState.InSync, Cause.Recovered);
        EndEpisode(node, ref replica);
    }

    /// <summary>A fault or a late final barrier ends the session. A catch-up keeps what was durable; a rebuild keeps nothing.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void CutSession(int node, ref Replica replica)
    {
        if (replica.IsRebuild)
        {
            LoseRebuild(node, ref replica, Cause.SessionCut, _s.NowS + _s.Parameters.RebuildBackoffS);
            return;
        }

        EndStage(node, ref replica);
        _s.Wal.Move<TScope>(in _s, ref replica, Math.Floor(replica.Position.Value));
        CloseHollow(ref replica);
        FollowPrimary(node, replica.Position.Value);
        replica.SessionEndedS = _s.NowS;

        // The replica does not answer, which is what ended the session.
        Enter(node, ref replica, Excludes(node, new ContactView(Answers: false)) ? ReplicaState.Degraded : ReplicaState.Lagging,
            Cause.SessionCut);
        PlanOrder(ref replica);
        if (MayExclude && replica.State == ReplicaState.Degraded)
        {
            NoteRebuildCause(node, Cause.DegradedExcluded);
        }

        if (Reserves)
        {
            Unpin(node, ref replica);
            HoldFor(node, ref replica);
        }
        else if (replica.Pinned)
        {
            replica.PinExpiresS = PinEndS;
            _s.VolumeDirty = true;
        }
    }

    /// <summary>Gives up the session for a stated reason.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Abort(int node, ref Replica replica, Cause cause)
    {
        _s.Outcome.Aborts++;
        if (replica.IsRebuild)
        {
            AbortRebuild(node, ref replica, cause);
            return;
        }

        EndStage(node, ref replica);
        CloseHollow(ref replica);
        FollowPrimary(node, Math.Floor(replica.Position.Value));
        RequireRebuild(node, ref replica, cause);
    }
}
