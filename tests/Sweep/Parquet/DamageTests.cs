namespace WalSweep.Tests.Sweep.Parquet;

/// <summary>The reader rejects a damaged file with one kind of error, quickly and with little memory.</summary>
[Sampled]
public sealed class DamageTests
{
    /// <summary>A small table with every type and encoding that we write.</summary>
    private static readonly TestTable _small = TestTables.Named().Single(t => t.Name == "runs_of_3_small");

    /// <summary>An odd stride goes through all eight places in a byte. A stride of 7 also goes through every byte.</summary>
    private static int BitStride => TestSample.Size(small: 101, full: 7, longest: 1);

    [Theory]
    [Heavy]
    [InlineData("runs_of_3_small")]
    [InlineData("extremes")]
    [InlineData("all_null")]
    public void A_flipped_bit_never_changes_the_values_that_are_read(string name)
    {
        TestTable table = TestTables.Named().Single(t => t.Name == name);
        byte[] file = table.Write();
        string whole = ReadAll(file);
        HashSet<int> headers = HeaderBytes(file);
        for (int bit = 0; bit < file.Length * 8; bit += BitStride)
        {
            file[bit >> 3] ^= (byte)(1 << (bit & 7));
            string? read = TryReadAll(file, out _);
            Assert.True(read is null || read == whole, $"bit {bit} flipped: other values or statistics read without an error");

            // A flip may go unnoticed only in an unused part of a page header, such as the level encoding of a page without levels.
            Assert.True(read is null || headers.Contains(bit >> 3), $"bit {bit} flipped: not noticed");
            file[bit >> 3] ^= (byte)(1 << (bit & 7));
        }
    }

    [Fact]
    [Heavy]
    public void A_flipped_bit_of_a_compressed_file_is_detected()
    {
        byte[] file = _small.WriteCompressed();
        ReadAll(file);
        for (int bit = 0; bit < file.Length * 8; bit += BitStride)
        {
            file[bit >> 3] ^= (byte)(1 << (bit & 7));
            Assert.True(TryReadAll(file, out _) is null, $"bit {bit} flipped: not noticed");
            file[bit >> 3] ^= (byte)(1 << (bit & 7));
        }
    }

    [Fact]
    public void A_compressed_page_that_claims_a_gigabyte_is_rejected()
    {
        byte[] file = _small.WriteCompressed();
        ForgedPage.Page page = ForgedPage.PagesOf(file)[0];
        byte[] Checksum() => System.Text.Encoding.ASCII.GetBytes(Format.Checksum(file.AsSpan(4..(page.ContentStart + page.ContentBytes))));
        int checksum = file.AsSpan().LastIndexOf(Checksum());

        // After Zstd's magic number: a frame header with a 32-bit size, and one raw block that fills the page.
        int block = ((page.ContentBytes - 12) << 3) | 1;
        byte[] frame = [0xA0, 0, 0, 0, 0x40, (byte)block, (byte)(block >> 8), 0];
        frame.CopyTo(file, page.ContentStart + 4);
        Checksum().CopyTo(file, checksum);
        Assert.Null(TryReadAll(ForgedFooter.Of(file), out string message));
        MessageAssert.Names(message, "column 'scenario'", "1073741824");
    }

    [Fact]
    public void A_huge_number_anywhere_in_a_footer_costs_little_memory()
    {
        byte[] intact = TestTables.Named().Single(t => t.Name == "one_row").Write();
        int length = BitConverter.ToInt32(intact, intact.Length - 8);
        byte[] huge = [0xFC, 0xFF, 0xFF, 0xFF, 0x03];
        for (int at = intact.Length - 8 - length; at < intact.Length - 8; at++)
        {
            byte[] file = [.. intact[..at], .. huge, .. intact[(at + 1)..^8], .. BitConverter.GetBytes(length + 4), .. "PAR1"u8];
            long before = GC.GetAllocatedBytesForCurrentThread();
            TryReadAll(ForgedFooter.Of(file), out _);
            Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 8 << 20);
        }
    }

    [Fact]
    public void Every_truncated_file_is_rejected()
    {
        byte[] file = _small.Write();
        for (int length = 0; length < file.Length; length++)
        {
            Assert.Null(TryReadAll(file[..length], out string message));
            Assert.StartsWith("memory: ", message, StringComparison.Ordinal);
        }
    }

    [Fact]
    [Heavy]
    public void A_randomly_damaged_file_is_read_or_rejected_within_bounded_memory()
    {
        int count = TestSample.Size(small: 150, full: 2_000, longest: 1_000_000);
        byte[][] files = [.. Sources()];
        List<ForgedPage.Page>[] pages = [.. files.Select(ForgedPage.PagesOf)];
        foreach (int seed in Enumerable.Range(TestSample.Seed, count))
        {
            byte[] intact = files[seed % files.Length];
            var random = new Random(seed);
            List<ForgedPage.Page> full = [.. pages[seed % files.Length].Where(page => page.ContentBytes > 0)];
            byte[] file = full.Count > 0 && random.Next(3) == 0
                ? ForgedPage.Damage(intact, full[random.Next(full.Count)], random)
                : Mutation.OfAny(intact, random);
            long start = GC.GetAllocatedBytesForCurrentThread();
            TryReadAll(file, out _);
            long allocated = GC.GetAllocatedBytesForCurrentThread() - start;
            Assert.True(allocated < 8 << 20, $"seed {seed}: {allocated} bytes allocated for a file of {file.Length}");
        }
    }

    [Fact]
    public void Reading_a_huge_run_of_nulls_needs_little_memory()
    {
        // A page of a few bytes can hold any number of NULLs. They must be read one batch at a time.
        var schema = new TableSchema([new Column("x", ColumnType.Double, isOptional: true)]);
        var table = new TestTable("nulls", schema, [Format.MaxRowsWritten], (_, _) => null);
        byte[] file = table.Write();
        Assert.True(file.Length < 400, file.Length.ToString(CultureInfo.InvariantCulture));
        long before = GC.GetAllocatedBytesForCurrentThread();
        using TableReader reader = TableReader.Open(file, "nulls");
        TableCursor cursor = reader.Read([0]);
        long rows = 0;
        while (cursor.MoveNext())
        {
            rows += cursor.RowCount;
        }

        Assert.Equal(Format.MaxRowsWritten, rows);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 200_000);
    }

    [Theory]
    [InlineData("PAR1", "Parquet…4 bytes")]
    [InlineData("PAR1xxxxPAR0", "PAR1…end")]
    [InlineData("PAR0\0\0\0\0PAR1", "begins…PAR1")]
    [InlineData("PAR1\u0001\0\0\0PAR1", "0 bytes… 1")]
    [InlineData("PAR1\0\u0001\0\0\0PAR1", "walsweep…unnamed")]
    [InlineData("PAR1\u0019\u00FC\u007F\u0003\0\0\0PAR1", "list")]
    public void A_footer_error_names_the_file_the_offset_and_what_was_expected(string latin1, string expected)
    {
        Assert.Null(TryReadAll(System.Text.Encoding.Latin1.GetBytes(latin1), out string message));
        MessageAssert.Fits($"memory: footer, byte …{expected}…", message);
    }

    [Fact]
    public void A_page_error_names_the_column_and_the_row_group()
    {
        byte[] file = _small.Write();
        using (TableReader reader = TableReader.Open(file, "memory"))
        {
            ChunkInfo chunk = reader.File.RowGroups[1].Columns[2];
            file[chunk.Offset + chunk.StoredBytes - 1] ^= 1;
        }

        Assert.Null(TryReadAll(file, out string message));
        Assert.StartsWith("memory: column 'rate', row group 1, byte ", message, StringComparison.Ordinal);
        MessageAssert.Names(message, "checksum");
    }

    [Fact]
    public void A_file_that_shrinks_while_it_is_read_gives_an_error()
    {
        string path = Path.Combine(Path.GetTempPath(), $"walsweep-{Environment.ProcessId}-shrinks.parquet");
        try
        {
            byte[] file = _small.Write();
            File.WriteAllBytes(path, file);
            using TableReader reader = TableReader.Open(path);
            TableCursor cursor = reader.Read([2]);
            File.WriteAllBytes(path, file[..100]);
            ParquetFormatException error = Assert.Throws<ParquetFormatException>(() => cursor.MoveNext());
            Assert.StartsWith(path + ": column 'rate', row group 0, byte ", error.Message, StringComparison.Ordinal);
        }
        finally
        {
            File.Delete(path);
        }
    }

    private static IEnumerable<byte[]> Sources()
    {
        yield return _small.Write();
        foreach (string name in (string[])["extremes", "many_groups", "random_nulls", "all_null", "mostly_zero", "no_rows"])
        {
            yield return TestTables.Named().Single(t => t.Name == name).Write();
        }
    }

    private static HashSet<int> HeaderBytes(byte[] file) =>
        [.. ForgedPage.PagesOf(file).SelectMany(page => Enumerable.Range(page.Start, page.ContentStart - page.Start))];

    private static string ReadAll(byte[] bytes)
    {
        using TableReader reader = TableReader.Open(bytes, "memory");
        var hash = new HashCode();
        int[] columns = [.. Enumerable.Range(0, reader.File.Schema.Columns.Count)];
        TableCursor cursor = reader.Read(columns);
        var text = new System.Text.StringBuilder();
        text.AppendJoin(',', reader.File.Schema.Columns).AppendJoin(',', reader.File.Metadata);
        text.AppendJoin(',', reader.File.RowGroups.SelectMany(g => g.Columns).Select(c => c.Statistics));
        while (cursor.MoveNext())
        {
            for (int c = 0; c < columns.Length; c++)
            {
                for (int i = 0; i < cursor.RowCount; i++)
                {
                    hash.Add(TestTable.Get(cursor[c], i, cursor.Names(c)));
                }
            }
        }

        return text.Append(hash.ToHashCode()).ToString();
    }

    private static string? TryReadAll(byte[] bytes, out string message)
    {
        try
        {
            message = "";
            return ReadAll(bytes);
        }
        catch (ParquetFormatException error)
        {
            message = error.Message;
            return null;
        }
    }
}
