using System.Runtime.CompilerServices;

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
        if ((nuint)Unsafe.ByteOffset(in _records[0], in Unsafe.As<TField, TRecord>(ref field)) >= (nuint)Unsafe.SizeOf<TRecord>())
        {
            throw new ArgumentException("expected a field of the first record", nameof(ofFirst));
        }

        nint offset = 0;
        foreach (ref var value in column.AsSpan(firstRow, _records.Length))
        {
            value = Unsafe.BitCast<TField, TValue>(Unsafe.AddByteOffset(ref field, offset));
            offset += Unsafe.SizeOf<TRecord>();
        }
    }
}
