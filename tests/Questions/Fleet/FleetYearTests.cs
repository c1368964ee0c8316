using System.Text.Json.Nodes;
using WalSweep.Questions.Fleet;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Questions.Fleet;

/// <summary>Holds a fleet's year against arithmetic, and against plain sweeps that are weighed here.</summary>
public sealed class FleetYearTests
{
    private const double _tib = 1024 * Units.GiB, _pib = 1024 * _tib;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(TestSample.Seed, TestSample.Size(small: 1, full: 40))];

    /// <summary>The figures were computed from a generated file of 5,850 rows, before there was a command for them.</summary>
    [Fact]
    [Nightly]
    public void The_shipped_fleet_has_the_year_that_was_computed_by_hand()
    {
        // The calculation assumes that a crashed primary has no durable write that its replicas lack.
        // V2 stalls a minute longer, because its promotion_hold adds 1 s to each of 58 failovers.
        ConfigChange[] changes = [new("--set", "parameters.fsync", "1ms"), new("--set", "bandwidth", "none")];
        var study = FleetRun.Of(FleetReader.Load(FleetRun.Shipped, changes).Only(["deploy", "reboot", "rack"]));
        (string Version, double Rebuilds, double SentPib, double RecoveringH, double StalledMin, double P99Min, double WalTib)[] expected =
        [
            ("v1_5", 460_000, 78, 19, 294, 53, 61), ("tuned", 21_000, 11, 2.8, 15, 45, 26), ("v2", 20_000, 11, 2.8, 16, 45, 26),
            ("v2_recommended", 4_400, 1.7, 28 / 60.0, 16, 1.7, 84),
        ];
        foreach (var row in expected)
        {
            var year = study.Under(row.Version);
            double[] ratios =
            [
                year.Rebuilds.Value / row.Rebuilds, year.Sum(Measure.MeanSent) / _pib / row.SentPib,
                year.Sum(Measure.MeanRecovery) / 6_460 / 3600 / row.RecoveringH, year.Sum(Measure.MeanStall) / 6_460 / 60 / row.StalledMin,
                year.Result[Measure.RecoveryP99] / 60 / row.P99Min, WalOfOneCopy(year) / _tib / row.WalTib,
            ];
            Assert.All(ratios, ratio => Assert.Equal(1, ratio, tolerance: 0.045));
        }

        var deploys = study.Under("v1_5").Parts.Where(part => part.Experiment is { Incident.Name: "deploy", Role: FleetRole.Primary });
        Assert.InRange(deploys.Sum(part => part.Sum(Measure.MeanRebuilds)), 0.98 * 6_460 * 52, 6_460 * 52);
    }

    /// <summary>Each node that is hit is rebuilt once, however many fail together.</summary>
    [Theory]
    [InlineData(""" "outage": "1h", "outage_disk_loss_probability": 1 """, 1)]
    [InlineData(""" "outage": "1h", "restart_probability": 1 """, 1)]
    [InlineData(""" "outage": "1h", "correlated_probability": 0.4, "correlated_delay": "2h" """, 1)]
    [InlineData(""" "outage": "1s", "restart_probability": 0.5, "outage_disk_loss_probability": 0.25 """, 0.25)]
    public void Rebuilds_are_volumes_times_nodes_times_incidents(string weather, double rebuiltShare)
    {
        var year = FleetRun.Of(Simple(weather)).Under("v2");
        Assert.Equal(1, year.Rebuilds.Value / (rebuiltShare * 10 * 4 * 0.5), tolerance: rebuiltShare < 1 ? 0.1 : 0.01);
    }

    [Fact]
    public void A_replica_that_never_recovers_gets_a_column_and_leaves_no_time_to_flatter_its_version()
    {
        var study = FleetRun.Of(Simple(""" "outage": "1h" """, "one.rebuild_tail=shared", "one.rebuild_rate=1MB/s").Only(["replica"]));
        var table = FleetTables.Year(study);
        var cells = table.Columns.Zip(table.Rows[0].Cells).ToDictionary(one => one.First.Heading!, one => one.Second.Text);
        Assert.Equal(
            ("15", "15", "–", "–", "never"),
            (cells["rebuilds"], cells["never recover"], cells["data sent"], cells["recovering*"], cells["p99 recovery"]));
        Assert.EndsWith("A replica fails to recover 15 times a year under V2.", FleetText.Headline(study), StringComparison.Ordinal);
    }

    [Fact]
    public void A_single_incidents_loss_counts_once_and_the_line_on_safety_follows_the_durability()
    {
        const string DeadDisk = """ "outage": "1h", "outage_disk_loss_probability": 1 """;
        var (safe, risky) = (FleetRun.Of(Simple(DeadDisk)), FleetRun.Of(Simple(DeadDisk, "durability=best_effort", "latency=20ms")));
        Assert.Contains("Are acknowledged writes safe? V2: yes, unless a disk dies.", FleetNotes.Of(safe));

        // The disk of each of the ten primaries dies every other year.
        Assert.Equal("5 a year", RiskText.Of(risky)!.Table().Rows[0].Cells[1].Text);
        Assert.Equal(5, risky.Years[0].Sum(Measure.Lost), tolerance: 0.05);
        Assert.Contains("Are acknowledged writes safe? V2: no.", FleetNotes.Of(risky));
    }

    [Theory]
    [Heavy]
    [Sampled]
    [MemberData(nameof(Seeds))]
    public void A_drawn_fleet_agrees_with_plain_sweeps_that_are_weighed_by_hand(int seed)
    {
        var config = Draw(new Random(seed), seed);
        var year = FleetRun.Of(FleetRun.Read(config.ToJsonString())).Years.Single();
        var sweeps = SweepsOf(config).ToList();
        void AssertSum(Measure measure, Func<Dictionary<string, string>, double> of)
        {
            // A sweep has no overlaps. ChainRateTests checks what those add.
            var actual = year.Parts.Sum(part => part.WithoutOverlaps(measure).Value);
            var values = sweeps.ConvertAll(sweep => sweep.Rows.ConvertAll(row => sweep.PerYear * of(row)));

            // A sample can miss the rare cases, so its error is at least that of its largest value.
            double ErrorOf(List<double> some) =>
                (MathNet.Numerics.Statistics.Statistics.StandardDeviation(some) / Math.Sqrt(some.Count)) + (some.Max() / some.Count);
            var expected = values.Sum(some => some.Average());
            Assert.Equal(expected, actual, tolerance: (5 * values.Sum(ErrorOf)) + (0.002 * expected));
        }

        static double SlowestS(Dictionary<string, string> row) => row["worst_recovery_s"].Length == 0 ? 0 : row.Number("worst_recovery_s");
        Assert.All(sweeps.SelectMany(sweep => sweep.Rows), row => Assert.Equal("completed", row["ended"]));
        AssertSum(Measure.MeanRebuilds, row => row.Number("rebuilds"));
        AssertSum(Measure.MeanSent, row => row.Number("transferred_bytes"));
        AssertSum(Measure.MeanRecovery, SlowestS);
        AssertSum(Measure.MeanStall, row => row.Number("blocked_s") + row.Number("unavailable_s"));

        double ShareOver(double timeS) =>
            sweeps.Sum(sweep => sweep.PerYear * sweep.Rows.Average(row => SlowestS(row) > timeS ? 1 : 0)) / sweeps.Sum(one => one.PerYear);
        Assert.InRange(ShareOver(1.01 * year.Result[Measure.RecoveryP99]), 0, 0.018);
        Assert.InRange(ShareOver(0.99 * year.Result[Measure.RecoveryP99]), 0.004, 1);

        double PeakOf(IEnumerable<PlainSweep> some) => some.SelectMany(sweep => sweep.Rows).Max(row => row.Number("wal_peak_bytes"));
        var walBytes = sweeps.GroupBy(sweep => sweep.Class).Sum(same => same.First().Volumes * PeakOf(same));
        Assert.Equal(1, WalOfOneCopy(year) / walBytes, tolerance: 0.2);
    }

    /// <summary>Each class's peak, for each of its volumes.</summary>
    private static double WalOfOneCopy(FleetYear year) => year.ByClass.Sum(one => one.Volumes * one.Result[Measure.PeakWal]);

    private static FleetSpec Simple(string weather, params string[] settings) => FleetRun.Read(
        $$"""
        { "name": "x", "protocols": ["v2"], "parameters": { "replicas": 3, "write_rate": "5MB/s", "retention_bytes": "1GiB" },
          "fleet": { "nodes": 4, "bandwidth": "none", "classes": { "one": { "volumes": 10 } },
            "incidents": { "it": { "per_year": 0.5, "weather": { {{weather}} } } } } }
        """,
        settings);

    private static JsonObject Draw(Random random, int seed)
    {
        T Pick<T>(params T[] values) => values[random.Next(values.Length)];
        JsonObject Range(int least, string unit) => new() { ["log_uniform"] = new JsonArray($"{least}{unit}", $"{4 * least}{unit}") };
        JsonObject VolumeClass() => new()
        {
            ["volumes"] = random.Next(1, 5_000),
            ["durability"] = Pick("sync_quorum", "sync_all"),
            ["parameters"] = new JsonObject
            {
                ["replicas"] = random.Next(1, 4),
                ["entry_bytes"] = Pick("4KiB", "16KiB"),
                ["write_rate"] = Range(random.Next(1, 12), "MB/s"),
                ["volume_bytes"] = Range(random.Next(5, 50), "GiB"),
                ["retention_bytes"] = Pick("256MiB", "2GiB"),
            },
        };
        JsonObject Incident() => new()
        {
            ["per_year"] = Pick(0.1, 2, 30),
            ["weather"] = new JsonObject { ["outage"] = Range(Pick(5, 40, 600), "s"), ["restart_probability"] = Pick(0, 0.3, 1) },
        };
        return new()
        {
            ["name"] = "drawn",
            ["seed"] = seed,
            ["protocols"] = new JsonArray(Pick("v1_5", "v2", "v2_recommended")),
            ["parameters"] = JsonNode.Parse("""{ "catchup_rate": "400MB/s", "rebuild_rate": "400MB/s", "wal_capacity_bytes": "99GiB" }"""),
            ["fleet"] = new JsonObject
            {
                ["nodes"] = 200,
                ["bandwidth"] = "none",
                ["classes"] = new JsonObject { ["a"] = VolumeClass(), ["b"] = VolumeClass() },
                ["incidents"] = new JsonObject { ["c"] = Incident(), ["d"] = Incident() },
            },
        };
    }

    /// <summary>The configs that a user would write by hand. They have another seed, and independent scenarios.</summary>
    private static IEnumerable<PlainSweep> SweepsOf(JsonObject config)
    {
        var pairs = from volumes in config["fleet"]!["classes"]!.AsObject()
                    from incident in config["fleet"]!["incidents"]!.AsObject()
                    select (volumes.Key, Class: volumes.Value!, Incident: incident.Value!);
        foreach (var (name, volumes, incident) in pairs)
        {
            var parameters = config["parameters"]!.AsObject().Concat(volumes["parameters"]!.AsObject());
            var onPrimary = new JsonObject
            {
                ["outages"] = 0,
                ["primary_losses"] = 1,
                ["primary_loss"] = incident["weather"]!["outage"]!.DeepClone(),
                ["isolation_probability"] = 1 - (double)incident["weather"]!["restart_probability"]!,
                ["partition_probability"] = 1,
            };
            foreach (var (weather, nodes) in new[] { (onPrimary, 1), (incident["weather"]!, (int)volumes["parameters"]!["replicas"]!) })
            {
                var sweep = new JsonObject
                {
                    ["name"] = "plain",
                    ["seed"] = (int)config["seed"]! + 1_000_003,
                    ["sampling"] = "random",
                    ["count"] = 4_000,
                    ["protocols"] = config["protocols"]!.DeepClone(),
                    ["durability"] = volumes["durability"]!.DeepClone(),
                    ["parameters"] = new JsonObject(parameters.ToDictionary(one => one.Key, one => one.Value?.DeepClone())),
                    ["weather"] = weather.DeepClone(),
                };
                using var folder = new TemporaryFolder();
                File.WriteAllText(folder["x.json"], sweep.ToJsonString());
                TestCli.Expect(ExitCode.Done, "run", folder["x.json"], "--out", folder["out"], "--no-report");
                var (count, rows) = ((int)volumes["volumes"]!, StoredRows.Of(folder["out"], PlainSweep.Columns));
                yield return new(name, count, count * nodes * (double)incident["per_year"]!, rows);
            }
        }
    }

    private sealed record PlainSweep(string Class, int Volumes, double PerYear, List<Dictionary<string, string>> Rows)
    {
        public static string[] Columns { get; } =
            ["ended", "rebuilds", "transferred_bytes", "worst_recovery_s", "blocked_s", "unavailable_s", "wal_peak_bytes"];
    }
}
