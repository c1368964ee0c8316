namespace WalSweep.Engine;

/// <summary>What hook 5 sees besides the reports.</summary>
/// <param name="Durability">The mode writes were acknowledged under.</param>
/// <param name="Nodes">Nodes of the volume, the lost primary included.</param>
/// <param name="Epoch">The epoch of the lost primary, the newest that exists.</param>
public readonly record struct PromotionView(Durability Durability, int Nodes, int Epoch)
{
    /// <summary>The head that the lost primary reported in its last heartbeat. Known only to <c>lag_limit</c>.</summary>
    internal double HeartbeatLsn { get; init; }

    /// <summary>The setting of the same name, for <c>lag_limit</c>.</summary>
    internal double LagLimitEntries { get; init; }

    /// <summary>Whether rebuilds leave the old data alone, so that a node that needs one can still be promoted.</summary>
    internal bool RebuildsBeside { get; init; }
}

/// <summary>What a running node reports when a primary is to be chosen.</summary>
public readonly record struct CandidateReport
{
    /// <summary>The node.</summary>
    public required int Node { get; init; }

    /// <summary>Its state as last seen by its primary.</summary>
    public required ReplicaState State { get; init; }

    /// <summary>The newest epoch it has taken part in.</summary>
    public required int Epoch { get; init; }

    /// <summary>
    /// The last entry that it has received. That is durable by the time of the report (spec/model.md §12), so this
    /// differs from <see cref="DurableLsn"/> only in reports that tests make up.
    /// </summary>
    public required double ApparentLsn { get; init; }

    /// <summary>The last entry on its disk.</summary>
    public required double DurableLsn { get; init; }

    /// <summary>The last entry up to which its log is complete, with payloads.</summary>
    public required double RecoverablePrefixLsn { get; init; }

    /// <summary>
    /// The last entry that may have been committed as far as it knows: where its log ended when it was last in sync or primary.
    /// </summary>
    public required double PossiblyCommittedLsn { get; init; }

    /// <summary>False while a copy has overwritten its disk and is not complete.</summary>
    internal bool HasValidDisk => RecoverablePrefixLsn > double.NegativeInfinity;
}

/// <summary>What stops a primary that has lost its lease and does not know of its successor.</summary>
public enum FencingRule : byte
{
    /// <summary>Nothing: every node it writes to accepts its writes.</summary>
    None,

    /// <summary>Replicas that have heard of a newer epoch refuse it.</summary>
    AtReplicas,

    /// <summary>It stops by itself when its lease runs out; and replicas refuse it.</summary>
    AtLeaseExpiry,
}
