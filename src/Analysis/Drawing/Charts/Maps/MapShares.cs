using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>One version's outcomes in the cells of a map, and the share of an outcome at any place in between.</summary>
internal sealed class MapShares(Axis across, Axis up, FateCounts[,] cells)
{
    /// <summary>Small cells are merged until they average this many scenarios.</summary>
    internal const int ScenariosPerCell = 100;

    /// <summary>A cell with fewer scenarios borrows from its neighbours, or its contours would follow noise.</summary>
    private const int _steadyScenarios = 400;

    internal Axis X => across;

    internal Axis Y => up;

    internal static MapShares Of(CellKinds kinds, int protocolIndex) =>
        new(kinds.X, kinds.Y, Each(kinds.X.CellCount, kinds.Y.CellCount, (column, row) => kinds.CellAt(protocolIndex, column, row)));

    /// <summary>The outcomes of a layer, in cells as small as its number of scenarios allows.</summary>
    internal static MapShares Of(OutcomeLayers counts, int layer, int protocolIndex, long scenarios)
    {
        static int Merged(Axis axis, int cells) => axis.HasListedValues ? 1 : cells;
        var (x, y, merged) = (counts.X, counts.Y, 1);
        while (merged < counts.Cuts && scenarios < ScenariosPerCell * (x.CellCount / Merged(x, merged)) * (y.CellCount / Merged(y, merged)))
        {
            merged *= 2;
        }

        var (wide, high) = (Merged(x, merged), Merged(y, merged));
        var small = Each(x.CellCount, y.CellCount, (column, row) => counts.CellAt(layer, protocolIndex, column, row));
        (x, y) = (x.CutEvenly(x.CellCount / wide), y.CutEvenly(y.CellCount / high));
        return new(x, y, Each(
            x.CellCount, y.CellCount, (column, row) => Sum(small, column * wide, (column + 1) * wide, row * high, (row + 1) * high)));
    }

    /// <summary>
    /// An outcome's share by fractions of the axes, interpolated between the centres of cells; NaN where there are no scenarios.
    /// Listed values never mix. Specks that chance may have put beyond one of the <paramref name="contours"/> are removed.
    /// </summary>
    internal Func<double, double, double> Of(Fate outcome, IEnumerable<double> contours)
    {
        var (columns, rows) = (cells.GetLength(0), cells.GetLength(1));
        var shares = ShareSmoothing.Of(
            Each(columns, rows, (column, row) => ShareAround(column, row, outcome)), (!across.HasListedValues, !up.HasListedValues),
            contours);
        static (int Low, int High, double Weight) Between(double fraction, int count, Axis axis)
        {
            var at = axis.HasListedValues ? Math.Floor(fraction * count) : Math.Clamp((fraction * count) - 0.5, 0, count - 1);
            return ((int)at, (int)Math.Ceiling(at), at % 1);
        }

        return (x, y) =>
        {
            var ((left, right, rightWeight), (low, high, highWeight)) = (Between(x, columns, across), Between(y, rows, up));
            double InRow(int row) => ((1 - rightWeight) * shares[left, row]) + (rightWeight * shares[right, row]);
            var share = ((1 - highWeight) * InRow(low)) + (highWeight * InRow(high));
            return double.IsNaN(share) ? shares[(int)(x * columns), (int)(y * rows)] : share;
        };
    }

    /// <summary>The outcomes in all cells that a rectangle touches. Its sides are fractions of the axes.</summary>
    internal FateCounts Within(double left, double right, double low, double high)
    {
        var (columns, rows) = (cells.GetLength(0), cells.GetLength(1));
        return Sum(cells, (int)(left * columns), (int)Math.Ceiling(right * columns), (int)(low * rows), (int)Math.Ceiling(high * rows));
    }

    /// <summary>Adds up a block of cells, ignoring those off the map. The upper bounds are exclusive.</summary>
    private static FateCounts Sum(FateCounts[,] counts, int left, int right, int low, int high)
    {
        var sum = default(FateCounts);
        for (var x = Math.Max(0, left); x < Math.Min(counts.GetLength(0), right); x++)
        {
            for (var y = Math.Max(0, low); y < Math.Min(counts.GetLength(1), high); y++)
            {
                sum = Plus(sum, counts[x, y]);
            }
        }

        return sum;
    }

    private static FateCounts Plus(FateCounts sum, FateCounts cell) => new(
        sum.CaughtUp + cell.CaughtUp, sum.RebuiltByDecision + cell.RebuiltByDecision,
        sum.RebuiltByAccident + cell.RebuiltByAccident, sum.NotRecovered + cell.NotRecovered);

    private (double Share, long Total) ShareAround(int column, int row, Fate outcome)
    {
        var sum = cells[column, row];
        if (sum.Total < _steadyScenarios)
        {
            var (wide, high) = (across.HasListedValues ? 0 : 1, up.HasListedValues ? 0 : 1);
            sum = Plus(sum, Sum(cells, column - wide, column + wide + 1, row - high, row + high + 1));
        }

        return ((double)sum[outcome] / sum.Total, sum.Total);
    }

    internal static T[,] Each<T>(int columns, int rows, Func<int, int, T> valueAt)
    {
        var values = new T[columns, rows];
        for (var cell = 0; cell < values.Length; cell++)
        {
            values[cell % columns, cell / columns] = valueAt(cell % columns, cell / columns);
        }

        return values;
    }
}
