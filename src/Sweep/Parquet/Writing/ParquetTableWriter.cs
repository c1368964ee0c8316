using System.IO.Hashing;

namespace WalSweep.Sweep.Parquet;

/// <summary>
/// A fast Parquet writer (see benchmarks/README.md) that produces the same bytes for the same rows on any machine. One thread writes
/// tables one at a time: <see cref="Begin"/>, any number of <see cref="WriteRowGroup"/>, <see cref="End"/>.
/// </summary>
/// <remarks>
/// Each column chunk is one uncompressed version 1 data page, which all readers support, after a dictionary page if that saves
/// space. Checksums on pages and footer, and size checks, catch any flipped bit that matters. Allocates nothing after warm-up.
/// </remarks>
internal sealed class ParquetTableWriter(TableSchema schema)
{
    private readonly ColumnEncoder _encoder = new(schema);
    private readonly DataPageWriter _pages = new();
    private readonly FooterWriter _footer = new(schema);
    private IReadOnlyList<KeyValuePair<string, string>> _metadata = [];
    private bool _isOpen;

    /// <summary>Begins a table, abandoning any unfinished one.</summary>
    /// <param name="output">Written from its current position; neither flushed nor closed.</param>
    /// <param name="metadata">Ordered pairs with distinct keys.</param>
    public void Begin(Stream output, IReadOnlyList<KeyValuePair<string, string>> metadata)
    {
        var keys = new HashSet<string>(StringComparer.Ordinal) { Format.FooterChecksumKey, Format.ChunkChecksumsKey };
        foreach (KeyValuePair<string, string> pair in metadata)
        {
            if (!keys.Add(pair.Key))
            {
                throw new ArgumentException($"metadata key '{pair.Key}' is duplicated or reserved");
            }
        }

        _metadata = metadata;
        _pages.Begin(output);
        _pages.Write("PAR1"u8);
        _footer.Begin();
        _isOpen = true;
    }

    /// <summary>Writes a buffer as one row group, unless it is empty. The buffer can then be reused.</summary>
    /// <exception cref="ArgumentException">A value cannot be stored, so the table cannot be finished. Names the column and row.</exception>
    public void WriteRowGroup(RowGroupBuffer rows)
    {
        if (!_isOpen || rows.Schema != schema)
        {
            throw new InvalidOperationException(_isOpen ? "the rows do not have the writer's schema" : "no table was begun");
        }

        if (rows.RowCount == 0)
        {
            return;
        }

        // If writing fails halfway, a later call must not add a footer.
        _isOpen = false;
        _footer.BeginRowGroup(_pages.Position);
        for (int i = 0; i < rows.Columns.Count; i++)
        {
            ColumnBuffer column = rows.Columns[i];
            _encoder.Encode(column, rows.RowCount);
            long start = _pages.Position;
            if (_encoder.DictionaryCount > 0)
            {
                _pages.WritePage(PageKind.Dictionary, _encoder.Dictionary, _encoder.DictionaryCount, PageEncoding.Plain);
            }

            long data = _pages.Position;
            _pages.WritePage(PageKind.Data, _encoder.Data, rows.RowCount, _encoder.Encoding);
            _footer.AddChunk(column.Column, rows.RowCount, _encoder, start, data, _pages.Position);
        }

        _footer.EndRowGroup(rows.RowCount);
        _isOpen = true;
    }

    /// <summary>Writes the footer, and returns the length of the file in bytes.</summary>
    public long End()
    {
        if (!_isOpen)
        {
            throw new InvalidOperationException("no table was begun, or a row group could not be written");
        }

        _isOpen = false;
        _pages.Write(_footer.End(_metadata));
        _pages.Flush();
        return _pages.Position;
    }
}

/// <summary>Writes pages with headers and checksums to a stream, and counts the bytes.</summary>
internal sealed class DataPageWriter
{
    // Writes to the stream are whole file system pages.
    private const int _pieceBytes = 1 << 18;

    private readonly ByteBuffer _header = new(64);
    private readonly byte[] _piece = new byte[_pieceBytes];
    private int _pieceLength;
    private Stream _output = Stream.Null;

    public long Position { get; private set; }

    public void Begin(Stream output) => (_output, Position, _pieceLength) = (output, 0, 0);

    /// <summary>Writes bytes outside pages.</summary>
    public void Write(ReadOnlySpan<byte> bytes)
    {
        Position += bytes.Length;
        while (bytes.Length > _pieceBytes - _pieceLength)
        {
            int fits = _pieceBytes - _pieceLength;
            if (_pieceLength > 0)
            {
                bytes[..fits].CopyTo(_piece.AsSpan(_pieceLength));
            }

            _output.Write(_pieceLength > 0 ? _piece : bytes[..fits]);
            _pieceLength = 0;
            bytes = bytes[fits..];
        }

        bytes.CopyTo(_piece.AsSpan(_pieceLength));
        _pieceLength += bytes.Length;
    }

    public void Flush()
    {
        _output.Write(_piece.AsSpan(0, _pieceLength));
        _pieceLength = 0;
    }

    public void WritePage(PageKind kind, ByteBuffer content, int valueCount, PageEncoding encoding)
    {
        _header.Truncate();
        var thrift = new ThriftWriter(_header);
        int outermost = thrift.BeginElement();
        thrift.Int32(1, (int)kind);
        thrift.Int32(2, content.Length);
        thrift.Int32(3, content.Length);
        thrift.Int32(4, (int)Crc32.HashToUInt32(content.Written));
        int outer = thrift.BeginStruct(kind == PageKind.Dictionary ? 7 : 5);
        thrift.Int32(1, valueCount);
        thrift.Int32(2, (int)encoding);
        if (kind == PageKind.Data)
        {
            thrift.Int32(3, (int)PageEncoding.Rle);
            thrift.Int32(4, (int)PageEncoding.Rle);
        }

        thrift.EndStruct(outer);
        thrift.EndStruct(outermost);
        Write(_header.Written);
        Write(content.Written);
    }
}
