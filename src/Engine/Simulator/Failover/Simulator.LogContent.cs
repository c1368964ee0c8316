using System.Numerics;
using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §14: the content of each node's log, and whether acknowledged entries survive. Nothing is recorded during the first term,
// since all entries belong to it.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    private void StartContents()
    {
        if (IsLaterTerm)
        {
            return;
        }

        _s.Terms[0] = Term.Begin(double.NegativeInfinity, epoch: 0, double.NegativeInfinity);
        for (var node = 0; node <= _s.ReplicaCount; node++)
        {
            ref var replica = ref ReplicaAt(node);
            _s.Contents[node].Clear();
            if (replica.DiskValid && (!IsPrimary(node) || !_s.Role.Runs))
            {
                _s.Contents[node].Add(term: 0, Math.Floor(replica.Position.Value));
            }
        }
    }

    /// <summary>Brings the primary's log up to date.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void ExtendPrimary()
    {
        if (_s.Role.Runs)
        {
            _s.Contents[Primary].Add(_s.TermCount - 1, Math.Floor(_s.HeadEntries));
        }
    }

    /// <summary>Extends a replica's log with the primary's entries, up to an LSN.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void FollowPrimary(int node, double lastLsn)
    {
        if (IsLaterTerm)
        {
            FollowContent(node, lastLsn);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void FollowContent(int node, double lastLsn)
    {
        // Entries from stale primaries come first, and displace the primary's at the same LSNs.
        if (StaleNodes != 0)
        {
            _s.JoinStaleStreams(node, ref _s.Contents[node]);
        }

        ExtendPrimary();
        _s.Contents[node].HeldLsn = _s.Contents[node].LastLsn;
        _s.Contents[node].Follow(in _s.Contents[Primary], lastLsn);
    }

    /// <summary>How far a replica matches the primary: up to its position, or to where its log diverges.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double WholePosition(int node, in Replica replica)
    {
        var position = replica.Position.At(_s.NowS);
        return !IsLaterTerm || replica.Stage is SessionStage.Chase or SessionStage.Round or SessionStage.FinalBarrier
            ? position
            : Branchless.Min(position, AgreesUpTo(node));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private double AgreesUpTo(int node)
    {
        ExtendPrimary();
        return _s.Contents[node].AgreesUpTo(in _s.Contents[Primary]);
    }

    /// <summary>Nothing on the disk is valid any more, and the position is only a claim.</summary>
    private void InvalidateDisk(int node, ref Replica replica)
    {
        replica.DiskValid = false;
        replica.BaseLsn = replica.Position.Value;
        replica.Hollow = default;
        if (IsLaterTerm)
        {
            _s.Contents[node].Clear();
        }
    }

    /// <summary>The copy is complete: the replica has what the primary has up to the base.</summary>
    private void TakeBase(int node, ref Replica replica)
    {
        replica.DiskValid = true;
        replica.Hollow = ReplicaAt(Primary).Hollow;
        FollowPrimary(node, replica.Position.Value);
    }

    /// <summary>Handles a divergent tail found at a handshake: drops it, or counts as much as the epochs reveal.</summary>
    /// <returns>Entries that are divergent and stay.</returns>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private double MeetDivergentTail(int node, ref Replica replica)
    {
        ExtendPrimary();
        ref var content = ref _s.Contents[node];
        ref var primary = ref _s.Contents[Primary];
        if (Rules.TruncatesDivergentTail)
        {
            var divergesAfterLsn = content.AgreesUpTo(in primary);
            if (TObserver.IsWatching && content.LastLsn > divergesAfterLsn)
            {
                _observer.OnTruncation(in _s, node, content.LastLsn - divergesAfterLsn);
            }

            if (divergesAfterLsn == double.NegativeInfinity)
            {
                // Nothing is left but the position that the node claims.
                SetBack(ref replica, Math.Floor(_s.HeadEntries));
                replica.PossiblyCommittedLsn = double.NegativeInfinity;
                BreakWithStalePrimaries(node, isOwnCrash: false);
                InvalidateDisk(node, ref replica);
                return 0;
            }

            content.Truncate(divergesAfterLsn);
            SetBack(ref replica, divergesAfterLsn);
            return 0;
        }

        SetBack(ref replica, Math.Floor(_s.HeadEntries));
        return content.Count == 0 ? 0 : content.LastLsn - content.ShowsEpochsUpTo(in primary, _s.Epoch, in _s.Terms);
    }

    private void SetBack(ref Replica replica, double lsn)
    {
        if (replica.Position.Value > lsn)
        {
            _s.Wal.Truncate<TScope>(in _s, ref replica, lsn);
            _s.VolumeDirty = true;
        }

        replica.PossiblyCommittedLsn = Branchless.Min(replica.PossiblyCommittedLsn, lsn);
    }

    /// <summary>At the end of a term, marks the primary's log as acknowledged up to the commit, if the commit moved in that term.</summary>
    private void AcknowledgeContent(int node, int inTerm, double committedLsn)
    {
        ref var content = ref _s.Contents[node];
        for (var index = 0; index < content.Count && committedLsn > _s.Terms[inTerm].CommittedBeforeLsn; index++)
        {
            ref var term = ref _s.Terms[content[index].Term];
            var afterLsn = Branchless.Max(term.StartLsn, index == 0 ? double.NegativeInfinity : content[index - 1].LastLsn);
            term.Acknowledged.Add(new(afterLsn, Branchless.Min(content[index].LastLsn, committedLsn)));
        }
    }

    /// <summary>Excludes the entries of earlier terms that the present one began without.</summary>
    private void ExcludeAllBut(in LogContent content)
    {
        // A term that starts with nothing valid excludes nothing that was written before the trial.
        var isNothing = content.Count == 1 && content.LastLsn <= _s.Terms[content[0].Term].StartLsn;
        for (var number = 0; number < _s.TermCount - 1; number++)
        {
            ref var term = ref _s.Terms[number];
            var kept = content.EntriesOf(number);
            var isKept = kept.Entries > 0;
            term.ExcludedAfterLsn = Branchless.Min(term.ExcludedAfterLsn, isKept ? kept.LastLsn
                : isNothing ? Branchless.Max(0, term.StartLsn) : CountedAfterLsn(in content, in term, content.LastLsn));
            term.ExcludedUpToLsn = isKept ? Branchless.Max(term.ExcludedUpToLsn, kept.AfterLsn) : term.ExcludedUpToLsn;
        }
    }

    /// <summary>
    /// The LSN after which a term's entries count as missing from a log that has none of them. Entries from before the trial do not count
    /// if the log descends from a disk with nothing valid.
    /// </summary>
    private double CountedAfterLsn(in LogContent content, in Term term, double lastLsn)
    {
        var nothingUpToLsn = content.Count == 0 ? lastLsn : _s.Terms[content[0].Term].StartLsn;
        return Branchless.Max(term.StartLsn, Branchless.Min(0, nothingUpToLsn));
    }

    /// <summary>Counts lost and leaked entries.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void JudgeSafety()
    {
        StartContents();
        CloseTerms();
        DropLostLog(Primary);
        for (var number = 0; number < _s.TermCount; number++)
        {
            ref var term = ref _s.Terms[number];
            var served = Serves ? _s.OwnEntriesOf(Primary, number) : default;
            var held = served;
            for (var node = 0; !Serves && node <= _s.ReplicaCount; node++)
            {
                held = held.HullWith(_s.OwnEntriesOf(node, number));
            }

            _s.Outcome.LostEntries += term.AcknowledgedOutside(
                held, Serves ? CountedAfterLsn(in _s.Contents[Primary], in term, _s.HeadEntries) : number == 0 ? 0 : term.StartLsn);
            _s.Outcome.LeakedEntries += number < _s.PrimaryTerm ? LeakedEntriesOf(number, served) : 0;
        }

        var hollow = ReplicaAt(Primary).Hollow;
        if (Serves && hollow.Entries > 0)
        {
            _s.Outcome.LostEntries += Math.Floor(_s.Parameters.ExtentFraction * new Stretch(
                hollow.AfterLsn, Branchless.Min(hollow.LastLsn, _s.Commit.Lsn)).Entries);
        }
    }

    /// <summary>The excluded entries of an earlier term that the primary serves, or that a replica in sync has.</summary>
    private double LeakedEntriesOf(int number, Stretch served)
    {
        var inSync = default(Stretches);
        inSync.Add(served);
        for (var node = 0; node <= _s.ReplicaCount; node++)
        {
            var entries = ReplicaAt(node).State == ReplicaState.InSync ? _s.OwnEntriesOf(node, number) : served;
            if (entries.AfterLsn != served.AfterLsn || entries.LastLsn != served.LastLsn)
            {
                inSync.Add(entries);
            }
        }

        return inSync.EntriesOutside(_s.Terms[number].ExcludedUpToLsn, _s.Terms[number].ExcludedAfterLsn);
    }

    private void CloseTerms()
    {
        if (Committing)
        {
            NoteCommit();
        }

        for (var nodes = StaleNodes; nodes != 0; nodes &= nodes - 1)
        {
            var node = BitOperations.TrailingZeroCount(nodes);
            EndStalePrimary(node, Math.Floor(_s.Stale[node].HeadAt(_s.NowS)));
        }

        ExtendPrimary();
        AcknowledgeContent(Primary, _s.TermCount - 1, _s.Commit.Lsn);
        for (var node = 0; node <= _s.ReplicaCount; node++)
        {
            ref var replica = ref ReplicaAt(node);
            if (HasOldData(in replica))
            {
                // The unfinished copy has nothing that the primary lacks, but the old data may.
                _s.Contents[node].CopyFrom(in _s.OldData[node].Content);
                replica.Hollow = _s.OldData[node].Hollow;
            }
            else if (!IsPrimary(node) && replica.DiskValid
                && (replica.Live || replica.State is ReplicaState.CatchingUp or ReplicaState.CatchUpAfterRebuild))
            {
                FollowPrimary(node, Math.Floor(replica.Live ? HeadAt(SentByS(in replica, _s.NowS)) : replica.Position.Value));
            }
        }
    }
}
