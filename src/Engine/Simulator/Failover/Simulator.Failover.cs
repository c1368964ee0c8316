using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §12 and §13: who becomes primary, and how everybody joins a new term.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    [InlineArray(ScenarioParameters.MaxReplicas)]
    private struct Reports
    {
        private CandidateReport _first;
    }

    /// <summary>The control plane asks the nodes that it hears, and promotes the one that the protocol chooses.</summary>
    private void SeekPrimary()
    {
        var buffer = default(Reports);
        Span<CandidateReport> all = buffer;
        var count = 0;
        for (var node = 0; node <= _s.ReplicaCount; node++)
        {
            ref var replica = ref ReplicaAt(node);
            if (!IsPrimary(node) && replica.Heard && replica.State != ReplicaState.Failed && !replica.Blank)
            {
                all[count++] = HasOldData(in replica) ? ReportOfOldData(node, in replica) : ReportOf(node, in replica);
            }
        }

        ReadOnlySpan<CandidateReport> reports = all[..count];
        var view = new PromotionView(_s.Parameters.Durability, _s.ReplicaCount + 1, _s.Epoch)
        {
            HeartbeatLsn = Rules.ReadsHeartbeats ? _s.HeartbeatLsn : 0,
            LagLimitEntries = Rules.ReadsHeartbeats ? _s.Parameters.LagLimitEntries : 0,
            RebuildsBeside = RebuildsBeside,
        };
        var chosen = Rules.PromotionPolicy(reports, in view);
        if (chosen >= count)
        {
            throw new ModelViolationException(
                FormattableString.Invariant($"{nameof(IProtocol.PromotionPolicy)} chose report {chosen}, and the last is {count - 1}"));
        }

        if (TObserver.IsWatching)
        {
            _observer.OnPromotion(in _s, reports, in view, chosen);
        }

        if (chosen < 0)
        {
            _s.Role.NoteNoCandidate();
            Note(Primary, Cause.NoEligibleCandidate);
        }
        else if (_s.TermCount < Term.Most)
        {
            Promote(reports[chosen].Node, reports[chosen].DurableLsn);
        }
        else
        {
            EndAtTermLimit();
        }
    }

    /// <summary>A node reports what it will have once its stream or session is cut off. During a rebuild that is only a claim.</summary>
    private CandidateReport ReportOf(int node, in Replica replica)
    {
        var held = replica.Live ? HeadAt(SentByS(in replica, _s.NowS)) : replica.IsRebuild ? replica.SessionStart
            : replica.Position.At(_s.NowS);
        var isValid = replica.DiskValid && !replica.IsRebuild;
        var durableLsn = IsLaterTerm && isValid ? Branchless.Max(Math.Floor(held), LastLsnOf(node)) : Math.Floor(held);
        return new CandidateReport
        {
            Node = node,
            State = replica.IsRebuild ? ReplicaState.NeedsRebuild : replica.State,
            Epoch = replica.Epoch,
            ApparentLsn = durableLsn,
            DurableLsn = durableLsn,
            RecoverablePrefixLsn = isValid ? Branchless.Min(durableLsn, replica.WholeUpToLsn) : double.NegativeInfinity,
            PossiblyCommittedLsn = replica.State == ReplicaState.InSync ? Math.Floor(held) : replica.PossiblyCommittedLsn,
        };
    }

    /// <summary>Ends a trial that runs out of terms, as if it had run out of events.</summary>
    private void EndAtTermLimit()
    {
        _s.Parameters.EventBudget = 0;
        _s.NextFaultS = _s.NowS;
    }

    private void Promote(int promoted, double startLsn)
    {
        if (Committing)
        {
            NoteCommit();
        }

        var old = Primary;
        var lostSinceS = _s.Role.LostSinceS;
        var followers = FollowersOfStalePrimary(promoted);
        var reserved = CutOffEverybody();
        StartContents();
        ReplacePrimary(old, followers);
        DropLostLog(old);

        ref var primary = ref ReplicaAt(promoted);
        TakeOver(promoted, ref primary);
        BeginTerm(startLsn, newEpoch: true);
        var keptFromLsn = Committing ? startLsn - _s.AlwaysKept : Branchless.Min(startLsn - _s.AlwaysKept, _s.Commit.Lsn);
        _s.Wal.KeepOnlyAfter(Branchless.Min(startLsn, Branchless.Max(keptFromLsn, primary.BaseLsn)));
        if (TakesOverReservations)
        {
            TakeOverReservations(reserved | Only(old));
        }

        if (_s.FirstStreamEndedS >= lostSinceS)
        {
            MeasureReplacedInstead();
        }

        RegainReach();
        JoinAsReplaced(old);
        JoinTerm(old);
        if (ReplicaAt(old).Heard)
        {
            // Only a blank primary is replaced while the control plane hears it.
            HearOfSuccessor(old, ref ReplicaAt(old));
        }
    }

    /// <summary>Ends every stream and session as if the old primary's links broke, and drops all pins.</summary>
    /// <returns>The nodes whose pins it dropped.</returns>
    private int CutOffEverybody()
    {
        LoseReach();
        var pinned = PinnedReplicas;
        for (var node = 0; node <= _s.ReplicaCount; node++)
        {
            ref var replica = ref ReplicaAt(node);
            ExpectNothing(ref replica);
            Unpin(node, ref replica);
        }

        return pinned;
    }

    private void TakeOver(int node, ref Replica primary)
    {
        var wasInSync = primary.State == ReplicaState.InSync;
        BreakWithStalePrimaries(node, isOwnCrash: false);
        if (MayHaveStaleAddress && !double.IsNaN(primary.StaleSinceS))
        {
            CloseStaleProbes(node, ref primary, _s.NowS);
        }

        primary.Known = true;
        Enter(node, ref primary, ReplicaState.Primary, Cause.Promoted);
        if (IsFirstRecovery(node))
        {
            _s.Best.Reset();
        }

        if (!wasInSync)
        {
            primary.HoldSinceS = _s.NowS;
            EndEpisode(node, ref primary);
        }

        primary.Set(Hindrances.PrimaryGone, on: true);
        _s.Primary = node;
        _s.FirstNode = 0;
        DueOf(node).AtS = double.PositiveInfinity;
        _s.Role.RegainContact(_s.NowS);
        _s.Role.RenewLease();
        _s.Outcome.Promotions++;
    }

    private void JoinAsReplaced(int node)
    {
        ref var replica = ref ReplicaAt(node);
        replica.ReachableAgainS = double.NaN;
        LeaveForNewTerm(node, ref replica);
    }

    /// <summary>The primary resumes from its durable entries after a crash in which it was not replaced.</summary>
    private void BeginTermInPlace()
    {
        if (_s.TermCount == Term.Most)
        {
            EndAtTermLimit();
            return;
        }

        ref var primary = ref ReplicaAt(Primary);
        var startLsn = primary.Position.Value;
        StartContents();
        AcknowledgeContent(Primary, _s.TermCount - 1, _s.Commit.Lsn);
        _s.Wal.KeepOnlyAfter(Branchless.Min(TailEntries, startLsn));
        var isEmpty = Rules.ResumesEmpty && primary.Blank;
        if (isEmpty)
        {
            // The WAL and the pins were on that disk.
            CutOffEverybody();
            DropLostLog(Primary);
            primary.Blank = false;
            _s.Wal.KeepOnlyAfter(startLsn);
        }

        BeginTerm(startLsn, Rules.StartsEpochOnRestart || isEmpty);
        if (!primary.Is(Hindrances.LinkDown))
        {
            RegainReach();
        }

        JoinTerm(except: Primary);
    }

    /// <summary>The new term's entries follow <paramref name="startLsn"/>.</summary>
    private void BeginTerm(double startLsn, bool newEpoch)
    {
        _s.Epoch += newEpoch ? 1 : 0;
        ReplicaAt(Primary).Epoch = _s.Epoch;
        _s.Commit.BeginTerm(startLsn);
        _s.Terms[_s.TermCount] = Term.Begin(startLsn, _s.Epoch, _s.Commit.Lsn);
        if (_s.Contents[Primary].Count == 0)
        {
            // Nothing on the disk was valid. The missing entries are marked by the new term.
            _s.Contents[Primary].Add(_s.TermCount, startLsn);
            ReplicaAt(Primary).DiskValid = true;
        }

        _s.TermCount++;

        for (var node = 0; node <= _s.ReplicaCount; node++)
        {
            // Only the previous primary knew which blocks the node lacks.
            ReplicaAt(node).MissesFromLsn = double.NegativeInfinity;
        }

        FollowBest(_s.NowS);
        _s.Best.MeetNewHead(startLsn);
        _s.Wal.RestartHead<TScope>(ref _s, startLsn);
        _s.Full = false;
        _s.InFlight.Lift();
        ServeOrWait(newEpoch);
        _s.Commit.SetAdvancing(_s.Parameters.Durability == Durability.BestEffort);
        KeepUncommitted();
        Admit();
        _s.ContactMatters = true;
        _s.VolumeDirty = true;
        _s.CommitDirty = true;
        Touch(AllReplicas | (1 << Primary));
    }

    private void JoinTerm(int except)
    {
        JudgeBestAgain();
        for (var node = 0; node <= _s.ReplicaCount; node++)
        {
            if (!IsPrimary(node) && node != except)
            {
                Join(node, ref ReplicaAt(node));
            }
        }

        if (TakesOverReservations)
        {
            PinWhereLogsAgree();
        }
    }

    private void Join(int node, ref Replica replica)
    {
        replica.BrokenAtS = double.NegativeInfinity;
        switch (replica.State)
        {
            case ReplicaState.InSync when Rules.ObeysWhoeverWrites && replica.Reachable && replica.Known && !replica.Blank
                && replica.Position.Value >= _s.HeadEntries:
                // Nobody checks the replica's entries beyond the new head.
                replica.Epoch = _s.Epoch;
                ForgetSpike(ref replica);
                SetLive(node, ref replica, live: true);
                ExpectNothing(ref replica);
                Unpin(node, ref replica);
                if (SyncsAtTimes)
                {
                    PinSynced(node, ref replica);
                }

                break;
            case ReplicaState.InSync:
                LeaveForNewTerm(node, ref replica);
                break;
            case ReplicaState.PromotionHold:
                Enter(node, ref replica, ReplicaState.Lagging, Cause.PrimaryChanged);
                replica.SessionEndedS = _s.NowS;
                break;
            default:
                replica.NotBeforeS = Branchless.Max(replica.NotBeforeS, _s.NowS + PlanningS);
                break;
        }

        if (replica.State == ReplicaState.Lagging && replica.Reachable && replica.Known)
        {
            BeginHandshake(ref replica);
        }
    }

    private void LeaveForNewTerm(int node, ref Replica replica)
    {
        ExpectNothing(ref replica);
        var excluded = Excludes(node, ViewContact(in replica));
        Enter(node, ref replica, excluded ? ReplicaState.Degraded : ReplicaState.Lagging, Cause.PrimaryChanged);
        PlanOrder(ref replica);
        replica.RefusedAtS = double.NaN;
        BeginEpisode(node, ref replica);
        if (excluded)
        {
            Note(node, Cause.DegradedExcluded);
            NoteRebuildCause(node, Cause.DegradedExcluded);
        }
    }
}
