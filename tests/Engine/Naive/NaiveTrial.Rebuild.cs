namespace WalSweep.Tests.Engine.Naive;

/// <summary>Contacts and rebuilds: probe, address refresh, registration, order, copy (spec/model.md §8).</summary>
internal sealed partial class NaiveTrial
{
    /// <summary>The present rebuild_rate, in bytes per tick.</summary>
    private double _rebuildRate;

    private bool IsControlCycle => _controlPlaneUp && (_now - _p.ControlPhase) % _p.ControlCycle == 0;

    private bool OrderBringsAddress => !_p.OrchestratesRebuilds && !_p.Registers;

    private bool ContactIsDue(Replica r) => r.State switch
    {
        ReplicaState.InSync or ReplicaState.PromotionHold => RefreshOrRegistrationIsDue(r),
        ReplicaState.Lagging => RefreshOrRegistrationIsDue(r) || ProbeIsDue(r),
        ReplicaState.Degraded or ReplicaState.NeedsRebuild => (!OrderBringsAddress && RefreshOrRegistrationIsDue(r)) || OrderIsDue(r),
        _ => false,
    };

    private bool RefreshOrRegistrationIsDue(Replica r)
    {
        if (r.Known || !IsPresent(r))
        {
            return false;
        }

        if (_p.Registers)
        {
            return _controlPlaneUp && _now >= r.UpSince + _p.RegistrationDelay;
        }

        var isDue = IsControlCycle && _now >= r.UpSince + _p.HeartbeatDelay;
        if (isDue && r.RestartUnnoticed)
        {
            _measures.Words.Add("restart unnoticed");
        }

        return isDue && !r.RestartUnnoticed;
    }

    private bool ProbeIsDue(Replica r) =>
        IsReachable(r) && r.HandshakeEnds == Grid.Never && IsProbeTime(r) && MayBeProbed(r) && ClientsWriteEnoughToProbe();

    private bool MayBeProbed(Replica r)
    {
        var triesOldAddress = !r.Known && _p.ProbesWithoutControlPlane && !_controlPlaneUp;
        Note(triesOldAddress && r.Moved, "no probe at a new address");
        return r.Known || (triesOldAddress && !r.Moved);
    }

    private bool ClientsWriteEnoughToProbe()
    {
        if (_volume.Offered < _p.ProbeFromRate && _established)
        {
            _measures.Words.Add("no probe");
            return false;
        }

        return true;
    }

    private bool OrderIsDue(Replica r)
    {
        if (!IsReachable(r) || _now < r.NotBefore || (_p.RecoversInTurn && _replicas.Any(other => other.Copying)))
        {
            return false;
        }

        return _p.OrchestratesRebuilds
            ? r.Known && _controlPlaneUp && _now >= r.AskAgainAt && _now >= ContactForOrder(r)
            : (r.Known || OrderBringsAddress) && IsControlCycle && _now >= r.AskAgainAt
                && _now >= r.ReachableSince + _p.HeartbeatDelay;
    }

    /// <summary>
    /// Of an orchestrator: the registration or the address refresh, or the first probe time after the link or the spike ended, whichever
    /// made it reachable last.
    /// </summary>
    private long ContactForOrder(Replica r)
    {
        if (r.RegisteredAt >= r.ReachableSince)
        {
            return r.RegisteredAt;
        }

        var contact = r.Anchor + _p.ReconnectInterval;
        while (contact < r.ReachableSince)
        {
            contact += _p.ReconnectInterval;
        }

        return contact;
    }

    private void Contact(Replica r)
    {
        if (RefreshOrRegistrationIsDue(r) && !(r.State is ReplicaState.NeedsRebuild or ReplicaState.Degraded && OrderBringsAddress))
        {
            r.Known = true;
            r.RegisteredAt = _now;
            if (_p.Registers)
            {
                Register(r);
            }
        }
        else if (r.State == ReplicaState.Lagging)
        {
            Note(!r.Known, "probed without the control plane");
            r.Known = true;
            if (_p.Excludes)
            {
                _measures.Words.Add("excluded at a probe");
                Enter(r, ReplicaState.Degraded, Cause.DegradedExcluded);
            }
            else
            {
                StartHandshake(r);
            }
        }
        else
        {
            Order(r);
        }
    }

    private void Register(Replica r)
    {
        if (r.State is ReplicaState.InSync or ReplicaState.PromotionHold)
        {
            Leave(r, ReplicaState.Lagging, Cause.Registered);
        }

        if (r.State == ReplicaState.Lagging && IsReachable(r))
        {
            StartHandshake(r);
        }
    }

    private void StartHandshake(Replica r) => r.HandshakeEnds = _now + RoundTripNow(r);

    private void Order(Replica r)
    {
        r.Known = true;
        if (r.State == ReplicaState.Degraded && !r.Node.Blank && ObjectionToGap(r) is null)
        {
            TakeBack(r);
            return;
        }

        if ((_p.RefusesCopies && _baseIsNewer) || RefusesCopy(r))
        {
            _orderWasRefused = true;
            r.LastOrderRefused = true;
            r.RefusedAt = _now;
            r.AskAgainAt = Grid.Never;
            _measures.Record(_baseIsNewer ? Cause.BaseRefused : Cause.ReservationRefused);
            return;
        }

        r.LastOrderRefused = false;
        r.AskAgainAt = -Grid.Never;
        Enter(r, ReplicaState.Rebuilding, Cause.RebuildOrdered);
        _measures.Rebuilds++;
        r.Recovery!.BeganRebuild = true;
        StopFollowing(r.Node);
        SetOldDiskAside(r);
        r.Position = Math.Floor(_volume.Head - _p.SnapshotLag);
        r.HasPin = false;
        r.Position = _p.StreamsBesideCopies ? r.Position : Math.Max(r.Position, Math.Floor(Math.Max(_volume.Tail, LowestKept())));
        r.Node.BaseClaims = r.Position;
        r.BaseIsNewer = _baseIsNewer;
        LoseDisk(r);
        StartReplenishing(r);
        r.CopiedBytes = r.MostCopiedBytes = 0;
        r.BytesToCopy = BytesToCopy(r);
        r.HeadAtCopyStart = _volume.Head;
        r.WriteLimit = _p.PacesCopiesByEstimate ? LimitOfCopy(r)!.Value : _noLimit;
        r.Copying = true;
        if (!_p.StreamsBesideCopies)
        {
            StartPin(r);
        }

        r.PinExpires = _p.Reserves && _p.RebuildReservationTtl != Grid.Never ? _now + _p.RebuildReservationTtl : Grid.Never;
    }

    /// <summary>A Degraded replica needs no copy after all (§8, §17).</summary>
    private void TakeBack(Replica r)
    {
        r.LastOrderRefused = false;
        if (Gap(r) > 0 || (!_p.FollowsAnyPrimary && _terms.Count > 1))
        {
            _measures.Words.Add("excluded replica catches up");
            Enter(r, ReplicaState.Lagging, Cause.GapRecoverable);
            StartHandshake(r);
        }
        else
        {
            r.PinExpires = Grid.Never;
            Enter(r, ReplicaState.CatchingUp, Cause.NothingMissed);
            StartBarrier(r);
        }
    }

    private bool RefusesCopy(Replica r) => _p.PacesCopiesByProgress ? !GrantsCopyByProgress(r) : !WouldGrantCopy(r);

    /// <summary>Whether an order would be granted, if the base were right and no writes waited.</summary>
    private bool WouldGrantCopy(Replica r) =>
        _p.PacesCopiesByProgress ? JudgeCopy(r).Granted
        : _p.PacesCopiesByEstimate ? LimitOfCopy(r) is not null
        : !(_p.RefusesCopies && RebuildWouldPinTooMuch(r));

    /// <summary>The whole volume, or only the blocks of what it has missed until now.</summary>
    private double BytesToCopy(Replica r) => _p.BytesToCopy(_volume.Head - r.MissesFrom);

    /// <summary>snapshot_lag + offered × copied bytes ÷ rebuild_rate > rebuild_reservation, without the division's rounding.</summary>
    private bool RebuildWouldPinTooMuch(Replica r) =>
        !_p.StreamsBesideCopies && !double.IsPositiveInfinity(_p.RebuildReservationEntries)
        && _volume.Offered * BytesToCopy(r) > (_p.RebuildReservationEntries - _p.SnapshotLag) * BelievedRebuildRate;

    /// <summary>Copies and decisions read the new rate from here on. Only a rise makes anybody ask again (§9).</summary>
    private void ChangeRebuildRate(double bytesPerTick)
    {
        var rises = bytesPerTick > _rebuildRate;
        var isRefused = _replicas.Any(r => r.State == ReplicaState.NeedsRebuild && r.LastOrderRefused && r.AskAgainAt == Grid.Never);
        var copies = _replicas.Count(r => r.Copying);
        (bool Holds, string Word)[] cases =
        [
            (copies > 0, rises ? "copy sped up" : "copy slowed"),
            (copies > 1, "shared copies change rate"),
            (isRefused, rises ? "rate rises after a refusal" : "rate falls after a refusal"),
            (_replicas.Any(r => r.Replaying), "rebuild rate changes during a replay"),
        ];
        foreach (var (_, word) in cases.Where(one => one.Holds && bytesPerTick != _rebuildRate))
        {
            _measures.Words.Add(word);
        }

        _rebuildRate = bytesPerTick;
        if (rises)
        {
            AskAgainForRefusedOrders();
        }
    }

    /// <summary>
    /// A refused order is asked for again at the first whole number of backoffs at or after a change of the offered rate, a rise of
    /// rebuild_rate, or the end of a newer base.
    /// </summary>
    private void AskAgainForRefusedOrders()
    {
        foreach (var r in _replicas)
        {
            if (r.LastOrderRefused && r.AskAgainAt == Grid.Never)
            {
                r.AskAgainAt = r.RefusedAt + _p.RebuildBackoff;
                while (r.AskAgainAt < _now)
                {
                    r.AskAgainAt += _p.RebuildBackoff;
                }
            }
        }
    }

    private void FinishCopy(Replica r)
    {
        if (r.BaseIsNewer)
        {
            Abort(r, Cause.BaseFoundNewer);
            return;
        }

        if (_p.StreamsBesideCopies)
        {
            r.Position = Math.Max(r.Position, _volume.Head - OneBarrier(r));
        }
        else if (r.Position < Math.Floor(_volume.Tail))
        {
            Abort(r, Cause.HistoryLostMidway);
            return;
        }

        Enter(r, ReplicaState.CatchUpAfterRebuild, Cause.CopyComplete);
        r.DiskValid = true;
        r.Node.Content = _primary.Content!.CopyUpTo(r.Position);
        r.Node.SetHollow(_primary.HollowFrom, _primary.HollowTo);
        if (r.BytesToCopy < _p.VolumeBytes)
        {
            _measures.Words.Add("only changed blocks");
        }

        if (_p.AsksWhetherToGoOn || _p.ReservesFromTheBreak)
        {
            r.PinExpires = Grid.Never;
        }

        if (_p.StreamsBesideCopies)
        {
            NoteStreamedCopy(r);
            StartBarrier(r);
            return;
        }

        var gap = Gap(r);
        if (ObjectionToReplay(r, gap) is { } objection)
        {
            Abort(r, objection);
        }
        else
        {
            StartReplay(r, gap);
        }
    }

    private void NoteStreamedCopy(Replica r)
    {
        _measures.Words.Add("streamed copy");
        foreach (var (holds, word) in new[]
        {
            (_terms.Count > 1, "streamed copy in a later term"),
            (r.Node.AppliesAtMost < _volume.Admitted, "streamed copy to a slow replica"),
            (_replicas.Any(other => other != r && other.Rebuilds), "streamed copies together"),
            (_payloadsLostUpTo > r.Node.BaseClaims, "payloads lost beside a streamed copy"),
        })
        {
            if (holds)
            {
                _measures.Words.Add(word);
            }
        }
    }

    /// <summary>A rebuild that went wrong by itself; the last one permitted makes the replica Failed, or under V2.2 wait.</summary>
    private void FailAttempt(Replica r, Cause cause)
    {
        r.Attempts++;
        var copyWasComplete = FollowsCopy(r);
        EndRebuild(r, cause);
        Learn(copyWasComplete, copyRate: true, "failing");
        if (r.Attempts >= _p.RebuildAttempts && _p.NeverGivesUp)
        {
            _measures.Words.Add("tries again after the last attempt");
            r.NotBefore = _now + _p.RebuildBackoff;
        }
        else if (r.Attempts >= _p.RebuildAttempts)
        {
            Enter(r, ReplicaState.Failed, Cause.RebuildAttempts);
        }
    }

    private void EndRebuild(Replica r, Cause cause)
    {
        r.HasPin = false;
        r.PinExpires = Grid.Never;
        r.Replenishing = false;
        LoseDisk(r);
        TakeOldDiskBack(r);
        r.LastSessionEnd = _now;
        Enter(r, ReplicaState.NeedsRebuild, cause);
    }

    /// <summary>Nothing on its disk is valid any more.</summary>
    private static void LoseDisk(Replica r)
    {
        r.DiskValid = false;
        r.Node.Content = null;
        r.Node.ClearHollow();
    }
}
