namespace WalSweep.Tests.Engine.Naive;

/// <summary>Faults and what breaks with them (spec/model.md §4, §9).</summary>
internal sealed partial class NaiveTrial
{
    private void Befall(Fault fault)
    {
        switch (fault.Kind)
        {
            case FaultKind.WriteRate:
                _clientRate = _grid.PerTick(fault.Value, "a write rate");
                break;
            case FaultKind.CatchupRate:
                _catchupRate = _grid.PerTick(fault.Value, "a catch-up rate");
                break;
            case FaultKind.RebuildRate:
                ChangeRebuildRate(_grid.PerTick(fault.Value, "a rebuild rate"));
                break;
            case FaultKind.ControlPlaneDown:
                _controlPlaneUp = false;
                TendLease();
                break;
            case FaultKind.ControlPlaneUp:
                _controlPlaneUp = true;
                TendLease();
                break;
            case FaultKind.PayloadLoss:
                LosePayloads();
                break;
            case FaultKind.BaseNewerStart:
                _baseIsNewer = true;
                break;
            case FaultKind.BaseNewerEnd:
                _baseIsNewer = false;
                AskAgainForRefusedOrders();
                break;
            default:
                BefallNode(fault, _nodes[fault.Node]);
                break;
        }
    }

    private void BefallNode(Fault fault, Node node)
    {
        switch (fault.Kind)
        {
            case FaultKind.LinkDown:
                LoseLink(node);
                break;
            case FaultKind.LinkUp:
                node.LinkUp = true;
                Hear(node);
                ComeBack(node);
                break;
            case FaultKind.Crash:
                Crash(node);
                break;
            case FaultKind.DiskLoss:
                Crash(node);
                DestroyDisk(node);
                break;
            case FaultKind.RestartSameAddress or FaultKind.RestartNewAddress:
                Restart(node, fault.Kind == FaultKind.RestartSameAddress);
                break;
            case FaultKind.IsolationStart:
                node.Isolated = true;
                Hear(node);
                break;
            case FaultKind.IsolationEnd:
                node.Isolated = false;
                if (Hear(node))
                {
                    ComeBack(node);
                }

                break;
            case FaultKind.SpikeStart:
                StartSpike(node, _grid.Ticks(fault.Value, "a spike"));
                break;
            case FaultKind.SpikeEnd:
                EndSpike(node);
                break;
            case FaultKind.SlowStart:
                node.AppliesAtMost = _grid.PerTick(fault.Value, "what a slow node applies");
                break;
            case FaultKind.SlowEnd:
                node.AppliesAtMost = double.PositiveInfinity;
                break;
            default:
                LeaveAtStart(ReplicaOf(node), needsRebuild: fault.Kind == FaultKind.StartsNeedingRebuild);
                break;
        }

        if (fault.Kind is not (FaultKind.SpikeStart or FaultKind.SpikeEnd or FaultKind.SlowStart or FaultKind.SlowEnd))
        {
            _mayAskForPrimary = true;
        }
    }

    private void LoseLink(Node node)
    {
        node.LinkUp = false;
        Hear(node);
        if (node == _primary)
        {
            LoseContactWithAll();
        }
        else
        {
            LoseContact(ReplicaOf(node), crashed: false);
        }

        StopFollowing(node);
        LoseFollowers(node);
    }

    private void Crash(Node node)
    {
        if (node == _primary)
        {
            CrashPrimary();
            return;
        }

        node.ProcessUp = false;
        node.CrashedAt = _now;
        Hear(node);
        if (StalePrimaryOf(node) is { } stale)
        {
            Cease(stale, crashed: true);
        }

        LoseContact(ReplicaOf(node), crashed: true);
        StopFollowing(node);
    }

    private void Restart(Node node, bool sameAddress)
    {
        node.ProcessUp = true;
        if (node == _primary)
        {
            Hear(node);
            if (!_p.ResumesInNewEpoch && !node.Blank)
            {
                Resume();
            }
            else if (_p.ResumesEmpty)
            {
                ResumeEmpty();
            }

            return;
        }

        var r = ReplicaOf(node);
        r.RestartUnnoticed = (r.Known || r.RestartUnnoticed) && _now - node.CrashedAt < _p.RestartNotice;
        r.Moved = (r.Moved && !r.Known) || !sameAddress;
        r.Known = _p.RefreshesAddresses ? r.Known && sameAddress : !_p.Registers;
        Hear(node);
        ComeBack(node);
    }

    /// <summary>
    /// After a fault: notes whether the control plane hears the node. True if that tells a replaced primary that it has been replaced.
    /// </summary>
    private bool Hear(Node node)
    {
        var heard = node is { ProcessUp: true, LinkUp: true, Isolated: false } && !IsBlankPrimary(node);
        if (heard == node.Heard)
        {
            return false;
        }

        node.Heard = heard;
        TendLease();
        if (!heard)
        {
            node.LostSince = _now;
            return false;
        }

        node.HeardSince = _now;
        if (node == _primary)
        {
            return false;
        }

        if (StalePrimaryOf(node) is { } stale)
        {
            Cease(stale, crashed: false);
        }

        var wasReplaced = node.Replaced;
        node.Replaced = false;
        return wasReplaced;
    }

    /// <summary>A node is back, or with the primary all of them.</summary>
    private void ComeBack(Node node)
    {
        foreach (var r in _replicas)
        {
            if (r.Node == node || node == _primary)
            {
                ComeBack(r);
            }
        }
    }

    private void ComeBack(Replica r)
    {
        if (IsPresent(r))
        {
            r.UpSince = _now;
            NoteReachable(r);
        }
    }

    private void NoteReachable(Replica r)
    {
        if (IsReachable(r))
        {
            r.ReachableSince = _now;
        }
    }

    private void LoseContact(Replica r, bool crashed)
    {
        if (r.Live)
        {
            BreakLiveSession(r, crashed);
            return;
        }

        if (crashed && _now - r.LinkBrokeAt < _p.Fsync)
        {
            var durable = Math.Floor(r.StreamedFrom!.HeadAt(r.Node.Link.ReceivedAt(_now - _p.Fsync)));
            r.Position = Math.Min(r.Position, durable);
            r.MissesFrom = Math.Min(r.MissesFrom, durable);
            r.Node.Content?.Cut(Math.Max(r.Position, r.HeldWhenSessionBegan));
            if (_volume.Head - r.Position > _p.Capacity)
            {
                r.HasPin = false;
            }
            else if (r.HasPin)
            {
                Note(_p.ReservesFromTheBreak, "crash after a reservation");
                StartPin(r);
            }
        }

        CutSession(r);
    }

    private void BreakLiveSession(Replica r, bool crashed)
    {
        r.Live = false;
        r.StreamEnded = _now;
        r.Position = Math.Floor(crashed ? _volume.HeadAt(r.Node.Link.ReceivedAt(_now - _p.Fsync)) : Received(r));
        r.MissesFrom = r.Position;
        r.AcknowledgedFrozen = Math.Floor(_volume.HeadAt(r.Node.Link.Acknowledged));
        r.OverdueLookFrom = r.Node.Link.Acknowledged;
        r.WithdrawUntil = -Grid.Never;
        r.HoldEnds = Grid.Never;
        if (crashed)
        {
            r.Node.Content!.Cut(Math.Max(r.Position, r.HeldWhenSessionBegan));
        }
        else
        {
            r.LinkBrokeAt = _now;
        }

        r.Node.JoinedUpTo = r.Node.Content!.Last;
        PinWhatTheStreamHeld(r);
        r.NextRecovery = new Recovery();
    }

    private void NoteReachableAgain()
    {
        foreach (var r in _replicas)
        {
            if (IsReachable(r) && r.Recovery is { ReachableAgain: null } recovery)
            {
                NoteReachableAgain(recovery);
                Judge(r, recovery);
            }

            if (IsReachable(r) && r.NextRecovery is { ReachableAgain: null } next)
            {
                NoteReachableAgain(next);
            }
        }
    }

    private void NoteReachableAgain(Recovery recovery)
    {
        recovery.ReachableAgain = _now;
        recovery.HeadWhenReachable = _volume.Head;
        recovery.Admitted = _volume.Admitted;
        recovery.CatchupRate = _catchupRate;
        recovery.PayloadsLostUpTo = _payloadsLostUpTo;
    }

    /// <summary>
    /// What was missed when it was reachable again, seen from the position it has now: at that moment, or when it leaves InSync if that is
    /// later.
    /// </summary>
    private void Judge(Replica r, Recovery recovery)
    {
        recovery.JudgedAt = _now;
        recovery.HighestAdmittedWhenJudged = _volume.Admitted;
        recovery.Position = recovery.PositionWhenJoined ?? r.Position;
        recovery.Backlog = Math.Max(0, Math.Floor(recovery.HeadWhenReachable) - recovery.Position);
        recovery.Tail = recovery.TailOfNewTerm ?? _volume.Tail;
        recovery.DiskValid = r.DiskValid;
        recovery.BytesToCopy = _p.BytesToCopy(Math.Max(0, recovery.HeadWhenReachable - r.MissesFrom));
    }
}
