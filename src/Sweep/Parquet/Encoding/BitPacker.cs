using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace WalSweep.Sweep.Parquet;

/// <summary>
/// Parquet's bit packing, lowest bits first. Values go in groups of eight, which fill whole bytes; the last group is zero-padded.
/// </summary>
internal static class BitPacker
{
    /// <summary>The bits that a number needs: 0 for 0.</summary>
    public static int BitsFor(ulong largest) => 64 - BitOperations.LeadingZeroCount(largest);

    public static int BytesFor(int count, int width) => checked((int)(((long)count * width + 7) >> 3));

    /// <summary>The width is at most 8 bits for bytes, and 64 otherwise.</summary>
    public static void Pack<T>(ReadOnlySpan<T> values, int width, ByteBuffer output)
        where T : unmanaged, IBinaryInteger<T>
    {
        // Whole words are written, so the last one overruns the output.
        Span<byte> target = output.Append((((values.Length + 7) >> 3) * width) + 8);
        output.Truncate(output.Length - 8);
        if (typeof(T) == typeof(byte))
        {
            PackBytes(MemoryMarshal.AsBytes(values), width, target);
            return;
        }

        ulong pending = 0;
        int bits = 0;
        foreach (T value in values)
        {
            ulong wide = ulong.CreateTruncating(value);
            pending |= wide << bits;
            bits += width;
            if (bits >= 64)
            {
                BinaryPrimitives.WriteUInt64LittleEndian(target, pending);
                target = target[8..];
                bits -= 64;
                pending = bits == 0 ? 0 : wide >> (width - bits);
            }
        }

        target.Clear();
        BinaryPrimitives.WriteUInt64LittleEndian(target, pending);
    }

    /// <summary>Unpacks values of 0 to 8 bits from a bit offset. The input needs eight bytes of padding.</summary>
    public static void Unpack(ReadOnlySpan<byte> bytes, long bit, int width, Span<byte> target)
    {
        // All groups start at the same bit within a byte. One word always covers at least seven values.
        int shift = (int)(bit & 7), i = 0;
        ulong low4 = Ones(4 * width), low2 = Ones(2 * width) * 0x1_0000_0001, low1 = Ones(width) * 0x0001_0001_0001_0001;
        if (width + (shift == 0 ? 0 : 1) <= 8)
        {
            for (int at = (int)(bit >> 3); i + 8 <= target.Length; i += 8, at += width)
            {
                // Spreads the values in three steps: 1×8, 2×4, 4×2, 8×1.
                ulong word = BinaryPrimitives.ReadUInt64LittleEndian(bytes[at..]) >> shift;
                word = (word & low4) | (word >> (4 * width) & low4) << 32;
                word = (word & low2) | (word >> (2 * width) & low2) << 16;
                word = (word & low1) | (word >> width & low1) << 8;
                BinaryPrimitives.WriteUInt64LittleEndian(target[i..], word);
            }
        }

        uint mask = (uint)Ones(width);
        for (bit += (long)i * width; i < target.Length; i++, bit += width)
        {
            int at = (int)(bit >> 3);
            target[i] = (byte)((uint)BinaryPrimitives.ReadUInt16LittleEndian(bytes[at..]) >> (int)(bit & 7) & mask);
        }
    }

    private static void PackBytes(ReadOnlySpan<byte> values, int width, Span<byte> target)
    {
        for (; values.Length >= 8; values = values[8..], target = target[width..])
        {
            BinaryPrimitives.WriteUInt64LittleEndian(target, PackEight(BinaryPrimitives.ReadUInt64LittleEndian(values), width));
        }

        if (!values.IsEmpty)
        {
            Span<byte> last = stackalloc byte[8];
            last.Clear();
            values.CopyTo(last);
            BinaryPrimitives.WriteUInt64LittleEndian(target, PackEight(BinaryPrimitives.ReadUInt64LittleEndian(last), width));
        }
    }

    /// <summary>Closes the gaps in three steps: 8×1, 4×2, 2×4, 1×8.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong PackEight(ulong eight, int width)
    {
        eight = (eight & 0x00FF00FF00FF00FF) | (eight & 0xFF00FF00FF00FF00) >> (8 - width);
        eight = (eight & 0x0000FFFF0000FFFF) | (eight & 0xFFFF0000FFFF0000) >> (16 - (2 * width));
        return (eight & 0x00000000FFFFFFFF) | (eight & 0xFFFFFFFF00000000) >> (32 - (4 * width));
    }

    private static ulong Ones(int count) => (1UL << count) - 1;
}
