using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Config;

/// <summary>Overriding config values with <c>--set</c>.</summary>
public sealed class ConfigChangeTests
{
    private const string Text = """
        { "name": "own", "count": 5, "parameters": { "catchup_rate": { "of": "write_rate", "times": 5 }, "retention_bytes": "64MiB" } }
        """;

    [Fact]
    public void Overrides_give_the_same_config_as_editing_the_file()
    {
        var changed = Load(
            "count=2k", "parameters.catchup_rate.times=4", "parameters.retention_bytes=1GiB",
            "weather.outage={\"log_uniform\": [\"1s\", \"1h\"]}", "protocols=[\"v2\"]", "rows.every=10", "title=2026", "name=other");
        var written = ConfigReader.Parse(
            """
            {
              "name": "other", "title": "2026", "count": 2000, "protocols": ["v2"], "rows": { "every": 10 },
              "parameters": { "catchup_rate": { "of": "write_rate", "times": 4 }, "retention_bytes": "1GiB" },
              "weather": { "outage": { "log_uniform": ["1s", "1h"] } }
            }
            """u8,
            "c.json",
            ".");
        Assert.Equal(Encoding.UTF8.GetString(ConfigLock.Write(written)), Encoding.UTF8.GetString(ConfigLock.Write(changed)));
    }

    [Theory]
    [InlineData("own", "count=7", "title=Other title")]
    [InlineData("own-retention_bytes-1gib", "parameters.retention_bytes=2GiB", "parameters.retention_bytes=1GiB")]
    [InlineData("own-rows-every-10-seed-2", "seed=2", "rows.every=10")]
    [InlineData("own-rows-every-10-seed-2", "rows.every=10", "seed=2")]
    [InlineData("mine", "seed=2", "name=mine")]
    public void Overrides_that_change_the_results_are_added_to_the_sweep_name(string name, params string[] changes) =>
        Assert.Equal(name, Load(changes).Name);

    [Fact]
    public void Replacing_a_section_warns_of_the_dropped_keys() => MessageAssert.Fits(
        "--set: parameters: …drops catchup_rate, retention_bytes. …--set parameters.replicas=VALUE",
        Assert.Single(Load("parameters={'replicas':2}").Warnings).ToString());

    [Theory]
    [InlineData("weather={'outage':'5s'}")]
    [InlineData("parameters.catchup_rate={'choice':['50k/s','90k/s']}")]
    [InlineData("parameters={'catchup_rate':'50k/s'}", "parameters.retention_bytes=1GiB")]
    public void An_override_that_drops_no_setting_gives_no_warning(params string[] changes) => Assert.Empty(Load(changes).Warnings);

    [Fact]
    public void Long_sweep_names_are_truncated_and_stay_distinct()
    {
        string[] names =
        [
            .. ((string[])["1h", "2h"])
                .Select(end => Load($"weather.outage={{\"log_uniform\": [\"1s\", \"{end}\"]}}", "parameters.volume_bytes=100GiB",
                    "parameters.rebuild_rate=100MiB/s").Name),
        ];
        Assert.All(names, name => Assert.Equal(64, name.Length));
        Assert.NotEqual(names[0], names[1]);
    }

    [Theory]
    [InlineData(
        "--set: parameters.retention_bytes: …size…whole bytes…found \"1G\"; did you mean \"1GiB\"?", "parameters.retention_bytes=1G")]
    [InlineData("--set: unknown key \"retention_bytes\"…under \"parameters\"", "retention_bytes=1GiB")]
    [InlineData("--set: unknown key \"parameter\"; did you mean \"parameters\"?", "parameter.retention_bytes=1GiB")]
    [InlineData(
        "--set: weather.outage: a key…quotes…\"uniform\"…single quotes…", "weather.outage={uniform: [1s, 1h]}")]
    public void An_invalid_override_names_its_option(string message, string change) =>
        MessageAssert.Fits(message, Assert.Throws<ConfigException>(() => Load(change)).Message);

    private static SweepConfig Load(params string[] changes)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["c.json"], Text);
        return ConfigReader.LoadChanged(folder["c.json"],
            [.. changes.Select(change => change.Split('=', 2)).Select(parts => new ConfigChange("--set", parts[0], parts[1]))]);
    }
}
