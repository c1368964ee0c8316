using System.Diagnostics.CodeAnalysis;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// Facts that are constants in a narrow scope (IScope). The rules read them here, so the compiler can drop dead branches.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    private static bool CommitsCanRest => !TScope.OneFaultyReplica;

    private static bool RatesAreShared => !TScope.OneFaultyReplica;

    private static bool HasSpikes => !TScope.OneFaultyReplica;

    /// <summary>Whether stalled commits, a full device or pacing can throttle writes. Slowing them needs the full scope.</summary>
    private readonly bool CanStayThrottled
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => CommitsCanRest || !Reserves || Rules.PacesWrites;
    }

    private readonly int Primary
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TScope.Failovers ? _s.Primary : 0;
    }

    private readonly bool Serves
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => !TScope.Failovers || _s.Role.Serves;
    }

    private readonly bool HoldsLease => !TScope.Failovers || _s.Role.IsRenewed;

    private readonly bool IsLaterTerm
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TScope.Failovers && _s.TermCount > 1;
    }

    private readonly int StaleNodes
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TScope.Failovers ? _s.StaleNodes : 0;
    }

    private readonly bool Committing
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => !CommitsCanRest || _s.Commit.Advances;
    }

    private readonly bool Blocked
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => CommitsCanRest && _s.Commit.BlocksWrites;
    }

    /// <summary>A version with reservations revokes one before the device is full.</summary>
    private readonly bool DeviceIsFull
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => !Reserves && _s.Full;
    }

    /// <summary>The first node to check. Before it is only the primary, and nodes after <see cref="LastNode"/> stay in sync.</summary>
    private readonly int FirstNode
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TScope.Failovers ? _s.FirstNode : 1;
    }

    private readonly int LastNode
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TScope.OneFaultyReplica ? 1 : TScope.Failovers ? _s.ReplicaCount : 2;
    }

    /// <summary>The replicas as a set: bit i is node i.</summary>
    private readonly int AllReplicas
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => ((2 << LastNode) - 1) & ~(1 << Primary);
    }

    /// <summary>Marks nodes for rescheduling after the current event.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Touch(int nodes)
    {
        if (nodes != 0)
        {
            _s.DirtyNodes = TScope.OneFaultyReplica ? nodes : _s.DirtyNodes | nodes;
        }
    }

    /// <summary>Scheduling the primary schedules the volume too. If the primary cannot fail, it does nothing else.</summary>
    private void TouchPrimary()
    {
        Touch(TScope.Failovers ? Only(Primary) : 0);
        _s.VolumeDirty = true;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly bool IsPrimary(int node) => TScope.Failovers && node == _s.Primary;

    /// <summary>The same number, as a constant if it can only be 1.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int AsConstant(int node) => TScope.OneFaultyReplica ? 1 : node;

    /// <summary>The set of one node.</summary>
    private static int Only(int node) => 1 << AsConstant(node);

    /// <summary>The first node of a set that is not empty.</summary>
    private static int FirstOf(int nodes) => AsConstant(BitOperations.TrailingZeroCount(nodes));

    /// <summary>A set without its first node.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int RestOf(int nodes) => TScope.OneFaultyReplica ? 0 : nodes & (nodes - 1);

    // No bounds check, since this is hot and a valid scenario keeps nodes within 0..R. Where a number can be −1 for "none", index
    // _s.Replicas instead, which checks.
    [UnscopedRef]
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ref Replica ReplicaAt(int node) => ref _s.Replicas.Unchecked(node);

    [UnscopedRef]
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ref Due DueOf(int node) => ref _s.DueTimes.Unchecked(node);

    private static double ShareOf(double rate, int sessions) => RatesAreShared ? rate / sessions : rate;

    /// <summary>A rate, capped at what a slow replica can apply.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static double AppliedPerS(in Replica replica, double ratePerS) =>
        TScope.AllRules ? Branchless.Min(ratePerS, replica.AppliesPerS) : ratePerS;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly bool IsTooSlow(in Replica replica) => TScope.AllRules && replica.AppliesPerS < _s.HeadMotion.RatePerS;

    /// <inheritdoc cref="Replica.SentByS"/>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly double SentByS(in Replica replica, double timeS) =>
        !HasSpikes ? timeS - _s.Parameters.LatencyS : replica.SentByS(timeS, _s.Parameters.LatencyS);
}
