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

    /// <summary>A release may count more than the one before. Receipts of the older one still open.</summary>
    [Fact]
    public void Counters_added_in_a_later_release_stay_zero_when_older_counts_are_loaded()
    {
        var (older, newer, sum) = (new Group([5, 0], []), new Group([1, 0], [7]), new Group([0, 0], [0]));
        sum.AddSaved(older.Save());
        Assert.Equal([5, 0, 0], sum.First.Concat(sum.Later));
        sum.AddSaved(newer.Save());
        Assert.Equal([6, 0, 7], sum.First.Concat(sum.Later));
        Assert.Throws<InvalidDataException>(() => new Group([0, 0], []).AddSaved(newer.Save()));
    }

    private sealed class Group(long[] first, long[] later) : CountGroup
    {
        public long[] First => first;

        public long[] Later => later;

        internal override IEnumerable<ICounts> LaterParts => later.Length == 0 ? [] : [Counters(later)];

        protected override IReadOnlyList<ICounts> Parts => [Counters(first)];
    }
}
