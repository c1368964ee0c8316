using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §4 and §9: what faults do, mainly to a live replica's stream.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ApplyFault(in Fault fault)
    {
        if (!HasSpikes && fault.Kind is FaultKind.SpikeStart or FaultKind.SpikeEnd)
        {
            // In this scope a spike is harmless, and hits a replica that is not tracked. Only the peak of WAL can depend on it.
            _s.InFlight.Expect(ratePerS: 0, extraS: fault.Kind == FaultKind.SpikeStart ? fault.Value : 0);
            return;
        }

        if (fault.NamesNode)
        {
            var node = AsConstant(fault.Node);
            if ((uint)node > (uint)LastNode)
            {
                // The caller owns the timeline, and has changed it since it was checked.
                ScenarioGuard.RefuseNode(_s.NextFault - 1, fault, _s.ReplicaCount);
            }

            Touch(Only(node));
            if (IsPrimary(node) || (TScope.Failovers && _s.ContactMatters))
            {
                ApplyFaultInFailover(in fault, ref ReplicaAt(node));
                return;
            }

            ApplyNodeFault(in fault, ref ReplicaAt(node));
            return;
        }

        switch (fault.Kind)
        {
            case FaultKind.WriteRate:
                _s.ClientsPerS = fault.Value;
                ExpectInFlight(fault.Value, extraS: 0);
                TakeClients();
                MoveStalePrimaries();
                return;
            case FaultKind.ControlPlaneDown:
                NoteHeartbeat();
                SetControlPlane(isDown: true);
                return;
            case FaultKind.ControlPlaneUp:
                _s.ControlPlaneSinceS = _s.NowS;
                SetControlPlane(isDown: false);
                return;
            case FaultKind.PayloadLoss:
                LosePayloads();
                return;
            case FaultKind.CatchupRate:
                _s.Parameters.CatchupRatePerS = fault.Value;
                UpdateBeliefs();
                ShareReplay();
                return;
            case FaultKind.RebuildRate when TScope.AllRules:
                ChangeRebuildRate(fault.Value);
                return;
            default:
                ChangeBase(fault.Kind == FaultKind.BaseNewerStart);
                return;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void SetControlPlane(bool isDown)
    {
        _s.ControlPlaneDown = isDown;
        if (LeaseNeedsControlPlane && isDown)
        {
            _s.Role.StopRenewing(_s.NowS);
        }
        else if (LeaseNeedsControlPlane && !_s.Role.IsLost)
        {
            RenewLease();
        }

        Touch(AllReplicas);
        TouchPrimary();
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void ApplyNodeFault(in Fault fault, ref Replica replica)
    {
        var node = AsConstant(fault.Node);
        switch (fault.Kind)
        {
            case FaultKind.LinkDown:
                BreakWithStalePrimaries(node, isOwnCrash: false);
                Break(node, ref replica, isCrash: false);
                replica.Set(Hindrances.LinkDown, on: true);
                break;
            case FaultKind.Crash:
                // The crash takes back part of the primary's stream, but nothing that a stale primary sent.
                Break(node, ref replica, isCrash: true);
                BreakWithStalePrimaries(node, isOwnCrash: true);
                replica.ProcessDownSinceS = _s.NowS;
                replica.Set(Hindrances.ProcessDown, on: true);
                break;
            case FaultKind.DiskLoss when TScope.Failovers:
                LoseReplicaDisk(node, ref replica);
                break;
            case FaultKind.LinkUp:
                replica.Set(Hindrances.LinkDown, on: false);
                BecomePresent(node, ref replica);
                break;
            case FaultKind.IsolationStart or FaultKind.IsolationEnd:
                replica.Set(Hindrances.Isolated, fault.Kind == FaultKind.IsolationStart);
                break;
            case FaultKind.StartsLagging or FaultKind.StartsNeedingRebuild:
                StartOutOfSync(in fault, ref replica);
                break;
            case FaultKind.SpikeStart:
                StartSpike(ref replica, fault.Value);
                break;
            case FaultKind.SpikeEnd:
                EndSpike(node, ref replica);
                break;
            case FaultKind.SlowStart or FaultKind.SlowEnd:
                LimitReplica(in fault, ref replica);
                ShareReplay();
                break;
            default:
                Restart(node, ref replica, fault.Kind == FaultKind.RestartNewAddress);
                break;
        }
    }

    private static void LimitReplica(in Fault fault, ref Replica replica) =>
        replica.AppliesPerS = fault.Kind == FaultKind.SlowStart ? fault.Value : double.PositiveInfinity;

    /// <summary>A replica that cannot follow the live stream leaves it, as if its link had failed for a moment.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void FallOutOfStream(int node, ref Replica replica)
    {
        ApplyNodeFault(new Fault(_s.NowS, FaultKind.LinkDown, node), ref replica);
        ApplyNodeFault(new Fault(_s.NowS, FaultKind.LinkUp, node), ref replica);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Restart(int node, ref Replica replica, bool newAddress)
    {
        replica.Set(Hindrances.ProcessDown, on: false);
        var view = new RestartView(newAddress);
        var route = Rules.RestartRejoinPolicy(in view);
        if (TObserver.IsWatching)
        {
            _observer.OnRestart(in _s, node, view, route);
        }

        // Once noticed, a restart stays noticed until the address is refreshed.
        replica.RestartUnnoticed =
            (replica.Known || replica.RestartUnnoticed) && _s.NowS - replica.ProcessDownSinceS < _s.Parameters.RestartNoticeS;
        if (route != RejoinRoute.AlreadyKnown)
        {
            // No probe finds a process that has moved since it was last known.
            var hasMoved = newAddress || (!replica.Known && replica.Route != RejoinRoute.RegistrationOrProbe);
            replica.Route = route == RejoinRoute.RegistrationOrProbe && hasMoved ? RejoinRoute.Registration : route;
            replica.Known = false;
        }

        BecomePresent(node, ref replica);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void BecomePresent(int node, ref Replica replica)
    {
        if (replica.Present)
        {
            replica.PresentSinceS = _s.NowS;
            if (replica.Reachable)
            {
                BecomeReachable(node, ref replica);
            }
        }
    }

    private void StartSpike(ref Replica replica, double extraS)
    {
        replica.SpikeStartS = _s.NowS;
        replica.SpikeEndS = double.PositiveInfinity;
        replica.ExtraS = extraS;
        ExpectInFlight(ratePerS: 0, extraS);
        var isSlow = _s.RoundTripS + extraS + extraS > _s.Parameters.BarrierTimeoutS;
        replica.Set(Hindrances.Slow, isSlow);
        if (!replica.Live || !isSlow || replica.ExpectsOverdue)
        {
            replica.SecondWayDecides = false;
            return;
        }

        if (replica.State == ReplicaState.InSync)
        {
            replica.ReachableAgainS = double.NaN;
        }

        // If one slow leg exceeds the timeout, an acknowledgement in flight is already late. Otherwise the next message is late only if the
        // spike delays both legs.
        _s.CommitDirty |= replica.State == ReplicaState.InSync;
        _s.HadSlowSpike = true;
        replica.SecondWayDecides = _s.RoundTripS + extraS <= _s.Parameters.BarrierTimeoutS;
        ExpectOverdue(ref replica, replica.SecondWayDecides ? _s.NowS : _s.NowS - _s.Parameters.LatencyS - _s.Parameters.FsyncS);
    }

    private void EndSpike(int node, ref Replica replica)
    {
        replica.SpikeEndS = _s.NowS;
        if (replica.Live && replica.SecondWayDecides && replica.ExpectsOverdue
            && _s.NowS <= replica.SpikeStartS + _s.Parameters.LatencyS + replica.ExtraS + _s.Parameters.FsyncS)
        {
            ExpectNothing(ref replica);
            _s.CommitDirty |= replica.State == ReplicaState.InSync;
        }

        if (replica.Is(Hindrances.Slow))
        {
            replica.Set(Hindrances.Slow, on: false);
            if (replica.Reachable)
            {
                BecomeReachable(node, ref replica);
            }
        }
    }

    /// <summary>
    /// Forgets a finished spike, which delayed only an earlier stream. Otherwise a link failure soon after would set the replica back to
    /// before the spike.
    /// </summary>
    private void ForgetSpike(ref Replica replica)
    {
        if (replica.SpikeEndS <= _s.NowS)
        {
            replica.SpikeStartS = replica.SpikeEndS = double.PositiveInfinity;
        }
    }

    /// <summary>A link or process failure breaks the live stream, ends the session or cancels the handshake.</summary>
    private void Break(int node, ref Replica replica, bool isCrash)
    {
        // A crash loses what was received and not yet durable.
        var receivedByS = isCrash ? _s.NowS - _s.Parameters.FsyncS : _s.NowS;
        if (replica.Live)
        {
            BreakStream(
                node, ref replica, Math.Floor(HeadAt(SentByS(in replica, receivedByS))), isCrash ? double.NegativeInfinity : _s.NowS);
            return;
        }

        switch (replica.Stage)
        {
            case SessionStage.None when isCrash && _s.NowS < replica.BrokenAtS + _s.Parameters.FsyncS:
                // The link went down, and the replica crashed before its last entries were durable. Its pin moves back if the device has
                // room.
                var sentS = Branchless.Min(SentByS(in replica, receivedByS), SentByS(in replica, replica.BrokenAtS));
                var position = Branchless.Min(replica.Position.Value, Math.Floor(HeadAt(sentS)));
                if (_s.HeadEntries - position > _s.CapacityEntries)
                {
                    Unpin(node, ref replica);
                }

                _s.Wal.TakeBack<TScope>(in _s, ref replica, position);
                replica.MissesFromLsn = Branchless.Min(replica.MissesFromLsn, position);
                if (IsLaterTerm)
                {
                    _s.Contents[node].Truncate(Branchless.Max(position, _s.Contents[node].HeldLsn));
                }

                _s.VolumeDirty = true;
                break;
            case SessionStage.Handshake:
                EndStage(node, ref replica);
                break;
            case SessionStage.None:
                break;
            default:
                CutSession(node, ref replica);
                break;
        }
    }

    private void BreakStream(int node, ref Replica replica, double position, double linkBrokenAtS)
    {
        var sentS = AcknowledgedSentS(in replica);
        StopStream(node, ref replica, position, sentS, linkBrokenAtS);
        replica.HoldOverAtS = double.PositiveInfinity;
        if (replica.State == ReplicaState.InSync)
        {
            replica.ReachableAgainS = double.NaN;
        }

        ExpectOverdue(ref replica, sentS);
    }

    /// <summary>Ends the live stream, and freezes the replica's position and acknowledged LSN.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void StopStream(int node, ref Replica replica, double position, double acknowledgedSentS, double linkBrokenAtS)
    {
        SetLive(node, ref replica, live: false);
        if (CommitsCanRest)
        {
            replica.AcknowledgedLsn = Math.Floor(HeadAt(acknowledgedSentS));
        }

        Unpin(node, ref replica);
        KeptWal.Place(ref replica, position, _s.NowS);
        replica.BrokenAtS = linkBrokenAtS;
        replica.StreamEndedS = _s.NowS;
        replica.MissesFromLsn = position;
        FollowPrimary(node, position);
        HoldFor(node, ref replica);
    }

    /// <summary>Schedules the timeout for the first message sent at or after a time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void ExpectOverdue(ref Replica replica, double sentFromS)
    {
        var sentS = sentFromS;
        if (sentFromS < _s.HeadMotion.SinceS || !(HeadRatePerS > 0))
        {
            sentS = _s.Head.FirstMovingAtOrAfterS(sentFromS);
        }

        if (sentS > sentFromS)
        {
            // The primary was idle, so this is the next barrier or the next write.
            replica.AwaitsSend = sentS == double.PositiveInfinity;
            sentS = Branchless.Min(sentS, Periodic.FirstAtOrAfter(0, _s.Parameters.BarrierIntervalS, sentFromS));
        }

        replica.OverdueAtS = Branchless.Max(_s.NowS, sentS + _s.Parameters.BarrierTimeoutS);
    }

    private static void ExpectNothing(ref Replica replica)
    {
        replica.AwaitsSend = false;
        replica.OverdueAtS = double.PositiveInfinity;
    }

    private bool Excludes(int node, ContactView view) => TreatmentOf(node, view) == LaggingTreatment.Exclude;

    private LaggingTreatment TreatmentOf(int node, ContactView view)
    {
        var treatment = Rules.CanAttemptCatchup(in view);
        if (TObserver.IsWatching)
        {
            _observer.OnContact(in _s, node, view, treatment);
        }

        return treatment;
    }

    /// <summary>An acknowledgement is overdue, so the replica leaves sync.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void LeaveStep(int node, ref Replica replica)
    {
        ExpectNothing(ref replica);
        replica.HoldOverAtS = double.PositiveInfinity;
        var wasInSync = replica.State == ReplicaState.InSync;
        var excluded = Excludes(node, ViewContact(in replica));
        if (replica.Live)
        {
            // The replica is slow but alive, so its position is what has arrived.
            StopStream(node, ref replica, Math.Floor(HeadAt(SentByS(in replica, _s.NowS))), AcknowledgedSentS(in replica),
                double.NegativeInfinity);
        }

        Enter(node, ref replica, excluded ? ReplicaState.Degraded : ReplicaState.Lagging,
            excluded ? Cause.DegradedExcluded : Cause.AcknowledgementOverdue);
        replica.SessionEndedS = _s.NowS;
        PlanOrder(ref replica);
        if (wasInSync)
        {
            BeginEpisode(node, ref replica);
        }

        if (excluded)
        {
            NoteRebuildCause(node, Cause.DegradedExcluded);
        }
    }
}
