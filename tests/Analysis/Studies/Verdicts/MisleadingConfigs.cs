using System.Text.Json.Nodes;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Configs that get a misleading verdict if the first measure that differs decides.</summary>
internal static class MisleadingConfigs
{
    private const string _steady = "write_rate=5k/s catchup_rate=20k/s wal_capacity_bytes=100GiB volume_bytes=500GiB";
    private const string _slowCopy = $"{_steady} rebuild_rate=200MiB/s";
    private const string _anyRetention = $"{_slowCopy} retention_bytes=64MiB..64GiB restart_probability=0.7";

    public static string Of(string name) => name switch
    {
        "small_volume" => Config(ReportSample.Usual, $"{_anyRetention} volume_bytes=1GiB", "v1 v1_5 v2"),
        "retention" => Config(5_000, _anyRetention),
        "bigvol_rare" => Config(5_000, $"{_slowCopy} volume_bytes=4TiB wal_capacity_bytes=64GiB outage=1s..58min"),
        "hardware" => Config(
            10_000,
            "write_rate=100/s..50k/s catchup_rate=100k/s volume_bytes=1GiB..1TiB rebuild_rate=500MiB/s wal_capacity_bytes=64GiB "
                + "retention_bytes=1GiB"),
        "blips" => Config(2_000, $"{_slowCopy} outage=~500ms"),
        "rare_burst" => Config(2_000, $"{_steady} outage=~2s burst_probability=0.03 burst_factor=5 burst_duration=1d"),
        "never" => Config(2_000, "write_rate=20k/s catchup_rate=2k/s"),
        "pace_hours" => Config(
            2_000,
            "write_rate=10k/s catchup_rate=11k/s volume_bytes=4TiB wal_capacity_bytes=2TiB retention_bytes=1TiB retention_time=none "
                + "outage=10min..4h"),
        "two" => Config(2_000, "write_rate=100/s..50k/s", "v1 v2_2"),
        _ => throw new ArgumentOutOfRangeException(nameof(name)),
    };

    /// <summary>In the settings, a..b is log-uniform and ~m is log-normal. The last value of a key counts.</summary>
    private static string Config(int count, string settings, string versions = "v1 v1_5 v2 v2_1 v2_2")
    {
        var config = JsonNode.Parse($$"""{ "name": "misleading", "count": {{count}}, "parameters": {}, "weather": {} }""")!;
        config["protocols"] = new JsonArray([.. versions.Split(' ').Select(name => (JsonNode)name)]);
        foreach (var setting in $"outage=1s..1h {settings}".Split(' ').Select(one => one.Split('=')))
        {
            config[ParameterSpace.Find(setting[0])!.SectionKey]![setting[0]] = JsonNode.Parse(setting[1].Split("..") switch
            {
                [var from, var to] => $$"""{ "log_uniform": ["{{from}}", "{{to}}"] }""",
                [['~', .. var median]] => $$"""{ "lognormal": { "median": "{{median}}", "sigma": 1.5 } }""",
                _ => char.IsDigit(setting[1][^1]) ? setting[1] : $"\"{setting[1]}\"",
            });
        }

        return config.ToJsonString();
    }
}
