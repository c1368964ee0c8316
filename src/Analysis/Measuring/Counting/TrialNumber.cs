using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// A per-trial number whose mean and quantiles the report shows for each version.
/// </summary>
/// <param name="Name">Its name in files, which ends in the unit.</param>
/// <param name="Label">Its name on the page.</param>
/// <param name="Unit">What it measures.</param>
/// <param name="In">Its values in a batch, by trial; NaN for a trial that has none.</param>
/// <param name="CountedIn">The unit of its histogram, a power of 2.</param>
internal sealed record TrialNumber(string Name, string Label, AxisUnit Unit, Func<TrialBatch, double[]> In, double CountedIn = 1)
{
    private const double _miB = 1 << 20;

    /// <summary>In the order of tables and of saved counts, so add new ones at the end.</summary>
    internal static IReadOnlyList<TrialNumber> All { get; } =
    [
        new("recovery_s", "recovery", AxisUnit.Seconds, batch => batch.RecoveryS),
        new("recovery_without_hold_s", "recovery without PromotionHold", AxisUnit.Seconds, batch => batch.RecoveryWithoutHoldS),
        new("regret_s", PairedTimes.Label(PairedTime.Regret), AxisUnit.Seconds, batch => batch.RegretS),
        new("blocked_s", "writes blocked", AxisUnit.Seconds, batch => batch.BlockedS),
        new("exposed_s", PairedTimes.Label(PairedTime.Exposed), AxisUnit.Seconds, batch => batch.ExposedS),
        new("wal_pinned_byte_s", "WAL pinned × time", AxisUnit.ByteSeconds, batch => batch.PinnedByteS, _miB),
        new("transferred_bytes", "data sent", AxisUnit.Bytes, batch => batch.TransferredBytes, _miB),
    ];

    /// <summary>How many of these numbers Release 1's receipts have.</summary>
    internal const int ReleasedCount = 7;
}
