namespace WalSweep.Tests.Engine.Naive;

/// <summary>Pins, the tail, the device and the rates that follow from them (spec/model.md §6, §7).</summary>
internal sealed partial class NaiveTrial
{
    /// <summary>Entries per tick at which the head would move if the device were not full and nobody paced it.</summary>
    private double Unpaced =>
        _volume.Blocked ? 0 : Math.Min(Math.Min(_volume.Offered, _inFlightLimit), _slowed ? _p.WalSlowRate : _noLimit);

    private void UpdateRates()
    {
        var (copying, bytesPerTickBefore) = (_replicas.Count(r => r.Copying), _copyBytesPerTick);
        _copyBytesPerTick = copying == 0 ? 0 : _grid.Divide(_rebuildRate, copying, "a share of rebuild_rate");
        SpreadBudgets(isCopyRateNew: _copyBytesPerTick != bytesPerTickBefore);
        var tailBefore = _volume.Tail;
        _volume.Tail = Math.Max(_volume.Tail, LowestKept());
        UpdateFull(jumped: _volume.Tail > tailBefore);
        _volume.Admitted = _volume.Full ? Math.Min(PacedRate, RateOf(_volume.FullBecauseOf!)) : PacedRate;
        _course.Note(_now, _volume.Head, _volume.Admitted);
        foreach (var r in _replicas)
        {
            if (r.Recovery is { } recovery && recovery.JudgedAt == _now)
            {
                recovery.HighestAdmittedWhenJudged = Math.Max(recovery.HighestAdmittedWhenJudged, _volume.Admitted);
            }
        }
    }

    private double LowestKept() => Math.Min(_volume.Head - _p.AlwaysKept, LowestPin());

    private double LowestPin()
    {
        var lowest = _volume.Committing ? double.PositiveInfinity : _volume.KeptForCommit;
        foreach (var r in _replicas)
        {
            if (r.HasPin)
            {
                lowest = Math.Min(lowest, PinOf(r));
            }
        }

        return lowest;
    }

    /// <summary>
    /// The pin that holds the tail: the lowest, of several at the same place the slowest, of equals the lowest node; null if none does.
    /// </summary>
    private Replica? TailHolder()
    {
        Replica? holder = null;
        foreach (var r in _replicas)
        {
            if (r.HasPin && PinOf(r) <= _volume.Tail
                && (holder is null || PinOf(r) < PinOf(holder) || (PinOf(r) == PinOf(holder) && RateOf(r) < RateOf(holder))))
            {
                holder = r;
            }
        }

        return holder;
    }

    /// <summary>Entries per tick at which a pinned tail moves; it stands still while it waits for a pin that is behind it.</summary>
    private double TailRate(Replica holder) => PinOf(holder) < _volume.Tail ? 0 : RateOf(holder);

    private void UpdateFull(bool jumped)
    {
        if (!_volume.Full)
        {
            return;
        }

        var holder = TailHolder();
        var hasRoom = jumped && _volume.Retained < _p.Capacity;
        if (holder is null || hasRoom || TailRate(holder) > PacedRate)
        {
            _volume.Full = false;
            _volume.FullBecauseOf = null;
        }
        else
        {
            _volume.FullBecauseOf = holder;
        }
    }

    /// <summary>
    /// The device is due to be full when it would overflow, and again when the pin that held the tail has come up to a slower one.
    /// </summary>
    private bool WalFullIsDue()
    {
        if (_volume.Retained < _p.Capacity)
        {
            return false;
        }

        var holder = TailHolder();
        if (holder is null)
        {
            return false;
        }

        return _volume.Full
            ? holder != _volume.FullBecauseOf
                && (PinOf(holder) < PinOf(_volume.FullBecauseOf!) || RateOf(holder) < RateOf(_volume.FullBecauseOf!))
            : PacedRate > TailRate(holder);
    }

    private void FillDevice()
    {
        if (!_p.Reserves)
        {
            _measures.Record(Cause.WalFull);
            _volume.Full = true;
            _volume.FullBecauseOf = TailHolder();
            if (_volume.FullBecauseOf!.Live || _slowed)
            {
                _measures.Words.Add(_slowed ? "full although slowed" : "full until synced");
            }

            return;
        }

        Replica? furthestBehind = null;
        foreach (var r in _replicas)
        {
            if (r.HasPin && (furthestBehind is null || r.Position < furthestBehind.Position
                || (r.Position == furthestBehind.Position && RateOf(r) < RateOf(furthestBehind))))
            {
                furthestBehind = r;
            }
        }

        LosePin(furthestBehind!, Cause.ReservationRevoked);
    }

    /// <summary>How far the pin is beyond its limit; negative infinity: it has none.</summary>
    private double BeyondPinLimit(Replica r)
    {
        if (!r.HasPin || r.Live)
        {
            return double.NegativeInfinity;
        }

        var behind = _volume.Head - r.Position;
        if (r.Rebuilds)
        {
            return _p.Reserves ? behind - _p.RebuildReservationEntries : _p.RebuildTailRolls ? behind - _p.Keep : double.NegativeInfinity;
        }

        if (_p.ReservesFromTheBreak && !HasSession(r))
        {
            Note(behind > r.SecondLimit && !SecondLimitDecides(r), "kept beyond the second limit");
            return behind - (SecondLimitDecides(r) ? r.SecondLimit : r.Reserved);
        }

        return _p.Reserves ? behind - _p.AlwaysKept - _p.ReservationEntries : behind - _p.Keep;
    }

    /// <summary>A limit that is passed is due; one that is met exactly is due if the lag grows.</summary>
    private bool PinLimitIsDue(Replica r)
    {
        var beyond = BeyondPinLimit(r);
        return beyond > 0 || (beyond == 0 && _volume.Admitted > RateOf(r));
    }

    /// <summary>The window and every other pin are ahead of a replay without a pin, or level with it and about to be.</summary>
    private bool HistoryLostIsDue(Replica r)
    {
        if (!r.Replaying || r.HasPin)
        {
            return false;
        }

        var lowest = LowestKept();
        return lowest > r.Position || (lowest == r.Position && LowestRate(lowest) > RateOf(r));
    }

    /// <summary>Entries per tick at which the lowest of the window and the pins moves on: the slowest of those that are there.</summary>
    private double LowestRate(double lowest)
    {
        var rate = _volume.Head - _p.AlwaysKept == lowest ? _volume.Admitted : double.PositiveInfinity;
        rate = !_volume.Committing && _volume.KeptForCommit == lowest ? 0 : rate;
        foreach (var r in _replicas)
        {
            if (r.HasPin && PinOf(r) == lowest)
            {
                rate = Math.Min(rate, RateOf(r));
            }
        }

        return rate;
    }
}
