namespace WalSweep.Tests.Engine.Naive;

/// <summary>From what was measured to the outcome (spec/model.md §11).</summary>
internal static class Outcomes
{
    public static Outcome Summarise(
        Ending ended, GridParameters p, Grid grid, long now, HeadHistory course, Measures m, (double Catchup, double Copy) fastest)
    {
        var first = m.First;
        var reachable = first?.ReachableAgain;
        var recovered = first?.InSyncAgain;
        return new Outcome
        {
            Ended = ended,
            Path = first?.Path ?? RecoveryPath.NoGap,
            Explicit = m.Causes.All(Causes.IsExplicit)
                && (ended is Ending.Completed or Ending.Failed
                    || (ended == Ending.Unavailable && m.Causes.Contains(Cause.NoEligibleCandidate))),
            NeedlessRebuild = first is { BeganRebuild: true, ReachableAgain: not null } && CatchupWasFaster(p, first, fastest.Copy),
            BacklogEntries = reachable is null ? double.NaN : first!.Backlog,
            RecoveryS = recovered - reachable is { } recovery ? grid.Seconds(recovery) : double.NaN,
            HoldS = recovered is null || reachable is null ? double.NaN : grid.Seconds(first!.HoldTicks),
            WorstRecoveryS = m.WorstRecoveryTicks is { } worst ? grid.Seconds(worst) : double.NaN,
            BestRecoveryS = reachable is null || first!.EndedByPromotion
                ? double.NaN
                : BestRecovery.Seconds(p, grid, now, course, first!, fastest.Catchup, fastest.Copy),
            Promotions = m.Promotions,
            UnavailableS = grid.Seconds(m.UnavailableTicks),
            Catchups = m.Catchups,
            Rebuilds = m.Rebuilds,
            Aborts = m.Aborts,
            Reconnects = m.Reconnects,
            StaleAddressRetries = m.StaleAddressRetries,
            Events = m.Events,
            CatchupTimeS = grid.Seconds(m.CatchupTicks),
            RebuildTimeS = grid.Seconds(m.RebuildTicks),
            BlockedS = m.BlockedTicks * grid.DtS,
            ExposedS = grid.Seconds(m.ExposedTicks),
            WalPeakBytes = m.PeakRetained * p.EntryBytes,
            WalPinnedByteS = m.Pinned * p.EntryBytes * grid.DtS,
            TransferredBytes = (m.EntriesReplayed * p.EntryBytes) + m.BytesCopied,
            EndS = grid.Seconds(now),
        };
    }

    /// <summary>
    /// Whether, when it was reachable again, a catch-up was possible and faster than S/b + (L + w·S/b)/(c − w), or than S/b if nothing is
    /// left to replay; both sides times (c − w)·b.
    /// </summary>
    private static bool CatchupWasFaster(GridParameters p, Recovery first, double rebuildRate)
    {
        var copyRate = rebuildRate - p.LinkBytesOf(first.Admitted);
        var surplus = first.CatchupRate - first.Admitted;
        var replayedLater = p.StreamsBesideCopies ? 0 : (p.SnapshotLag * copyRate) + (first.Admitted * first.BytesToCopy);
        return first.DiskValid && first.Position >= first.PayloadsLostUpTo && first.Backlog <= p.Keep && surplus > 0
            && (copyRate <= 0 || first.Backlog * copyRate < (first.BytesToCopy * surplus) + replayedLater);
    }
}
