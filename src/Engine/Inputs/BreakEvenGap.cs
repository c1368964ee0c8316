namespace WalSweep.Engine;

/// <summary>The missed WAL beyond which a copy is faster than a replay, at the usual write rate (docs/boundaries.md).</summary>
internal static class BreakEvenGap
{
    /// <summary>
    /// In bytes. Unless the parameters say that a copy holds the writes, it streams them. The gap is then 0 if writes outrun the replay,
    /// and +∞ if they fill a link that the copy shares.
    /// </summary>
    /// <param name="p">The cluster.</param>
    /// <param name="estimate">What the rates of a replay and a copy are taken to be, as a multiple of the truth.</param>
    public static double BytesOf(in ScenarioParameters p, double estimate = 1)
    {
        if (p.SharedBytesPerS >= p.RebuildRateBytesPerS)
        {
            return double.PositiveInfinity;
        }

        var replayPerS = estimate * p.CatchupRatePerS;
        var gainBytesPerS = Branchless.Max(0, replayPerS - p.WriteRatePerS) * p.EntryBytes;
        var copyBytesPerS = estimate * p.CopyBytesPerS;

        // A copy that holds the writes must replay them afterwards, from its checkpoint on. So during it, they delay both ways alike.
        var holdsWrites = p.RebuildTail is RebuildTail.Held or RebuildTail.Rolling;
        var forEmptyCopy = (gainBytesPerS * p.PlanDelayS) + (holdsWrites ? p.SnapshotLagBytes : 0);
        var gapPerCopiedByte = (holdsWrites ? replayPerS * p.EntryBytes : gainBytesPerS) / copyBytesPerS;
        var forWholeVolume = forEmptyCopy + (gapPerCopiedByte * p.VolumeBytes);

        // A copy of the changed blocks grows with the gap too. If it grows more slowly, it only has to make up for its late start.
        // As in V2 recommended's own rule, the blocks that change during the plan delay are left out.
        var copyTimePerReplayTime = p.ChangedFraction * gapPerCopiedByte;
        return copyTimePerReplayTime < 1 ? Branchless.Min(forWholeVolume, forEmptyCopy / (1 - copyTimePerReplayTime)) : forWholeVolume;
    }
}
