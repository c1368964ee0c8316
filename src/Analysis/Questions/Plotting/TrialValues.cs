using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Rows;
using static WalSweep.Sweep.Rows.RowColumns;

namespace WalSweep.Analysis.Plotting;

/// <summary>What the tables' measures count in one trial, computed from a stored row. A share's value is 1 or 0.</summary>
internal static class TrialValues
{
    internal static readonly RowField SlowestRecovery = Of(
        "slowest", "s", WorstRecoveryS, Ended,
        (timeS, ended) => HasRecovered(ended) ? double.MaxNumber(0, timeS) : double.PositiveInfinity);

    internal static readonly RowField StallTime = Of("write_stall", "s", BlockedS, UnavailableS, (blockedS, downS) => blockedS + downS);

    internal static readonly RowField HasLongStall =
        Flag("stalls", BlockedS, UnavailableS, (blockedS, downS) => blockedS + downS >= FinishedTrial.LongStopS);

    internal static readonly RowField HasNoRebuild =
        Flag("no_rebuild", Rebuilds, Ended, (count, ended) => count == 0 && HasRecovered(ended));

    internal static readonly RowField LosesWrites = Flag("loses_writes", CommittedSafe, Ended, (isSafe, _) => isSafe == 0);

    internal static readonly RowField HasFailover = Flag("fails_over", RowColumns.Promotions, Ended, (count, _) => count > 0);

    private static bool HasRecovered(double ended) => ended == (int)Ending.Completed;

    private static RowField Flag(string name, RowColumn first, RowColumn second, Func<double, double, bool> counts) =>
        Of(name, "", first, second, (one, other) => counts(one, other) ? 1 : 0);

    private static RowField Of(string name, string unit, RowColumn first, RowColumn second, Func<double, double, double> formula)
    {
        var column = new RowColumn { Name = $"{name}_{unit}".TrimEnd('_'), Type = ColumnType.Double, Unit = unit, Meaning = name };
        return new(column, null) { Formula = formula, Terms = [new(first, 1), new(second, 1)] };
    }
}
