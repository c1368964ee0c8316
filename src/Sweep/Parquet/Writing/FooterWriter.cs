using System.Buffers.Binary;
using System.IO.Hashing;

namespace WalSweep.Sweep.Parquet;

/// <summary>Writes the footer: the schema, and the positions and statistics of the columns in each row group.</summary>
internal sealed class FooterWriter(TableSchema schema)
{
    private readonly ByteBuffer _rowGroups = new(1 << 16);
    private readonly ByteBuffer _footer = new(1 << 16);
    private ThriftWriter _group;
    private int _groupOuter;
    private int _groupCount;
    private long _rowCount;
    private long _groupBytes;
    private long _groupOffset;

    public void Begin()
    {
        _rowGroups.Truncate();
        _group = new ThriftWriter(_rowGroups);
        (_groupCount, _rowCount) = (0, 0);
    }

    public void BeginRowGroup(long offset)
    {
        (_groupBytes, _groupOffset) = (0, offset);
        _groupOuter = _group.BeginElement();
        _group.List(1, ThriftType.Struct, schema.Columns.Count);
    }

    /// <summary>Call in schema order. The chunk's pages begin at <paramref name="start"/>.</summary>
    public void AddChunk(Column column, int rows, ColumnEncoder encoder, long start, long data, long end)
    {
        bool hasDictionary = data > start;
        int chunk = _group.BeginElement();
        _group.Int64(2, 0);
        int content = _group.BeginStruct(3);
        _group.Int32(1, (int)Format.PhysicalTypes[(int)column.Type]);
        _group.List(2, ThriftType.Int32, hasDictionary ? 3 : 2);
        _group.Element((int)PageEncoding.Rle);
        _group.Element((int)encoder.Encoding);
        if (hasDictionary)
        {
            _group.Element((int)PageEncoding.Plain);
        }

        _group.List(3, ThriftType.Binary, 1);
        _group.Element(column.Name);
        _group.Int32(4, Format.Uncompressed);
        _group.Int64(5, rows);
        _group.Int64(6, end - start);
        _group.Int64(7, end - start);
        _group.Int64(9, data);
        if (hasDictionary)
        {
            _group.Int64(11, start);
        }

        WriteStatistics(column, encoder.Statistics);
        _group.EndStruct(content);
        _group.EndStruct(chunk);
        _groupBytes += end - start;
    }

    public void EndRowGroup(int rows)
    {
        _group.Int64(2, _groupBytes);
        _group.Int64(3, rows);
        _group.Int64(5, _groupOffset);
        _group.Int64(6, _groupBytes);
        _group.EndStruct(_groupOuter);
        _groupCount++;
        _rowCount += rows;
    }

    /// <summary>The footer, its length and the final "PAR1"; valid until the next call.</summary>
    public ReadOnlySpan<byte> End(IReadOnlyList<KeyValuePair<string, string>> metadata)
    {
        _footer.Truncate();
        var thrift = new ThriftWriter(_footer);
        int outermost = thrift.BeginElement();
        thrift.Int32(1, 1);
        WriteSchema(ref thrift);
        thrift.Int64(3, _rowCount);
        thrift.List(4, ThriftType.Struct, _groupCount);
        _footer.Write(_rowGroups.Written);
        thrift.List(5, ThriftType.Struct, metadata.Count + 1);
        foreach (KeyValuePair<string, string> pair in metadata)
        {
            WriteKeyValue(ref thrift, pair.Key, pair.Value);
        }

        WriteKeyValue(ref thrift, Format.FooterChecksumKey, "00000000");
        int checksumEnd = _footer.Length - 1;
        thrift.String(6, Format.CreatedBy);
        thrift.List(7, ThriftType.Struct, schema.Columns.Count);
        for (int i = 0; i < schema.Columns.Count; i++)
        {
            // Column order TYPE_ORDER: a union whose first member, an empty struct, is set.
            int order = thrift.BeginElement();
            thrift.EndStruct(thrift.BeginStruct(1));
            thrift.EndStruct(order);
        }

        thrift.EndStruct(outermost);
        uint checksum = Crc32.HashToUInt32(_footer.Written);
        checksum.TryFormat(_footer.Written.Slice(checksumEnd - 8, 8), out _, "x8", CultureInfo.InvariantCulture);
        int length = _footer.Length;
        _footer.WriteUInt32((uint)length);
        _footer.WriteUInt32(Format.Magic);
        return _footer.Written;
    }

    private static void WriteKeyValue(ref ThriftWriter thrift, string key, string value)
    {
        int outer = thrift.BeginElement();
        thrift.String(1, key);
        thrift.String(2, value);
        thrift.EndStruct(outer);
    }

    private void WriteSchema(ref ThriftWriter thrift)
    {
        thrift.List(2, ThriftType.Struct, schema.Columns.Count + 1);
        int root = thrift.BeginElement();
        thrift.String(4, "schema");
        thrift.Int32(5, schema.Columns.Count);
        thrift.EndStruct(root);
        foreach (Column column in schema.Columns)
        {
            int element = thrift.BeginElement();
            thrift.Int32(1, (int)Format.PhysicalTypes[(int)column.Type]);
            thrift.Int32(3, column.IsOptional ? 1 : 0);
            thrift.String(4, column.Name);
            if (column.Type == ColumnType.Enumeration)
            {
                // The old annotation UTF8 and the new one STRING.
                thrift.Int32(6, 0);
                int logical = thrift.BeginStruct(10);
                thrift.EndStruct(thrift.BeginStruct(1));
                thrift.EndStruct(logical);
            }

            thrift.EndStruct(element);
        }
    }

    private void WriteStatistics(Column column, ColumnStatistics statistics)
    {
        int outer = _group.BeginStruct(12);
        _group.Int64(3, statistics.NullCount);
        if (statistics.HasExtremes)
        {
            Span<byte> bytes = stackalloc byte[8];
            _group.Binary(5, ValueBytes(column, statistics.Max, bytes));
            _group.Binary(6, ValueBytes(column, statistics.Min, bytes));
            _group.Bool(7, true);
            _group.Bool(8, true);
        }

        if (column.Type == ColumnType.Double)
        {
            _group.Int64(9, 0);
        }

        _group.EndStruct(outer);
    }

    private static ReadOnlySpan<byte> ValueBytes(Column column, long value, Span<byte> scratch)
    {
        BinaryPrimitives.WriteInt64LittleEndian(scratch, value);
        return column.Type switch
        {
            ColumnType.Int32 => scratch[..4],
            ColumnType.Boolean => scratch[..1],
            ColumnType.Enumeration => column.NameBytes[value],
            _ => scratch,
        };
    }
}
