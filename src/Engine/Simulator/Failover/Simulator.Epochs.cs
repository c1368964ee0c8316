using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §23: what two promotion rules need besides the reports: the primary's last heartbeat, and a wait before it serves.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    /// <summary>Call before anything that can end the primary's heartbeats. Until then, their LSN follows from the head.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void NoteHeartbeat()
    {
        if (TScope.Failovers && Rules.ReadsHeartbeats)
        {
            _s.HeartbeatLsn = _s.HeartbeatLsnAt(_s.NowS);
        }
    }

    /// <summary>Lets the primary of a new term serve, or makes it wait for replicas to join its epoch.</summary>
    private void ServeOrWait(bool newEpoch)
    {
        if (_s.Role.TryWaitForReplicas(Rules.EstablishesEpochs && newEpoch && _s.PromisedCopies > 1, _s.NowS))
        {
            TakeClients();
        }
        else
        {
            ServeTerm();
        }
    }

    /// <summary>Ends the wait once enough replicas are live, unless the primary is fenced.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Establish()
    {
        var joined = 0;
        for (var node = 0; node <= _s.ReplicaCount; node++)
        {
            joined += ReplicaAt(node).Live ? 1 : 0;
        }

        if (joined >= _s.PromisedCopies - 1 && !_s.Role.IsFenced)
        {
            _s.Role.Establish();
            ServeTerm();
            Touch(AllReplicas | (1 << Primary));
        }
    }

    /// <summary>From now on clients can see which entries the term lacks. Only that discards them.</summary>
    private void ServeTerm()
    {
        _s.HadTwoPrimaries |= _s.StaleNodes != 0;
        ExcludeAllBut(in _s.Contents[Primary]);
        Serve();
    }
}
