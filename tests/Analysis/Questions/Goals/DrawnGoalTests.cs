using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Goals;
using Xunit.Abstractions;

namespace WalSweep.Tests.Analysis.Goals;

/// <summary>Draws configs, keys and goals. Plain sweeps, counted here from the engine's outcomes, check each edge.</summary>
public sealed class DrawnGoalTests(ITestOutputHelper output)
{
    private const int _scenarios = 10_000;
    private const double _standardErrors = 4.5;

    /// <summary>Each with a range in which it matters. The limit of a goal is what a value from there reaches.</summary>
    private static readonly (string Key, double Least, double Most)[] _keys =
    [
        ("retention_bytes", 1e8, 2e10), ("rebuild_rate", 2e7, 1e9), ("catchup_rate", 1e4, 2e5), ("write_rate", 300, 2e4),
        ("wal_capacity_bytes", 1e9, 3e10), ("volume_bytes", 1e9, 1e12), ("outage", 10, 3000), ("retention_time", 10, 1000),
        ("reservation_ttl", 3, 300), ("correlated_probability", 0.03, 0.8),
    ];

    private static readonly string[] _measures = ["rebuilt", "not_recovered", "write_stall", "lost_writes", "recovery_p99", "peak_wal"];

    [Fact]
    [Heavy]
    [Sampled]
    public void An_edge_meets_its_goal_in_a_plain_sweep_and_a_value_a_tenth_worse_does_not()
    {
        var random = new Random(TestSample.Seed + 1);
        var wanted = TestSample.Size(small: 8, full: 150);
        var edges = 0;
        for (var drawn = 0; edges < wanted; drawn++)
        {
            Assert.True(drawn < 40 * wanted, $"only {edges} edges in {drawn} draws");
            edges += CheckOne(random);
        }
    }

    private static SweepConfig ConfigOf(string json, params string[] settings) => ConfigReader.ParseChanged(
        json, "drawn.json", [.. settings.Select(text => text.Split('=')).Select(sides => new ConfigChange("--set", sides[0], sides[1]))]);

    private static string Draw(Random random, bool losesPrimary)
    {
        string OneOf(params string[] values) => values[random.Next(values.Length)];
        return $$"""
            { "name": "drawn", "seed": {{random.Next(1000)}}, "count": {{_scenarios}},
              "protocols": ["{{OneOf("v1_5", "v2", "v2", "v2_recommended")}}"],
              "parameters": {
                "replicas": {{OneOf("1", "2", "2", "3")}}, "catchup_rate": "{{OneOf("60", "200", "600")}}MB/s",
                "write_rate": { "log_uniform": ["2MB/s", "{{OneOf("10", "40", "100")}}MB/s"] }, "retention_bytes": "{{OneOf("1", "8")}}GiB",
                "volume_bytes": "{{OneOf("10", "50", "400")}}GiB", "rebuild_tail": "{{OneOf("held", "streamed", "shared")}}" },
              "weather": {
                "outage": { "log_uniform": ["1s", "{{OneOf("2min", "20min", "1h")}}"] }, "restart_probability": 0.5,
                "correlated_probability": {{OneOf("0", "0.2")}}, "correlated_delay": { "uniform": ["0s", "1min"] },
                "primary_losses": {{(losesPrimary ? 1 : 0)}}, "primary_loss_delay": { "uniform": ["0s", "2min"] } } }
            """;
    }

    private static List<Outcome> Sweep(SweepConfig config, int count)
    {
        var buffer = new ScenarioBuffer(config.CreateSource(config.Protocols[0]));
        return [.. Enumerable.Range(0, count).Select(number => Simulation.Run(config.Protocols[0], buffer.Draw(number).Scenario))];
    }

    /// <summary>1 or 0 for a share.</summary>
    private static double HarmOf(Outcome trial, string measure)
    {
        var isStranded = trial.Ended != Ending.Completed;
        return measure switch
        {
            "rebuilt" => isStranded || trial.Rebuilds > 0 ? 1 : 0,
            "not_recovered" => isStranded ? 1 : 0,
            "write_stall" => trial.BlockedS + trial.UnavailableS >= 60.5 ? 1 : 0,
            "lost_writes" => trial.LostEntries > 0 ? 1 : 0,
            "recovery_p99" => isStranded ? double.PositiveInfinity : double.MaxNumber(0, trial.WorstRecoveryS),
            _ => trial.WalPeakBytes,
        };
    }

    private static double Stranded(List<Outcome> trials) => trials.Average(trial => HarmOf(trial, "not_recovered"));

    private static double ErrorOf(double share) => _standardErrors * Math.Sqrt(2 * share * (1 - share) / _scenarios);

    /// <summary>Returns the number of edges that it checked.</summary>
    private int CheckOne(Random random)
    {
        var (key, least, most) = _keys[random.Next(_keys.Length)];
        var measure = _measures[random.Next(_measures.Length)];
        var setting = ParameterSpace.Find(key)!;
        var json = Draw(random, losesPrimary: measure == "lost_writes");
        string Set(double value) => $"{setting.Path}={Units.FormatExact(setting.IsWhole ? Math.Round(value) : value, setting.Unit)}";

        var probed = ConfigOf(json, Set(least * Math.Pow(most / least, random.NextDouble())));
        var probe = Sweep(probed, 500).Select(one => HarmOf(one, measure)).Order().ToList();
        var isShare = measure is not ("recovery_p99" or "peak_wal");
        var limit = isShare ? Math.Round(probe.Average(), 2) : Math.Ceiling(1.05 * probe[measure == "peak_wal" ? ^1 : ^6]);
        if (limit == 0 || double.IsInfinity(limit) || (isShare && limit == 1))
        {
            return 0;
        }

        var amount = isShare ? $"{Math.Round(100 * limit)}%" : $"{limit:F0}{(measure == "peak_wal" ? "B" : "s")}";
        var sweep = ConfigOf(json);
        var question = (GoalQuestion)GoalQuestion.Read(sweep, [key], [$"{measure}<{amount}"])!;
        var row = GoalAnswer.Run(sweep, question, sweep.Count, new(default)).Rows.First(one => one.Version == sweep.Protocols[0]);
        var context = $"{key}, {measure}<{amount}: {row.Answer}, in\n{json}";
        output.WriteLine(context.Split('\n')[0]);

        // Each goal limits the share of scenarios that are over a threshold.
        var allowed = isShare ? limit : measure == "peak_wal" ? 0 : 0.01;
        double Over(List<Outcome> trials) => trials.Average(trial => HarmOf(trial, measure) >= (isShare ? 1 : limit) ? 1.0 : 0);
        var strandedAsConfigured = measure is "write_stall" or "lost_writes" or "peak_wal" ? Stranded(Sweep(sweep, _scenarios)) : 1;
        foreach (var edge in row.Search.Edges.Where(edge => edge.Number is > 0 and < double.PositiveInfinity))
        {
            var atEdge = Sweep(ConfigOf(json, $"{setting.Path}={edge.Text}", "seed=5000"), _scenarios);
            Assert.True(Over(atEdge) <= allowed + ErrorOf(Math.Max(allowed, 1e-4)), $"{Over(atEdge)} at {edge.Text} misses {context}");
            Assert.True(Stranded(atEdge) <= strandedAsConfigured + ErrorOf(Math.Max(strandedAsConfigured, 1e-4)), $"strands: {context}");

            var isLower = row.Search.Ranges.Exists(range => range.First > 0 && row.Search.Values[range.First] == edge);
            var number = Math.Round(edge.Number * (isLower ? 0.9 : 1.1), setting.IsWhole ? 0 : 9);
            var worse = new ComparedValue("", setting, new ConstantSpec(number));

            // A tenth can step over a gap that is only one two-digit value wide.
            var further = new ComparedValue("", setting, new ConstantSpec(edge.Number * (isLower ? 0.8 : 1.2)));
            if (!row.Search.Includes(worse) && !row.Search.Includes(further) && SettingSearch.IsValid(sweep, row.Version, worse))
            {
                var beyond = Sweep(ConfigOf(json, Set(worse.Number)), 2 * _scenarios);
                var strandsMore = Stranded(beyond) > Math.Max(0, strandedAsConfigured - ErrorOf(strandedAsConfigured));
                Assert.True(Over(beyond) > allowed - ErrorOf(allowed) || strandsMore, $"{Over(beyond)} beyond {edge.Text} meets {context}");
            }
        }

        return row.Search.Edges.Count;
    }
}
