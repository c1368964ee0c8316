using System.Text.Json;
using WalSweep.Tests.Sweep.Parquet;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>DuckDB counts the causes of "never recovers" again, by the definitions in docs/report.md.</summary>
[Nightly]
public sealed class FailureRecountTests(ITestOutputHelper output)
{
    /// <summary>The constants are those of the config: entries of 4 KiB, and a snapshot lag of 4 MiB.</summary>
    private const string Trials = """
        with ratios as (
          select scenario,
                 write_rate_per_s / catchup_rate_per_s as replay_rate,
                 (4194304 + write_rate_per_s * 4096 * volume_bytes / rebuild_rate_bytes_per_s) / wal_capacity_bytes as wal_device
          from 'rows/*/*.parquet' where protocol = 'v2'),
        trials as (
          select *, case when ended <> 'completed' or path = 'none' then 'not_recovered'
                         when path in ('no_gap', 'catchup') then 'caught_up'
                         when explicit then 'rebuilt_by_decision' else 'rebuilt_by_accident' end as outcome
          from 'rows/*/*.parquet' join ratios using (scenario))
        """;

    private const string FailureCauses = Trials + """
        , causes as (
          select protocol, case when replay_rate >= 1 then 'slow_replay'
                                when wal_device >= 1 or (reason = 'reservation_refused' and recovery_s is null) then 'copy_too_long'
                                when recovery_s is not null then 'later_recovery'
                                when reason = 'rebuild_attempts' then 'given_up' else 'out_of_time' end as cause, count(*) as recounted
          from trials where outcome = 'not_recovered' group by all),
        reported as (
          unpivot (select protocol, columns('not_recovered_(.*)') as "\1" from 'report/summary.csv')
          on columns(* exclude (protocol)) into name cause value scenarios)
        select count(distinct cause) filter (scenarios > 0), count_if(scenarios is distinct from coalesce(recounted, 0))
        from reported full join causes using (protocol, cause)
        """;

    [NodeFact]
    public void The_report_matches_a_DuckDB_recount_of_the_rows()
    {
        Assert.True(Node.IsThere, "node and npm are not on the path, and CI=true demands that the rows are counted again");
        using var folder = new TemporaryFolder();
        TestCli.Expect(
            ExitCode.Done, "run", "boundaries", "--count", "70000", "--protocols", "v1,v1_5,v2,v2_1,v2_2", "--set", "rows=all",
            "--set", "parameters.rebuild_tail=held", "--no-slides", "--out", folder["out"]);
        File.WriteAllText(folder["queries.json"], JsonSerializer.Serialize(new[] { FailureCauses }));
        Node.Install(output);
        var (queried, text) = Node.Run(output, "node", "queries.mjs", folder["out"], folder["queries.json"]);
        Assert.True(queried == 0, text);
        var answers = JsonSerializer.Deserialize<string[][][]>(text)!;
        Assert.Equal(["5", "0"], answers[0][1]);
    }
}
