namespace WalSweep.Tests.Engine.Naive;

/// <summary>One step of the grid: everything moves by whole amounts, times and areas grow, and nothing may be passed in between.</summary>
internal sealed partial class NaiveTrial
{
    private void Step()
    {
        _measures.NoteRetained(_volume.Retained);
        var headBefore = _volume.Head;
        var tailBefore = _volume.Tail;
        var waitedForPin = LowestKept() < tailBefore;
        var pinnedBefore = _volume.Head - LowestPin();
        for (var index = 0; index < _replicas.Length; index++)
        {
            _positionsBefore[index] = PinOf(_replicas[index]);
            _rates[index] = RateOf(_replicas[index]);
        }

        CheckPace();
        Require(!InFlightWouldOverflow(), "in flight full");
        MeasureInFlight();
        AddTimes();
        Watch(1);
        _now++;
        _volume.Step(_now);
        _course.Arrive(_now, _volume.Head, _volume.Admitted);
        foreach (var node in _nodes)
        {
            node.Link.Step(_now);
        }

        foreach (var stale in _stalePrimaries)
        {
            stale.Step(_now);
        }

        for (var index = 0; index < _replicas.Length; index++)
        {
            var r = _replicas[index];
            if (r.Replaying)
            {
                r.Position += _rates[index];
                _measures.EntriesReplayed += _rates[index];
            }
            else if (r.Copying)
            {
                AdvanceCopy(r);
            }
        }

        MoveTail(headBefore, tailBefore, waitedForPin);
        var pinned = _volume.Head - LowestPin();
        Require((pinnedBefore >= _p.AlwaysKept && pinned >= _p.AlwaysKept) || (pinnedBefore <= _p.AlwaysKept && pinned <= _p.AlwaysKept),
            "what is pinned passes what is always kept");
        _measures.AddPinned(((Math.Max(_p.AlwaysKept, pinnedBefore) + Math.Max(_p.AlwaysKept, pinned)) / 2) - _p.CheckpointWindow);
        _measures.NoteRetained(_volume.Retained);
        if (_volume.Committing)
        {
            UpdateCommit();
        }

        CheckNothingPassed(headBefore);
        TakeWhatCame();
    }

    private void AddTimes()
    {
        if (_volume.Offered > 0 && !IsCommitting)
        {
            _measures.BlockedTicks++;
        }
        else if (_volume.Offered > 0 && _volume.Admitted < _volume.Offered)
        {
            _measures.BlockedTicks += 1 - _grid.Divide(_volume.Admitted, _volume.Offered, "the admitted part");
        }

        _measures.UnavailableTicks += Serves ? 0 : 1;
        _measures.ExposedTicks += IsExposed() ? 1 : 0;
        foreach (var r in _replicas)
        {
            _measures.CatchupTicks += r.State == ReplicaState.CatchingUp ? 1 : 0;
            _measures.RebuildTicks += r.Rebuilds ? 1 : 0;
            r.FruitlessTicks += r.Replaying && _volume.Admitted >= ReplayRate(r) ? 1 : 0;
        }
    }

    /// <summary>The tail is the lower envelope of straight lines; within one step it must be one of them, or stand still.</summary>
    private void MoveTail(double headBefore, double tailBefore, bool waitedForPin)
    {
        var lowest = LowestKept();
        _volume.Tail = Math.Max(tailBefore, lowest);
        var straight = lowest <= tailBefore
            || (headBefore - _p.AlwaysKept == tailBefore && _volume.Head - _p.AlwaysKept == lowest);
        for (var index = 0; index < _replicas.Length && !straight; index++)
        {
            var r = _replicas[index];
            straight = r.HasPin && _positionsBefore[index] == tailBefore && PinOf(r) == lowest;
        }

        Require(straight && !(waitedForPin && lowest > tailBefore), "two lines of the tail cross");
    }

    private void CheckNothingPassed(double headBefore)
    {
        if (!_volume.Committing && !_volume.Blocked)
        {
            Require(_volume.Head <= _volume.Committed + _p.MostUncommitted, "head blocked");
        }

        Require(_slowed ? Pinned >= _endOfSlowing * _p.WalSlow && OnePinStaysLowest() : Pinned <= _p.WalSlow, "WAL slow");
        if (TailHolder() is not null)
        {
            Require(_volume.Retained <= _p.Capacity, "WAL full");
        }

        for (var index = 0; index < _replicas.Length; index++)
        {
            var r = _replicas[index];
            var before = _positionsBefore[index];
            if (r.Replaying)
            {
                Require(_p.ReplaysInRounds
                    ? r.Position <= r.Target
                    : _volume.Head - r.Position >= OneBarrier(r) || headBefore - before <= OneBarrier(r), "target reached");
                Require(_now <= r.Deadline, "the deadline");
                Require(before >= _volume.Committed || r.Position <= _volume.Committed || _volume.Committing, "the frozen commit");
            }

            Require(!r.Copying || r.CopiedBytes <= r.BytesToCopy, "copy done");
            Require(BeyondPinLimit(r) <= 0, "pin limit reached");
            if (r is { Replaying: true, HasPin: false })
            {
                Require(LowestKept() <= r.Position, "history lost");
            }
        }
    }

    private void Require(bool onGrid, string crossing) => _grid.Require(onGrid, crossing);
}
