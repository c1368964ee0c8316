namespace WalSweep.Tests.Engine.Naive;

/// <summary>V2 recommended reserves and replays WAL up to the break-even gap (spec/model.md §25).</summary>
internal sealed partial class NaiveTrial
{
    /// <summary>The part of the copy time for which faster writes are taken for a burst.</summary>
    private const double _patientPart = 1.0 / 4;

    /// <summary>The right side of V2.1's third check.</summary>
    private double BreakEvenAt(double replayRate, double writeRate, double copiedBytes)
    {
        var ticks = _p.PlanDelay + BelievedCopyTicks(copiedBytes, writeRate);
        if (ticks == _noLimit)
        {
            return _noLimit;
        }

        return _p.StreamsBesideCopies ? (replayRate - writeRate) * ticks : _p.SnapshotLag + (replayRate * ticks);
    }

    private double SecondLimitAt(double replayRate) => _p.BreakEvenFactor * (_p.SharesLink
        ? replayRate * (_p.PlanDelay + BelievedCopyTicks(_p.VolumeBytes, _p.WriteRate))
        : BreakEvenAt(replayRate, 0, _p.VolumeBytes));

    private double BreakEvenOfReplay(Replica r, double writeRate) =>
        _p.BreakEvenFactor * BreakEvenAt(BelievedReplayRate(r), writeRate, BytesToCopy(r));

    private bool SecondLimitDecides(Replica r) => _controlPlaneUp && !_baseIsNewer && r.SecondLimit < r.Reserved;

    private double PatienceTicks(Replica r) =>
        (_patientPart * BelievedCopyTicks(BytesToCopy(r), _p.WriteRate)) - (r.Replaying ? _now - r.SessionStart : 0);

    /// <summary>Check 2: why nothing can abort a replay, or null.</summary>
    private string? ObstacleToAborting =>
        !IsCommitting && !_p.KeepsOldData ? "the primary is not committing" : !KnowsReplayRate ? "its rate is not measured" : null;

    /// <summary>Check 4: why a replay is not compared with a copy, or null.</summary>
    private string? ObstacleToCopying(Replica r) =>
        FollowsCopy(r) ? "it follows a copy"
        : !CopyCanStart ? "no copy can start"
        : r.Node.AppliesAtMost < _volume.Offered ? "the replica is slow"
        : null;

    /// <summary>Checks 2 to 6: why a replay is given up, or null.</summary>
    private Cause? ObjectionAtBreakEven(Replica r)
    {
        if (IsCommitting && ObstacleToAborting is null && NearlySlowsWrites(r) && _volume.Offered >= BelievedReplayRate(r))
        {
            _measures.Words.Add("replay given up before writes are slowed");
            return Cause.NotConverging;
        }

        var (gap, isPatient) = (_volume.Head - r.Position, PatienceTicks(r) > 0);
        if (gap <= BreakEvenOfReplay(r, !IsCommitting ? 0 : isPatient ? Math.Min(_p.WriteRate, JudgedRate) : JudgedRate))
        {
            return null;
        }

        if ((ObstacleToAborting ?? ObstacleToCopying(r)) is { } obstacle)
        {
            _measures.Words.Add($"beyond break-even, but {obstacle}");
            return null;
        }

        _measures.Words.Add(r.Replaying ? "beyond break-even during a replay" : "beyond break-even at the handshake");
        Note(!IsCommitting, "beyond break-even while commits have stopped");
        Note(!isPatient && gap <= BreakEvenOfReplay(r, _p.WriteRate), "beyond break-even only at the current rate");
        return Cause.CopyingFaster;
    }

    /// <summary>The deadline of a replay that goes on, in ticks. It may be between two of them.</summary>
    private double DeadlineOf(Replica r)
    {
        var patience = PatienceTicks(r);
        if ((ObstacleToAborting ?? ObstacleToCopying(r)) is not null || !IsCommitting || patience <= 0 || JudgedRate <= _p.WriteRate)
        {
            return _noLimit;
        }

        var (gap, growth) = (_volume.Head - r.Position, JudgedRate - BelievedReplayRate(r));
        var room = BreakEvenOfReplay(r, _p.WriteRate) - gap;
        if (growth > 0 && growth * patience > room)
        {
            return _now + (room / growth);
        }

        return gap + (growth * patience) > BreakEvenOfReplay(r, JudgedRate) ? _now + patience : _noLimit;
    }

    private void ReserveAfterPromotion(Replica r, string when)
    {
        if (r.Position < _primary.BaseClaims)
        {
            _measures.Words.Add("no reservation below the new primary's base");
            return;
        }

        ReserveWithoutSession(r, when);
    }

    /// <summary>Once all have joined a term: entries beyond its start are not the primary's, so they must be replayed.</summary>
    private void PinAtStartOfTerm()
    {
        foreach (var r in _replicas.Where(r => _p.HandsOverReservations && r.HasPin && r.Position > _volume.Head))
        {
            _measures.Words.Add("pin set back to the start of a term");
            r.Position = _volume.Head;
        }
    }
}
