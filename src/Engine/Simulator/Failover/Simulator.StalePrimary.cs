using System.Numerics;
using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §13: a primary that was replaced and does not know it.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    private readonly double StaleUncommittedEntries => _s.Parameters.IsUncorrected ? _s.Parameters.InflightEntries : _s.UncommittedEntries;

    /// <summary>The nodes that keep acknowledging to the old primary after a promotion, if it still serves.</summary>
    private int FollowersOfStalePrimary(int promoted)
    {
        var followers = 0;
        for (var node = 0; node <= _s.ReplicaCount; node++)
        {
            ref var replica = ref ReplicaAt(node);
            if (node != promoted && replica.State == ReplicaState.InSync && replica.Live)
            {
                followers |= Only(node);
            }
        }

        return Rules.Fencing == FencingRule.None && Serves ? followers : 0;
    }

    /// <summary>The old primary does not know of its successor. If it still serves, it goes on writing.</summary>
    private void ReplacePrimary(int node, int followers)
    {
        ref var old = ref ReplicaAt(node);
        if (_s.Outcome.Promotions == 0)
        {
            // It has a base only if it resumed with an empty disk.
            var baseLsn = _s.Parameters.HasUncorrectedBase ? double.NegativeInfinity : old.BaseLsn;
            old.BeginReplaced();
            old.BaseLsn = baseLsn;
        }

        old.Set(Hindrances.Replaced, on: true);
        old.BrokenAtS = double.NegativeInfinity;
        if (Serves || !old.Is(Hindrances.ProcessDown))
        {
            // If it has restarted but not resumed, it has only what was durable at its crash.
            var lastLsn = _s.Role.Runs ? Math.Floor(_s.HeadEntries) : old.Position.Value;
            KeptWal.Place(ref old, lastLsn, _s.NowS);
            _s.Contents[node].Add(_s.TermCount - 1, lastLsn);
        }

        old.PossiblyCommittedLsn = old.Position.Value;
        old.Epoch = _s.Epoch;
        if (!Serves)
        {
            AcknowledgeContent(node, _s.TermCount - 1, _s.Commit.Lsn);
            return;
        }

        ref var stale = ref _s.Stale[node];
        stale.Term = _s.TermCount - 1;
        stale.Fraction = _s.Parameters.StaleClientShare * (1 - _s.StaleFraction);
        stale.Head = new Motion { Value = _s.HeadEntries, SinceS = _s.NowS, RatePerS = _s.ClientsPerS * stale.Fraction };
        stale.LimitLsn = double.PositiveInfinity;
        stale.CommittedLsn = _s.Commit.Lsn;
        stale.Followers = followers;
        stale.Acknowledges = true;
        _s.StaleNodes |= Only(node);
        var goesOn = _s.Parameters.Durability == Durability.BestEffort
            || (Rules.Fencing == FencingRule.None && BitOperations.PopCount((uint)followers) >= AlwaysRequired);
        if (!goesOn)
        {
            stale.Acknowledges = false;
            stale.LimitLsn = Branchless.Max(_s.HeadEntries, stale.CommittedLsn + StaleUncommittedEntries);
        }

        CountStaleClients();
    }

    private void CountStaleClients()
    {
        var fraction = 0.0;
        for (var nodes = StaleNodes; nodes != 0; nodes &= nodes - 1)
        {
            fraction += _s.Stale[BitOperations.TrailingZeroCount(nodes)].Fraction;
        }

        _s.StaleFraction = fraction;
        TakeClients();
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void MoveStalePrimaries()
    {
        for (var nodes = StaleNodes; nodes != 0; nodes &= nodes - 1)
        {
            ref var stale = ref _s.Stale[BitOperations.TrailingZeroCount(nodes)];
            stale.Head.ChangeRate(_s.NowS, _s.ClientsPerS * stale.Fraction);
        }
    }

    /// <summary>Cuts a node off from stale primaries: from those it follows, or from its followers if it is one.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void BreakWithStalePrimaries(int node, bool isOwnCrash)
    {
        if (StaleNodes != 0)
        {
            BreakWithThem(node, isOwnCrash);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void BreakWithThem(int node, bool isOwnCrash)
    {
        if (_s.IsStalePrimary(node) && isOwnCrash)
        {
            EndStalePrimary(node, Math.Floor(_s.Stale[node].HeadAt(_s.NowS - _s.Parameters.FsyncS)));
        }
        else if (_s.IsStalePrimary(node))
        {
            for (var followers = _s.Stale[node].Followers; followers != 0; followers &= followers - 1)
            {
                CeaseToFollow(BitOperations.TrailingZeroCount(followers), ref _s.Stale[node]);
            }
        }

        for (var nodes = StaleNodes; nodes != 0; nodes &= nodes - 1)
        {
            ref var stale = ref _s.Stale[BitOperations.TrailingZeroCount(nodes)];
            if ((stale.Followers >> node & 1) != 0)
            {
                CeaseToFollow(node, ref stale);
            }
        }
    }

    /// <summary>The node keeps what it received, which displaces the primary's entries at those LSNs.</summary>
    private void CeaseToFollow(int node, ref StalePrimary stale)
    {
        _s.JoinStaleStreams(node, ref _s.Contents[node]);
        stale.CommittedLsn = _s.CommitOf(in stale);
        stale.Followers &= ~Only(node);
        if (stale.Acknowledges && BitOperations.PopCount((uint)stale.Followers) < AlwaysRequired)
        {
            stale.Acknowledges = false;
            stale.LimitLsn = Branchless.Max(stale.HeadAt(_s.NowS), stale.CommittedLsn + StaleUncommittedEntries);
        }
    }

    /// <summary>The last entry of a node's log, including what it has received from stale primaries that it follows.</summary>
    private double LastLsnOf(int node)
    {
        if (StaleNodes == 0)
        {
            return _s.Contents[node].LastLsn;
        }

        var content = _s.Contents[node];
        _s.JoinStaleStreams(node, ref content);
        return content.LastLsn;
    }

    private void HearOfSuccessor(int node, ref Replica replica)
    {
        if (_s.IsStalePrimary(node))
        {
            // Its clients move to the primary before the node is measured.
            EndStalePrimary(node, Math.Floor(_s.Stale[node].HeadAt(_s.NowS)));
            Admit();
        }

        replica.Set(Hindrances.Replaced, on: false);
        BecomePresent(node, ref replica);
    }

    /// <summary>The stale primary stops writing, and its last entry becomes its replica position.</summary>
    private void EndStalePrimary(int node, double lastLsn)
    {
        ref var stale = ref _s.Stale[node];
        var committedLsn = _s.CommitOf(in stale);
        for (var followers = stale.Followers; followers != 0; followers &= followers - 1)
        {
            CeaseToFollow(BitOperations.TrailingZeroCount(followers), ref stale);
        }

        ref var replica = ref ReplicaAt(node);
        ref var content = ref _s.Contents[node];
        content.Truncate(lastLsn);
        content.Add(stale.Term, lastLsn);
        AcknowledgeContent(node, stale.Term, committedLsn);
        KeptWal.Place(ref replica, lastLsn, _s.NowS);
        replica.PossiblyCommittedLsn = lastLsn;
        _s.StaleNodes &= ~Only(node);
        Touch(Only(node));
        CountStaleClients();
    }
}
