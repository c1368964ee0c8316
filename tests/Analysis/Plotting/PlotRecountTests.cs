using System.Text.Json;
using WalSweep.Tests.Sweep.Parquet;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Plotting;

/// <summary>DuckDB counts the cells of generated plots again. It takes only the edges of the bins from our CSV file.</summary>
[Heavy]
[Sampled]
public sealed class PlotRecountTests(PlottedSweep sweep, FaultSweep faults, ITestOutputHelper output)
    : IClassFixture<PlottedSweep>, IClassFixture<FaultSweep>
{
    private const string Failed = "(ended <> 'completed' or path = 'none')";
    private const string Recovery = $"(case when {Failed} then 'inf'::double else recovery_s end)";
    private const string Slowest = $"(case when {Failed} then 'inf'::double else coalesce(worst_recovery_s, 0) end)";
    private const string Stuck = "ended = 'unavailable' or (ended in ('stalled', 'degraded') and blocked_s + unavailable_s > 600)";
    private const string Stall = $"(case when {Stuck} then 'inf'::double else blocked_s + unavailable_s end)";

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
        ("first_rebuilt", $"(not {Failed} and path like '%rebuild')::int", "avg(v)", 1e-12),
        ("not_recovered", $"{Failed}::int", "avg(v)", 1e-12),
        ("lost_writes", "(lost_entries > 0)::int", "avg(v)", 1e-12),
        ("no_rebuild", $"(not {Failed} and rebuilds = 0)::int", "avg(v)", 1e-12),
        ("write_stall", "(blocked_s + unavailable_s >= 60.5)::int", "avg(v)", 1e-12),
        ("failover", "(promotions > 0)::int", "avg(v)", 1e-12),
        ("write_stall_mean", Stall, "avg(v)", 1e-6),
        ("write_stall_max", Stall, "max(v)", 1e-12),
        ("rebuilt", "(rebuilds > 0)::int", "avg(v)", 1e-12),
        ("peak_wal", "wal_peak_bytes", "max(v)", LogHistogram.RelativeError),
        ("recovery_mean", Slowest, "avg(v)", 1e-6),
        ("recovery_s_median", Recovery, "quantile_disc(v, 0.5)", LogHistogram.RelativeError),
        ("recovery_p99", Slowest, "quantile_disc(v, 0.99)", LogHistogram.RelativeError),
        ("wal_peak_bytes_p99", "wal_peak_bytes", "quantile_disc(v, 0.99)", LogHistogram.RelativeError),
        ("transferred_mean", "transferred_bytes", "avg(v)", 1e-4),
        ("rebuilds_median", "rebuilds", "quantile_disc(v, 0.5)", 0),
    ];

    private static readonly string[][] _shapes = [["--across"], ["--across", "--up"], ["--across", "--by"], ["--across", "--up", "--by"]];

    /// <summary>Each has the condition that it implies.</summary>
    private static readonly (string Key, string Column, string Sql)[] _faultAxes =
    [
        ("write_bytes", "write_bytes_per_s", "true"), ("missed_wal", "missed_wal_bytes", "true"), ("path", "path", "true"),
        ("missed_over_retention", "missed_over_retention", "true"), ("write_over_catchup", "write_over_catchup", "true"),
        ("burst_factor", "burst_factor", "burst"), ("outage_gap", "outage_gap_s", "outages > 1"),
        ("primary_loss", "primary_loss_s", "primary_lost"), ("retention_bytes", "retention_bytes", "true"),
    ];

    private static readonly (string Ours, string Sql)[] _faultFilters =
    [
        ("write_bytes>1MiB/s", "write_bytes_per_s > 1048576"), ("missed_wal<1GiB", "missed_wal_bytes < 1073741824"),
        ("missed_over_retention>=0.01", "missed_over_retention >= 0.01"), ("write_over_catchup<0.5", "write_over_catchup < 0.5"),
        ("burst_factor>3", "burst_factor > 3 and burst"), ("outage_gap<50s", "outage_gap_s < 50 and outages > 1"),
    ];

    [NodeFact]
    [Nightly]
    public void Generated_plots_agree_with_DuckDB_in_every_cell() => Recount(sweep.Root, 40, Plot);

    [NodeFact]
    public void Outcomes_over_derived_values_and_faults_agree_with_DuckDB() => Recount(faults.Root, 24, (random, number, csv) =>
    {
        var shares = _measures[..3];
        var (command, tables) = FaultPlot(random, _shapes[number % _shapes.Length], csv, ["--show", "outcome"]);
        var isWrong = shares.Select(share => $"coalesce(abs({share.Name} - their_{share.Name}) > 1e-12, trials > 0)");
        return (command, $"""
            {tables}, theirs as (
                select protocol, columns('_from$'), count(*) as n,
                    {string.Join(", ", shares.Select(share => $"avg({share.Value}) as their_{share.Name}"))}
                from binned group by all)
            {Verdict(string.Join(" or ", isWrong))}
            """);
    });

    [NodeFact]
    public void Differences_agree_with_a_join_in_DuckDB() => Recount(faults.Root, 40, (random, number, csv) =>
    {
        var measure = _measures[number % _measures.Length];
        var baseline = random.GetItems(["v2", "v1_5", "big"], 1)[0];
        var (command, tables) = FaultPlot(random, _shapes[number / _measures.Length], csv, ["--show", measure.Name, "--minus", baseline]);
        var isWrong = FormattableString.Invariant($"""
            case when isfinite(own - other) then coalesce(abs(value::double - own + other) > {measure.Error} * (own + other), true)
                 else value::double is distinct from nullif(own - other, 'nan'::double) end
            """);
        return (command, $"""
            {tables}, pairs as (
                from (select *, {measure.Value} as v from binned where protocol <> '{baseline}')
                join (select scenario, {measure.Value} as w from stored where protocol = '{baseline}') using (scenario)),
            theirs as (
                select protocol, columns('_from$'), count(*) as n, {measure.Statistic}::double as own,
                    {measure.Statistic.Replace("(v", "(w", StringComparison.Ordinal)}::double as other
                from pairs where v is not null and w is not null group by all)
            {Verdict(isWrong)}
            """);
    });

    private static string Verdict(string isWrong) => $"""
        select count(*) filter (trials <> coalesce(n, 0)) || ' wrong counts, ' || count(*) filter ({isWrong}) || ' wrong values, '
            || (select sum(n) from theirs) - sum(trials)::bigint || ' rows missed'
        from ours natural left join theirs
        """;

    private static string BinOf(string column) => $"""
        (select max({column}_from) from (select distinct {column}_from, {column}_to from ours)
         where {column} between {column}_from and {column}_to) as {column}_from
        """;

    private (string Command, string Tables) FaultPlot(Random random, string[] options, string csv, string[] more)
    {
        var axes = _faultAxes.OrderBy(_ => random.Next()).Take(options.Length).ToList();
        var filters = random.GetItems(_faultFilters, random.Next(3));
        string[] words =
        [
            .. options.Zip(axes).SelectMany(pair => new[] { pair.First, pair.Second.Key }),
            .. filters.SelectMany(filter => new[] { "--where", filter.Ours }), .. more,
        ];
        TestCli.Expect(ExitCode.Done, ["plot", faults.Root, .. words, "--csv", csv, "--size", "400x300"]);
        return (string.Join(' ', words), $"""
            with ours as (from read_csv('{csv}', sample_size = -1, auto_type_candidates = ['boolean', 'double'])),
            stored as (
                select *, write_rate_per_s * entry_bytes as write_bytes_per_s, write_bytes_per_s * outage_s as missed_wal_bytes,
                    round(missed_wal_bytes / retention_bytes, 12) as missed_over_retention,
                    round(write_rate_per_s / 30000, 12) as write_over_catchup
                from 'rows/*/*.parquet'),
            binned as (
                select *, {string.Join(", ", axes.Select(axis => BinOf(axis.Column)))}
                from stored where {string.Join(" and ", axes.Select(axis => axis.Sql).Concat(filters.Select(filter => filter.Sql)))})
            """);
    }

    /// <summary>The small sample is the first ten plots, which have every measure.</summary>
    private void Recount(string root, int fullCount, Func<Random, int, string, (string Command, string Query)> generate)
    {
        using var folder = new TemporaryFolder();
        var random = new Random(94);
        var count = TestSample.Size(small: _measures.Length, full: fullCount);
        var plots = Enumerable.Range(0, count).Select(number => generate(random, number, folder[$"{number}.csv"])).ToList();
        File.WriteAllText(folder["queries.json"], JsonSerializer.Serialize(plots.Select(plot => plot.Query)));
        Node.Install(output);
        var (exitCode, printed) = Node.Run(null, "node", "queries.mjs", root, folder["queries.json"]);
        Assert.True(exitCode == 0, printed);

        var answers = JsonSerializer.Deserialize<string[][][]>(printed)!;
        Assert.All(plots.Select(plot => plot.Command), (_, number) =>
            Assert.Equal("0 wrong counts, 0 wrong values, 0 rows missed", answers[number][1][0]));
    }

    private (string Command, string Query) Plot(Random random, int number, string csv)
    {
        var (options, measure) = (_shapes[number / _measures.Length], _measures[number % _measures.Length]);
        var axes = _axes.OrderBy(_ => random.Next()).Take(options.Length).ToList();
        var filters = random.GetItems(_filters, random.Next(3));
        string[] words =
        [
            .. options.Zip(axes).SelectMany(pair => new[] { pair.First, pair.Second.Key }),
            .. filters.SelectMany(filter => new[] { "--where", filter.Ours }), "--show", measure.Name,
        ];
        TestCli.Expect(ExitCode.Done, ["plot", sweep.Root, .. words, "--csv", csv, "--size", "400x300"]);

        var conditions = filters.Select(filter => filter.Sql).Concat(axes.Select(axis => $"{axis.Column} is not null"));
        if (filters.Any(filter => filter.Ours == "outage<1min") && !axes.Exists(axis => axis.Key == "outage"))
        {
            conditions = conditions.Append("outages > 0");
        }

        var bins = axes.Select(axis => BinOf(axis.Column));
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
