using FsCheck;
using FsCheck.Fluent;
using WalSweep.Tests.Analysis.Counting;

namespace WalSweep.Tests.Analysis.Statistics;

[Sampled]
public sealed class CountWriterTests
{
    private static readonly Gen<long> _count = Gen.OneOf(
        Gen.Constant(0L), Gen.Constant(0L), Gen.Choose(1, 300).Select(n => (long)n), Gen.Constant(long.MaxValue),
        Gen.Choose(0, 62).Select(n => 1L << n));

    [Fact]
    public void Counts_are_read_back_as_written() => Prop.ForAll(
        _count.ListOf().ToArbitrary(),
        counts =>
        {
            var writer = new CountWriter();
            writer.Write([.. counts]);
            writer.WriteDouble(double.NaN);
            writer.Write(7);
            var reader = new CountReader(writer.ToArray());
            long[] read = new long[counts.Count];
            reader.AddTo(read);
            Assert.Equal(counts, read);
            Assert.True(double.IsNaN(reader.ReadDouble()));
            Assert.Equal(7, reader.Read());
            reader.End();
        }).Check(Seeds.Fixed);

    [Fact]
    public void A_long_run_of_zeros_takes_four_bytes()
    {
        var writer = new CountWriter();
        writer.Write(new long[100_000]);
        Assert.Equal(4, writer.ToArray().Length);
    }

    [Fact]
    public void Random_bytes_never_hang_or_crash_the_reader() => Prop.ForAll(
        Gen.Choose(0, 255).Select(n => (byte)n).ArrayOf().ToArbitrary(),
        bytes =>
        {
            var reader = new CountReader(bytes);
            try
            {
                for (int i = 0; i < 1000; i++)
                {
                    Assert.InRange(reader.Read(), 0, long.MaxValue);
                }
            }
            catch (InvalidDataException)
            {
                // Any input must give either counts or this exception.
            }
        }).Check(Seeds.Fixed);

    [Theory]
    [InlineData(new byte[] { })]
    [InlineData(new byte[] { 0x80 })]
    [InlineData(new byte[] { 0, 0 })]
    [InlineData(new byte[] { 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0x7F })]
    public void Truncated_or_malformed_bytes_are_rejected(byte[] bytes) =>
        Assert.Throws<InvalidDataException>(() => new CountReader(bytes).Read());

    [Fact]
    public void Trailing_bytes_are_rejected() => Assert.Throws<InvalidDataException>(() => new CountReader([1]).End());

    [Fact]
    public void Copying_and_skipping_can_end_within_a_run_of_zeros()
    {
        var reader = new CountReader([7, 0, 5, 9, 0, 3]);
        var writer = new CountWriter();
        reader.Copy(3, writer);
        reader.Skip(2);
        reader.Copy(3, writer);
        Assert.Equal([7, 0, 3, 9, 0, 1], writer.ToArray());
        Assert.False(reader.IsAtEnd);
    }

    [Fact]
    public void Bytes_that_are_shorter_than_their_length_are_rejected() =>
        Assert.Throws<InvalidDataException>(() => new CountReader([3, 1, 2]).ReadBytes());
}
