using System.Buffers.Binary;
using System.Text.Unicode;
using Meta = Parquet.Meta;

namespace WalSweep.Sweep.Parquet;

/// <summary>Converts the footer that Parquet.Net parsed, and refuses sizes that our writers cannot produce.</summary>
internal sealed class FooterReader(Meta.FileMetaData footer, long start, Place place)
{
    private readonly string[]? _checksums = footer.KeyValueMetadata!.Find(pair => pair.Key == Format.ChunkChecksumsKey)?.Value!.Split(',');
    private int _chunkCount;

    public FileMetadata Read()
    {
        var schema = new TableSchema(footer.Schema.Skip(1).Select(ColumnOf));
        var groups = new List<RowGroupInfo>();
        long rows = 0;
        foreach (Meta.RowGroup group in footer.RowGroups)
        {
            if (group.Columns.Count != schema.Columns.Count)
            {
                throw Error($"expected {schema.Columns.Count} columns in each row group, found {group.Columns.Count}");
            }

            if (group.NumRows is < 1 or > Format.MaxRowsWritten)
            {
                throw Error($"expected 1 to {Format.MaxRowsWritten} rows in each row group, found {group.NumRows}");
            }

            var chunks = group.Columns.Zip(schema.Columns, (chunk, column) => ChunkOf(chunk.MetaData!, column, group.NumRows));
            groups.Add(new RowGroupInfo(rows, group.NumRows, [.. chunks]));
            rows += group.NumRows;
        }

        var metadata = footer.KeyValueMetadata!.Where(pair => pair.Key is not (Format.FooterChecksumKey or Format.ChunkChecksumsKey));
        return rows == footer.NumRows
            ? new FileMetadata(schema, rows, groups, [.. metadata.Select(pair => KeyValuePair.Create(pair.Key, pair.Value!))])
            : throw Error($"expected {footer.NumRows} rows in the row groups together, found {rows}");
    }

    private Column ColumnOf(Meta.SchemaElement element)
    {
        int type = Array.IndexOf(Format.PhysicalTypes, (PhysicalType)element.Type!);
        if (type < 0)
        {
            throw Error($"column '{element.Name}' has the unsupported physical type {element.Type}");
        }

        bool isOptional = element.RepetitionType == Meta.FieldRepetitionType.OPTIONAL;
        return (ColumnType)type == ColumnType.Enumeration
            ? Column.OfUnknownNames(element.Name, isOptional)
            : new Column(element.Name, (ColumnType)type, isOptional);
    }

    private ChunkInfo ChunkOf(Meta.ColumnMetaData chunk, Column column, long rows)
    {
        long stored = chunk.TotalCompressedSize, offset = Math.Min(chunk.DictionaryPageOffset ?? long.MaxValue, chunk.DataPageOffset);
        if (offset < 4 || stored < 0 || stored > Math.Min(start - offset, Format.MaxChunkBytes))
        {
            throw Error($"expected column '{column.Name}' in at most {Format.MaxChunkBytes} bytes before the footer, found {stored} bytes "
                + $"from {offset} on");
        }

        string? checksum = _checksums?.ElementAtOrDefault(_chunkCount);
        _chunkCount++;
        var codec = checksum is null ? Meta.CompressionCodec.UNCOMPRESSED : Meta.CompressionCodec.ZSTD;
        if (chunk.Codec != codec || chunk.NumValues != rows || !chunk.PathInSchema.SequenceEqual([column.Name]))
        {
            throw Error($"expected {rows} values of column '{column.Name}' ({codec}), found {chunk.NumValues} of "
                + $"'{chunk.PathInSchema.FirstOrDefault()}' ({chunk.Codec})");
        }

        Meta.Statistics raw = chunk.Statistics!;
        var statistics = new ChunkStatistics(raw.NullCount ?? 0, Value(column.Type, raw.MinValue), Value(column.Type, raw.MaxValue));
        return new ChunkInfo(statistics, stored) { Offset = offset, Checksum = checksum };
    }

    /// <summary>Decodes a plain-encoded minimum or maximum; null if absent.</summary>
    private static object? Value(ColumnType type, ReadOnlySpan<byte> bytes) => (type, bytes.Length) switch
    {
        (ColumnType.Int32, 4) => BinaryPrimitives.ReadInt32LittleEndian(bytes),
        (ColumnType.Int64, 8) => BinaryPrimitives.ReadInt64LittleEndian(bytes),
        (ColumnType.Double, 8) => BinaryPrimitives.ReadDoubleLittleEndian(bytes),
        (ColumnType.Boolean, 1) => bytes[0] != 0,
        (ColumnType.Enumeration, > 0) when Utf8.IsValid(bytes) => Encoding.UTF8.GetString(bytes),
        _ => null,
    };

    private ParquetFormatException Error(string problem) => place.Error(start, problem);
}
