using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace WalSweep.Analysis.Maps;

/// <summary>A parameter's listed values, each with an equally long cell.</summary>
internal sealed class ListedValues(double[] values)
{
    /// <summary>A multiple or a ratio may differ from its listed value in the last digits.</summary>
    private const double _rounding = 1e-12;

    internal int Count => values.Length;

    internal double this[int cell] => values[cell];

    /// <summary>The cell of a value; −1 if it is not listed.</summary>
    internal int CellOf(double value) => (int)CellsOf(Vector256.Create(value))[0];

    /// <summary>Writes <see cref="CellOf"/> for each value of a batch.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal void FindCells(ReadOnlySpan<double> batch, Span<int> cells)
    {
        var index = 0;
        for (; index + Vector256<double>.Count <= batch.Length; index += Vector256<double>.Count)
        {
            var four = CellsOf(Vector256.Create(batch[index..]));
            Vector128.Narrow(four.GetLower(), four.GetUpper()).CopyTo(cells[index..]);
        }

        for (; index < batch.Length; index++)
        {
            cells[index] = CellOf(batch[index]);
        }
    }

    /// <summary>Compares with every listed value, because the CPU cannot predict where a search would stop.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vector256<long> CellsOf(Vector256<double> four)
    {
        var cells = Vector256.Create(-1L);
        for (var cell = values.Length - 1; cell >= 0; cell--)
        {
            var listed = Vector256.Create(values[cell]);
            var tolerance = Vector256.Create(double.IsFinite(values[cell]) ? _rounding * Math.Abs(values[cell]) : 0);
            var isListed = Vector256.Equals(four, listed) | Vector256.LessThanOrEqual(Vector256.Abs(four - listed), tolerance);
            cells = Vector256.ConditionalSelect(isListed.AsInt64(), Vector256.Create((long)cell), cells);
        }

        return cells;
    }

    /// <summary>
    /// A value's position: the middle of its cell if listed, else the edge between its neighbours. Values beyond either end are one
    /// axis length away, so that lines leave the map.
    /// </summary>
    internal double FractionOf(double value)
    {
        if (double.IsNaN(value))
        {
            return double.NaN;
        }

        var cell = CellOf(value);
        if (cell >= 0)
        {
            return (cell + 0.5) / Count;
        }

        var smaller = values.Count(listed => listed < value);
        if (smaller == 0)
        {
            return -1;
        }

        return smaller == Count ? 2 : (double)smaller / Count;
    }

    /// <summary>The last value centred at or before a position, or the first value. An edge thus maps to the value before it.</summary>
    internal double ValueAt(double fraction) => values[(int)Math.Clamp(Math.Floor((fraction * Count) - 0.5 + _rounding), 0, Count - 1)];

    /// <summary>Each value with a point on either side, so that a line can cross its whole cell.</summary>
    internal IEnumerable<(double Below, double Value, double Above)> Sides() => values.Select((value, cell) => (
        cell == 0 ? value - 1 : (values[cell - 1] + value) / 2,
        value,
        cell == Count - 1 ? value + 1 : (value + values[cell + 1]) / 2));
}
