using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics.X86;

namespace WalSweep.Sweep.Rows;

/// <summary>
/// Asks the processor to fetch memory into its caches, and does not wait for it. It is only a hint: it reads nothing, so no
/// address is wrong, and .NET has it for x86 only.
/// </summary>
internal static class Prefetch
{
    private const int _lineBytes = 64;

    /// <summary>Fetches a value that is needed next.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static unsafe void Value<T>(ref readonly T value)
        where T : unmanaged
    {
        var start = (byte*)Unsafe.AsPointer(in value);
        for (int offset = 0; Sse.IsSupported && offset < sizeof(T) + _lineBytes; offset += 2 * _lineBytes)
        {
            Sse.Prefetch0(start + offset);
            Sse.Prefetch0(start + offset + _lineBytes);
        }
    }

    /// <summary>Fetches what follows some values, as much again, into the second cache. The first is in use meanwhile.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static unsafe void After<T>(ReadOnlySpan<T> values)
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
