namespace WalSweep.Tests.Sweep.Parquet;

/// <summary>
/// A table of plain values, from which files are written and with which they are compared. A value is an int, long, double, bool,
/// string or null.
/// </summary>
internal sealed class TestTable
{
    public TestTable(
        string name, TableSchema schema, int[] groupRows, Func<int, int, object?> value, params KeyValuePair<string, string>[] metadata)
    {
        (Name, Schema, GroupRows, Metadata) = (name, schema, groupRows, metadata);
        Values = new object?[schema.Columns.Count][];
        for (int c = 0; c < Values.Length; c++)
        {
            Values[c] = new object?[groupRows.Sum()];
            bool isOnce = schema.Columns[c].IsOncePerRun;
            int row = 0;
            foreach (int rows in groupRows)
            {
                for (int i = 0; i < rows; i++, row++)
                {
                    Values[c][row] = isOnce && i % schema.RunLength != 0 ? Values[c][row - 1] : value(c, row);
                }
            }
        }
    }

    public string Name { get; }

    public TableSchema Schema { get; }

    public int[] GroupRows { get; }

    public KeyValuePair<string, string>[] Metadata { get; }

    /// <summary>By column, then row.</summary>
    public object?[][] Values { get; }

    public int RowCount => GroupRows.Sum();

    public override string ToString() => Name;

    /// <summary>The file of this table, from buffers that held other values before.</summary>
    public byte[] Write()
    {
        var writer = new ParquetTableWriter(Schema);
        return Write(writer.Begin, writer.WriteRowGroup, writer.End);
    }

    public byte[] WriteCompressed()
    {
        using var writer = new CompressedTableWriter(Schema);
        return Write(writer.Begin, writer.WriteRowGroup, writer.End);
    }

    private byte[] Write(
        Action<Stream, IReadOnlyList<KeyValuePair<string, string>>> begin, Action<RowGroupBuffer> writeRowGroup, Func<long> end)
    {
        using var stream = new MemoryStream();
        begin(stream, Metadata);
        var buffer = new RowGroupBuffer(Schema, Math.Max(1, GroupRows.DefaultIfEmpty().Max()));
        int row = 0;
        foreach (int rows in GroupRows)
        {
            buffer.Poison();
            Fill(buffer, row, rows);
            writeRowGroup(buffer);
            row += rows;
        }

        Assert.Equal(end(), stream.Length);
        return stream.ToArray();
    }

    public void Fill(RowGroupBuffer buffer, int firstRow, int rows)
    {
        for (int c = 0; c < Values.Length; c++)
        {
            ColumnBuffer column = buffer.Columns[c];
            int step = column.Column.IsOncePerRun ? Schema.RunLength : 1;
            for (int i = 0; i < rows; i += step)
            {
                Put(column, i, i / step, Values[c][firstRow + i]);
            }
        }

        buffer.RowCount = rows;
    }

    /// <summary>A row group's expected statistics, computed the slow way: null count, minimum and maximum.</summary>
    public (long Nulls, object? Min, object? Max) Statistics(int column, int firstRow, int rows, bool isCompressed)
    {
        object[] present = [.. Values[column].Skip(firstRow).Take(rows).OfType<object>().Select(v => v is double d ? d + 0.0 : v)];
        Comparer<object> order =
            Comparer<object>.Create((a, b) => a is string s ? string.CompareOrdinal(s, (string)b) : ((IComparable)a).CompareTo(b));
        int nulls = rows - present.Length;
        if (isCompressed)
        {
            // Parquet.Net stores no bounds for booleans, and zero for numbers that are all NULL.
            present = (Schema.Columns[column].Type, present.Length) switch
            {
                (ColumnType.Boolean, _) => [],
                (ColumnType.Int32, 0) => [0],
                (ColumnType.Int64, 0) => [0L],
                (ColumnType.Double, 0) => [0.0],
                _ => present,
            };
        }

        return (nulls, present.Order(order).FirstOrDefault(), present.Order(order).LastOrDefault());
    }

    /// <summary>A file's columns, and then each of its rows, as text.</summary>
    public static IEnumerable<string> LinesOf(string path)
    {
        using TableReader reader = TableReader.Open(path);
        yield return string.Join(',', reader.File.Schema.Columns);
        int[] columns = [.. Enumerable.Range(0, reader.File.Schema.Columns.Count)];
        for (TableCursor cursor = reader.Read(columns); cursor.MoveNext();)
        {
            for (int row = 0; row < cursor.RowCount; row++)
            {
                yield return string.Join(';', columns.Select(c => Get(cursor[c], row, cursor.Names(c))));
            }
        }
    }

    /// <summary>The value of a buffer's row, as a plain value.</summary>
    public static object? Get(ColumnBuffer column, int row, IReadOnlyList<string> names) =>
        !column.IsValid(row) ? null : column.Column.Type switch
        {
            ColumnType.Int32 => column.Int32s[row],
            ColumnType.Int64 => column.Int64s[row],
            ColumnType.Double => column.Doubles[row],
            ColumnType.Boolean => column.Bytes[row] != 0,
            _ => names[column.Bytes[row]],
        };

    private static void Put(ColumnBuffer column, int row, int index, object? value)
    {
        if (column.Column.IsOptional && column.Column.Type != ColumnType.Double)
        {
            ref ulong word = ref column.Validity[row >> 6];
            word = (word & ~(1UL << (row & 63))) | (value is null ? 0 : 1UL) << (row & 63);
        }

        switch (value)
        {
            case null when column.Column.Type == ColumnType.Double:
                column.Doubles[index] = double.NaN;
                break;
            case null:
                break;
            case int i:
                column.Int32s[index] = i;
                break;
            case long l:
                column.Int64s[index] = l;
                break;
            case double d:
                column.Doubles[index] = d;
                break;
            case bool b:
                column.Bytes[index] = b ? (byte)1 : (byte)0;
                break;
            default:
                column.Bytes[index] = (byte)column.Column.Names.ToList().IndexOf((string)value);
                break;
        }
    }
}
