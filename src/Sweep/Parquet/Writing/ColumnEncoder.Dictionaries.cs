using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace WalSweep.Sweep.Parquet;

/// <content>
/// Dictionaries without a hash table. Rows repeat in known ways, so a dictionary is a constant, a small range, one entry per run,
/// or the values that differ from earlier rows.
/// </content>
internal sealed partial class ColumnEncoder
{
    // Above this share of the plain size, finding repeats takes longer than writing the bytes.
    private const double _worthwhile = 0.7;

    private readonly ByteBuffer _runIndices = new(64);
    private int _runIndicesRows = -1;
    private int[] _indices = [];

    /// <summary>Writes a dictionary of consecutive integers.</summary>
    private void WriteRange<T>(T min, int range)
        where T : unmanaged, IBinaryInteger<T>
    {
        DictionaryCount = range + 1;
        Span<T> entries = MemoryMarshal.Cast<byte, T>(Dictionary.Append(DictionaryCount * Unsafe.SizeOf<T>()));
        for (int i = 0; i < entries.Length; i++)
        {
            entries[i] = min + T.CreateTruncating(i);
        }
    }

    /// <summary>Writes indices for <see cref="WriteRange"/>: each value minus the minimum.</summary>
    private void WriteOffsets<T>(ReadOnlySpan<T> values, T min, int range)
        where T : unmanaged, IBinaryInteger<T>
    {
        if (range == 0)
        {
            WriteConstant();
        }
        else if (range < 256)
        {
            Span<byte> codes = ByteBuffer.Sized(ref _byteScratch, values.Length);
            ColumnScan.Offsets(values, min, codes);
            WriteCodes<byte>(codes);
        }
        else
        {
            Span<int> indices = ByteBuffer.Sized(ref _indices, values.Length);
            for (int i = 0; i < indices.Length; i++)
            {
                indices[i] = int.CreateTruncating(values[i] - min);
            }

            WriteCodes<int>(indices);
        }
    }

    /// <summary>Writes indices for a one-entry dictionary. They are one bit wide, because some readers do not expect zero.</summary>
    private void WriteConstant()
    {
        Encoding = PageEncoding.RleDictionary;
        DictionaryCount = 1;
        Data.WriteByte(1);
        HybridEncoder.WriteRun(0, _rows - (int)Statistics.NullCount, 1, Data);
    }

    /// <summary><see cref="DictionaryCount"/> must already be set.</summary>
    private void WriteIndices(ReadOnlySpan<int> indices)
    {
        if (DictionaryCount > 256)
        {
            WriteCodes(indices);
            return;
        }

        Span<byte> codes = ByteBuffer.Sized(ref _byteScratch, indices.Length);
        ColumnScan.Offsets(indices, 0, codes);
        WriteCodes<byte>(codes);
    }

    private void WriteCodes<T>(ReadOnlySpan<T> codes)
        where T : unmanaged, IBinaryInteger<T>
    {
        Encoding = PageEncoding.RleDictionary;
        int width = Math.Max(1, BitPacker.BitsFor((ulong)DictionaryCount - 1));
        Data.WriteByte((byte)width);
        HybridEncoder.Encode(codes, width, Data);
    }

    /// <summary>
    /// Writes indices for a dictionary with one entry per run. They are the same for all such columns, so they are cached.
    /// </summary>
    private void WriteRunIndices()
    {
        Encoding = PageEncoding.RleDictionary;
        if (_runIndicesRows != _rows)
        {
            int width = Math.Max(1, BitPacker.BitsFor((ulong)DictionaryCount - 1));
            _runIndices.Truncate();
            _runIndices.WriteByte((byte)width);
            for (int run = 0; run < DictionaryCount; run++)
            {
                HybridEncoder.WriteRun(run, Math.Min(_runLength, _rows - (run * _runLength)), width, _runIndices);
            }

            _runIndicesRows = _rows;
        }

        Data.Write(_runIndices.Written);
    }

    private static bool IsWorthADictionary(int count, int repeats)
    {
        long entries = count - repeats + 1;
        return (entries * sizeof(double))
            + BitPacker.BytesFor(count, BitPacker.BitsFor((ulong)entries)) < _worthwhile * sizeof(double) * count;
    }

    /// <summary>
    /// Builds a dictionary and returns the indices. Its entries are zero and each value that differs from its predecessor and from the
    /// value one run earlier. Outcomes repeat that way: within a scenario, across scenarios for one version, and as zero.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private ReadOnlySpan<int> FindRepeats(ReadOnlySpan<ulong> values)
    {
        // Replace each source row with its dictionary index. Zeros point to an extra last element, which holds 0.
        Span<int> indices = ByteBuffer.Sized(ref _indices, values.Length + 1);
        Span<ulong> entries = MemoryMarshal.Cast<byte, ulong>(Dictionary.Append((values.Length + 1) * sizeof(ulong)));
        ColumnScan.FindSources(values, _runLength, indices);
        (entries[0], indices[^1]) = (0, 0);
        int count = 1;
        for (int row = 0; row < values.Length; row++)
        {
            // Every value is written as a new entry, but only a new one is kept. A branch would often be mispredicted.
            // A new value is its own source, so it reads back the count.
            ref int index = ref indices[row];
            int source = index;
            entries[count] = values[row];
            index = count;
            index = indices[source];
            count += source == row ? 1 : 0;
        }

        DictionaryCount = count;
        Dictionary.Truncate(count * sizeof(ulong));
        return indices[..^1];
    }
}
