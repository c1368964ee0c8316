using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pairs;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.CellTables;

/// <summary>
/// Declares the columns of a map's three tables: cell counts, recovery times and paired outcomes. Protocols and pairs must be in the
/// order of the counts.
/// </summary>
/// <remarks>
/// The tables join on cell position. A single table would need over a hundred columns of time ranges, or repeat a cell's counts in
/// every row. Only the first has empty cells, and so the complete axes.
/// </remarks>
internal sealed class MapTables(MapCounts map, IReadOnlyList<string> protocols, IReadOnlyList<ProtocolPair> pairs)
{
    private static readonly string[] _outcomeNames = [.. OutcomeKinds.All.Select(OutcomeKinds.Column)];

    private static readonly CellColumn[] _place =
    [
        CellColumn.Number("x_cell", "", "Position of the cell along the horizontal axis, from 0.", row => row.X, ColumnType.Int32),
        CellColumn.Number("y_cell", "", "Position of the cell along the vertical axis, from 0.", row => row.Y, ColumnType.Int32),
    ];

    private readonly CellColumn _protocol =
        CellColumn.Name("protocol", protocols, "The version that the trials were simulated under.", row => row.Index);

    /// <summary>A row for each version and each cell, also for empty cells.</summary>
    internal CellTable Cells() => new(
        [
            _protocol,
            .. _place,
            .. Edges(map.Map.X.Axis, row => row.X),
            .. Edges(map.Map.Y.Axis, row => row.Y),
            CellColumn.Count("trials", "Trials in the cell: the sum of the four outcomes.", row => OutcomesAt(row).Total),
            .. OutcomeKinds.All.Select(outcome => CellColumn.Count(
                OutcomeKinds.Column(outcome),
                $"Trials with this outcome: {OutcomeKinds.Meaning(outcome)}.",
                row => OutcomesAt(row)[outcome])),
            CellColumn.Count("recoveries", "Trials whose first recovery ended.", row => map.RecoveryS.CountIn(NumberOf(row))),
            CellColumn.Count("needless_rebuilds", "Trials whose first recovery was a rebuild although catching up was faster.", row =>
                map.Kinds.NeedlessRebuildsAt(row.Index, row.X, row.Y)),
            CellColumn.Count(
                "aborted", "Trials in which the protocol gave up a catch-up or a rebuild. Those cut off by a fault do not count.",
                row => map.Kinds.AbortedAt(row.Index, row.X, row.Y)),

            // A double, because a large sweep's sum can exceed 64 bits. Each trial is rounded to 64 KiB·s; the sum is exact up to 2⁶⁹.
            CellColumn.Number("wal_pinned_byte_s", "byte·s", CorrectedMeanings.WalPinnedInCell,
                row => map.Pinned.ByteSIn(NumberOf(row))),
        ],
        Grid(protocols.Count));

    /// <summary>A row for each version, cell and non-empty range of recovery times.</summary>
    internal CellTable Recoveries() => new(
        [
            _protocol,
            .. _place,
            CellColumn.Number("from_recovery_s", "s", "Start of the range of times.", row => CellTimes.SlotBeginS(row.First)),
            CellColumn.Number("to_recovery_s", "s", "End of the range: times in it are shorter. ∞ in the last range.",
                row => CellTimes.SlotBeginS(row.First + 1)),
            CellColumn.Count("recoveries", "Trials whose first recovery took a time in this range.", row => row.Count),
        ],
        Grid(protocols.Count).SelectMany(RangesOfTimes));

    /// <summary>A row for each pair of versions, cell and pair of outcomes that any scenario has.</summary>
    internal CellTable Pairs() => new(
        [
            CellColumn.Name("first", protocols, "The version that the second one is compared with.", row => pairs[row.Index].First),
            CellColumn.Name("second", protocols, "The version that is compared.", row => pairs[row.Index].Second),
            .. _place,
            CellColumn.Name("first_fate", _outcomeNames, "The outcome under the first version.", row => row.First),
            CellColumn.Name("second_fate", _outcomeNames, "The outcome of the same scenarios under the second version.", row => row.Second),
            CellColumn.Count("scenarios", "Scenarios of the cell with these two outcomes.", row => row.Count),
        ],
        Grid(pairs.Count).SelectMany(PairsOfOutcomes));

    // Loops, because a query would allocate an object for each of the million empty ranges.
    private IEnumerable<CellRow> RangesOfTimes(CellRow cell)
    {
        for (int slot = 0, number = NumberOf(cell); slot < CellTimes.SlotCount; slot++)
        {
            var count = map.RecoveryS.CountIn(number, slot);
            if (count > 0)
            {
                yield return cell with { First = slot, Count = count };
            }
        }
    }

    private IEnumerable<CellRow> PairsOfOutcomes(CellRow cell)
    {
        foreach (var first in OutcomeKinds.All)
        {
            foreach (var second in OutcomeKinds.All)
            {
                var count = map.PairAt(cell.Index, cell.X, cell.Y, first, second);
                if (count > 0)
                {
                    yield return cell with { First = (int)first, Second = (int)second, Count = count };
                }
            }
        }
    }

    /// <summary>All cells of each map, row by row from the bottom left.</summary>
    private IEnumerable<CellRow> Grid(int count) =>
        from index in Enumerable.Range(0, count)
        from y in Enumerable.Range(0, map.Map.Y.Axis.CellCount)
        from x in Enumerable.Range(0, map.Map.X.Axis.CellCount)
        select new CellRow(index, x, y);

    private static CellColumn[] Edges(Axis axis, Func<CellRow, int> indexOf)
    {
        var unit = axis.Unit switch
        {
            AxisUnit.Seconds => "s",
            AxisUnit.Bytes => "bytes",
            AxisUnit.PerSecond => "1/s",
            _ => "",
        };
        return
        [
            CellColumn.Number(
                $"from_{axis.Column}", unit, "Lower edge of the cell. This value belongs to it.", row => axis.RangeOf(indexOf(row)).From),
            CellColumn.Number($"to_{axis.Column}", unit, "Upper edge of the cell. This value belongs to the next cell, if there is one.",
                row => UpperEdge(axis, indexOf(row))),
        ];
    }

    /// <summary>For a listed value, the upper edge is the next larger double, so that it is exclusive as in other cells.</summary>
    private static double UpperEdge(Axis axis, int cell)
    {
        var (from, to) = axis.RangeOf(cell);
        return from == to ? Math.BitIncrement(to) : to;
    }

    private OutcomeCounts OutcomesAt(CellRow row) => map.Kinds.CellAt(row.Index, row.X, row.Y);

    private int NumberOf(CellRow row) => map.Cells.Of(row.Index, row.X, row.Y);
}
