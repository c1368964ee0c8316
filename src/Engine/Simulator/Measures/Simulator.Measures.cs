using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §11: what is measured.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    /// <summary>Adds up the time spent in the replica's current state.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void CloseState(ref Replica replica)
    {
        var spentS = _s.NowS - replica.StateSinceS;
        replica.StateSinceS = _s.NowS;
        if (replica.State == ReplicaState.CatchingUp)
        {
            _s.Outcome.CatchupTimeS += spentS;
        }
        else if (replica.IsRebuild)
        {
            _s.Outcome.RebuildTimeS += spentS;
        }
    }

    /// <summary>For how much of a commit stall fewer nodes than promised have all acknowledged entries.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private double ExposedSeconds(double lengthS)
    {
        var missing = _s.PromisedCopies - _s.Live - PrimaryCopies;
        if (TScope.Failovers && missing > _s.ReplicaCount)
        {
            return lengthS;
        }

        // The commit stands still, so each further replica reaches it at some moment. The exposure ends when `missing` of them have. The
        // moments are negated to rank the earliest first.
        var moments = new Ranking();
        var holding = 0;
        for (var node = FirstNode; node <= LastNode; node++)
        {
            var afterS = HoldsCommittedAfterS(node, in ReplicaAt(node));
            holding += afterS == 0 ? 1 : 0;
            if (holding == missing)
            {
                // No other moments can be earlier.
                return 0;
            }

            moments.Include(-afterS);
        }

        return Branchless.Min(lengthS, -moments.NthLargest(missing));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double HoldsCommittedAfterS(int node, in Replica replica)
    {
        if (HasOldData(in replica) && OldDataHoldsCommitted(node))
        {
            return 0;
        }

        if (replica.Live || !replica.DiskValid
            || (TScope.Failovers && (replica.State == ReplicaState.Primary || replica.WholeUpToLsn < double.PositiveInfinity)))
        {
            return double.PositiveInfinity;
        }

        var behind = _s.Commit.Lsn - WholePosition(node, in replica);
        return behind <= 0 ? 0 : replica.Position.RatePerS > 0 ? behind / replica.Position.RatePerS : double.PositiveInfinity;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Finish()
    {
        for (var node = FirstNode; node <= LastNode; node++)
        {
            ref var replica = ref ReplicaAt(node);
            CloseState(ref replica);
            if (replica.Stage != SessionStage.None)
            {
                EndStage(node, ref replica);
            }

            if (MayHaveStaleAddress && !double.IsNaN(replica.StaleSinceS))
            {
                // What is due exactly at the horizon still happens.
                CloseStaleProbes(node, ref replica,
                    _s.Outcome.Ended is Ending.Stalled or Ending.Degraded or Ending.Unavailable ? Math.BitIncrement(_s.NowS) : _s.NowS);
            }
        }

        var (peakEntries, pinnedEntryS) = _s.Wal.Totals<TScope>(in _s);
        if (IsLaterTerm || PrimaryCopies == 0)
        {
            JudgeSafety();
        }

        _s.Outcome.UnavailableS += Serves ? 0 : _s.Role.UnservedForS(_s.NowS);
        ref var outcome = ref _s.Outcome;
        FollowBest(_s.Parameters.HorizonS);
        outcome.EndS = _s.NowS;
        outcome.BestRecoveryS = _s.Best.DurationS + _s.RoundTripS;
        outcome.WalPeakBytes = peakEntries * _s.Parameters.EntryBytes;
        outcome.WalPinnedByteS = (pinnedEntryS + WindowEntryS()) * _s.Parameters.EntryBytes;
        outcome.NeedlessRebuild = _s.FirstRebuilt && _s.NeedlessIfRebuilt;
        outcome.Path = FirstPath();
        outcome.Reason = FirstReason();
        var isDeclared = outcome.Ended is Ending.Completed or Ending.Failed || (outcome.Ended == Ending.Unavailable && _s.Role.FoundNobody);
        outcome.Explicit = isDeclared && Causes.AllExplicit(_s.CausesSeen) && outcome.LostEntries == 0 && outcome.LeakedEntries == 0;
    }

    /// <summary>The window's excess over the checkpoint window, integrated over the trial.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double WindowEntryS() =>
        KeepsWindow ? (_s.AlwaysKept - (_s.Parameters.CheckpointWindowBytes / _s.Parameters.EntryBytes)) * _s.NowS : 0;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private RecoveryPath FirstPath()
    {
        if (_s.FirstCaughtUp)
        {
            return _s.FirstRebuilt ? RecoveryPath.CatchupThenRebuild : RecoveryPath.Catchup;
        }

        return _s.FirstRebuilt ? RecoveryPath.Rebuild
            : _s.FirstReplica < 0 || _s.FirstIsOver ? RecoveryPath.NoGap
            : RecoveryPath.None;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Cause FirstReason()
    {
        if (!Serves && _s.Role.FoundNobody && !_s.FirstIsOver && _s.Outcome.Ended != Ending.EventBudget
            && (_s.FirstReplica < 0 || _s.Replicas[_s.FirstReplica].State != ReplicaState.Failed))
        {
            return Cause.NoEligibleCandidate;
        }

        if (_s.FirstReplica < 0 || _s.FirstIsOver)
        {
            return _s.FirstRebuilt ? _s.FirstRebuildCause
                : _s.FirstReplica < 0 && _s.Outcome.Ended == Ending.Unavailable ? Cause.Horizon
                : Cause.Recovered;
        }

        ref var replica = ref _s.Replicas[_s.FirstReplica];
        if (_s.Outcome.Ended == Ending.EventBudget)
        {
            return Cause.Horizon;
        }

        return replica.State switch
        {
            ReplicaState.Failed => Cause.RebuildAttempts,
            ReplicaState.NeedsRebuild or ReplicaState.Degraded when !double.IsNaN(replica.RefusedAtS) => Cause.ReservationRefused,
            ReplicaState.NeedsRebuild or ReplicaState.Degraded => replica.Reachable ? Cause.WaitingControlPlane : Cause.Horizon,
            ReplicaState.Lagging when replica.Reachable && !replica.Known =>
                replica.Route == RejoinRoute.AddressRefresh ? Cause.StaleAddress : Cause.WaitingControlPlane,
            _ => DeviceIsFull ? Cause.WalFull : Cause.Horizon,
        };
    }
}
