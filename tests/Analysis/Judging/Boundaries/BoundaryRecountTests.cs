using System.Text.Json;
using WalSweep.Tests.Sweep.Parquet;
using WalSweep.Tests.Sweep.Running;
using Xunit.Abstractions;

namespace WalSweep.Tests.Analysis.Boundaries;

/// <summary>DuckDB counts the rows of the fleet sweep again, by the definitions in docs/boundaries.md.</summary>
[Nightly]
public sealed class BoundaryRecountTests(ITestOutputHelper output)
{
    /// <summary>The constants are those of the config: entries of 4 KiB, a snapshot lag of 4 MiB, and 5 min.</summary>
    private const string Trials = """
        with ratios as (
          select scenario, outages = 1 and not correlated as one_outage,
                 backlog_entries * 4096 / retention_bytes as retention,
                 write_rate_per_s / catchup_rate_per_s as replay_rate,
                 backlog_entries / ((catchup_rate_per_s - write_rate_per_s) * 300) as reservation_time,
                 backlog_entries / (greatest(catchup_rate_per_s - write_rate_per_s, 0.1 * catchup_rate_per_s) * 300) as bounded_time,
                 (4194304 + write_rate_per_s * 4096 * volume_bytes / rebuild_rate_bytes_per_s) / wal_capacity_bytes as wal_device
          from 'rows/*/*.parquet' where protocol = 'v2'),
        trials as (
          select *, case when ended <> 'completed' or path = 'none' then 'not_recovered'
                         when path in ('no_gap', 'catchup') then 'caught_up'
                         when explicit then 'rebuilt_by_decision' else 'rebuilt_by_accident' end as outcome
          from 'rows/*/*.parquet' join ratios using (scenario))
        """;

    private const string Ranges = Trials + """
        , placed as (
          select 'retention' as boundary, retention as ratio, * from trials where greatest(replay_rate, reservation_time, wal_device) < 0.5
          union all select 'replay_rate', replay_rate, * from trials where greatest(retention, bounded_time, wal_device) < 0.5
          union all select 'reservation_time', reservation_time, * from trials where greatest(retention, replay_rate, wal_device) < 0.5
          union all select 'wal_device', wal_device, * from trials where retention >= 1 and replay_rate < 0.5),
        recount as (
          select c.boundary, c.protocol, c.ratio_from, count(*) as scenarios,
                 count_if(outcome = 'caught_up') as caught_up, count_if(outcome = 'rebuilt_by_decision') as rebuilt_by_decision,
                 count_if(outcome = 'rebuilt_by_accident') as rebuilt_by_accident, count_if(outcome = 'not_recovered') as not_recovered,
                 quantile_disc(coalesce(recovery_s, 'inf'::double), 0.5) as median_s, avg(blocked_s) as blocked_s
          from 'report/v2-boundaries.csv' c join placed p
            on p.boundary = c.boundary and p.protocol = c.protocol and ratio >= ratio_from and ratio < ratio_to
          where one_outage group by all)
        select count(distinct boundary), count(*) > 500,
               sum(c.scenarios) = (select count(*) from placed where one_outage),
               count_if((c.scenarios, c.caught_up, c.rebuilt_by_decision, c.rebuilt_by_accident, c.not_recovered) is distinct from
                        (r.scenarios, r.caught_up, r.rebuilt_by_decision, r.rebuilt_by_accident, r.not_recovered)),
               count_if(abs(blocked_s_mean - blocked_s) > 0.0005),
               count_if(isinf(recovery_or_never_s_median) <> (2 * r.not_recovered > r.scenarios)),
               count_if(not isinf(recovery_or_never_s_median) and recovery_or_never_s_median / median_s not between 0.8 and 1.25)
        from 'report/v2-boundaries.csv' c left join recount r using (boundary, protocol, ratio_from)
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
        var (exitCode, _, errors) = TestCli.Run(
            "run", ShippedConfigs.PathOf("fleet"), "--count", "70000", "--protocols", "v1,v1_5,v2,v2_1,v2_2", "--out",
            folder["main"]);
        Assert.True(exitCode == ExitCode.Done, errors);
        Assert.DoesNotContain("warning", errors, StringComparison.Ordinal);

        // The charts have scenarios of their own. The printed command stores their rows.
        TestCli.Expect(ExitCode.Done, "run", folder["main/report/boundary-charts.json"], "--out", folder["out"], "--no-slides");
        Assert.Equal(File.ReadAllText(folder["out/report/v2-boundaries.csv"]), File.ReadAllText(folder["main/report/v2-boundaries.csv"]));
        string[] slides = ["retention", "replay-rate", "reservation-time", "wal-device"];
        Assert.All(slides, name => Assert.True(File.Exists(folder[$"main/report/slide-boundary-{name}.png"]), name));

        // The boundaries follow the deciding settings, and then the examples, the lost writes and the steps, as in the slides.
        var sections = File.ReadAllText(folder["main/report/index.html"]).Split("<section ").Skip(1);
        Assert.Equal(
            [DecidingSection.Id, ReportSections.ExamplesId, PromiseSection.Id, StepSection.Id, BoundarySection.Id],
            sections.Take(5).Select(section => section.Split("id=\"")[1].Split('"')[0]));

        File.WriteAllText(folder["queries.json"], JsonSerializer.Serialize(new[] { Ranges, FailureCauses }));
        Node.Install(output);
        var (queried, text) = Node.Run(output, "node", "queries.mjs", folder["out"], folder["queries.json"]);
        Assert.True(queried == 0, text);
        var answers = JsonSerializer.Deserialize<string[][][]>(text)!;
        Assert.Equal(["4", "true", "true", "0", "0", "0", "0"], answers[0][1]);
        Assert.Equal(["5", "0"], answers[1][1]);
    }
}
