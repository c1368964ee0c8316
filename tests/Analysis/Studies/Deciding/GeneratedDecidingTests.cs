using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Checks the answer's table against the rows of real sweeps, which it counts with no code of the report.</summary>
[Sampled]
public sealed class GeneratedDecidingTests
{
    private const int _scenarios = 500;
    private const double _tolerance = 0.025;

    private static readonly string[] _timersAndBudgets =
    [
        "retention_time", "reservation_ttl", "reservation_bytes", "max_rounds", "no_progress_rounds", "max_sessions", "max_catchup_time",
        "max_catchup_entries", "rebuild_reservation_ttl", "rebuild_attempts",
    ];

    private static readonly string[] _columns =
        ["protocol", "durability", "ended", "rebuilds", "blocked_s", "unavailable_s", "lost_entries", "worst_recovery_s", "wal_peak_bytes"];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(TestSample.Seed, TestSample.Size(small: 3, full: 100))];

    [Theory]
    [Nightly]
    [MemberData(nameof(Seeds))]
    [NightlyData(250016935)] // With tags of two bytes, two of its commands share a folder.
    [NightlyData(516218)] // Without its reservation time, V2 rebuilds less, but recovers more slowly.
    [NightlyData(516292)]
    [NightlyData(518859)] // In one row, no first recovery has a time, but later ones do.
    public void Each_row_equals_the_sweep_of_its_command_and_no_clear_timer_or_budget_is_missing(int seed)
    {
        using var folder = new TemporaryFolder();
        var sweep = new DecidedSweep(Draw(seed).ToJsonString());

        Directory.CreateDirectory(folder["x"]);
        File.WriteAllBytes(folder["x/config.lock.json"], ConfigLock.Write(sweep.Config));
        foreach (var (row, shown) in sweep.Table.Rows.Zip(sweep.Rows)
            .Where(one => one.First.Changes.Count > 0 || one.First.Kind == RowRole.Reference))
        {
            var counted = Sweep(RowText.Command(row, new(sweep.Config, folder["x"]), _scenarios), row.Version);
            Assert.Equal(counted.Shown(), counted.Shown().ToDictionary(one => one.Key, one => Number(shown[one.Key], one.Value)));
        }

        var version = sweep.Table.Advised;
        var asConfigured = Sweep(["walsweep", "run", folder["x/config.lock.json"], "--out", folder["as-configured"]], version);
        var clear = _timersAndBudgets.Where(key => SweepWithout(key, version, sweep.Config, folder).IsClearlyBetter(asConfigured));
        Assert.Subset(sweep.ChangesOf(version.Name).Select(change => change.Split('=')[0]).ToHashSet(), clear.ToHashSet());
    }

    /// <summary>The advice is followed as a user would, on a seed that had no part in choosing it.</summary>
    [Theory]
    [Heavy]
    [MemberData(nameof(Seeds))]
    [InlineData(19102739)] // A second replica raises lost writes from 77 % to 88 % of its sample.
    [NightlyData(26913282)] // Its sample hides that 4 points more of the scenarios rebuild, of about 30 %.
    public void On_another_seed_the_advice_helps_and_does_no_harm(int seed)
    {
        using var folder = new TemporaryFolder();
        var sweep = new DecidedSweep(Draw(seed).ToJsonString());
        if (sweep.Table.Advice is not { } advice)
        {
            Assert.DoesNotContain(sweep.Rows, row => row["advised"] == "true");
            return;
        }

        Directory.CreateDirectory(folder["x"]);
        File.WriteAllBytes(folder["x/config.lock.json"], ConfigLock.Write(sweep.Config));
        Counted Follow(DecidingRow row)
        {
            var command = RowText.Command(row, new(sweep.Config, folder["x"]), scenarios: 4 * _scenarios);
            return Sweep([.. command[..^2], "--set", "seed=987654", .. command[^2..]], row.Version);
        }

        var (before, after) = (Follow(advice with { Changes = [] }), Follow(advice));
        var text = $"{RowText.Label(advice)}: {string.Join(' ', before.Harms)} -> {string.Join(' ', after.Harms)}, "
            + $"mean recovery {before.MeanRecoveryS} -> {after.MeanRecoveryS}\n{sweep.Text}\n{Draw(seed).ToJsonString()}";
        var isSafetyMixed = sweep.Config.Durability.Modes.Count > 1;
        var isFaster = after.Shown()["slowest_s_p99"] < before.Shown()["slowest_s_p99"];

        var severeHarms = before.Harms.Zip(after.Harms).Skip(isSafetyMixed ? 1 : 0).SkipLast(1);
        Assert.All(severeHarms, harm => Assert.True(harm.Second <= harm.First + _tolerance, text));

        // Rebuilds come last. They are no harm if they are faster than the replays that they replace.
        var rebuildsNoMore = after.Harms[^1] <= before.Harms[^1] + ToleranceOfRebuilds(before.Harms[^1], after.Harms[^1]);
        Assert.True(rebuildsNoMore || after.MeanRecoveryS < before.MeanRecoveryS, text);

        // Advice from a curve promises fewer late recoveries, which need not be the slowest ones.
        var isSooner = advice.Tuning?.LessLate is not null && after.MeanRecoveryS < before.MeanRecoveryS;
        Assert.True(isFaster || isSooner || before.Harms.Zip(after.Harms).Any(harm => harm.Second < harm.First), text);
    }

    /// <summary>The advice has the smallest retention that adds no rebuilds in its sample. Allow two standard errors of it.</summary>
    private static double ToleranceOfRebuilds(double before, double after)
    {
        var variance = ((before * (1 - before)) + (after * (1 - after))) / _scenarios;
        return Math.Max(_tolerance, 2 * Math.Sqrt(variance));
    }

    /// <summary>Adds what the table must override or double: a variant's own values, and drawn or tied rates and sizes.</summary>
    private static JsonObject Draw(int seed)
    {
        var config = new PlausibleConfigs(seed).NextForReview(_scenarios);
        var (versions, parameters) = (config["protocols"]!.AsArray(), config["parameters"]!);
        if (seed % 3 == 0)
        {
            var own = JsonNode.Parse("""{ "reservation_ttl": "5s", "max_rounds": 4, "retention_bytes": "100MiB" }""");
            versions.Clear();
            versions.Add((JsonNode)"v1_5");
            versions.Add(new JsonObject { ["name"] = "hasty", ["of"] = "v2", ["parameters"] = own });
        }

        if (seed % 2 == 0)
        {
            parameters["catchup_rate"] = JsonNode.Parse("""{ "of": "write_rate", "times": { "uniform": [0.7, 3] } }""");
            parameters["rebuild_rate"] = JsonNode.Parse("""{ "lognormal": { "median": "300MiB/s", "sigma": 0.5, "min": "50MiB/s" } }""");
        }

        if (seed % 4 == 1)
        {
            parameters["wal_capacity_bytes"] = JsonNode.Parse("""{ "log_uniform": ["1GiB", "20GiB"] }""");
            parameters["retention_bytes"] = JsonNode.Parse("""{ "of": "wal_capacity_bytes", "times": 0.05 }""");
        }

        return config;
    }

    /// <summary>A dash is right only if no replica falls behind, and then every share of recoveries is 0 or 1.</summary>
    private static double Number(string text, double counted) => text switch
    {
        "inf" => double.PositiveInfinity,
        "" => counted is 0 or 1 ? counted : double.NaN,
        _ => double.Parse(text, CultureInfo.InvariantCulture),
    };

    private static Counted SweepWithout(string key, ProtocolVersion version, SweepConfig config, TemporaryFolder folder)
    {
        var variant = version is Variant own ? ConfigLock.ToJson(own, withLabel: false) : new() { ["of"] = version.Name };
        variant["name"] = "lifted";
        variant["parameters"] ??= new JsonObject();
        variant["parameters"]![key] = "none";
        var path = folder[$"{version.Name}-{key}"];
        File.WriteAllBytes($"{path}.json", ConfigLock.Write(config));
        return Sweep(["walsweep", "run", $"{path}.json", "--set", $"protocols=[{variant.ToJsonString()}]", "--out", path], version: null);
    }

    private static Counted Sweep(string[] command, ProtocolVersion? version)
    {
        TestCli.Expect(ExitCode.Done, [.. command[1..], "--no-report"]);
        return new(StoredRows.Of(command[^1], _columns).FindAll(row => version is null || row["protocol"] == version.Name));
    }

    private sealed class Counted(List<Dictionary<string, string>> rows)
    {
        /// <summary>The worst first, as shares.</summary>
        public double[] Harms =>
            [(double)Lost / Promising.Count, .. new[] { Unrecovered, Stopped, Rebuilt }.Select(count => (double)count / rows.Count)];

        public double MeanRecoveryS => rows.Select(SlowestS).Where(double.IsFinite).DefaultIfEmpty().Average();

        /// <summary>Rows have a durability only if it varies, and best effort then promises nothing.</summary>
        private List<Dictionary<string, string>> Promising => rows.FindAll(row => row.GetValueOrDefault("durability") != "best_effort");

        private int Lost => Promising.Count(row => row.Number("lost_entries") > 0);

        private int Unrecovered => rows.Count(row => row["ended"] != "completed");

        private int Stopped => rows.Count(row => row.Number("blocked_s") + row.Number("unavailable_s") >= 60.5);

        private int Rebuilt => rows.Count(row => row["ended"] != "completed" || row.Number("rebuilds") > 0);

        public Dictionary<string, double> Shown() => new()
        {
            ["scenarios"] = rows.Count,
            ["no_rebuild"] = (double)(rows.Count - Rebuilt) / rows.Count,
            ["not_recovered"] = (double)Unrecovered / rows.Count,
            ["no_writes_over_a_minute"] = (double)Stopped / rows.Count,
            ["losses"] = Harms[0],
            ["slowest_s_p99"] = rows.Select(SlowestS).Order().ElementAt((((99 * rows.Count) + 99) / 100) - 1),
            ["wal_peak_bytes_max"] = rows.Max(row => row.Number("wal_peak_bytes")),
        };

        public bool IsClearlyBetter(Counted than)
        {
            static bool IsClear(int after, int before, int all) =>
                20 * (before - after) >= all || (50 * before >= all && 2 * after <= before);

            // Rebuilds are no harm if the replays that replace them are slower.
            var isOnlySlower = MeanRecoveryS > than.MeanRecoveryS && Unrecovered >= than.Unrecovered;
            var savesRebuilds = IsClear(Rebuilt, than.Rebuilt, rows.Count) && !isOnlySlower;
            return IsClear(Lost, than.Lost, rows.Count) || IsClear(Unrecovered, than.Unrecovered, rows.Count)
                || IsClear(Stopped, than.Stopped, rows.Count) || savesRebuilds;
        }

        private static double SlowestS(Dictionary<string, string> row)
        {
            var hasTime = double.TryParse(row["worst_recovery_s"], CultureInfo.InvariantCulture, out var timeS) && !double.IsNaN(timeS);
            return row["ended"] != "completed" ? double.PositiveInfinity : hasTime ? timeS : 0;
        }
    }
}
