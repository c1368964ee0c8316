using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §3 and §5: the head, what is committed, and when writes block.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    /// <summary>True for sync_all under a version that drops excluded replicas: any number of InSync replicas is enough.</summary>
    private bool RequiresThoseInSync
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => CommitsCanRest && Rules.DropsExcludedFromRequired && _s.Parameters.Durability == Durability.SyncAll;
    }

    /// <summary>How many replica acknowledgements a write needs now.</summary>
    private int RequiredAcknowledgements => RequiresThoseInSync ? _s.InSync : _s.PromisedCopies - 1;

    /// <summary>The same, however few replicas are in sync.</summary>
    private int AlwaysRequired => RequiresThoseInSync ? 0 : _s.PromisedCopies - 1;

    /// <summary>
    /// Decides whether commits advance. While they do, the committed LSN trails the head and is not tracked. It is computed when commits
    /// stall, or when the replica set changes during a stall. No decision needs it earlier.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void UpdateCommitting()
    {
        if (_s.Parameters.Durability == Durability.BestEffort || !Serves)
        {
            return;
        }

        _s.VolumeDirty = true;
        if (!CommitsCanRest)
        {
            return;
        }

        var acknowledging = _s.LiveInSync;
        for (var node = FirstNode; _s.HadSlowSpike && node <= LastNode; node++)
        {
            ref readonly var replica = ref ReplicaAt(node);
            acknowledging -= Unsafe.BitCast<bool, byte>(replica.State == ReplicaState.InSync & replica.Live & replica.ExpectsOverdue);
        }

        var committing = acknowledging >= RequiredAcknowledgements;
        if (!committing && _s.InSync >= RequiredAcknowledgements)
        {
            NoteCommit();
        }

        // If the commit has moved, the head has room again, even though commits are stalled.
        _s.Commit.SetAdvancing(committing, hasRoom: _s.HeadEntries < _s.Commit.Lsn + _s.UncommittedEntries);
        KeepUncommitted();
    }

    private bool IsCommitPinned
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => CommitsCanRest && (_s.Wal.Pins >> Replicas.Commit & 1) != 0;
    }

    /// <summary>While commits are stalled, pins the uncommitted WAL, which no other node may have.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void KeepUncommitted()
    {
        // Most trials never need the pin, because the window reaches further back.
        var isNeeded = !Committing && Branchless.Max(_s.HeadEntries - _s.Commit.Lsn, _s.UncommittedEntries) > _s.AlwaysKept;
        if (isNeeded || IsCommitPinned)
        {
            PinCommit(isNeeded);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void PinCommit(bool isNeeded)
    {
        var position = UncommittedFromLsn();
        if (isNeeded && IsCommitPinned && ReplicaAt(Replicas.Commit).Position.Value == position)
        {
            return;
        }

        _s.Wal.PinCommit<TScope>(ref _s, position, isNeeded);

        // A replay without a pin of its own may depend on this one.
        _s.VolumeDirty = true;
        Touch(!Reserves && _s.Replaying != 0 ? AllReplicas : 0);
    }

    /// <summary>
    /// The position of the commit's pin. It is clamped because a trial can start with more uncommitted WAL than fits the device, and a new
    /// primary has nothing older than its base.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double UncommittedFromLsn() =>
        Branchless.Max(Branchless.Max(_s.Commit.Lsn, _s.HeadEntries - _s.CapacityEntries), ReplicaAt(Primary).BaseLsn);

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void NoteCommit() => _s.Commit.Raise(Math.Floor(AcknowledgedByRequired()));

    /// <summary>Computed on demand, since the committed LSN is not tracked while commits advance.</summary>
    private double CommittedNow() => Committing ? Branchless.Max(_s.Commit.Lsn, Math.Floor(AcknowledgedByRequired())) : _s.Commit.Lsn;

    /// <summary>The position that the required replicas have acknowledged; −∞ if there are too few.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double AcknowledgedByRequired()
    {
        var required = RequiredAcknowledgements;
        return required == 0 ? HeadAt(_s.NowS - _s.Parameters.FsyncS) : AcknowledgedBy(required, onlyInSync: true);
    }

    /// <summary>The position that <paramref name="required"/> replicas have acknowledged; −∞ if there are too few.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double AcknowledgedBy(int required, bool onlyInSync)
    {
        var positions = new Ranking();
        for (var node = FirstNode; node <= LastNode; node++)
        {
            ref var replica = ref ReplicaAt(node);
            if (!IsPrimary(node) && (!onlyInSync || replica.State == ReplicaState.InSync))
            {
                positions.Include(AcknowledgedEntries(in replica));
            }
        }

        return positions.NthLargest(required);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double AcknowledgedEntries(in Replica replica) =>
        replica.Live ? HeadAt(AcknowledgedSentS(in replica)) : replica.AcknowledgedLsn;

    /// <summary>The time up to which a live replica has acknowledged everything sent.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double AcknowledgedSentS(in Replica replica) =>
        SentByS(in replica, SentByS(in replica, _s.NowS) - _s.Parameters.FsyncS);

    /// <summary>Sets the head to the rate that the commit and the device admit.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Admit()
    {
        if (Rules.PacesWrites)
        {
            NoteUnpacedRate();
        }

        var rate = Blocked ? 0
            : DeviceIsFull ? Branchless.Min(WelcomePerS, _s.Replicas[_s.FullHolder].Position.RatePerS)
            : WelcomePerS;
        var before = HeadRatePerS;
        if (rate == before)
        {
            return;
        }

        FollowBest(_s.NowS);
        _s.Wal.ChangeHeadRate<TScope>(ref _s, rate);
        if (SharesLink)
        {
            RetimeCopies();
        }

        _s.VolumeDirty = true;
        Touch(AllReplicas);
        for (var node = FirstNode; node <= LastNode; node++)
        {
            ref var replica = ref ReplicaAt(node);
            if (TimesStalls && IsReplaying(in replica))
            {
                TimeStalls(ref replica);
            }

            if (replica.AwaitsSend)
            {
                replica.AwaitsSend = false;
                replica.OverdueAtS = Branchless.Min(replica.OverdueAtS, _s.NowS + _s.Parameters.BarrierTimeoutS);
            }

            if (!(rate > 0) && replica.OverdueAtS == _s.NowS + _s.Parameters.BarrierTimeoutS)
            {
                // The write due at this moment is no longer sent.
                ExpectOverdue(ref replica, _s.NowS);
            }
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ApplyVolume(EventKind kind)
    {
        _s.VolumeDirty = true;
        if (kind == EventKind.HeadBlocked || (kind == EventKind.WalFull && HeadBlocksFirst()))
        {
            _s.HeadEntries = Branchless.Max(_s.HeadEntries, _s.Commit.Lsn + _s.UncommittedEntries);
            _s.Commit.Block();
        }
        else if (kind == EventKind.WalSlow)
        {
            ChangeSlowing();
        }
        else if (TScope.AllRules && kind == EventKind.InFlightFull)
        {
            _s.InFlight.Stop(_s.NowS);
        }
        else if (TScope.AllRules && kind == EventKind.InFlightDrained)
        {
            FitInFlight();
        }
        else if (kind == EventKind.Synced)
        {
            Sync();
        }
        else if (kind == EventKind.RateLearned)
        {
            LearnRates(ofReplay: _s.ReplayKnownAtS <= _s.NowS, ofCopy: _s.CopyKnownAtS <= _s.NowS);
        }
        else
        {
            FillDevice();
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void ScheduleVolume()
    {
        var (atS, rank) = (double.PositiveInfinity, _s.VolumeRank);
        if (!Committing && !Blocked)
        {
            atS = CrossingS(_s.Commit.Lsn + _s.UncommittedEntries - _s.HeadEntries, HeadRatePerS);
            rank = EventOrder.VolumeRank(EventKind.HeadBlocked);
        }

        if (PinnedReplicas != 0)
        {
            // If committing or blocked, nothing is scheduled yet, so skip a comparison that the CPU cannot predict.
            var fullAtS = DeviceIsFull ? NextHolderS() : DeviceFullS();
            if (Committing || Blocked || fullAtS < atS)
            {
                atS = fullAtS;
                rank = EventOrder.VolumeRank(EventKind.WalFull);
            }
        }

        if (MaySlowWrites && (_s.Slowed || PinnedReplicas != 0))
        {
            Consider(SlowingChangesS(), EventOrder.VolumeRank(EventKind.WalSlow), ref atS, ref rank);
        }

        if (SyncsAtTimes)
        {
            Consider(_s.NextSyncS, EventOrder.VolumeRank(EventKind.Synced), ref atS, ref rank);
        }

        Consider(_s.RateKnownAtS, EventOrder.VolumeRank(EventKind.RateLearned), ref atS, ref rank);
        if (TScope.Failovers)
        {
            // On a tie, volume events come first.
            Consider(_s.PrimaryAtS, _s.PrimaryRank, ref atS, ref rank);
        }

        (_s.VolumeAtS, _s.VolumeRank) = (atS, rank);
        if (TScope.AllRules && WatchesInFlight)
        {
            _s.OtherVolumeDue = new(_s.VolumeAtS, _s.VolumeRank);
            ScheduleInFlight();
        }
    }

    /// <summary>When a shrinking distance reaches 0: now if it is already negative, never if it does not shrink.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double CrossingS(double distance, double closingPerS)
    {
        var crossesS = Branchless.IfLess(0, closingPerS, _s.NowS + (distance / closingPerS), double.PositiveInfinity);
        return Branchless.IfLess(distance, 0, _s.NowS, crossesS);
    }
}
