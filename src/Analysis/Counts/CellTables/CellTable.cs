using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.CellTables;

/// <summary>Columns and rows that can be written as Parquet.</summary>
internal sealed class CellTable(IReadOnlyList<CellColumn> columns, IEnumerable<CellRow> rows)
{
    /// <summary>Rows per row group, so that a 64-bit column is a 512 KiB page.</summary>
    private const int _groupRows = 1 << 16;

    internal IEnumerable<RowColumn> Columns => columns.Select(column => column.Column);

    /// <summary>Encodes one row, so that .NET loads Parquet.Net's code for each type of column.</summary>
    internal static void WarmUp()
    {
        CellColumn[] columns =
        [
            CellColumn.Name("name", ["name"], "", _ => 0), CellColumn.Count("count", "", _ => 0),
            CellColumn.Number("number", "", "", _ => 0), CellColumn.Number("index", "", "", _ => 0, ColumnType.Int32),
        ];
        new CellTable(columns, [default]).ToParquet([], []);
    }

    /// <summary>The table as a compressed Parquet file, with file-level metadata. Equal counts give equal bytes.</summary>
    /// <param name="metadata">Ordered pairs with distinct keys.</param>
    /// <param name="group">Room for a row group, which several tables can reuse.</param>
    internal byte[] ToParquet(IEnumerable<KeyValuePair<string, string>> metadata, List<CellRow> group)
    {
        var schema = new TableSchema(Columns.Select(column => column.ToColumn()));
        using var writer = new CompressedTableWriter(schema);
        using var file = new MemoryStream();
        writer.Begin(file, [.. metadata, .. Columns.Select(column => column.Metadata)]);
        RowGroupBuffer? buffer = null;
        using var next = rows.GetEnumerator();
        while (TryFill(group, next))
        {
            // The first group is the largest, so its buffer fits all.
            buffer ??= new RowGroupBuffer(schema, group.Count);
            for (var index = 0; index < columns.Count; index++)
            {
                var column = columns[index];
                for (var row = 0; row < group.Count; row++)
                {
                    column.Put(buffer.Columns[index], row, column.Of(group[row]));
                }
            }

            buffer.RowCount = group.Count;
            writer.WriteRowGroup(buffer);
        }

        writer.End();
        return file.ToArray();
    }

    private static bool TryFill(List<CellRow> group, IEnumerator<CellRow> next)
    {
        group.Clear();
        while (group.Count < _groupRows && next.MoveNext())
        {
            group.Add(next.Current);
        }

        return group.Count > 0;
    }
}

/// <summary>A table row: one map cell of a version or pair, and a count there.</summary>
/// <param name="Index">The version or the pair.</param>
/// <param name="X">Position of the cell along the horizontal axis.</param>
/// <param name="Y">Position along the vertical axis.</param>
/// <param name="First">A range of times, or the outcome under the first version.</param>
/// <param name="Second">The outcome under the second version.</param>
/// <param name="Count">The count.</param>
internal readonly record struct CellRow(int Index, int X, int Y, int First = 0, int Second = 0, long Count = 0);

/// <summary>A column and how to get its value from a row.</summary>
internal sealed record CellColumn(RowColumn Column, Func<CellRow, double> Of)
{
    internal static CellColumn Count(string name, string meaning, Func<CellRow, long> valueOf) =>
        Number(name, "", meaning, row => valueOf(row), ColumnType.Int64);

    internal static CellColumn Number(
        string name, string unit, string meaning, Func<CellRow, double> valueOf, ColumnType type = ColumnType.Double) =>
        new(new RowColumn { Name = name, Type = type, Unit = unit, Meaning = meaning }, valueOf);

    /// <summary>One of a few names, by its index.</summary>
    internal static CellColumn Name(string name, IReadOnlyList<string> names, string meaning, Func<CellRow, int> valueOf) =>
        new(new RowColumn { Name = name, Type = ColumnType.Enumeration, Meaning = meaning, Names = names }, row => valueOf(row));

    internal void Put(ColumnBuffer buffer, int row, double value)
    {
        switch (Column.Type)
        {
            case ColumnType.Int64:
                buffer.Int64s[row] = (long)value;
                break;
            case ColumnType.Int32:
                buffer.Int32s[row] = (int)value;
                break;
            case ColumnType.Double:
                buffer.Doubles[row] = value;
                break;
            default:
                buffer.Bytes[row] = (byte)value;
                break;
        }
    }
}
