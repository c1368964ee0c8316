using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Measures;

/// <summary>What people call a column of the rows, in plots and in tables.</summary>
internal static class ColumnLabels
{
    private static readonly Dictionary<RowColumn, string> _labels = new()
    {
        [RowColumns.OutageTotalS] = "total outage",
        [RowColumns.RecoveryS] = "first recovery",
        [RowColumns.HoldS] = "promotion hold",
        [RowColumns.WorstRecoveryS] = "longest recovery",
        [RowColumns.BestRecoveryS] = "fastest possible recovery",
        [RowColumns.CatchupTimeS] = "time in catch-ups",
        [RowColumns.RebuildTimeS] = "time in rebuilds",
        [RowColumns.BlockedS] = "time with writes stalled",
        [RowColumns.UnavailableS] = "time without a primary",
        [RowColumns.ExposedS] = "time under-replicated",
        [RowColumns.WalPeakBytes] = Measure.PeakWal.Heading,
        [RowColumns.WalPinnedByteS] = "WAL kept over time",
    };

    /// <summary>Its label, if it has one besides its name.</summary>
    public static string? Of(RowColumn column) => _labels.GetValueOrDefault(column);
}
