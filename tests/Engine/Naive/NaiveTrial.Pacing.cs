namespace WalSweep.Tests.Engine.Naive;

/// <summary>V2.2 admits fewer writes so that a replay or a copy can end (spec/model.md §19).</summary>
internal sealed partial class NaiveTrial
{
    /// <summary>Writes outrun a replay if they are faster than this part of its rate.</summary>
    private const double _outrunsFrom = 0.9;

    /// <summary>A replay that has less than this many seconds of work left is nearly done.</summary>
    private const double _nearlyDoneS = 3;

    /// <summary>The part of the fitting rate that is admitted during a copy.</summary>
    private const double _partOfFitting = 7.0 / 8;

    private const double _noLimit = double.PositiveInfinity;

    private double Least => _p.MinWriteShare * _volume.Offered;

    private bool CopyCanStart =>
        _controlPlaneUp && !_baseIsNewer && !(_p.RecoversInTurn && _replicas.Any(r => r.Copying)) && AnotherCopyWouldAdvance;

    private double LowestWriteLimit => _replicas.Where(LimitCounts).Select(r => r.WriteLimit).DefaultIfEmpty(_noLimit).Min();

    private double PacedRate => _p.Paces ? Math.Min(Unpaced, Math.Max(Least, LowestWriteLimit)) : Unpaced;

    /// <summary>The admitted rate as the checks of a replay take it (§22).</summary>
    private double JudgedRate => _p.Paces ? Unpaced : _volume.Admitted;

    private static bool Outruns(double writeRate, double replayRate) => writeRate > _outrunsFrom * replayRate;

    private bool LimitCounts(Replica r) => r.Copying || (r.Replaying && !WaitsForItsTurn(r));

    private double ReplayLimit(double replayRate, double writeRate)
    {
        var limit = Math.Max(replayRate / 2, _p.MinWriteShare * writeRate);
        return Outruns(limit, replayRate) ? _noLimit : limit;
    }

    /// <summary>The limit that a replay gets if it asks now.</summary>
    private double LimitOfReplay(Replica r)
    {
        var rate = BelievedReplayRate(r);
        if (!_p.PacesReplays || !Outruns(Unpaced, rate))
        {
            return _noLimit;
        }

        var isBurst = !Outruns(_p.WriteRate, rate);
        if (isBurst && _volume.Head - r.Position >= _nearlyDoneS / _grid.DtS * rate)
        {
            _measures.Words.Add("burst waited out");
            return _noLimit;
        }

        if (r.Node.AppliesAtMost < _volume.Offered)
        {
            _measures.Words.Add("no pacing for a slow replica");
            return _noLimit;
        }

        var limit = ReplayLimit(rate, _volume.Offered);
        _measures.Words.Add(limit == _noLimit ? "least outruns the replay" : isBurst ? "burst paced near the end" : "usual writes paced");
        return limit;
    }

    /// <summary>Whether a replay for which copying is faster is given up.</summary>
    private bool CopyWouldFollow(Replica r)
    {
        if (!_p.PacesReplays)
        {
            return true;
        }

        var obstacle = !_controlPlaneUp ? "the control plane is down"
            : _baseIsNewer ? "the base is newer"
            : !CopyCanStart ? "another replica is copied"
            : !WouldGrantCopy(r) ? "the copy would be refused"
            : null;
        if (obstacle is not null)
        {
            _measures.Words.Add($"replay goes on as {obstacle}");
        }

        return obstacle is null;
    }

    /// <summary>The limit that a copy gets if it is ordered now; null: it is refused.</summary>
    private double? LimitOfCopy(Replica r)
    {
        var copyTicks = BytesToCopy(r) / BelievedRebuildRate;
        var fitting = (Math.Min(_p.RebuildReservationEntries, _p.Capacity) - _p.SnapshotLag) / copyTicks;
        if (_p.StreamsBesideCopies || double.IsNaN(fitting) || _volume.Offered <= fitting)
        {
            return _noLimit;
        }

        return fitting > Least && copyTicks <= _p.RebuildReservationTtl ? _partOfFitting * fitting : null;
    }

    /// <summary>Before a step: a paced head must move by a short dyadic amount, like any other.</summary>
    private void CheckPace()
    {
        if (PacedRate >= Unpaced)
        {
            return;
        }

        _grid.PerTick(_volume.Admitted / _grid.DtS, "a paced head");
        var limiting = _replicas.Where(r => LimitCounts(r) && r.WriteLimit != _noLimit).ToList();
        var what = limiting.MinBy(r => r.WriteLimit)!.Copying ? "copy" : "replay";
        Note(true, string.Create(CultureInfo.InvariantCulture, $"{what} paced with a share of {_p.MinWriteShare}"));
        Note(Least > LowestWriteLimit, $"least is above the limit of a {what}");
        Note(_terms.Count > 1, $"{what} paced in a later term");
        Note(limiting.Count > 1, "two limits at once");
        Note(limiting.Exists(r => r.State == ReplicaState.CatchUpAfterRebuild), "replay paced after a copy");
        Note(limiting.Exists(r => r.Node.Blank), "paced for a lost disk");
        Note(_replicas.Any(r => r.Replaying && WaitsForItsTurn(r)), "paced while another waits for its turn");
        Note(_slowed, "paced and slowed");
    }

    private void Note(bool happened, string word)
    {
        if (happened)
        {
            _measures.Words.Add(word);
        }
    }
}
