using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §8: a rebuild that leaves the replica's old data alone until it has ended.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    private readonly bool RebuildsBeside => _s.Parameters.RebuildTarget == RebuildTarget.Beside;

    /// <summary>Even where old data cannot change the outcome, a caller can read it from the final state.</summary>
    private readonly bool TracksOldData
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TScope.AllRules || Rules.CopiesLive;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly bool HasOldData(in Replica replica) => TracksOldData && replica.KeptOldData && replica.IsRebuild;

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void KeepOldData(int node, ref Replica replica)
    {
        replica.KeptOldData = replica.DiskValid;
        ref var old = ref _s.OldData[node];
        (old.Position, old.BaseLsn, old.Hollow) = (replica.Position.Value, replica.BaseLsn, replica.Hollow);
        if (IsLaterTerm)
        {
            old.Content.CopyFrom(in _s.Contents[node]);
        }
        else
        {
            old.Content.Clear();
            old.Content.Add(term: 0, Math.Floor(old.Position));
        }
    }

    /// <summary>Drops the unfinished copy. The replica must have no pin.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ReturnToOldData(int node, ref Replica replica)
    {
        ref var old = ref _s.OldData[node];
        KeptWal.Place(ref replica, old.Position, _s.NowS);
        (replica.DiskValid, replica.BaseLsn, replica.Hollow) = (true, old.BaseLsn, old.Hollow);
        replica.HollowSinceLsn = double.PositiveInfinity;
        _s.Contents[node].CopyFrom(in old.Content);
    }

    private CandidateReport ReportOfOldData(int node, in Replica replica)
    {
        ref var old = ref _s.OldData[node];
        var durableLsn = Branchless.Max(Math.Floor(old.Position), old.Content.LastLsn);
        return ReportOf(node, in replica) with
        {
            ApparentLsn = durableLsn,
            DurableLsn = durableLsn,
            RecoverablePrefixLsn = Branchless.Min(durableLsn, old.WholeUpToLsn),
        };
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private bool OldDataHoldsCommitted(int node)
    {
        ref var old = ref _s.OldData[node];
        var position = old.Position;
        if (IsLaterTerm)
        {
            ExtendPrimary();
            position = Branchless.Min(position, old.Content.AgreesUpTo(in _s.Contents[Primary]));
        }

        return old.WholeUpToLsn == double.PositiveInfinity && position >= _s.Commit.Lsn;
    }
}
