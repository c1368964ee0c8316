using Parquet;
using Parquet.Schema;

namespace WalSweep.Sweep.Parquet;

/// <summary>
/// Reads walsweep's Parquet files with Parquet.Net; damaged or foreign ones throw <see cref="ParquetFormatException"/>. Whatever a file
/// claims, a page has at most 4 MiB, and each column holds one row group of at most 131,072 values.
/// </summary>
internal sealed class TableReader : IDisposable
{
    private readonly WindowStream _window = new();
    private readonly Lock _gate = new();
    private ParquetReader _reader = null!;

    private TableReader(ByteSource source)
    {
        Source = source;
        try
        {
            File = ReadFooter();
        }
        catch
        {
            source.Dispose();
            throw;
        }
    }

    /// <summary>The footer.</summary>
    public FileMetadata File { get; }

    public ByteSource Source { get; }

    /// <summary>The file's name in errors.</summary>
    public string Name => Source.Name;

    /// <summary>Opens a file.</summary>
    /// <exception cref="ParquetFormatException">Its footer is damaged, or it was not written by walsweep.</exception>
    /// <exception cref="IOException">It cannot be opened.</exception>
    public static TableReader Open(string path) => new(new ByteSource(path));

    /// <summary>Opens an in-memory file; the name is for errors.</summary>
    /// <exception cref="ParquetFormatException">Its footer is damaged, or it was not written by walsweep.</exception>
    public static TableReader Open(ReadOnlyMemory<byte> bytes, string name) => new(new ByteSource(bytes, name));

    /// <summary>Creates a cursor before the first row. Several may be open at once, on any threads.</summary>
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
        cursor.Begin(this);
        return cursor;
    }

    /// <summary>Verifies the checksums of some columns, which is much faster than decoding them.</summary>
    /// <exception cref="ParquetFormatException">One of them is damaged.</exception>
    internal void Check(Func<Column, bool> isChecked)
    {
        foreach (var (index, column) in File.Schema.Columns.Index().Where(one => isChecked(one.Item)))
        {
            for (int group = 0; group < File.RowGroups.Count; group++)
            {
                ColumnReader.Check(this, column, index, group);
            }
        }
    }

    /// <summary>Malformed bytes can make Parquet.Net throw almost anything.</summary>
    public static bool IsDamage(Exception error) =>
        error is not (ParquetFormatException or OutOfMemoryException or FileNotFoundException or FileLoadException);

    /// <summary>Decodes a checked chunk into its non-NULL values. An optional column also gets a level per row: 1 for a value.</summary>
    public void Decode<T>(int group, int index, ReadOnlyMemory<byte> chunk, Memory<T> values, Memory<int>? levels)
        where T : struct
    {
        // Parquet.Net accepts a field only as part of a schema.
        DataField field = new ParquetSchema(new DataField(File.Schema.Columns[index].Name, typeof(T), levels.HasValue)).DataFields[0];
        lock (_gate)
        {
            _window.Show(chunk, File.RowGroups[group].Columns[index].Offset);
            CallingThread.Run(() => _reader.RowGroups[group].ReadRawAsync(field, values, levels, null).AsTask());
        }
    }

    public void Dispose()
    {
        _window.Dispose();
        Source.Dispose();
    }

    private FileMetadata ReadFooter()
    {
        var place = new Place(Name, "footer");
        _window.Show(FooterCheck.Read(Source, place, out long start), 0);
        try
        {
            CallingThread.Run(async () => _reader = await ParquetReader.CreateAsync(_window));
            return new FooterReader(_reader.Metadata!, start, place).Read();
        }
        catch (Exception error) when (IsDamage(error))
        {
            throw place.Error(start, $"it cannot be decoded: {error.Message}");
        }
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
    private TableReader _table = null!;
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

    internal string File => _table.Name;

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
            if (RowGroup + 1 >= _table.File.RowGroups.Count)
            {
                RowGroup = _table.File.RowGroups.Count;
                return false;
            }

            RowGroup++;
            RowGroupInfo group = _table.File.RowGroups[RowGroup];
            if (_rowGroups is not null && !_rowGroups(group))
            {
                FirstRow += group.RowCount;
                continue;
            }

            foreach (ColumnReader column in _columns)
            {
                column.Begin(_table, RowGroup);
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

    /// <summary>Moves before the first row of a file. All files with the same columns can reuse the buffers.</summary>
    internal void Begin(TableReader table)
    {
        _table = table;
        (RowCount, FirstRow, RowGroup, _groupRowsLeft) = (0, 0, -1, 0);
    }
}
