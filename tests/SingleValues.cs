namespace WalSweep.Tests;

/// <summary>Adds a single value to counters that normally take batches.</summary>
internal static class SingleValues
{
    /// <summary>Counts a trial of a protocol at a place on the axes.</summary>
    internal static void Add(this CellKinds counts, int protocolIndex, double x, double y, OutcomeKind kind) =>
        counts.Add([counts.Cells.Of(protocolIndex, counts.X.CellOf(x), counts.Y.CellOf(y))], [(byte)kind]);

    /// <summary>Counts a time in a cell.</summary>
    internal static void Add(this CellTimes times, int cell, double timeS)
    {
        Span<byte> slot = stackalloc byte[1];
        CellTimes.FindSlots([timeS], slot);
        times.Add([cell], slot);
    }

    /// <summary>Adds a number.</summary>
    internal static void Add(this LogHistogram histogram, double value) => histogram.AddEvery(1, [value]);
}
