namespace WalSweep.Sweep.Parquet;

/// <summary>
/// Parquet's DELTA_BINARY_PACKED: the first value, then blocks of 128 deltas, each minus its block's smallest. A block has four
/// miniblocks of 32, each with its own bit width.
/// </summary>
internal sealed class DeltaEncoder
{
    public const int BlockSize = 128;

    public const int Miniblocks = 4;

    public const int MiniblockSize = BlockSize / Miniblocks;

    /// <summary>The widest value range, in bits. A delta then needs at most 56, and fits one word at any bit offset.</summary>
    public const int MaxBits = 55;

    private readonly long[] _deltas = new long[BlockSize];

    public void Encode(ReadOnlySpan<long> values, ByteBuffer output)
    {
        output.WriteVarint(BlockSize);
        output.WriteVarint(Miniblocks);
        output.WriteVarint((ulong)values.Length);
        output.WriteZigzag(values.IsEmpty ? 0 : values[0]);
        for (int start = 1; start < values.Length; start += BlockSize)
        {
            int count = Math.Min(BlockSize, values.Length - start);
            long min = long.MaxValue;
            for (int i = 0; i < count; i++)
            {
                _deltas[i] = values[start + i] - values[start + i - 1];
                min = Math.Min(min, _deltas[i]);
            }

            WriteBlock(count, min, output);
        }
    }

    private void WriteBlock(int count, long min, ByteBuffer output)
    {
        Span<long> deltas = _deltas;
        deltas[count..].Fill(min);
        output.WriteZigzag(min);
        int widths = output.Length;
        output.WriteUInt32(0);
        for (int m = 0; m < Miniblocks && m * MiniblockSize < count; m++)
        {
            Span<long> mini = deltas.Slice(m * MiniblockSize, MiniblockSize);
            long all = 0;
            foreach (ref long delta in mini)
            {
                delta -= min;
                all |= delta;
            }

            int width = BitPacker.BitsFor((ulong)all);
            output.Written[widths + m] = (byte)width;
            BitPacker.Pack<long>(mini, width, output);
        }
    }
}
