namespace WalSweep.Engine;

/// <summary>The choices of the promotion rule that no version has (docs/model.md §23).</summary>
internal static class Promotions
{
    /// <summary>
    /// <c>lag_limit</c>: V1.5's choice among the nodes that are not being rebuilt, and are near the LSN of the primary's last heartbeat.
    /// Writes since that heartbeat are not protected.
    /// </summary>
    public static int WithinLagLimit(ReadOnlySpan<CandidateReport> reports, in PromotionView view)
    {
        var best = -1;
        for (var index = 0; index < reports.Length; index++)
        {
            ref readonly var report = ref reports[index];
            var isBetter = best < 0 || (report.Epoch, report.DurableLsn).CompareTo((reports[best].Epoch, reports[best].DurableLsn)) > 0;
            if (isBetter && report.HasValidDisk && report.DurableLsn + view.LagLimitEntries >= view.HeartbeatLsn)
            {
                best = index;
            }
        }

        return best;
    }

    /// <summary><c>lag_and_epoch</c>: that choice prefers the highest epoch, so it is the lost primary's if any candidate's is.</summary>
    public static int WithinLagLimitOfEpoch(ReadOnlySpan<CandidateReport> reports, in PromotionView view) =>
        WithinLagLimit(reports, in view) is >= 0 and var best && reports[best].Epoch == view.Epoch ? best : -1;

    /// <summary><c>established</c>: V2's choice, but by the newest epoch among the reports, like the last normal view of VR.</summary>
    /// <remarks>
    /// A primary serves only after as many replicas have joined its epoch as a write needs. So enough reports include the last epoch that
    /// served, or a later one. A later one has no writes of its own, and its nodes got their logs from a primary that had them all.
    /// </remarks>
    public static int OfNewestEpoch(ReadOnlySpan<CandidateReport> reports, in PromotionView view)
    {
        // Under best_effort a primary serves alone, so an epoch that nobody reports may have served.
        var newest = view.Durability == Durability.BestEffort ? view.Epoch : 0;
        foreach (ref readonly var report in reports)
        {
            newest = Math.Max(newest, report.Epoch);
        }

        return ProtocolV2.PromotionPolicy(reports, view with { Epoch = newest });
    }
}
