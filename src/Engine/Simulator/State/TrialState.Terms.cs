using System.Numerics;
using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §12 to §14: current terms, stale primaries and logs, for observers. The simulator records a log only when a stream, session
// or term ends, so these are computed on demand.
public partial struct TrialState
{
    /// <summary>The term that the primary writes, from 0: one more for each promotion and each restart in place.</summary>
    public readonly int PrimaryTerm => TermCount - 1;

    /// <summary>Whether the primary has fenced itself because its lease ran out.</summary>
    public readonly bool IsFenced => Role.IsFenced;

    /// <summary>The head at the primary's last heartbeat before a time, which must not be before now (spec/model.md §23).</summary>
    internal readonly double HeartbeatLsnAt(double timeS)
    {
        if (!Role.Serves || Role.IsLost || ControlPlaneDown)
        {
            return HeartbeatLsn;
        }

        var tickS = Periodic.LastBefore(Parameters.ControlPhaseS, Parameters.HeartbeatIntervalS, timeS);
        return Math.Floor(HeadAt(Branchless.Max(tickS, Branchless.Max(Role.HeardSinceS, ControlPlaneSinceS))));
    }

    /// <summary>Whether a node goes on writing as primary although it has been replaced. False if there is no such node.</summary>
    public readonly bool IsStalePrimary(int node) => (uint)node <= (uint)ReplicaCount && (StaleNodes >> node & 1) != 0;

    /// <summary>The epoch of a term that has begun.</summary>
    /// <exception cref="ArgumentOutOfRangeException">No such term has begun.</exception>
    public readonly int EpochOf(int term)
    {
        // Before its first trial, a state has the PrimaryTerm −1.
        ArgumentOutOfRangeException.ThrowIfLessThan(term, Math.Min(0, PrimaryTerm));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(term, Math.Max(0, PrimaryTerm));
        return TermCount > 1 ? Terms[term].Epoch : 0;
    }

    /// <summary>The state of a stale primary.</summary>
    /// <param name="node">A node for which <see cref="IsStalePrimary"/> is true.</param>
    /// <exception cref="ArgumentOutOfRangeException">The node is not a stale primary.</exception>
    public readonly StalePrimaryView StalePrimaryOf(int node)
    {
        if (!IsStalePrimary(node))
        {
            throw new ArgumentOutOfRangeException(nameof(node), node, "the node is not a stale primary");
        }

        var stale = Stale[node];
        var head = stale.HeadAt(NowS);
        return new(EpochOf(stale.Term), head, head < stale.LimitLsn ? stale.Head.RatePerS : 0, stale.LimitLsn, CommitOf(in stale));
    }

    /// <summary>
    /// A node's log now, in whole entries: what it has written as primary, or received from a stream, a replay or a stale primary. Empty if
    /// its disk is invalid. Copies a kilobyte or two.
    /// </summary>
    /// <param name="node">0..R.</param>
    /// <exception cref="ArgumentOutOfRangeException">The volume has no such node.</exception>
    public readonly LogContent ContentOf(int node)
    {
        ref readonly var replica = ref ReplicaOf(node);
        var content = TermCount > 1 ? Contents[node] : default;
        if (node == Primary && replica.Blank)
        {
            return default;
        }

        if (node == Primary)
        {
            content.Add(PrimaryTerm, Role.Runs ? Math.Floor(HeadEntries) : TermCount > 1 ? content.LastLsn : replica.Position.Value);
            return content;
        }

        if (IsStalePrimary(node))
        {
            content.Add(Stale[node].Term, Math.Floor(Stale[node].HeadAt(NowS)));
        }

        JoinStaleStreams(node, ref content);
        var held = Math.Floor(replica.Live ? HeadAt(replica.SentByS(NowS, Parameters.LatencyS)) : replica.Position.At(NowS));
        if (TermCount == 1 && replica.DiskValid)
        {
            content.Add(term: 0, held);
        }
        else if (replica.DiskValid
            && (replica.Live || replica.Stage is SessionStage.Chase or SessionStage.Round or SessionStage.FinalBarrier))
        {
            var primary = ContentOf(Primary);
            content.Follow(in primary, held);
        }

        return content;
    }

    /// <summary>The entries of a term in a node's recorded log, without those that are only marked as missing (see BeginTerm).</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal readonly Stretch OwnEntriesOf(int node, int term)
    {
        var entries = Contents[node].EntriesOf(term);
        return entries with { AfterLsn = Branchless.Max(entries.AfterLsn, Terms[term].StartLsn) };
    }

    /// <summary>Appends what a node has received from the stale primaries that it follows, oldest term first.</summary>
    internal readonly void JoinStaleStreams(int node, ref LogContent content)
    {
        for (var stale = OldestFollowed(node, afterTerm: -1); stale >= 0; stale = OldestFollowed(node, Stale[stale].Term))
        {
            content.Join(Stale[stale].Term, Math.Floor(Stale[stale].HeadAt(NowS - Parameters.LatencyS)));
        }
    }

    /// <summary>What a stale primary has acknowledged by now.</summary>
    internal readonly double CommitOf(in StalePrimary stale)
    {
        if (!stale.Acknowledges)
        {
            return stale.CommittedLsn;
        }

        var delayS = stale.Followers == 0 || Parameters.Durability == Durability.BestEffort ? Parameters.FsyncS : RoundTripS;
        return Branchless.Max(stale.CommittedLsn, Math.Floor(stale.HeadAt(NowS - delayS)));
    }

    /// <summary>The stale primary that a node follows and that writes the oldest term after a given one; −1 if there is none.</summary>
    private readonly int OldestFollowed(int node, int afterTerm)
    {
        var oldest = -1;
        for (var nodes = StaleNodes; nodes != 0; nodes &= nodes - 1)
        {
            var stale = BitOperations.TrailingZeroCount(nodes);
            if ((Stale[stale].Followers >> node & 1) != 0 && Stale[stale].Term > afterTerm
                && (oldest < 0 || Stale[stale].Term < Stale[oldest].Term))
            {
                oldest = stale;
            }
        }

        return oldest;
    }
}

/// <summary>A primary that was replaced, does not know it, and goes on writing, at one moment.</summary>
/// <param name="Epoch">The epoch it writes in.</param>
/// <param name="HeadEntries">Its own head.</param>
/// <param name="RatePerS">How fast that moves, in entries per second.</param>
/// <param name="LimitEntries">How far it may go without an acknowledgement; +∞ while it is not limited.</param>
/// <param name="CommittedLsn">What it has acknowledged to its clients.</param>
public readonly record struct StalePrimaryView(int Epoch, double HeadEntries, double RatePerS, double LimitEntries, double CommittedLsn);
