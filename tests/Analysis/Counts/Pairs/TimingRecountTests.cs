using System.Text.Json;
using WalSweep.Tests.Sweep.Parquet;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Pairs;

/// <summary>DuckDB counts the clear differences of the fleet sweep again, as docs/statistics.md defines them.</summary>
[Heavy]
public sealed class TimingRecountTests(ITestOutputHelper output)
{
    private const string Differing = """
        with outcomes as (
          select *, case when ended <> 'completed' or path = 'none' then 'not_recovered'
                         when path in ('no_gap', 'catchup') then 'caught_up'
                         when explicit then 'rebuilt_by_decision' else 'rebuilt_by_accident' end as outcome
          from 'rows/*/*.parquet'),
        trials as (select *, coalesce(recovery_s, if(outcome = 'not_recovered', 'inf'::double, 0)) as time_s from outcomes),
        pairs(other, version) as (
          values ('v1', 'v2'), ('v1_5', 'v2'), ('v2', 'v2_1'), ('v2', 'v2_2'), ('v1_5', 'v2_2'), ('v2_1', 'v2_2')),
        differing as (
          select b.*, concat_ws(' ', other, version, if(b.time_s < a.time_s, 'sooner', 'later')) as kind
          from pairs join trials a on a.protocol = other join trials b on b.protocol = version and b.scenario = a.scenario
          where greatest(a.time_s, b.time_s) > 1.1::double * least(a.time_s, b.time_s) + 2)
        """;

    private const string Totals = Differing + " select concat_ws(' ', kind, count(*)) from differing group by kind";

    [NodeFact]
    [Nightly]
    public void The_clear_differences_in_the_receipts_match_a_DuckDB_recount()
    {
        Assert.True(Node.IsThere, "node and npm are not on the path, and CI=true demands that the rows are counted again");
        using var folder = new TemporaryFolder();
        var (exitCode, _, errors) = TestCli.Run(
            "run", ShippedConfigs.PathOf("fleet"), "--count", "70000", "--set", "rows=all",
            "--set", """protocols=["v1","v1_5","v2","v2_1","v2_2"]""", "--out", folder["out"], "--no-slides");
        Assert.True(exitCode == ExitCode.Done, errors);
        var layout = new ResultsLayout(folder["out"]);
        var config = ConfigReader.Load(layout.ConfigLockPath);
        var counted = new ReceiptCounts(config, layout);
        SmallSweep.Audit(layout.Root, config, counted.Add);
        var timings = counted.Counts.Find<VerdictCounts>()!;

        List<string> stored = [];
        foreach (var pair in counted.Counts.Pairs)
        {
            var (sooner, later) = (timings.LaterOf(pair.First, pair.Second), timings.LaterOf(pair.Second, pair.First));
            var versions = $"{config.Protocols[pair.First].Name} {config.Protocols[pair.Second].Name}";
            stored.AddRange([$"{versions} sooner {sooner}", $"{versions} later {later}"]);
        }

        File.WriteAllText(folder["queries.json"], JsonSerializer.Serialize(new[] { Totals }));
        Node.Install(output);
        var (queried, text) = Node.Run(output, "node", "queries.mjs", folder["out"], folder["queries.json"]);
        Assert.True(queried == 0, text);
        var answer = JsonSerializer.Deserialize<string[][][]>(text)![0];

        stored.RemoveAll(line => line.EndsWith(" 0", StringComparison.Ordinal));
        Assert.True(stored.Count > 6);
        Assert.Equal(answer.Skip(1).Select(row => row[0]).Order(StringComparer.Ordinal), stored.Order(StringComparer.Ordinal));
    }
}
