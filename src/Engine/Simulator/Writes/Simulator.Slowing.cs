using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §3 and §7: writes are slowed down before the WAL device is full, or paced so that a replica can recover.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    /// <summary>
    /// Full speed resumes below this share of the mark. Without hysteresis, a log that drains about as fast as it fills would cross the
    /// mark endlessly.
    /// </summary>
    private const double _easedShare = 0.875;

    private bool MaySlowWrites
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TScope.AllRules && _s.Parameters.WalSlowBytes < double.PositiveInfinity;
    }

    /// <summary>The write rate admitted unless the device is full.</summary>
    private double WelcomePerS
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => PacingNodes != 0 ? Branchless.Min(SlowedPerS, PacedPerS()) : SlowedPerS;
    }

    private double SlowedPerS
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TScope.AllRules && _s.Slowed ? Branchless.Min(FittingPerS, _s.Parameters.WalSlowRatePerS) : FittingPerS;
    }

    private readonly int PacingNodes
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Rules.PacesWrites ? _s.PacingNodes : 0;
    }

    /// <summary>
    /// The head's rate as hook 2 sees it. If it saw the effect of its own limit, it could set and lift the limit for ever.
    /// </summary>
    private double UnpacedPerS
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Rules.PacesWrites ? _s.UnpacedPerS : HeadRatePerS;
    }

    /// <summary>
    /// The lowest limit on writes, but at least the share that they are promised. A replica that waits its turn sets none.
    /// </summary>
    private double PacedPerS()
    {
        var limitPerS = double.PositiveInfinity;
        for (var pacing = _s.PacingNodes; pacing != 0; pacing = RestOf(pacing))
        {
            ref var replica = ref ReplicaAt(FirstOf(pacing));
            if (replica.Stage == SessionStage.Copy && replica.BudgetEndsLsn < double.PositiveInfinity)
            {
                SpreadBudget(ref replica);
            }

            if (replica.Stage == SessionStage.Copy || replica.Position.RatePerS > 0)
            {
                limitPerS = Branchless.Min(limitPerS, replica.WriteLimitPerS);
            }
        }

        return Branchless.Max(limitPerS, _s.Parameters.MinWriteShare * _s.OfferedPerS);
    }

    /// <summary>Sets or lifts a replica's limit on writes. The head follows after the event.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Pace(int node, ref Replica replica, double limitPerS)
    {
        if (Rules.PacesWrites)
        {
            replica.WriteLimitPerS = limitPerS;
            _s.PacingNodes = limitPerS > 0 ? _s.PacingNodes | Only(node) : _s.PacingNodes & ~Only(node);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void PaceReplay(int node, ref Replica replica, ConvergenceVerdict verdict) => Pace(
        node,
        ref replica,
        verdict.WritesPerReplayedEntry > 0 ? verdict.WritesPerReplayedEntry * ReplayPerS(in replica) : verdict.WriteLimitPerS);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void PaceCopy(int node, ref Replica replica, RebuildVerdict verdict)
    {
        if (Rules.PacesWrites)
        {
            replica.BudgetEndsLsn = verdict.WriteBudgetEntries > 0 ? _s.HeadEntries + verdict.WriteBudgetEntries : double.PositiveInfinity;
            Pace(node, ref replica, replica.BudgetEndsLsn < double.PositiveInfinity ? double.PositiveInfinity : verdict.WriteLimitPerS);
        }
    }

    /// <summary>
    /// Each byte that is copied admits its share of the budget that is left. While the head moves at that limit, the limit stays as it is.
    /// Computing it again would only add rounding errors.
    /// </summary>
    private void SpreadBudget(ref Replica replica)
    {
        if (replica.WriteLimitPerS != HeadRatePerS)
        {
            var bytesLeft = replica.CopyBytes - replica.Copied.At(_s.NowS);
            var entriesLeft = Branchless.Max(0, replica.BudgetEndsLsn - _s.HeadEntries);
            replica.WriteLimitPerS = bytesLeft > 0 ? entriesLeft * replica.Copied.RatePerS / bytesLeft : double.PositiveInfinity;
            if (SharesLink && bytesLeft > 0)
            {
                replica.WriteLimitPerS = BudgetOnLinkPerS(entriesLeft, bytesLeft);
            }
        }
    }

    /// <summary>A copy has changed its rate, so its budget must be spread again.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly void ForgetPace(ref Replica replica)
    {
        if (Rules.PacesWrites && replica.BudgetEndsLsn < double.PositiveInfinity)
        {
            replica.WriteLimitPerS = double.PositiveInfinity;
        }
    }

    /// <summary>Hook 2 is asked again when this rate changes, even if a limit keeps the head's rate as it is.</summary>
    private void NoteUnpacedRate()
    {
        var ratePerS = Blocked ? 0 : SlowedPerS;
        Touch(ratePerS != _s.UnpacedPerS ? AllReplicas : 0);
        _s.UnpacedPerS = ratePerS;
    }

    /// <summary>When a pin passes the mark or, while writes are slowed, when all are back below it.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private double SlowingChangesS()
    {
        var slowFromEntries = _s.Parameters.WalSlowBytes / _s.Parameters.EntryBytes;
        var mark = _s.Slowed ? _easedShare * slowFromEntries : slowFromEntries;
        var passedS = double.PositiveInfinity;
        var easedFromS = _s.NowS;
        var easedUntilS = double.PositiveInfinity;
        for (var pinned = PinnedReplicas; pinned != 0; pinned = RestOf(pinned))
        {
            ref var replica = ref ReplicaAt(FirstOf(pinned));
            var room = mark - (_s.HeadEntries - replica.Position.At(_s.NowS));
            var shrinksPerS = HeadRatePerS - replica.Position.RatePerS;
            passedS = Branchless.Min(passedS, CrossingS(room, shrinksPerS));
            Overtakes(room, -shrinksPerS, ref easedFromS, ref easedUntilS);
        }

        return !_s.Slowed ? passedS : easedFromS < easedUntilS ? easedFromS : double.PositiveInfinity;
    }

    private void ChangeSlowing()
    {
        _s.Slowed = !_s.Slowed;
        Admit();
    }
}
