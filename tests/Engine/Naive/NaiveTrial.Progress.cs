namespace WalSweep.Tests.Engine.Naive;

/// <summary>V2.3 admits writes by the progress of a replay or a copy, and copies only where that helps (spec/model.md §20).</summary>
internal sealed partial class NaiveTrial
{
    /// <summary>The part of wal_slow_bytes from which on a gap nearly slows writes.</summary>
    private const double _nearlySlowsFrom = 3.0 / 4;

    /// <summary>The part of the room that is admitted during a copy.</summary>
    private const double _partOfRoom = 7.0 / 8;

    private bool _orderWasRefused;

    private double Room => _p.Capacity - _p.SnapshotLag;

    private bool IsCommitting => Serves && _volume.Committing;

    private bool ReplicasAreNeeded => !IsCommitting || !_replicas.Any(r => r is { State: ReplicaState.InSync, Live: true });

    private bool WritesWaitForCopy =>
        !IsCommitting
        && _replicas.Count(r => IsReachable(r) && NeedsNoCopy(r)) < RequiredAcknowledgements(_replicas.Count(CountsAsInSync));

    private static bool NeedsNoCopy(Replica r) =>
        r.State is ReplicaState.InSync or ReplicaState.Lagging or ReplicaState.CatchingUp or ReplicaState.CatchUpAfterRebuild
            or ReplicaState.PromotionHold;

    private static bool FollowsCopy(Replica r) => r.State == ReplicaState.CatchUpAfterRebuild;

    private bool NearlySlowsWrites(Replica r) => _volume.Head - r.Position >= _nearlySlowsFrom * _p.WalSlow;

    private bool IsPacedByProgress(Replica r)
    {
        var rate = BelievedReplayRate(r);
        if (!Outruns(_volume.Offered, rate))
        {
            return false;
        }

        var (paced, word) = Outruns(Least, rate) ? (false, "least outruns the replay")
            : r.Node.AppliesAtMost < _volume.Offered ? (false, "no pacing for a slow replica")
            : Outruns(_p.WriteRate, rate) ? (true, "usual writes paced")
            : FollowsCopy(r) ? (true, "burst paced after a copy")
            : _volume.Head - r.Position < _nearlyDoneS / _grid.DtS * rate ? (true, "burst paced near the end")
            : NearlySlowsWrites(r) ? (true, "burst paced before writes are slowed")
            : (false, "burst waited out");
        _measures.Words.Add(word);
        return paced;
    }

    /// <summary>Checks 2 and 3: why a replay is given up, or null.</summary>
    private Cause? ObjectionByProgress(Replica r)
    {
        var (rate, paced) = (BelievedReplayRate(r), IsPacedByProgress(r));
        if (NearlySlowsWrites(r) && !paced && _volume.Offered >= rate)
        {
            if (!ReplicasAreNeeded)
            {
                return Cause.NotConverging;
            }

            _measures.Words.Add("a needed replay goes on without gaining");
        }

        var heldBack = paced ? Math.Max(0, Unpaced - Math.Max(rate / 2, Least)) : 0;
        if (!GapExceedsCopy(r, rate + heldBack))
        {
            Note(GapExceedsCopy(r, rate), "replay goes on as pacing makes it faster");
            return null;
        }

        var obstacle = FollowsCopy(r) ? "it follows a copy"
            : !IsCommitting ? "the primary is not committing"
            : ReplicasAreNeeded ? "no replica is in sync"
            : !CopyCanStart ? "no copy can start"
            : !WouldGrantCopy(r) ? "the copy would be refused"
            : null;
        Note(obstacle is not null, $"replay goes on as {obstacle}");
        return obstacle is null ? Cause.CopyingFaster : null;
    }

    private bool GrantsCopyByProgress(Replica r)
    {
        var (granted, why) = JudgeCopy(r);
        if (!granted && WritesWaitForCopy)
        {
            (granted, why) = (true, "writes wait for it");
        }

        _measures.Words.Add($"copy {(granted ? "granted" : "refused")} as {why}");
        return granted;
    }

    /// <summary>The cases of an order, if no writes wait.</summary>
    private (bool Granted, string Why) JudgeCopy(Replica r)
    {
        var rate = BelievedReplayRate(r);
        return r.Node.AppliesAtMost < _volume.Offered ? (false, "the replica is slow")
            : _p.StreamsBesideCopies ? (true, "the tail is streamed")
            : _volume.Offered > 0 && Least * BytesToCopy(r) >= Room * BelievedRebuildRate ? (false, "least does not fit")
            : _replicas.Any(other => other != r && other.Replaying && other.Node.AppliesAtMost >= r.Node.AppliesAtMost)
                ? (false, "another replica replays")
            : _volume.Offered < rate ? (true, "its replay will gain")
            : Outruns(_p.WriteRate, rate) && !Outruns(Least, rate) ? (true, "its replay will be paced")
            : (false, "its replay would not gain");
    }

    /// <summary>After every event: each byte that is left to copy admits its share of the budget that is left.</summary>
    private void SpreadBudgets(bool isCopyRateNew)
    {
        foreach (var r in _p.PacesCopiesByProgress && !_p.StreamsBesideCopies ? _replicas.Where(r => r.Copying) : [])
        {
            var (bytesLeft, budgetLeft) = (r.BytesToCopy - r.CopiedBytes, (_partOfRoom * Room) - (_volume.Head - r.HeadAtCopyStart));
            if (bytesLeft <= 0 && r.WriteLimit == _volume.Admitted && !isCopyRateNew)
            {
                continue;
            }

            r.WriteLimit = Room != 0 && bytesLeft > 0 ? Math.Max(0, budgetLeft) * _copyBytesPerTick / bytesLeft : _noLimit;
            Note(r.WriteLimit == 0, "budget used up");
            Note(Room == 0, "copy without room");
        }
    }

    /// <summary>After every event but a refused order, V2.3 lets the refused replicas ask again.</summary>
    private void WakeRefused()
    {
        if (_p.WatchesForNeed && !_orderWasRefused)
        {
            Note(_replicas.Any(r => r.LastOrderRefused && r.AskAgainAt == Grid.Never), "an event ends a refusal");
            AskAgainForRefusedOrders();
        }

        _orderWasRefused = false;
    }
}
