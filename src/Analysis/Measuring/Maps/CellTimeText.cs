using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Maps;

/// <summary>Formats quantiles of the cells' times. Outside the counted range, it only says "less than" or "more than".</summary>
internal static class CellTimeText
{
    /// <summary>
    /// Takes a result of <see cref="CellTimes.Quantile(int, int)"/>: 0 below the range, ∞ above it, NaN (a dash) without times.
    /// </summary>
    internal static string Of(double timeS) => timeS == 0 ? $"less than {NumberText.Duration(CellTimes.LowestS)}"
        : double.IsPositiveInfinity(timeS) ? $"more than {NumberText.Duration(CellTimes.HighestS)}"
        : NumberText.Duration(timeS);
}
