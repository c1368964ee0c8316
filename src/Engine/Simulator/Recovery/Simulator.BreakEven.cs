using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §25: what the rules of V2 recommended need beyond those of other versions.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    /// <summary>A new primary can tell where a log agrees with its own only if no stale primary writes, and tails are truncated.</summary>
    private readonly bool TakesOverReservations
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Rules.ReservesToBreakEven && Rules.TruncatesDivergentTail && Rules.Fencing == FencingRule.AtLeaseExpiry;
    }

    /// <summary>Replaces the settings that the rules decide themselves.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void OverruleSettings()
    {
        ref var p = ref _s.Parameters;
        if (p.RebuildTail == RebuildTail.Auto)
        {
            p.RebuildTail = Rules.StreamsByDefault ? RebuildTail.Streamed : RebuildTail.Held;
        }

        if (Rules.CopiesLive)
        {
            p.CopyLive();
        }

        if (Rules.ReservesToBreakEven)
        {
            p.RetentionBytes = Rules.RetainedBytes(p.RetentionBytes);
            _s.KeepEntries = Branchless.Max(p.CheckpointWindowBytes, p.RetentionBytes) / p.EntryBytes;
        }
    }

    /// <summary>Only writes above the usual rate can take a replay past the break-even before it is asked again.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void PlanToGiveUp(ref Replica replica)
    {
        replica.AskedCommitting = Committing;
        replica.GivesUpAtS = UnpacedPerS > _s.Parameters.WriteRatePerS ? EndOfPatienceS(in replica) : double.PositiveInfinity;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private double EndOfPatienceS(in Replica replica) =>
        _s.NowS + Rules.CopiesInS(ViewReplay(in replica, replica.Position.At(_s.NowS)));

    /// <summary>The hook is not asked again, because rounding would decide its answer. Observers still see a decision.</summary>
    private void GiveUpAtDeadline(int node, ref Replica replica)
    {
        if (TObserver.IsWatching)
        {
            var view = ViewReplay(in replica, replica.Position.At(_s.NowS));
            _observer.OnReplay(in _s, node, in view, new(ReplayStep.Abort, Cause.CopyingFaster));
        }

        Abort(node, ref replica, Cause.CopyingFaster);
    }

    /// <summary>After each event: reschedules the replays that were last asked before commits stopped or resumed.</summary>
    private void WatchCommits()
    {
        for (var node = FirstNode; node <= LastNode; node++)
        {
            ref var replica = ref ReplicaAt(node);
            Touch(IsReplaying(in replica) && replica.AskedCommitting != Committing ? Only(node) : 0);
        }
    }

    /// <summary>The new primary has kept the WAL of these nodes, but nothing from before its own last copy.</summary>
    private void TakeOverReservations(int nodes)
    {
        for (var left = nodes & AllReplicas; left != 0; left = RestOf(left))
        {
            ref var replica = ref ReplicaAt(FirstOf(left));
            if (replica.Position.Value >= ReplicaAt(Primary).BaseLsn)
            {
                ReserveWhileAway(FirstOf(left), ref replica);
            }
        }
    }

    /// <summary>
    /// No log agrees with the primary's beyond the start of its term, so no pin may lie further on. The node keeps its entries until its
    /// handshake, and still reports them in a failover.
    /// </summary>
    private void PinWhereLogsAgree()
    {
        for (var pinned = PinnedReplicas; pinned != 0; pinned = RestOf(pinned))
        {
            ref var replica = ref ReplicaAt(FirstOf(pinned));
            if (replica.Position.Value > _s.HeadEntries)
            {
                _s.Wal.Truncate<TScope>(in _s, ref replica, _s.HeadEntries);
            }
        }
    }
}
