using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>A curve skips most trials. Here every value is a config of its own, and every one of its trials runs.</summary>
[Sampled]
public sealed class CurveRecountTests
{
    private const int _scenarios = 300;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(TestSample.Seed, TestSample.Size(small: 4, full: 100))];

    [Theory]
    [Heavy]
    [MemberData(nameof(Seeds))]
    public void Each_point_equals_a_plain_sweep_of_a_generated_config(int seed)
    {
        AssertPoints(new PlausibleConfigs(seed).NextForReview(_scenarios));
        AssertPoints(JsonNode.Parse(GeneratedCluster.Config(seed, _scenarios))!.AsObject());
    }

    /// <summary>In each case, a larger limit changes trials that never reach it, or the values need their own draws.</summary>
    [Theory]
    [InlineData("""{ "wal_slow_bytes": "2GiB", "wal_slow_rate": "100/s" }""")]
    [InlineData("""{ "reservation_bytes": { "of": "retention_bytes", "times": { "uniform": [0, 1] } } }""")]
    [InlineData("""{ "reservation_ttl": "20s", "max_catchup_time": { "of": "reservation_ttl", "times": 0.5 } }""")]
    [InlineData("""{ "rebuild_tail": "held", "retention_bytes": { "log_uniform": ["10MiB", "100GiB"] } }""")]
    public void Each_point_equals_a_plain_sweep_if_other_settings_depend_on_the_limit(string parameters)
    {
        var config = JsonNode.Parse($$"""
            {
              "name": "x", "count": 100, "parameters": {{parameters}},
              "weather": { "outage": { "log_uniform": ["1s", "1h"] }, "correlated_probability": 0.3, "burst_probability": 0.3 }
            }
            """)!.AsObject();
        config["parameters"]!["write_rate"] = JsonNode.Parse("""{ "log_uniform": ["500/s", "12k/s"] }""");
        config["parameters"]!["catchup_rate"] = "10k/s";
        AssertPoints(config);
    }

    private static void AssertPoints(JsonObject json)
    {
        json["protocols"] = new JsonArray("v2");
        var config = Configs.Parse(json.ToJsonString());
        var curves = new CurveLab(new(config, (int)config.Count), ProtocolVersion.V2, new(default));
        var limits = CurveLab.Limits.Where(curves.CanVary).ToList();
        Assert.NotEmpty(limits);
        foreach (var curve in limits.Select(limit => curves.Of(limit, [])))
        {
            var swept = curve.Points.ConvertAll(point => Sweep(json, point.Value));
            foreach (var (point, trials) in curve.Points.Zip(swept))
            {
                var counted = Count(trials, swept);
                var shown = counted.Keys.ToDictionary(key => key, key => point.Result[LimitCurve.Measures.Single(one => one.Key == key)]);
                bool Differs(string key) => Math.Abs(counted[key] - shown[key]) > 1e-6 * Math.Max(1, counted[key]);
                var differences = counted.Keys.Where(Differs).Select(key => $"{point.Value} {key}: {shown[key]}, not {counted[key]}");
                Assert.True(!differences.Any(), $"{string.Join('\n', differences)}\n{json.ToJsonString()}");
            }
        }
    }

    private static List<Trial> Sweep(JsonObject json, SettingChange value)
    {
        var changed = json.DeepClone();
        changed["parameters"]![value.Key] = JsonNode.Parse(value.Canonical);
        var config = Configs.Parse(changed.ToJsonString());
        var trials = new VersionTrials(config, ProtocolVersion.V2, default);
        Trial Run(int scenario)
        {
            var outcome = trials.Run(scenario).Result;
            var timeS = outcome.Ended != Ending.Completed ? double.PositiveInfinity : double.MaxNumber(0, outcome.WorstRecoveryS);
            return new(value.Setting.Field!.Value.Get(ref trials.Drawn.Parameters), timeS, outcome);
        }

        return [.. Enumerable.Range(0, (int)config.Count).Select(Run)];
    }

    private static Dictionary<string, double> Count(List<Trial> trials, List<List<Trial>> all)
    {
        bool IsLate(Trial trial, int scenario) => trial.TimeS > (1.1 * all.Min(other => other[scenario].TimeS)) + 2;
        bool IsCured(Trial trial, int scenario) =>
            all.Exists(other => other[scenario].Limit > trial.Limit && !IsLate(other[scenario], scenario));
        double ShareOf(Func<Trial, int, bool> has) => (double)trials.Where(has).Count() / trials.Count;
        return new()
        {
            ["late"] = ShareOf(IsLate),
            ["rebuilt_too_soon"] = ShareOf((trial, scenario) => IsLate(trial, scenario) && IsCured(trial, scenario)),
            ["replayed_too_long"] = ShareOf((trial, scenario) => IsLate(trial, scenario) && !IsCured(trial, scenario)),
            ["not_recovered"] = ShareOf((trial, _) => double.IsInfinity(trial.TimeS)),
            ["no_rebuild"] = ShareOf((trial, _) => double.IsInfinity(trial.TimeS) || trial.Outcome.Rebuilds > 0),
            ["lost_writes"] = ShareOf((trial, _) => trial.Outcome.LostEntries > 0),
            ["too_few_copies"] = ShareOf((trial, _) => trial.Outcome.ExposedS > 0),
            ["recovered_s_mean"] = trials.Select(trial => trial.TimeS).Where(double.IsFinite).DefaultIfEmpty(double.NaN).Average(),
            ["wal_peak_bytes_mean"] = trials.Average(trial => trial.Outcome.WalPeakBytes),
        };
    }

    private sealed record Trial(double Limit, double TimeS, Outcome Outcome);
}
