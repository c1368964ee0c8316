using System.Text.RegularExpressions;

namespace WalSweep.Tests.Sweep.Config;

/// <summary>The log is kept for 10 min, in which 2.46 GB are written. A copy takes 1,000 s.</summary>
public sealed partial class TimeLimitWarningTests
{
    private const string _config = """
        {
          "name": "aged", "count": 1, "protocols": ["v1_5"],
          "parameters": {
            "volume_bytes": "100GB", "rebuild_rate": "100MB/s", "retention_bytes": "8GB", "retention_time": "10min",
            "rebuild_tail": "rolling"
          },
          "weather": { "outage": "1h" }
        }
        """;

    /// <summary>The copies take 1,000 s, 602 s and 590 s. At 1/s, 10 min of WAL are less than the checkpoint window.</summary>
    [Theory]
    [InlineData("1k/s", "100GB", "2.45GB", false)]
    [InlineData("1k/s", "60.2GB", "2.45GB", false)]
    [InlineData("1k/s", "59GB", "2.45GB", true)]
    [InlineData("1/s", "100GB", "4MiB", false)]
    public void With_the_advised_size_only_a_copy_within_the_time_limit_succeeds(string rate, string volume, string size, bool recovers)
    {
        var warning = Assert.Single(Changed($"parameters.write_rate={rate}").Warnings);
        Assert.Equal("parameters.retention_time", warning.Path);
        MessageAssert.InOrder(warning.Message, "does not apply during a copy", "17 min", "10 min", "retention_bytes");
        Assert.Equal(size, Quoted().Match(warning.Message).Value);

        string[] cluster = [$"parameters.write_rate={rate}", $"parameters.volume_bytes={volume}"];
        var advised = Changed([.. cluster, $"parameters.retention_bytes={size}"]);
        Assert.True(Recovers(Changed(cluster)));
        Assert.Equal(recovers, Recovers(advised));
        Assert.Empty(advised.Warnings);
    }

    [Theory]
    [InlineData("parameters.rebuild_tail=held")]
    [InlineData("parameters.rebuild_tail=streamed")]
    [InlineData("parameters.retention_time=none")]
    [InlineData("parameters.retention_time=17min")]
    [InlineData("parameters.retention_bytes=4GB")]
    [InlineData("parameters.changed_fraction=0.01")]
    [InlineData("protocols=['v1', 'v2']")]
    public void No_warning_is_given_if_the_time_limit_would_change_no_copy(string setting) => Assert.Empty(Changed(setting).Warnings);

    [Fact]
    public void The_default_time_limit_gets_no_warning() =>
        Assert.Empty(Configs.Parse(_config.Replace("\"retention_time\": \"10min\",", "", StringComparison.Ordinal)).Warnings);

    [Fact]
    public void Copies_that_share_the_rate_take_longer() => MessageAssert.Names(
        Assert.Single(Changed("parameters.retention_time=17min", "weather.correlated_probability=1").Warnings).Message, "33 min");

    [Fact]
    public void If_the_writes_vary_the_warning_gives_the_formula() => MessageAssert.Names(
        Assert.Single(Changed("parameters.write_rate={'uniform': ['1k/s', '2k/s']}").Warnings).Message,
        "write_rate × entry_bytes × retention_time");

    [Fact]
    public void Only_a_variant_with_other_values_gets_a_warning_of_its_own()
    {
        const string Protocols = "protocols=['v1_5', {'name': 'same', 'of': 'v1_5', 'parameters': {'control_cycle': '1s'}}, "
            + "{'name': 'short', 'of': 'v1_5', 'parameters': {'retention_time': '1min'}}]";
        var advice = Changed(Protocols).Warnings.Select(warning => $"{warning.Path} {Quoted().Match(warning.Message).Value}");
        Assert.Equal(["parameters.retention_time 2.45GB", "protocols[2] 245MB"], advice);
    }

    private static SweepConfig Changed(params string[] settings) => ConfigReader.ParseChanged(
        _config, "c.json", [.. settings.Select(setting => setting.Split('=')).Select(pair => new ConfigChange("--set", pair[0], pair[1]))]);

    private static bool Recovers(SweepConfig config)
    {
        var row = SweepReplay.Draw(config, 0, "test").Row(ProtocolVersion.V15);
        return row.Text(RowColumns.Ended) == "completed";
    }

    [GeneratedRegex("""(?<=")[^"]+(?=")""")]
    private static partial Regex Quoted();
}
