namespace WalSweep.Analysis.Counting;

/// <summary>A sweep's totals, with a line for each version in order. <c>HasFailover</c> says whether primaries can be lost.</summary>
internal sealed record SweepSummary(IReadOnlyList<ProtocolSummary> Protocols, bool HasFailover = false)
{
    /// <summary>Whether to show lost and leaked entries: if primaries can be lost, or if there are any.</summary>
    public bool TellsSafety => HasFailover || Protocols.Any(line => line.Totals.LossCount > 0 || line.Totals.LeakCount > 0);
}

internal sealed record ProtocolSummary(ProtocolVersion Protocol, ProtocolTotals Totals);
