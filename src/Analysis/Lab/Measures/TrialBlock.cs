using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Measures;

/// <summary>
/// Some trials as columns. A column is loaded or computed when it is first needed, and allocates only the first time. Each thread needs
/// its own block.
/// </summary>
/// <param name="capacity">The most trials at once. It must be a whole number of vectors.</param>
internal abstract class TrialBlock(int capacity)
{
    private readonly Dictionary<TrialValue, Slot> _slots = [];
    private long _filling;

    public int Count { get; private set; }

    /// <summary>It is valid until the block moves on to other trials.</summary>
    public ReadOnlySpan<double> this[TrialValue value] => ValuesIn(SlotOf(value)).AsSpan(0, Count);

    /// <summary>Forgets all columns, because the block now has other trials.</summary>
    protected void Begin(int count) => (Count, _filling) = (count, _filling + 1);

    /// <summary>Fills a column, if the source has it. Otherwise the value must be a formula.</summary>
    protected abstract bool TryLoad(TrialValue value, Span<double> column);

    /// <summary>Fills a column with every <paramref name="step"/>th number.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    protected static void Gather<T>(ReadOnlySpan<T> numbers, int step, Span<double> column)
        where T : INumber<T>
    {
        for (int index = 0, at = 0; index < column.Length; index++, at += step)
        {
            column[index] = double.CreateTruncating(numbers[at]);
        }
    }

    private Slot SlotOf(TrialValue value)
    {
        if (!_slots.TryGetValue(value, out var slot))
        {
            slot = new(value, Array.ConvertAll(value.Operands, SlotOf), new double[capacity]);
            Array.Fill(slot.Buffer, value.Constant ?? 0);
            _slots.Add(value, slot);
        }

        return slot;
    }

    private double[] ValuesIn(Slot slot)
    {
        if (slot.Value.Constant is null && slot.Filling != _filling)
        {
            slot.Values = TryLoad(slot.Value, slot.Buffer.AsSpan(0, Count)) ? slot.Buffer : Compute(slot);
            slot.Filling = _filling;
        }

        return slot.Values;
    }

    /// <summary>Most flags are the same in a whole block. A choice by such a flag needs only one of its sides.</summary>
    private double[] Compute(Slot slot)
    {
        var (operands, first) = (slot.Operands, ValuesIn(slot.Operands[0]));
        var bits = MemoryMarshal.Cast<double, long>(first.AsSpan(0, Count));
        if (operands is [_, var then, var otherwise] && !bits.IsEmpty && !bits.ContainsAnyExcept(bits[0]))
        {
            return ValuesIn(first[0] == 0 ? otherwise : then);
        }

        slot.Value.Compute(VectorsOf(first), VectorsOf(ValuesIn(operands[1])), VectorsOf(ValuesIn(operands[^1])), VectorsOf(slot.Buffer));
        return slot.Buffer;
    }

    private Span<Vector<double>> VectorsOf(Span<double> values) =>
        MemoryMarshal.Cast<double, Vector<double>>(values)[..((Count + Vector<double>.Count - 1) / Vector<double>.Count)];

    private sealed record Slot(TrialValue Value, Slot[] Operands, double[] Buffer)
    {
        /// <summary>Its own buffer, or that of an operand with the same values.</summary>
        public double[] Values { get; set; } = Buffer;

        public long Filling { get; set; } = -1;
    }
}

internal sealed class SimulatedBlock() : TrialBlock(_capacity)
{
    /// <summary>More would put the records on the heap for large objects.</summary>
    private const int _capacity = 256;

    private readonly TrialRecord[] _records = new TrialRecord[_capacity];
    private readonly FinishedTrial _trial = new();

    /// <summary>Each element is the same block, with the next trials.</summary>
    public static IEnumerable<SimulatedBlock> Of(IEnumerable<FinishedTrial> trials) => new SimulatedBlock().FilledWith(trials);

    /// <inheritdoc cref="Of"/>
    public IEnumerable<SimulatedBlock> FilledWith(IEnumerable<FinishedTrial> trials)
    {
        var count = 0;
        foreach (var trial in trials)
        {
            _records[count++] = trial.Record;
            if (count == _capacity)
            {
                Begin(count);
                count = 0;
                yield return this;
            }
        }

        Begin(count);
        yield return this;
    }

    public FinishedTrial TrialAt(int index) => _trial.PointAt(_records, index);

    protected override bool TryLoad(TrialValue value, Span<double> column)
    {
        for (var index = 0; value.Reader is not null && index < column.Length; index++)
        {
            column[index] = value.Reader(TrialAt(index));
        }

        return value.Reader is not null;
    }
}

/// <summary>Stored rows, from a scan of these columns.</summary>
internal class RowBlock(RowColumn[] columns) : TrialBlock(Capacity)
{
    /// <summary>A few columns of this length fit the fastest CPU caches.</summary>
    public const int Capacity = 2048;

    private RowCursor _rows = null!;
    private int _first, _step;

    /// <summary>Takes every <paramref name="step"/>th row.</summary>
    public void MoveTo(RowCursor rows, int first, int count, int step = 1)
    {
        (_rows, _first, _step) = (rows, first, step);
        Begin(count);
    }

    protected override bool TryLoad(TrialValue value, Span<double> column)
    {
        if (value.Column is not null)
        {
            Copy(value.Column, column);
        }

        return value.Column is not null;
    }

    protected void Copy(RowColumn column, Span<double> values) => Copy(_rows[Array.IndexOf(columns, column)], _first, _step, values);

    /// <summary>Copies every <paramref name="step"/>th row as a number. NULL becomes NaN.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal static void Copy(ColumnBuffer stored, int first, int step, Span<double> values)
    {
        switch (stored.Column.Type)
        {
            case ColumnType.Double when step == 1:
                stored.Doubles.AsSpan(first, values.Length).CopyTo(values);
                return;
            case ColumnType.Double:
                Gather<double>(stored.Doubles.AsSpan(first), step, values);
                return;
            case ColumnType.Int32:
                Gather<int>(stored.Int32s.AsSpan(first), step, values);
                break;
            case ColumnType.Int64:
                Gather<long>(stored.Int64s.AsSpan(first), step, values);
                break;
            default:
                Gather<byte>(stored.Bytes.AsSpan(first), step, values);
                break;
        }

        for (var row = 0; stored.Column.IsOptional && row < values.Length; row++)
        {
            values[row] = stored.IsValid(first + (row * step)) ? values[row] : double.NaN;
        }
    }
}
