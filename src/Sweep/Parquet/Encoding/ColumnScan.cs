using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace WalSweep.Sweep.Parquet;

/// <summary>
/// Single-pass column statistics. Fixed-length vectors and order-independent operations give the same results on every CPU.
/// </summary>
internal static class ColumnScan
{
    /// <summary>
    /// Copies doubles, replacing −0 with +0. Counts as repeats the values that equal 0, their predecessor, or the value one run earlier.
    /// </summary>
    /// <returns>False, with undefined results, if a value is NaN.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static bool CopyDoubles(
        ReadOnlySpan<double> source, Span<double> target, int runLength, out double min, out double max, out int repeats)
    {
        int count = source.Length;
        target = target[..count];
        ref double from = ref MemoryMarshal.GetReference(source);
        ref double to = ref MemoryMarshal.GetReference(target);
        Vector256<double> lows = Vector256.Create(double.PositiveInfinity), highs = -lows, ordered = Vector256<double>.AllBitsSet;
        Vector256<long> same = default;
        int head = Math.Min(runLength, count), i = head;
        for (; i + 4 <= count; i += 4)
        {
            Vector256<double> values = Vector256.LoadUnsafe(ref from, (nuint)i) + Vector256<double>.Zero;
            Vector256<double> last = Vector256.LoadUnsafe(ref from, (nuint)i - 1);
            Vector256<double> before = Vector256.LoadUnsafe(ref from, (nuint)(i - runLength));
            lows = Vector256.MinNative(lows, values);
            highs = Vector256.MaxNative(highs, values);
            ordered &= Vector256.Equals(values, values);
            same -= (Vector256.Equals(values, last) | Vector256.Equals(values, before) | Vector256.Equals(values, Vector256<double>.Zero))
                .AsInt64();
            values.StoreUnsafe(ref to, (nuint)i);
        }

        // Reduce the vectors before any call, or the JIT spills them to the stack inside the loop.
        min = Branchless.Min(Branchless.Min(lows[0], lows[1]), Branchless.Min(lows[2], lows[3]));
        max = Branchless.Max(Branchless.Max(highs[0], highs[1]), Branchless.Max(highs[2], highs[3]));
        repeats = (int)Vector256.Sum(same);
        bool hasNaN = ordered.AsInt64() != Vector256<long>.AllBitsSet;
        for (; i < count; i++)
        {
            TakeOne(source, target, i, runLength, ref min, ref max, ref repeats, ref hasNaN);
        }

        for (i = 0; i < head; i++)
        {
            TakeOne(source, target, i, runLength, ref min, ref max, ref repeats, ref hasNaN);
        }

        return !hasNaN;
    }

    /// <summary>
    /// Finds the row that each value repeats: its predecessor, or else the row one run earlier. A new value maps to its own row.
    /// Zero maps to <c>values.Length</c>.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void FindSources(ReadOnlySpan<ulong> values, int runLength, Span<int> sources)
    {
        ref ulong first = ref MemoryMarshal.GetReference(values);
        int head = Math.Min(runLength, values.Length), row = head;
        var (rows, run, ofZero) = (Vector256.CreateSequence(row, 1), Vector256.Create(runLength), Vector256.Create(values.Length));
        for (; row + 8 <= values.Length; row += 8, rows += Vector256.Create(8))
        {
            var (low, high) = (Vector256.LoadUnsafe(ref first, (nuint)row), Vector256.LoadUnsafe(ref first, (nuint)row + 4));
            var found = rows - (run & Match(low, high, ref Unsafe.Add(ref first, row - runLength)));
            found = Vector256.ConditionalSelect(Match(low, high, ref Unsafe.Add(ref first, row - 1)), rows - Vector256<int>.One, found);
            var isZero = Vector256.Narrow(Vector256.Equals(low, Vector256<ulong>.Zero), Vector256.Equals(high, Vector256<ulong>.Zero));
            Vector256.ConditionalSelect(isZero.AsInt32(), ofZero, found).CopyTo(sources[row..]);
        }

        for (; row < values.Length; row++)
        {
            sources[row] = SourceOf(values, row, runLength);
        }

        for (row = 0; row < head; row++)
        {
            sources[row] = SourceOf(values, row, runLength);
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        static Vector256<int> Match(Vector256<ulong> low, Vector256<ulong> high, ref ulong others) => Vector256.Narrow(
            Vector256.Equals(low, Vector256.LoadUnsafe(ref others)), Vector256.Equals(high, Vector256.LoadUnsafe(ref others, 4))).AsInt32();
    }

    /// <summary>Needs at least one value.</summary>
    public static void Extremes<T>(ReadOnlySpan<T> values, out T min, out T max)
        where T : struct, IBinaryInteger<T>, IMinMaxValue<T>
    {
        // Many columns are constant, and skipping equal values is much faster than comparing them.
        min = max = values[0];
        int i = values.IndexOfAnyExcept(min);
        if (i < 0)
        {
            return;
        }

        int lanes = Vector256<T>.Count;
        Vector256<T> lows = Vector256.Create(min), highs = Vector256.Create(max);
        for (; i + lanes <= values.Length; i += lanes)
        {
            Vector256<T> some = Vector256.LoadUnsafe(ref MemoryMarshal.GetReference(values), (nuint)i);
            lows = Vector256.Min(lows, some);
            highs = Vector256.Max(highs, some);
        }

        for (; i < values.Length; i++)
        {
            min = T.Min(min, values[i]);
            max = T.Max(max, values[i]);
        }

        for (int lane = 0; lane < lanes; lane++)
        {
            min = T.Min(min, lows[lane]);
            max = T.Max(max, highs[lane]);
        }
    }

    /// <summary>Subtracts the minimum from each value. Differences must be below 256.</summary>
    public static void Offsets<T>(ReadOnlySpan<T> values, T min, Span<byte> offsets)
        where T : struct, IBinaryInteger<T>
    {
        int i = 0;
        if (typeof(T) == typeof(int))
        {
            Vector256<int> least = Vector256.Create(int.CreateTruncating(min));
            ref int from = ref MemoryMarshal.GetReference(MemoryMarshal.Cast<T, int>(values));
            for (; i + 32 <= values.Length && i + 32 <= offsets.Length; i += 32)
            {
                Vector256<ushort> low = Vector256.Narrow(
                    (Vector256.LoadUnsafe(ref from, (nuint)i) - least).AsUInt32(),
                    (Vector256.LoadUnsafe(ref from, (nuint)i + 8) - least).AsUInt32());
                Vector256<ushort> high = Vector256.Narrow(
                    (Vector256.LoadUnsafe(ref from, (nuint)i + 16) - least).AsUInt32(),
                    (Vector256.LoadUnsafe(ref from, (nuint)i + 24) - least).AsUInt32());
                Vector256.Narrow(low, high).StoreUnsafe(ref MemoryMarshal.GetReference(offsets), (nuint)i);
            }
        }

        for (; i < values.Length; i++)
        {
            offsets[i] = byte.CreateTruncating(values[i] - min);
        }
    }

    /// <summary>In the first run, row 0 stands in for the row one run earlier.</summary>
    private static int SourceOf(ReadOnlySpan<ulong> values, int row, int runLength)
    {
        if (values[row] == 0)
        {
            return values.Length;
        }

        if (row > 0 && values[row] == values[row - 1])
        {
            return row - 1;
        }

        var before = Math.Max(row - runLength, 0);
        return values[row] == values[before] ? before : row;
    }

    private static void TakeOne(
        ReadOnlySpan<double> source, Span<double> target, int i, int runLength, ref double min, ref double max, ref int repeats,
        ref bool hasNaN)
    {
        double value = source[i] + 0.0;
        target[i] = value;
        hasNaN |= double.IsNaN(value);
        min = Math.Min(min, value);
        max = Math.Max(max, value);
        repeats += value == 0 || (i > 0 && value == source[i - 1]) || (i >= runLength && value == source[i - runLength]) ? 1 : 0;
    }
}
