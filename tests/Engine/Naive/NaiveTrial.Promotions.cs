namespace WalSweep.Tests.Engine.Naive;

/// <summary>The promotion rules lag_limit and established (spec/model.md §23).</summary>
internal sealed partial class NaiveTrial
{
    private bool _established = true;
    private bool _sendsHeartbeats = true;
    private double _heartbeatLsn;

    private bool Serves => _leads && _established;

    /// <summary>After every event: the wait of a new epoch ends once enough replicas are live.</summary>
    private void Establish()
    {
        if (_established || !_leads)
        {
            return;
        }

        _established = _replicas.Count(r => r.Live) >= _p.PromisedCopies - 1;
        _measures.Words.Add(_established ? "epoch established" : "new epoch waits");
        if (_established)
        {
            Settle();
        }
    }

    private double HeartbeatBeforeTrial() =>
        Math.Floor(_volume.Admitted * ((_p.ControlPhase % _p.HeartbeatInterval) - _p.HeartbeatInterval));

    /// <summary>After every event: the first heartbeat after a pause, or of a new term.</summary>
    private void SendHeartbeatAtOnce()
    {
        var sent = _sendsHeartbeats;
        _sendsHeartbeats = Serves && _primary.Heard && _controlPlaneUp;
        if (_sendsHeartbeats && !sent)
        {
            _heartbeatLsn = Math.Floor(_volume.Head);
        }
    }

    /// <summary>After the events of a tick, so that a fault at the same moment comes first.</summary>
    private void SendHeartbeatOnTime()
    {
        if (_sendsHeartbeats && (_now - _p.ControlPhase) % _p.HeartbeatInterval == 0)
        {
            _heartbeatLsn = Math.Floor(_volume.Head);
        }
    }

    private bool IsWithinLagLimit(Report report)
    {
        if (!_p.LimitsLag)
        {
            return true;
        }

        var (isValid, isNear) = (double.IsFinite(report.RecoverablePrefix), report.Last + _p.LagLimitEntries >= _heartbeatLsn);
        Note(!isValid, "lag limit refuses an invalid disk");
        Note(isValid && !isNear, "lag limit refuses a node that is behind");
        var isOfOldEpoch = _p.DemandsLostEpoch && report.Epoch != CurrentTerm.Epoch;
        Note(isValid && isNear && isOfOldEpoch, "lag limit refuses an old epoch");
        return isValid && isNear && !isOfOldEpoch;
    }
}
