using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Trials;

/// <summary>The primary crashes long after the replica has caught up, so only writes on their way can be lost.</summary>
public sealed class HiddenLossesTests
{
    private const int _scenarios = 512;

    /// <summary>2,441 writes a second for 1 ms − 100 µs are 2.2 writes.</summary>
    [Fact]
    public void By_default_every_failover_under_best_effort_loses_two_or_three_writes()
    {
        var config = Config("");

        Assert.All(LostEntries(config, ProtocolVersion.V2), lost => Assert.InRange(lost, 2, 3));
        Assert.Null(HiddenLosses.Warning(config));
    }

    [Theory]
    [InlineData(""" "fsync": "1ms", """, true)]
    [InlineData(""" "latency": "10us", "fsync": "75us", """, true)]
    [InlineData(""" "latency": "100us", """, true)]
    [InlineData(""" "latency": { "uniform": ["1ms", "9ms"] }, "fsync": { "of": "latency", "times": 1.5 }, """, true)]
    [InlineData(""" "fsync": { "uniform": ["0.99ms", "9ms"] }, """, true)]
    [InlineData(""" "latency": { "uniform": ["1ms", "9ms"] }, "fsync": { "of": "latency", "times": 0.5 }, """, false)]
    [InlineData(""" "fsync": { "log_uniform": ["100us", "10ms"] }, """, false)]
    [InlineData(""" "latency": "5ms", "fsync": "1ms", """, false)]
    public void It_warns_exactly_if_hardly_any_failover_loses_writes(string parameters, bool isHidden)
    {
        var config = Config(parameters);
        var losing = LostEntries(config, ProtocolVersion.V2).Count(lost => lost > 0);

        Assert.Equal(isHidden, losing < _scenarios / 100);
        Assert.Equal(isHidden, HiddenLosses.Warning(config) is not null);
    }

    /// <summary>Ten writes a second, and the crash comes before the next one is acknowledged.</summary>
    [Fact]
    public void A_quiet_volume_gets_a_warning_too()
    {
        var config = Config(""" "entry_bytes": "1MB", """);

        Assert.All(LostEntries(config, ProtocolVersion.V2), lost => Assert.Equal(0, lost));
        MessageAssert.Names(HiddenLosses.Warning(config)!, "writes are so far apart", "best_effort");
    }

    [Theory]
    [InlineData("\"sync_quorum\"", false)]
    [InlineData("""{ "choice": ["sync_all", "best_effort"] }""", true)]
    public void Only_best_effort_gets_the_warning(string durability, bool warns) =>
        Assert.Equal(warns, HiddenLosses.Warning(Config(""" "fsync": "2ms", """, durability)) is not null);

    [Fact]
    public void The_values_of_a_variant_count_too()
    {
        var config = Config("", protocols: """ "v2", { "name": "slow_disk", "of": "v2", "parameters": { "fsync": "2ms" } } """);

        Assert.All(LostEntries(config, config.Protocols[1]), lost => Assert.Equal(0, lost));
        MessageAssert.Names(HiddenLosses.Warning(config)!, "latency is at most fsync", "best_effort");
    }

    private static SweepConfig Config(string parameters, string durability = "\"best_effort\"", string protocols = "\"v2\"") =>
        Configs.Parse($$"""
            { "name": "be", "count": {{_scenarios}}, "durability": {{durability}}, "protocols": [{{protocols}}],
              "parameters": { {{parameters}} "write_rate": "10MB/s", "retention_bytes": "1GiB", "catchup_rate": "100MB/s" },
              "weather": { "outage": "30s", "primary_losses": 1, "primary_loss_delay": "5min" } }
            """);

    private static List<double> LostEntries(SweepConfig config, ProtocolVersion version)
    {
        var drawn = new ScenarioBuffer(config.CreateSource(version));
        return [.. Enumerable.Range(0, _scenarios).Select(number => Simulation.Run(version.Base, drawn.Draw(number).Scenario).LostEntries)];
    }
}
