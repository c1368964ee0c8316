namespace WalSweep.Tests.Engine.Naive;

/// <summary>How a replica comes back: handshake, catch-up, final barrier (spec/model.md §8).</summary>
internal sealed partial class NaiveTrial
{
    private void Enter(Replica r, ReplicaState to, Cause cause)
    {
        _measures.Record(cause);
        r.State = to;
        r.StateSince = _now;
        r.EndSession();
        r.HoldEnds = Grid.Never;
        if (to is ReplicaState.Degraded or ReplicaState.NeedsRebuild)
        {
            r.NotBefore = _now + _p.OrderDelay;
            if (r.Recovery is { RebuildCause: null } recovery)
            {
                recovery.RebuildCause = to == ReplicaState.Degraded ? Cause.DegradedExcluded : cause;
            }
        }
    }

    private long RoundTripNow(Replica r) => _p.RoundTrip + (2 * r.Node.Link.Extra);

    private bool IsProbeTime(Replica r) => _now > r.Anchor && _now > r.LastSessionEnd && (_now - r.Anchor) % _p.ReconnectInterval == 0;

    private bool SessionEventIsDue(Replica r)
    {
        if (r.HandshakeEnds <= _now || r.BarrierEnds <= _now)
        {
            return true;
        }

        if (r.Copying)
        {
            return r.CopiedBytes >= r.BytesToCopy;
        }

        return r.Replaying && TargetIsReached(r);
    }

    private void AdvanceSession(Replica r)
    {
        if (r.HandshakeEnds <= _now)
        {
            r.HandshakeEnds = Grid.Never;
            FinishHandshake(r);
        }
        else if (r.BarrierEnds <= _now)
        {
            FinishBarrier(r);
        }
        else if (r.Copying)
        {
            FinishCopy(r);
        }
        else
        {
            ReachTarget(r);
        }
    }

    private void FinishHandshake(Replica r)
    {
        _measures.Reconnects++;
        HideStaleStreams(r.Node);
        SetBack(r);
        var gap = Gap(r);
        if (_p.ComparesEpochs && r.DiskValid && IsDivergent(r))
        {
            NeedRebuild(r, Cause.Divergent);
        }
        else if (ObjectionToGap(r) is { } refusal)
        {
            NeedRebuild(r, refusal);
        }
        else if (!HasHistory(r))
        {
            NeedRebuild(r, Cause.HistoryLostMidway);
        }
        else if (_p.ReplaysInRounds && r.Sessions >= _p.MaxSessions)
        {
            NeedRebuild(r, Cause.BudgetSessions);
        }
        else if (ObjectionToReplay(r, gap) is { } objection)
        {
            NeedRebuild(r, objection);
        }
        else
        {
            Note(_p.ReservesFromTheBreak && r.HasPin && gap > _p.AlwaysKept, "catch-up from a reservation");
            if (_p.Holds || _p.Reserves)
            {
                StartPin(r);
            }

            r.PinExpires = _p.Reserves && !_p.AsksWhetherToGoOn && _p.ReservationTtl != Grid.Never ? _now + _p.ReservationTtl : Grid.Never;
            Enter(r, ReplicaState.CatchingUp, Cause.GapRecoverable);
            r.Sessions++;
            StartReplenishing(r);
            if (gap > 0)
            {
                _measures.Catchups++;
                r.Recovery!.BeganCatchup |= !r.Recovery.BeganRebuild;
            }

            StartReplay(r, gap);
        }
    }

    private bool HasHistory(Replica r) => r.DiskValid && r.Position >= Math.Floor(_volume.Tail);

    /// <summary>Checks 2 to 4 of the handshake: why its gap cannot be replayed, or null.</summary>
    private Cause? ObjectionToGap(Replica r)
    {
        if (_p.RebuildsForAnyGap)
        {
            return Gap(r) > 0 ? Cause.DegradedExcluded : null;
        }

        if (!HasHistory(r))
        {
            var wasLookedForTooLong = !r.Node.Blank && r.StaleRetries > 0 && r.Recovery!.Backlog <= _p.Keep;
            return wasLookedForTooLong ? Cause.StaleAddress : Cause.NotRetained;
        }

        return !_p.ChecksSources ? null
            : r.Position < _payloadsLostUpTo ? Cause.PayloadLost
            : _p.Reserves && _volume.Head - r.Position - _p.AlwaysKept > _p.ReservationEntries ? Cause.ReservationRefused
            : null;
    }

    private void StartBarrier(Replica r)
    {
        r.Replaying = false;
        r.BarrierSentAt = _now;
        r.BarrierFails = RoundTripNow(r) > _p.BarrierTimeout;
        r.BarrierEnds = _now + (r.BarrierFails ? _p.BarrierTimeout : RoundTripNow(r));
    }

    private void FinishBarrier(Replica r)
    {
        if (r.BarrierFails)
        {
            CutSession(r);
            return;
        }

        r.EndSession();
        EndReplenishing(r);
        GoLive(r, r.BarrierSentAt);
        r.LastSessionEnd = _now;
        if (_p.HoldsBeforePromotion && _p.PromotionHold > 0)
        {
            Enter(r, ReplicaState.PromotionHold, Cause.BarrierAcknowledged);
            r.HoldStart = _now;
            r.HoldEnds = _now + _p.PromotionHold;
        }
        else
        {
            r.HoldStart = _now;
            EnterInSync(r);
        }
    }

    private void EnterInSync(Replica r)
    {
        Enter(r, ReplicaState.InSync, Cause.Recovered);
        EndEpisode(r, _now - r.HoldStart);
        r.Sessions = 0;
        r.Attempts = 0;
        r.StaleRetries = 0;
        r.LastOrderRefused = false;
    }

    private void EndEpisode(Replica r, long holdTicks)
    {
        var recovery = r.Recovery!;
        recovery.InSyncAgain = _now;
        recovery.HoldTicks = holdTicks;
        _measures.NoteRecovery(recovery);
        r.Recovery = null;
        r.InEpisode = false;
    }

    /// <summary>A break, or a final barrier that came too late, ends whatever session there is.</summary>
    private void CutSession(Replica r)
    {
        if (r.State == ReplicaState.CatchingUp)
        {
            EndReplenishing(r);
            r.Position = Math.Floor(r.Position);
            JoinStreams(r.Node);
            r.LastSessionEnd = _now;
            Enter(r, OutOfSync, Cause.SessionCut);
            if (_p.Holds && r.HasPin)
            {
                StartPin(r);
            }

            r.HasPin &= _p.Holds;
            r.PinExpires = _p.Holds && _p.RetentionTime != Grid.Never ? _now + _p.RetentionTime : Grid.Never;
            ReserveWithoutSession(r, "a catch-up is cut off");
        }
        else if (r.Rebuilds)
        {
            EndRebuild(r, Cause.SessionCut);
            r.NotBefore = _now + _p.RebuildBackoff;
        }
        else
        {
            r.HandshakeEnds = Grid.Never;
        }
    }

    /// <summary>
    /// The pin is at its limit or its time is up: it is dropped, and if it was reserved for a session, that is given up.
    /// </summary>
    private void LosePin(Replica r, Cause cause)
    {
        if (_p.Reserves && HasSession(r))
        {
            Abort(r, cause);
        }
        else
        {
            Note(_p.Reserves, $"reservation dropped at {(SecondLimitDecides(r) ? "its second limit" : r.ReservedUpTo)}");
            r.HasPin = false;
            r.PinExpires = Grid.Never;
        }
    }

    /// <summary>A session or a rebuild ends by itself.</summary>
    private void Abort(Replica r, Cause cause)
    {
        _measures.Aborts++;
        if (r.Rebuilds)
        {
            FailAttempt(r, cause);
            return;
        }

        EndReplenishing(r);
        r.Position = Math.Floor(r.Position);
        JoinStreams(r.Node);
        r.LastSessionEnd = _now;
        NeedRebuild(r, cause);
    }

    private void NeedRebuild(Replica r, Cause cause)
    {
        r.HasPin = false;
        r.PinExpires = Grid.Never;
        Enter(r, ReplicaState.NeedsRebuild, cause);
    }
}
