using System.IO.Hashing;

namespace WalSweep.Sweep.Parquet;

/// <summary>Format constants, and limits that protect the reader from damaged files.</summary>
internal static class Format
{
    /// <summary>"PAR1", little-endian, at both ends of a file.</summary>
    public const uint Magic = 0x31524150;

    /// <summary>The codec for rows: their bytes must never change, but a compressor's output can change between versions.</summary>
    public const int Uncompressed = 0;

    /// <summary>The application name in created_by, as readers expect it.</summary>
    public const string CreatedByPrefix = "walsweep version ";

    /// <summary>
    /// In the form that parquet.thrift requires. Version and build change only when the same rows produce different bytes.
    /// </summary>
    public const string CreatedBy = CreatedByPrefix + "1.0.1 (build 1)";

    /// <summary>
    /// The last metadata key: the footer's CRC-32, computed with its own eight hex digits zeroed. Parquet itself checksums only pages;
    /// other readers ignore this key.
    /// </summary>
    public const string FooterChecksumKey = "walsweep.footer_crc32";

    /// <summary>In compressed files: each column chunk's CRC-32, comma-separated. Parquet.Net writes no page checksums.</summary>
    public const string ChunkChecksumsKey = "walsweep.chunk_crc32";

    /// <summary>Rows per row group. Limits a column of doubles, which is one page, to 1 MiB.</summary>
    public const int MaxRowsWritten = 1 << 17;

    public const int MaxFooterBytes = 16 << 20;

    public const int MaxPageBytes = 4 << 20;

    /// <summary>A dictionary page and a data page.</summary>
    public const int MaxChunkBytes = 2 * MaxPageBytes;

    /// <summary>The physical type of each <see cref="ColumnType"/>.</summary>
    public static readonly PhysicalType[] PhysicalTypes =
        [PhysicalType.Int32, PhysicalType.Int64, PhysicalType.Double, PhysicalType.Boolean, PhysicalType.ByteArray];

    /// <summary>A CRC-32 as the metadata stores it.</summary>
    public static string Checksum(ReadOnlySpan<byte> bytes) => Crc32.HashToUInt32(bytes).ToString("x8", CultureInfo.InvariantCulture);
}

// Values from parquet.thrift.

internal enum PhysicalType
{
    Boolean = 0,
    Int32 = 1,
    Int64 = 2,
    Double = 5,
    ByteArray = 6,
}

internal enum PageEncoding
{
    Plain = 0,
    PlainDictionary = 2,
    Rle = 3,
    DeltaBinaryPacked = 5,
    RleDictionary = 8,
}

internal enum PageKind
{
    Data = 0,
    Dictionary = 2,
}
