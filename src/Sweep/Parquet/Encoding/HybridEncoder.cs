using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace WalSweep.Sweep.Parquet;

/// <summary>
/// Parquet's RLE/bit-packing hybrid. Repeats become (length, value) runs if that is shorter, headers included. The rest is packed in
/// groups of eight, called literals.
/// </summary>
internal static class HybridEncoder
{
    /// <summary>The width is 1 to 8 bits for bytes, and at most 31 otherwise.</summary>
    public static void Encode<T>(ReadOnlySpan<T> codes, int width, ByteBuffer output)
        where T : unmanaged, IBinaryInteger<T>
    {
        int minRun = 8 * MinRunGroups(width);
        while (!codes.IsEmpty)
        {
            int literal = FindRun(codes, minRun, out int run);
            if (literal > 0)
            {
                WriteLiteralHeader((literal + 7) >> 3, output);
                BitPacker.Pack(codes[..literal], width, output);
            }

            if (run > 0)
            {
                WriteRun(int.CreateTruncating(codes[literal]), run, width, output);
            }

            codes = codes[(literal + run)..];
        }
    }

    /// <summary>Appends a bitmap as one-bit levels. Unused bits of the last byte must be 0.</summary>
    public static void EncodeBits(ReadOnlySpan<ulong> bitmap, int count, ByteBuffer output)
    {
        ReadOnlySpan<byte> groups = MemoryMarshal.AsBytes(bitmap)[..((count + 7) >> 3)];
        int minGroups = MinRunGroups(1);
        int at = 0;
        while (at < groups.Length)
        {
            int literal = FindUniformBytes(groups[at..], minGroups, out int run);

            // A partial last group of ones does not look uniform, because its unused bits are 0.
            if (literal > 0)
            {
                WriteLiteralHeader(literal, output);
                output.Write(groups.Slice(at, literal));
            }

            if (run > 0)
            {
                int first = (at + literal) * 8;
                WriteRun(groups[at + literal] & 1, Math.Min(run * 8, count - first), 1, output);
            }

            at += literal + run;
        }
    }

    public static void WriteRun(int value, int length, int width, ByteBuffer output)
    {
        output.WriteVarint((ulong)length << 1);
        for (int bits = 0; bits < width; bits += 8)
        {
            output.WriteByte((byte)(value >> bits));
        }
    }

    private static void WriteLiteralHeader(int groups, ByteBuffer output) => output.WriteVarint((ulong)groups << 1 | 1);

    /// <summary>The fewest groups of eight for which a run beats literals, counting its header and the next.</summary>
    private static int MinRunGroups(int width) => 1 + (8 / width);

    /// <summary>
    /// Finds the first worthwhile run (length 0 if none) and returns the number of literals before it: a multiple of eight, except at the
    /// end.
    /// </summary>
    private static int FindRun<T>(ReadOnlySpan<T> codes, int minRun, out int run)
        where T : unmanaged, IBinaryInteger<T>
    {
        // Check backwards, so that the search can resume after a mismatch.
        for (int start = 0; start + minRun <= codes.Length;)
        {
            int end = start + minRun, equalFrom = end;
            T last = codes[end - 1];
            while (equalFrom > start && AreAll(codes.Slice(equalFrom - 8, 8), last))
            {
                equalFrom -= 8;
            }

            if (equalFrom == start)
            {
                int beyond = codes[end..].IndexOfAnyExcept(last);
                run = (beyond < 0 ? codes.Length : end + beyond) - start;
                return start;
            }

            start = equalFrom;
        }

        run = 0;
        return codes.Length;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool AreAll<T>(ReadOnlySpan<T> eight, T value)
        where T : unmanaged, IBinaryInteger<T> => typeof(T) == typeof(byte)
            ? MemoryMarshal.Read<ulong>(MemoryMarshal.AsBytes(eight)) == 0x0101_0101_0101_0101 * ulong.CreateTruncating(value)
            : Vector256.Create(MemoryMarshal.Cast<T, int>(eight)) == Vector256.Create(int.CreateTruncating(value));

    private static int FindUniformBytes(ReadOnlySpan<byte> groups, int minGroups, out int run)
    {
        for (int start = 0; start + minGroups <= groups.Length; start++)
        {
            byte first = groups[start];
            if (first is not (0 or 0xFF))
            {
                continue;
            }

            int beyond = groups[start..].IndexOfAnyExcept(first);
            int length = beyond < 0 ? groups.Length - start : beyond;
            if (length >= minGroups)
            {
                run = length;
                return start;
            }

            start += length - 1;
        }

        run = 0;
        return groups.Length;
    }
}
