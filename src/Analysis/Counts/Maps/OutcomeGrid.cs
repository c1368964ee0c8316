namespace WalSweep.Analysis.Maps;

/// <summary>One version's outcomes in the cells of a map.</summary>
internal sealed class OutcomeGrid
{
    /// <summary>With fewer scenarios in the average cell, a map is mostly noise.</summary>
    private const int _leastScenariosPerCell = 16;

    /// <summary>More scenarios make the cells both smaller and steadier.</summary>
    private const int _cellsPerRootOfScenarios = 8;

    private const int _leastCellsOnAxis = 3, _mostLargeCells = 32 * 18;

    /// <summary>With fewer cells across a range, a cell's border can lie far from the true edge.</summary>
    private const int _leastFineCells = 6;

    private readonly OutcomeCounts[,] _cells;

    /// <summary><paramref name="cellAt"/> takes a column and a row. For −1, it gives the scenarios that are in no cell.</summary>
    internal OutcomeGrid(Axis x, Axis y, Func<int, int, OutcomeCounts> cellAt)
    {
        (X, Y) = (x, y);
        _cells = new CellNumbers(x, y).Each(cellAt);
        Outside = cellAt(-1, -1);
        Inside = Within(0, x.CellCount, 0, y.CellCount);
    }

    internal Axis X { get; }

    internal Axis Y { get; }

    internal OutcomeCounts Inside { get; }

    /// <summary>The scenarios that lie beyond an axis, or have no value on it.</summary>
    internal OutcomeCounts Outside { get; }

    /// <summary>Whether its few scenarios fill only cells that are too large to show where an edge is.</summary>
    internal bool IsCoarse => HasFewCells(X) || HasFewCells(Y);

    internal OutcomeCounts All => Inside.Plus(Outside);

    /// <summary>The outcomes of each cell.</summary>
    internal IEnumerable<OutcomeCounts> Each => _cells.Cast<OutcomeCounts>();

    internal OutcomeCounts this[int column, int row] => column < 0 ? Outside : _cells[column, row];

    /// <summary>Counts single trials. One with a column or row of −1 is outside.</summary>
    internal static OutcomeGrid Count(Axis x, Axis y, int trials, Func<int, (int Column, int Row, OutcomeKind OutcomeKind)> trialAt)
    {
        var numbers = new CellNumbers(x, y);
        var counts = new long[numbers.PerProtocol, OutcomeKinds.Count];
        for (var trial = 0; trial < trials; trial++)
        {
            var (column, row, kind) = trialAt(trial);
            counts[numbers.Of(0, column, row), (int)kind]++;
        }

        OutcomeCounts CountsOf(int cell) => new(counts[cell, 0], counts[cell, 1], counts[cell, 2], counts[cell, 3]);
        return new(x, y, (column, row) => CountsOf(numbers.Of(0, column, row)));
    }

    /// <summary>Adds up a block of cells. The upper bounds are exclusive.</summary>
    internal OutcomeCounts Within(int left, int right, int low, int high)
    {
        var sum = default(OutcomeCounts);
        for (var column = left; column < right; column++)
        {
            for (var row = low; row < high; row++)
            {
                sum = sum.Plus(_cells[column, row]);
            }
        }

        return sum;
    }

    /// <summary>The same outcomes in the smallest cells that have enough scenarios.</summary>
    internal OutcomeGrid MergedIfSparse() =>
        MergedTo(Math.Min(Inside.Total / _leastScenariosPerCell, (long)(_cellsPerRootOfScenarios * Math.Sqrt(Inside.Total))));

    /// <summary>The same outcomes in cells that are large enough to carry a mark, and to point at.</summary>
    internal OutcomeGrid WithLargeCells() => MergedTo(_mostLargeCells);

    /// <summary>Merges neighbours until at most so many cells are left, as far as the axes allow.</summary>
    internal OutcomeGrid MergedTo(long mostCells)
    {
        var (wide, high) = (1, 1);
        for (var side = 2; side <= Axis.MaxCellCount && X.CellCount / wide * (Y.CellCount / high) > mostCells; side++)
        {
            wide = CanMerge(X, side) ? side : wide;
            high = CanMerge(Y, side) ? side : high;
        }

        OutcomeCounts Block(int column, int row) =>
            column < 0 ? Outside : Within(column * wide, (column + 1) * wide, row * high, (row + 1) * high);
        return wide * high == 1 ? this : new(X.Merged(wide), Y.Merged(high), Block);
    }

    private static bool HasFewCells(Axis axis) => !axis.HasListedValues && axis.CellCount < _leastFineCells;

    private static bool CanMerge(Axis axis, int cells) =>
        !axis.HasListedValues && axis.CellCount % cells == 0 && axis.CellCount / cells >= _leastCellsOnAxis;
}
