using WalSweep.Tests.Sweep.Parquet;

namespace WalSweep.Tests.Sweep.Rows;

/// <summary>Mismatched files and incomplete scenarios give a clear error, never a wrong count.</summary>
public sealed class RowScanErrorTests
{
    private readonly RowSample _sample = new(seed: 21, scenarios: 600);

    [Fact]
    public void Files_from_another_sweep_are_rejected()
    {
        string message = Message(_sample.Write(0, 100, 100), _sample.Write(100, 100, 100, seed: "8"));
        MessageAssert.Fits("file 1: footer: …file 0…seed '7'…'8'", message);

        message = Message(RawFile(6), RawFile(6, metadata: [new("seed", "7")]));
        MessageAssert.Fits(
            $"file 1: footer: …file 0… {RowSample.Schema.Metadata.Count} metadata keys… {RowSample.Schema.Metadata.Count + 1}", message);

        message = Message(RawFile(6, metadata: [new("seed", "7")]), RawFile(6));
        MessageAssert.Fits("file 1: footer: …file 0…seed '7'…none", message);

        message = Message(RawFile(6, metadata: [new("seed", "7")]), RawFile(6, metadata: [new("seed", "8\n\u001b[31m\u2028\u202e")]));
        MessageAssert.Fits("file 1: footer: …file 0…seed '7'…'8\uFFFD\uFFFD[31m\uFFFD\uFFFD'", message);

        message = Message(RawFile(6, metadata: [new("note", new string('x', 5000))]), RawFile(6, metadata: [new("note", "y")]));
        MessageAssert.Names(message, "file 1: footer: ", "file 0", $"note '{new string('x', 80)}…'", "'y'");
    }

    /// <summary>A sweep that one build began and another one extends is still one sweep.</summary>
    [Theory]
    [InlineData("walsweep.column.more")]
    [InlineData("walsweep.auto.more")]
    public void Reworded_descriptions_do_not_make_files_belong_to_different_sweeps(string key)
    {
        string message = Message(RawFile(6, metadata: [new(key, "Old words.")]), RawFile(6, metadata: [new(key, "New words.")]));
        MessageAssert.Fits("file 1: …other scenarios…", message);
        MessageAssert.Names(Message(RawFile(6, metadata: [new(key, "Old words.")]), RawFile(6)), "same sweep");
    }

    [Fact]
    public void Files_with_different_column_types_are_rejected()
    {
        // The metadata is identical, so only the column differs.
        var columns = RowSample.Schema.Table.Columns.ToArray();
        columns[2] = new Column(columns[2].Name, ColumnType.Int64);
        MessageAssert.Fits(
            "file 1: footer: …file 0…write_rate_per_s Double…write_rate_per_s Int64",
            Message(RawFile(6), RawFile(6, columns: columns, scenario: row => 2 + (row / 3))));
    }

    [Fact]
    public void A_file_that_holds_no_rows_of_a_sweep_is_rejected()
    {
        MessageAssert.Fits("file 0: footer: …schema version 2…", Message(TestTables.Named().Single(t => t.Name == "one_row").Write()));
        MessageAssert.Fits("file 1: footer, byte 0: …Parquet…", Message(RawFile(3), [1, 2, 3]));
        Assert.Throws<ArgumentOutOfRangeException>(() => RowScan.Open([]));
    }

    [Theory]
    [InlineData(0, "v2", "row 0: …'v1'…v1, v1_5, v2…'v2'")]
    [InlineData(4, "v1", "row 4: …'v1_5'…v1, v1_5, v2…'v1'")]
    [InlineData(5000, "v1_5", "row 5000: …'v2'…v1, v1_5, v2…'v1_5'")]
    public void A_row_with_the_wrong_protocol_is_named(int at, string other, string expected) =>
        MessageAssert.Fits("file 0: " + expected, Message(RawFile(6000, protocol: row => row == at ? other : Protocol(row))));

    [Theory]
    [InlineData(0, -1, "row 0: …after -1,…scenario -1")]
    [InlineData(3, 0, "row 3: …after 0,…scenario 0")]
    [InlineData(7, 3, "row 7: …row of scenario 2,…scenario 3")]
    [InlineData(5999, 2000, "row 5999: …row of scenario 1999,…scenario 2000")]
    [InlineData(4032, 1343, "row 4032: …after 1343,…scenario 1343")]
    [InlineData(4033, 1343, "row 4033: …row of scenario 1344,…scenario 1343")]
    public void A_scenario_out_of_order_is_named(int at, long other, string expected)
    {
        string message = Message(RawFile(6000, scenario: row => row == at ? other : row / 3));
        MessageAssert.Fits("file 0: " + expected, message);
    }

    [Fact]
    [Heavy]
    public void A_single_misplaced_row_is_found_at_any_position()
    {
        for (int at = 0; at < 60; at++)
        {
            foreach (long step in (long[])[-1, 1])
            {
                int one = at;
                Assert.StartsWith("file 0: row ", Message(RawFile(60, scenario: row => (5 * (row / 3)) + (row == one ? step : 0))),
                    StringComparison.Ordinal);
            }
        }
    }

    [Fact]
    public void A_row_group_that_ends_inside_a_scenario_is_named()
    {
        MessageAssert.Fits("file 0: row group 0: … 3 rows… 100 rows",
            Message(RawFile(100)));
        MessageAssert.Fits("file 1: row group 0: … 3 rows… 1 rows",
            Message(RawFile(99), RawFile(1)));
    }

    [Fact]
    public void A_scenario_that_appears_in_two_files_is_named()
    {
        byte[] first = _sample.Write(0, 100, 100), overlapping = _sample.Write(99, 100, 100), last = _sample.Write(300, 10, 10);
        string expected = $"…{RowSample.Number(0)} to {RowSample.Number(99)}…file 0…";
        MessageAssert.Fits($"file 1: {expected}{RowSample.Number(0)} to {RowSample.Number(99)}", Message(first, first, last));
        MessageAssert.Fits($"file 2: {expected}{RowSample.Number(99)} to {RowSample.Number(198)}", Message(first, last, overlapping));
    }

    [Fact]
    public void The_first_bad_file_is_reported_for_any_number_of_threads()
    {
        // The second file takes longest to fail, because its error is in the last row.
        byte[][] files =
        [
            _sample.Write(0, 100, 100),
            RawFile(6000, 5_000_000_300, row => row == 5999 ? 0 : 5_000_000_300 + (row / 3), metadata: [new("seed", "7")]),
            [1],
            [2],
            [3],
            [4],
        ];
        for (int round = 0; round < 20; round++)
        {
            for (int threads = 1; threads <= 4; threads++)
            {
                Assert.StartsWith("file 1: row 5999: ", MessageOf(files, threads), StringComparison.Ordinal);
            }
        }
    }

    [Fact]
    public void A_missing_file_is_an_error()
    {
        using var folder = new Running.TemporaryFolder();
        File.WriteAllBytes(folder["one"], _sample.Write(100));
        Assert.Throws<FileNotFoundException>(() => RowScan.Open([folder["none"], folder["one"]]));
        RowScan scan = RowScan.Open([folder["one"], folder["none"]]);
        Assert.Throws<FileNotFoundException>(() => scan.Run([RowColumns.Path], () => new RowDigest(1), threads: 2));
    }

    private static string Protocol(int row) => RowSample.Schema.Protocols[row % 3];

    /// <summary>A file with the row columns and one row group, in which any row can have any scenario and protocol.</summary>
    private static byte[] RawFile(
        int rows, long start = 0, Func<int, long>? scenario = null, Func<int, string>? protocol = null,
        KeyValuePair<string, string>[]? metadata = null, Column[]? columns = null)
    {
        Column[] all =
        [
            .. (columns ?? [.. RowSample.Schema.Table.Columns]).Select(column =>
                new Column(column.Name, column.Type, column.IsOptional, names: column.Names.Count > 0 ? column.Names : null)),
        ];
        object? Value(int column, int row) => column switch
        {
            0 => scenario?.Invoke(row) ?? start + (row / 3),
            1 => (protocol ?? Protocol)(row),
            _ when all[column].IsOptional => null,
            _ => all[column].Type switch
            {
                ColumnType.Int32 => 0,
                ColumnType.Int64 => 0L,
                ColumnType.Double => 0.0,
                ColumnType.Boolean => false,
                _ => all[column].Names[0],
            },
        };
        return new TestTable("strange", new TableSchema(all), [rows], Value, [.. RowSample.Schema.Metadata, .. metadata ?? []]).Write();
    }

    private static string Message(params byte[][] files)
    {
        string[] messages = [.. Enumerable.Range(1, 3).Select(threads => MessageOf(files, threads)).Distinct()];
        return Assert.Single(messages);
    }

    private static string MessageOf(byte[][] files, int threads)
    {
        string[] names = [.. files.Select((_, index) => $"file {index}")];
        return Assert.Throws<ParquetFormatException>(() =>
            RowScan.Open(names, index => RowReader.Open(files[index], names[index]))
                .Run([RowColumns.Path], () => new RowDigest(1), threads)).Message;
    }
}
