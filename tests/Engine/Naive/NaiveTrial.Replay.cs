namespace WalSweep.Tests.Engine.Naive;

/// <summary>Replay: how fast, for how long, and whether to go on (spec/model.md §8).</summary>
internal sealed partial class NaiveTrial
{
    private double _catchupRate;

    /// <summary>The remainder that the live stream carries; none to a replica that could not keep up with the stream.</summary>
    private double OneBarrier(Replica r) => r.Node.AppliesAtMost < _volume.Admitted ? 0 : _volume.OneBarrier;

    private bool IsWithinOneBarrier(Replica r) => _volume.Head - r.Position <= OneBarrier(r);

    /// <summary>Entries per tick at which it replays, or would if it began now; in turn, when its turn comes.</summary>
    private double ReplayRate(Replica r)
    {
        var sharers = _p.RecoversInTurn ? 1 : _replicas.Count(other => other.Replaying || other == r);
        return Math.Min(_grid.Divide(_catchupRate, sharers, "a share of catchup_rate"), r.Node.AppliesAtMost);
    }

    /// <summary>Entries per tick at which its position moves now.</summary>
    private double RateOf(Replica r) => r.Replaying && !WaitsForItsTurn(r) ? ReplayRate(r) : 0;

    private bool WaitsForItsTurn(Replica r) =>
        _p.RecoversInTurn
        && _replicas.Any(other => other.Replaying
            && PlaceInQueue(other).CompareTo(PlaceInQueue(r)) < 0);

    private (double, double, double, int) PlaceInQueue(Replica r) =>
        (-r.Node.AppliesAtMost, _p.ReplaysSmallestGapFirst ? -r.Position : 0, r.StateSince, r.Node.Number);

    /// <summary>It is asked again whether to go on as soon as one of these changes.</summary>
    private (double, double, bool, bool, bool, bool) Circumstances(Replica r) =>
        (JudgedRate, RateOf(r), (_p.PacesReplays || _p.ReplaysToBreakEven) && CopyCanStart, _p.WatchesForNeed && ReplicasAreNeeded,
            KnowsReplayRate, KnowsCopyRate);

    private bool MustAskAgain(Replica r) =>
        r.AskedAt != Circumstances(r) || (_p.ReplaysToBreakEven && r.WasCommittingWhenAsked != IsCommitting);

    /// <summary>Why a replay is not even begun, or null.</summary>
    private Cause? ObjectionToReplay(Replica r, double gap)
    {
        if (IsWithinOneBarrier(r))
        {
            return null;
        }

        if (_p.AsksWhetherToGoOn)
        {
            return ObjectionToGoingOn(r);
        }

        if (!_p.ReplaysInRounds)
        {
            return null;
        }

        return gap > _p.MaxCatchupEntries ? Cause.BudgetEntries : TakesTooLong(0, gap, BelievedReplayRate(r)) ? Cause.BudgetTime : null;
    }

    /// <summary>elapsed + entries ÷ rate > max_catchup_time, without the division's rounding.</summary>
    private bool TakesTooLong(long elapsed, double entries, double rate) =>
        !double.IsPositiveInfinity(_p.MaxCatchupTicks) && (elapsed * rate) + entries > _p.MaxCatchupTicks * rate;

    private Cause? ObjectionToGoingOn(Replica r) =>
        _p.ReplaysToBreakEven ? ObjectionAtBreakEven(r)
        : _p.PacesReplaysByProgress ? ObjectionByProgress(r)
        : CopyingIsFaster(r) && CopyWouldFollow(r) ? Cause.CopyingFaster
        : null;

    /// <summary>Never while writes outrun the replay that would follow the copy. What pacing holds back is added to the rate.</summary>
    private bool CopyingIsFaster(Replica r)
    {
        var limit = LimitOfReplay(r);
        var rate = BelievedReplayRate(r) + (limit == _noLimit ? 0 : Unpaced - limit);
        return (_p.StreamsBesideCopies || JudgedRate < rate) && GapExceedsCopy(r, rate);
    }

    /// <summary>
    /// gap > snapshot_lag + rate × (plan_delay + copied bytes ÷ rebuild_rate), without the division's rounding. If nothing is left to
    /// replay after a copy: gap > (rate − admitted) × the same.
    /// </summary>
    private bool GapExceedsCopy(Replica r, double rate)
    {
        if (_p.StreamsBesideCopies)
        {
            var copyRate = BelievedCopyRate(JudgedRate);
            return copyRate > 0
                && (_volume.Head - r.Position) * copyRate > (rate - JudgedRate) * ((_p.PlanDelay * copyRate) + BytesToCopy(r));
        }

        var beyond = _volume.Head - r.Position - _p.SnapshotLag - (rate * _p.PlanDelay);
        return beyond * BelievedRebuildRate > rate * BytesToCopy(r);
    }

    private void StartReplay(Replica r, double gap)
    {
        r.SessionStart = _now;
        r.SessionStartPosition = r.Position;
        r.Rounds = 0;
        r.RoundsWithoutProgress = 0;
        r.FruitlessTicks = 0;
        if (IsWithinOneBarrier(r))
        {
            StartBarrier(r);
            return;
        }

        r.Replaying = true;
        Note(!WaitsForItsTurn(r) && _replicas.Any(other => other.Replaying && other.Position < r.Position
            && other.Node.AppliesAtMost == r.Node.AppliesAtMost && other.StateSince < r.StateSince), "a smaller gap takes the turn");
        if (WaitsForItsTurn(r))
        {
            _measures.Words.Add("waits for its turn");
        }

        r.Target = Math.Floor(_volume.Head);
        r.RoundEntries = gap;
        GoOn(r);
    }

    private void GoOn(Replica r)
    {
        r.AskedAt = Circumstances(r);
        r.WasCommittingWhenAsked = IsCommitting;
        r.Deadline = _p.ReplaysToBreakEven ? DeadlineOf(r) : _noLimit;
        r.WriteLimit = !_p.PacesReplaysByProgress ? LimitOfReplay(r) : IsPacedByProgress(r) ? ReplayRate(r) / 2 : _noLimit;
    }

    /// <summary>A round is over, the head is near, or it has to be asked again whether to go on.</summary>
    private bool TargetIsReached(Replica r)
    {
        if (_p.ReplaysInRounds)
        {
            return r.Position >= r.Target;
        }

        return IsWithinOneBarrier(r) || (_p.AsksWhetherToGoOn && MustAskAgain(r)) || r.Deadline <= _now;
    }

    private void ReachTarget(Replica r)
    {
        if (_p.ReplaysInRounds)
        {
            FinishRound(r);
        }
        else if (IsWithinOneBarrier(r))
        {
            StartBarrier(r);
        }
        else if (r.Deadline <= _now && !MustAskAgain(r))
        {
            _measures.Words.Add(PatienceTicks(r) > 0 ? "deadline as the gap grows" : "deadline as patience ends");
            Abort(r, Cause.CopyingFaster);
        }
        else if (ObjectionToGoingOn(r) is { } objection)
        {
            Note(_p.PacesReplays && !r.AskedAt.CopyCanStart, "replay given up once a copy can start");
            Note(r.AskedAt.Needed, "replay given up once it is not needed");
            Abort(r, objection);
        }
        else
        {
            Note(r.Deadline != _noLimit && DeadlineOf(r) == _noLimit, "deadline withdrawn");
            GoOn(r);
        }
    }

    private void FinishRound(Replica r)
    {
        r.Rounds++;
        if (IsWithinOneBarrier(r))
        {
            StartBarrier(r);
            return;
        }

        r.RoundsWithoutProgress = _volume.Head - r.Position >= r.RoundEntries ? r.RoundsWithoutProgress + 1 : 0;
        var rate = BelievedReplayRate(r);
        var next = Math.Floor(_volume.Head) - r.Position;
        if (r.Rounds >= _p.MaxRounds)
        {
            Abort(r, Cause.BudgetRounds);
        }
        else if (r.RoundsWithoutProgress >= _p.NoProgressRounds)
        {
            Abort(r, JudgedRate >= rate ? Cause.NotConverging : Cause.NoProgress);
        }
        else if (r.Position - r.SessionStartPosition + next > _p.MaxCatchupEntries)
        {
            Abort(r, Cause.BudgetEntries);
        }
        else if (TakesTooLong(_now - r.SessionStart, next, rate))
        {
            Abort(r, Cause.BudgetTime);
        }
        else
        {
            r.Target = Math.Floor(_volume.Head);
            r.RoundEntries = next;
        }
    }

    /// <summary>
    /// Whether its reservation has run out: by the clock or, where a replay is judged by what it gains, by the time in which it gained
    /// nothing. A streamed rebuild has no pin, but the same deadline.
    /// </summary>
    private bool ExpiryIsDue(Replica r) =>
        (r.HasPin || r.Rebuilds)
        && (r.PinExpires <= _now
            || (_p.Reserves && _p.AsksWhetherToGoOn && r.Replaying && r.FruitlessTicks >= _p.ReservationTtl
                && _volume.Admitted >= ReplayRate(r)));
}
