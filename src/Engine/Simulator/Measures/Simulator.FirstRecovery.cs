using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §11: episodes, the first recovery, and the best one for the WAL that was kept.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool IsFirstRecovery(int node) => Scopes.Measures<TScope>() && node == _s.FirstReplica && !_s.FirstIsOver;

    private void NoteRebuildCause(int node, Cause cause)
    {
        if (IsFirstRecovery(node) && !_s.FirstHasRebuildCause)
        {
            _s.FirstHasRebuildCause = true;
            _s.FirstRebuildCause = cause;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void BeginEpisode(int node, ref Replica replica)
    {
        replica.AnchorS = _s.NowS;
        replica.Sessions = 0;
        replica.Attempts = 0;
        replica.StaleRetries = 0;
        replica.SessionEndedS = double.NegativeInfinity;
        var isFirst = _s.FirstReplica < 0;
        _s.FirstReplica = isFirst ? node : _s.FirstReplica;
        _s.FirstStreamEndedS = isFirst ? replica.StreamEndedS : _s.FirstStreamEndedS;
        if (Scopes.Measures<TScope>() && !double.IsNaN(replica.ReachableAgainS))
        {
            // The replica was reachable again before it left sync; its position is known only now.
            replica.GapWhenReachable = Math.Floor(HeadAt(replica.ReachableAgainS)) - replica.Position.Value;
            if (isFirst)
            {
                MeasureReachable(in replica);
            }
        }
    }

    /// <summary>
    /// If the first replica left sync only because the primary now being replaced was lost, the old primary's recovery is measured instead.
    /// </summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void MeasureReplacedInstead()
    {
        _s.FirstReplica = -1;
        _s.FirstIsOver = _s.FirstCaughtUp = _s.FirstRebuilt = _s.FirstHasRebuildCause = _s.NeedlessIfRebuilt = false;
        _s.Best.Reset();
        _s.Outcome.BacklogEntries = _s.Outcome.RecoveryS = _s.Outcome.HoldS = double.NaN;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void EndEpisode(int node, ref Replica replica)
    {
        var recoveryS = _s.NowS - replica.ReachableAgainS;
        if (!(_s.Outcome.WorstRecoveryS >= recoveryS) && !double.IsNaN(recoveryS))
        {
            _s.Outcome.WorstRecoveryS = recoveryS;
        }

        if (IsFirstRecovery(node))
        {
            _s.FirstIsOver = true;
            _s.Outcome.RecoveryS = recoveryS;
            _s.Outcome.HoldS = double.IsNaN(recoveryS) ? double.NaN : _s.NowS - replica.HoldSinceS;
        }

        if (replica.ExpectsOverdue)
        {
            // A spike that began during PromotionHold causes the next episode.
            replica.ReachableAgainS = replica.Is(Hindrances.Slow) ? double.NaN : replica.ReachableSinceS;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void BecomeReachable(int node, ref Replica replica)
    {
        replica.ReachableSinceS = _s.NowS;
        if (!Scopes.Measures<TScope>() || !double.IsNaN(replica.ReachableAgainS))
        {
            return;
        }

        replica.ReachableAgainS = _s.NowS;
        replica.GapWhenReachable = Math.Floor(_s.HeadEntries) - replica.Position.Value;
        replica.AdmittedWhenReachable = HeadRatePerS;
        replica.CatchupWhenReachable = _s.Parameters.CatchupRatePerS;
        replica.PayloadMarkWhenReachable = _s.PayloadMarkLsn;
        if (IsFirstRecovery(node) && replica.State != ReplicaState.InSync)
        {
            MeasureReachable(in replica);
        }
    }

    /// <summary>Measures the start of the first recovery: now, or earlier if the replica was back before it left sync.</summary>
    private void MeasureReachable(in Replica replica)
    {
        var atS = replica.ReachableAgainS;
        var head = HeadAt(atS);
        var backlog = Branchless.Max(0, Math.Floor(head) - replica.Position.Value);
        _s.Outcome.BacklogEntries = backlog;

        var copyS = FastestCopyS(in replica, head, replica.AdmittedWhenReachable);
        _s.NeedlessIfRebuilt = IsCatchupFaster(in replica, backlog, copyS, replica.AdmittedWhenReachable);

        var behind = StreamsBesideCopy ? double.NegativeInfinity : _s.SnapshotLagEntries + (_s.HighestCatchupPerS * copyS);
        _s.Best.Begin(atS, head, replica.Position.Value, CouldCatchUp(in replica, backlog), _s.HighestCatchupPerS, copyS, behind);
        if (SharesLink)
        {
            _s.SharedCopies.BeginBest(atS, BytesToCopy(in replica, head));
        }

        if (atS <= _s.HeadMotion.SinceS)
        {
            FollowBestFrom(atS, replica.AdmittedWhenReachable);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly double BytesToCopy(in Replica replica, double head) =>
        _s.Parameters.CopyBytesAfter(Branchless.Max(0, head - replica.MissesFromLsn));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly double FastestCopyS(in Replica replica, double head, double admittedPerS)
    {
        var copyBytes = BytesToCopy(in replica, head);
        var bytesPerS = TScope.AllRules ? _s.HighestRebuildBytesPerS : _s.Parameters.RebuildRateBytesPerS;
        return SharesLink ? _s.Parameters.SharedCopyS(copyBytes, bytesPerS, admittedPerS) : copyBytes / bytesPerS;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool IsCatchupFaster(in Replica replica, double backlog, double copyS, double admittedPerS)
    {
        // gap/(c − w) < S/b + (L + w·S/b)/(c − w), multiplied out, because a division would decide ties by its
        // rounding.
        var replayedMeanwhile = StreamsBesideCopy
            ? (replica.CatchupWhenReachable - admittedPerS) * copyS
            : _s.SnapshotLagEntries + (replica.CatchupWhenReachable * copyS);
        return replica.DiskValid && replica.Position.Value >= replica.PayloadMarkWhenReachable
            && backlog <= _s.KeepEntries && replica.CatchupWhenReachable > admittedPerS && backlog < replayedMeanwhile;
    }

    /// <summary>
    /// If commits no longer wait for the replicas that start out of sync, the limit on writes in flight ends. The first recovery is then
    /// judged by the offered rate, not by the limited one from before the trial.
    /// </summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void JudgeNeedlessAtStart()
    {
        if (WatchesInFlight && !WaitsForReplicas)
        {
            ref var first = ref _s.Replicas[_s.FirstReplica];
            var copyS = FastestCopyS(in first, _s.HeadEntries, _s.OfferedPerS);
            _s.NeedlessIfRebuilt = IsCatchupFaster(in first, _s.Outcome.BacklogEntries, copyS, _s.OfferedPerS);
        }
    }

    /// <summary>Whether the hypothetical catch-up has a valid disk and the WAL that it needs.</summary>
    private bool CouldCatchUp(in Replica replica, double gapEntries) =>
        replica.DiskValid && (gapEntries <= _s.KeepEntries || replica.Position.Value >= Math.Floor(TailEntries));

    /// <summary>Rechecks the hypothetical catch-up: a new term's head may be further back, or its WAL reach further.</summary>
    private void JudgeBestAgain()
    {
        if (_s.Best.Open && !_s.FirstIsOver)
        {
            ref var first = ref _s.Replicas[_s.FirstReplica];
            _s.Best.AllowCatchUp(CouldCatchUp(in first, Math.Floor(_s.HeadEntries) - first.Position.Value));
        }
    }

    /// <summary>
    /// Rechecks the hypothetical catch-up when another replica starts out of sync: the commit, and with it the kept WAL, may now reach
    /// further back.
    /// </summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void JudgeBestByCommit()
    {
        if (_s.Best.Open && !Committing)
        {
            ref var first = ref _s.Replicas[_s.FirstReplica];
            _s.Best.AllowCatchUp(first.DiskValid && first.Position.Value >= UncommittedFromLsn());
        }
    }

    /// <summary>
    /// Advances the best recovery through the head's motions since <paramref name="atS"/>, except the current one. The head's rate may have
    /// changed at that very moment; <paramref name="admittedPerS"/> is the rate before.
    /// </summary>
    private void FollowBestFrom(double atS, double admittedPerS)
    {
        var motion = _s.Head.MotionAt(atS, out var motionEndsS);
        FollowBest(atS, in motion, BarrierEntries(admittedPerS));
        while (motionEndsS < double.PositiveInfinity && _s.Best.Open)
        {
            FollowBest(motionEndsS, in motion, BarrierEntries(motion.RatePerS));
            motion = _s.Head.MotionAt(motionEndsS, out motionEndsS);
        }
    }

    /// <summary>Advances the best recovery along the head's current motion.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void FollowBest(double untilS)
    {
        if (Scopes.Measures<TScope>() && _s.Best.Open)
        {
            FollowBest(untilS, in _s.HeadMotion, BarrierEntries(HeadRatePerS));
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void FollowBest(double untilS, in Motion head, double barrierEntries)
    {
        if (SharesLink)
        {
            RetimeBestCopy(head.RatePerS);
        }

        _s.Best.Follow(untilS, in head, barrierEntries);
    }

    private static double HighestRate(FaultKind kind, double atStart, ReadOnlySpan<Fault> timeline)
    {
        var highest = atStart;
        foreach (ref readonly var fault in timeline)
        {
            if (fault.Kind == kind)
            {
                highest = Branchless.Max(highest, fault.Value);
            }
        }

        return highest;
    }
}
