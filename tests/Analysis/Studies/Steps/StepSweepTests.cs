using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>A sweep with variants gives every number of steps.csv again. The numbers are counted here from its rows.</summary>
public sealed class StepSweepTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [Nightly]
    [Sampled]
    [InlineData(
        "boundaries", "v1,v1_5,v2",
        "v1 v1_5 no_time_limit streaming reservations restarts tail_chasing lineage open_choices keep_wal recommended")]
    [NightlyData("failover", "v1_5,v2_3", "v1_5 no_time_limit reservations restarts tail_chasing lineage")]
    public void The_rows_of_the_steps_own_sweep_give_every_number(string config, string versions, string steps)
    {
        TestCli.Expect(ExitCode.Done, "run", config, "--count", "1500", "--protocols", versions, "--out", _folder["out"], "--no-slides");
        var lines = StoredRows.OfCsv(File.ReadAllText(_folder["out/report/steps.csv"]));
        Assert.Equal(steps, string.Join(' ', lines.Select(line => line["step"]).Distinct()));

        var asSwept = RowsOf(_folder["out/report/steps.json"], "steps");
        var test = SafetyTestConfig.Of(ConfigReader.Load(_folder["out/report/steps.json"]));
        File.WriteAllBytes(_folder["test.json"], ConfigLock.Write(test));
        var inTest = config == "failover" ? asSwept : RowsOf(_folder["test.json"], "test");
        foreach (var line in lines)
        {
            var rows = line["measure"].StartsWith("test_", StringComparison.Ordinal) ? inTest : asSwept;
            var values = ValuesOf(line["measure"].Replace("test_", "", StringComparison.Ordinal), rows[line["protocol"]]).ToList();
            Assert.Equal(values.Count, line.Number("scenarios"));

            // A mean rounds each value to a byte or a microsecond.
            var step = line["measure"] == "wal_peak_bytes_mean" ? 1 : 1e-6;
            Assert.Equal(values.Average(), line.Number("value"), tolerance: step / 2);
        }
    }

    private static IEnumerable<double> ValuesOf(string measure, IEnumerable<Row> rows)
    {
        var promising = rows.Where(row => row.GetValueOrDefault("durability") != "best_effort");
        var settled = promising.Where(row => !row.ContainsKey(Recount.Unsettled));
        static double StoppedS(Row row) => row.Number("blocked_s") + row.Number("unavailable_s");
        static bool Recovers(Row row) => row["ended"] == "completed";
        static bool CatchesUp(Row row) => Recovers(row) && row["path"] is "catchup" or "no_gap";
        static IEnumerable<double> Share(IEnumerable<Row> some, Func<Row, bool> has) => some.Select(row => has(row) ? 1.0 : 0);
        return measure switch
        {
            "losses" => Share(promising, row => row["lost_entries"] != "0"),
            "leaks" => Share(promising, row => row["leaked_entries"] != "0"),
            "without_writes_s_mean" => settled.Select(StoppedS),
            "unavailable_s_mean" => settled.Select(row => row.Number("unavailable_s")),
            "caught_up" => Share(rows, CatchesUp),
            "no_rebuild" => Share(rows, row => Recovers(row) && row["rebuilds"] == "0"),
            "rebuilt_by_accident" => Share(rows, row => Recovers(row) && !CatchesUp(row) && row["explicit"] == "false"),
            "not_explicit" => Share(rows, row => row["explicit"] == "false"),
            "no_writes_over_a_minute" => Share(rows, row => StoppedS(row) >= 60.5),
            "not_recovered" => Share(rows, row => !Recovers(row)),
            "wal_peak_bytes_mean" => rows.Select(row => row.Number("wal_peak_bytes")),
            "recovery_s_mean" => rows.Where(row => row["recovery_s"] != "NULL").Select(row => row.Number("recovery_s")),
            "recovered_s_mean" =>
                rows.Where(Recovers).Select(row => row["worst_recovery_s"] == "NULL" ? 0 : row.Number("worst_recovery_s")),
            _ => throw new ArgumentException($"no recount for {measure}", nameof(measure)),
        };
    }

    private ILookup<string, Row> RowsOf(string config, string name)
    {
        TestCli.Expect(ExitCode.Done, "run", config, "--out", _folder[name], "--no-report");
        var rows = StoredRows.Of(_folder[name]);
        JudgedSweep.MarkEnds(rows, ConfigReader.Load(config));
        return rows.ToLookup(row => row["protocol"]);
    }
}
