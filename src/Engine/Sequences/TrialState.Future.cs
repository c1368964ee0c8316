using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace WalSweep.Engine;

// What a search needs of a paused trial: a copy, and a fingerprint of all that decides how it goes on.
//
// The fingerprint leaves out measures, and values that will be overwritten before they are read. It relies on the faults of a search: the
// parameters never change, and there are no spikes, slow replicas, lost payloads or newer bases. FingerprintTests lists every field that it
// leaves out, so a new field cannot be forgotten.
public partial struct TrialState
{
    /// <summary>Copies only the parts that are in use, which are about a tenth of the whole.</summary>
    internal void CopyFrom(in TrialState other)
    {
        ref var from = ref Unsafe.AsRef(in other);
        CopyRange(ref from, ref from, ref from.Replicas[other.ReplicaCount + 1]);
        CopyRange(ref from, ref from.WatchedCommitted, ref from.Believed);
        Replicas[Engine.Replicas.Commit].Position = other.Replicas[Engine.Replicas.Commit].Position;
        Head.CopyFrom(in other.Head);
        if (other.Estimates)
        {
            Believed = other.Believed;
        }

        for (var node = 0; other.Parameters.RebuildTarget == RebuildTarget.Beside && node <= other.ReplicaCount; node++)
        {
            if (other.Replicas[node].IsRebuild)
            {
                OldData[node] = other.OldData[node];
            }
        }

        if (other.TermCount > 1)
        {
            other.Terms.All[..other.TermCount].CopyTo(Terms.All);
            other.Stale.All[..(other.ReplicaCount + 1)].CopyTo(Stale.All);
            for (var node = 0; node <= other.ReplicaCount; node++)
            {
                Contents[node].CopyFrom(in other.Contents[node]);
            }
        }
    }

    /// <summary>Two trials with the same hash keep and break the same promises, whatever steps follow from that time on.</summary>
    internal readonly StateHash HashOfFuture(double atS)
    {
        var print = new Fingerprint();
        var flags = Fingerprint.Flags(
            Commit.BlocksWrites, Full, ControlPlaneDown, Role.Serves, Role.IsFenced, Commit.Advances, Slowed, HasRefusedRebuild);
        print.Add(atS, flags + (256 * (Primary + (8 * (Wal.Pins + (64 * (PacingNodes + (32 * StaleNodes))))))));
        print.Add(atS == NowS ? HeadEntries : double.NaN, Commit.Lsn);
        print.Add(Wal.FloorLsn, TermCount + (128 * (Epoch + (128 * (Full ? FullHolder + 1 : 0)))));
        print.Add(OfferedPerS, UnpacedPerS);
        print.Add(VolumeAtS, VolumeAtS < double.PositiveInfinity ? VolumeRank : 0);
        print.Add(PrimaryAtS, PrimaryAtS < double.PositiveInfinity ? PrimaryRank : 0);
        print.Add(Branchless.Max(Role.LostSinceS + Parameters.LeaseTimeoutS, atS), TimerStartS(atS));
        print.Add(ControlPlaneDown ? 0 : ControlPlaneSinceS, Branchless.Max(Role.UnrenewedSinceS + Parameters.LeaseTimeoutS, atS));
        print.Add((Wal.Pins >> Engine.Replicas.Commit & 1) != 0 ? Replicas[Engine.Replicas.Commit].Position.Value : 0, NextSyncS);
        var waits = Fingerprint.Flags(AbsentAreNeeded, Role.EpochIsNew, Role.IsEstablishing, HadTwoPrimaries);
        print.Add(double.IsNaN(HeartbeatLsn) ? 0 : HeartbeatLsnAt(atS), waits);
        for (var node = 0; node <= ReplicaCount; node++)
        {
            print.Add(DueTimes[node].AtS, DueTimes[node].AtS < double.PositiveInfinity ? DueTimes[node].Rank : 0);
        }

        Head.AddTo(ref print, sinceS: atS - (2 * RoundTripS));
        for (var node = 0; node <= ReplicaCount; node++)
        {
            print.Add(HashOfNode(in Replicas[node], atS));
            if (Replicas[node] is { KeptOldData: true, IsRebuild: true })
            {
                print.Add(HashOfOldData(node, atS));
            }
        }

        print.Add(HashOfRareParts(atS));
        return print.Value;
    }

    private readonly StateHash HashOfOldData(int node, double atS)
    {
        var print = new Fingerprint();
        print.Add(OldData[node].Position, OldData[node].BaseLsn);
        OldData[node].Content.AddTo(ref print, withHeldLsn: TermCount > 1 && atS < Replicas[node].BrokenAtS + Parameters.FsyncS);
        return print.Value;
    }

    /// <summary>The time that the primary's next timer counts from, other than the end of its lease.</summary>
    private readonly double TimerStartS(double atS) => Role.IsLost ? Branchless.Max(Role.AskFromS, atS) : Role.Runs ? 0 : Role.HeardSinceS;

    private readonly StateHash HashOfNode(in Replica node, double atS)
    {
        var print = new Fingerprint();
        var isPrimary = node.State == ReplicaState.Primary;
        var hasOldData = node.KeptOldData && node.IsRebuild;
        var flags = Fingerprint.Flags(node.Pinned, node.Live, node.Known || isPrimary, node.DiskValid, node.Blank, hasOldData);
        print.Add(node.BaseLsn, flags + (64 * ((int)node.State + (16 * ((int)node.Stage + (8 * (int)node.Hindered))))));
        var noticesLater = Parameters.RestartNoticeS > 0 && node.Is(Hindrances.ProcessDown);
        var hasPosition = isPrimary ? !Role.Runs : !node.Live || node.Pinned;
        print.Add(noticesLater ? node.ProcessDownSinceS : 0, hasPosition ? node.Position.Value : 0);
        if (isPrimary && Outcome.Promotions == 0)
        {
            // The first primary's other fields are set when it is replaced.
            return print.Value;
        }

        var rejoin = node.Known ? 0 : 1 + (2 * (int)node.Route) + (node.RestartUnnoticed ? 8 : 0);
        print.Add(node.Known || !node.Present ? 0 : node.PresentSinceS, rejoin + (16 * (node.AwaitsSend ? 1 : 0)) + (32 * node.Epoch));
        print.Add(node.Reachable ? node.ReachableSinceS : 0, node.Reachable || node.RegisteredAtS >= atS ? node.RegisteredAtS : 0);
        print.Add(node.PinExpiresS, node.Pinned ? node.AwayLimitEntries : 0);
        if (node.Pinned && node.WorthKeepingEntries != 0)
        {
            print.Add(node.WorthKeepingEntries, 0);
        }

        print.Add(node.HoldOverAtS, node.OverdueAtS);
        print.Add(
            atS < node.BrokenAtS + Parameters.FsyncS ? node.BrokenAtS : 0,
            Parameters.ChangedFraction < double.PositiveInfinity ? node.MissesFromLsn : 0);
        if (node.State == ReplicaState.InSync)
        {
            print.Add(node.Live ? 0 : node.AcknowledgedLsn, 0);
        }
        else if (!isPrimary)
        {
            var waitsForOrder = node.State is ReplicaState.NeedsRebuild or ReplicaState.Degraded;
            print.Add(node.PossiblyCommittedLsn, node.AnchorS);
            print.Add(node.Sessions, node.Attempts);
            print.Add(node.SessionEndedS >= atS ? node.SessionEndedS : 0, node.Stage == SessionStage.Handshake ? node.WaitEndsS : 0);
            var mayDelayOrder = waitsForOrder && (node.Reachable || node.NotBeforeS > atS);
            print.Add(mayDelayOrder ? node.NotBeforeS : 0, waitsForOrder ? node.RefusedAtS : 0);
        }

        if (node.HasSession)
        {
            print.Add(HashOfSession(in node));
        }

        return print.Value;
    }

    private static StateHash HashOfSession(in Replica node)
    {
        var print = new Fingerprint();
        print.Add(node.Position.SinceS, node.Position.RatePerS);
        print.Add(node.StateSinceS, node.SessionStart);
        print.Add(node.Interrupt.AtS, node.Interrupt.Rank);
        print.Add(node.WriteLimitPerS, node.Stage == SessionStage.FinalBarrier ? node.WaitEndsS : 0);
        if (node.Stage == SessionStage.Copy)
        {
            print.Add(node.Copied.Value, node.Copied.SinceS);
            print.Add(node.Copied.RatePerS, node.CopyBytes);
            print.Add(node.BudgetEndsLsn, 0);
        }
        else if (node.Stage != SessionStage.FinalBarrier)
        {
            print.Add(node.SessionSinceS, node.StallsLeftS);
            print.Add(node.Rounds, node.FruitlessRounds);
            print.Add(node.Stage == SessionStage.Round ? node.Target : 0, node.Stage == SessionStage.Round ? node.RoundEntries : 0);
            print.Add(node.AskedHeadPerS, node.AskedReplayPerS);
            print.Add(node.GivesUpAtS, Fingerprint.Flags(node.AskedCanCopy, node.AskedIsNeeded, node.AskedCommitting));
        }

        return print.Value;
    }

    /// <summary>The limit on writes in flight, estimates, and what exists only after the first term.</summary>
    private readonly StateHash HashOfRareParts(double atS)
    {
        var print = new Fingerprint();
        if (InFlight.IsWatched)
        {
            print.Add(InFlight.LimitPerS, InFlight.StoppedAtS);
            print.Add(OtherVolumeDue.AtS, OtherVolumeDue.AtS < double.PositiveInfinity ? OtherVolumeDue.Rank : 0);
        }

        if (Estimates)
        {
            print.Add(ReplayEstimate, CopyEstimate);
            print.Add(ReplayKnownAtS, CopyKnownAtS);
            print.Add(RateKnownAtS, WatchedWork);
        }

        for (var number = 0; number < TermCount && TermCount > 1; number++)
        {
            ref readonly var term = ref Terms[number];
            print.Add(term.StartLsn, term.CommittedBeforeLsn);
            print.Add(term.ExcludedAfterLsn, term.ExcludedUpToLsn);
            term.Acknowledged.AddTo(ref print, term.Epoch);
        }

        for (var node = 0; node <= ReplicaCount && TermCount > 1; node++)
        {
            Contents[node].AddTo(ref print, withHeldLsn: node != Primary && atS < Replicas[node].BrokenAtS + Parameters.FsyncS);
            if (IsStalePrimary(node))
            {
                ref readonly var stale = ref Stale[node];
                print.Add(stale.Fraction, stale.Term + (128 * stale.Followers) + (stale.Acknowledges ? 0.5 : 0));
                print.Add(stale.Head.Value, stale.Head.SinceS);
                print.Add(stale.LimitLsn, stale.CommittedLsn);
            }
        }

        return print.Value;
    }

    /// <summary>Copies the bytes from one field of another state up to a later one.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void CopyRange<TFirst, TEnd>(ref TrialState other, ref TFirst first, ref TEnd end)
    {
        ref var source = ref Unsafe.As<TFirst, byte>(ref first);
        var offset = Unsafe.ByteOffset(ref Unsafe.As<TrialState, byte>(ref other), ref source);
        var bytes = (int)Unsafe.ByteOffset(ref source, ref Unsafe.As<TEnd, byte>(ref end));
        MemoryMarshal.CreateReadOnlySpan(ref source, bytes)
            .CopyTo(MemoryMarshal.CreateSpan(ref Unsafe.Add(ref Unsafe.As<TrialState, byte>(ref this), offset), bytes));
    }
}
