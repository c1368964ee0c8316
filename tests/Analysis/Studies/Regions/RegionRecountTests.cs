using System.Text.Json;
using WalSweep.Tests.Sweep.Parquet;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>DuckDB counts the cells of the first map again, by the definitions in docs/maps.md.</summary>
[Heavy]
[Sampled]
public sealed class RegionRecountTests(ITestOutputHelper output)
{
    /// <summary>Up to five retentions have counts of their own.</summary>
    private static readonly string[] _retentions =
    [
        """{ "choice": ["16MiB", "64MiB", "256MiB", "1GiB", "4GiB", "8GiB"] }""",
        """{ "log_uniform": ["8MiB", "4GiB"] }""",
        """{ "choice": ["8MiB", "16MiB", "32MiB", "64MiB", "128MiB", "256MiB", "1GiB", "4GiB"] }""",
        """{ "choice": ["64MiB", "1GiB"] }""",
        "\"256MiB\"",
    ];

    private static readonly string[] _weathers =
    [
        """ "outage": { "log_uniform": ["1s", "2h"] }, "restart_probability": 0.5 """,
        """ "outage": { "lognormal": { "median": "30s", "sigma": 1.5 } }, "outages": { "choice": [0, 1, 2] } """,
        """ "outage": { "choice": ["2s", "1min", "10min"] } """,
    ];

    private static readonly string[] _rates =
        ["""{ "log_uniform": ["100/s", "50k/s"] }""", """{ "uniform": ["2k/s", "30k/s"] }""", """{ "choice": ["500/s", "5k/s"] }"""];

    private static readonly string[] _others =
        ["\"v1\"", "\"v2_amended\"", "\"v1\", \"v2_3\"", """{ "name": "own", "of": "v2", "parameters": { "max_rounds": 64 } }"""];

    [NodeFact]
    public void Each_cell_equals_a_count_of_the_rows_and_together_they_cover_their_retentions()
    {
        Assert.True(Node.IsThere, "node and npm are not on the path, and CI=true demands that the rows are counted again");
        Node.Install(output);
        var random = new Random(116 + TestSample.Seed);
        for (var number = 0; number < TestSample.Size(2, 15); number++)
        {
            using var folder = new TemporaryFolder();
            var retention = _retentions[number % _retentions.Length];
            var entryBytes = 512 * random.Next(1, 17);

            // More than the report's sample of 20,000.
            var count = random.Next(41_000, TestSample.Size(45_000, 150_000));
            File.WriteAllText(folder["config.json"], $$"""
                {
                  "name": "generated", "seed": {{random.Next()}}, "count": {{count}},
                  "protocols": ["v1_5", "v2", {{_others[random.Next(_others.Length)]}}],
                  "weather": { {{_weathers[number % _weathers.Length]}} },
                  "parameters": {
                    "write_rate": {{_rates[random.Next(_rates.Length)]}}, "catchup_rate": "250k/s", "entry_bytes": "{{entryBytes}}B",
                    "retention_bytes": {{retention}}, "wal_capacity_bytes": "16GiB"
                  }
                }
                """);
            output.WriteLine(File.ReadAllText(folder["config.json"]));
            TestCli.Expect(ExitCode.Done, "run", folder["config.json"], "--out", folder["out"], "--no-report");
            File.WriteAllLines(folder["out/cells.csv"], CellsOf(CountsIn(folder["out"])));
            File.WriteAllText(folder["queries.json"], JsonSerializer.Serialize(new[] { Query(retention, entryBytes) }));
            var (exitCode, text) = Node.Run(output, "node", "queries.mjs", folder["out"], folder["queries.json"]);
            Assert.True(exitCode == 0, text);
            var rows = JsonSerializer.Deserialize<string[][][]>(text)![0][1..];
            Assert.InRange(rows.Length, 3, 4);
            Assert.All(rows, row => Assert.Equal([row[0], row[1], "0", row[1]], row));
        }
    }

    /// <summary>Without a sample, the map comes from the stored counts.</summary>
    private static SweepFindings CountsIn(string folder)
    {
        var (sweep, counted) = StoredSweep.Count(new(folder), new(TextWriter.Null, TextWriter.Null, false, false, 80, true), default);
        return TestReport.Of(sweep.Config, counted.Scenarios, counted.Counts).Findings.CountsOnly();
    }

    /// <summary>The cells of the first map as CSV. A panel's scenarios beyond the axes get one more row, without a place.</summary>
    private static IEnumerable<string> CellsOf(SweepFindings findings)
    {
        yield return "protocol,retention_bytes,retention_bytes_to,outage_s_from,outage_s_to,write_bytes_per_s_from,write_bytes_per_s_to,"
            + "caught_up,rebuilt,not_recovered";
        var map = FirstMap.OfSweep(findings, sample: null)!;
        foreach (var line in map.Rows.SelectMany(row => row.Panels.SelectMany(panel => CellsOf(panel, row.Retention))))
        {
            yield return line;
        }
    }

    private static IEnumerable<string> CellsOf(RegionPanel panel, RetentionRange? kept)
    {
        static string Line(params object?[] values) =>
            string.Join(',', values.Select(value => Convert.ToString(value, CultureInfo.InvariantCulture)));
        var (version, cells) = panel;
        string Row(string place, OutcomeCounts counts) =>
            Line(version.Name, kept?.FromBytes, kept?.ToBytes, place, counts.CaughtUp, counts.Rebuilt, counts.NotRecovered);
        foreach (var (x, y) in PlotArea.CellsOf(cells.X, cells.Y).Where(at => cells[at.Item1, at.Item2].Total > 0))
        {
            var (outageS, rate, entryBytes) = (cells.X.RangeOf(x), cells.Y.RangeOf(y), cells.Y.EntryBytes ?? 1);
            yield return Row(Line(outageS.From, outageS.To, entryBytes * rate.From, entryBytes * rate.To), cells[x, y]);
        }

        if (cells.Outside.Total > 0)
        {
            yield return Row(",,,", cells.Outside);
        }
    }

    /// <summary>The scenarios in the cells, how many cells differ from the rows, and the rows that have the map's retention.</summary>
    private static string Query(string retention, int entryBytes)
    {
        static string Within(string value, string range) =>
            $"{range}.protocol = t.protocol and {value} >= {range}.low and ({value} < {range}.high or {value} = {range}.low)";
        const string Panel = "kept is not distinct from k.low";
        var keptTo = retention.Contains("log_uniform", StringComparison.Ordinal) ? "retention_bytes_to" : "retention_bytes";
        return $"""
            with cells as (select *, retention_bytes::double as kept, outage_s_from as x, write_bytes_per_s_from as y from 'cells.csv'),
            k as (select distinct protocol, kept as low, {keptTo}::double as high from cells),
            xs as (select distinct protocol, kept, x as low, outage_s_to as high from cells),
            ys as (select distinct protocol, kept, y as low, write_bytes_per_s_to as high from cells),
            recount as (
              select t.protocol, k.low as kept, xs.low + 0 * ys.low as x, ys.low + 0 * xs.low as y,
                     count_if(ended = 'completed' and path in ('no_gap', 'catchup')) as caught_up,
                     count_if(ended = 'completed' and path not in ('no_gap', 'catchup', 'none')) as rebuilt,
                     count_if(ended <> 'completed' or path = 'none') as not_recovered
              from 'rows/*/*.parquet' t
              left join k on {Within(retention[0] == '{' ? "t.retention_bytes" : "268435456", "k")}
              left join xs on xs.{Panel} and {Within("outage_s", "xs")}
              left join ys on ys.{Panel} and {Within($"write_rate_per_s * {entryBytes}", "ys")}
              group by all)
            select c.protocol, sum(c.caught_up + c.rebuilt + c.not_recovered),
                   count_if((c.caught_up, c.rebuilt, c.not_recovered) is distinct from (r.caught_up, r.rebuilt, r.not_recovered)),
                   (select sum(caught_up + rebuilt + not_recovered) from recount where kept is not null and protocol = c.protocol)
            from cells c left join recount r on c.protocol = r.protocol and c.kept is not distinct from r.kept
              and c.x is not distinct from r.x and c.y is not distinct from r.y
            group by c.protocol
            """;
    }
}
