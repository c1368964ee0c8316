namespace WalSweep.Sweep.Parquet;

/// <summary>
/// Reads walsweep's Parquet files with Parquet.Net; damaged or foreign ones throw <see cref="ParquetFormatException"/>. Whatever a file
/// claims, a page has at most 4 MiB, and each column holds one row group of at most 131,072 values.
/// </summary>
internal sealed class TableReader : IDisposable
{
    private readonly ByteSource _source;
    private readonly TableDecoder _decoder;

    private TableReader(ByteSource source)
    {
        _source = source;
        try
        {
            _decoder = new TableDecoder(source);
        }
        catch
        {
            source.Dispose();
            throw;
        }
    }

    /// <summary>The footer.</summary>
    public FileMetadata File => _decoder.File;

    /// <summary>The file's name in errors.</summary>
    public string Name => _source.Name;

    /// <summary>Opens a file.</summary>
    /// <exception cref="ParquetFormatException">Its footer is damaged, or it was not written by walsweep.</exception>
    /// <exception cref="IOException">It cannot be opened.</exception>
    public static TableReader Open(string path) => new(new ByteSource(path));

    /// <summary>Opens an in-memory file; the name is for errors.</summary>
    /// <exception cref="ParquetFormatException">Its footer is damaged, or it was not written by walsweep.</exception>
    public static TableReader Open(ReadOnlyMemory<byte> bytes, string name) => new(new ByteSource(bytes, name));

    /// <summary>Creates a cursor before the first row. Several may be open at once.</summary>
    /// <param name="columns">Distinct column indices, at least one.</param>
    /// <param name="rowGroups">Selects row groups, for example by statistics; null for all.</param>
    public TableCursor Read(ReadOnlySpan<int> columns, Func<RowGroupInfo, bool>? rowGroups = null) =>
        Read(File.Schema, columns, TableCursor.BatchRows, rowGroups);

    /// <summary>
    /// <paramref name="schema"/> declares the enumerations' names. <paramref name="batchRows"/> is at most
    /// <see cref="TableCursor.BatchRows"/>; only a row group's last batch is shorter.
    /// </summary>
    internal TableCursor Read(TableSchema schema, ReadOnlySpan<int> columns, int batchRows, Func<RowGroupInfo, bool>? rowGroups = null)
    {
        var cursor = new TableCursor(schema, columns, batchRows, rowGroups);
        Continue(cursor);
        return cursor;
    }

    /// <summary>Reuses the cursor and buffers of another file with the same columns.</summary>
    internal void Continue(TableCursor cursor) => cursor.Begin(_decoder);

    /// <summary>Verifies the checksums of some columns, which is much faster than decoding them.</summary>
    /// <exception cref="ParquetFormatException">One of them is damaged.</exception>
    internal void Check(Func<Column, bool> isChecked)
    {
        foreach (var (index, column) in File.Schema.Columns.Index().Where(one => isChecked(one.Item)))
        {
            for (int group = 0; group < File.RowGroups.Count; group++)
            {
                ColumnReader.Check(_decoder, column, index, group);
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _decoder.Dispose();
        _source.Dispose();
    }
}

/// <summary>Reads selected columns in batches, reusing its buffers.</summary>
internal sealed class TableCursor
{
    /// <summary>The maximum batch size.</summary>
    public const int BatchRows = 4096;

    private readonly ColumnReader[] _columns;
    private readonly int _batchRows;
    private readonly Func<RowGroupInfo, bool>? _rowGroups;
    private TableDecoder _decoder = null!;
    private FileMetadata _file = null!;
    private long _groupRowsLeft;

    internal TableCursor(TableSchema schema, ReadOnlySpan<int> columns, int batchRows, Func<RowGroupInfo, bool>? rowGroups)
    {
        ArgumentOutOfRangeException.ThrowIfZero(columns.Length);
        ArgumentOutOfRangeException.ThrowIfLessThan(batchRows, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(batchRows, BatchRows);
        (_rowGroups, _batchRows) = (rowGroups, batchRows);
        _columns = new ColumnReader[columns.Length];
        for (int i = 0; i < columns.Length; i++)
        {
            _columns[i] = new ColumnReader(schema.Columns[columns[i]], columns[i]);
        }
    }

    /// <summary>Rows of the current batch.</summary>
    public int RowCount { get; private set; }

    /// <summary>The batch's first row, 0-based within the file.</summary>
    public long FirstRow { get; private set; }

    /// <summary>The row group of the batch.</summary>
    public int RowGroup { get; private set; } = -1;

    internal string File => _decoder.Source.Name;

    /// <summary>A column's values, by its position in the request.</summary>
    public ColumnBuffer this[int index] => _columns[index].Target;

    /// <summary>An enumeration's names by index. Later batches may append more.</summary>
    public IReadOnlyList<string> Names(int index) => _columns[index].Names;

    /// <summary>Reads the next batch.</summary>
    /// <returns>False after the last one.</returns>
    /// <exception cref="ParquetFormatException">The file is damaged, or was not written by walsweep.</exception>
    public bool MoveNext()
    {
        FirstRow += RowCount;
        RowCount = 0;
        while (_groupRowsLeft == 0)
        {
            if (RowGroup + 1 >= _file.RowGroups.Count)
            {
                RowGroup = _file.RowGroups.Count;
                return false;
            }

            RowGroup++;
            RowGroupInfo group = _file.RowGroups[RowGroup];
            if (_rowGroups is not null && !_rowGroups(group))
            {
                FirstRow += group.RowCount;
                continue;
            }

            foreach (ColumnReader column in _columns)
            {
                column.Begin(_decoder, RowGroup);
            }

            _groupRowsLeft = group.RowCount;
        }

        int rows = (int)Math.Min(_batchRows, _groupRowsLeft);
        foreach (ColumnReader column in _columns)
        {
            column.Read(rows);
        }

        _groupRowsLeft -= rows;
        RowCount = rows;
        return true;
    }

    internal void Begin(TableDecoder decoder)
    {
        (_decoder, _file) = (decoder, decoder.File);
        (RowCount, FirstRow, RowGroup, _groupRowsLeft) = (0, 0, -1, 0);
    }
}
