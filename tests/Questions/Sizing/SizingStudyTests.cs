namespace WalSweep.Tests.Questions.Sizing;

/// <summary>The least retention, against plain sweeps and against arithmetic.</summary>
public sealed class SizingStudyTests
{
    /// <summary>All kinds of weather, in which writes burst, replicas restart and two replicas fail at once.</summary>
    private const string _weather = """
        "weather": { "outage": { "log_uniform": ["1s", "10min"] }, "outages": { "uniform": [1, 3] }, "restart_probability": 0.5,
          "burst_probability": 0.5, "burst_delay": { "of": "outage", "times": 0.9 }, "correlated_probability": 0.3 }
        """;

    /// <summary>The settings that <c>size</c> assumes, as a user writes them.</summary>
    private const string _unlimited =
        """ "retention_time": "none", "reservation_ttl": "none", "reservation_bytes": "0B", "wal_capacity_bytes": "1TiB" """;

    /// <summary>Plain trials of other scenarios catch up as often as the answer says.</summary>
    [Theory]
    [InlineData("v1_5", 0.95)]
    [InlineData("v2", 0.6)]
    [InlineData("v2_1", 0.5)]
    public void The_advised_size_gives_the_target_share_of_catch_ups_in_a_new_sweep(string protocol, double target)
    {
        var curve = SizingStudy.OfConfig(Config(protocol, "64MiB", seed: 1), scenarios: 5000)[0];
        var interval = curve.IntervalFor(target);
        Assert.True(interval.High < 1.3 * interval.Low, $"{interval}");

        var share = CaughtUp(Config(protocol, $"{Math.Ceiling(curve.SizeFor(target))}B", seed: 2), 5000);
        Assert.True(Proportion.Of((long)(share * 5000), 5000, confidence: 0.999).Contains(target), $"{share}");
    }

    /// <summary>A size is the least: a little less is not enough, more always is.</summary>
    [Theory]
    [InlineData("v1_5")]
    [InlineData("v2")]
    [InlineData("v2_1")]
    public void The_size_found_is_the_smallest_that_allows_a_catch_up(string protocol)
    {
        var version = ProtocolVersion.Find(protocol)!;
        var source = Config(protocol, "64MiB", seed: 3).CreateSource();
        var search = new LeastRetention(version, tolerance: 0);
        var (timeline, varied) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount]);
        var solved = 0;
        for (var index = 0; index < 400; index++)
        {
            var faults = timeline.AsSpan(0, source.Draw(index, out var parameters, timeline, varied, out _));
            var least = search.Find(in parameters, faults);
            if (least > parameters.CheckpointWindowBytes && least < double.PositiveInfinity)
            {
                solved++;
                var free = LeastRetention.Unlimited(in parameters);
                foreach (var (size, expected) in ((double, bool)[])
                [
                    (least - (2 * free.EntryBytes), false), (least, true), (1.5 * least, true), (40 * least, true),
                ])
                {
                    free.RetentionBytes = size;
                    Assert.True(search.GetsThrough(in free, faults) == expected, $"scenario {index}: {size} of {least}");
                }
            }
        }

        Assert.True(solved > 100, $"{solved}");
    }

    /// <summary>Writes during the outage, and in the worst case for a second more, until a probe finds the replica.</summary>
    [Theory]
    [InlineData("v1_5", 40)]
    [InlineData("v2", 40)]
    [InlineData("v2", 4045.991)]
    public void At_a_steady_rate_the_size_is_what_is_written_until_the_reconnect(string protocol, double outageS)
    {
        var cluster = new ClusterNumbers { WriteRate = "500kB/s", Protocol = ProtocolVersion.Find(protocol)! };
        var least = SizedOutages.Of(new(cluster), [outageS], threads: 1).Curve.SizeFor(1);
        Assert.InRange(least, 500e3 * (outageS + 1), 500e3 * (outageS + 1.1));
    }

    [Fact]
    public void Sizes_are_the_same_on_any_number_of_threads()
    {
        var config = Config("v2", "64MiB", seed: 4);
        var sizes = Enumerable.Range(1, 3)
            .Select(threads => InParallel.Within(threads, () => SizingStudy.OfConfig(config, 1200)[0].Sizes)).ToArray();
        Assert.Equal(sizes[0], sizes[1]);
        Assert.Equal(sizes[0], sizes[2]);
    }

    private static SweepConfig Config(string protocol, string retention, int seed) => ConfigReader.Parse(Encoding.UTF8.GetBytes($$"""
        { "name": "x", "seed": {{seed}}, "count": 1, "protocols": ["{{protocol}}"],
          "parameters": { "write_rate": "2k/s", "retention_bytes": "{{retention}}", {{_unlimited}} }, {{_weather}} }
        """), "x.json", "");

    internal static double CaughtUp(SweepConfig config, int count)
    {
        var source = config.CreateSource();
        var (timeline, varied) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount]);
        var state = default(TrialState);
        var caughtUp = 0;
        for (var index = 0; index < count; index++)
        {
            var faults = source.Draw(index, out var parameters, timeline, varied, out _);
            ref readonly var outcome =
                ref Simulation.Run(config.Protocols[0], new Scenario(in parameters, timeline.AsSpan(0, faults)), ref state);
            caughtUp += outcome is { Ended: Ending.Completed, Rebuilds: 0 } ? 1 : 0;
        }

        return (double)caughtUp / count;
    }
}
