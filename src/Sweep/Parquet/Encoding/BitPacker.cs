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
}
