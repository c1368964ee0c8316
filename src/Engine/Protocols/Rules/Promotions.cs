namespace WalSweep.Engine;

/// <summary>The choices of the promotion rule that no version has (spec/model.md §23).</summary>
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
}
