using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §8: how fast replicas replay, and what a protocol is asked when a rate changes.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    private readonly bool TimesStalls
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Rules.JudgesByGain && Rules.Retention == RetentionRule.WindowAndReservations;
    }

    private readonly double ReplayTtlS
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => ReservesFromBreak ? double.PositiveInfinity : _s.Parameters.ReservationTtlS;
    }

    /// <summary>The remainder that the live stream carries: none for a replica that cannot follow it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double BarrierEntriesOf(in Replica replica) => IsTooSlow(in replica) ? 0 : BarrierEntries(HeadRatePerS);

    /// <summary>A replica's replay rate, or what it would be if it began now. When replicas take turns, the rate during its turn.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double ReplayPerS(in Replica replica) =>
        Rules.RecoversInTurn ? AppliedPerS(in replica, _s.Parameters.CatchupRatePerS)
        : IsReplaying(in replica) ? replica.Position.RatePerS
        : AppliedPerS(in replica, ShareOf(_s.Parameters.CatchupRatePerS, _s.Replaying + 1));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void JoinReplay(ref Replica replica, SessionStage stage)
    {
        var joins = !IsReplaying(in replica);
        replica.Stage = stage;
        if (joins)
        {
            _s.Replaying++;
            ShareReplay();
        }

        if (Rules.JudgesByGain)
        {
            replica.AskedHeadPerS = UnpacedPerS;
            replica.AskedReplayPerS = replica.Position.RatePerS;
            if (Rules.WatchesForCopy)
            {
                replica.AskedCanCopy = CanCopyNow;
            }

            if (Rules.WatchesForNeed)
            {
                replica.AskedIsNeeded = AbsentAreNeeded;
            }

            if (Rules.ReplaysToBreakEven)
            {
                PlanToGiveUp(ref replica);
            }
        }
    }

    /// <summary>Gives every replay its share of the catch-up rate, or all of it to the one whose turn it is.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void ShareReplay()
    {
        var rates = _s.Wal.RatesNow<TScope>(in _s);
        var rate = ShareOf(_s.Parameters.CatchupRatePerS, Rules.RecoversInTurn ? 1 : _s.Replaying);
        var turn = Rules.RecoversInTurn ? FirstInTurn() : -1;
        for (var node = FirstNode; node <= LastNode; node++)
        {
            ref var replica = ref ReplicaAt(node);
            if (IsReplaying(in replica))
            {
                rates.Change(ref replica, turn < 0 || turn == node ? AppliedPerS(in replica, rate) : 0);
                if (TimesStalls)
                {
                    TimeStalls(ref replica);
                }

                _s.VolumeDirty = true;
                Touch(Only(node));
            }
        }

        // A replay without a pin of its own depends on the others' pins.
        Touch((PinsWal || RollsRebuildTail) && _s.Replaying > 1 ? AllReplicas : 0);
    }

    /// <summary>The replica whose turn it is to replay; −1 if none replays.</summary>
    private int FirstInTurn()
    {
        var first = -1;
        for (var node = FirstNode; node <= LastNode; node++)
        {
            if (IsReplaying(in ReplicaAt(node)) && (first < 0 || GoesFirst(in ReplicaAt(node), in ReplicaAt(first))))
            {
                first = node;
            }
        }

        return first;
    }

    /// <summary>Whether another replica replays that is no slower, and would therefore compete for the turn.</summary>
    /// <remarks>In the narrow scopes this has no branch, so the compiler drops it for a hook that does not read the answer.</remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool OthersReplay(in Replica replica)
    {
        var isReplaying = (uint)(replica.Stage - SessionStage.Chase) <= SessionStage.Round - SessionStage.Chase;
        var othersReplay = RatesAreShared & (_s.Replaying > Unsafe.BitCast<bool, byte>(isReplaying));
        return TScope.AllRules ? othersReplay && AnyAsFastReplays(in replica) : othersReplay;
    }

    private bool AnyAsFastReplays(in Replica replica)
    {
        var asFast = IsReplaying(in replica) ? -1 : 0;
        for (var node = FirstNode; node <= LastNode; node++)
        {
            asFast += IsReplaying(in ReplicaAt(node)) && ReplicaAt(node).AppliesPerS >= replica.AppliesPerS ? 1 : 0;
        }

        return asFast > 0;
    }

    /// <summary>A slow replica lets faster ones go first, or it could keep them waiting for ever.</summary>
    private readonly bool GoesFirst(in Replica one, in Replica other)
    {
        var leadEntries = Rules.ReplaysSmallestGapFirst ? one.Position.At(_s.NowS) - other.Position.At(_s.NowS) : 0;
        return one.AppliesPerS != other.AppliesPerS ? one.AppliesPerS > other.AppliesPerS
            : leadEntries != 0 ? leadEntries > 0
            : one.StateSinceS < other.StateSinceS;
    }

    /// <summary>Whether the protocol judges by gain, and something that it watches has changed since hook 2 was last asked.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool MustAskAgain(in Replica replica) =>
        Rules.JudgesByGain && (replica.AskedHeadPerS != UnpacedPerS || replica.AskedReplayPerS != replica.Position.RatePerS
            || (Rules.WatchesForCopy && replica.AskedCanCopy != CanCopyNow)
            || (CommitsCanRest && Rules.ReplaysToBreakEven && replica.AskedCommitting != Committing)
            || (Rules.WatchesForNeed && replica.AskedIsNeeded != AbsentAreNeeded));

    /// <summary>Whether a replica that is out of sync may have the only other copy of the acknowledged writes, or of the volume.</summary>
    private readonly bool AbsentAreNeeded
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => !Committing | (_s.LiveInSync == 0);
    }

    /// <summary>After each event: asks hooks 2 and 3 again where their answer may have changed.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void WatchForNeed()
    {
        Touch(_s.AbsentAreNeeded != AbsentAreNeeded ? AllReplicas : 0);
        _s.AbsentAreNeeded = AbsentAreNeeded;
        if (_s.HasRefusedRebuild && !_s.HasJustRefused)
        {
            AskAllAgain();
        }

        _s.HasJustRefused = false;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void AskAgain(int node, ref Replica replica)
    {
        Touch(Only(node));
        TakeStep(node, ref replica, Judge(node, in replica, replica.Position.At(_s.NowS)));
    }

    /// <summary>Runs the reservation's clock only while the replay gains nothing.</summary>
    private void TimeStalls(ref Replica replica)
    {
        var stalls = HeadRatePerS >= ReplayPerS(in replica);
        if (stalls && replica.PinExpiresS == double.PositiveInfinity)
        {
            replica.PinExpiresS = _s.NowS + replica.StallsLeftS;
        }
        else if (!stalls && replica.PinExpiresS < double.PositiveInfinity)
        {
            replica.StallsLeftS = replica.PinExpiresS - _s.NowS;
            replica.PinExpiresS = double.PositiveInfinity;
        }
    }

    /// <summary>Makes the reservation expire only after <c>reservation_ttl</c> without gain.</summary>
    private void LimitStalls(ref Replica replica)
    {
        replica.StallsLeftS = ReplayTtlS;
        replica.PinExpiresS = double.PositiveInfinity;
    }

    // Comparing bits saves a branch, twice per event. Zeros of different sign count as throttled, which is harmless.
    private bool IsThrottled
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => BitConverter.DoubleToInt64Bits(HeadRatePerS) != BitConverter.DoubleToInt64Bits(_s.OfferedPerS);
    }
}
