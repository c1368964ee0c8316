using System.Diagnostics;
using WalSweep.Tests.Sweep.Parquet;

namespace WalSweep.Tests.Sweep.Rows;

/// <summary>A scan of a damaged part either reads the original values or fails with a one-line error, using little memory.</summary>
[Sampled]
public sealed class RowScanDamageTests(ITestOutputHelper output)
{
    private const long _mostAllocated = 12 << 20;

    private static readonly RowColumn[] _some =
    [
        RowColumns.Scenario, RowColumns.FirstOutageS, RowColumns.BacklogEntries, RowColumns.Ended, RowColumns.Path, RowColumns.Explicit,
        RowColumns.NeedlessRebuild,
        RowColumns.RecoveryS, RowColumns.LostEntries, RowColumns.LeakedEntries, RowColumns.Events,
    ];

    [Theory]
    [Heavy]
    [InlineData("slow-replay")]
    [InlineData("failover")]
    public void A_damaged_part_is_read_correctly_or_rejected(string name)
    {
        byte[] intact = new SimulatedPart(name, stored: 200).Bytes;
        var damaged = new DamagedSweep(intact);
        int whole = damaged.Read(intact, out _, out _)!.Value, count = TestSample.Size(small: 200, full: 3_000, longest: 300_000);
        var tally = new Tally();
        foreach (int seed in Enumerable.Range(TestSample.Seed, count))
        {
            var random = new Random(seed);
            byte[] file = seed % 5 == 0 ? intact[..random.Next(intact.Length)] : Mutation.Of(intact, random);
            int? read = Measured(damaged, file, seed, tally);
            Assert.True(read is null || read == whole, $"seed {seed}: other values were read without an error");
        }

        Report(tally, "checksums as they were");
        Assert.InRange(tally.Refused, count / 4, count);
    }

    [Theory]
    [InlineData("slow-replay")]
    [InlineData("failover")]
    [Heavy]
    public void A_damaged_part_with_valid_checksums_is_read_or_rejected_within_bounded_work(string name)
    {
        // With recomputed checksums the values may differ, but must still be whole scenarios in order.
        byte[] intact = new SimulatedPart(name, stored: 200).Bytes;
        List<ForgedPage.Page> pages = [.. ForgedPage.PagesOf(intact).Where(page => page.ContentBytes > 0)];
        var damaged = new DamagedSweep(intact);
        int count = TestSample.Size(small: 100, full: 2_000, longest: 200_000);
        var tally = new Tally();
        foreach (int seed in Enumerable.Range(TestSample.Seed, count))
        {
            var random = new Random(seed);
            byte[] file = seed % 2 == 0
                ? ForgedPage.Damage(intact, pages[random.Next(pages.Count)], random)
                : ForgedFooter.Of(Mutation.Of(intact, random));
            Measured(damaged, file, seed, tally);
        }

        Report(tally, "checksums recomputed");
        Assert.InRange(tally.Refused, count / 10, count);
    }

    private static int? Measured(DamagedSweep damaged, byte[] file, int seed, Tally tally)
    {
        long before = GC.GetAllocatedBytesForCurrentThread(), start = Stopwatch.GetTimestamp();
        int? read = damaged.Read(file, out string message, out long rows);
        long allocated = GC.GetAllocatedBytesForCurrentThread() - before;
        tally.Add(read is null, allocated, rows, Stopwatch.GetElapsedTime(start));
        Assert.True(rows <= MostRows(file), $"seed {seed}: {rows} rows read of a file of {file.Length} bytes");
        Assert.True(allocated < _mostAllocated, $"seed {seed}: {allocated} bytes allocated for a file of {file.Length}");
        Assert.True(read is not null || (message.StartsWith("part 1: ", StringComparison.Ordinal) && !message.Contains('\n')),
            $"seed {seed}: {message}");
        return read;
    }

    /// <summary>
    /// Limits the work without using a clock. Scenario numbers ascend, so each row takes at least one bit of the file. If a forged file
    /// claims more rows, at most one extra batch is read.
    /// </summary>
    private static long MostRows(byte[] file) => (8L * file.Length) + TableCursor.BatchRows;

    private void Report(Tally tally, string what) => output.WriteLine(string.Create(CultureInfo.InvariantCulture,
        $"{tally.Count} damaged files, {what}: {tally.Refused} refused; at most {tally.MostAllocated} bytes allocated, {tally.MostRows} "
            + $"rows, {tally.Longest.TotalMilliseconds:F1} ms"));

    private sealed class Tally
    {
        public int Count { get; private set; }

        public int Refused { get; private set; }

        public long MostAllocated { get; private set; }

        public long MostRows { get; private set; }

        public TimeSpan Longest { get; private set; }

        public void Add(bool isRefused, long allocated, long rows, TimeSpan took)
        {
            MostRows = Math.Max(MostRows, rows);
            Count++;
            Refused += isRefused ? 1 : 0;
            MostAllocated = Math.Max(MostAllocated, allocated);
            Longest = took > Longest ? took : Longest;
        }
    }

    /// <summary>A sweep of two files, of which the first is intact.</summary>
    private sealed class DamagedSweep
    {
        private readonly RowScan _scan;
        private byte[] _second;

        public DamagedSweep(byte[] intact)
        {
            _second = intact;
            _scan = RowScan.Open(["part 0", "part 1"], index => RowReader.Open(index == 0 ? intact : _second, $"part {index}"));
        }

        /// <summary>
        /// Scans this file as the second one, on this thread so that allocations can be measured. Returns a digest of its values, or
        /// null and the error message.
        /// </summary>
        public int? Read(byte[] file, out string message, out long rows)
        {
            (_second, message) = (file, "");
            var digest = new RowDigest(_some.Length);
            try
            {
                Assert.Equal(new ScanFile(_scan, _some).Read(1, digest, () => true).Rows, digest.Rows);
                return digest.Value;
            }
            catch (ParquetFormatException error)
            {
                message = error.Message;
                return null;
            }
            finally
            {
                rows = digest.Rows;
            }
        }
    }
}
