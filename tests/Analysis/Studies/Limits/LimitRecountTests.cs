using System.Text.Json;
using WalSweep.Tests.Sweep.Parquet;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>DuckDB finds every number of limits.csv in the rows of a sweep that has the alternatives as variants.</summary>
[Heavy]
public sealed class LimitRecountTests(ITestOutputHelper output)
{
    /// <summary>As a part of the number.</summary>
    private const double _tolerance = 1e-7;

    private const string _variants = """
        protocols=["v2",
          { "name": "retention_bytes", "of": "v2", "rules": { "retention": "v2_3" }, "parameters": { "retention_bytes": "4MiB" } },
          { "name": "full_device", "of": "v2", "rules": { "retention": "v1_5" }, "parameters":
            { "retention_bytes": "64TiB", "retention_time": "none", "reservation_ttl": "none", "reservation_bytes": "none" } },
          { "name": "abort_catchup", "of": "v2", "parameters": { "max_rounds": "none", "no_progress_rounds": "none",
            "max_sessions": "none", "reservation_ttl": "none", "reservation_bytes": "none" } },
          { "name": "no_progress_rounds", "of": "v2", "parameters": { "no_progress_rounds": "none" } },
          { "name": "max_rounds", "of": "v2", "parameters": { "max_rounds": "none" } },
          { "name": "reservation_ttl", "of": "v2", "parameters": { "reservation_ttl": "none" } },
          { "name": "reservation_bytes", "of": "v2", "parameters": { "reservation_bytes": "none" } },
          { "name": "max_sessions", "of": "v2", "parameters": { "max_sessions": "none" } }]
        """;

    private const string _recount = """
        with in_time as (
          select scenario, protocol, (ended != 'completed')::int as stranded,
            if(stranded = 0, coalesce(nullif(worst_recovery_s, 'nan'), 0), null) as slowest
          from 'in-time/rows/*/*.parquet'),
        trials as (
          select scenario, protocol, rebuilds, aborts, stranded, slowest, ended = 'completed' as ends, wal_peak_bytes as wal,
            blocked_s + unavailable_s as stop, transferred_bytes as sent, stop > 2999 * 86400 as stuck,
            wal >= 0.999 * wal_capacity_bytes and (rebuilds > 0 or not ends) as full_device, (ended = 'event_budget')::int as endless
          from 'to-the-end/rows/*/*.parquet' join in_time using (scenario, protocol))
        select "limit", count(*) as affected,
          avg(a.stop) filter (not a.stuck) as without_writes_s_mean_with, avg(a.stuck::int) as endless_stop_share_with,
          avg(b.stop) filter (not b.stuck) as without_writes_s_mean_without, avg(b.stuck::int) as endless_stop_share_without,
          avg(a.wal) as wal_peak_bytes_mean_with, avg(b.wal) as wal_peak_bytes_mean_without,
          avg(a.sent) as transferred_bytes_mean_with,
          if(avg(b.endless) < 0.01, avg(b.sent) filter (b.endless = 0), null) as transferred_bytes_mean_without,
          if(greatest(avg(a.stranded), avg(b.stranded)) <= 0.1, avg(a.slowest + 0 * b.slowest), null) as recovered_s_mean_with,
          if(greatest(avg(a.stranded), avg(b.stranded)) <= 0.1, avg(b.slowest + 0 * a.slowest), null) as recovered_s_mean_without,
          avg(a.stranded) as not_recovered_share_with, avg(b.stranded) as not_recovered_share_without,
          avg(b.endless) as endless_traffic_share_without, avg(coalesce(a.slowest > 1.1 * b.slowest + 2, false)::int) as later_share,
          if("limit" = 'full_device', (select avg(full_device::int) from trials where protocol = 'v2'), null) as full_device_share
        from 'limits.csv' join trials b on b.protocol = "limit" and b.scenario < scenarios and advice != 'too_rare'
        join trials a on a.scenario = b.scenario and a.protocol = if("limit" = 'full_device', 'retention_bytes', 'v2')
        where (a.ends, a.stranded, a.rebuilds, a.aborts) != (b.ends, b.stranded, b.rebuilds, b.aborts)
          or greatest(a.stop, b.stop) > 1.1 * least(a.stop, b.stop) or greatest(a.sent, b.sent) > 1.1 * least(a.sent, b.sent)
          or greatest(a.slowest, b.slowest) > 1.1 * least(a.slowest, b.slowest)
        group by "limit" order by "limit"
        """;

    [NodeFact]
    public void A_new_report_has_the_numbers_of_the_rows()
    {
        using var folder = new TemporaryFolder();
        string[] sweep = ["run", "boundaries", "--count", "3000", "--set", "seed=77"];
        TestCli.Expect(ExitCode.Done, [.. sweep, "--protocols", "v2", "--no-slides", "--out", folder["v2"]]);
        AssertRecounts(folder, folder["v2/report/limits.csv"], sweep);
    }

    [NodeFact]
    [Nightly]
    public void The_published_slide_has_the_numbers_of_the_rows()
    {
        using var folder = new TemporaryFolder();
        var published = Golden.PathOf("results/published/config.lock.json");
        AssertRecounts(folder, Golden.PathOf("results/published/limits.csv"), "run", published, "--count", "262144");
    }

    private void AssertRecounts(TemporaryFolder folder, string table, params string[] sweep)
    {
        string[] inTime = [.. sweep, "--set", _variants, "--set", "rows=all", "--no-report"];
        string[] longer = ["--set", "parameters.horizon=3000d", "--set", "parameters.event_budget=1M"];
        TestCli.Expect(ExitCode.Done, [.. inTime, "--out", folder["in-time"]]);
        TestCli.Expect(ExitCode.Done, [.. inTime, .. longer, "--out", folder["to-the-end"]]);
        File.Copy(table, folder["limits.csv"]);

        // A limit that is said not to be reached must affect no row, or else the recount has a line too many.
        const string WithNumbers = "from 'limits.csv' where advice not in ('too_rare', 'not_reached') order by 1";
        File.WriteAllText(folder["queries.json"], JsonSerializer.Serialize<string[]>([_recount, WithNumbers]));
        Node.Install(output);
        var (exitCode, text) = Node.Run(output, "node", "queries.mjs", folder.Path, folder["queries.json"]);
        Assert.True(exitCode == 0, text);

        var answers = JsonSerializer.Deserialize<string[][][]>(text)!;
        List<(string Name, string Text)> Cells(string[][] rows) =>
            [.. rows[1..].SelectMany(row => answers[0][0].Select(name => ($"{name} of {row[0]}", row[Array.IndexOf(rows[0], name)])))];
        var (recounted, stored) = (Cells(answers[0]), Cells(answers[1]));
        Assert.InRange(answers[1].Length - 1, 3, 9);
        Assert.Equal(recounted.Select(cell => cell.Name), stored.Select(cell => cell.Name));
        Assert.All(recounted.Zip(stored).Where(cells => cells.First != cells.Second), cells =>
        {
            var expected = double.Parse(cells.First.Text, CultureInfo.InvariantCulture);
            Assert.Equal(expected, double.Parse(cells.Second.Text, CultureInfo.InvariantCulture), _tolerance * expected);
        });
    }
}
