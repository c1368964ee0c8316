using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §8: a replica goes from one state to another.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    /// <summary>Whether the trial can end once no fault or node event is pending.</summary>
    private bool IsSettled
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => _s.LiveInSync + _s.FailedReplicas == _s.ReplicaCount && Serves && HoldsLease;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Enter(int node, ref Replica replica, ReplicaState to, Cause cause)
    {
        var from = replica.State;
        if (!Transitions.IsLegal(from, to))
        {
            throw Illegal(node, from, to, cause);
        }

        // The new state is a constant, so the compiler drops this where InSync cannot lead to it.
        if (Transitions.IsLegal(ReplicaState.InSync, to) && from == ReplicaState.InSync)
        {
            replica.PossiblyCommittedLsn = replica.Position.Value;
            _s.InSync--;
            _s.LiveInSync -= replica.Live ? 1 : 0;
            _s.CommitDirty = true;
        }

        if (to == ReplicaState.InSync)
        {
            if (RequiresThoseInSync && Committing)
            {
                // One more acknowledgement is required from now on, but the commit does not go back.
                NoteCommit();
            }

            _s.InSync++;
            _s.LiveInSync += replica.Live ? 1 : 0;
            _s.CommitDirty = true;
        }

        Touch(Only(node));
        CloseState(ref replica);
        replica.State = to;
        _s.CausesSeen |= 1UL << (int)cause;
        if (TObserver.IsWatching)
        {
            _observer.OnTransition(in _s, node, from, to, cause);
        }
    }

    private readonly ModelViolationException Illegal(int node, ReplicaState from, ReplicaState to, Cause cause) =>
        new(FormattableString.Invariant($"replica {node} may not go from {from} to {to} ({cause}) at {_s.NowS} s"));

    /// <summary>Records a cause without a change of state.</summary>
    private void Note(int node, Cause cause)
    {
        _s.CausesSeen |= 1UL << (int)cause;
        if (TObserver.IsWatching)
        {
            _observer.OnDecision(in _s, node, cause);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void SetLive(int node, ref Replica replica, bool live)
    {
        if (replica.State == ReplicaState.InSync)
        {
            _s.LiveInSync += live ? 1 : -1;
            _s.CommitDirty = true;
        }

        if (TScope.Failovers && live)
        {
            replica.Blank = false;
        }

        replica.Live = live;
        _s.Live += TScope.Failovers && replica.IsHollow ? 0 : live ? 1 : -1;
        Touch(Only(node));
    }
}
