using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics.X86;

namespace WalSweep.Sweep.Rows;

/// <summary>Fetches memory into the caches early. .NET has prefetch instructions for x86, but none that most ARM CPUs can run.</summary>
internal static class Prefetch
{
    private const int _lineBytes = 64;

    /// <summary>
    /// Prefetches a value. Without the instruction, it reads the value and stores the result in <paramref name="unused"/>, so that the
    /// compiler keeps the loads.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static unsafe void Value<T>(ref readonly T value, ref int unused)
        where T : unmanaged
    {
        if (!Sse.IsSupported)
        {
            unused = ReadEachLine(in value);
            return;
        }

        // One extra line, because the value may not be aligned to a cache line.
        var start = (byte*)Unsafe.AsPointer(in value);
        for (int offset = 0; offset < sizeof(T) + _lineBytes; offset += 2 * _lineBytes)
        {
            Sse.Prefetch0(start + offset);
            Sse.Prefetch0(start + offset + _lineBytes);
        }
    }

    /// <summary>Prefetches consecutive cache lines. Does nothing on ARM, where a load instead of a hint could overrun the array.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static unsafe void Lines<T>(ref readonly T first, int count)
        where T : unmanaged
    {
        var start = (byte*)Unsafe.AsPointer(in first);
        for (int line = 0; Sse.IsSupported && line < count; line++)
        {
            Sse.Prefetch0(start + (line * _lineBytes));
        }
    }

    /// <summary>Reads a byte of each cache line of a value. Unlike a hint, a load can fault, so it never reads past the value.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int ReadEachLine<T>(ref readonly T value)
        where T : unmanaged
    {
        ref byte start = ref Unsafe.As<T, byte>(ref Unsafe.AsRef(in value));
        int bits = Unsafe.Add(ref start, Unsafe.SizeOf<T>() - 1);
        for (int offset = 0; offset < Unsafe.SizeOf<T>(); offset += _lineBytes)
        {
            bits |= Unsafe.Add(ref start, offset);
        }

        return bits;
    }

    /// <summary>
    /// Prefetches the next block of the same length into L2, since L1 has the current one. That block may lie past the end of the array,
    /// where only a hint is safe. So except on x86, this is left to the CPU, which detects sequential access.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static unsafe void NextBlock<T>(ReadOnlySpan<T> values)
        where T : struct
    {
        nint length = (nint)values.Length * Unsafe.SizeOf<T>();
        var start = (byte*)Unsafe.AsPointer(ref MemoryMarshal.GetReference(values)) + length;
        for (nint offset = 0; Sse.IsSupported && offset < length; offset += _lineBytes)
        {
            Sse.Prefetch1(start + offset);
        }
    }
}
