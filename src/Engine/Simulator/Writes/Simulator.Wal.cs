using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §6 and §7: what WAL is kept, and what happens when it does not fit.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    private readonly bool Reserves
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Rules.Retention >= RetentionRule.WindowAndReservations;
    }

    private readonly bool ReservesFromBreak
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Rules.Retention == RetentionRule.ReservationsFromBreak;
    }

    private readonly bool PinsWal
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Rules.Retention == RetentionRule.Holds;
    }

    /// <summary>Whether the retention is kept while no replica needs it. Otherwise only the checkpoint window is.</summary>
    private readonly bool KeepsWindow
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Reserves || Rules.AlwaysKeepsRetention;
    }

    /// <summary>When the pin of a replica that loses contact now is dropped.</summary>
    private readonly double PinEndS
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Rules.AlwaysKeepsRetention ? double.PositiveInfinity : _s.NowS + _s.Parameters.RetentionTimeS;
    }

    /// <summary>Whether a rebuild's WAL is kept only as far back as the retention.</summary>
    private bool RollsRebuildTail
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TScope.AllRules && !Reserves && _s.Parameters.RebuildTail == RebuildTail.Rolling;
    }

    private readonly double TailEntries => _s.Wal.TailIn<TScope>(in _s);

    private int PinnedReplicas => _s.Wal.Pins & ~(1 << Replicas.Commit);

    /// <summary>Keeps WAL from the replica's position on, which must already be set.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Pin(int node, ref Replica replica)
    {
        _s.VolumeDirty = true;
        Touch(Only(node));
        if (!replica.Pinned)
        {
            _s.Wal.Pin<TScope>(in _s, AsConstant(node), ref replica);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Unpin(int node, ref Replica replica)
    {
        replica.PinExpiresS = double.PositiveInfinity;
        if (replica.Pinned)
        {
            // Replays without a pin of their own may depend on this one.
            _s.VolumeDirty = true;
            Touch(PinsWal || RollsRebuildTail || (!Reserves && AnyReplaysUnpinned()) ? AllReplicas : 0);
            _s.Wal.Unpin<TScope>(in _s, AsConstant(node), ref replica);
            _s.FullHolder = _s.FullHolder == node ? -1 : _s.FullHolder;
        }
    }

    /// <summary>Others must not be touched needlessly: their due times would be rounded anew, and released rows would change.</summary>
    private bool AnyReplaysUnpinned()
    {
        for (var node = 0; node <= _s.ReplicaCount && _s.Replaying != 0; node++)
        {
            if (IsReplaying(in ReplicaAt(node)) && !ReplicaAt(node).Pinned)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Keeps WAL for a replica that has lost contact, if the version does that and what it lacks fits the device.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void HoldFor(int node, ref Replica replica)
    {
        if (PinsWal && _s.HeadEntries - replica.Position.Value <= _s.CapacityEntries)
        {
            Pin(node, ref replica);
            replica.PinExpiresS = PinEndS;
        }
        else if (ReservesFromBreak)
        {
            ReserveWhileAway(node, ref replica);
        }
    }

    private void ReserveWhileAway(int node, ref Replica replica)
    {
        // A replica that was slow when it left may be fast when it returns, so V2 recommended counts on the full rate.
        var fullPerS = _s.Parameters.CatchupRatePerS;
        var view = new AbsenceView(in Beliefs)
        {
            ReplayRatePerS = BelievedPerS(Rules.ReservesToBreakEven ? fullPerS : AppliedPerS(in replica, fullPerS)),
            UsualRatePerS = _s.Parameters.WriteRatePerS,
        };
        var wantedEntries = Rules.ReserveWhileAway(in view);
        if (double.IsNaN(wantedEntries))
        {
            throw new ModelViolationException($"{nameof(IProtocol.ReserveWhileAway)} answers with NaN");
        }

        if (TObserver.IsWatching)
        {
            _observer.OnAbsence(in _s, node, in view, wantedEntries);
        }

        if (Rules.ReservesToBreakEven)
        {
            replica.WorthKeepingEntries = Rules.WorthKeepingEntries(in view);
        }

        // A reservation within the window would keep nothing more.
        replica.AwayLimitEntries = Branchless.Min(wantedEntries, _s.CapacityEntries);
        if (replica.AwayLimitEntries > Branchless.Max(_s.AlwaysKept, _s.HeadEntries - replica.Position.Value))
        {
            Pin(node, ref replica);
        }
    }

    /// <summary>Takes a pin away because it has grown too large. A session cannot go on without its reservation.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ReachPinLimit(int node, ref Replica replica)
    {
        if (Reserves && (!ReservesFromBreak || replica.HasSession))
        {
            Abort(node, ref replica, Cause.ReservationRevoked);
        }
        else
        {
            Unpin(node, ref replica);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ExpirePin(int node, ref Replica replica)
    {
        if (PinsWal)
        {
            Unpin(node, ref replica);
        }
        else
        {
            Abort(node, ref replica, Cause.ReservationExpired);
        }
    }

    /// <summary>When the replica's pin reaches its limit, or an unpinned replay loses its history.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double LimitS(in Replica replica, out EventKind kind)
    {
        kind = EventKind.PinLimit;
        if (replica.Pinned)
        {
            var limit = PinLimitEntries(in replica);
            if (limit < double.PositiveInfinity)
            {
                var lag = _s.HeadEntries - replica.Position.At(_s.NowS);
                var growsPerS = HeadRatePerS - replica.Position.RatePerS;
                return (CommitsCanRest && lag > limit) || (!Reserves && limit == _s.CapacityEntries)
                    ? TiedLimitS(limit, lag, growsPerS)
                    : CrossingS(limit - lag, growsPerS);
            }
        }
        else if (!Reserves && IsReplaying(in replica))
        {
            kind = EventKind.HistoryLost;
            return HistoryLostS(in replica);
        }

        return double.PositiveInfinity;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double PinLimitEntries(in Replica replica)
    {
        if (ReservesFromBreak && !replica.IsRebuild)
        {
            var awayEntries = Rules.ReservesToBreakEven && !_s.ControlPlaneDown && !_s.BaseNewer
                ? Branchless.Min(replica.AwayLimitEntries, replica.WorthKeepingEntries)
                : replica.AwayLimitEntries;
            return replica.HasSession ? double.PositiveInfinity : awayEntries;
        }

        if (Reserves)
        {
            return !replica.IsRebuild ? _s.AlwaysKept + _s.ReservationEntries
                : Rules.LimitsRebuildReservations ? _s.RebuildReservationEntries : double.PositiveInfinity;
        }

        var isLimited = replica.IsRebuild ? RollsRebuildTail : PinsWal;
        return isLimited ? _s.KeepEntries : double.PositiveInfinity;
    }

    /// <summary>The first time at which neither the window nor another pin keeps what the replica replays next.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private double HistoryLostS(in Replica replica)
    {
        var position = replica.Position.At(_s.NowS);
        var fromS = _s.NowS;
        var untilS = double.PositiveInfinity;
        var windowAhead = WithoutOvershoot(_s.HeadEntries - _s.AlwaysKept - position, limit: 0);
        Overtakes(windowAhead, HeadRatePerS - replica.Position.RatePerS, ref fromS, ref untilS);
        for (var pinned = _s.Wal.Pins; pinned != 0; pinned = RestOf(pinned))
        {
            ref var other = ref ReplicaAt(FirstOf(pinned));
            var pinAhead = WithoutOvershoot(other.Position.At(_s.NowS) - position, limit: 0);
            Overtakes(pinAhead, other.Position.RatePerS - replica.Position.RatePerS, ref fromS, ref untilS);
        }

        return fromS < untilS ? fromS : double.PositiveInfinity;
    }

    /// <summary>Narrows [from, until) to the time in which a linearly changing lead is positive.</summary>
    private void Overtakes(double aheadEntries, double growsPerS, ref double fromS, ref double untilS)
    {
        if (aheadEntries < 0 || (aheadEntries == 0 && growsPerS <= 0))
        {
            fromS = Branchless.Max(fromS, growsPerS > 0 ? _s.NowS - (aheadEntries / growsPerS) : double.PositiveInfinity);
        }
        else if (growsPerS < 0)
        {
            untilS = Branchless.Min(untilS, _s.NowS - (aheadEntries / growsPerS));
        }
    }

    /// <summary>When the retained WAL reaches the size of its device.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double DeviceFullS()
    {
        var atS = double.PositiveInfinity;
        for (var pinned = PinnedReplicas; pinned != 0; pinned = RestOf(pinned))
        {
            ref var replica = ref ReplicaAt(FirstOf(pinned));
            var growsPerS = HeadRatePerS - replica.Position.RatePerS;
            var room = _s.CapacityEntries - (_s.HeadEntries - replica.Position.At(_s.NowS));
            atS = Branchless.Min(atS, Branchless.IfLess(0, growsPerS, _s.NowS + (Branchless.Max(0, room) / growsPerS), atS));
        }

        return atS;
    }

    /// <summary>On a full device: when the lowest pin overtakes a slower one.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private double NextHolderS()
    {
        ref var holder = ref _s.Replicas[_s.FullHolder];
        var position = holder.Position.At(_s.NowS);
        var atS = double.PositiveInfinity;
        for (var node = FirstNode; node <= LastNode; node++)
        {
            ref var other = ref ReplicaAt(node);
            if (node != _s.FullHolder && other.Pinned && holder.Position.RatePerS > other.Position.RatePerS)
            {
                atS = Branchless.Min(
                    atS, CrossingS(other.Position.At(_s.NowS) - position, holder.Position.RatePerS - other.Position.RatePerS));
            }
        }

        return atS;
    }

    private void FillDevice()
    {
        if (DeviceIsFull)
        {
            MeetNextHolder();
            return;
        }

        var lowest = LowestPin();
        ref var replica = ref _s.Replicas[lowest];
        if (Reserves)
        {
            Touch(Only(lowest));
            ReachPinLimit(lowest, ref replica);
            return;
        }

        _s.HeadEntries = Branchless.Max(_s.HeadEntries, replica.Position.At(_s.NowS) + _s.CapacityEntries);
        _s.Full = true;
        _s.FullHolder = lowest;
        Note(lowest, Cause.WalFull);
    }

    /// <summary>
    /// The pin that limits the head has reached a slower one. Both get exactly the same position, so the slower is the lowest from now on.
    /// </summary>
    private void MeetNextHolder()
    {
        ref var holder = ref _s.Replicas[_s.FullHolder];
        var met = double.PositiveInfinity;
        for (var node = FirstNode; node <= LastNode; node++)
        {
            ref var other = ref ReplicaAt(node);
            if (other.Pinned && other.Position.RatePerS < holder.Position.RatePerS)
            {
                met = Branchless.Min(met, other.Position.At(_s.NowS));
            }
        }

        _s.Wal.Move<TScope>(in _s, ref holder, met, holder.Position.RatePerS);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void UpdateFull()
    {
        var lowest = LowestPin();
        var before = DeviceIsFull;
        if (lowest < 0 || (lowest != _s.FullHolder && _s.HeadEntries - ReplicaAt(lowest).Position.At(_s.NowS) < _s.CapacityEntries))
        {
            _s.Full = false;
        }
        else
        {
            _s.FullHolder = lowest;
            _s.Full = ReplicaAt(lowest).Position.RatePerS <= (Blocked ? 0 : WelcomePerS);
        }

        if (before != DeviceIsFull)
        {
            _s.VolumeDirty = true;
        }
    }

    /// <summary>The pin furthest behind; among equals the slowest, then the lowest node. −1 if there is none.</summary>
    private int LowestPin()
    {
        var lowest = -1;
        var lowestPosition = 0.0;
        var lowestRate = 0.0;
        for (var pinned = PinnedReplicas; pinned != 0; pinned = RestOf(pinned))
        {
            var node = FirstOf(pinned);
            ref var replica = ref ReplicaAt(node);
            var position = replica.Position.At(_s.NowS);
            if (lowest < 0 || position < lowestPosition || (position == lowestPosition && replica.Position.RatePerS < lowestRate))
            {
                (lowest, lowestPosition, lowestRate) = (node, position, replica.Position.RatePerS);
            }
        }

        return lowest;
    }
}
