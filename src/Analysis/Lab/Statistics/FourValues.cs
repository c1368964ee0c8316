using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace WalSweep.Analysis.Statistics;

/// <summary>Vector helpers for counting four values at once. NaN means missing. Results are identical on every processor.</summary>
internal static class FourValues
{
    /// <summary>Four consecutive values of one column of a row-major table, starting at an index. Rows past the end give NaN.</summary>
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

    /// <summary>1 for each value, 0 for NaN.</summary>
    public static Vector256<long> OneIfPresent(Vector256<double> values) => Vector256.Equals(values, values).AsInt64() >>> 63;

    /// <summary>The smaller of each pair. If one is NaN, the result is the second.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<double> Min(Vector256<double> a, Vector256<double> b) =>
        Avx.IsSupported ? Avx.Min(a, b) : Vector256.Create(Min(a.GetLower(), b.GetLower()), Min(a.GetUpper(), b.GetUpper()));

    /// <summary>The larger of each pair. If one is NaN, the result is the second.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<double> Max(Vector256<double> a, Vector256<double> b) =>
        Avx.IsSupported ? Avx.Max(a, b) : Vector256.Create(Max(a.GetLower(), b.GetLower()), Max(a.GetUpper(), b.GetUpper()));

    /// <summary>One half of the four. ARM's own minimum would give other bits for NaN and for the two zeros.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector128<double> Min(Vector128<double> a, Vector128<double> b) =>
        Vector128.ConditionalSelect(Vector128.LessThan(a, b), a, b);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector128<double> Max(Vector128<double> a, Vector128<double> b) =>
        Vector128.ConditionalSelect(Vector128.GreaterThan(a, b), a, b);

    private static double OrNaN(ReadOnlySpan<double> table, long index) => index < table.Length ? table[(int)index] : double.NaN;
}
