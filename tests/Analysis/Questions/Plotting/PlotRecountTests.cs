using System.Text.Json;
using WalSweep.Tests.Sweep.Parquet;
using WalSweep.Tests.Sweep.Running;
using Xunit.Abstractions;

namespace WalSweep.Tests.Analysis.Plotting;

/// <summary>DuckDB counts the cells of generated plots again. It takes only the edges of the bins from our CSV file.</summary>
[Heavy]
public sealed class PlotRecountTests(PlottedSweep sweep, ITestOutputHelper output) : IClassFixture<PlottedSweep>
{
    private const string Failed = "(ended <> 'completed' or path = 'none')";
    private const string Recovery = $"(case when {Failed} then 'inf'::double else recovery_s end)";

    private static readonly (string Key, string Column)[] _axes =
    [
        ("outage", "outage_s"), ("write_rate", "write_rate_per_s"), ("catchup_rate_per_s", "catchup_rate_per_s"),
        ("retention_bytes", "retention_bytes"), ("reservation_ttl", "reservation_ttl_s"), ("max_rounds", "max_rounds"),
        ("control_cycle", "control_cycle_s"), ("restarted", "restarted"), ("durability", "durability"), ("path", "path"),
        ("blocked_s", "blocked_s"), ("backlog_entries", "backlog_entries"), ("primary_losses", "primary_losses"),
    ];

    private static readonly (string Ours, string Sql)[] _filters =
    [
        ("outage<1min", "outage_s < 60"), ("outage_s>=0.5", "outage_s >= 0.5"), ("address_changed=true", "address_changed"),
        ("write_rate>4MiB/s", "write_rate_per_s > 1024"), ("retention_bytes!=1GiB", "retention_bytes <> 1073741824"),
        ("reservation_ttl=none", "isinf(reservation_ttl_s)"), ("max_rounds<=10", "max_rounds <= 10"), ("max_rounds>2", "max_rounds > 2"),
        ("reason!=recovered,divergent", "reason not in ('recovered', 'divergent')"), ("recovery>10s", $"{Recovery} > 10"),
    ];

    private static readonly (string Name, string Value, string Statistic, double Error)[] _measures =
    [
        ("caught_up", $"(not {Failed} and path in ('no_gap', 'catchup'))::int", "avg(v)", 1e-12),
        ("rebuilt", $"(not {Failed} and path like '%rebuild')::int", "avg(v)", 1e-12),
        ("not_recovered", $"{Failed}::int", "avg(v)", 1e-12),
        ("lost_writes", "(lost_entries > 0)::int", "avg(v)", 1e-12),
        ("recovery_mean", Recovery, "avg(v)", 1e-6),
        ("recovery_median", Recovery, "quantile_disc(v, 0.5)", LogHistogram.RelativeError),
        ("recovery_p99", Recovery, "quantile_disc(v, 0.99)", LogHistogram.RelativeError),
        ("wal_peak_bytes_p99", "wal_peak_bytes", "quantile_disc(v, 0.99)", LogHistogram.RelativeError),
        ("transferred_mean", "transferred_bytes", "avg(v)", 1e-4),
        ("rebuilds_median", "rebuilds", "quantile_disc(v, 0.5)", 0),
    ];

    [NodeFact]
    public void Forty_generated_plots_agree_with_DuckDB_in_every_cell()
    {
        using var folder = new TemporaryFolder();
        var random = new Random(94);
        var plots = Enumerable.Range(0, 40).Select(number => Plot(random, number, folder[$"{number}.csv"])).ToList();
        File.WriteAllText(folder["queries.json"], JsonSerializer.Serialize(plots.Select(plot => plot.Query)));
        Node.Install(output);
        var (exitCode, printed) = Node.Run(null, "node", "queries.mjs", sweep.Root, folder["queries.json"]);
        Assert.True(exitCode == 0, printed);

        var answers = JsonSerializer.Deserialize<string[][][]>(printed)!;
        Assert.All(plots.Select(plot => plot.Command), (_, number) =>
            Assert.Equal("0 wrong counts, 0 wrong values, 0 rows missed", answers[number][1][0]));
    }

    private (string Command, string Query) Plot(Random random, int number, string csv)
    {
        string[][] shapes = [["--across"], ["--across", "--up"], ["--across", "--by"], ["--across", "--up", "--by"]];
        var (options, measure) = (shapes[number / _measures.Length], _measures[number % _measures.Length]);
        var axes = _axes.OrderBy(_ => random.Next()).Take(options.Length).ToList();
        var filters = random.GetItems(_filters, random.Next(3));
        string[] words =
        [
            .. options.Zip(axes).SelectMany(pair => new[] { pair.First, pair.Second.Key }),
            .. filters.SelectMany(filter => new[] { "--where", filter.Ours }), "--show", measure.Name,
        ];
        TestCli.Expect(ExitCode.Done, ["plot", sweep.Root, .. words, "--csv", csv, "--size", "400x300"]);

        var conditions = filters.Select(filter => filter.Sql).Concat(axes.Select(axis => $"{axis.Column} is not null"));
        var bins = axes.Select(axis => axis.Column).Select(column => $"""
            (select max({column}_from) from (select distinct {column}_from, {column}_to from ours)
             where {column} between {column}_from and {column}_to) as {column}_from
            """);
        return (string.Join(' ', words), $"""
            with ours as (from read_csv('{csv}', sample_size = -1, auto_type_candidates = ['boolean', 'double'])),
            binned as (
                select protocol, {string.Join(", ", bins)}, {measure.Value} as v
                from 'rows/*/*.parquet' where {string.Join(" and ", conditions)} and {measure.Value} is not null),
            theirs as (select * exclude (v), count(*) as n, {measure.Statistic}::double as expected from binned group by all)
            select count(*) filter (trials <> coalesce(n, 0)) || ' wrong counts, '
                || count(*) filter (value::double is distinct from expected
                    and not coalesce(abs(value::double / expected - 1) <= {measure.Error.ToString(CultureInfo.InvariantCulture)}, false))
                || ' wrong values, ' || (select count(*) from binned) - sum(trials)::bigint || ' rows missed'
            from ours natural left join theirs
            """);
    }
}
