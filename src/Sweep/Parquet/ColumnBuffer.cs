namespace WalSweep.Sweep.Parquet;

/// <summary>One column's values, one per row or run, in reusable arrays. Only the array for the column's type is non-empty.</summary>
public sealed class ColumnBuffer
{
    internal ColumnBuffer(Column column, int capacity, int rowCapacity)
    {
        Column = column;
        Int32s = column.Type == ColumnType.Int32 ? new int[capacity] : [];
        Int64s = column.Type == ColumnType.Int64 ? new long[capacity] : [];
        Doubles = column.Type == ColumnType.Double ? new double[capacity] : [];
        Bytes = column.Type is ColumnType.Boolean or ColumnType.Enumeration ? new byte[capacity] : [];
        Validity = column.IsOptional ? new ulong[(rowCapacity + 63) >> 6] : [];
    }

    /// <summary>The column.</summary>
    public Column Column { get; }

    /// <summary>Values of an <see cref="ColumnType.Int32"/> column.</summary>
    public int[] Int32s { get; }

    /// <summary>Values of an <see cref="ColumnType.Int64"/> column.</summary>
    public long[] Int64s { get; }

    /// <summary>Values of a <see cref="ColumnType.Double"/> column.</summary>
    public double[] Doubles { get; }

    /// <summary>Booleans as 0 and 1, or an enumeration's name indices.</summary>
    public byte[] Bytes { get; }

    /// <summary>
    /// One bit per row, lowest first: 1 if the row has a value. Empty unless the column is optional. For doubles, NaN means NULL and the
    /// writer sets the bits itself. For other types, the writer ignores NULL rows' values and the reader zeroes them.
    /// </summary>
    public ulong[] Validity { get; }

    /// <summary>Whether the row has a value.</summary>
    public bool IsValid(int row) => Validity.Length == 0 || (Validity[row >> 6] >> (row & 63) & 1) != 0;

    internal void Poison()
    {
        Int32s.AsSpan().Fill(unchecked((int)0xA5A5A5A5));
        Int64s.AsSpan().Fill(unchecked((long)0xA5A5A5A5A5A5A5A5));
        Doubles.AsSpan().Fill(Column.IsOptional ? -1.2345e300 : double.NaN);
        Bytes.AsSpan().Fill(0xFF);
        Validity.AsSpan().Fill(0x5555555555555555);
    }
}

/// <summary>One row group, column by column. A single thread fills, writes and reuses it.</summary>
internal sealed class RowGroupBuffer
{
    public const int MaxRowCapacity = Format.MaxRowsWritten;

    // Odd padding keeps the arrays from starting at the same page offset and competing for cache lines.
    private const int _stagger = 9;

    /// <summary>Allocates room for 1 to 131,072 rows.</summary>
    public RowGroupBuffer(TableSchema schema, int rowCapacity)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(rowCapacity, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(rowCapacity, MaxRowCapacity);
        Schema = schema;
        RowCapacity = rowCapacity;
        Columns = [.. schema.Columns.Select(c => new ColumnBuffer(c, schema.ValueCount(c, rowCapacity) + _stagger, rowCapacity))];
    }

    public TableSchema Schema { get; }

    public int RowCapacity { get; }

    /// <summary>One buffer per column, in schema order.</summary>
    public IReadOnlyList<ColumnBuffer> Columns { get; }

    /// <summary>The row count, set by whoever fills the columns.</summary>
    public int RowCount
    {
        get;
        set
        {
            ArgumentOutOfRangeException.ThrowIfNegative(value);
            ArgumentOutOfRangeException.ThrowIfGreaterThan(value, RowCapacity);
            field = value;
        }
    }

    /// <summary>For tests: clears the buffer and fills it with impossible values, to expose stale reads.</summary>
    public void Poison()
    {
        RowCount = 0;
        foreach (ColumnBuffer column in Columns)
        {
            column.Poison();
        }
    }
}
