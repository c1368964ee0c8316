using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// The regions of one version's map, shared by page and slides. A cell takes the most frequent outcome in its neighbourhood, and specks
/// are dropped as noise. <see cref="MapDots"/> shows the other outcomes.
/// </summary>
internal sealed class MapRegions
{
    /// <summary>Small cells are merged until they average this many scenarios.</summary>
    internal const int ScenariosPerCell = 100;

    /// <summary>The largest region, in cells, that counts as a speck.</summary>
    private const int _speckCells = 8;

    /// <summary>How far a neighbourhood grows, in cells, while no outcome clearly leads in it.</summary>
    private const int _mostReach = 3;

    private readonly FateCounts[,] _counts;

    /// <summary>The axes may cut the cells of the counts into smaller ones. Their looks are then interpolated.</summary>
    private MapRegions(Axis x, Axis y, FateCounts[,] counts)
    {
        (X, Y, _counts) = (x, y, counts);
        Looks = Each<Fate?>(x.CellCount, y.CellCount, counts.Length == x.CellCount * y.CellCount ? LookOf : InterpolatedLookOf);
        if (!x.HasListedValues && !y.HasListedValues)
        {
            RemoveSpecks();
        }
    }

    internal Axis X { get; }

    internal Axis Y { get; }

    /// <summary>The outcome of each cell's region, by column and row; null where there are no scenarios.</summary>
    internal Fate?[,] Looks { get; }

    /// <summary>The outcomes that occur on the map, from good to bad.</summary>
    internal IEnumerable<Fate> Outcomes => Within(0, 1, 0, 1) is var all ? Fates.All.Where(fate => all[fate] > 0) : [];

    /// <summary>The regions of large cells. Their edges are as smooth as those of <paramref name="like"/>, if that is given.</summary>
    internal static MapRegions Of(CellKinds cells, int protocolIndex, MapRegions? like = null) => new(
        like?.X ?? cells.X, like?.Y ?? cells.Y,
        Each(cells.X.CellCount, cells.Y.CellCount, (column, row) => cells.CellAt(protocolIndex, column, row)));

    /// <summary>The regions of a layer, in cells as small as its number of scenarios allows.</summary>
    internal static MapRegions Of(OutcomeLayers counts, int layer, int protocolIndex, long scenarios)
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

    /// <summary>The outcomes counted at a place, given as fractions of the axes below 1.</summary>
    internal FateCounts CountsAt(double x, double y) => _counts[(int)(x * _counts.GetLength(0)), (int)(y * _counts.GetLength(1))];

    /// <summary>The outcomes in all cells that a rectangle touches. Its sides are fractions of the axes.</summary>
    internal FateCounts Within(double left, double right, double low, double high)
    {
        var (columns, rows) = (_counts.GetLength(0), _counts.GetLength(1));
        return Sum(_counts, (int)(left * columns), (int)Math.Ceiling(right * columns), (int)(low * rows), (int)Math.Ceiling(high * rows));
    }

    /// <summary>Adds up a block of cells, ignoring those off the map. The upper bounds are exclusive.</summary>
    private static FateCounts Sum(FateCounts[,] counts, int left, int right, int low, int high)
    {
        var sum = default(FateCounts);
        for (var x = Math.Max(0, left); x < Math.Min(counts.GetLength(0), right); x++)
        {
            for (var y = Math.Max(0, low); y < Math.Min(counts.GetLength(1), high); y++)
            {
                sum = Plus(sum, counts[x, y], 1);
            }
        }

        return sum;
    }

    private static FateCounts Plus(FateCounts sum, FateCounts cell, int times) => new(
        sum.CaughtUp + (times * cell.CaughtUp), sum.RebuiltByDecision + (times * cell.RebuiltByDecision),
        sum.RebuiltByAccident + (times * cell.RebuiltByAccident), sum.NotRecovered + (times * cell.NotRecovered));

    /// <summary>The most frequent outcome, and whether its lead over the next is beyond chance (Hoeffding's bound).</summary>
    private static (Fate Fate, bool IsClear) Leading(FateCounts sum)
    {
        var (first, second) = (Fate.CaughtUp, 0L);
        for (var fate = first + 1; fate <= Fate.NotRecovered; fate++)
        {
            (first, second) = sum[fate] > sum[first] ? (fate, sum[first]) : (first, Math.Max(second, sum[fate]));
        }

        double lead = sum[first] - second;
        return (first, lead * lead > 8.0 * (sum[first] + second));
    }

    private Fate? LookOf(int column, int row)
    {
        // An empty cell counts as unreachable only if most of its neighbourhood is empty.
        if (_counts[column, row].Total == 0 && Around(column, row).Sum(cell => _counts[cell.X, cell.Y].Total > 0 ? 1 : -1) < 0)
        {
            return null;
        }

        for (var reach = 1; ; reach++)
        {
            var (wide, high) = (X.HasListedValues ? 0 : reach, Y.HasListedValues ? 0 : reach);
            var (fate, isClear) = Leading(Sum(_counts, column - wide, column + wide + 1, row - high, row + high + 1));
            if (isClear || reach == _mostReach)
            {
                return fate;
            }
        }
    }

    /// <summary>Weighs the four large cells around a small one by how near their centres are.</summary>
    private Fate? InterpolatedLookOf(int column, int row)
    {
        var (wide, high) = (X.CellCount / _counts.GetLength(0), Y.CellCount / _counts.GetLength(1));
        var (x, y) = (column / wide, row / high);

        // Twice the distance from the centre of the large cell, in small cells.
        var (offX, offY) = ((2 * (column % wide)) + 1 - wide, (2 * (row % high)) + 1 - high);
        var (nextX, nextY) =
            (Math.Clamp(x + Math.Sign(offX), 0, _counts.GetLength(0) - 1), Math.Clamp(y + Math.Sign(offY), 0, _counts.GetLength(1) - 1));
        FateCounts InRow(int at) => Plus(Plus(default, _counts[x, at], (2 * wide) - Math.Abs(offX)), _counts[nextX, at], Math.Abs(offX));
        return _counts[x, y].Total == 0
            ? null
            : Leading(Plus(Plus(default, InRow(y), (2 * high) - Math.Abs(offY)), InRow(nextY), Math.Abs(offY))).Fate;
    }

    /// <summary>Gives each speck the look of most cells around it.</summary>
    private void RemoveSpecks()
    {
        var seen = new bool[X.CellCount, Y.CellCount];
        foreach (var start in new PlotArea(default, X, Y).Cells.Where(cell => !seen[cell.X, cell.Y] && Looks[cell.X, cell.Y] is not null))
        {
            List<(int X, int Y)> region = [start];
            var beside = new int[Fates.Count];
            seen[start.X, start.Y] = true;
            for (var next = 0; next < region.Count; next++)
            {
                foreach (var (x, y) in Around(region[next].X, region[next].Y))
                {
                    if (Looks[x, y] == Looks[start.X, start.Y] && !seen[x, y])
                    {
                        seen[x, y] = true;
                        region.Add((x, y));
                    }
                    else if (Looks[x, y] is { } other && other != Looks[start.X, start.Y])
                    {
                        beside[(int)other]++;
                    }
                }
            }

            if (region.Count <= _speckCells && beside.Max() > 0)
            {
                region.ForEach(cell => Looks[cell.X, cell.Y] = (Fate)Array.IndexOf(beside, beside.Max()));
            }
        }
    }

    /// <summary>A cell and its neighbours. Listed values have no neighbours.</summary>
    private IEnumerable<(int X, int Y)> Around(int column, int row)
    {
        var (columns, rows) = (X.HasListedValues ? 0 : 1, Y.HasListedValues ? 0 : 1);
        for (var x = Math.Max(0, column - columns); x <= Math.Min(X.CellCount - 1, column + columns); x++)
        {
            for (var y = Math.Max(0, row - rows); y <= Math.Min(Y.CellCount - 1, row + rows); y++)
            {
                yield return (x, y);
            }
        }
    }

    private static T[,] Each<T>(int columns, int rows, Func<int, int, T> valueAt)
    {
        var values = new T[columns, rows];
        for (var cell = 0; cell < values.Length; cell++)
        {
            values[cell % columns, cell / columns] = valueAt(cell % columns, cell / columns);
        }

        return values;
    }
}
