using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace WalSweep.Analysis.Statistics;

/// <summary>Helps to count four values at once. NaN stands for a missing value. Results are the same on every processor.</summary>
internal static class FourValues
{
    /// <summary>The values of one column in four rows of a table. Rows beyond its end have NaN.</summary>
    /// <param name="table">The table, row by row.</param>
    /// <param name="index">Where the first value is.</param>
    /// <param name="columns">The length of a row, at least 1.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<double> OfColumn(ReadOnlySpan<double> table, long index, long columns)
    {
        if (index + (3 * columns) >= table.Length)
        {
            return Vector256.Create(OrNaN(table, index), OrNaN(table, index + columns), OrNaN(table, index + (2 * columns)), double.NaN);
        }

        ref var first = ref Unsafe.Add(ref MemoryMarshal.GetReference(table), (nint)index);
        var step = (nint)columns;
        return Vector256.Create(first, Unsafe.Add(ref first, step), Unsafe.Add(ref first, 2 * step), Unsafe.Add(ref first, 3 * step));
    }

    /// <summary>1 for each value that is there, 0 for NaN.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<long> OneIfPresent(Vector256<double> values) => Vector256.Equals(values, values).AsInt64() >>> 63;

    /// <summary>The smaller of each pair. If one is NaN, the result is the second.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<double> Min(Vector256<double> a, Vector256<double> b) =>
        Avx.IsSupported ? Avx.Min(a, b) : Vector256.ConditionalSelect(Vector256.LessThan(a, b), a, b);

    /// <summary>The larger of each pair. If one is NaN, the result is the second.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<double> Max(Vector256<double> a, Vector256<double> b) =>
        Avx.IsSupported ? Avx.Max(a, b) : Vector256.ConditionalSelect(Vector256.GreaterThan(a, b), a, b);

    /// <summary>
    /// Rounds numbers between −2⁵¹ and 2⁵¹, halves to even. All doubles near 1.5 · 2⁵² are whole numbers, and their bits
    /// count up by one, so an addition rounds and converts.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<long> Rounded(Vector256<double> numbers)
    {
        var shift = Vector256.Create(1.5 * (1L << 52));
        return (numbers + shift).AsInt64() - shift.AsInt64();
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static double OrNaN(ReadOnlySpan<double> table, long index) => index < table.Length ? table[(int)index] : double.NaN;
}
