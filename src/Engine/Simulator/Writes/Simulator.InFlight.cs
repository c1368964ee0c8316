using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §5: while commits advance, the writes that wait for their acknowledgements must fit the WAL device.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    private readonly bool WatchesInFlight
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TScope.AllRules && _s.InFlight.IsWatched;
    }

    /// <summary>The offered rate, within the limit on writes in flight.</summary>
    private readonly double FittingPerS
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => TScope.AllRules ? Branchless.Min(_s.OfferedPerS, _s.InFlight.LimitPerS) : _s.OfferedPerS;
    }

    private bool WaitsForReplicas => Committing && RequiredAcknowledgements > 0;

    /// <summary>If even the usual writes do not fit, they were already limited before the trial.</summary>
    private void BeginInFlight()
    {
        _s.InFlight.Lift();
        _s.InFlight.Watch(in _s.Parameters);
        if (WatchesInFlight)
        {
            _s.OtherVolumeDue = new(_s.VolumeAtS, _s.VolumeRank);
            _s.InFlight.Fit(_s.OfferedPerS, _s.RoundTripS, _s.CapacityEntries);
            _s.UnpacedPerS = SlowedPerS;
            _s.Wal.Begin(ref _s, _s.UnpacedPerS);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void ExpectInFlight(double ratePerS, double extraS)
    {
        _s.InFlight.Expect(ratePerS, extraS);
        if (TScope.AllRules && !WatchesInFlight)
        {
            _s.OtherVolumeDue = new(_s.VolumeAtS, _s.VolumeRank);
            _s.InFlight.Watch(in _s.Parameters);
        }
    }

    /// <summary>Counts the WAL in flight from now until then in the peak (§7). The bound keeps rounding from raising that.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void MeasureInFlight(double untilS)
    {
        var boundEntries = Branchless.Min(_s.InFlight.MostEntries(in _s.Parameters), _s.CapacityEntries);
        if (boundEntries > _s.Wal.PeakEntries && WaitsForReplicas && HeadRatePerS > 0)
        {
            _s.Wal.RaisePeak(Branchless.Min(boundEntries, InFlightForecast.PeakEntries(in _s, RequiredAcknowledgements, untilS)));
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void UpdateInFlightLimit()
    {
        if (!WaitsForReplicas)
        {
            _s.InFlight.Lift();
        }
        else if (_s.InFlight.IsLimited && !_s.InFlight.IsStopped)
        {
            FitInFlight();
        }
    }

    private void FitInFlight()
    {
        var trips = new Ranking();
        for (var node = FirstNode; node <= LastNode; node++)
        {
            trips.Include(Acknowledges(in ReplicaAt(node)) ? -RoundTripS(in ReplicaAt(node)) : double.NegativeInfinity);
        }

        _s.InFlight.Fit(_s.OfferedPerS, -trips.NthLargest(RequiredAcknowledgements), _s.CapacityEntries);
    }

    private static bool Acknowledges(in Replica replica) => replica is { State: ReplicaState.InSync, Live: true, ExpectsOverdue: false };

    /// <summary>The volume's other events keep their times. Recomputing them would round differently, and change stored rows.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ScheduleInFlight()
    {
        var (atS, kind) = (double.PositiveInfinity, EventKind.InFlightFull);
        if (_s.InFlight.IsStopped)
        {
            (atS, kind) = (DrainedS(), EventKind.InFlightDrained);
        }
        else if (WaitsForReplicas && HeadRatePerS > 0)
        {
            var soonestS = CrossingS(AcknowledgedByRequired() + _s.CapacityEntries - _s.HeadEntries, HeadRatePerS);
            atS = InFlightForecast.FullS(in _s, RequiredAcknowledgements, soonestS);
        }

        var other = _s.OtherVolumeDue;
        (_s.VolumeAtS, _s.VolumeRank) = atS <= other.AtS ? (atS, EventOrder.VolumeRank(kind)) : (other.AtS, other.Rank);
    }

    /// <summary>When enough replicas have acknowledged all that was written before the head stopped.</summary>
    private double DrainedS()
    {
        var times = new Ranking();
        for (var node = FirstNode; node <= LastNode; node++)
        {
            ref var replica = ref ReplicaAt(node);
            if (Acknowledges(in replica))
            {
                var durableS = replica.ArrivalS(_s.InFlight.StoppedAtS, _s.Parameters.LatencyS) + _s.Parameters.FsyncS;
                times.Include(-replica.ArrivalS(durableS, _s.Parameters.LatencyS));
            }
        }

        return Branchless.Max(_s.NowS, -times.NthLargest(RequiredAcknowledgements));
    }
}
