namespace WalSweep.Tests.Engine.Naive;

/// <summary>What spec/model.md §11 measures of one episode.</summary>
internal sealed class Recovery
{
    /// <summary>When the live stream before it ended.</summary>
    public long StreamEnded { get; set; }

    /// <summary>It ended because the node was made primary.</summary>
    public bool EndedByPromotion { get; set; }

    /// <summary>When the node was reachable again, or null.</summary>
    public long? ReachableAgain { get; set; }

    public double HeadWhenReachable { get; set; }

    /// <summary>The tick at which it was reachable again and had left InSync, or null.</summary>
    public long? JudgedAt { get; set; }

    /// <summary>The highest admitted rate in the rest of that tick.</summary>
    public double HighestAdmittedWhenJudged { get; set; }

    public double Backlog { get; set; }

    public double Position { get; set; }

    public double Tail { get; set; }

    /// <summary>What a copy ordered then would have copied.</summary>
    public double BytesToCopy { get; set; }

    /// <summary>Where the tail was when the new term began that made the node reachable; null: no term did.</summary>
    public double? TailOfNewTerm { get; set; }

    /// <summary>A replica is reachable again when it joins a term, before a pinned position is set back (spec/model.md §25).</summary>
    public double? PositionWhenJoined { get; set; }

    /// <summary>Whether its disk held something valid.</summary>
    public bool DiskValid { get; set; }

    /// <summary>The beginning of the first later term in which a catch-up was possible, or null.</summary>
    public long? CatchupPossibleFrom { get; set; }

    /// <summary>The mark of lost payloads when it was reachable.</summary>
    public double PayloadsLostUpTo { get; set; }

    public double Admitted { get; set; }

    public double CatchupRate { get; set; }

    public long? InSyncAgain { get; set; }

    public long HoldTicks { get; set; }

    public bool BeganCatchup { get; set; }

    public bool BeganRebuild { get; set; }

    /// <summary>The cause that first sent the replica to NeedsRebuild or Degraded.</summary>
    public Cause? RebuildCause { get; set; }

    public RecoveryPath Path => (BeganCatchup, BeganRebuild) switch
    {
        (true, true) => RecoveryPath.CatchupThenRebuild,
        (true, false) => RecoveryPath.Catchup,
        (false, true) => RecoveryPath.Rebuild,
        _ => InSyncAgain is null ? RecoveryPath.None : RecoveryPath.NoGap,
    };
}
