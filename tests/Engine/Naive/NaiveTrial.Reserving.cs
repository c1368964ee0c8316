namespace WalSweep.Tests.Engine.Naive;

/// <summary>V2.2 reserves WAL for a replica that has no session (spec/model.md §19).</summary>
internal sealed partial class NaiveTrial
{
    /// <summary>The part of wal_slow_bytes that may be reserved.</summary>
    private const double _partOfWalSlow = 7.0 / 8;

    private static bool HasSession(Replica r) => r.State == ReplicaState.CatchingUp || r.Rebuilds;

    private void ReserveWithoutSession(Replica r, string when)
    {
        if (!_p.ReservesFromTheBreak)
        {
            return;
        }

        var breakEven = _p.ReservesWholeDevice ? double.PositiveInfinity : BreakEven(r);
        r.Reserved = Math.Min(breakEven, Math.Min(_partOfWalSlow * _p.WalSlow, _p.Capacity));
        if (r.Reserved <= _p.AlwaysKept || r.Reserved <= _volume.Head - r.Position)
        {
            _measures.Words.Add(r.Reserved <= _p.AlwaysKept ? "no reservation within what is always kept" : "too far behind to reserve");
            return;
        }

        _measures.Words.Add($"reserved when {when}");
        Note(r.Position < Math.Floor(_volume.Tail), "tail moves back to a reservation");
        r.ReservedUpTo = r.Reserved == breakEven ? (_p.StreamsBesideCopies ? "break-even of a streamed copy" : "break-even")
            : r.Reserved == _p.Capacity ? "the device"
            : "wal_slow_bytes";
        var fullRate = (KnowsReplayRate ? 1 : _p.RateEstimate) * _catchupRate;
        r.SecondLimit = _p.ReservesToBreakEven ? SecondLimitAt(fullRate) : _noLimit;
        StartPin(r);
    }

    private double BelievedRateAlone(Replica r) => (KnowsReplayRate ? 1 : _p.RateEstimate) * Math.Min(_catchupRate, r.Node.AppliesAtMost);

    /// <summary>The gap from which on a copy of the whole volume is faster than a replay, at the usual write rate.</summary>
    private double BreakEven(Replica r)
    {
        var (rate, usual) = (BelievedRateAlone(r), _p.WriteRate);
        if (Outruns(usual, rate) && ReplayLimit(rate, usual) is var limit and not _noLimit)
        {
            _measures.Words.Add("break-even counts on pacing");
            rate += usual - limit;
        }

        return BreakEvenAt(rate, usual, _p.VolumeBytes);
    }
}
