namespace WalSweep.Engine;

/// <summary>The missed WAL beyond which a copy is faster than a replay, at the usual write rate (docs/boundaries.md).</summary>
internal static class BreakEvenGap
{
    /// <summary>
    /// In bytes. It is 0 if writes outrun the replay, and +∞ if they fill a link that the copy shares. Unless the parameters say that a
    /// copy holds the writes, it streams them.
    /// </summary>
    /// <param name="p">The cluster.</param>
    /// <param name="estimate">What the rates of a replay and a copy are taken to be, as a multiple of the truth.</param>
    public static double BytesOf(in ScenarioParameters p, double estimate = 1)
    {
        if (p.SharedBytesPerS >= p.RebuildRateBytesPerS)
        {
            return double.PositiveInfinity;
        }

        // Writes that a copy holds must be replayed after it, so they delay both ways alike.
        var holdsWrites = p.RebuildTail is RebuildTail.Held or RebuildTail.Rolling;
        var competingPerS = holdsWrites ? 0 : p.WriteRatePerS;
        var gainBytesPerS = Branchless.Max(0, (estimate * p.CatchupRatePerS) - competingPerS) * p.EntryBytes;
        var copyBytesPerS = estimate * p.CopyBytesPerS;
        var forWholeVolume = gainBytesPerS * (p.PlanDelayS + (p.VolumeBytes / copyBytesPerS));

        // A copy of the changed blocks grows with the gap too. If it grows more slowly, it only has to make up for the plan delay.
        var copyTimePerReplayTime = p.ChangedFraction * gainBytesPerS / copyBytesPerS;
        return copyTimePerReplayTime < 1
            ? Branchless.Min(forWholeVolume, gainBytesPerS * p.PlanDelayS / (1 - copyTimePerReplayTime))
            : forWholeVolume;
    }
}
