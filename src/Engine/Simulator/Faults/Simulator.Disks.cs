using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §18: a node crashes and returns with an empty disk.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool IsBlank(in Replica replica) => TScope.Failovers && replica.Blank;

    /// <summary>How many copies of the acknowledged writes the primary has: 1, or 0 once its disk is lost.</summary>
    private int PrimaryCopies
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => IsBlank(in ReplicaAt(Primary)) ? 0 : 1;
    }

    /// <summary>To the primary this looks like a crash, so state, position and pin change as in a crash.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void LoseReplicaDisk(int node, ref Replica replica)
    {
        ApplyNodeFault(new Fault(_s.NowS, FaultKind.Crash, node), ref replica);
        replica.Blank = true;
        replica.MissesFromLsn = double.NegativeInfinity;
        if (!_s.Parameters.IsUncorrected)
        {
            // A handshake would reset this too, but a replica that already needs a rebuild has none.
            replica.PossiblyCommittedLsn = double.NegativeInfinity;
        }

        InvalidateDisk(node, ref replica);
    }

    /// <summary>Drops a blank primary's log. The log is kept until the term ends, because it records what was acknowledged.</summary>
    private void DropLostLog(int node)
    {
        if (ReplicaAt(node).Blank)
        {
            InvalidateDisk(node, ref ReplicaAt(node));
            _s.Contents[node].Clear();
        }
    }
}
