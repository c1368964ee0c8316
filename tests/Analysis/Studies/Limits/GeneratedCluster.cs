namespace WalSweep.Tests.Analysis.Studies;

/// <summary>A random kind of cluster, under V2 recommended and under V2 with its other three choices at several fixed retentions.</summary>
internal static class GeneratedCluster
{
    private static readonly int[] _retentionsMiB = [64, 256, 1024, 4096, 16_384, 65_536, 262_144, 1_048_576];

    public static string Config(int seed, int scenarios)
    {
        var random = new Random(seed);
        double Between(double least, double most) => least * Math.Pow(most / least, random.NextDouble());
        string OneOf(params string[] values) => values[random.Next(values.Length)];
        string Range(double least, double most, double widest, string unit)
        {
            var from = Math.Round(Between(least, most));
            var to = Math.Ceiling(from * Between(1.2, widest));
            return FormattableString.Invariant($$"""{ "log_uniform": ["{{from}}{{unit}}", "{{to}}{{unit}}"] }""");
        }

        return $$"""
            {
              "name": "generated", "seed": {{seed}}, "count": {{scenarios}},
              "durability": "{{OneOf("sync_quorum", "sync_quorum", "sync_quorum", "best_effort", "sync_all")}}",
              "parameters": {
                "replicas": {{OneOf("2", "2", "2", "1", "3", "4")}}, "write_rate": {{Range(1, 30, 6, "MiB/s")}},
                "catchup_rate": {{Range(50, 1000, 10, "MiB/s")}}, "rebuild_rate": {{Range(100, 1000, 4, "MiB/s")}},
                "volume_bytes": {{Range(2, 500, 20, "GiB")}}, "wal_capacity_bytes": "{{(int)Between(16, 1000)}}GiB",
                "rate_estimate": {{OneOf("1", "0.5", "2", """{ "log_uniform": [0.25, 4] }""")}}
              },
              "weather": {
                "outage": {{Range(1, 120, 300, "s")}}, "outages": {{OneOf("1", "1", "2", "5")}}, "outage_gap": {{Range(10, 300, 5, "s")}},
                "restart_probability": 0.5, "correlated_probability": {{OneOf("0", "0.1", "0.5")}},
                "correlated_delay": { "uniform": ["0s", "{{OneOf("1min", "10min")}}"] },
                "burst_probability": {{OneOf("0", "0.3", "1")}}, "burst_factor": { "log_uniform": [1.5, 10] },
                "burst_duration": {{Range(10, 7200, 6, "s")}},
                "control_outage_probability": {{OneOf("0", "0.1", "1")}}, "control_outage": {{Range(30, 3600, 6, "s")}},
                "primary_losses": {{OneOf("0", "0", "1")}}, "primary_loss": {{Range(5, 600, 5, "s")}},
                "primary_loss_delay": { "uniform": ["0s", "{{OneOf("2min", "1h")}}"] }
              },
              "protocols": ["v2_recommended", {{string.Join(", ", _retentionsMiB.Select(Fixed))}}]
            }
            """;
    }

    /// <summary>One gives up a replay that gains nothing, and the other never does.</summary>
    private static string Fixed(int retentionMiB) => $"{Fixed(retentionMiB, "strict", "2")}, {Fixed(retentionMiB, "patient", "\"none\"")}";

    private static string Fixed(int retentionMiB, string name, string fruitlessRounds) => $$"""
        {
          "name": "{{name}}_{{retentionMiB}}", "of": "v2", "rules": { "promotion": "established" },
          "parameters": {
            "rebuild_tail": "streamed", "rebuild_target": "beside", "retention_bytes": "{{retentionMiB}}MiB", "max_rounds": 8192,
            "reservation_ttl": "none", "no_progress_rounds": {{fruitlessRounds}}
          }
        }
        """;
}
