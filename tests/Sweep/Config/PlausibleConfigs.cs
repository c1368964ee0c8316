using System.Text.Json.Nodes;

namespace WalSweep.Tests.Sweep.Config;

/// <summary>Writes configs such as people write for their own cluster. The same seed gives the same config.</summary>
internal sealed class PlausibleConfigs(int seed)
{
    // Neighbouring seeds of Random give related numbers.
    private readonly Random _random = new((int)(int.MaxValue * CounterRandom.Uniform(1, seed, 0, 0)));

    public JsonObject Next(int count)
    {
        var (writes, deviceMiB) = (Between(200, 30_000), Between(8_192, 1_048_576));
        var isOfRetention = Chance(0.2);
        var parameters = new JsonObject
        {
            ["replicas"] = Pick(1, 2, 2, 2, 3),
            ["write_rate"] = isOfRetention || Chance(0.4) ? Amount(writes, "/s") : Range(writes / 100, writes, "/s"),
            ["catchup_rate"] = Amount(writes * Between(0.9, 20), "/s"),
            ["volume_bytes"] = Chance(0.5) ? Amount(Between(1, 4_096), "GiB") : Range(1, Between(10, 2_048), "GiB"),
            ["rebuild_rate"] = Amount(Between(100, 2_000), "MiB/s"),
            ["wal_capacity_bytes"] = Amount(deviceMiB, "MiB"),
            ["retention_bytes"] = isOfRetention ? Range(64, deviceMiB / 2, "MiB") : Amount(Between(64, deviceMiB / 2), "MiB"),
            ["retention_time"] = Pick("5min", "5min", "1h", "none"),
            ["min_write_share"] = Pick(0, 0.25, 0.25, 0.9),
            ["rate_estimate"] = Pick(1, 1, 0.6, 1.5),
            ["rebuild_tail"] = Pick("held", "held", "held", "streamed"),
            ["control_cycle"] = Pick("1s", "5s", "30s"),
        };
        var shortestMs = Between(100, 60_000);
        var weather = new JsonObject
        {
            ["outage"] = Range(shortestMs, shortestMs * Between(10, 1_000), "ms"),
            ["outages"] = Pick(1, 1, 1, 3),
            ["restart_probability"] = Pick(0, 0.5, 1),
            ["correlated_probability"] = Pick(0, 0, 0.1, 0.5),
            ["burst_probability"] = Pick(0, 0, 0.03, 0.5),
            ["burst_factor"] = Pick(2, 5),
            ["burst_duration"] = Pick("1min", "30min", "1d"),
            ["primary_losses"] = Pick(0, 0, 0, 0, 1),
            ["disk_loss_probability"] = Pick(0, 0.5),
        };
        var versions = Pick("v1 v1_5 v2", "v1_5 v2", "v1 v1_5 v2 v2_3", "v1_5 v2 v2_3", "v1_5 v2_3", "v2 v2_3", "v1_5 v2 v2_1 v2_2");
        return new()
        {
            ["name"] = "plausible",
            ["seed"] = seed,
            ["count"] = count,
            ["protocols"] = new JsonArray([.. versions.Split(' ').Select(name => (JsonNode)name)]),
            ["durability"] = Pick("sync_quorum", "sync_quorum", "sync_quorum", "sync_all", "best_effort"),
            ["parameters"] = parameters,
            ["weather"] = weather,
        };
    }

    /// <summary>A config that may also have variants, mixes of rules, several durability modes and failing primaries.</summary>
    public JsonObject NextForReview(int count)
    {
        var config = Next(count);
        var (versions, weather) = (config["protocols"]!.AsArray(), config["weather"]!);
        if (Chance(0.25))
        {
            var modes = Pick("best_effort sync_quorum", "best_effort sync_quorum sync_all", "sync_quorum sync_all");
            config["durability"] = new JsonObject { ["choice"] = new JsonArray([.. modes.Split(' ').Select(mode => (JsonNode)mode)]) };
        }

        if (Chance(0.25))
        {
            weather["primary_losses"] = Chance(0.5) ? 1 : new JsonObject { ["choice"] = new JsonArray(0, 1) };
            weather["primary_loss_delay"] = Range(1, Between(10, 600), "s");
            weather["primary_loss"] = Pick("30s", "10min", "4h");
        }

        if (Chance(0.15))
        {
            versions.Add((JsonNode)Pick("v2_shared_control", "v1_5_built", "v2_in_turn", "v2_no_promotion_hold"));
        }

        if (Chance(0.25))
        {
            var tuned =
                JsonNode.Parse("""{ "retention_bytes": { "of": "wal_capacity_bytes", "times": 0.875 }, "retention_time": "none" }""");
            versions.Add(new JsonObject { ["name"] = "tuned", ["of"] = Pick("v1_5", "v1_5", "v2"), ["parameters"] = tuned });
        }

        if (Chance(0.25))
        {
            var (origin, other) = Pick(("v1_5", "v2"), ("v1_5", "v2_3"), ("v2", "v1_5"), ("v2", "v2_3"));
            var rules = new JsonObject { ["retention"] = other };
            foreach (var rule in ((string[])["promotion", "truncation", "epoch_on_restart", "rejoin", "fencing"]).Where(_ => Chance(0.5)))
            {
                rules[rule] = other;
            }

            versions.Add(new JsonObject { ["name"] = "mix", ["of"] = origin, ["rules"] = rules });
        }

        return config;
    }

    private static JsonNode Amount(double value, string unit) => FormattableString.Invariant($"{value:0}{unit}");

    private static JsonObject Range(double from, double to, string unit) =>
        new() { ["log_uniform"] = new JsonArray(Amount(from, unit), Amount(to, unit)) };

    private double Between(double from, double to) => from * Math.Pow(to / from, _random.NextDouble());

    private bool Chance(double probability) => _random.NextDouble() < probability;

    private T Pick<T>(params T[] choices) => choices[_random.Next(choices.Length)];
}
