using System.Buffers.Binary;
using System.IO.Hashing;

namespace WalSweep.Sweep.Parquet;

/// <summary>
/// Checks a column chunk before Parquet.Net decodes it, since that ignores checksums and trusts sizes. A page's checksum does not
/// cover its header, so the header must agree with the footer and the content.
/// </summary>
internal readonly struct ChunkCheck(Column column, ChunkInfo chunk, Place place)
{
    /// <summary>The block size and miniblock count of <see cref="DeltaEncoder"/>. Parquet.Net sizes a buffer by them.</summary>
    private static ReadOnlySpan<byte> DeltaHeader => [0x80, 0x01, DeltaEncoder.Miniblocks];

    /// <summary>Expects one data page, optionally preceded by a dictionary page.</summary>
    /// <returns>The first page.</returns>
    public PageHeader Check(ReadOnlySpan<byte> bytes, int rows)
    {
        if (chunk.IsCompressed && Format.Checksum(bytes) != chunk.Checksum)
        {
            throw Error(0, $"the column is damaged: its checksum is {Format.Checksum(bytes)} instead of {chunk.Checksum}");
        }

        PageHeader first = CheckPage(bytes, 0), data = first.IsDictionary ? CheckPage(bytes, first.End) : first;
        if (data.IsDictionary || data.ValueCount != rows || data.End != bytes.Length)
        {
            throw Error(data.ContentStart,
                $"expected one page with the values of {rows} rows, found another dictionary, {data.ValueCount} values or more pages");
        }

        int dictionaryBytes = first.ValueCount * (column.Type == ColumnType.Int32 ? sizeof(int) : sizeof(long));
        if (first.IsDictionary && column.Type != ColumnType.Enumeration && first.UnpackedBytes != dictionaryBytes)
        {
            throw Error(first.ContentStart, $"expected a dictionary of {dictionaryBytes} bytes, found {first.UnpackedBytes}");
        }

        bool isSupported = (first.IsDictionary, data.Encoding) switch
        {
            (true, PageEncoding.RleDictionary or PageEncoding.PlainDictionary) => column.Type != ColumnType.Boolean,
            (false, PageEncoding.Plain) => column.Type != ColumnType.Enumeration || chunk.IsCompressed,
            (false, PageEncoding.DeltaBinaryPacked) => column.Type is ColumnType.Int32 or ColumnType.Int64 && !chunk.IsCompressed
                && SkipLevels(bytes[data.ContentStart..]).StartsWith(DeltaHeader),
            _ => false,
        };
        return isSupported ? first
            : throw Error(data.ContentStart, $"expected a supported encoding of {column.Type}, found {(int)data.Encoding}");
    }

    private PageHeader CheckPage(ReadOnlySpan<byte> bytes, int position)
    {
        var page = PageHeader.Read(bytes, position, chunk.Offset, place);
        ReadOnlySpan<byte> content = bytes[page.ContentStart..page.End];
        ulong unpacked = chunk.IsCompressed ? ZstdSharp.Decompressor.GetDecompressedSize(content) : (ulong)content.Length;
        if (unpacked != (ulong)page.UnpackedBytes)
        {
            throw Error(position, $"expected a page of {page.UnpackedBytes} bytes, found {unpacked}");
        }

        return chunk.IsCompressed || Crc32.HashToUInt32(content) == page.Checksum ? page
            : throw Error(page.ContentStart, $"the page is damaged: its checksum is {Format.Checksum(content)}, not {page.Checksum:x8}");
    }

    private ReadOnlySpan<byte> SkipLevels(ReadOnlySpan<byte> content) =>
        column.IsOptional ? content[sizeof(int)..][BinaryPrimitives.ReadInt32LittleEndian(content)..] : content;

    private ParquetFormatException Error(int position, string problem) => place.Error(chunk.Offset + position, problem);
}
