using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Finds every point of v2-chart-points.csv again, in the rows of ordinary sweeps with variants.</summary>
public sealed class ChartPointTests
{
    private const int _count = 4_096;

    private static readonly string[] _inputs =
    [
        "write_rate_per_s", "catchup_rate_per_s", "worst_recovery_s", "rebuilds", "exposed_s",
    ];

    [Fact]
    [Nightly]
    public void The_curves_are_those_of_sweeps_with_variants()
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(ExitCode.Done, "run", "boundaries", "--count", $"{_count}", "--no-slides", "--out", folder.Path);
        var charts = StoredRows.OfCsv(File.ReadAllText(folder["report/v2-chart-points.csv"])).ToLookup(point => point["chart"]);
        string[] curves = ["retention_bytes", "reservation_ttl", "no_progress_rounds"];
        string[] others = ["no_progress_rounds_dead_disk", "chase", "next_step", "next_step_failovers"];
        Assert.Equal([.. curves, .. others], charts.Select(chart => chart.Key));
        Assert.All(curves, curve => CheckValues([.. charts[curve]]));
        CheckDeadDisk([.. charts["no_progress_rounds_dead_disk"]], folder["report/dead-disk-test.json"]);
        CheckChase([.. charts["chase"]]);
    }

    /// <summary>NaN if the row does not count.</summary>
    internal static double ValueOf(string measure, Row row) => measure switch
    {
        "losses" => Math.Sign(row.Number("lost_entries")),
        "too_few_copies" => Math.Sign(row.Number("exposed_s")),
        "not_recovered" => row["ended"] == "completed" ? 0 : 1,
        "caught_up" => row["ended"] == "completed" && row["path"] is "catchup" or "no_gap" ? 1 : 0,
        "no_rebuild" => row["ended"] == "completed" && row["rebuilds"] == "0" ? 1 : 0,
        "recovered_s_mean" => row["ended"] == "completed" ? double.MaxNumber(0, Optional(row, "worst_recovery_s")) : double.NaN,
        _ => Optional(row, measure[..^"_mean".Length]),
    };

    internal static List<Row> RowsOf(string config, string[] changes, string[] inputs)
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(
            ExitCode.Done, ["run", config, "--out", folder.Path, "--no-report", .. changes.SelectMany(one => new[] { "--set", one })]);
        string[] results =
            ["ended", "path", "lost_entries", "blocked_s", "unavailable_s", "recovery_s", "transferred_bytes", "wal_peak_bytes"];
        return StoredRows.Of(folder.Path, ["scenario", "protocol", .. results, .. inputs]);
    }

    private static double Optional(Row row, string column) => row[column] == "NULL" ? double.NaN : row.Number(column);

    private static void Check(Row point, IEnumerable<double> values)
    {
        var mean = values.Where(double.IsFinite).Average();

        // A mean rounds each value to a byte or a microsecond.
        var step = point["measure"] == "wal_peak_bytes_mean" ? 1 : 1e-6;
        Assert.True(Math.Abs(point.Number("value") - mean) <= step / 2, $"{string.Join(' ', point.Values)}: the rows give {mean}");
    }

    /// <summary>CurveRecountTests tells the two kinds of late apart, which takes each scenario's value.</summary>
    private static void CheckValues(List<Row> points)
    {
        static string DesignOf(Row point) =>
            $"{point["changes"]} {point["chart"]}={point["line"].Replace(" ", "", StringComparison.Ordinal)}";
        static double TimeS(Row row) => double.MinNumber(ValueOf("recovered_s_mean", row), double.PositiveInfinity);
        var rows = Run(points.Select(DesignOf));
        double Late(Row row, int scenario) => TimeS(row) > (1.1 * rows.Values.Min(all => TimeS(all[scenario]))) + 2 ? 1 : 0;
        foreach (var point in points.Where(one => one["measure"] is not ("rebuilt_too_soon" or "replayed_too_long")))
        {
            var own = rows[DesignOf(point)];
            Check(point, point["measure"] == "late" ? own.Select(Late) : own.Select(row => ValueOf(point["measure"], row)));
        }
    }

    private static void CheckDeadDisk(List<Row> points, string config)
    {
        var rows = RowsOf(config, ["rows=all"], _inputs).ToLookup(row => row["protocol"] == "with_check" ? "2" : "none");
        var harms = points.FindAll(point => rows.Contains(point["line"]) && point["measure"] is "losses" or "too_few_copies");
        Assert.Equal(4, harms.Count);
        Assert.Contains(harms, point => point.Number("value") > 0);
        Assert.All(harms, point => Check(point, rows[point["line"]].Select(row => ValueOf(point["measure"], row))));
    }

    private static void CheckChase(List<Row> points)
    {
        static string DesignOf(Row point) => point["line"] switch
        {
            "v2_shared" => "rebuild_tail=shared",
            var version => version,
        };
        var rows = Run(points.Select(DesignOf));
        Assert.Equal(4, points.Count);
        foreach (var point in points)
        {
            var outrun = rows[DesignOf(point)].FindAll(row => row.Number("write_rate_per_s") > row.Number("catchup_rate_per_s"));
            Assert.Equal(point.Number("scenarios"), outrun.Count);
            Check(point, outrun.Select(row => ValueOf(point["measure"], row)));
        }
    }

    /// <summary>The rows of each design: a version's name, or changes as key=value. These apply to V2, or to "of".</summary>
    private static Dictionary<string, List<Row>> Run(IEnumerable<string> designs)
    {
        var names = designs.Distinct().Index().ToDictionary(one => one.Item, one => one.Item.Contains('=') ? $"d{one.Index}" : one.Item);
        static JsonNode VariantOf(string design, string name)
        {
            var variant = new JsonObject { ["name"] = name, ["of"] = "v2" };
            foreach (var change in design.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(one => one.Split('=')))
            {
                var key = Rule.Find(change[0]) is null ? "parameters" : "rules";
                var section = change[0] == "of" ? variant : variant[key] ??= new JsonObject();
                section[change[0]] = change[1][0] == '{' ? JsonNode.Parse(change[1]) : change[1];
            }

            return variant;
        }

        JsonArray protocols = [.. names.Select(one => one.Key == one.Value ? one.Key : VariantOf(one.Key, one.Value))];
        var rows = RowsOf("boundaries", [$"count={_count}", "rows=all", $"protocols={protocols.ToJsonString()}"], _inputs);

        return names.ToDictionary(one => one.Key, one => rows.FindAll(row => row["protocol"] == one.Value));
    }
}
