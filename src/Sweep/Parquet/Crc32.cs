using Hashing = System.IO.Hashing;

namespace WalSweep.Sweep.Parquet;

/// <summary>CRC-32 as in GZIP and Parquet page headers: polynomial 0x04C11DB7, reflected.</summary>
internal static class Crc32
{
    private const uint _polynomial = 0xEDB88320;

    /// <summary>The checksum of some bytes.</summary>
    public static uint Compute(ReadOnlySpan<byte> bytes) => Hashing.Crc32.HashToUInt32(bytes);

    /// <summary>
    /// Extends a checksum; start from 0. <see cref="Hashing.Crc32"/> is faster for long inputs but cannot resume from a checksum.
    /// </summary>
    public static uint Continue(uint checksum, ReadOnlySpan<byte> bytes)
    {
        uint state = ~checksum;
        foreach (byte b in bytes)
        {
            state ^= b;
            for (int bit = 0; bit < 8; bit++)
            {
                state = state >> 1 ^ ((state & 1) != 0 ? _polynomial : 0);
            }
        }

        return ~state;
    }
}
