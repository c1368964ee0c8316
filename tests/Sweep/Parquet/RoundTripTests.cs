namespace WalSweep.Tests.Sweep.Parquet;

[Sampled]
public sealed class RoundTripTests
{
    public static TheoryData<string> Names => [.. TestTables.Named().Select(t => t.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void Edge_case_tables_survive_a_round_trip(string name)
    {
        TestTable table = TestTables.Named().Single(t => t.Name == name);
        Check(table);
    }

    [Fact]
    [Heavy]
    public void Random_tables_survive_a_round_trip()
    {
        int count = TestSample.Size(small: 50, full: 300, longest: 20_000);
        foreach (int seed in Enumerable.Range(TestSample.Seed, count))
        {
            Check(TestTables.Drawn(seed));
        }
    }

    [Fact]
    public void The_same_rows_give_the_same_bytes()
    {
        foreach (TestTable table in TestTables.Named())
        {
            Assert.Equal(table.Write(), table.Write());
            Assert.Equal(table.WriteCompressed(), table.WriteCompressed());
        }
    }

    [Fact]
    public void A_reader_can_select_columns_and_skip_row_groups()
    {
        TestTable table = TestTables.Named().Single(t => t.Name == "many_groups");
        using TableReader reader = TableReader.Open(table.Write(), table.Name);
        TableCursor cursor = reader.Read([2, 0], group => group.RowCount == 64 || group.RowCount == 499);
        var rows = new List<(long Row, double Value, int Whole)>();
        while (cursor.MoveNext())
        {
            for (int i = 0; i < cursor.RowCount; i++)
            {
                rows.Add((cursor.FirstRow + i, cursor[0].Doubles[i], cursor[1].Int32s[i]));
            }
        }

        int[] expected = [.. Enumerable.Range(501, 64), .. Enumerable.Range(1193, 499)];
        Assert.Equal(expected.Select(r => ((long)r, (double)table.Values[2][r]!, (int)table.Values[0][r]!)), rows);
    }

    [Fact]
    public void Null_is_read_as_NaN_or_zero_in_the_buffer()
    {
        TestTable table = TestTables.Named().Single(t => t.Name == "all_null");
        using TableReader reader = TableReader.Open(table.Write(), table.Name);
        TableCursor cursor = reader.Read([2, 1, 0, 3]);
        Assert.True(cursor.MoveNext());
        Assert.True(double.IsNaN(cursor[0].Doubles[0]) && cursor[1].Int64s[0] == 0 && cursor[2].Int32s[0] == 0 && cursor[3].Bytes[0] == 0);
    }

    [Fact]
    public void Integers_of_every_bit_width_survive_a_round_trip()
    {
        var random = new Random(5);
        var schema = new TableSchema([new("wide", ColumnType.Int64), new("narrow", ColumnType.Int32)]);
        Check(new TestTable("widths", schema, [.. Enumerable.Repeat(203, 63)],
            (c, row) => c == 0 ? random.NextInt64() >> (row / 203) : (object)(random.Next() >> (row / 203))));
    }

    [Fact]
    [Heavy]
    public void Dictionaries_of_every_bit_width_survive_a_round_trip()
    {
        var random = new Random(6);
        var schema = new TableSchema([new("x", ColumnType.Double), new("once", ColumnType.Double, isOncePerRun: true)], runLength: 2);
        int[] groups = [.. Enumerable.Range(2, 16).Select(bits => (1 << bits) - 1)];
        var table = new TestTable("dictionaries", schema, groups, (_, row) => row % 3 == 0 ? random.NextDouble() : 0.0);
        Check(table, table.Write());
    }

    [Fact]
    public void Names_keep_the_numbers_that_they_were_written_with()
    {
        TestTable table = TestTables.Named().Single(t => t.Name == "one_row");
        using TableReader reader = TableReader.Open(table.Write(), table.Name);
        TableCursor cursor = reader.Read([4]);
        Assert.True(cursor.MoveNext());
        Assert.Equal(table.Schema.Columns[4].Names, cursor.Names(0));
    }

    [Fact]
    public async Task Reading_and_writing_do_not_deadlock_a_single_threaded_scheduler()
    {
        var oneAtATime = new TaskFactory(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler);
        await oneAtATime.StartNew(() => Check(TestTables.Named().Single(t => t.Name == "one_row"))).WaitAsync(TimeSpan.FromMinutes(2));
    }

    private static void Check(TestTable table)
    {
        Check(table, table.Write());
        Check(table, table.WriteCompressed());
    }

    private static void Check(TestTable table, byte[] bytes)
    {
        using TableReader reader = TableReader.Open(bytes, table.Name);
        FileMetadata file = reader.File;
        Assert.Equal(table.RowCount, file.RowCount);
        Assert.Equal(table.Metadata, file.Metadata);
        Assert.Equal(table.Schema.Columns.Select(c => (c.Name, c.Type, c.IsOptional)),
            file.Schema.Columns.Select(c => (c.Name, c.Type, c.IsOptional)));
        Assert.Equal(table.GroupRows.Where(rows => rows > 0).Select(rows => (long)rows), file.RowGroups.Select(g => g.RowCount));

        TableCursor cursor = reader.Read([.. Enumerable.Range(0, table.Values.Length)]);
        while (cursor.MoveNext())
        {
            for (int c = 0; c < table.Values.Length; c++)
            {
                for (int i = 0; i < cursor.RowCount; i++)
                {
                    object? expected = table.Values[c][cursor.FirstRow + i], found = TestTable.Get(cursor[c], i, cursor.Names(c));
                    if (!Same(expected, found))
                    {
                        Assert.Fail($"{table}, {table.Schema.Columns[c]}, row {cursor.FirstRow + i}: expected {expected}, found {found}");
                    }
                }
            }
        }

        Assert.Equal(table.RowCount, cursor.FirstRow);
        CheckStatistics(table, file);
    }

    private static void CheckStatistics(TestTable table, FileMetadata file)
    {
        int firstRow = 0;
        foreach (RowGroupInfo group in file.RowGroups)
        {
            for (int c = 0; c < table.Values.Length; c++)
            {
                ChunkStatistics found = group.Columns[c].Statistics;
                (long nulls, object? min, object? max) = table.Statistics(c, firstRow, (int)group.RowCount, group.Columns[c].IsCompressed);
                Assert.Equal((nulls, min, max), (found.NullCount, found.Min, found.Max));
            }

            firstRow += (int)group.RowCount;
        }
    }

    /// <summary>Equal bit for bit, except that −0 is stored as +0.</summary>
    private static bool Same(object? expected, object? found) => expected is double e && found is double f
        ? BitConverter.DoubleToInt64Bits(e + 0.0) == BitConverter.DoubleToInt64Bits(f)
        : Equals(expected, found);
}
