using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// docs/model.md §11: what is measured.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    /// <summary>Adds up the time spent in the replica's current state.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void CloseState(ref Replica replica)
    {
        var spentS = _s.NowS - replica.StateSinceS;
        replica.StateSinceS = _s.NowS;
        if (replica.State == ReplicaState.CatchingUp)
        {
            _s.Outcome.CatchupTimeS += spentS;
        }
        else if (replica.IsRebuild)
        {
            _s.Outcome.RebuildTimeS += spentS;
        }
    }

    /// <summary>
    /// Integrates the WAL pinned beyond the window, and tracks the peak. Must be called before a pin, its motion or the head changes. Until
    /// then each lag is linear, so their maximum can be integrated exactly.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void AddUpPins()
    {
        if (_s.PinnedNodes != 0 && _s.NowS > _s.PinnedUntilS)
        {
            AddUpPinsOver(_s.NowS - _s.PinnedUntilS);
        }

        _s.PinnedUntilS = _s.NowS;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void AddUpPinsOver(double lengthS)
    {
        var pinned = _s.PinnedNodes;
        if (IsCommitPinned && _s.HeadEntries - ReplicaAt(Replicas.Commit).Position.Value <= _s.AlwaysKept)
        {
            // Commits seldom stall long enough for their pin to keep extra WAL.
            pinned = PinnedReplicas;
        }

        if (RestOf(pinned) == 0)
        {
            if (pinned != 0)
            {
                AddUpPin(in ReplicaAt(FirstOf(pinned)), lengthS);
            }
        }
        else if (!AddUpFurthest(pinned, lengthS))
        {
            WalkPins(lengthS);
        }
    }

    /// <summary>Integrates the pin that is furthest behind throughout; false if the pins cross.</summary>
    private bool AddUpFurthest(int pinned, double lengthS)
    {
        var (excess, excessAfter) = (0.0, 0.0);
        for (; pinned != 0; pinned = RestOf(pinned))
        {
            var (other, growsPerS) = ExcessOf(in ReplicaAt(FirstOf(pinned)));
            var otherAfter = other + (growsPerS * lengthS);
            if (other >= excess && otherAfter >= excessAfter)
            {
                (excess, excessAfter) = (other, otherAfter);
            }
            else if (other > excess || otherAfter > excessAfter)
            {
                return false;
            }
        }

        AddExcess(excess, excessAfter, lengthS);
        return true;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void AddUpPin(in Replica replica, double lengthS)
    {
        var (excess, growsPerS) = ExcessOf(in replica);
        var excessAfter = excess + (growsPerS * lengthS);

        // Only the time above 0 counts: after the zero crossing, before it, or all of it. A pin that stays below 0 adds nothing.
        var untilZeroS = -(excess / growsPerS);
        var positiveS = Branchless.IfLess(excess, 0, lengthS - untilZeroS, Branchless.IfLess(excessAfter, 0, untilZeroS, lengthS));
        (excess, excessAfter) = (Branchless.Max(excess, 0), Branchless.Max(excessAfter, 0));
        AddExcess(excess, excessAfter, Branchless.IfLess(0, excess + excessAfter, positiveS, 0));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void AddExcess(double excess, double excessAfter, double lengthS)
    {
        _s.PinnedEntryS += (excess + excessAfter) * lengthS * 0.5;
        _s.PeakEntries = Branchless.Max(_s.PeakEntries, _s.AlwaysKept + Branchless.Max(excess, excessAfter));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void WalkPins(double lengthS)
    {
        var atS = 0.0;
        while (atS < lengthS)
        {
            var (excess, growsPerS) = HighestExcess(atS);
            var untilS = NextHigherS(atS, lengthS, excess, growsPerS);
            AddExcess(excess, excess + (growsPerS * (untilS - atS)), untilS - atS);
            atS = untilS;
        }
    }

    /// <summary>The most that a pin keeps beyond the window after <paramref name="inS"/>, at least 0, and how fast that grows.</summary>
    private (double Excess, double GrowsPerS) HighestExcess(double inS)
    {
        var highest = 0.0;
        var growsPerS = 0.0;
        for (var pinned = _s.PinnedNodes; pinned != 0; pinned = RestOf(pinned))
        {
            ref var replica = ref ReplicaAt(FirstOf(pinned));
            var (excess, rate) = ExcessOf(in replica, inS);
            if (excess > highest || (excess == highest && rate > growsPerS))
            {
                (highest, growsPerS) = (excess, rate);
            }
        }

        return (highest, growsPerS);
    }

    private double NextHigherS(double atS, double untilS, double excess, double growsPerS)
    {
        if (growsPerS < 0 && excess + (growsPerS * (untilS - atS)) < 0)
        {
            // The excess falls to 0.
            untilS = Earlier(atS, untilS, excess / -growsPerS);
        }

        for (var pinned = _s.PinnedNodes; pinned != 0; pinned = RestOf(pinned))
        {
            ref var replica = ref ReplicaAt(FirstOf(pinned));
            var (other, otherPerS) = ExcessOf(in replica, atS);
            if (otherPerS > growsPerS && other + (otherPerS * (untilS - atS)) > excess + (growsPerS * (untilS - atS)))
            {
                untilS = Earlier(atS, untilS, (excess - other) / (otherPerS - growsPerS));
            }
        }

        return untilS;
    }

    // Skips a step too small to change the time, so that the walk always advances.
    private static double Earlier(double atS, double untilS, double inS) => atS + inS > atS ? Branchless.Min(untilS, atS + inS) : untilS;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private (double Excess, double GrowsPerS) ExcessOf(in Replica replica, double inS)
    {
        var (excess, growsPerS) = ExcessOf(in replica);
        return (excess + (growsPerS * inS), growsPerS);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private (double Excess, double GrowsPerS) ExcessOf(in Replica replica)
    {
        var lag = _s.HeadMotion.At(_s.PinnedUntilS) - replica.Position.At(_s.PinnedUntilS);
        return (lag - _s.AlwaysKept, HeadRatePerS - replica.Position.RatePerS);
    }

    /// <summary>For how much of a commit stall fewer nodes than promised have all acknowledged entries.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private double ExposedSeconds(double lengthS)
    {
        var missing = _s.PromisedCopies - _s.Live - PrimaryCopies;
        if (TScope.AllRules && missing > _s.ReplicaCount)
        {
            return lengthS;
        }

        // The commit stands still, so each further replica reaches it at some moment. The exposure ends when `missing` of them have. The
        // moments are negated to rank the earliest first.
        var moments = new Ranking();
        for (var node = FirstNode; node <= LastNode; node++)
        {
            var afterS = HoldsCommittedAfterS(node, in ReplicaAt(node));
            if (afterS == 0 && missing == 1)
            {
                // No other moment can be earlier.
                return 0;
            }

            moments.Include(-afterS);
        }

        return Branchless.Min(lengthS, -moments.NthLargest(missing));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double HoldsCommittedAfterS(int node, in Replica replica)
    {
        if (replica.Live || !replica.DiskValid
            || (TScope.AllRules && (replica.State == ReplicaState.Primary || replica.WholeUpToLsn < double.PositiveInfinity)))
        {
            return double.PositiveInfinity;
        }

        var behind = _s.CommittedLsn - WholePosition(node, in replica);
        return behind <= 0 ? 0 : replica.Position.RatePerS > 0 ? behind / replica.Position.RatePerS : double.PositiveInfinity;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Finish()
    {
        for (var node = FirstNode; node <= LastNode; node++)
        {
            ref var replica = ref ReplicaAt(node);
            CloseState(ref replica);
            if (replica.Stage != SessionStage.None)
            {
                EndStage(node, ref replica);
            }

            if (MayHaveStaleAddress && !double.IsNaN(replica.StaleSinceS))
            {
                // What is due exactly at the horizon still happens.
                CloseStaleProbes(node, ref replica,
                    _s.Outcome.Ended is Ending.Stalled or Ending.Degraded or Ending.Unavailable ? Math.BitIncrement(_s.NowS) : _s.NowS);
            }
        }

        AddUpPins();
        if (IsLaterTerm || PrimaryCopies == 0)
        {
            JudgeSafety();
        }

        _s.Outcome.UnavailableS += Serves ? 0 : _s.NowS - _s.UnservedSinceS;
        ref var outcome = ref _s.Outcome;
        FollowBest(_s.Parameters.HorizonS);
        outcome.EndS = _s.NowS;
        outcome.BestRecoveryS = _s.Best.DurationS + _s.RoundTripS;
        outcome.WalPeakBytes = _s.PeakEntries * _s.Parameters.EntryBytes;
        outcome.WalPinnedByteS = (_s.PinnedEntryS + WindowEntryS()) * _s.Parameters.EntryBytes;
        outcome.NeedlessRebuild = _s.FirstRebuilt && _s.NeedlessIfRebuilt;
        outcome.Path = FirstPath();
        outcome.Reason = FirstReason();
        var isDeclared = outcome.Ended is Ending.Completed or Ending.Failed || (outcome.Ended == Ending.Unavailable && _s.NobodyEligible);
        outcome.Explicit = isDeclared && Causes.AllExplicit(_s.CausesSeen) && outcome.LostEntries == 0 && outcome.LeakedEntries == 0;
    }

    /// <summary>The window's excess over the checkpoint window, integrated over the trial.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double WindowEntryS() =>
        Reserves ? (_s.AlwaysKept - (_s.Parameters.CheckpointWindowBytes / _s.Parameters.EntryBytes)) * _s.NowS : 0;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private RecoveryPath FirstPath()
    {
        if (_s.FirstCaughtUp)
        {
            return _s.FirstRebuilt ? RecoveryPath.CatchupThenRebuild : RecoveryPath.Catchup;
        }

        return _s.FirstRebuilt ? RecoveryPath.Rebuild
            : _s.FirstReplica < 0 || _s.FirstIsOver ? RecoveryPath.NoGap
            : RecoveryPath.None;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Cause FirstReason()
    {
        if (!Serves && _s.NobodyEligible && !_s.FirstIsOver && _s.Outcome.Ended != Ending.EventBudget
            && (_s.FirstReplica < 0 || _s.Replicas[_s.FirstReplica].State != ReplicaState.Failed))
        {
            return Cause.NoEligibleCandidate;
        }

        if (_s.FirstReplica < 0 || _s.FirstIsOver)
        {
            return _s.FirstRebuilt ? _s.FirstRebuildCause
                : _s.FirstReplica < 0 && _s.Outcome.Ended == Ending.Unavailable ? Cause.Horizon
                : Cause.Recovered;
        }

        ref var replica = ref _s.Replicas[_s.FirstReplica];
        if (_s.Outcome.Ended == Ending.EventBudget)
        {
            return Cause.Horizon;
        }

        return replica.State switch
        {
            ReplicaState.Failed => Cause.RebuildAttempts,
            ReplicaState.NeedsRebuild or ReplicaState.Degraded when !double.IsNaN(replica.RefusedAtS) => Cause.ReservationRefused,
            ReplicaState.NeedsRebuild or ReplicaState.Degraded => replica.Reachable ? Cause.WaitingControlPlane : Cause.Horizon,
            ReplicaState.Lagging when replica.Reachable && !replica.Known =>
                replica.Route == RejoinRoute.AddressRefresh ? Cause.StaleAddress : Cause.WaitingControlPlane,
            _ => DeviceIsFull ? Cause.WalFull : Cause.Horizon,
        };
    }
}
