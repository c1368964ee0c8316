namespace WalSweep.Tests.Sweep.Parquet;

/// <summary>Checks the encodings against bit-by-bit implementations of their definitions.</summary>
public sealed class EncodingTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(5)]
    [InlineData(8)]
    [InlineData(9)]
    [InlineData(13)]
    [InlineData(16)]
    [InlineData(17)]
    [InlineData(31)]
    public void The_hybrid_encoding_matches_a_naive_decoder(int width)
    {
        var random = new Random(width);
        for (int round = 0; round < 200; round++)
        {
            int[] codes = Codes(random, width);
            var output = new ByteBuffer(64);
            HybridEncoder.Encode<int>(codes, width, output);
            CheckHybrid(codes, width, output);
            if (width <= 8)
            {
                output.Truncate();
                HybridEncoder.Encode<byte>([.. codes.Select(c => (byte)c)], width, output);
                CheckHybrid(codes, width, output);
            }

            if (width == 1)
            {
                ulong[] bitmap = new ulong[(codes.Length + 63) >> 6];
                codes.Index().ToList().ForEach(pair => bitmap[pair.Index >> 6] |= (ulong)pair.Item << (pair.Index & 63));
                output.Truncate();
                HybridEncoder.EncodeBits(bitmap, codes.Length, output);
                CheckHybrid(codes, width, output);
            }
        }
    }

    [Fact]
    public void The_delta_encoding_matches_a_naive_decoder()
    {
        var random = new Random(3);
        for (int round = 0; round < 400; round++)
        {
            int bits = random.Next(1, DeltaEncoder.MaxBits + 1);
            long[] values =
                [.. Enumerable.Range(0, random.Next(0, 600)).Select(i => round % 3 == 0 ? i / 3 : random.NextInt64() >> (63 - bits))];
            var output = new ByteBuffer(64);
            new DeltaEncoder().Encode(values, output);
            Assert.Equal(values, NaiveDecoders.Delta(output.Written));
        }
    }

    [Fact]
    public void Column_scans_find_the_minimum_maximum_and_repeats_at_any_length()
    {
        var random = new Random(4);
        for (int length = 1; length < 100; length++)
        {
            double[] values = [.. Enumerable.Range(0, length).Select(_ => random.Next(5) - 2 + (random.Next(2) * 0.5))];
            double[] copy = new double[length];
            Assert.True(ColumnScan.CopyDoubles(values, copy, 3, out double min, out double max, out int repeats));
            Assert.Equal((values.Min(), values.Max()), (min, max));
            Assert.Equal(values.Where((v, i) => v == 0 || (i > 0 && v == values[i - 1]) || (i > 2 && v == values[i - 3])).Count(), repeats);
            values[random.Next(length)] = double.NaN;
            Assert.False(ColumnScan.CopyDoubles(values, copy, 3, out _, out _, out _));

            long[] wholes = [.. Enumerable.Range(0, length).Select(_ => random.NextInt64(long.MinValue, long.MaxValue))];
            ColumnScan.Extremes<long>(wholes, out long least, out long greatest);
            Assert.Equal((wholes.Min(), wholes.Max()), (least, greatest));
        }
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(12)]
    public void A_repeated_value_is_traced_to_its_predecessor_or_else_to_the_run_before(int runLength)
    {
        var random = new Random(runLength);
        for (int length = 1; length < 100; length++)
        {
            // The values differ only in their upper half.
            ulong[] values = [.. Enumerable.Range(0, length).Select(_ => (ulong)random.Next(4) << 40)];
            int[] sources = new int[length];
            ColumnScan.FindSources(values, runLength, sources);
            var expected = values.Select((value, row) => value == 0
                ? length
                : new[] { row - 1, row - runLength, row }.Select(other => Math.Max(other, 0)).First(other => values[other] == value));
            Assert.Equal(expected, sources);
        }
    }

    private static int[] Codes(Random random, int width)
    {
        int length = random.Next(0, 300), value = 0, left = 0;
        bool isLumpy = random.Next(2) == 0;
        return [.. Enumerable.Range(0, length).Select(_ =>
        {
            if (left-- <= 0)
            {
                value = random.Next(int.MaxValue) >> (31 - width);
                left = isLumpy ? random.Next(random.Next(3) == 0 ? 90 : 4) : 0;
            }

            return value;
        })];
    }

    private static void CheckHybrid(int[] codes, int width, ByteBuffer output)
    {
        Assert.Equal(codes, NaiveDecoders.Hybrid(output.Written, width, codes.Length));
        Assert.True(output.Length <= 5 + BitPacker.BytesFor(codes.Length + 7, width), "longer than packing alone");
    }
}
