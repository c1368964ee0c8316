using System.Text.Json.Nodes;
using MathNet.Numerics.Statistics;
using WalSweep.Questions.Fleet;
using WalSweep.Tests.Questions.Fleet;

namespace WalSweep.Tests.Questions.Chains;

/// <summary>Holds the rates from chains against the textbook, and against years in which incidents overlap by chance.</summary>
public sealed class ChainRateTests(ITestOutputHelper output)
{
    private const double _hoursInYear = Units.Year / 3600;

    private const string _deadDisks = """
        { "name": "x", "protocols": ["v2"], "durability": "sync_all",
          "parameters": { "write_rate": "10kB/s", "catchup_rate": "1GB/s", "rebuild_rate": "1MB/s", "wal_capacity_bytes": "99GiB" },
          "fleet": { "nodes": 10, "bandwidth": "none", "classes": { "one": { "volumes": 100 } },
            "incidents": { "disk": { "per_year": 0.5, "weather": { "outage": "1h", "disk_loss_probability": 1 } } } } }
        """;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(TestSample.Seed, TestSample.Size(small: 1, full: 40))];

    /// <summary>Each of N copies is away for the time τ, so all are at the rate N·λ·(λτ)^(N − 1).</summary>
    [Theory]
    [InlineData(2, "1h", "9000MB", 3.5)]
    [InlineData(3, "10h", "2MB", 10)]
    public void With_only_dead_disks_all_copies_die_as_often_as_the_textbook_says(int copies, string outage, string size, double awayH)
    {
        var year = DeadDisks($"replicas={copies - 1}", $"outage={outage}", $"volume_bytes={size}", "rebuild_rate=1MB/s");
        var expected = 100 * copies * 0.5 * Math.Pow(0.5 * awayH / _hoursInYear, copies - 1);
        Assert.Equal(1, year.Sum(Measure.Lost) / expected, tolerance: 0.05);
        Assert.Equal(1, year.Sum(Measure.NeedsOperator) / expected, tolerance: 0.05);
    }

    /// <summary>An even choice among ten incidents and five nodes would almost never make five disks die.</summary>
    [Fact]
    [Nightly]
    public void A_loss_of_five_copies_is_found_among_many_harmless_incidents()
    {
        var blips = Enumerable.Range(0, 9)
            .Select(number => $$""" "blip{{number}}": { "per_year": 0.001, "weather": { "outage": "1s" } }, """);
        var config = _deadDisks.Replace("\"disk\":", $"{string.Concat(blips)}\"disk\":", StringComparison.Ordinal);
        var year = FleetRun.Of(FleetRun.Read(config, "replicas=4", "outage=100h", "volume_bytes=2MB")).Years.Single();
        Assert.Equal(1, year.Sum(Measure.Lost) / (100 * 5 * 0.5 * Math.Pow(0.5 * 100 / _hoursInYear, 4)), tolerance: 0.1);
    }

    [Fact]
    [Heavy]
    public void A_small_event_budget_hides_no_loss() =>
        Assert.Equal(DeadDisks("replicas=1").Sum(Measure.Lost), DeadDisks("replicas=1", "event_budget=1").Sum(Measure.Lost), precision: 6);

    [Fact]
    [Heavy]
    public void A_loss_that_needs_three_incidents_grows_with_the_cube_of_their_rate()
    {
        double LossesAt(double perYear) => DeadDisks($"disk.per_year={perYear}", "volume_bytes=9000MB").Sum(Measure.Lost);
        Assert.Equal(1, LossesAt(4) / LossesAt(1) / 64, tolerance: 0.1);
    }

    /// <summary>
    /// A node has 20 copies of 3,600 MB, and 1 MB/s left for them. Side by side, each takes 20 h. One after the other, they take 10.5 h on
    /// average. The outage adds an hour.
    /// </summary>
    [Theory]
    [Heavy]
    [InlineData("at_once=none", 21)]
    [InlineData("at_once=1", 11.5)]
    [InlineData("copies_at_once=1", 11.5)]
    public void A_crowded_link_lengthens_the_window(string limit, double awayH)
    {
        var year = DeadDisks("replicas=1", "volume_bytes=3600MB", "rebuild_rate=1GB/s", "bandwidth=1.02MB/s", "write_rate=1kB/s", limit);
        Assert.Equal(1, year.Sum(Measure.Lost) / (100 * 2 * 0.5 * 0.5 * awayH / _hoursInYear), tolerance: 0.06);
    }

    [Theory]
    [Heavy]
    [Sampled]
    [MemberData(nameof(Seeds))]
    public void A_drawn_fleet_with_inflated_rates_agrees_with_plain_years(int seed)
    {
        var config = Draw(new Random(seed), seed);
        output.WriteLine(config.ToJsonString());
        var fleet = FleetRun.Read(config.ToJsonString());
        var year = FleetRun.Of(fleet).Years.Single();
        var plain = Plain(fleet, TestSample.Size(small: 1_000, full: 6_000), seed);
        Assert.Multiple(
            () => AssertAgree(year, Measure.Lost, plain.ConvertAll(one => one.Losses)),
            () => AssertAgree(year, Measure.NeedsOperator, plain.ConvertAll(one => one.OperatorCalls)),
            () => AssertAgree(year, Measure.MeanRebuilds, plain.ConvertAll(one => one.Rebuilds)),
            () => AssertAgree(year, Measure.MeanStall, plain.ConvertAll(one => one.WithoutWritesS)));
    }

    [Theory]
    [Nightly]
    [InlineData("v1_5")]
    [InlineData("v2")]
    public void The_intervals_of_nine_in_ten_seeds_cover_the_rate_of_plain_years(string version)
    {
        const int Seeds = 200;
        FleetSpec FleetWith(int seed) => FleetRun.Read(
            $$"""
            { "name": "x", "seed": {{seed}}, "protocols": ["{{version}}"],
              "parameters": { "write_rate": { "log_uniform": ["10MB/s", "80MB/s"] }, "volume_bytes": "500GiB", "retention_bytes": "4GiB",
                "wal_capacity_bytes": "256GiB", "catchup_rate": "200MB/s", "rebuild_rate": "200MB/s" },
              "fleet": { "nodes": 3, "bandwidth": "none", "classes": { "db": { "volumes": 1 } }, "incidents": {
                "reboot": { "per_year": 150, "weather": { "outage": { "uniform": ["5min", "12min"] }, "restart_probability": 1 } },
                "disk": { "per_year": 20, "weather": { "outage": "1h", "disk_loss_probability": 1 } } } } }
            """);
        var plain = Plain(FleetWith(1), years: 60_000, TestSample.Seed);
        var years = Enumerable.Range(TestSample.Seed, Seeds).Select(seed => FleetRun.Of(FleetWith(seed)).Years.Single()).ToList();
        void AssertCovered(Measure measure, double truth)
        {
            var covered = years.Count(year => year.Yearly(measure).Interval is var (low, high) && low <= truth && truth <= high);
            var mean = years.Average(year => year.Sum(measure));
            output.WriteLine($"{measure.Key}: {truth:G4} by chance, {mean:G4} by chains, {covered} cover");
            Assert.InRange(covered, 0.9 * Seeds, Seeds);
        }

        var (harm, truth) = version == "v2"
            ? (Measure.NeedsOperator, plain.Average(one => one.OperatorCalls))
            : (Measure.Lost, plain.Average(one => one.Losses));
        AssertCovered(harm, truth);
        AssertCovered(Measure.MeanRebuilds, plain.Average(one => one.Rebuilds));
        AssertCovered(Measure.MeanStall, plain.Average(one => one.WithoutWritesS));
    }

    private static FleetYear DeadDisks(params string[] settings) => FleetRun.Of(FleetRun.Read(_deadDisks, settings)).Years.Single();

    private static List<PlainYear> Plain(FleetSpec fleet, int years, int seed)
    {
        const int Batches = 20;
        List<PlainYear> Batch(int batch)
        {
            var plain = new PlainYears(fleet, fleet.Classes[0], fleet.Common.Protocols[0], (seed % 100_000 * Batches) + batch);
            return [.. Enumerable.Range(0, years / Batches).Select(_ => plain.Simulate())];
        }

        return [.. Enumerable.Range(0, Batches).AsParallel().AsOrdered().SelectMany(Batch)];
    }

    private static JsonObject Draw(Random random, int seed)
    {
        T Pick<T>(params T[] values) => values[random.Next(values.Length)];
        JsonObject Range(int least, string unit) => new() { ["log_uniform"] = new JsonArray($"{least}{unit}", $"{4 * least}{unit}") };
        JsonObject Incident(double perYear, int leastS, string chance, double value) => new()
        {
            ["per_year"] = perYear,
            ["weather"] = new JsonObject { ["outage"] = Range(leastS, "s"), [chance] = value },
        };
        var deploy = Incident(Pick(10, 50), Pick(5, 40), "restart_probability", 1);
        deploy["rolling"] = true;
        return new()
        {
            ["name"] = "drawn",
            ["seed"] = seed,
            ["protocols"] = new JsonArray(Pick("v1_5", "v1_5", "v1_5_patched", "v2", "v2", "v2_recommended")),
            ["durability"] = Pick("sync_quorum", "sync_quorum", "sync_all"),
            ["parameters"] = new JsonObject
            {
                ["replicas"] = Pick(1, 2, 2, 3),
                ["write_rate"] = Range(random.Next(1, 12), "MB/s"),
                ["volume_bytes"] = Range(random.Next(50, 300), "GiB"),
                ["retention_bytes"] = Pick("256MiB", "4GiB"),
                ["catchup_rate"] = "200MB/s",
                ["rebuild_rate"] = "200MB/s",
                ["wal_capacity_bytes"] = "999GiB",
            },
            ["fleet"] = new JsonObject
            {
                ["nodes"] = 5,
                ["bandwidth"] = "none",
                ["classes"] = new JsonObject { ["a"] = new JsonObject { ["volumes"] = 1 } },
                ["incidents"] = new JsonObject
                {
                    ["deploy"] = deploy,
                    ["outage"] = Incident(Pick(50, 200), Pick(40, 600), "restart_probability", Pick(0, 0.5, 1)),
                    ["disk"] = Incident(Pick(2, 20), 1_000, "disk_loss_probability", 1),
                },
            },
        };
    }

    /// <summary>Within four errors of both, three cases, and 2 %.</summary>
    private void AssertAgree(FleetYear year, Measure measure, List<double> plain)
    {
        var (expected, (actual, (_, high))) = (plain.Average(), year.Yearly(measure));

        // A count scatters at least as much as a Poisson one, also if the years happen to have few cases.
        var ofPlain = Math.Sqrt(Math.Max(plain.Variance(), measure.IsShare ? actual : 0) / plain.Count);
        var ofChains = actual == 0 ? 0 : (high - actual) / 2;
        output.WriteLine($"{measure.Key}: {expected:G4} ± {ofPlain:G2} by chance, {actual:G4} ± {ofChains:G2} by chains");
        Assert.Equal(expected, actual, tolerance: (4 * double.Hypot(ofPlain, ofChains)) + (3.0 / plain.Count) + (0.02 * expected));
    }
}
