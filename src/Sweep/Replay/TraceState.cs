namespace WalSweep.Sweep.Replay;

/// <summary>A snapshot of a trial, with nodes indexed by number. Positions move linearly between events.</summary>
/// <remarks>
/// Entries after the tail are kept; the window is how far back from the head WAL is kept without a pin. Clients offer one rate and
/// are admitted at another: the durability mode blocks writes, and a full WAL device throttles them. The committed LSN advances
/// only while committing.
/// </remarks>
public sealed record TraceState(
    double TimeS, TracePrimary Primary, double HeadEntries, double TailEntries, double WindowEntries, double CommittedLsn,
    bool IsCommitting, double OfferedPerS, double AdmittedPerS, bool IsBlocked, bool IsFull,
    IReadOnlyList<TraceNode> Nodes)
{
    /// <summary>Whether the protocol admits fewer writes so that a replica can recover; null for versions that never do.</summary>
    internal bool? IsPaced { get; init; }

    internal static TraceState Of(in TrialState state)
    {
        var nodes = new TraceNode[state.ReplicaCount + 1];
        for (var node = 0; node < nodes.Length; node++)
        {
            nodes[node] = TraceNode.Of(in state, node);
        }

        var primary = new TracePrimary(state.PrimaryNode, state.PrimaryTerm, state.PrimaryEpoch, state.IsServing, state.IsFenced);
        return new(state.NowS, primary with { WaitsForReplicas = state.Role.IsEstablishing },
            state.HeadEntries, state.TailEntries, state.WindowEntries, state.WatchedCommittedLsn,
            state.IsCommitting, state.OfferedRatePerS, state.AdmittedPerS, state.IsBlocked, state.IsFull, nodes);
    }
}

/// <summary>
/// The current primary. The term starts at 0 and increases with each promotion or restart in place; the epoch is the nodes' view of it. A
/// fenced primary rejects writes because its lease expired.
/// </summary>
public sealed record TracePrimary(int Node, int Term, int Epoch, bool IsServing, bool IsFenced)
{
    /// <summary>Under the promotion rule <c>established</c>: too few replicas have joined its epoch for it to serve.</summary>
    internal bool WaitsForReplicas { get; init; }

    internal bool Runs => IsServing || IsFenced || WaitsForReplicas;
}

/// <summary>
/// A node's state as the primary sees it, its session stage, and whether it gets the live stream. The position is the head for a live
/// node or the primary, its own head for a stale primary (replaced but still writing), and the disk position for a crashed primary.
/// </summary>
public sealed record TraceNode(
    int Node, ReplicaState State, SessionStage Stage, bool IsLive, double PositionEntries, double RatePerS, bool IsPinned, TraceLog Log,
    StalePrimaryView? Stale)
{
    internal static TraceNode Of(in TrialState state, int node)
    {
        ref readonly var replica = ref state.ReplicaOf(node);
        StalePrimaryView? stale = state.IsStalePrimary(node) ? state.StalePrimaryOf(node) : null;
        var isAtHead = replica.IsLive || (node == state.PrimaryNode && state.Role.Runs);
        var (position, ratePerS) = isAtHead ? (state.HeadEntries, state.AdmittedPerS)
            : stale is { } own ? (own.HeadEntries, own.RatePerS)
            : (replica.PositionAt(state.NowS), replica.PositionRatePerS);
        return new(
            node, replica.State, replica.Stage, replica.IsLive, position, ratePerS, replica.Pinned, TraceLog.Of(in state, node), stale);
    }
}
