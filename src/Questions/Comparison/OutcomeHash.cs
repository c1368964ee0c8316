using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Rows;

namespace WalSweep.Questions.Comparison;

/// <summary>
/// Reduces a row's outcome columns to 64 bits, since keeping them all would take too much memory. Each step is reversible, so two rows
/// that differ in one column never get the same hash.
/// </summary>
internal static class OutcomeHash
{
    private const ulong _oddFactor = 0x9E3779B97F4A7C15;
    private const int _halfBits = 32;

    /// <summary>Hashes the first <paramref name="columns"/> of each row.</summary>
    public static void Fill(Span<ulong> hashes, RowCursor batch, int columns)
    {
        hashes.Clear();
        for (var index = 0; index < columns; index++)
        {
            var column = batch[index];
            switch (column.Column.Type)
            {
                case ColumnType.Int32:
                    Mix<int>(hashes, column.Int32s, column);
                    break;
                case ColumnType.Int64:
                    Mix<long>(hashes, column.Int64s, column);
                    break;
                case ColumnType.Double:
                    Mix<long>(hashes, MemoryMarshal.Cast<double, long>(column.Doubles.AsSpan()), column);
                    break;
                default:
                    Mix<byte>(hashes, column.Bytes, column);
                    break;
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Mix<T>(Span<ulong> hashes, ReadOnlySpan<T> values, ColumnBuffer column)
        where T : IBinaryInteger<T>
    {
        // A NULL is read as NaN among doubles, but as 0 among integers.
        var hidesNulls = column.Column.IsOptional && column.Column.Type != ColumnType.Double;
        for (var row = 0; row < hashes.Length; row++)
        {
            var value = hidesNulls && !column.IsValid(row) ? ulong.MaxValue : ulong.CreateTruncating(values[row]);
            var product = (hashes[row] ^ value) * _oddFactor;
            hashes[row] = product ^ (product >> _halfBits);
        }
    }
}
