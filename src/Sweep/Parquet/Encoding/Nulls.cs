using System.Numerics;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace WalSweep.Sweep.Parquet;

/// <summary>
/// Converts rows to Parquet's layout for optional columns: non-NULL values, plus a validity bit per row, lowest first.
/// </summary>
internal static class Nulls
{
    public static int CountPresent(ReadOnlySpan<ulong> validity, int rows)
    {
        int present = 0;
        foreach (ulong word in validity[..(rows >> 6)])
        {
            present += BitOperations.PopCount(word);
        }

        int rest = rows & 63;
        return rest == 0 ? present : present + BitOperations.PopCount(validity[rows >> 6] & ((1UL << rest) - 1));
    }

    /// <summary>Sets the validity bits of doubles, treating NaN as NULL.</summary>
    public static void Find(ReadOnlySpan<double> values, Span<ulong> validity)
    {
        for (int start = 0; start < values.Length; start += 64)
        {
            ReadOnlySpan<double> some = values[start..Math.Min(start + 64, values.Length)];
            ulong bits = 0;
            int i = 0;
            for (; i + 4 <= some.Length; i += 4)
            {
                Vector256<double> four = Vector256.LoadUnsafe(ref MemoryMarshal.GetReference(some), (nuint)i);
                bits |= (ulong)Vector256.Equals(four, four).ExtractMostSignificantBits() << i;
            }

            for (; i < some.Length; i++)
            {
                bits |= double.IsNaN(some[i]) ? 0 : 1UL << i;
            }

            validity[start >> 6] = bits;
        }
    }

    /// <summary>Copies the non-NULL values. The target needs seven spare slots.</summary>
    public static void Remove<T>(ReadOnlySpan<T> values, ReadOnlySpan<ulong> validity, Span<T> target)
    {
        ReadOnlySpan<byte> bytes = MemoryMarshal.AsBytes(validity);
        int next = 0;
        for (int start = 0; start < values.Length; start += 8)
        {
            int bits = bytes[start >> 3];
            ReadOnlySpan<T> some = values.Slice(start, Math.Min(8, values.Length - start));
            if (bits == 0xFF)
            {
                some.CopyTo(target[next..]);
                next += 8;
                continue;
            }

            // Branchless: every value is written, but only a non-NULL one advances the position.
            for (int i = 0; i < some.Length; i++)
            {
                target[next] = some[i];
                next += bits >> i & 1;
            }
        }
    }
}
