using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §12: whether the primary serves and has its lease, and how its faults affect the replicas.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void BeginPrimary()
    {
        _s.Primary = 0;
        _s.FirstNode = 1;
        _s.Role.Begin();
        _s.ContactMatters = false;
        _s.PrimaryAtS = double.PositiveInfinity;
        _s.TermCount = 1;
        _s.Epoch = 0;
        _s.StaleNodes = 0;
        _s.StaleFraction = 0;
        _s.PayloadMarkLsn = double.NegativeInfinity;
        _s.BaseNewer = _s.HasRefusedRebuild = _s.HadTwoPrimaries = false;
        if (TScope.Failovers)
        {
            _s.HeartbeatLsn = Rules.ReadsHeartbeats ? 0 : double.NaN;
        }

        ReplicaAt(0).BeginAsPrimary();
        DueOf(0).AtS = double.PositiveInfinity;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ApplyPrimary(EventKind kind)
    {
        switch (kind)
        {
            case EventKind.Fence:
                _s.Role.Fence();
                CeaseServing();
                break;
            case EventKind.Resume:
                BeginTermInPlace();
                break;
            default:
                SeekPrimary();
                break;
        }
    }

    /// <summary>Sets the primary's fence, resumption or replacement. The volume's schedule then takes it in.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void SchedulePrimary()
    {
        var atS = double.PositiveInfinity;
        var rank = 0;
        if (Rules.Fencing == FencingRule.AtLeaseExpiry && !_s.Role.IsRenewed && _s.Role.Runs && !_s.Role.IsFenced)
        {
            // A primary can restart after its lease has run out.
            var fenceS = Branchless.Max(_s.Role.UnrenewedSinceS + _s.Parameters.LeaseTimeoutS, _s.NowS);
            Consider(fenceS, EventOrder.TimerRank(EventKind.Fence, Primary), ref atS, ref rank);
        }

        if (_s.Role.IsLost)
        {
            if (_s.Role.AskFromS < double.PositiveInfinity)
            {
                var expiresS = _s.Role.LostSinceS + _s.Parameters.LeaseTimeoutS;
                Consider(FirstCycleS(Branchless.Max(expiresS, _s.Role.AskFromS)), EventOrder.TimerRank(EventKind.Failover, Primary),
                    ref atS, ref rank);
            }
        }
        else if (!_s.Role.Runs && !_s.ControlPlaneDown)
        {
            Consider(
                Branchless.Max(_s.Role.HeardSinceS + _s.Parameters.RegistrationDelayS, _s.ControlPlaneSinceS),
                EventOrder.TimerRank(EventKind.Resume, Primary), ref atS, ref rank);
        }

        _s.PrimaryAtS = atS;
        _s.PrimaryRank = rank;
        _s.DirtyNodes &= ~Only(Primary);
        _s.VolumeDirty = true;
    }

    private void ApplyPrimaryFault(in Fault fault, ref Replica primary)
    {
        NoteHeartbeat();
        switch (fault.Kind)
        {
            case FaultKind.Crash:
                CrashPrimary(ref primary);
                break;
            case FaultKind.DiskLoss:
                CrashPrimary(ref primary);
                primary.Blank = true;
                break;
            case FaultKind.LinkDown:
                LoseReach();
                primary.Set(Hindrances.LinkDown, on: true);
                break;
            case FaultKind.LinkUp:
                primary.Set(Hindrances.LinkDown, on: false);
                UpdateLease(in primary);
                if (_s.Role.Runs)
                {
                    RegainReach();
                }

                break;
            case FaultKind.IsolationStart or FaultKind.IsolationEnd:
                primary.Set(Hindrances.Isolated, fault.Kind == FaultKind.IsolationStart);
                break;
            case FaultKind.SpikeStart:
                StartSpike(ref primary, fault.Value);
                break;
            case FaultKind.SpikeEnd:
                EndSpike(fault.Node, ref primary);
                break;
            case FaultKind.SlowStart or FaultKind.SlowEnd:
                LimitReplica(in fault, ref primary);
                break;
            default:
                primary.Set(Hindrances.ProcessDown, on: false);
                if (Rules.ResumesEmpty || (!Rules.StartsEpochOnRestart && !primary.Blank))
                {
                    BeginTermInPlace();
                }

                break;
        }
    }

    /// <summary>The primary loses what is not yet durable, and its acknowledgement timeouts are cancelled.</summary>
    private void CrashPrimary(ref Replica primary)
    {
        if (IsLaterTerm)
        {
            ExtendPrimary();
        }

        if (_s.Role.Runs)
        {
            KeptWal.Place(ref primary, Math.Floor(HeadAt(_s.NowS - _s.Parameters.FsyncS)), _s.NowS);
        }

        CeaseServing();
        _s.Role.Crash();
        LoseReach();
        for (var node = 0; node <= _s.ReplicaCount; node++)
        {
            ExpectNothing(ref ReplicaAt(node));
        }

        if (IsLaterTerm)
        {
            _s.Contents[Primary].Truncate(primary.Position.Value);
        }

        primary.Set(Hindrances.ProcessDown, on: true);
        primary.ProcessDownSinceS = _s.NowS;
    }

    /// <summary>The primary is cut off. Each other node sees this as a failure of its own link.</summary>
    private void LoseReach()
    {
        for (var node = 0; node <= _s.ReplicaCount; node++)
        {
            ref var replica = ref ReplicaAt(node);
            if (!IsPrimary(node) && !replica.Is(Hindrances.PrimaryGone))
            {
                Break(node, ref replica, isCrash: false);
                replica.Set(Hindrances.PrimaryGone, on: true);
                replica.ReachableAgainS = replica.State == ReplicaState.InSync ? double.NaN : replica.ReachableAgainS;
            }
        }

        Touch(AllReplicas);
    }

    private void RegainReach()
    {
        for (var node = 0; node <= _s.ReplicaCount; node++)
        {
            ref var replica = ref ReplicaAt(node);
            if (!IsPrimary(node))
            {
                replica.Set(Hindrances.PrimaryGone, on: false);
                BecomePresent(node, ref replica);
            }
        }

        Touch(AllReplicas);
    }

    private void CeaseServing()
    {
        if (!Serves)
        {
            return;
        }

        if (Committing)
        {
            NoteCommit();
        }

        _s.Role.Pause(_s.NowS);
        _s.Commit.SetAdvancing(false);
        KeepUncommitted();
        TakeClients();
    }

    private void Serve()
    {
        if (Serves)
        {
            return;
        }

        _s.Outcome.UnavailableS += _s.Role.Serve(_s.NowS);
        _s.Commit.SetAdvancing(_s.Parameters.Durability == Durability.BestEffort);
        _s.CommitDirty = true;
        KeepUncommitted();
        TakeClients();
    }

    /// <summary>Offers the primary the clients' writes, without those that go to stale primaries.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void TakeClients()
    {
        var offeredPerS = Serves ? _s.ClientsPerS * (1 - _s.StaleFraction) : 0;
        _s.VolumeDirty = true;
        if (_s.HasRefusedRebuild && offeredPerS != _s.OfferedPerS)
        {
            AskAllAgain();
        }

        _s.OfferedPerS = offeredPerS;
        if (_s.Parameters.ProbeFromRatePerS > 0)
        {
            // Probes may begin or end.
            Touch(AllReplicas);
        }
    }

    /// <summary>A fault of the primary, or of any node once a primary has been lost. Most trials never get here.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ApplyFaultInFailover(in Fault fault, ref Replica replica)
    {
        if (IsPrimary(fault.Node))
        {
            ApplyPrimaryFault(in fault, ref replica);
        }
        else
        {
            ApplyNodeFault(in fault, ref replica);
        }

        if (fault.Kind is not (FaultKind.SpikeStart or FaultKind.SpikeEnd or FaultKind.SlowStart or FaultKind.SlowEnd))
        {
            UpdateContact(fault.Node, ref replica);
        }
    }

    /// <summary>After a node's fault: updates the lease, informs a replaced primary, and lets a failover ask for reports again.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void UpdateContact(int node, ref Replica replica)
    {
        if (_s.Role.TryAskAgain(_s.NowS))
        {
            Touch(1 << Primary);
        }

        if (IsPrimary(node))
        {
            UpdateLease(in replica);
        }
        else if (replica.Is(Hindrances.Replaced) && replica.Heard)
        {
            HearOfSuccessor(node, ref replica);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void UpdateLease(in Replica primary)
    {
        var isLost = _s.Role.IsLost;
        if (isLost != (primary.Heard && !primary.Blank))
        {
            return;
        }

        if (!isLost)
        {
            _s.Role.LoseContact(_s.NowS);
            _s.ContactMatters = true;
            return;
        }

        _s.Role.RegainContact(_s.NowS);
        if (!(_s.ControlPlaneDown && LeaseNeedsControlPlane))
        {
            RenewLease();
        }
    }

    /// <summary>A narrow scope has only those outages of the control plane that the lease outlasts.</summary>
    private readonly bool LeaseNeedsControlPlane
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TScope.Failovers && Rules.Fencing == FencingRule.AtLeaseExpiry && _s.Parameters.LeaseRenewal == LeaseRenewal.Required;
    }

    private void RenewLease()
    {
        var resumesWrites = _s.Role.IsFenced && !_s.Role.IsEstablishing;
        _s.Role.RenewLease();
        if (resumesWrites)
        {
            // Writes resume before the replicas are measured.
            Serve();
            if (RequiresThoseInSync)
            {
                UpdateCommitting();
            }

            Admit();
        }
    }
}
