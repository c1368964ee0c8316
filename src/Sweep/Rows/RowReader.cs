using WalSweep.Sweep.Parquet;

namespace WalSweep.Sweep.Rows;

/// <summary>Reads a file of rows.</summary>
public sealed class RowReader : IDisposable
{
    private readonly TableReader _table;

    private RowReader(TableReader table)
    {
        _table = table;
        try
        {
            Schema = RowSchema.Of(table.File, table.Name);
        }
        catch
        {
            table.Dispose();
            throw;
        }
    }

    /// <summary>The columns of the file.</summary>
    public RowSchema Schema { get; }

    /// <summary>The footer: rows, row groups with their statistics, metadata.</summary>
    public FileMetadata File => _table.File;

    /// <summary>The file's name in errors.</summary>
    public string Name => _table.Name;

    /// <summary>Opens a file.</summary>
    /// <exception cref="ParquetFormatException">The file has no rows of this schema version.</exception>
    /// <exception cref="IOException">It cannot be opened.</exception>
    public static RowReader Open(string path) => new(TableReader.Open(path));

    /// <summary>Opens an in-memory file; the name is for errors.</summary>
    /// <exception cref="ParquetFormatException">The file has no rows of this schema version.</exception>
    public static RowReader Open(ReadOnlyMemory<byte> bytes, string name) => new(TableReader.Open(bytes, name));

    /// <summary>Creates a cursor before the first row.</summary>
    /// <param name="columns">Distinct schema columns, at least one.</param>
    /// <param name="rowGroups">Selects row groups; null for all.</param>
    public RowCursor Read(ReadOnlySpan<RowColumn> columns, Func<RowGroupInfo, bool>? rowGroups = null) =>
        Read(columns, TableCursor.BatchRows, rowGroups);

    /// <summary>Only a row group's last batch has fewer than <paramref name="batchRows"/> rows.</summary>
    internal RowCursor Read(ReadOnlySpan<RowColumn> columns, int batchRows, Func<RowGroupInfo, bool>? rowGroups = null)
    {
        int[] indices = [.. columns.ToArray().Select(Schema.IndexOf)];
        return new RowCursor(_table.Read(Schema.Table, indices, batchRows, rowGroups));
    }

    /// <summary>Reuses the cursor and buffers of another file with the same columns.</summary>
    internal void Continue(RowCursor cursor) => cursor.Table.Begin(_table);

    /// <inheritdoc cref="TableReader.Check"/>
    internal void CheckAllExcept(RowColumn[] skipped) => _table.Check(column => !Array.Exists(skipped, one => one.Name == column.Name));

    /// <inheritdoc/>
    public void Dispose() => _table.Dispose();
}

/// <summary>Reads rows in batches, reusing its buffers.</summary>
public sealed class RowCursor
{
    internal RowCursor(TableCursor table) => Table = table;

    /// <summary>Rows of the current batch.</summary>
    public int RowCount => Table.RowCount;

    /// <summary>The file's name in errors.</summary>
    public string File => Table.File;

    /// <summary>The batch's first row, 0-based within the file.</summary>
    public long FirstRow => Table.FirstRow;

    internal TableCursor Table { get; }

    /// <summary>A column's values, by its position in the request. Enumerations are numbered as in <see cref="RowColumn.Names"/>.</summary>
    public ColumnBuffer this[int index] => Table[index];

    /// <summary>A value as a number, whatever its type; NaN for NULL.</summary>
    public double Number(int index, int row)
    {
        ColumnBuffer column = Table[index];
        return !column.IsValid(row) ? double.NaN : column.Column.Type switch
        {
            ColumnType.Int32 => column.Int32s[row],
            ColumnType.Int64 => column.Int64s[row],
            ColumnType.Double => column.Doubles[row],
            _ => column.Bytes[row],
        };
    }

    /// <summary>Reads the next batch.</summary>
    /// <returns>False after the last one.</returns>
    /// <exception cref="ParquetFormatException">The file is damaged, or has a name that is not declared.</exception>
    public bool MoveNext() => Table.MoveNext();
}
