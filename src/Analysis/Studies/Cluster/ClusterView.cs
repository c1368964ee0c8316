namespace WalSweep.Analysis.Studies;

/// <summary>A report's map of one cluster, with the config's most frequent kind of outage. It needs no counts.</summary>
/// <param name="Versions">The versions that should have a panel.</param>
/// <param name="Map">Null if there is an obstacle.</param>
/// <param name="Panels">One for each version that could be traced.</param>
internal sealed record ClusterView(List<ProtocolVersion> Versions, ClusterMap? Map, List<ClusterPanel> Panels)
{
    /// <summary>Why nothing could be simulated.</summary>
    internal string? Obstacle { get; init; }

    /// <summary>Null if every panel has a single colour.</summary>
    internal PointerTexts? Pointer { get; init; }
}
