namespace WalSweep.Tests.Engine.Naive;

/// <summary>How a term begins and who is in it (spec/model.md §13), and what a trial starts with (§16).</summary>
internal sealed partial class NaiveTrial
{
    private const int _mostTerms = 64;

    private bool _outOfTerms;

    private Term CurrentTerm => _terms[^1];

    private void Promote(Report chosen)
    {
        if (_terms.Count == _mostTerms)
        {
            _outOfTerms = true;
            return;
        }

        var (old, next) = (_primary, chosen.Replica.Node);
        CeaseCommitting();
        var followers = _p.FollowsStalePrimaries && Serves
            ? _replicas.Where(r => r is { State: ReplicaState.InSync, Live: true } && r.Node != next).Select(r => r.Node).ToList()
            : [];
        var hadPins = CutOffAll();
        Acknowledge(CurrentTerm, _volume.Committed);
        if (Serves)
        {
            BecomeStale(followers);
        }

        old.Replaced = true;
        old.PossiblyCommitted = old.Content!.Last;
        StopFollowing(next);
        if (chosen.Replica.InEpisode)
        {
            chosen.Replica.Recovery!.EndedByPromotion = true;
            EndEpisode(chosen.Replica, 0);
        }

        next.Content ??= Content.Of(_safety.FirstLsn, Content.NothingBefore(CurrentTerm.Number + 1), chosen.Last);
        var start = next.Content.Last;
        var tail = Math.Min(start, Math.Max(start - _p.AlwaysKept, next.BaseClaims));
        var committed = Math.Min(_volume.Committed, start);
        var oldReplica = new Replica(old) { Live = false, Position = old.Content.Last, NextRecovery = new Recovery() };
        var others = _replicas.Where(r => r.Node != next).ToArray();
        _measures.Promotions++;
        _measures.Record(Cause.Promoted);
        _primary = next;
        _replicas = [.. others.Append(oldReplica).OrderBy(r => r.Node.Number)];
        BeginTerm(CurrentTerm.Epoch + 1, tail, committed);
        foreach (var r in _replicas.Where(r => _p.HandsOverReservations && (r == oldReplica || hadPins.Contains(r))))
        {
            ReserveAfterPromotion(r, r == oldReplica ? "the primary is replaced" : "a promotion ends its pin");
        }

        _measures.NoteReplaced(old);
        if (old.Blank)
        {
            LoseDisk(oldReplica);
        }

        LeaveForNewTerm(oldReplica);
        foreach (var r in others)
        {
            Join(r);
        }

        PinAtStartOfTerm();
        if (Hear(old))
        {
            _measures.Words.Add("blank primary replaced while it runs");
            ComeBack(old);
        }
    }

    /// <summary>Returns the replicas whose pins end.</summary>
    private List<Replica> CutOffAll()
    {
        Array.ForEach(_replicas, CutOff);
        var hadPins = _replicas.Where(r => r.HasPin).ToList();
        Note(_p.ReservesFromTheBreak && hadPins.Count > 0, "promotion ends a reservation");
        foreach (var r in _replicas)
        {
            r.HasPin = false;
            r.PinExpires = Grid.Never;
        }

        return hadPins;
    }

    private void CutOff(Replica r)
    {
        if (IsPresent(r))
        {
            LoseContact(r, crashed: false);
        }

        if (r.State == ReplicaState.InSync)
        {
            r.NextRecovery = new Recovery();
        }
    }

    /// <summary>The primary resumes from the end of its disk, in a new term.</summary>
    private void Resume()
    {
        if (_terms.Count == _mostTerms)
        {
            _outOfTerms = true;
            return;
        }

        _measures.Words.Add("resumed");
        Note(_p.ReservesFromTheBreak && _replicas.Any(r => r.HasPin), "reservation outlasts a restart in place");
        Acknowledge(CurrentTerm, _volume.Committed);
        var start = _primary.Content!.Last;
        BeginTerm(CurrentTerm.Epoch + (_p.ResumesInNewEpoch ? 1 : 0), Math.Min(_volume.Tail, start), Math.Min(_volume.Committed, start));
        foreach (var r in _replicas)
        {
            Join(r);
        }

        PinAtStartOfTerm();
    }

    private void BeginTerm(int epoch, double tail, double committed)
    {
        var start = _primary.Content!.Last;
        _volume = new Volume(_p, _start, _now, start, 0)
        {
            Committed = committed,
            Committing = false,
            Base = _primary.BaseClaims,
            Offered = _volume.Offered,
            Admitted = _volume.Admitted,
        };
        _volume.Tail = Math.Min(tail, _volume.KeptForCommit);
        _established &= !_p.EstablishesEpochs || epoch == CurrentTerm.Epoch;
        _sendsHeartbeats = false;
        _terms.Add(new Term(_terms.Count, epoch, _primary, _primary.Content.CopyUpTo(start), committed, _volume));
        _primary.Epoch = epoch;
        _leads = true;
        _fenced = false;
        TendLease();
        _awaitingResume = false;
        _mayAskForPrimary = true;
        _inSyncMembers = 0;
        _limitsInFlight = false;
        foreach (var r in _replicas)
        {
            r.MissesFrom = double.NegativeInfinity;
        }

        foreach (var r in _replicas.Where(r => r.InEpisode && r.DiskValid && r.Recovery!.ReachableAgain is not null))
        {
            if (start - r.Position <= _p.Keep || r.Position >= Math.Floor(_volume.Tail))
            {
                r.Recovery!.CatchupPossibleFrom ??= _now;
            }
        }
    }

    private void Join(Replica r)
    {
        r.LinkBrokeAt = -Grid.Never;
        if (_p.FollowsAnyPrimary && r is { State: ReplicaState.InSync, Known: true, Node.Blank: false } && IsReachable(r)
            && r.Position >= _volume.Head)
        {
            GoLive(r, _now);
        }
        else if (r.State is ReplicaState.InSync or ReplicaState.PromotionHold)
        {
            LeaveForNewTerm(r);
        }

        ComeBack(r);
        if (IsReachable(r) && r.Recovery is { ReachableAgain: null } recovery)
        {
            recovery.TailOfNewTerm = _volume.Tail;
            recovery.PositionWhenJoined = r.Position;
        }

        if (r.State is ReplicaState.NeedsRebuild or ReplicaState.Degraded)
        {
            var staysRefused = r.LastOrderRefused && r.AskAgainAt == Grid.Never && OfferedNow == _volume.Offered;
            r.NotBefore = staysRefused ? r.NotBefore : Math.Max(r.NotBefore, _now + _p.OrderDelay);
        }
        else if (r.State == ReplicaState.Lagging && r.Known && IsReachable(r))
        {
            StartHandshake(r);
        }
    }

    /// <summary>In sync with the primary before is not in sync with this one. V1 excludes without asking.</summary>
    private void LeaveForNewTerm(Replica r)
    {
        _measures.Record(Cause.PrimaryChanged);
        if (_p.Excludes && r.State == ReplicaState.InSync)
        {
            Leave(r, ReplicaState.Degraded, Cause.DegradedExcluded);
        }
        else
        {
            Leave(r, ReplicaState.Lagging, Cause.PrimaryChanged);
        }
    }

    /// <summary>The primary streams to it; a spike that was over when the session's barrier was sent concerns the stream no more.</summary>
    private void GoLive(Replica r, long barrierSentAt)
    {
        r.Node.Link.ForgetSpikesBefore(barrierSentAt);
        r.Live = true;
        r.Node.Blank = false;
        r.StreamedFrom = _volume;
        r.HeldWhenSessionBegan = r.Node.Content!.Last;
        r.Node.Epoch = CurrentTerm.Epoch;
        r.OverdueLookFrom = Grid.Never;
        r.WithdrawUntil = -Grid.Never;
        r.LinkBrokeAt = -Grid.Never;
        r.NextRecovery = null;
        r.HasPin = false;
        r.PinExpires = Grid.Never;
        if (_p.KeepsUntilSynced)
        {
            PinSynced(r);
        }
    }

    /// <summary>What the primary writes, live replicas receive and others replay is on their disks.</summary>
    private void TakeWhatCame()
    {
        if (_primary.ProcessUp && !_awaitingResume)
        {
            _primary.Content!.Write(CurrentTerm.Number, Math.Floor(_volume.Head));
        }

        foreach (var r in _replicas)
        {
            if (r.Live || r.Replaying)
            {
                r.Node.Content!.Take(_primary.Content!, Math.Floor(PositionOf(r)));
            }

            TakeFromStalePrimaries(r.Node);
        }
    }

    /// <summary>
    /// V1.5 compares epochs entry by entry; what a node holds of the present epoch beyond the primary's last entry looks right to it.
    /// </summary>
    private bool IsDivergent(Replica r)
    {
        var (mine, primarys) = (r.Node.Content!, _primary.Content!);
        for (var lsn = _safety.FirstLsn; lsn <= mine.Last; lsn++)
        {
            if (EpochOf(mine[lsn]) != (lsn <= primarys.Last ? EpochOf(primarys[lsn]) : CurrentTerm.Epoch))
            {
                return true;
            }
        }

        return false;
    }

    private int EpochOf(int term) => _terms[Math.Abs(term)].Epoch;

    /// <summary>
    /// At a handshake: V2 truncates to where the node's content leaves that of the primary; the others know of nothing beyond the head.
    /// </summary>
    private void SetBack(Replica r)
    {
        if (_p.Truncates && r.DiskValid)
        {
            var agreed = r.Node.Content!.AgreesUpTo(_primary.Content!);
            if (agreed < r.Node.Content.Last)
            {
                _measures.Words.Add("truncated");
            }

            if (agreed == double.NegativeInfinity)
            {
                r.Position = Math.Min(r.Position, Math.Floor(_volume.Head));
                r.Node.PossiblyCommitted = double.NegativeInfinity;
                r.Node.BaseClaims = r.Position;
                StopFollowing(r.Node);
                LoseDisk(r);
                return;
            }

            r.Node.Content.Cut(agreed);
            JoinStreams(r.Node);
            r.Position = Math.Min(r.Position, agreed);
            r.Node.PossiblyCommitted = Math.Min(r.Node.PossiblyCommitted, r.Position);
        }
        else
        {
            r.Position = Math.Min(r.Position, Math.Floor(_volume.Head));
            r.Node.PossiblyCommitted = Math.Min(r.Node.PossiblyCommitted, Math.Floor(_volume.Head));
        }
    }

    /// <summary>A replica that starts out of sync has no stream, and has acknowledged nothing beyond its position.</summary>
    private void StartOutOfSync()
    {
        foreach (var fault in _timeline.Where(fault => fault.Kind is FaultKind.StartsLagging or FaultKind.StartsNeedingRebuild))
        {
            var r = ReplicaOf(_nodes[fault.Node]);
            r.Live = false;
            r.StartsOutOfSync = true;
            r.Position = fault.Kind == FaultKind.StartsLagging ? Math.Floor(-fault.Value) : Math.Floor(-_p.SnapshotLag);
            r.MissesFrom = fault.Kind == FaultKind.StartsLagging ? r.Position : double.NegativeInfinity;
            r.AcknowledgedFrozen = r.Position;
            r.Node.Content = Content.Of(_safety.FirstLsn, 0, r.Position);
        }
    }

    private void LeaveAtStart(Replica r, bool needsRebuild)
    {
        r.StartsOutOfSync = false;
        r.NextRecovery = new Recovery();
        NoteReachableAgain(r.NextRecovery);
        if (needsRebuild)
        {
            r.Node.BaseClaims = r.Position;
            LoseDisk(r);
            Leave(r, ReplicaState.Lagging, Cause.StartedSo);
            r.Recovery!.RebuildCause = Cause.NotRetained;
            NeedRebuild(r, Cause.StartedSo);
        }
        else
        {
            Leave(r, OutOfSync, Cause.StartedSo);
            if (_p.Excludes)
            {
                _measures.Record(Cause.DegradedExcluded);
            }

            PinWhatTheStreamHeld(r);
            if (_p.ReservesFromTheBreak)
            {
                // Unlike V1.5's pin, a reservation counts for the best recovery.
                r.Recovery!.Tail = _volume.Tail;
            }
        }

        ComeBack(r);
    }
}
