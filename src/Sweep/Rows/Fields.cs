using System.Runtime.CompilerServices;

namespace WalSweep.Sweep.Rows;

/// <summary>
/// Copies fields of one or more records into columns, starting at <paramref name="firstRow"/>. Column by column is faster than record by
/// record, because the CPU prefetches only a few streams at once.
/// </summary>
internal readonly ref struct Fields<TRecord>(ReadOnlySpan<TRecord> records, int firstRow)
    where TRecord : struct
{
    private readonly ReadOnlySpan<TRecord> _records = records;

    /// <param name="ofFirst">A reference to the field in the first record, not a copy.</param>
    /// <param name="column">The destination; bytes for flags and enumerations.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    public void Copy<TField, TValue>(ref readonly TField ofFirst, TValue[] column)
        where TField : struct
        where TValue : struct
    {
        ref var field = ref Unsafe.AsRef(in ofFirst);
        if ((nuint)Unsafe.ByteOffset(in _records[0], in Unsafe.As<TField, TRecord>(ref field)) >= (nuint)Unsafe.SizeOf<TRecord>()
            || Unsafe.SizeOf<TField>() != Unsafe.SizeOf<TValue>())
        {
            throw new ArgumentException("expected a field of the first record, as large as the values of the column", nameof(ofFirst));
        }

        var values = column.AsSpan(firstRow, _records.Length);
        Prefetch.NextBlock<TValue>(values);
        nint offset = 0;
        foreach (ref var value in values)
        {
            value = Unsafe.BitCast<TField, TValue>(Unsafe.AddByteOffset(ref field, offset));
            offset += Unsafe.SizeOf<TRecord>();
        }
    }
}
