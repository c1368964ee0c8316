namespace WalSweep.Engine;

// Physical laws. They do not follow from the model's text, so they can find a fault that both simulators share.
internal partial struct InvariantObserver
{
    /// <summary>A trial or a term can start with too much uncommitted WAL. The head must then not advance.</summary>
    private readonly void CheckUncommittedFits(in Check check, in TrialState state)
    {
        // A write that waits only for the primary's own fsync is not on the device yet.
        var isSyncing = state.PromisedCopies == 1
            || state.WatchedCommitted >= Math.Floor(state.HeadAt(state.NowS - state.Parameters.FsyncS));
        var hasMoved = state.TermCount == _lastTerms && state.HeadEntries > _lastHead;
        var fits = state.HeadEntries - state.WatchedCommitted <= state.CapacityEntries + 1 + check.SlackEntries;
        check.Require(fits || !hasMoved || isSyncing, "uncommitted WAL exceeds the device");
    }

    /// <summary>The tail can go back, but WAL that was really dropped never returns (spec/model.md §6).</summary>
    private void CheckReplaysKeptWal(in Check check, in TrialState state)
    {
        var inFlightLsn = state.Commit.Advances ? state.WatchedCommitted : double.PositiveInfinity;
        for (var number = 0; number <= state.ReplicaCount; number++)
        {
            inFlightLsn = Math.Min(inFlightLsn, StreamNeedsLsn(in state, in state.ReplicaOf(number)));
        }

        var keptLsn = Math.Min(state.TailEntries, Math.Max(inFlightLsn, state.HeadEntries - state.CapacityEntries));

        // The starting states say what was kept before the trial.
        var isSameWal = state.Primary == _lastPrimary && state.NowS > 0;
        _droppedLsn = isSameWal ? Math.Min(Math.Max(_droppedLsn, keptLsn), state.HeadEntries) : keptLsn;
        _lastPrimary = state.Primary;
        for (var number = 0; number <= state.ReplicaCount; number++)
        {
            ref readonly var replica = ref state.ReplicaOf(number);
            var replays = replica.Stage is SessionStage.Chase or SessionStage.Round && state.DueTimes[number].AtS > state.NowS;
            check.Require(!replays || replica.Position.At(state.NowS) >= Math.Floor(_droppedLsn) - check.SlackEntries,
                "a replica replays WAL that was dropped", number);
        }
    }

    /// <summary>A stream needs its WAL until the replica has made it durable.</summary>
    private static double StreamNeedsLsn(in TrialState state, in Replica replica)
    {
        var streams = replica.Live || replica.Stage == SessionStage.FinalBarrier
            || (replica.State != ReplicaState.Primary && state.NowS < replica.BrokenAtS + state.Parameters.FsyncS);
        return streams
            ? state.HeadAt(replica.SentByS(state.NowS - state.Parameters.FsyncS, state.Parameters.LatencyS))
            : double.PositiveInfinity;
    }

    /// <summary>All replays together send at most catchup_rate, and all copies at most what live writes leave of rebuild_rate.</summary>
    private void CheckBytesSent(in Check check, in TrialState state)
    {
        ref readonly var p = ref state.Parameters;
        if (_sendsBytesPerS > 0)
        {
            _sendableBytes += (_sendsBytesPerS * (Math.BitIncrement(state.NowS) - _lastTimeS)) + (check.SlackEntries * p.EntryBytes);
        }

        check.Require(state.Outcome.TransferredBytes <= _sendableBytes * (1 + 1e-9), "more bytes were sent than the rates allow");
        var copiesBytesPerS = p.SharesLink
            ? Math.Max(0, p.LinkBytesPerS - (state.Copying * state.AdmittedPerS * p.EntryBytes))
            : p.RebuildRateBytesPerS;
        _sendsBytesPerS = (state.Replaying > 0 ? p.CatchupRatePerS * p.EntryBytes : 0) + (state.Copying > 0 ? copiesBytesPerS : 0);
    }
}
