using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// A 128-bit hash of a list of numbers: NH, from Black et al., "UMAC: Fast and Secure Message Authentication", without the carries between
/// its halves. For random keys, two lists of n numbers collide with a probability of at most n · 2⁻⁶⁴.
/// </summary>
/// <remarks>
/// It is fast only in registers. So a method that is not inlined gets no reference to one, but returns a hash to add. Such parts share
/// their keys with the whole, so for them the bound is an estimate.
/// </remarks>
internal struct Fingerprint()
{
    /// <summary>Enough for a trial with the most terms.</summary>
    private static readonly (ulong One, ulong Other)[] _allKeys = [.. Enumerable.Range(0, 2048).Select(KeysOf)];

    // Precompiled code calls the runtime for a static field.
    private readonly (ulong One, ulong Other)[] _keys = _allKeys;
    private int _used;
    private ulong _low, _high;

    public readonly StateHash Value => new(_low, _high);

    /// <summary>Makes every bit of the result depend on all bits of a number (the finaliser of SplitMix64).</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ulong Mix(ulong bits)
    {
        bits = (bits ^ (bits >> 30)) * 0xBF58476D1CE4E5B9;
        bits = (bits ^ (bits >> 27)) * 0x94D049BB133111EB;
        return bits ^ (bits >> 31);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(double one, double other) => Add(BitConverter.DoubleToInt64Bits(one), BitConverter.DoubleToInt64Bits(other));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(double one, long other) => Add(BitConverter.DoubleToInt64Bits(one), other);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(StateHash part) => Add((long)part.Low, (long)part.High);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(long one, long other)
    {
        ref readonly var keys = ref _keys[_used++];
        _high += Math.BigMul((ulong)one + keys.One, (ulong)other + keys.Other, out var low);
        _low += low;
    }

    /// <summary>Packs up to eight flags into a number.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int Flags(bool a, bool b, bool c, bool d = false, bool e = false, bool f = false, bool g = false, bool h = false) =>
        (a ? 1 : 0) | (b ? 2 : 0) | (c ? 4 : 0) | (d ? 8 : 0) | (e ? 16 : 0) | (f ? 32 : 0) | (g ? 64 : 0) | (h ? 128 : 0);

    private static (ulong, ulong) KeysOf(int pair) => (KeyOf((2 * pair) + 1), KeyOf((2 * pair) + 2));

    private static ulong KeyOf(int number) => Mix((ulong)number * 0x9E3779B97F4A7C15);
}

/// <summary>The value of a <see cref="Fingerprint"/>: two sums, without a carry between them.</summary>
internal readonly record struct StateHash(ulong Low, ulong High)
{
    /// <summary>Whether it is the default, which stands for no state. Precompiled code calls a comparer for <c>==</c>.</summary>
    public bool IsNone => (Low | High) == 0;

    /// <summary>Its place in a table of 2 to this power entries.</summary>
    public int PlaceIn(int sizeBits) => (int)(Fingerprint.Mix(Low + High) >> (64 - sizeBits));
}
