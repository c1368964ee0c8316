using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace WalSweep.Engine;

/// <summary>
/// An inline array for hot paths. C# indexes a bare one through a generated class, and precompiled code asks the runtime before each
/// access whether that class is initialised. That makes a trial 2 to 4 % slower.
/// </summary>
/// <typeparam name="TArray">An inline array of <typeparamref name="T"/>.</typeparam>
/// <typeparam name="T">Its elements.</typeparam>
internal struct Slots<TArray, T>
    where TArray : unmanaged
    where T : unmanaged
{
    [SuppressMessage("Style", "IDE0044", Justification = "The indexer writes to it.")]
    private TArray _array;

    [UnscopedRef]
    public readonly Span<T> All
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => MemoryMarshal.CreateSpan(ref Unchecked(0), Unsafe.SizeOf<TArray>() / Unsafe.SizeOf<T>());
    }

    [UnscopedRef]
    public readonly ref T this[int index]
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => ref All[index];
    }

    /// <summary>Without a bounds check.</summary>
    [UnscopedRef]
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly ref T Unchecked(int index) => ref Unsafe.Add(ref Unsafe.As<TArray, T>(ref Unsafe.AsRef(in _array)), (uint)index);
}
