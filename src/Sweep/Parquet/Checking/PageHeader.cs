namespace WalSweep.Sweep.Parquet;

/// <summary>
/// The fields of a page header that are checked; Parquet.Net does not expose them. Positions are within the column chunk.
/// <paramref name="ValueCount"/> counts dictionary entries, or values including NULLs.
/// </summary>
internal readonly record struct PageHeader(
    bool IsDictionary, int ContentStart, int StoredBytes, int UnpackedBytes, uint Checksum, int ValueCount, PageEncoding Encoding)
{
    public int End => ContentStart + StoredBytes;

    /// <summary>Reads the header at a position, and refuses absurd sizes. The chunk's file offset and the place are for errors.</summary>
    public static PageHeader Read(ReadOnlySpan<byte> chunk, int position, long offset, Place place)
    {
        Span<long> fields = stackalloc long[8];
        fields.Clear();
        var thrift = new ThriftCheck(chunk, offset, place) { Position = position };
        thrift.Struct(ThriftShape.PageHeader, fields);
        var (kind, unpacked, stored, checksum) = ((PageKind)fields[1], (int)fields[2], (int)fields[3], (uint)fields[4]);
        int content = thrift.Position, details = (int)fields[kind == PageKind.Dictionary ? 7 : 5];
        if (kind is not (PageKind.Data or PageKind.Dictionary) || details == 0)
        {
            throw place.Error(offset + position, "expected the header of a dictionary page, or of a version 1 data page");
        }

        thrift.Position = details;
        thrift.Struct(null, fields);
        var (values, encoding) = ((int)fields[1], (PageEncoding)fields[2]);
        if ((uint)stored > chunk.Length - content || (uint)unpacked > Format.MaxPageBytes || values is < 1 or > Format.MaxRowsWritten)
        {
            throw place.Error(
                offset + position, $"the page has an impossible size: {values} values in {unpacked} bytes, stored in {stored}");
        }

        return new PageHeader(kind == PageKind.Dictionary, content, stored, unpacked, checksum, values, encoding);
    }
}
