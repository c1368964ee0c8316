using System.Buffers.Binary;
using System.IO.Hashing;

namespace WalSweep.Tests.Sweep.Parquet;

/// <summary>Recomputes the footer checksum of a damaged file, so that the reader must deal with the damage itself.</summary>
internal static class ForgedFooter
{
    private static readonly byte[] _key = System.Text.Encoding.ASCII.GetBytes(Format.FooterChecksumKey);

    public static byte[] Of(byte[] file)
    {
        int key = file.AsSpan().LastIndexOf(_key);
        int digits = key + _key.Length + 2;
        if (key < 0 || digits + 8 > file.Length || file.Length < 12)
        {
            return file;
        }

        // Insertions and deletions may have changed the footer's length. It still starts at about the same place.
        uint length = BinaryPrimitives.ReadUInt32LittleEndian(file.AsSpan(file.Length - 8));
        if (length > file.Length - 12)
        {
            return file;
        }

        file.AsSpan(digits, 8).Fill((byte)'0');
        uint checksum = Crc32.HashToUInt32(file.AsSpan(file.Length - 8 - (int)length, (int)length));
        System.Text.Encoding.ASCII.GetBytes(checksum.ToString("x8", System.Globalization.CultureInfo.InvariantCulture)).CopyTo(
            file, digits);
        return file;
    }
}
