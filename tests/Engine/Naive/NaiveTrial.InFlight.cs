namespace WalSweep.Tests.Engine.Naive;

/// <summary>The WAL in flight must fit the device (spec/model.md §5).</summary>
internal sealed partial class NaiveTrial
{
    private bool _limitsInFlight;
    private long? _drainsSince;
    private double _inFlightLimit = _noLimit;

    private int Required => RequiredAcknowledgements(_replicas.Count(CountsAsInSync));

    private bool WaitsForReplicas => _volume.Committing && Required > 0 && !_p.IsUncorrected;

    private IEnumerable<Replica> Acknowledging => _replicas.Where(r => CountsAsInSync(r) && r.Live && r.OverdueLookFrom == Grid.Never);

    private double LimitInFlight(double offered, long roundTrip) => offered * roundTrip > _p.Capacity
        ? _grid.PerTick(1023 * _p.Capacity / 1024 / roundTrip / _grid.DtS, "the limit on writes in flight")
        : _noLimit;

    private void UpdateInFlight()
    {
        if (!_limitsInFlight || !WaitsForReplicas)
        {
            (_limitsInFlight, _drainsSince, _inFlightLimit) = (false, null, _noLimit);
            return;
        }

        var roundTrip = Acknowledging.Select(RoundTripNow).Order().ElementAt(Required - 1);
        _inFlightLimit = _drainsSince is null ? LimitInFlight(_volume.Offered, roundTrip) : 0;
        _limitsInFlight = _inFlightLimit != _noLimit;
        Note(_limitsInFlight && _drainsSince is null, "writes in flight limited");
    }

    /// <summary>Whether the device would overflow before the next tick. Acknowledgements that were held up arrive only with it.</summary>
    private bool InFlightWouldOverflow()
    {
        var needed = _volume.Head + _volume.Admitted - _p.Capacity;
        var isNear = _volume.Admitted > 0 && Array.Exists(_replicas, r => r.Live && Acknowledged(r) < needed);
        return isNear && WaitsForReplicas && Required > _replicas.Count(r => CountsAsInSync(r) && AcknowledgedSoon(r) >= needed);
    }

    private double AcknowledgedSoon(Replica r) => r.Live ? _volume.HeadAt(r.Node.Link.AcknowledgedSoon) : r.AcknowledgedFrozen;

    /// <summary>The peak counts what is in flight at this tick, and just before the next (spec/model.md §7).</summary>
    private void MeasureInFlight()
    {
        if (_volume.Admitted > 0 && WaitsForReplicas && !_p.IsUncorrected)
        {
            var soon = _replicas.Where(CountsAsInSync).Select(AcknowledgedSoon).OrderDescending().ElementAt(Required - 1);
            var inFlight = Math.Max(_volume.Head - AcknowledgedByEnough(), _volume.Head + _volume.Admitted - soon);
            _measures.NoteRetained(Math.Min(inFlight, _p.Capacity));
        }
    }

    private bool InFlightEventIsDue() => _drainsSince is { } since
        ? Acknowledging.Count(r => r.Node.Link.Acknowledged >= since) >= Required
        : InFlightWouldOverflow() && _volume.Head - AcknowledgedByEnough() >= _p.Capacity;

    private void StopOrResumeInFlight()
    {
        _measures.Words.Add(_drainsSince is null ? "in flight full" : "in flight drained");
        (_limitsInFlight, _drainsSince) = (true, _drainsSince is null ? _now : null);
    }
}
