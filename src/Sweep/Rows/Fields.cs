using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace WalSweep.Sweep.Rows;

/// <summary>
/// Copies fields of some records into columns. One column after the other is faster than one record after the other,
/// because the processor can fetch ahead for only a few columns at a time.
/// </summary>
/// <param name="records">At least one.</param>
/// <param name="firstRow">The place of the first record in each column.</param>
internal readonly ref struct Fields<TRecord>(ReadOnlySpan<TRecord> records, int firstRow)
    where TRecord : struct
{
    private readonly ReadOnlySpan<TRecord> _records = records;

    /// <summary>Copies one field of every record.</summary>
    /// <param name="ofFirst">That field in the first record itself, not in a copy of it.</param>
    /// <param name="column">Takes the values. Flags and enumerations go into columns of bytes.</param>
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
        ref var value = ref MemoryMarshal.GetReference(values);
        nint offset = 0, size = Unsafe.SizeOf<TRecord>(), index = 0;

        // Unrolled four times. Otherwise half of the instructions would be loop overhead.
        for (; index + 4 <= values.Length; index += 4, offset += 4 * size)
        {
            ref var from = ref Unsafe.As<TField, TValue>(ref Unsafe.AddByteOffset(ref field, offset));
            ref var to = ref Unsafe.Add(ref value, index);
            to = from;
            Unsafe.Add(ref to, 1) = Unsafe.AddByteOffset(ref from, size);
            Unsafe.Add(ref to, 2) = Unsafe.AddByteOffset(ref from, 2 * size);
            Unsafe.Add(ref to, 3) = Unsafe.AddByteOffset(ref from, 3 * size);
        }

        for (; index < values.Length; index++, offset += size)
        {
            Unsafe.Add(ref value, index) = Unsafe.BitCast<TField, TValue>(Unsafe.AddByteOffset(ref field, offset));
        }
    }
}
