using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;
using Hashing = System.IO.Hashing;

namespace WalSweep.Sweep.Parquet;

/// <summary>CRC-32 as in GZIP and Parquet page headers: polynomial 0x04C11DB7, reflected.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Crc32
{
    private const uint _polynomial = 0xEDB88320;

    private const int _blockBytes = 64;

    /// <summary>The checksum of some bytes.</summary>
    public static uint Compute(ReadOnlySpan<byte> bytes) =>
        Pclmulqdq.V512.IsSupported && bytes.Length >= 2 * _blockBytes ? ComputeByFolding(bytes) : Hashing.Crc32.HashToUInt32(bytes);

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

    /// <summary>
    /// Folds all whole blocks into one that has the same checksum, and leaves the rest to the library, which uses narrower vectors.
    /// <para>Source: V. Gopal and others, Fast CRC Computation for Generic Polynomials Using PCLMULQDQ Instruction, Intel, 2009.</para>
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static uint ComputeByFolding(ReadOnlySpan<byte> bytes)
    {
        // x^(512 + 32) and x^(512 − 32) modulo the polynomial. They move the two halves of each lane on by one block.
        var shifts = Vector512.Create(Vector128.Create(0x1_5444_2BD4UL, 0x1_C6E4_1596UL));

        // CRC-32 inverts the first four bytes. The library does too, so undo ours before calling it.
        var inversion = Vector512.CreateScalar((ulong)uint.MaxValue);
        var folded = Vector512.Create(bytes).AsUInt64() ^ inversion;
        for (bytes = bytes[_blockBytes..]; bytes.Length >= _blockBytes; bytes = bytes[_blockBytes..])
        {
            folded = Pclmulqdq.V512.CarrylessMultiply(folded, shifts, 0x00) ^ Pclmulqdq.V512.CarrylessMultiply(folded, shifts, 0x11)
                ^ Vector512.Create(bytes).AsUInt64();
        }

        Span<byte> rest = stackalloc byte[2 * _blockBytes];
        (folded ^ inversion).AsByte().CopyTo(rest);
        bytes.CopyTo(rest[_blockBytes..]);
        return Hashing.Crc32.HashToUInt32(rest[..(_blockBytes + bytes.Length)]);
    }
}
