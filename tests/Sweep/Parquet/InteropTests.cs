using System.Text.Json;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Rows;

namespace WalSweep.Tests.Sweep.Parquet;

/// <summary>
/// DuckDB, arrow-rs and hyparquet read our files (tests/interop/check.mjs). The expected values and statistics come from the test data,
/// not from our reader. The tables cover edge cases, and the parts are real sweep output.
/// </summary>
[Heavy]
[Sampled]
public sealed class InteropTests(ITestOutputHelper output)
{
    private static SweepConfig DrawnDurability => Configs.With("\"durability\": {\"choice\": [\"best_effort\", \"sync_all\"]}");

    private static readonly JsonSerializerOptions _camelCase = new() { PropertyNamingPolicy = JsonNamingPolicy.CamelCase };

    private static readonly string[] _smallSample =
        ["no_rows", "random_nulls", "all_null", "unicode_metadata", "extremes", "constants", "runs_of_3_small"];

    [NodeFact]
    public void Three_other_Parquet_readers_find_the_same_values_and_statistics()
    {
        Assert.True(Node.IsThere, "node and npm are not on the path, and CI=true demands that other Parquet readers are asked");
        string folder = Directory.CreateTempSubdirectory("walsweep-interop-").FullName;
        try
        {
            TestTable[] tables =
            [
                .. TestSample.Cases(TestTables.Named(), named => _smallSample.Contains(named.Name)),
                .. Enumerable.Range(0, TestSample.Size(small: 1, full: 12, longest: 400)).Select(TestTables.Drawn),
            ];
            foreach (TestTable table in tables)
            {
                Write(table, Path.Combine(folder, table.Name));
                Write(table, table.WriteCompressed(), Path.Combine(folder, table.Name + "_compressed"), isCompressed: true);
            }

            SimulatedPart[] parts = TestSample.IsFull
                ? [new("bursty", 3000), new("extremes", 1500), new("failover", 400), new(DrawnDurability, 400)]
                : [new("failover", 400)];
            Assert.Contains(
                parts.SelectMany(part => part.Table.Values), column => column.Contains(null) && column.Any(value => value is not null));
            foreach (SimulatedPart part in parts)
            {
                Write(part.Table, part.Bytes, Path.Combine(folder, part.Table.Name));
            }

            Node.Install(output);
            (int exitCode, string printed) = Node.Run(output, "node", "check.mjs", folder);
            Assert.True(exitCode == 0, printed);
            Assert.Contains($"{(2 * tables.Length) + parts.Length} files, 3 readers: all the same", printed, StringComparison.Ordinal);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static void Write(TestTable table, string path) => Write(table, table.Write(), path);

    private static void Write(TestTable table, byte[] file, string path, bool isCompressed = false)
    {
        File.WriteAllBytes(path + ".parquet", file);
        var rowGroups = new List<object>();
        int first = 0;
        foreach (int rows in table.GroupRows.Where(rows => rows > 0))
        {
            object[] columns = [.. Enumerable.Range(0, table.Values.Length).Select(c => Statistics(table, c, first, rows, isCompressed))];
            rowGroups.Add(new { rows, columns });
            first += rows;
        }

        var expected = new
        {
            metadata = table.Metadata.ToDictionary(),
            rowGroups,
            columns = table.Schema.Columns.Select((c, i) =>
                new { c.Name, type = c.Type.ToString(), c.IsOptional, values = table.Values[i].Select(Text) }),
        };
        File.WriteAllText(path + ".json", JsonSerializer.Serialize(expected, _camelCase));
    }

    private static object Statistics(TestTable table, int column, int first, int rows, bool isCompressed)
    {
        (long nulls, object? min, object? max) = table.Statistics(column, first, rows, isCompressed);
        return new { nulls, min = Text(min), max = Text(max) };
    }

    /// <summary>Whole numbers in decimal, doubles as their bits, since not every number survives JSON.</summary>
    private static object? Text(object? value) => value switch
    {
        int or long => Convert.ToString(value, CultureInfo.InvariantCulture),
        double d => BitConverter.DoubleToInt64Bits(d + 0.0).ToString("x16", CultureInfo.InvariantCulture),
        _ => value,
    };
}
