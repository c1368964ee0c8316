using System.Buffers.Binary;

namespace WalSweep.Sweep.Parquet;

/// <summary>Checks a footer's length, checksum and structure before Parquet.Net parses it.</summary>
internal static class FooterCheck
{
    private const int _createdByField = 6;

    /// <summary>The file without its pages: "PAR1", the footer, its length and "PAR1". The footer's offset is the start.</summary>
    public static byte[] Read(ByteSource source, Place place, out long start)
    {
        int length = LengthOf(source, place);
        start = source.Length - 8 - length;
        byte[] file = new byte[length + 12];
        BinaryPrimitives.WriteUInt32LittleEndian(file, Format.Magic);
        source.Read(start, file.AsSpan(4), place);
        Span<byte> footer = file.AsSpan(4, length), digits = ChecksumDigits(footer);
        var thrift = new ThriftCheck(footer, start, place);
        if (digits.IsEmpty)
        {
            throw place.Error(start, WhyNoChecksum(thrift));
        }

        string expected = Encoding.ASCII.GetString(digits);
        digits.Fill((byte)'0');
        string found = Format.Checksum(footer);
        if (found != expected)
        {
            throw place.Error(start, $"the footer is damaged: its checksum is {found} instead of {expected}");
        }

        thrift.Struct(ThriftShape.Footer, []);
        return thrift.Position == length ? file
            : throw place.Error(start + thrift.Position, $"expected the footer to end, found {length - thrift.Position} more bytes");
    }

    /// <summary>The value of <see cref="Format.FooterChecksumKey"/>; empty if it is missing.</summary>
    public static Span<byte> ChecksumDigits(Span<byte> footer)
    {
        // The key is followed by the value's type, length and eight digits.
        int key = footer.LastIndexOf(Encoding.ASCII.GetBytes(Format.FooterChecksumKey));
        int start = key + Format.FooterChecksumKey.Length + 2;
        return key < 0 || start + 8 > footer.Length ? [] : footer.Slice(start, 8);
    }

    private static int LengthOf(ByteSource source, Place place)
    {
        if (source.Length < 12)
        {
            throw place.Error(0, $"expected a Parquet file, found {source.Length} bytes");
        }

        Span<byte> ends = stackalloc byte[12];
        source.Read(0, ends[..4], place);
        source.Read(source.Length - 8, ends[4..], place);
        uint length = BinaryPrimitives.ReadUInt32LittleEndian(ends[4..]);
        if (BinaryPrimitives.ReadUInt32LittleEndian(ends) != Format.Magic)
        {
            throw place.Error(0, "expected a Parquet file, which begins with PAR1");
        }

        if (BinaryPrimitives.ReadUInt32LittleEndian(ends[8..]) != Format.Magic)
        {
            throw place.Error(source.Length - 4, "expected PAR1 at the end, so the file is cut off or not Parquet");
        }

        if (length > Math.Min(source.Length - 12, Format.MaxFooterBytes))
        {
            throw place.Error(source.Length - 8,
                $"expected a footer of at most {Math.Min(source.Length - 12, Format.MaxFooterBytes)} bytes, found {length}");
        }

        return (int)length;
    }

    /// <summary>Only walsweep's files are supported, so the error names any other writer.</summary>
    private static string WhyNoChecksum(ThriftCheck thrift)
    {
        Span<long> fields = stackalloc long[_createdByField + 1];
        fields.Clear();
        thrift.Struct(null, fields);
        if (fields[_createdByField] <= 0 || fields[_createdByField] >= thrift.Position)
        {
            return "expected a file written by walsweep, found one by an unnamed writer";
        }

        thrift.Position = (int)fields[_createdByField];
        string writer = Encoding.UTF8.GetString(thrift.Binary());
        return writer.StartsWith(Format.CreatedByPrefix, StringComparison.Ordinal)
            ? $"expected the metadata key {Format.FooterChecksumKey}, which every file of this writer has"
            : $"expected a file written by walsweep, found one written by '{writer}'";
    }
}
