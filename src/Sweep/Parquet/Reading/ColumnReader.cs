using System.Buffers;
using System.Runtime.InteropServices;

namespace WalSweep.Sweep.Parquet;

/// <summary>Has Parquet.Net decode a column one row group at a time, and hands out the values in batches.</summary>
internal sealed class ColumnReader(Column column, int index)
{
    private readonly NameNumbers _names = new(column);

    // The row group's non-NULL values. An enumeration passes through the integers into the bytes.
    private int[] _int32s = [];
    private long[] _int64s = [];
    private double[] _doubles = [];
    private bool[] _flags = [];
    private byte[] _bytes = [];
    private ReadOnlyMemory<char>[] _strings = [];
    private int[] _levels = [];
    private bool _isAllNull;
    private int _nextRow;
    private int _nextValue;

    /// <summary>The current batch.</summary>
    public ColumnBuffer Target { get; } = new(column, TableCursor.BatchRows, TableCursor.BatchRows);

    public IReadOnlyList<string> Names => _names.Names;

    /// <summary>Checks a column's chunk without decoding it.</summary>
    public static void Check(TableReader table, Column column, int index, int group)
    {
        var place = new Place(table.Name, $"column '{column.Name}'") { RowGroup = group };
        var chunk = table.File.RowGroups[group].Columns[index];
        using IMemoryOwner<byte> rented = MemoryPool<byte>.Shared.Rent((int)chunk.StoredBytes);
        Span<byte> bytes = rented.Memory.Span[..(int)chunk.StoredBytes];
        table.Source.Read(chunk.Offset, bytes, place);
        try
        {
            new ChunkCheck(column, chunk, place).Check(bytes, (int)table.File.RowGroups[group].RowCount);
        }
        catch (Exception error) when (TableReader.IsDamage(error))
        {
            throw place.Error(chunk.Offset, $"it is damaged: {error.Message}");
        }
    }

    public void Begin(TableReader table, int group)
    {
        var place = new Place(table.Name, $"column '{column.Name}'") { RowGroup = group };
        var (chunk, rows) = (table.File.RowGroups[group].Columns[index], (int)table.File.RowGroups[group].RowCount);
        (_nextRow, _nextValue, _isAllNull) = (0, 0, column.IsOptional && chunk.Statistics.NullCount == rows);
        using IMemoryOwner<byte> rented = MemoryPool<byte>.Shared.Rent((int)chunk.StoredBytes);
        Memory<byte> bytes = rented.Memory[..(int)chunk.StoredBytes];
        table.Source.Read(chunk.Offset, bytes.Span, place);
        try
        {
            PageHeader first = new ChunkCheck(column, chunk, place).Check(bytes.Span, rows);
            if (column.Type == ColumnType.Enumeration && !chunk.IsCompressed)
            {
                _names.ReplaceNames(bytes.Span[first.ContentStart..first.End], first.ValueCount);
            }

            if (!_isAllNull)
            {
                Decode(table, group, bytes, rows, chunk.IsCompressed);
            }
        }
        catch (Exception error) when (TableReader.IsDamage(error))
        {
            throw place.Error(chunk.Offset, error is InvalidDataException ? error.Message : $"it cannot be decoded: {error.Message}");
        }
    }

    /// <summary>The caller ensures that the rows exist and fit the buffer.</summary>
    public void Read(int rows)
    {
        switch (column.Type)
        {
            case ColumnType.Int32:
                Copy(_int32s, Target.Int32s.AsSpan(0, rows), 0);
                break;
            case ColumnType.Int64:
                Copy(_int64s, Target.Int64s.AsSpan(0, rows), 0);
                break;
            case ColumnType.Double:
                Copy(_doubles, Target.Doubles.AsSpan(0, rows), double.NaN);
                break;
            default:
                Span<byte> bytes = column.Type == ColumnType.Boolean ? MemoryMarshal.AsBytes(_flags.AsSpan()) : _bytes;
                Copy(bytes, Target.Bytes.AsSpan(0, rows), (byte)0);
                break;
        }

        _nextRow += rows;
    }

    private void Decode(TableReader table, int group, Memory<byte> bytes, int rows, bool isCompressed)
    {
        switch (column.Type)
        {
            case ColumnType.Int32:
                Into(ref _int32s);
                break;
            case ColumnType.Int64:
                Into(ref _int64s);
                break;
            case ColumnType.Double:
                Into(ref _doubles);
                break;
            case ColumnType.Boolean:
                Into(ref _flags);
                break;
            case ColumnType.Enumeration when isCompressed:
                Into(ref _strings);
                Span<byte> numbers = ByteBuffer.Sized(ref _bytes, rows)[..(column.IsOptional ? _levels.AsSpan(0, rows).Count(1) : rows)];
                for (int i = 0; i < numbers.Length; i++)
                {
                    numbers[i] = (byte)_names.NumberOf(_strings[i].Span);
                }

                break;
            default:
                Into(ref _int32s);
                ColumnScan.Offsets<int>(_int32s.AsSpan(0, rows), 0, ByteBuffer.Sized(ref _bytes, rows));
                break;
        }

        void Into<T>(ref T[] values)
            where T : struct
        {
            Span<T> target = ByteBuffer.Sized(ref values, rows);
            Memory<int>? levels = null;
            if (column.IsOptional)
            {
                // Parquet.Net accepts fewer values than the levels promise, which must not expose those of the previous row group.
                target.Clear();
                ByteBuffer.Sized(ref _levels, rows);
                levels = _levels.AsMemory(0, rows);
            }

            table.Decode(group, index, bytes, values.AsMemory(0, rows), levels);
        }
    }

    private void Copy<T>(ReadOnlySpan<T> values, Span<T> rows, T none)
    {
        if (!column.IsOptional)
        {
            values.Slice(_nextRow, rows.Length).CopyTo(rows);
            return;
        }

        if (_isAllNull)
        {
            Array.Clear(Target.Validity);
            rows.Fill(none);
            return;
        }

        ReadOnlySpan<int> levels = _levels.AsSpan(_nextRow, rows.Length);
        int next = _nextValue;
        for (int start = 0; start < rows.Length; start += 64)
        {
            // Many optional columns have hardly any NULL.
            if (start + 64 <= rows.Length && !levels.Slice(start, 64).ContainsAnyExcept(1))
            {
                values.Slice(next, 64).CopyTo(rows[start..]);
                Target.Validity[start >> 6] = ulong.MaxValue;
                next += 64;
                continue;
            }

            ulong valid = 0;
            for (int row = start, end = Math.Min(start + 64, rows.Length); row < end; row++)
            {
                bool hasValue = levels[row] == 1;
                rows[row] = hasValue ? values[next] : none;
                next += hasValue ? 1 : 0;
                valid |= (hasValue ? 1UL : 0) << (row & 63);
            }

            Target.Validity[start >> 6] = valid;
        }

        _nextValue = next;
    }
}
