using System.Text.Json;
using WalSweep.Tests.Sweep.Parquet;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Questions.Alternatives;

/// <summary>Each cell of comparison.csv must equal DuckDB's figure from a separate sweep that has the row's values set.</summary>
[Heavy]
[Sampled]
public sealed class ComparisonRecountTests(ITestOutputHelper output)
{
    /// <summary>A key of each kind, and a pair.</summary>
    private static readonly string[] _questions =
    [
        "catchup_rate=6MB/s,20k/s", "wal_capacity_bytes=128MiB,1GiB", "reservation_ttl=1s,none", "rebuild_rate=50MB/s,1GiB/s",
        "rebuild_tail=held,streamed", "inflight_entries=auto,100k", "outage", "restart_probability=0,0.9", "primary_losses=0,2",
        "replicas=1,3 durability=best_effort,sync_all", "protocol",
    ];

    private static readonly string[] _safetyTest =
    [
        "weather.primary_losses=1", "weather.primary_loss_delay={'uniform': ['0s', '2min']}", "weather.primary_loss=10min",
        "weather.isolation_probability=0.5", "weather.partition_probability=0.5", "weather.disk_loss_probability=0.5",
        "weather.correlated_delay={'uniform': ['0s', '1min']}",
    ];

    [NodeFact]
    [Nightly]
    public void Every_cell_equals_the_figure_from_a_separate_sweep()
    {
        Assert.True(Node.IsThere, "node and npm are not on the path, and CI=true demands that the rows are counted again");
        using var folder = new TemporaryFolder();
        List<Dictionary<string, string>> rows = [];
        List<string> queries = [];
        string[] sample =
        [
            $"seed={TestSample.Seed}", $"count={TestSample.Size(small: 301, full: 20_000)}",
            "protocols=['v1_5', 'v2', {'name': 'own', 'of': 'v2', 'parameters': {'reservation_ttl': '2s', 'rebuild_tail': 'held'}}]",
        ];
        foreach (var question in _questions)
        {
            var csv = ValueComparisonTests.CsvOf(ValueComparisonTests.Compare(question, sample));
            var lines = csv.TrimEnd('\n').Split('\n').Select(line => line.Split(',')).ToList();
            var keys = lines[0][1..Array.IndexOf(lines[0], "scenarios")];
            foreach (var row in lines.Skip(1).Select(cells => lines[0].Zip(cells).ToDictionary()))
            {
                string[] settings = [.. sample, .. keys.Select(key => $"{ParameterSpace.Find(key)?.Path ?? key}={row[key]}")];
                var own = Store(folder, settings);
                var withFailingPrimary = keys is ["primary_losses"] ? own : Store(folder, [.. settings, .. _safetyTest]);
                rows.Add(row);
                queries.Add(QueryFor(own, withFailingPrimary, row["protocol"], row["reason"]));
            }
        }

        File.WriteAllText(folder["queries.json"], JsonSerializer.Serialize(queries));
        Node.Install(output);
        var (exitCode, text) = Node.Run(output, "node", "queries.mjs", folder.Path, folder["queries.json"]);
        Assert.True(exitCode == 0, text);
        var answers = JsonSerializer.Deserialize<string[][][]>(text)!;
        Assert.All(rows.Zip(answers), pair => AssertEqual(pair.Second, pair.First));
        Assert.All(answers[0][0], column => Assert.True(rows.DistinctBy(row => row[column]).Count() > 1, $"{column} never moves"));
    }

    private static void AssertEqual(string[][] answer, Dictionary<string, string> row)
    {
        foreach (var (column, theirs) in answer[0].Zip(answer[1]))
        {
            // A mean rounds each value to a byte or a microsecond.
            var rounding = column == "sent_bytes_mean" ? 0.5 : column.EndsWith("_s_mean", StringComparison.Ordinal) ? 0.5e-6 : 0;
            var isClose = double.TryParse(theirs, CultureInfo.InvariantCulture, out var expected)
                && double.TryParse(row[column], CultureInfo.InvariantCulture, out var found)
                && Math.Abs(found - expected) <= rounding + (1e-9 * expected);
            var spelled = theirs switch { "null" => "", "Infinity" => "inf", _ => theirs };
            Assert.True(isClose || spelled == row[column], $"{column}: expected {theirs}, in {string.Join(',', row.Values)}");
        }
    }

    /// <summary>Rows do not say that writes are stuck, but here only those wait for hours. Reasons may tie.</summary>
    private static string QueryFor(string own, string withFailingPrimary, string protocol, string reason) => $"""
        with trials as (
          select *, ended <> 'completed' as failed, if(failed, 'inf'::double, coalesce(worst_recovery_s, 0)) as slowest
          from '{own}/rows/*/*.parquet' where protocol = '{protocol}')
        select
          (select avg((lost_entries > 0)::int) from '{withFailingPrimary}/rows/*/*.parquet' where protocol = '{protocol}') as lost_writes,
          avg(failed::int) as not_recovered, avg((rebuilds > 0)::int) as rebuilt, avg((promotions > 0)::int) as failover,
          if(max(blocked_s + unavailable_s) > 7200, null, avg(blocked_s + unavailable_s)) as without_writes_s_mean,
          if(bool_or(failed), null, avg(slowest)) as slowest_s_mean, quantile_disc(slowest, 0.99) as slowest_s_p99,
          if(bool_or(failed), null, avg(transferred_bytes)) as sent_bytes_mean, max(wal_peak_bytes) as wal_bytes_max,
          (select word from (select if(reason = 'recovered', 'later_recovery', reason) as word from trials where failed or rebuilds > 0)
           group by word order by count(*) desc, word <> '{reason}' limit 1) as reason
        from trials
        """;

    /// <summary>Runs a sweep unless its folder exists, and returns the folder's name.</summary>
    private static string Store(TemporaryFolder folder, string[] settings)
    {
        var sweep = ValueComparisonTests.Changed(settings);
        var name = ConfigLock.ShortDigest(sweep);
        if (!Directory.Exists(folder[name]))
        {
            using var results = SweepFolder.OpenUnchanged(folder[name], sweep);
            var runner = new SweepRunner(results, SmallSweep.Options(1, sweep));
            runner.Run(runner.Audit(), new SmallSweep.Silence(), default);
        }

        return name;
    }
}
