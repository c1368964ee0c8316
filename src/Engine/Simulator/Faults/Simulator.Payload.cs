using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §15 and §16: payloads outside the WAL, the base for rebuilds, and starting states.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    /// <summary>
    /// Payloads of entries up to the checkpoint are lost. Reservations keep theirs; other replays go on and do not
    /// notice.
    /// </summary>
    private void LosePayloads()
    {
        var markLsn = Math.Floor(_s.HeadEntries - _s.SnapshotLagEntries);
        if (!(_s.Parameters.ExtentFraction > 0) || markLsn <= _s.PayloadMarkLsn)
        {
            return;
        }

        _s.PayloadMarkLsn = markLsn;
        for (var node = FirstNode; node <= LastNode && !Reserves; node++)
        {
            ref var replica = ref ReplicaAt(node);
            if ((replica.Stage == SessionStage.Copy && !StreamsBesideCopy) || IsReplaying(in replica))
            {
                var lsn = Math.Floor(replica.Position.At(_s.NowS));
                replica.HollowSinceLsn = lsn < markLsn ? Branchless.Min(replica.HollowSinceLsn, lsn) : replica.HollowSinceLsn;
            }
        }
    }

    /// <summary>A session whose gap has already lost payloads is hollow from the start.</summary>
    private void ExpectHollow(ref Replica replica) =>
        replica.HollowSinceLsn = replica.Position.Value < _s.PayloadMarkLsn ? replica.Position.Value : double.PositiveInfinity;

    /// <summary>Ends the hollow stretch of a session at the replica's position.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void CloseHollow(ref Replica replica)
    {
        if (TScope.Failovers && replica.HollowSinceLsn < double.PositiveInfinity)
        {
            replica.Hollow =
                replica.Hollow.HullWith(new(replica.HollowSinceLsn, Branchless.Min(_s.PayloadMarkLsn, Math.Floor(replica.Position.Value))));
            replica.HollowSinceLsn = double.PositiveInfinity;
        }
    }

    private void ChangeBase(bool newer)
    {
        _s.BaseNewer = newer;
        Touch(Rules.WatchesForCopy || Rules.ReservesToBreakEven ? AllReplicas : 0);
        if (!newer)
        {
            AskAllAgain();
        }
    }

    /// <summary>
    /// Reschedules refused rebuilds. The verdict depends only on the offered rate and the base, so this runs when one of them changes.
    /// Asking every rebuild_backoff would fill hours with useless events.
    /// </summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void AskAllAgain()
    {
        for (var node = FirstNode; node <= LastNode; node++)
        {
            ref var replica = ref ReplicaAt(node);
            if (replica.State is ReplicaState.NeedsRebuild or ReplicaState.Degraded && replica.NotBeforeS == double.PositiveInfinity)
            {
                replica.NotBeforeS =
                    Periodic.FirstTick(replica.RefusedAtS, _s.Parameters.RebuildBackoffS, _s.NowS, double.NegativeInfinity);
                Touch(Only(node));
            }
        }
    }

    /// <summary>The initial commit: what the required replicas had acknowledged, including those that start out of sync.</summary>
    private void CommitAtStart()
    {
        if (AlwaysRequired > 0)
        {
            _s.Commit.StartAt(Math.Floor(AcknowledgedBy(AlwaysRequired, onlyInSync: false)));
            UpdateCommitting();
        }
    }

    private void StartOutOfSync(in Fault fault, ref Replica replica)
    {
        var node = fault.Node;
        var needsRebuild = fault.Kind == FaultKind.StartsNeedingRebuild;
        SetLive(node, ref replica, live: false);
        KeptWal.Place(ref replica, needsRebuild ? Math.Floor(-_s.SnapshotLagEntries) : -fault.Value, _s.NowS);
        replica.AcknowledgedLsn = replica.Position.Value;
        replica.StreamEndedS = _s.NowS;
        replica.MissesFromLsn = needsRebuild ? double.NegativeInfinity : replica.Position.Value;

        // Nothing is in flight that a crash could take back.
        replica.BrokenAtS = double.NegativeInfinity;
        CommitAtStart();
        JudgeBestByCommit();
        replica.ReachableAgainS = double.NaN;
        BecomeReachable(node, ref replica);
        var excluded = Excludes(node, ViewContact(in replica)) && !needsRebuild;
        Enter(node, ref replica, excluded ? ReplicaState.Degraded : ReplicaState.Lagging, Cause.StartedSo);
        PlanOrder(ref replica);
        if (needsRebuild)
        {
            InvalidateDisk(node, ref replica);
        }

        BeginEpisode(node, ref replica);
        if (needsRebuild)
        {
            Enter(node, ref replica, ReplicaState.NeedsRebuild, Cause.StartedSo);
            replica.NotBeforeS = _s.NowS + PlanningS;
        }
        else
        {
            HoldFor(node, ref replica);
            if (ReservesFromBreak && IsFirstRecovery(node))
            {
                _s.Best.AllowCatchUp(replica.Pinned);
            }
        }

        if (excluded)
        {
            Note(node, Cause.DegradedExcluded);
        }

        if (excluded || needsRebuild)
        {
            NoteRebuildCause(node, excluded ? Cause.DegradedExcluded : Cause.NotRetained);
        }

        JudgeNeedlessAtStart();
    }
}
