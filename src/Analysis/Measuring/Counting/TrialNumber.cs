using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Counting;

/// <summary>A number of each trial, of which receipts keep a histogram for each version.</summary>
/// <param name="In">Its values in a batch, by trial; NaN for a trial that has none.</param>
/// <param name="CountedIn">The unit of its histogram, a power of 2.</param>
internal sealed record TrialNumber(Func<TrialBatch, double[]> In, double CountedIn = 1)
{
    private const double _miB = 1 << 20;

    /// <summary>In the order of the saved counts, which cannot change.</summary>
    internal static IReadOnlyList<TrialNumber> All { get; } =
    [
        new(batch => batch.RecoveryS),
        new(batch => batch.RecoveryWithoutHoldS),
        new(batch => batch.RegretS),
        new(batch => batch.BlockedS),
        new(batch => batch.ExposedS),
        new(batch => batch.PinnedByteS, _miB),
        new(batch => batch.TransferredBytes, _miB),
    ];
}
