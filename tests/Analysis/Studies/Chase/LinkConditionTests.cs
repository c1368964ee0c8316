using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>V2 recommended needs a link that carries more than the write rate, for each replica that recovers at once.</summary>
public sealed class LinkConditionTests
{
    /// <summary>Writes wait if two replicas are out, so a second copy never competes with them.</summary>
    [Theory]
    [InlineData(1, "sync_quorum")]
    [InlineData(2, "sync_quorum")]
    [InlineData(2, "sync_all")]
    public void Up_to_two_synchronous_replicas_recover_if_writes_are_below_the_link(int replicas, string durability) =>
        Assert.Equal(0, Stranded(replicas, durability, leastPercent: 1, mostPercent: 99));

    [Fact]
    public void Writes_above_the_link_strand_replicas() =>
        Assert.NotEqual(0, Stranded(2, "sync_quorum", leastPercent: 101, mostPercent: 120));

    [Theory]
    [InlineData(4, "sync_quorum")]
    [InlineData(2, "best_effort")]
    public void Two_copies_under_writes_need_twice_the_link_or_must_take_turns(int replicas, string durability)
    {
        Assert.Equal(0, Stranded(replicas, durability, leastPercent: 1, mostPercent: 49));
        Assert.NotEqual(0, Stranded(replicas, durability, leastPercent: 51, mostPercent: 99));
        Assert.Equal(0, Stranded(replicas, durability, leastPercent: 51, mostPercent: 99, turns: "v2_3"));
    }

    /// <summary>The percentages are the write rate's share of the link.</summary>
    private static int Stranded(int replicas, string durability, int leastPercent, int mostPercent, string turns = "v2")
    {
        var config = Configs.Parse($$"""
            { "name": "link", "count": 1000, "durability": "{{durability}}",
              "protocols": [
                { "name": "design", "of": "v2_recommended", "rules": { "turns": "{{turns}}" }, "parameters": { "rebuild_tail": "shared" } }
              ],
              "parameters": { "replicas": {{replicas}}, "write_rate": { "uniform": ["{{leastPercent}}MB/s", "{{mostPercent}}MB/s"] },
                "rebuild_rate": "100MB/s", "catchup_rate": "100MB/s", "volume_bytes": { "log_uniform": ["1GB", "100GB"] },
                "rate_estimate": { "log_uniform": [0.5, 2] }, "horizon": "365d" },
              "weather": { "outage": { "log_uniform": ["1s", "2h"] }, "burst_probability": 0.3,
                "correlated_probability": 0.5, "correlated_delay": { "uniform": ["0s", "1min"] } } }
            """);
        return Rivalry.Simulate(config, config.Protocols[0]).Count(trial => trial.Ended != Ending.Completed);
    }
}
