namespace WalSweep.Tests.Engine.Naive;

/// <summary>Which event is due first, and what handles it (spec/model.md §2).</summary>
internal sealed partial class NaiveTrial
{
    private enum Happening
    {
        Fault,
        InFlight,
        HeadBlocked,
        WalFull,
        WalSlow,
        Synced,
        RateLearned,
        Session,
        PinLimit,
        HistoryLost,
        TooSlow,
        HoldOver,
        Overdue,
        Expiry,
        Contact,
        Fence,
        Resume,
        Failover,
    }

    private bool FirstDue(out Happening happening, out Replica? replica)
    {
        replica = null;
        if (_nextFault < _timeline.Count && _faultTicks[_nextFault] == _now)
        {
            happening = Happening.Fault;
            return true;
        }

        if (InFlightEventIsDue() || HeadBlockedIsDue())
        {
            happening = _volume.Committing ? Happening.InFlight : Happening.HeadBlocked;
            return true;
        }

        if (WalFullIsDue())
        {
            happening = Happening.WalFull;
            return true;
        }

        if (WalSlowIsDue())
        {
            happening = Happening.WalSlow;
            return true;
        }

        if (_nextSync == _now)
        {
            happening = Happening.Synced;
            return true;
        }

        if (ReplayWatchIsOver || CopyWatchIsOver)
        {
            happening = Happening.RateLearned;
            return true;
        }

        foreach (var candidate in _replicas)
        {
            if (DataEventDue(candidate) is { } data)
            {
                (happening, replica) = (data, candidate);
                return true;
            }
        }

        foreach (var node in _nodes)
        {
            var candidate = node == _primary ? null : ReplicaOf(node);
            if ((candidate is null ? PrimaryTimerDue() : TimerDue(candidate)) is { } timer)
            {
                (happening, replica) = (timer, candidate);
                return true;
            }
        }

        happening = default;
        return false;
    }

    private Happening? DataEventDue(Replica r)
    {
        if (SessionEventIsDue(r))
        {
            return Happening.Session;
        }

        if (PinLimitIsDue(r))
        {
            return Happening.PinLimit;
        }

        return HistoryLostIsDue(r) ? Happening.HistoryLost : IsTooSlow(r) ? Happening.TooSlow : null;
    }

    private Happening? TimerDue(Replica r)
    {
        if (r.HoldEnds <= _now)
        {
            return Happening.HoldOver;
        }

        if (OverdueIsDue(r))
        {
            return Happening.Overdue;
        }

        if (ExpiryIsDue(r))
        {
            return Happening.Expiry;
        }

        return ContactIsDue(r) ? Happening.Contact : null;
    }

    private void Happen(Happening happening, Replica? replica)
    {
        switch (happening)
        {
            case Happening.Fault:
                Befall(_timeline[_nextFault++]);
                break;
            case Happening.InFlight:
                StopOrResumeInFlight();
                break;
            case Happening.HeadBlocked:
                _volume.Blocked = true;
                break;
            case Happening.WalFull:
                FillDevice();
                break;
            case Happening.WalSlow:
                SlowWrites();
                break;
            case Happening.Synced:
                Sync();
                break;
            case Happening.RateLearned:
                LearnByWatching();
                break;
            case Happening.Session:
                AdvanceSession(replica!);
                break;
            case Happening.PinLimit:
                LosePin(replica!, Cause.ReservationRevoked);
                break;
            case Happening.HistoryLost:
                Abort(replica!, Cause.HistoryLostMidway);
                break;
            case Happening.TooSlow:
                FallBehind(replica!);

                // The rate that it could not follow counts, even if its leaving lifts the limit on writes in flight.
                if (IsReachable(replica!) && replica!.NextRecovery is { ReachableAgain: null } next)
                {
                    NoteReachableAgain(next);
                }

                break;
            case Happening.HoldOver:
                EnterInSync(replica!);
                break;
            case Happening.Overdue:
                LeaveOverdue(replica!);
                break;
            case Happening.Expiry:
                LosePin(replica!, Cause.ReservationExpired);
                break;
            case Happening.Contact:
                Contact(replica!);
                break;
            case Happening.Fence:
                _measures.Words.Add("fenced");
                Note(_primary.Heard, "fenced without a control plane");
                CeaseServing();
                break;
            case Happening.Resume:
                Resume();
                break;
            default:
                FailOver();
                break;
        }
    }
}
