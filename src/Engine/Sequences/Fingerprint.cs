using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// A 128-bit hash of a list of numbers: NH, from Black et al., "UMAC: Fast and Secure Message Authentication". For random keys, two lists
/// of the same length collide with a probability of at most 2⁻⁶⁴.
/// </summary>
internal struct Fingerprint
{
    /// <summary>Enough for a trial with the most terms.</summary>
    private static readonly ulong[] _keys = Keys(4096);

    private int _used;
    private ulong _low, _high;

    public readonly StateHash Value => new(_low, _high);

    /// <summary>Makes every bit of the result depend on all bits of a number (the finaliser of SplitMix64).</summary>
    public static ulong Mix(ulong bits)
    {
        bits = (bits ^ (bits >> 30)) * 0xBF58476D1CE4E5B9;
        bits = (bits ^ (bits >> 27)) * 0x94D049BB133111EB;
        return bits ^ (bits >> 31);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(double one, double other)
    {
        var high = Math.BigMul(
            BitConverter.DoubleToUInt64Bits(one) + _keys[_used], BitConverter.DoubleToUInt64Bits(other) + _keys[_used + 1], out var low);
        _low += low;
        _high += high + (_low < low ? 1UL : 0);
        _used += 2;
    }

    /// <summary>Packs up to eight flags into a number.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int Flags(bool a, bool b, bool c, bool d = false, bool e = false, bool f = false, bool g = false, bool h = false) =>
        (a ? 1 : 0) | (b ? 2 : 0) | (c ? 4 : 0) | (d ? 8 : 0) | (e ? 16 : 0) | (f ? 32 : 0) | (g ? 64 : 0) | (h ? 128 : 0);

    private static ulong[] Keys(int count) => [.. Enumerable.Range(1, count).Select(number => Mix((ulong)number * 0x9E3779B97F4A7C15))];
}

/// <summary>The value of a <see cref="Fingerprint"/>. It is no UInt128, because .NET 10 cannot precompile methods that use one.</summary>
internal readonly record struct StateHash(ulong Low, ulong High);
