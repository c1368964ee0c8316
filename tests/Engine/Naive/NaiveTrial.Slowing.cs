namespace WalSweep.Tests.Engine.Naive;

/// <summary>Writes that are slowed down before the device is full (spec/model.md §7).</summary>
internal sealed partial class NaiveTrial
{
    /// <summary>The part of the limit to which the pinned WAL must fall before writes are let through again.</summary>
    private const double _endOfSlowing = 7.0 / 8;

    private bool _slowed;

    /// <summary>What is kept for the replica furthest behind; negative infinity: nothing.</summary>
    private double Pinned => _volume.Head - _replicas.Where(r => r.HasPin).Select(PinOf).DefaultIfEmpty(double.PositiveInfinity).Min();

    private bool WalSlowIsDue()
    {
        var pinned = Pinned;
        if (double.IsNegativeInfinity(pinned))
        {
            return _slowed;
        }

        var lowestRate = _replicas.Where(r => r.HasPin && _volume.Head - PinOf(r) == pinned).Min(RateOf);
        return _slowed
            ? pinned < _endOfSlowing * _p.WalSlow || (pinned == _endOfSlowing * _p.WalSlow && lowestRate > _volume.Admitted)
            : pinned > _p.WalSlow || (pinned == _p.WalSlow && lowestRate < _volume.Admitted);
    }

    /// <summary>Where the lowest pin meets another between two ticks, less may be pinned than at either.</summary>
    private bool OnePinStaysLowest()
    {
        var pinned = Enumerable.Range(0, _replicas.Length).Where(index => _replicas[index].HasPin).ToList();
        var lowestBefore = pinned.Min(index => _positionsBefore[index]);
        return pinned.Any(index => _positionsBefore[index] == lowestBefore && _volume.Head - PinOf(_replicas[index]) == Pinned);
    }

    private void SlowWrites()
    {
        _slowed = !_slowed;
        if (_slowed && _volume.Offered > _p.WalSlowRate)
        {
            _measures.Words.Add("writes slowed");
            _measures.Words.Add(_terms.Count > 1 ? "writes slowed in a later term"
                : TailHolder() is { Live: true } ? "writes slowed until synced" : "writes slowed for a replica out of sync");
        }
    }
}
