using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §6: live replicas that sync only periodically, and so pin WAL on the primary.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    private bool SyncsAtTimes
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TScope.AllRules && PinsWal && _s.Parameters.SyncIntervalS > 0;
    }

    /// <summary>Moves a live replica's pin up to what it has just made durable.</summary>
    private void PinSynced(int node, ref Replica replica)
    {
        Unpin(node, ref replica);
        KeptWal.Place(ref replica, Math.Floor(HeadAt(SentByS(in replica, _s.NowS - _s.Parameters.FsyncS))), _s.NowS);
        Pin(node, ref replica);
    }

    private void Sync()
    {
        _s.NextSyncS = Periodic.FirstTick(0, Branchless.Max(_s.Parameters.SyncIntervalS, _s.RoundTripS), _s.NowS, _s.NowS);
        for (var node = FirstNode; node <= LastNode; node++)
        {
            ref var replica = ref ReplicaAt(node);
            if (replica.Live)
            {
                PinSynced(node, ref replica);
            }
        }
    }
}
