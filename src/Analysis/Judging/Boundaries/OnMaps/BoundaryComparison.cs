using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Boundaries;

/// <summary>
/// Compares a map's simulated catch-up limit with the calculated limits, cell by cell.
/// <para>A cell is compared only if it lies outside the catch-up limit's band, and on the same side of the limits in every scenario of its
/// row. Limits at the medians would report false disagreements. The drawback is that few cells are compared when much varies.</para>
/// </summary>
/// <param name="Rows">One for each row of cells.</param>
internal sealed record BoundaryComparison(IReadOnlyList<ComparedRow> Rows)
{
    /// <summary>How many cells were compared.</summary>
    public int ComparedCount => Rows.Sum(row => row.ComparedCount);

    /// <summary>The cells where most scenarios contradict the limits.</summary>
    public IReadOnlyList<(int X, int Y)> Disagreeing
    {
        get
        {
            List<(int X, int Y)> cells = [];
            foreach (var row in Rows)
            {
                foreach (var xIndex in row.Disagreeing)
                {
                    cells.Add((xIndex, row.Index));
                }
            }

            return cells;
        }
    }

    /// <summary>Compares one version's catch-up limit with the calculated limits that apply to it.</summary>
    public static BoundaryComparison Of(MapCounts map, int protocolIndex, BoundaryBand band, IReadOnlyList<AnalyticLimit> limits)
    {
        List<ComparedRow> rows = [];
        for (var row = 0; row < band.Rows.Count; row++)
        {
            var (from, to) = map.Map.Y.Axis.RangeOf(row);
            var (low, high) = RangeOfFirstLimit(limits, from, to);
            rows.Add(CompareRow(map.Kinds, protocolIndex, row, band.Rows[row], low, high));
        }

        return new([.. rows]);
    }

    /// <summary>The lowest and highest position of whichever limit comes first, between two vertical values; NaN without limits.</summary>
    private static (double Low, double High) RangeOfFirstLimit(IReadOnlyList<AnalyticLimit> limits, double from, double to)
    {
        if (limits.Count == 0)
        {
            return (double.NaN, double.NaN);
        }

        var ranges = limits.Select(limit => limit.RangeOver(from, to)).ToList();
        return (ranges.Min(range => range.Low), ranges.Min(range => range.High));
    }

    private static ComparedRow CompareRow(CellKinds kinds, int protocolIndex, int rowIndex, Boundary simulated, double low, double high)
    {
        var compared = 0;
        List<int> disagreeing = [];
        if (!simulated.HasBand)
        {
            return new ComparedRow(rowIndex, simulated, low, high, compared, disagreeing);
        }

        var calculatedCells = new Interval(InCells(kinds.X, low), InCells(kinds.X, high));
        for (var cell = 0; cell < kinds.X.CellCount; cell++)
        {
            var byFormula = IsWithinLimit(cell, calculatedCells);
            var bySimulation = IsWithinLimit(cell, simulated.BandCells);
            if (byFormula is null || bySimulation is null)
            {
                continue;
            }

            if (kinds.CellAt(protocolIndex, cell, rowIndex).Total > 0)
            {
                compared++;
                if (byFormula != bySimulation)
                {
                    disagreeing.Add(cell);
                }
            }
        }

        return new ComparedRow(rowIndex, simulated, low, high, compared, disagreeing);
    }

    /// <summary>True if the whole cell lies before the limit, false if it lies beyond, and null if the limit may lie in it.</summary>
    private static bool? IsWithinLimit(int cell, Interval limitCells)
    {
        if (limitCells.Low >= cell + 1)
        {
            return true;
        }

        return limitCells.High <= cell ? false : null;
    }

    private static double InCells(Axis axis, double value) => Math.Clamp(axis.FractionOf(value), 0, 1) * axis.CellCount;
}

/// <summary>A row of cells with its catch-up limit and its calculated limits.</summary>
/// <param name="Index">Which row.</param>
/// <param name="Boundary">Its catch-up limit.</param>
/// <param name="AnalyticLow">The lowest position of the first limit, in the unit of the horizontal axis; NaN without a limit.</param>
/// <param name="AnalyticHigh">Its highest position.</param>
/// <param name="ComparedCount">How many of its cells were compared.</param>
/// <param name="Disagreeing">The cells that disagree.</param>
internal sealed record ComparedRow(
    int Index, Boundary Boundary, double AnalyticLow, double AnalyticHigh, int ComparedCount, IReadOnlyList<int> Disagreeing);
