using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §2: hands each event to the rule that applies it.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Apply(int rank, ReadOnlySpan<Fault> timeline)
    {
        var kind = EventOrder.KindOf(rank);
        var node = AsConstant(EventOrder.NodeOf(rank));
        if (EventOrder.IsOfNode(rank))
        {
            ApplyReplica(kind, node);
        }
        else if (kind == EventKind.Fault)
        {
            ref readonly var fault = ref timeline[_s.NextFault];
            SeekFault(_s.NextFault + 1, timeline);
            ApplyFault(in fault);
        }
        else
        {
            ApplyVolume(kind);
        }
    }

    private void ShowEvent(int rank, ReadOnlySpan<Fault> timeline)
    {
        _s.WatchedCommitted = CommittedNow();
        var kind = EventOrder.KindOf(rank);
        var fault = kind == EventKind.Fault ? timeline[_s.NextFault - 1] : default;
        var named = EventOrder.IsOfNode(rank) ? EventOrder.NodeOf(rank) : kind == EventKind.Fault && fault.NamesNode ? fault.Node : -1;
        _observer.OnEvent(in _s, in _s.Parameters, kind, named, fault);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void SeekFault(int index, ReadOnlySpan<Fault> timeline)
    {
        _s.NextFault = index;
        _s.NextFaultS = index < timeline.Length ? timeline[index].TimeS : TScope.Pauses ? _s.PauseS : double.PositiveInfinity;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void ApplyReplica(EventKind kind, int node)
    {
        ref var replica = ref ReplicaAt(node);
        if (kind == EventKind.TargetReached)
        {
            ReachTarget(node, ref replica);
            return;
        }

        Touch(Only(node));
        switch (kind)
        {
            case EventKind.HandshakeDone:
                EndHandshake(node, ref replica);
                break;
            case EventKind.CopyDone:
                EndCopy(node, ref replica);
                break;
            case EventKind.BarrierDone:
                EndFinalBarrier(node, ref replica);
                break;
            case EventKind.PinLimit or EventKind.HistoryLost when CommitsCanRest && TiedVolumeEvent() is not EventKind.None and var tied:
                ApplyVolume(tied);
                break;
            case EventKind.PinLimit:
                ReachPinLimit(node, ref replica);
                break;
            case EventKind.HistoryLost:
                Abort(node, ref replica, Cause.HistoryLostMidway);
                break;
            case EventKind.HoldOver:
                EnterInSync(node, ref replica);
                break;
            case EventKind.AcknowledgementOverdue:
                LeaveStep(node, ref replica);
                break;
            case EventKind.Expiry:
                ExpirePin(node, ref replica);
                break;
            case EventKind.Probe:
                Probe(node, ref replica);
                break;
            case EventKind.AddressRefresh:
                replica.Known = true;
                replica.RegisteredAtS = _s.NowS;
                break;
            case EventKind.Registration:
                Register(node, ref replica);
                break;
            case EventKind.RebuildOrder:
                OrderRebuild(node, ref replica);
                break;
            case EventKind.TooSlow:
                FallOutOfStream(node, ref replica);
                break;
            default:
                ApplyPrimary(kind);
                break;
        }
    }
}
